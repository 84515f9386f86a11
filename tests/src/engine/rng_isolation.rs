//! Losing one message leaves every draw of unrelated messages as it was.
//!
//! A message of which sender, receiver, time of sending and ordinal are the same in two runs has
//! the same fate in both, whatever else differs. Without that, "what if this message had been
//! lost?" would compare two runs that have nothing to do with each other.

use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{iterations, print_result};
use crate::support::library_scenarios::{DEFAULT_END, scenarios};
use faultline_analysis::chaos::chaos;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{Counting, EventKind, Log, LossReason, MarkLevel, MessageId, ScheduledInput};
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

/// Every message of a run with its fate, at the place of the event in which it was sent.
fn fates(log: &Log) -> Vec<Option<(MessageId, Fate)>> {
    let mut fates: Vec<Option<(MessageId, Fate)>> = vec![None; log.len() as usize];
    let (mut now, mut sent_now) = (Time::ZERO, BTreeMap::<(NodeId, NodeId), u16>::new());
    for (event, record) in log.iter_from(0).enumerate() {
        let cause = record.caused_by().map(|cause| cause as usize);
        let fate = match record.kind() {
            EventKind::Send => {
                if std::mem::replace(&mut now, record.time) != record.time {
                    sent_now.clear();
                }
                let (from, to) = (NodeId(record.node), NodeId(record.other));
                let next = sent_now.entry((from, to)).or_default();
                let ordinal = std::mem::replace(next, *next + 1);
                let name = MessageId { from, to, sent_us: now, ordinal, copy: false };
                fates[event] = Some((name, Fate::InFlight));
                continue;
            }
            EventKind::Duplicate => {
                let Some((original, _)) = cause.and_then(|cause| fates[cause]) else { continue };
                fates[event] = Some((MessageId { copy: true, ..original }, Fate::InFlight));
                continue;
            }
            EventKind::Deliver => Fate::Arrived(record.time),
            EventKind::Lost => Fate::Lost(record.time, record.loss_reason()),
            _ => continue,
        };
        if let Some((_, known)) = &mut fates[cause.expect("it was sent")] {
            *known = fate;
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
        // On a link with a capacity, a message's time also depends on its size and on the queue.
        let mut unlimited = scenario.clone();
        unlimited.inputs.retain(|scheduled| !scheduled.input.sets_bandwidth());
        let scenario = &unlimited;
        let seeds = 0..iterations("FAULTLINE_FATE_SEEDS", 4);
        let wild = seeds.map(|seed| chaos(scenario, seed, Time(2_000_000)).expect("it is sound"));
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
    let sent = (0_u32..).zip(fates(recording.log()));
    let before: BTreeMap<MessageId, (u32, Fate)> =
        sent.filter_map(|(event, it)| it.map(|(name, fate)| (name, (event, fate)))).collect();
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
        let after: Vec<_> = fates(other.log()).into_iter().flatten().collect();
        let gone = after.iter().find(|(name, _)| name == taken).map(|(_, fate)| *fate);
        let expected = Fate::Lost(taken.sent_us, LossReason::DroppedByInput);
        assert_eq!(gone, Some(expected), "{id}: {taken:?} is taken away");
        for (name, fate) in after.iter().filter(|(name, _)| name != taken) {
            if let Some((_, known)) = before.get(name) {
                assert_eq!(fate, known, "{id} without {taken:?}: {name:?} has another fate");
                compared += 1;
            }
        }
    }
    compared
}
