//! Sites join and leave.
//!
//! The paper assumes that every site has a list of all sites, from which it chooses its partners.
//! How that list is kept is not part of rumour mongering, so a change reaches all sites at once. A
//! newcomer is susceptible, and hears the rumour only if another site still spreads it.

use super::protocol_info::note;
use super::rounds::schedule_round;
use super::{Node, Rumour, State};
use faultline_kernel::{Cx, Note};

/// How many sites are on the list.
#[inline(always)]
pub(super) fn site_count(cx: &impl Cx<Rumour>) -> u32 {
    cx.listed_members().unwrap_or(cx.config().nodes)
}

/// Whether this site has left or has yet to join. In a swarm the compiler removes this test.
#[inline(always)]
pub(super) fn is_unlisted(cx: &impl Cx<Rumour>) -> bool {
    cx.listed_members().is_some_and(|count| cx.me().0 >= count)
}

/// Starts the list without the spares, unless there is one already.
#[inline(always)]
pub(super) fn start_list(cx: &mut impl Cx<Rumour>) {
    cx.list_members(site_count(cx));
}

/// Changes the list to the first `sites` sites. Two stay, so that each has a partner.
pub(super) fn on_members(sites: u32, cx: &mut impl Cx<Rumour>) {
    let (before, sites) = (site_count(cx), sites.max(2));
    cx.list_members(sites);
    cx.note(|| Note::new(note::RESIZES, &[before.into(), sites.into()]));
}

/// A site that is not listed contacts no partner. With pull it keeps its rounds for when it joins.
pub(super) fn skip_round(node: &mut Node, cx: &mut impl Cx<Rumour>) {
    if node.is_infective() {
        node.set_state(State::Removed);
    }
    if cx.config().pull {
        schedule_round(cx.config().variant(), cx);
    }
}
