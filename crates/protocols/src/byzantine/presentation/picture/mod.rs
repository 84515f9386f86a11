//! The views of the Byzantine generals, and what they ask about the orders that each has heard.

mod graph;
mod lieutenant;
mod overview;
mod traffic;

use super::show;
use crate::byzantine::config::COMMANDER;
use crate::byzantine::{Byzantine, KnownOrder, Order};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Density, Illustrated, Illustration, Phrase, Sign, Tint, Trail,
};
use faultline_kernel::{Choice, NodeId};

type Moment<'a> = Illustrated<'a, Byzantine>;

/// Up to so many generals, there is space for all messages between them.
const FEW_GENERALS_MAX: u32 = 4;

/// What a picture of the Byzantine generals shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Each general with his decision, and who has told him which order.
    Graph,
    /// The commander's orders, and what the lieutenants say that he said, as in the paper.
    Overview,
    /// All that one loyal lieutenant has heard, and what he makes of it.
    Lieutenant,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::picture(moment);
    match (moment.view(), followed(moment)) {
        (View::Graph, _) => return traffic::with_traffic(picture),
        (View::Overview, _) | (View::Lieutenant, None) => overview::add(&mut picture, moment),
        (View::Lieutenant, Some(me)) => lieutenant::add(&mut picture, moment, me),
    }
    picture.has_much_traffic = true;
    picture.density = are_few(moment).then_some(Density::Medium);
    picture
}

fn are_few(moment: &Moment<'_>) -> bool {
    moment.config.generals <= FEW_GENERALS_MAX
}

fn loyal_lieutenants(moment: &Moment<'_>) -> Vec<NodeId> {
    moment.config.not_on(&[COMMANDER]).filter(|it| !moment.config.is_traitor(*it)).collect()
}

/// The loyal lieutenant whom a view follows. One who has crashed hears nothing, so the view follows
/// another, who misses his reports.
fn followed(moment: &Moment<'_>) -> Option<NodeId> {
    let mut running = loyal_lieutenants(moment);
    running.retain(|general| moment.memory(*general).is_some());
    moment.subject.first_of(&running).or(running.first().copied())
}

/// What a general knows of the newest order. An older one would look like his answer to it.
fn known<'a>(moment: &Moment<'a>, general: NodeId) -> Option<&'a KnownOrder> {
    let all = moment.nodes().filter_map(|(_, node, _)| node?.known_order.as_ref());
    let newest = all.map(|known| known.began_at).max()?;
    moment.memory(general)?.known_order.as_ref().filter(|known| known.began_at == newest)
}

/// The order that has come to a general along a path.
fn heard(moment: &Moment<'_>, me: NodeId, path: &[NodeId]) -> Option<Order> {
    known(moment, me)?.heard.get(path).copied()
}

/// What a lieutenant counts as the word of another general.
fn report(moment: &Moment<'_>, me: NodeId, of: NodeId) -> Option<Order> {
    let votes = show::votes(moment.config, known(moment, me)?, me);
    votes.into_iter().find(|(from, _)| *from == of).map(|(_, order)| order)
}

/// Whether a traitor or a crashed lieutenant has told another nothing, although all others have
/// reported to him.
fn is_silent(moment: &Moment<'_>, from: NodeId, to: NodeId) -> bool {
    let config = moment.config;
    let is_faulty = |general| config.is_traitor(general) || moment.memory(general).is_none();
    let has_reported = |general| heard(moment, to, &[COMMANDER, general]).is_some();
    let is_awaited = config.m > 0 && !config.signed && from != COMMANDER;
    let is_round_over = known(moment, to).is_some()
        && config.not_on(&[COMMANDER, to]).all(|other| is_faulty(other) || has_reported(other));
    is_awaited && is_round_over && !has_reported(from)
}

fn silence(from: NodeId, to: NodeId) -> Trail {
    Trail::arrow(from, to, Tint::Warning).weak().saying(Phrase::new("silent"))
}

fn share(id: &'static str, count: usize, whole: usize) -> Phrase {
    Phrase::new(id).with("count", count as u64).with("whole", whole as u64)
}

fn short_name(moment: &Moment<'_>, general: NodeId) -> Phrase {
    if general == COMMANDER && !moment.past.is_named(general) {
        Phrase::new("commander")
    } else {
        Phrase::of(general)
    }
}

fn tint(order: Order) -> Tint {
    Tint::Hue(if order == Order::Attack { 1 } else { 2 })
}

fn sign(order: Order) -> Sign {
    if order == Order::Attack { Sign::new("Swords") } else { Sign::new("Undo2") }
}
