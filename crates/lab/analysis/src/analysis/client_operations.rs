//! What each client asked and was told, with the time that it took, and whether all of it is
//! linearizable.

use crate::analysis::client_history::{ClientLine, RunHistory, history_until};
use faultline_check::{History, LineKind, Verdict, check};
use faultline_kernel::Time;
use faultline_scenario::base::client_operation::{label, short};
use faultline_scenario::{ClientOperation, Linearizability, OperationResult};
use faultline_session::Session;
use faultline_session::run::event_text::EventFormatter;

/// How many steps the check takes at most: a few milliseconds.
const CHECK_STEPS: u64 = 20_000;

/// The last operations of all clients up to the moment that is shown, at most `most`, in the
/// order of their calls; and whether all operations are linearizable. Without any, clients of
/// this protocol share no data, or have not asked for any.
#[must_use]
pub fn latest(session: &Session, most: usize) -> (Vec<ClientOperation>, Linearizability) {
    let timeline = session.timeline();
    let play = &timeline.branch_run().play;
    let texts = EventFormatter { about: timeline.about(), play };
    let log = play.run.log();
    let time = |event| log.get(event).map_or(Time::ZERO, |record| record.time);
    let RunHistory { model, lines, earlier_lines } = history_until(play, timeline.event_count());
    let mut operations: Vec<ClientOperation> = Vec::new();
    let mut answered_by = vec![None; lines.len()];
    for (place, ClientLine { client, line, event }) in lines.iter().enumerate().skip(earlier_lines)
    {
        if line.kind == LineKind::Invoke {
            operations.push(ClientOperation {
                client: *client,
                process: line.process,
                from: time(*event),
                until: None,
                label: label(line.function, line.key.as_ref(), line.value.as_ref()),
                sentence: String::new(),
                result: OperationResult::Unknown,
                event: *event,
            });
            continue;
        }
        // A process has one operation open at a time.
        let Some(called) = operations.iter().rposition(|it| it.process == line.process) else {
            continue;
        };
        answered_by[place] = Some(called);
        let operation = &mut operations[called];
        operation.until = Some(time(*event));
        operation.result = match line.kind {
            LineKind::Ok => OperationResult::Done,
            LineKind::Fail => OperationResult::Failed,
            LineKind::Info | LineKind::Invoke => OperationResult::Unknown,
        };
        if let Some(found) = &line.value {
            operation.label.push_str(" → ");
            operation.label.push_str(&short(found));
        }
    }
    let mut history = History::new(model);
    let accepted = lines.iter().all(|line| history.push(line.line.clone()).is_ok());
    let linearizability = match check(&history, CHECK_STEPS).verdict {
        Verdict::Linearizable if accepted => Linearizability::Holds,
        Verdict::NotLinearizable { lines, key, .. } => {
            if let Some(Some(place)) = answered_by.get((lines as usize).wrapping_sub(1)) {
                operations[*place].result = OperationResult::Contradicts;
            }
            Linearizability::Broken(key.trim_matches('"').to_owned())
        }
        Verdict::Linearizable | Verdict::Unknown => Linearizability::Undecided,
    };
    operations.drain(..operations.len().saturating_sub(most));
    for operation in &mut operations {
        operation.sentence = texts.row(operation.event).map_or_else(String::new, |it| it.text);
    }
    (operations, linearizability)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_session::Command;

    fn operations(scene: &str, until: u64) -> (Vec<ClientOperation>, Linearizability) {
        let scenario = faultline_scenario::library_scenario("raft", scene).expect("it is there");
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(until))).expect("it can be played");
        while session.work(100_000) {}
        latest(&session, 40)
    }

    #[test]
    fn a_write_ends_when_its_client_is_answered() {
        let (all, linearizability) = operations("leader-cut-off", 460_000);
        assert_eq!(linearizability, Linearizability::Holds);
        let labels: Vec<_> = all.iter().map(|it| (it.label.as_str(), it.result)).collect();
        let unknown = ("y = 2", OperationResult::Unknown);
        assert_eq!(labels, [("x = 1", OperationResult::Done), unknown]);
        assert!(all[0].until > Some(all[0].from) && all[1].until.is_none());
        assert_eq!(all[0].sentence, "c1 asks n1 to write x = 1.");
    }

    #[test]
    fn a_value_that_is_on_the_disks_at_first_may_be_read_and_is_no_operation_of_a_client() {
        let scenario = faultline_scenario::library_scenario("leaderless", "two-of-three")
            .expect("it is there");
        let read = serde_json::json!({ "get": "x" });
        let input = faultline_scenario::Input::request(faultline_kernel::NodeId(0), Some(read));
        let inputs = vec![faultline_sim::ScheduledInput { at: Time(1_000), after: None, input }];
        let scenario = faultline_scenario::Scenario { inputs, steps: Vec::new(), ..scenario };
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(500_000))).expect("it can be played");
        while session.work(100_000) {}
        let (all, linearizability) = latest(&session, 40);
        assert_eq!(all.iter().map(|it| it.label.as_str()).collect::<Vec<_>>(), ["x → 1"]);
        assert_eq!(linearizability, Linearizability::Holds);
    }

    #[test]
    fn a_stale_read_contradicts_the_others() {
        let (all, linearizability) = operations("stale-leader-answers", 3_000_000);
        assert_eq!(linearizability, Linearizability::Broken("x".into()));
        let wrong = all.iter().filter(|it| it.result == OperationResult::Contradicts);
        assert_eq!(wrong.map(|it| it.label.as_str()).collect::<Vec<_>>(), ["x → 1"]);
    }
}
