//! Two runs side by side: when they part, and what each of them cost.

use crate::analysis::metrics::{service, wait_percentile};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Span, StripCell, Time};
use faultline_picture::Moment;
use faultline_scenario::Scenario;
use faultline_session::{Session, describe, saved};
use faultline_sim::{AnswerFate, EventKind, Record};

/// How many settings are named in which two runs differ.
const SETTINGS_NAMED_MAX: usize = 2;

/// What a run cost up to a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Cost {
    /// Messages sent from one node to another.
    pub messages: u32,
    /// Messages that did not arrive.
    pub lost: u32,
    /// Requests of clients that were answered as the client wanted.
    pub answered: u32,
    /// Properties that were violated.
    pub violations: u32,
    /// The median wait for service.
    pub median_wait: Option<Span>,
    /// The longest time in which a client waited, and none was answered as it wanted.
    pub longest_outage: Option<Span>,
}

/// An entry of a node's log that is not the same in two runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnlikeEntry {
    /// The node.
    pub node: NodeId,
    /// Its index in the log.
    pub index: u64,
    /// The entry in this run and in the other one. If their texts are equal, one is committed.
    pub cells: [StripCell; 2],
}

/// The cost up to the current moment.
#[must_use]
pub fn cost(session: &Session) -> Cost {
    let timeline = session.timeline();
    let about = timeline.about();
    let log = timeline.branch_run().play.run.log();
    let Moment { events, time } = timeline.moment();
    let service = service(log, events, about, time);
    let mut cost = Cost { longest_outage: service.longest_outage, ..Cost::default() };
    for record in log.iter_from(0).take(events as usize) {
        let is_done = || {
            record.answer_fate() == AnswerFate::Heard
                && about.answers[usize::from(record.subkind())].done
        };
        match record.kind() {
            EventKind::Send if record.node != record.other => cost.messages += 1,
            EventKind::Lost => cost.lost += 1,
            EventKind::Answer if is_done() => cost.answered += 1,
            EventKind::Broken => cost.violations += 1,
            _ => {}
        }
    }
    cost.median_wait = wait_percentile(&service.waits, 500);
    cost
}

/// The moment of this run that is in step with the moment of another one: after as many events
/// if those are at the same time, or else the same time.
#[must_use]
pub fn moment_in_step(session: &Session, other: &Session) -> Moment {
    let timeline = session.timeline();
    let Moment { events, time } = other.timeline().moment();
    let log = timeline.branch_run().play.run.log();
    let last = events.checked_sub(1).and_then(|last| log.get(last));
    let is_same_time = last.is_some_and(|record| record.time == time);
    let moment = match is_same_time && timeline.about().id == other.timeline().about().id {
        true => Moment { events, time },
        false => Moment { events: log.count_until(time), time },
    };
    timeline.branch_run().nearest_moment(moment)
}

/// The time of the first event that is not the same in both runs, as far as both were played;
/// `None` if there is none.
#[must_use]
pub fn parting_time(session: &Session, other: &Session) -> Option<Time> {
    let [one, other] =
        [session, other].map(|session| session.timeline().branch_run().play.run.log());
    let same = |(a, b): &(&Record, &Record)| a == b;
    let common = one.iter_from(0).zip(other.iter_from(0)).take_while(same).count() as u32;
    let times = [one.get(common), other.get(common)].map(|record| Some(record?.time));
    let [a, b] = times;
    a.zip(b).map(|(a, b)| a.min(b))
}

/// An entry that is not the same now in the logs of a node in both runs: the first, or, if only
/// some are committed in one run and not in the other, the last of these.
#[must_use]
pub fn entry_unlike(session: &Session, other: &Session) -> Option<UnlikeEntry> {
    let [own, others] = [session, other].map(|session| &session.timeline().branch_run().play);
    let of_node = |node: NodeId| {
        // Other strips are no logs.
        if !own.has_full_strip(node) {
            return Vec::new();
        }
        let (first, cells) = own.indexed_strip(node);
        let (other_first, others) = others.indexed_strip(node);
        let pair = |(index, cell): (u64, StripCell)| {
            let place = usize::try_from(index.checked_sub(other_first)?).ok()?;
            let cells = [cell, *others.get(place)?];
            Some(UnlikeEntry { node, index, cells })
        };
        let is_unlike = |UnlikeEntry { cells: [one, other], .. }: &UnlikeEntry| {
            (one.text, one.state) != (other.text, other.state)
        };
        (first..).zip(cells).filter_map(pair).filter(is_unlike).collect::<Vec<_>>()
    };
    let nodes = (0..own.members().min(others.members())).map(|node| NodeId(node as u32));
    // What follows the first difference is another history; what is committed in one run alone
    // is seen best at its end.
    nodes.flat_map(of_node).min_by_key(|UnlikeEntry { cells: [one, other], index, .. }| {
        let is_same = one.text == other.text;
        (is_same, if is_same { u64::MAX - index } else { *index })
    })
}

