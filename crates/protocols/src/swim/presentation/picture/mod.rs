//! The views: the lists of the members, their probes, and the course of suspicions.

mod graph;
mod beliefs;
mod doubts;
mod failed_probes;
mod lists;
mod probes;
mod spreading;
mod timeline;
mod traffic;

use crate::swim::protocol_info::note;
use crate::swim::{Node, Suspicion, Swim};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Noted, Phrase, Tint};
use faultline_kernel::{Choice, NodeId};

/// The colour of a member that suspects another. That of faults is kept for the suspected member.
const SUSPECTING: Tint = Tint::Hue(1);

type Moment<'a> = Illustrated<'a, Swim>;

/// The members of a larger group have no space for cards.
const CARDS_MAX: usize = 8;

/// What the picture shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Whom each member lists as alive, suspected or faulty.
    Graph,
    /// The list that each member keeps, and the groups that follow from the lists.
    Lists,
    /// The pings and acks, and who asks others for help.
    Probes,
    /// The latest suspicion of one member along the time, with its incarnation numbers.
    Timeline,
    /// Who believes what of one member, and who told whom.
    News,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    match moment.view() {
        View::Graph => graph::picture(moment),
        View::Lists => lists::illustrate(moment),
        View::Probes => probes::illustrate(moment),
        View::Timeline => timeline::illustrate(moment),
        View::News if moment.members.len() > CARDS_MAX => spreading::illustrate(moment),
        View::News => beliefs::illustrate(moment),
    }
}

/// The member whose fate a view follows: the one that the subject requires first, or else one that
/// is down, or the one that was suspected last.
fn suspect(moment: &Moment<'_>) -> NodeId {
    let subject = &moment.subject;
    if let Some(&first) = subject.required.first() {
        // A member that has broken a rule by speaking for another stands for that one.
        let is_decisive = |note: &&Noted| subject.event.is_some_and(|it| it.time == note.time);
        let forgeries = moment.notes(&[note::REFUTES_FOR_OTHER]);
        let forgery = forgeries.iter().filter(is_decisive).find(|note| note.node == first);
        return forgery.map_or(first, about);
    }
    let crashed = moment.past.crashes().into_iter().map(|(_, member)| member);
    let down: Vec<NodeId> = crashed.filter(|member| moment.memory(*member).is_none()).collect();
    let last = down.last().copied().or_else(|| accusations(moment).last().map(about));
    subject.first_of(&down).or(last).unwrap_or(moment.members[0].id)
}

/// The most important member that has had no ack from the suspect, or else the first that had none.
fn accuser(moment: &Moment<'_>, suspect: NodeId) -> Option<NodeId> {
    let own = accusations(moment).into_iter().filter(|note| about(note) == suspect);
    let accusers: Vec<NodeId> = own.map(|note| note.node).collect();
    moment.subject.first_of(&accusers).or(accusers.first().copied())
}

fn accusations(moment: &Moment<'_>) -> Vec<Noted> {
    moment.notes(&[note::SUSPECTS, note::CONFIRMS_AT_ONCE])
}

/// The suspicion that a member has of another, with the memory that it is in.
fn open_suspicion<'a>(
    moment: &Moment<'a>,
    member: NodeId,
    suspect: NodeId,
) -> Option<(&'a Node, &'a Suspicion)> {
    let node = moment.memory(member)?;
    Some((node, node.suspicions.iter().find(|suspicion| suspicion.about == suspect)?))
}

/// The member that a note is about.
fn about(note: &Noted) -> NodeId {
    note.node_id("about").unwrap_or(note.node)
}

/// A label with the member that a note is about, and its incarnation number.
fn label(id: &'static str, note: &Noted) -> Phrase {
    Phrase::new(id).with("member", about(note)).with("number", note.value("incarnation"))
}
