//! Answers *Why?*: the events that led to one.

use crate::run::event_text::EventFormatter;
use crate::run::view_subject;
use faultline_kernel::NodeId;
use faultline_scenario::EventRow;
use faultline_sim::{EventKind, Input, MarkLevel, Record};

/// How many events are searched for causes.
const CAUSES_READ_MAX: usize = 20_000;

/// How many replies are shown beside the one that made a majority.
const REPLIES_MAX: usize = 8;

/// How many of its own causes are shown for a violation, with itself, and how many faults.
const VIOLATION_CAUSES_MAX: usize = 3;
const FAULTS_MAX: u32 = 2;

impl EventFormatter<'_> {
    /// The event, its cause, the cause of that, and so on; at most `max` rows. What repeats itself,
    /// as heartbeats do, is there once.
    ///
    /// A violation has more than one cause: what it contradicts happened at another node. So the
    /// faults before it and what its witnesses decided last are among them.
    pub fn why(&self, event: u32, max: usize) -> Vec<EventRow> {
        let log = self.play.run.log();
        let cause = |event: &u32| log.get(*event)?.caused_by();
        let chain = std::iter::successors(Some(event), cause).take(CAUSES_READ_MAX);
        let chain =
            chain.flat_map(|cause| [vec![cause], self.other_replies(event, cause)].concat());
        let violation = log.get(event).filter(|record| record.kind() == EventKind::Broken);
        let evidence = violation.map_or(Vec::new(), |violation| self.evidence(violation));
        let most = match violation {
            Some(_) if evidence.is_empty() => VIOLATION_CAUSES_MAX,
            Some(_) => 1,
            None => max,
        };
        let background = violation
            .into_iter()
            .flat_map(|it| [self.votes_before(event), self.background(event, it)].concat());
        let mut rows: Vec<EventRow> = vec![];
        for row in chain.filter_map(|event| self.row(self.reason(event))) {
            if rows.len() == most {
                break;
            }
            if rows.iter().all(|known| known.text != row.text) {
                rows.push(row);
            }
        }
        for row in background.chain(evidence).filter_map(|event| self.row(event)) {
            if rows.iter().all(|known| known.event != row.event) {
                rows.push(row);
            }
        }
        if let (Some(_), [_, causes @ ..]) = (violation, &mut rows[..]) {
            // The latest first, as in every other chain.
            causes.sort_by_key(|row| std::cmp::Reverse(row.event));
        }
        rows
    }

    /// The events that the protocol's own checker names for a violation.
    pub fn evidence(&self, violation: &Record) -> Vec<u32> {
        let guest = self.play.protocol.guest;
        guest.map_or(Vec::new(), |guest| (guest.evidence)(&self.play.run, violation))
    }

    /// For a message that was sent, what the node has noted before it in the same step, such as why
    /// it votes.
    fn reason(&self, event: u32) -> u32 {
        let log = self.play.run.log();
        let is = |event: u32, kind| log.get(event).is_some_and(|record| record.kind() == kind);
        if !is(event, EventKind::Send) {
            return event;
        }
        let mut step = (0..event).rev().take_while(|earlier| log.step_end(*earlier) > event);
        step.find(|earlier| is(*earlier, EventKind::Note)).unwrap_or(event)
    }

    /// An election and a commit need several replies, of which the last one is the `cause`: the
    /// others, the last one first.
    fn other_replies(&self, event: u32, cause: u32) -> Vec<u32> {
        let log = self.play.run.log();
        let Some((decision, reply)) = log.get(event).zip(log.get(cause)) else { return vec![] };
        let is_decision =
            matches!(decision.mark(), Some(MarkLevel::Leadership | MarkLevel::Decision));
        if !is_decision || decision.caused_by() != Some(cause) || reply.kind() != EventKind::Deliver
        {
            return vec![];
        }
        let there = |earlier: &u32| log.get(*earlier).is_some_and(|it| it.node == reply.node);
        let is_milestone = |earlier: &u32| log.get(*earlier).is_some_and(|it| it.mark().is_some());
        let is_reply = |earlier: &u32| {
            let found = log.get(*earlier);
            found.is_some_and(|it| it.kind() == reply.kind() && it.subkind() == reply.subkind())
        };
        let since_last_milestone =
            (0..cause).rev().take(CAUSES_READ_MAX).filter(there).take_while(|it| !is_milestone(it));
        since_last_milestone.filter(is_reply).take(REPLIES_MAX).collect()
    }

    /// If a violation shows as soon as there is a new leader: why those voted for it whose vote was
    /// not the last.
    fn votes_before(&self, violation: u32) -> Vec<u32> {
        let log = self.play.run.log();
        let is_election = |event: &u32| {
            log.get(*event).is_some_and(|it| it.mark() == Some(MarkLevel::Leadership))
        };
        let election = (log.step_begin(violation)..violation).find(is_election);
        let cause = election.and_then(|event| Some((event, log.get(event)?.caused_by()?)));
        let votes = cause.map_or_else(Vec::new, |(event, cause)| self.other_replies(event, cause));
        let sent = votes.into_iter().filter_map(|vote| log.get(vote)?.caused_by());
        sent.map(|event| self.reason(event)).collect()
    }

    /// The latest faults before a violation, and the latest decision and election of each witness;
    /// the last one first.
    fn background(&self, event: u32, violation: &Record) -> Vec<u32> {
        let log = self.play.run.log();
        let witnesses = self.witnesses(violation);
        let (mut found, mut faults, mut decisive) = (vec![], 0, vec![]);
        for earlier in (0..event).rev().take(CAUSES_READ_MAX) {
            let Some((record, mark)) = log.get(earlier).and_then(|it| Some((it, it.mark()?)))
            else {
                continue;
            };
            let explains = match mark {
                MarkLevel::Decision | MarkLevel::Leadership => {
                    let by = (record.node_id(), mark);
                    let is_new = !decisive.contains(&by);
                    // The last decision of all is what others contradict.
                    let is_last = decisive.iter().all(|(_, known)| *known != MarkLevel::Decision);
                    decisive.push(by);
                    let by_witness = record.node_id().is_some_and(|node| witnesses.contains(&node));
                    is_new && by_witness || is_last && mark == MarkLevel::Decision
                }
                MarkLevel::Intervention if record.kind() == EventKind::Input => {
                    let is_fault = self.play.input(record.other).is_some_and(|it| is_fault(&it));
                    faults += u32::from(is_fault);
                    is_fault && faults <= FAULTS_MAX
                }
                // Such as entries that a witness has deleted since its last decision.
                MarkLevel::Disturbance => {
                    let node = record.node_id();
                    let is_last = decisive.iter().all(|(by, _)| *by != node);
                    decisive.push((node, mark));
                    is_last && node.is_some_and(|node| witnesses.contains(&node))
                }
                MarkLevel::Intervention | MarkLevel::Broken => false,
            };
            if explains {
                found.push(earlier);
            }
        }
        found
    }

    /// The nodes whose states contradict the property.
    pub(crate) fn witnesses(&self, violation: &Record) -> Vec<NodeId> {
        view_subject::witnesses(self.play, violation)
    }
}