/// The same run with all rules as they are, if some are broken on purpose.
#[must_use]
pub fn without_broken_rules(session: &Session) -> Option<Scenario> {
    let mut scenario = settings::branch_as_scenario(session);
    let set = scenario.config.len();
    let protocol = session.timeline().protocol_entry();
    for knob in protocol.knobs.iter().filter(|knob| protocol.alters_rule(knob)) {
        scenario.config.remove(knob.id);
    }
    (scenario.config.len() < set).then_some(scenario)
}

/// The run that is shown under the settings of another one; that one itself if they are the
/// same.
#[must_use]
pub fn with_settings_of(session: &Session, other: Scenario) -> Scenario {
    let own = settings::branch_as_scenario(session);
    let settings = |it: &Scenario| {
        (it.config.clone(), it.network.clone(), it.workload, it.seed, it.protocol.clone())
    };
    if settings(&own) == settings(&other) {
        return other;
    }
    let Scenario { config, network, workload, seed, .. } = other.clone();
    let mut changed = Scenario { config, network, workload, seed, ..own };
    // There may be fewer nodes.
    changed
        .adapt_to_settings()
        .and_then(|()| settings::following_script(session, changed))
        .unwrap_or(other)
}

/// The settings in which this run differs from another, as they are read; none if it does not.
#[must_use]
pub fn settings_unlike(session: &Session, other: &Session) -> Option<String> {
    let known = settings::as_text(other);
    let mut own = settings::as_text(session);
    // Interventions are no settings.
    own.pop();
    own.retain(|setting| !known.contains(setting));
    own.truncate(SETTINGS_NAMED_MAX);
    let texts: Vec<String> = own.iter().map(|(name, value)| [name, " ", value].concat()).collect();
    (!texts.is_empty()).then(|| texts.join(", "))
}

/// The scenario of another branch than the one that is shown: the trunk, or from there the
/// newest branch.
#[must_use]
pub fn other_branch(session: &Session) -> Option<Scenario> {
    let timeline = session.timeline();
    let branches = describe::branches(timeline);
    let other = if timeline.shows_trunk() { branches.last() } else { branches.first() };
    let id = other.filter(|branch| !branch.current)?.id;
    Some(Scenario { branch: id, ..saved::scenario(timeline) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::CellState;
    use faultline_scenario::{Input, library_scenario};
    use faultline_session::Command;

    fn played_to(session: &mut Session, micros: u64) {
        session.apply(Command::RunTo(Time(micros))).expect("it can be played");
        while session.work(100_000) {}
    }

    #[test]
    fn runs_part_where_the_user_intervened() {
        let first = library_scenario("raft", "first-leader").expect("it exists");
        let mut one = Session::open(first.clone()).expect("it is valid");
        let mut other = Session::open(first).expect("it is valid");
        played_to(&mut one, 400_000);
        played_to(&mut other, 300_000);
        assert_eq!(parting_time(&one, &other), None, "one was played further, and is the same");
        assert!(other_branch(&one).is_none());
        let crash = Command::Intervene(Input::Crash { node: NodeId(0) });
        other.apply(crash).expect("it runs");
        played_to(&mut other, 400_000);
        assert_eq!(parting_time(&one, &other), Some(Time(300_000)));
        assert!(cost(&one).messages > cost(&other).messages);
    }

    #[test]
    fn a_run_with_a_broken_rule_is_compared_with_the_rule_as_it_is() {
        let broken = library_scenario("raft", "figure-8-counted").expect("it exists");
        let session = Session::open(broken).expect("it is valid");
        let whole = without_broken_rules(&session).expect("a rule is broken");
        let mut whole = Session::open(whole).expect("it is valid");
        assert!(without_broken_rules(&whole).is_none());
        played_to(&mut whole, 3_000_000);
        assert_eq!(cost(&whole).violations, 0);
        let mut session = session;
        let mut unlike = (1..60).filter_map(|step| {
            played_to(&mut session, step * 50_000);
            played_to(&mut whole, step * 50_000);
            entry_unlike(&session, &whole)
        });
        let entry = unlike.next().expect("it was committed too early");
        let states = entry.cells.map(|cell| cell.state);
        assert_eq!((entry.index, states), (2, [CellState::Settled, CellState::Tentative]));
    }

    #[test]
    fn a_branch_is_compared_with_the_trunk() {
        let first = library_scenario("raft", "first-leader").expect("it exists");
        let mut session = Session::open(first).expect("it is valid");
        played_to(&mut session, 400_000);
        played_to(&mut session, 300_000);
        session.apply(Command::Intervene(Input::Crash { node: NodeId(0) })).expect("it runs");
        let trunk = other_branch(&session).expect("there are two branches");
        let mut trunk = Session::open(trunk).expect("it is valid");
        played_to(&mut session, 400_000);
        played_to(&mut trunk, 400_000);
        assert_eq!(parting_time(&trunk, &session), Some(Time(300_000)));
    }
}
