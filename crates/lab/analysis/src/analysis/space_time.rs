//! What a space-time diagram shows of a part of a run (Lamport, "Time, clocks, and the ordering of
//! events", 1978): a line for each node, and messages as arrows. Terminal and page draw the same.

use faultline_picture::SpaceTime;

use faultline_kernel::Time;
use faultline_session::{Session, describe};

/// The run from a time up to the moment that is shown.
#[must_use]
pub fn since(session: &Session, from: Time) -> SpaceTime {
    let timeline = session.timeline();
    faultline_session::run::space_time::since(
        timeline.about(),
        &timeline.branch_run().play,
        &describe::scene(timeline),
        from,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_picture::{ArrowEnd, NodeSegment};
    use faultline_session::Command;

    fn session(scene: &str, until: u64) -> Session {
        let scenario = faultline_scenario::library_scenario("raft", scene).expect("it is there");
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(until))).expect("it can be played");
        while session.work(100_000) {}
        session
    }

    #[test]
    fn a_partition_has_a_band_from_its_beginning_and_messages_end_in_it() {
        let session = session("leader-cut-off", 400_000);
        let run = since(&session, Time(300_000));
        assert_eq!(run.partitions, [(Time(310_000), Time(400_000))]);
        assert!(run.arrows.iter().any(|arrow| matches!(arrow.end, ArrowEnd::Lost(..))));
        let later = since(&session, Time(350_000));
        assert_eq!(later.partitions, [(Time(350_000), Time(400_000))], "it began before");
        assert_eq!(since(&session, Time(100_000)).lines.len(), 5, "all nodes run");
    }

    #[test]
    fn a_crashed_node_has_no_line_until_it_starts_again() {
        let session = session("leader-crash", 2_000_000);
        let whole = since(&session, Time::ZERO);
        let crash = whole.marks.iter().find(|mark| mark.is_crash).expect("the leader crashes");
        let lines: Vec<&NodeSegment> =
            whole.lines.iter().filter(|line| line.node == crash.node).collect();
        assert!(lines.iter().any(|line| line.until == crash.time));
        assert!(lines.iter().all(|line| line.until <= crash.time || line.from > crash.time));
    }
}