/// Whether an input takes something away that a protocol may need.
pub fn is_fault<R>(input: &Input<R>) -> bool {
    match *input {
        Input::Crash { .. }
        | Input::CrashSome { .. }
        | Input::Pause { .. }
        | Input::LoseDisk { .. }
        | Input::Damage { .. }
        | Input::Clock { .. }
        | Input::Cut { .. }
        | Input::CutLink { .. }
        | Input::Drop { .. } => true,
        Input::Duplicate { .. }
        | Input::Deliver { .. }
        | Input::Delay { .. }
        | Input::Restart { .. }
        | Input::Resume { .. }
        | Input::Fire { .. }
        | Input::Request { .. }
        | Input::Members { .. }
        | Input::Heal
        | Input::HealLink { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Disk { .. }
        | Input::Load { .. }
        | Input::Override(_)
        | Input::Bandwidth { .. }
        | Input::Hold { .. }
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. }
        | Input::StepByStep => false,
    }
}

#[cfg(test)]
mod tests {
    use crate::{Command, Session, describe};
    use faultline_kernel::Time;
    use faultline_scenario::library_scenario;
    use faultline_sim::MarkLevel;

    /// The answer for an event after three seconds of a scenario.
    fn why(id: &str, of: impl Fn(&Session) -> Option<u32>) -> Vec<String> {
        let scenario = library_scenario("raft", id).expect("it is in the library");
        let mut session = Session::open(scenario).expect("it opens");
        session.apply(Command::RunTo(Time(3_000_000))).expect("it can be played");
        while session.work(100_000) {}
        let event = of(&session).expect("it happens");
        describe::why(session.timeline(), event).into_iter().map(|row| row.text).collect()
    }

