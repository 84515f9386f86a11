//! The earlier states of the replicas. No replica keeps them, so they are worked out again from the
//! requests and the notes, with the data types' own rules, and are used only if they lead to what
//! every replica has now.

use super::{Moment, kind_of};
use crate::crdt::protocol_info::note;
use crate::crdt::{Replica, Request, Stamp, Update};
use crate::shared::consensus::ballot::Decree;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::illustration::{LaneEvent, Noted, PastRequest, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// A run with more requests and merges than these is not retraced.
pub(super) const CHANGES_MAX: usize = 64;

/// The notes after which a replica may have changed.
pub(super) const NOTES: [u8; 7] = [
    note::MERGES,
    note::FORGETS_REMOVAL,
    note::REPLACES,
    note::KEEPS_OWN,
    note::APPLIES,
    note::APPLIES_AGAIN,
    note::APPLIES_EARLY,
];

/// Why a replica changed.
#[derive(Clone, Copy)]
pub(super) enum Cause {
    Request(PastRequest),
    Note(Noted),
}

impl Cause {
    /// Whether it is a note of this kind.
    pub(super) fn is(self, kind: u8) -> bool {
        matches!(self, Self::Note(note) if note.kind == kind)
    }

    /// Its dot on a lane, with what the replica has done.
    pub(super) fn event(self) -> LaneEvent {
        let note = match self {
            Self::Note(note) => note,
            Self::Request(request) => {
                let [what, ..] = request.args;
                let words = Phrase::new("changes").with("kind", Value::Word(kind_of(&request)));
                let words = Some(words.with("what", what));
                return LaneEvent::new(request.node, request.asked, words, Tint::Plain);
            }
        };
        let (id, tint) = match note.kind {
            note::MERGES => ("merges", Tint::Good),
            note::APPLIES => ("applies", Tint::Good),
            note::FORGETS_REMOVAL => ("forgets-removal", Tint::Warning),
            note::REPLACES => ("replaces", Tint::Warning),
            note::KEEPS_OWN => ("keeps-own", Tint::Warning),
            note::APPLIES_AGAIN => ("applies-again", Tint::Warning),
            _ => ("applies-early", Tint::Warning),
        };
        LaneEvent::new(note.node, note.time, Some(Phrase::new(id)), tint)
    }
}

/// A replica before and after something happened to it.
pub(super) struct Change {
    pub(super) time: Time,
    pub(super) node: NodeId,
    pub(super) cause: Cause,
    pub(super) before: Rc<Replica>,
    /// The copy that it received, if it did, and its sender.
    pub(super) received: Option<(NodeId, Rc<Replica>)>,
    pub(super) after: Rc<Replica>,
}

/// All changes so far, the earliest first. `None` if there are too many, or if they do not lead to
/// the `present` replicas, as after a lost disk.
pub(super) fn retrace(moment: &Moment<'_>, present: &[&Replica]) -> Option<Vec<Change>> {
    let (requests, notes) = (moment.past.requests(), moment.notes(&NOTES));
    if requests.len() + notes.len() > CHANGES_MAX {
        return None;
    }
    let mut causes: Vec<_> = notes.iter().map(|it| (it.time, it.node, Cause::Note(*it))).collect();
    for request in requests {
        let place = causes.partition_point(|(time, ..)| *time <= request.asked);
        causes.insert(place, (request.asked, request.node, Cause::Request(request)));
    }
    let mut states = present.iter().map(|_| Rc::new(Replica::default())).collect::<Vec<_>>();
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    let (mut changes, mut updates) = (Vec::new(), Vec::new());
    for (time, node, cause) in causes {
        let before = states.get(node.index())?.clone();
        let (mut after, mut received) = (Replica::clone(&before), None);
        match cause {
            Cause::Request(request) => {
                let is_made = before.seen.of(node) < present[node.index()].seen.of(node);
                let Some(update) = update_of(&request, &before).filter(|_| is_made) else {
                    continue;
                };
                after.apply(&update);
                updates.push(update);
            }
            Cause::Note(note) if moment.config.by_operation => {
                after.apply(applied(&note, &before, &updates)?);
            }
            Cause::Note(note) => {
                let arrival = arrivals[node.index()].iter().find(|it| it.time == time);
                let asked = arrival.and_then(|it| it.asked);
                let (from, copy) = merged(&note, &before, &changes, asked)?;
                after.merge(&copy, moment.config);
                received = Some((from, copy));
            }
        }
        let after = Rc::new(after);
        states[node.index()] = after.clone();
        changes.push(Change { time, node, cause, before, received, after });
    }
    states.iter().zip(present).all(|(state, present)| **state == **present).then_some(changes)
}

/// The update that a replica makes of a request.
fn update_of(past: &PastRequest, replica: &Replica) -> Option<Update> {
    let [what, position, _] = past.args;
    let number = |value| {
        let Value::Number(number) = value else { return None };
        u32::try_from(number).ok()
    };
    let text = || {
        let Value::Label(text) = what else { return None };
        Decree::new(text.as_str())
    };
    let request = match kind_of(past) {
        "increment" => Request::Increment { increment: number(what)? },
        "decrement" => Request::Decrement { decrement: number(what)? },
        "write" => Request::Write { write: text()? },
        "add" => Request::Add { insert: text()? },
        "remove" => Request::Remove { discard: text()? },
        "type" => Request::Type { text: text()?, at: number(position)? },
        _ => Request::Erase { erase: number(what)?, at: number(position)? },
    };
    Some(Update {
        stamp: Stamp { clock: replica.clock + 1, by: past.node },
        number: replica.seen.of(past.node) + 1,
        after: replica.seen.clone(),
        change: request.prepare(&replica.data)?,
    })
}

/// The update of which a note tells.
fn applied<'a>(note: &Noted, replica: &Replica, updates: &'a [Update]) -> Option<&'a Update> {
    let mut alike =
        updates.iter().filter(|it| Value::from(it.change.label()) == note.value("change"));
    let is_known = |update: &Update| replica.seen.of(update.stamp.by) >= update.number;
    match note.kind {
        note::APPLIES => alike.find(|it| !is_known(it) && Some(it.stamp.by) == note.node_id("by")),
        note::APPLIES_AGAIN => alike.rfind(|it| is_known(it)),
        _ => alike.find(|it| !is_known(it)),
    }
}

/// The copy of which a note tells: a state of its sender with so much news. Such states differ only
/// in what the receiver has, too. It is the one at the time when it was `asked` for, or the first.
fn merged(
    note: &Noted,
    own: &Replica,
    changes: &[Change],
    asked: Option<Time>,
) -> Option<(NodeId, Rc<Replica>)> {
    let (from, news) = note.node_id("from").zip(note.number("news"))?;
    let has_news = |change: &&Change| {
        let mut seen = own.seen.clone();
        seen.merge(&change.after.seen);
        change.node == from && u64::from(seen.total() - own.seen.total()) == news
    };
    let then = changes.iter().filter(has_news).rfind(|it| Some(it.time) <= asked);
    Some((from, then.or_else(|| changes.iter().find(has_news))?.after.clone()))
}
