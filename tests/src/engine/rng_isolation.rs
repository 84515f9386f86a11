//! Losing one message leaves every draw of unrelated messages as it was.
//!
//! A message of which sender, receiver, time of sending and ordinal are the same in two runs has
//! the same fate in both, whatever else differs. Without that, "what if this message had been
//! lost?" would compare two runs that have nothing to do with each other.

use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::print_result;
use crate::support::library_scenarios::{DEFAULT_END, scenarios};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_lab::chaos::chaos;
use faultline_lab::{HeadlessRun, Input, MessageId, Scenario, ScheduledInput};
use faultline_sim::{Counting, EventKind, Log, LossReason, MarkLevel};
use std::collections::BTreeMap;

/// How many messages are taken out of each run, one at a time.
const DROPPED_PER_RUN: u64 = 12;

/// What became of a message, and when.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Fate {
    InFlight,
    Arrived(Time),
    Lost(Time, LossReason),
}

/// Every message of a run: the event in which it was sent, and its fate.
fn fates(log: &Log) -> BTreeMap<MessageId, (u32, Fate)> {
    let mut names: BTreeMap<u32, MessageId> = BTreeMap::new();
    let mut sent: BTreeMap<(NodeId, NodeId, Time), u16> = BTreeMap::new();
    let mut fates = BTreeMap::new();
    for (event, record) in (0..).zip(log.iter_from(0)) {
        let (here, there) = (NodeId(record.node), NodeId(record.other));
        let cause = record.caused_by().and_then(|cause| names.get(&cause).copied());
        let fate = match record.kind() {
            EventKind::Send => {
                let next = sent.entry((here, there, record.time)).or_default();
                let ordinal = std::mem::replace(next, *next + 1);
                let (from, to, sent_us, copy) = (here, there, record.time, false);
                names.insert(event, MessageId { from, to, sent_us, ordinal, copy });
                Fate::InFlight
            }
            EventKind::Duplicate => {
                let Some(original) = cause else { continue };
                names.insert(event, MessageId { copy: true, ..original });
                Fate::InFlight
            }
            EventKind::Deliver => Fate::Arrived(record.time),
            EventKind::Lost => Fate::Lost(record.time, record.loss_reason()),
            _ => continue,
        };
        let sent_by = match fate {
            Fate::InFlight => event,
            Fate::Arrived(_) | Fate::Lost(..) => record.caused_by().expect("it was sent"),
        };
        if let Some(name) = names.get(&sent_by) {
            fates.insert(*name, (sent_by, fate));
        }
    }
    fates
}

/// The same scenario, in which an intervention drops this message just after it was sent.
fn with_message_dropped(
    scenario: &Scenario,
    log: &Log,
    message: MessageId,
    sent_by: u32,
) -> Scenario {
    let after = log.step_end(sent_by);
    let done = log
        .iter_from(0)
        .take(after as usize)
        .filter(|record| record.mark() == Some(MarkLevel::Intervention));
    let place = done.count();
    let input = Input::Drop { message };
    let mut changed = scenario.clone();
    let after = Some(log.position(Counting::Events, after));
    let taken = ScheduledInput { at: message.sent_us, after, input };
    changed.inputs.insert(place, taken);
    changed
}

#[test]
fn losing_one_message_leaves_the_fate_of_every_other_as_it_was() {
    let compared = for_each_on_all_cores(&scenarios(), |(id, scenario)| {
        let wild = (0..4).map(|seed| chaos(scenario, seed, Time(2_000_000)).expect("it is sound"));
        let runs = wild.chain([scenario.clone()]);
        runs.map(|scenario| compare_with_dropped_messages(id, &scenario)).sum::<usize>()
    });
    let compared: usize = compared.into_iter().sum();
    print_result(&format!(
        "fates: {compared} messages had the same fate in two runs that differ by one"
    ));
    assert!(compared > 100_000, "too few: {compared}");
}

/// How many messages were found in both runs and compared.
fn compare_with_dropped_messages(id: &str, scenario: &Scenario) -> usize {
    let recording = HeadlessRun::of(scenario, DEFAULT_END).expect("a sound scenario");
    let before = fates(recording.log());
    // What a node sends to itself cannot be taken away.
    let arrived = |(name, (_, fate)): &(&MessageId, &(u32, Fate))| {
        name.from != name.to && matches!(fate, Fate::Arrived(_))
    };
    let candidates: Vec<_> = before.iter().filter(arrived).collect();
    let mut compared = 0;
    for number in 0..DROPPED_PER_RUN.min(candidates.len() as u64) {
        let mut rng = KeyedRng::new(scenario.seed, RngPurpose::Chaos, &[number]);
        let place = usize::try_from(rng.below(candidates.len() as u64)).expect("it fits");
        let (taken, (sent_by, _)) = candidates[place];
        let changed = with_message_dropped(scenario, recording.log(), *taken, *sent_by);
        let other = HeadlessRun::of(&changed, DEFAULT_END).expect("a sound scenario");
        let after = fates(other.log());
        let gone = after.get(taken).map(|(_, fate)| *fate);
        let expected = Fate::Lost(taken.sent_us, LossReason::DroppedByInput);
        assert_eq!(gone, Some(expected), "{id}: {taken:?} is taken away");
        for (name, (_, fate)) in after.iter().filter(|(name, _)| *name != taken) {
            if let Some((_, known)) = before.get(name) {
                assert_eq!(fate, known, "{id} without {taken:?}: {name:?} has another fate");
                compared += 1;
            }
        }
    }
    compared
}