    #[test]
    fn a_leader_is_explained_by_all_votes() {
        let leads = |session: &Session| {
            let events = describe::events(session.timeline(), 0..session.timeline().event_count())
                .into_iter();
            events.rev().find(|row| row.mark == Some(MarkLevel::Leadership)).map(|row| row.event)
        };
        let expected = [
            "n4 becomes the leader of term 1 with 3 of 5 votes.",
            "n4 receives a RequestVote reply (granted) from n2.",
            "n4 receives a RequestVote reply (granted) from n5.",
        ];
        assert_eq!(why("first-leader", leads)[..3], expected);
    }

    #[test]
    fn repeated_heartbeats_are_one_cause() {
        let last = |session: &Session| describe::sentence(session).map(|row| row.event);
        let rows = why("first-leader", last);
        let timer = rows.iter().filter(|text| text.ends_with("heartbeat timer runs out."));
        assert!(timer.count() == 1 && rows.len() > 6, "{rows:?}");
    }

    fn first_violation(session: &Session) -> Option<u32> {
        describe::properties(session.timeline()).into_iter().find_map(|row| Some(row.broken?.event))
    }

    #[test]
    fn a_stale_read_is_explained_by_the_partition_the_new_leader_and_the_write_there() {
        let expected = [
            "A property is violated: “Reads return the latest value”. It involves n1 and n4. \
             In this run a rule is broken on purpose: leaders answer reads without \
             checking that they still lead.",
            "c1 asks n1 to read x.",
            "n4 counts copies of its log up to index 4 on a majority of the servers. \
             So n4 commits one entry.",
            "n4 becomes the leader of term 2 with 3 of 5 votes.",
            "The network splits: n1 and n2 on one side, n3, n4 and n5 on the other.",
            "n1 counts copies of its log up to index 2 on a majority of the servers. \
             So n1 commits one entry.",
            "n1 becomes the leader of term 1 with 3 of 5 votes.",
        ];
        assert_eq!(why("stale-leader-answers", first_violation), expected);
    }

    #[test]
    fn a_lost_entry_is_explained_by_the_commit_and_the_leader_that_overwrites_it() {
        let expected = [
            "A property is violated: “Leader completeness”. It involves n5 and n1. \
             This concerns the entry at index 2. At index 2, n5 has “x=3” and n1 has “x=2”. In \
             this run a rule is broken on purpose: leaders commit entries of older terms by \
             counting copies.",
            "n5 becomes the leader of term 5 with 3 of 5 votes.",
            "n5 receives a RequestVote reply (granted) from n3.",
            "n3 votes for n5 in term 5: the log of n5 is more up to date. Its last entry is from \
             term 3, while the last entry of n3 is from term 2.",
            "n4 votes for n5 in term 5: the log of n5 is more up to date. Its last entry is from \
             term 3, while the last entry of n4 is from term 1.",
            "The network splits: n1 on one side, all other nodes on the other.",
            "n1 crashes.",
            "n1 commits the log up to index 2, because it counts enough copies. But the entry \
             at that index is from term 2, and n1 leads term 4. Raft forbids this: such an entry \
             can still be replaced.",
            "n1 becomes the leader of term 4 with 3 of 5 votes.",
        ];
        assert_eq!(why("figure-8-counted", first_violation), expected);
    }
}
