//! Who did what in which ballot. An acceptor remembers only its last promise and vote, so pictures
//! take the earlier ones from the notes.

use crate::shared::consensus::ballot::{Ballot, Vote};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, PastNote};
use faultline_kernel::{NodeId, Note, Protocol, Time, Value};

/// What a node can do in a ballot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Act {
    /// It begins phase 1.
    Starts,
    /// It proposes a value, or with nothing lets the acceptors take any.
    Proposes(Value),
    /// It gives its ballot up.
    Stops,
    /// It waits before the next ballot.
    Waits,
    /// It leaves proposing to another node.
    Defers,
    /// It sends a value straight to the acceptors.
    Sends(Value),
    /// It promises, and reports the value that it has accepted last, with its ballot.
    Promises(Option<(Ballot, Value)>),
    Accepts(Value),
    /// It refuses a proposed value.
    Refuses(Value),
    /// It restarts without its promise.
    Forgets,
    /// It finds out that a value is chosen.
    Learns(Value),
}

/// An act with its circumstances.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Deed {
    pub(crate) time: Time,
    pub(crate) node: NodeId,
    pub(crate) ballot: Ballot,
    pub(crate) act: Act,
}

/// A value that a quorum has accepted in one ballot.
pub(crate) struct Choice {
    /// When the quorum was complete.
    pub(crate) time: Time,
    pub(crate) ballot: Ballot,
    pub(crate) value: Value,
    /// All that have accepted it there.
    pub(crate) acceptors: Vec<NodeId>,
}

/// The latest deeds of a run, the earliest first.
pub(crate) struct Deeds(pub(crate) Vec<Deed>);

/// How many notes of acceptors, and how many others, are read.
const NOTES_MAX: usize = 600;

/// The ballot that a note names.
pub(crate) fn ballot_of(argument: Value) -> Ballot {
    if let Value::Number(number) = argument { Ballot(number) } else { Ballot::NONE }
}

impl Deeds {
    /// The deeds that `read` finds in notes, each with its ballot. Notes of the kinds `saved` count
    /// only once a message has told of them, because until then a crash can undo them. `held` gives
    /// the promise and the vote on a disk.
    pub(crate) fn of<P: Protocol>(
        moment: &Illustrated<'_, P>,
        [saved, others]: [&[u8]; 2],
        read: fn(&Note) -> (Value, Act),
        held: fn(&P::Disk) -> (Ballot, Option<Vote>),
    ) -> Self {
        let deed = |(time, node, note): &PastNote| {
            let (ballot, act) = read(note);
            Deed { time: *time, node: *node, ballot: ballot_of(ballot), act }
        };
        let mut deeds = Vec::new();
        for notes in [moment.past.notes(others), moment.past.notes_made_known(saved)] {
            deeds.extend(notes[notes.len().saturating_sub(NOTES_MAX)..].iter().map(deed));
        }
        deeds.sort_by_key(|deed| deed.time);
        let mut deeds = Self(deeds);
        for (member, _, disk) in moment.nodes() {
            deeds.add_disk(member.id, moment.now, held(disk));
        }
        deeds
    }

    /// Adds what an acceptor has on its disk, unless the notes have told of it.
    fn add_disk(&mut self, node: NodeId, now: Time, disk: (Ballot, Option<Vote>)) {
        let (promised, accepted) = disk;
        let vote = accepted.map(|vote| (vote.ballot, Value::from(vote.value)));
        let mut add = |ballot, act| {
            let own = || self.0.iter().filter(|it| it.node == node && it.ballot == ballot);
            let is_promise = matches!(act, Act::Promises(_));
            let implies = |it: &Deed| matches!(it.act, Act::Promises(_) | Act::Accepts(_));
            if ballot != Ballot::NONE && !own().any(|it| it.act == act || is_promise && implies(it))
            {
                // Without any deed of the node, the run began with this disk.
                let is_initial = self.0.iter().all(|it| it.node != node || it.time == Time::ZERO);
                let time = if is_initial { Time::ZERO } else { now };
                let place = self.0.partition_point(|it| it.time <= time);
                self.0.insert(place, Deed { time, node, ballot, act });
            }
        };
        if let Some((ballot, value)) = vote {
            add(ballot, Act::Accepts(value));
        }
        add(promised, Act::Promises(vote));
    }

    pub(crate) fn in_ballot(&self, ballot: Ballot) -> impl Iterator<Item = &Deed> + Clone {
        self.0.iter().filter(move |deed| deed.ballot == ballot)
    }

    /// The values that were proposed in a ballot, each with its proposer.
    pub(crate) fn proposals(&self, ballot: Ballot) -> impl Iterator<Item = (NodeId, Value)> {
        self.in_ballot(ballot).filter_map(|deed| {
            let Act::Proposes(value) = deed.act else { return None };
            (value != Value::Nothing).then_some((deed.node, value))
        })
    }

    /// Every choice, the earliest first. `enough` says how many acceptors make one in a ballot.
    pub(crate) fn choices(&self, enough: &dyn Fn(Ballot) -> u32) -> Vec<Choice> {
        let mut all: Vec<Choice> = Vec::new();
        for &Deed { time, node, ballot, act } in &self.0 {
            let Act::Accepts(value) = act else { continue };
            let known = all.iter().rposition(|it| (it.ballot, it.value) == (ballot, value));
            let place = known.unwrap_or(all.len());
            all.extend(known.is_none().then(|| Choice {
                time,
                ballot,
                value,
                acceptors: [].into(),
            }));
            let choice = &mut all[place];
            if !choice.acceptors.contains(&node) {
                choice.acceptors.push(node);
                if choice.acceptors.len() <= enough(ballot) as usize {
                    choice.time = time;
                }
            }
        }
        all.retain(|it| it.acceptors.len() >= enough(it.ballot) as usize);
        all.sort_by_key(|it| it.time);
        all
    }

    /// The acceptors whose promises for a ballot its proposer has counted, and whether it has gone
    /// on to phase 2 with them.
    pub(crate) fn counted<P: Protocol>(
        &self,
        moment: &Illustrated<'_, P>,
        ballot: Ballot,
    ) -> (Vec<NodeId>, bool) {
        let Some(start) = self.in_ballot(ballot).find(|it| it.act == Act::Starts) else {
            return (Vec::new(), false);
        };
        let mut later = self.0.iter().filter(|it| it.node == start.node && it.time >= start.time);
        let end = later.find(|it| match it.act {
            Act::Starts => it.ballot != ballot,
            Act::Proposes(_) => it.ballot == ballot,
            Act::Stops | Act::Waits | Act::Defers | Act::Sends(_) | Act::Promises(_) => false,
            Act::Accepts(_) | Act::Refuses(_) | Act::Forgets | Act::Learns(_) => false,
        });
        let mut counted = Vec::new();
        for arrival in moment.past.arrivals(start.node) {
            let kind = P::INFO.messages[usize::from(arrival.kind)].id;
            let is_in_time = arrival.asked.is_some_and(|asked| asked >= start.time)
                && end.is_none_or(|end| arrival.time <= end.time);
            if matches!(kind, "promise" | "report")
                && is_in_time
                && !counted.contains(&arrival.from)
            {
                counted.push(arrival.from);
            }
        }
        (counted, end.is_some_and(|end| end.act != Act::Starts))
    }
}

/// The first choice of each value. There is more than one only if a rule is broken.
pub(crate) fn first_choices(mut choices: Vec<Choice>) -> Vec<Choice> {
    let mut values = Vec::new();
    choices.retain(|choice| {
        let is_new = !values.contains(&choice.value);
        values.push(choice.value);
        is_new
    });
    choices
}
