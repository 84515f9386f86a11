//! The bars beside the ring, which measure what is remarkable about a search, or else its route.

use super::search::{Hop, Search};
use super::{MEMBER, Moment, OWNER, arc_start, is_small, position};
use crate::dht::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Cell, KeyRing, Phrase, RingKey, Tint};
use faultline_kernel::{NodeId, Span};

/// A longer route has no bars.
const HOPS_MAX: usize = 4;
/// So many nodes of a route are listed.
const LISTED_MAX: usize = 18;

pub(super) fn add(moment: &Moment<'_>, search: &Search, ring: &mut KeyRing) {
    let route = search.route(moment);
    ring.bars = match search.found {
        None => route.last().filter(|hop| hop.is_silent).map(|_| wait(moment, search)),
        Some(owner) => shares(moment, search, owner, ring)
            .or_else(|| times(moment, search).filter(|_| !is_small(moment))),
    };
    if ring.bars.is_some() || is_small(moment) {
        return;
    }
    if route.iter().any(|hop| hop.is_silent) {
        // Silent nodes get no arrows, so the ring alone does not show the order of the questions.
        let cell = |hop: &Hop| {
            let tint = if hop.is_silent { Tint::Warning } else { Tint::Plain };
            Cell::new(Phrase::of(hop.node), tint, !hop.is_silent)
        };
        let name = Phrase::new("has-asked").with("origin", search.origin);
        ring.lists.push((name, route.iter().take(LISTED_MAX).map(cell).collect()));
    } else if route.len() <= HOPS_MAX {
        ring.bars = Some(distances(moment, search, &route));
    }
}

fn durations(title: Phrase, all: [(&'static str, Span, Tint); 2]) -> Bars {
    let bar = |(id, time, tint): (_, Span, _)| (Phrase::new(id), (time.0 + 500) / 1_000, tint);
    let mut bars = Bars::new(title, all.map(bar).into());
    bars.unit = Some("millis");
    bars
}

/// How long a search has waited, beside the time that an answer may take.
fn wait(moment: &Moment<'_>, search: &Search) -> Bars {
    let limit = ("timeout", moment.config.answer, Tint::Plain);
    let waited = ("so-far", moment.now.since(search.since), Tint::Warning);
    durations(Phrase::new("wait").with("origin", search.origin), [limit, waited])
}

/// How long a search has taken, beside the one before it from the same node.
fn times(moment: &Moment<'_>, search: &Search) -> Option<Bars> {
    let mut requests = moment.past.requests().into_iter();
    let earlier = requests.rfind(|it| it.node == search.origin && it.asked < search.since)?;
    let (answered, ..) = earlier.answer?;
    let before = ("earlier-search", answered.since(earlier.asked), Tint::Quiet);
    let this = ("this-search", search.until.since(search.since), Tint::Good);
    Some(durations(Phrase::new("times"), [before, this]))
}

/// How many nodes the owner of the item is away from each node of the route.
fn distances(moment: &Moment<'_>, search: &Search, route: &[Hop]) -> Bars {
    let (count, owner) = (moment.config.nodes, search.true_owner(moment).unwrap_or(search.origin));
    let bar = |node: NodeId| {
        let words = Phrase::new("from").with("node", node);
        (words, u64::from((owner.0 + count - node.0) % count), Tint::Plain)
    };
    let nodes = [search.origin].into_iter().chain(route.iter().map(|hop| hop.node));
    Bars::new(Phrase::new("distance"), nodes.map(bar).collect())
}

/// If the item has passed to a node that has joined: how much of the ring has passed with it, and
/// what its old owner keeps.
fn shares(moment: &Moment<'_>, search: &Search, new: NodeId, ring: &mut KeyRing) -> Option<Bars> {
    let joined = moment.notes(&[note::JOINED]).into_iter().rfind(|it| it.node == new)?;
    let mut results = moment.notes(&[note::FINDS]).into_iter();
    let earlier =
        results.rfind(|it| it.time < joined.time && it.value("text") == search.text.into());
    let old = earlier?.node_id("owner").filter(|old| arc_start(moment, *old) == Some(new))?;
    let size = ring.size;
    let length = |from, to| (position(moment, to) + size - position(moment, from)) % size;
    let moved = (length(arc_start(moment, new)?, new) * 100 + size / 2) / size;
    let about = |id| Phrase::new(id).with("old", old).with("new", new);
    let kept = Cell::new(about("stays"), MEMBER, false);
    ring.keys.push(RingKey::new((position(moment, new) + length(new, old) / 2) % size, kept));
    ring.centre.truncate(1);
    ring.centre.push(about("former-owner"));
    let shares =
        Vec::from([(about("unmoved"), 100 - moved, MEMBER), (about("passes"), moved, OWNER)]);
    let mut bars = Bars::new(Phrase::new("shares"), shares);
    bars.unit = Some("percent");
    bars.axis_min = 100;
    Some(bars)
}
