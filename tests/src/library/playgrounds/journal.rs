//! The journal keeps what has happened, and one explanation tells what is going on.

use crate::library::pictures::go_to;
use crate::support::random_commands::{self, open};
use faultline_analysis::chaos::chaos;
use faultline_explain::playground::{self, ControlChange, Follower, JournalLine, SentenceRow};
use faultline_explain::{settings, why};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Input, library_scenario, link};
use faultline_session::{Command, DisplayState, HeadlessRun, Session, describe, saved};

const N1: NodeId = NodeId(0);

/// A reader who follows a playground as the page does.
pub(super) struct Reader {
    pub(super) session: Session,
    pub(super) display: DisplayState,
    pub(super) follower: Follower,
}

impl Reader {
    pub(super) fn of(protocol: &str) -> Self {
        let start = random_commands::sandbox(protocol);
        Self {
            session: open(&start),
            display: DisplayState::default(),
            follower: Follower::default(),
        }
    }

    fn apply(&mut self, command: Command) -> &mut Self {
        self.session.apply(command).expect("it is possible");
        while self.session.work(100_000) {}
        self.follower.follow(&mut self.session, &mut self.display);
        self
    }

    pub(super) fn act(&mut self, input: Input) -> &mut Self {
        self.apply(Command::Intervene(input))
    }

    pub(super) fn wait(&mut self, milliseconds: u64) -> &mut Self {
        self.apply(Command::RunTo(
            self.session.timeline().moment().time + Span::millis(milliseconds),
        ))
    }

    pub(super) fn press(&mut self, id: &str) -> &mut Self {
        let buttons =
            playground::narration_of(&self.session, None).expect("it has a playground").buttons;
        self.act(buttons.into_iter().find(|button| button.id == id).expect(id).input)
    }

    pub(super) fn set(&mut self, id: &str, value: u64) -> &mut Self {
        let control =
            playground::controls_of(&self.session).into_iter().find(|it| it.id == id).expect(id);
        if let Ok(ControlChange::Inputs(inputs)) =
            playground::control_change(&self.session, &control, value)
        {
            return self.apply(Command::InterveneAll(inputs));
        }
        self.session = open(&settings::with_setting(&self.session, &control.row, value).expect(id));
        self
    }

    /// Delivers the newest message in the inbox of the node with this number.
    fn deliver(&mut self, node: usize) -> &mut Self {
        let message = playground::inboxes_of(&self.session).swap_remove(node - 1).messages.pop();
        self.act(message.and_then(|message| message.deliver).expect("a message waits"))
    }

    pub(super) fn explanation(&mut self) -> SentenceRow {
        self.follower
            .follow(&mut self.session, &mut self.display)
            .and_then(|it| it.explanation)
            .expect("it has one")
    }

    #[track_caller]
    pub(super) fn reads(&mut self, part: &str) -> &mut Self {
        let text = self.explanation().text;
        assert!(text.contains(part), "{text}");
        self
    }

    pub(super) fn texts(&self) -> Vec<String> {
        playground::journal_of(&self.session, &DisplayState::default())
            .into_iter()
            .map(|line| line.text)
            .collect()
    }

    #[track_caller]
    pub(super) fn line(&self, part: &str) -> JournalLine {
        let line = playground::journal_of(&self.session, &DisplayState::default())
            .into_iter()
            .find(|line| line.text.contains(part));
        line.unwrap_or_else(|| panic!("{part}: {:#?}", self.texts()))
    }

    /// Checks that a link gives the same journal and goals, and returns the goals that are reached.
    pub(super) fn share(&mut self) -> Vec<&'static str> {
        let mut other =
            open(&link::decode(&saved::fragment(self.session.timeline())).expect("it is a link"));
        go_to(&mut other, self.session.timeline().moment().time);
        let own = self
            .follower
            .follow(&mut self.session, &mut self.display)
            .expect("it has a playground");
        let shared = Follower::default()
            .follow(&mut other, &mut DisplayState::default())
            .expect("it has a playground");
        assert_eq!((&own.journal, &own.goals), (&shared.journal, &shared.goals));
        shared.goals.iter().filter(|goal| goal.is_reached).map(|goal| goal.id).collect()
    }
}

/// Raft with n1 and n5 cut off, and a write on each side.
fn two_leaders() -> Reader {
    let mut reader = Reader::of("raft");
    reader.wait(100).act(Input::cut(&[vec![N1, NodeId(4)]])).press("write");
    reader.wait(700).press("write").wait(100);
    reader
}

#[test]
fn a_blocked_write_is_explained_before_a_later_one_that_succeeded() {
    let mut reader = two_leaders();
    let sentence = reader.explanation();
    assert_eq!(sentence.headline_and_reason().0, "n1 cannot commit x = 1.");
    assert_eq!(sentence.short, None, "the seats show the count");
    assert_eq!(
        describe::explanation(&reader.session, &reader.display).map(|it| it.entries),
        Some(vec![(N1, 2)])
    );
    let actions = ["You cut n1 and n5 off from the others.", "You asked n1 to write x = 1."];
    assert_eq!(reader.texts()[3..5], actions);
    assert!(reader.texts()[6].contains("wins the election"));
    reader.line("commits your write x = 2");
}

#[test]
fn a_read_that_goes_through_the_log_is_not_called_a_write() {
    let mut reader = Reader::of("raft");
    reader.wait(100).press("write").press("read").wait(200).press("read").wait(200);
    let mut commits = reader.texts();
    commits.retain(|text| text.contains("commits your"));
    assert_eq!(commits, ["n1 commits your write x = 1."]);
}

#[test]
fn a_lost_write_is_named_a_minute_later_and_leads_back_to_its_rule() {
    let mut reader = two_leaders();
    reader.act(Input::Heal).wait(500).press("write").wait(60_000);
    assert_eq!(reader.share(), ["new-leader", "two-leaders", "overwrite"]);
    let (before, lost) = (reader.texts(), reader.line("n1 deletes your write x = 1."));
    reader.apply(Command::Seek(lost.moment)).reads("x = 1. It was never committed");
    assert_eq!(reader.texts(), before);
    let explanation =
        describe::explanation(&reader.session, &reader.display).expect("the line is explained");
    assert_eq!(explanation.events[0], lost.event);
    assert!(
        why::algorithm_of(&reader.session, &explanation).is_some_and(|it| it.applied.is_some())
    );
}

#[test]
fn a_write_that_is_said_to_be_deleted_was_in_that_log() {
    let start = library_scenario("raft", "playground").expect("it is listed");
    let (until, mut checked) = (Time(3_000_000), 0);
    for seed in 0..30 {
        let scenario = chaos(&start, seed, until).expect("the start is sound");
        let mut session = open(&scenario);
        go_to(&mut session, until);
        let played = HeadlessRun::of(&scenario, until).expect("it runs");
        for line in playground::journal_of(&session, &DisplayState::default()) {
            let Some((_, write)) = line.text.split_once("deletes the write ") else { continue };
            let (run, write) = (played.run(), write.trim_end_matches('.').replace(" = ", "="));
            let node = run.log().get(line.event).and_then(|it| it.node_id()).expect("a note");
            let before = run.log().step_begin(line.event);
            let log = run.with_world_at(before, u32::MAX, |world| world.full_strip(node));
            assert!(log.iter().flatten().any(|it| it.text.as_str() == write), "{seed}: {write}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_link_has_a_goal_that_a_later_action_has_undone() {
    let mut reader = Reader::of("rumour");
    reader.set("k", 6).wait(150).act(Input::Crash { node: N1 }).wait(3_000);
    assert_eq!(reader.act(Input::Restart { node: N1 }).wait(10).share(), ["lose-origin"]);
}

#[test]
fn undo_takes_its_lines_back() {
    let mut reader = Reader::of("raft");
    reader.wait(100).act(Input::Crash { node: N1 }).wait(700).line("You crashed n1.");
    assert_eq!(reader.apply(Command::Undo).texts(), Reader::of("raft").wait(100).texts());
}

#[test]
fn repeats_are_folded_and_old_lines_go() {
    let mut reader = Reader::of("raft");
    let journal = playground::journal_of(
        &reader.set("heartbeat_ms", 400).wait(20_000).session,
        &DisplayState::default(),
    );
    let victories = journal.iter().filter(|line| line.text.contains("wins"));
    assert_eq!(victories.count(), 3, "{:#?}", reader.texts());
    assert!(journal.iter().any(|line| line.repeats > 20));
    for _ in 0..60 {
        reader.act(Input::Crash { node: N1 }).act(Input::Restart { node: N1 });
    }
    assert_eq!(reader.texts().len(), 100);
}

#[test]
fn joining_and_leaving_are_told_and_spare_servers_are_not() {
    let mut reader = Reader::of("raft");
    reader.wait(100).set("servers", 6).wait(300).set("servers", 5).wait(300);
    let change = |verb: &str, voters: &str, index: u32| {
        [
            format!("You asked n1 to {verb} n6."),
            "n1 now needs majorities of the old and new members.".to_owned(),
            format!("n1 commits its log up to index {index}."),
            format!("For n1, the voters are now {voters}."),
            format!("n1 commits its log up to index {}.", index + 1),
            "n1 tells the client that its request is done.".to_owned(),
        ]
    };
    assert_eq!(
        reader.texts()[3..],
        [change("add", "n1–n6", 2), change("remove", "n1–n5", 4)].concat()
    );
    for node in (0..5).map(NodeId) {
        reader.act(Input::Crash { node });
    }
    reader.reads("Every node is down");
}

#[test]
fn every_move_is_explained_until_a_proposer_adopts_its_rivals_value() {
    let mut reader = Reader::of("paxos");
    reader.wait(1).reads("Nothing has been proposed").act(Input::StepByStep).press("blue");
    reader.deliver(3).reads("Acceptor 1 promises to accept nothing below ballot 1");
    reader.deliver(1).reads("Proposer A receives Promise");
    reader.deliver(4).deliver(1).reads("Proposer A proposes blue.");
    reader.deliver(3).reads("Acceptor 1 accepts blue");
    reader.deliver(4).reads("blue is chosen. Acceptor 1 and Acceptor 2 accepted it");
    reader.line("You delivered 4 messages.");
    let drop = playground::inboxes_of(&reader.session)[4].messages[0].drop.clone();
    reader.act(drop).reads("The sender is not told");
    reader
        .press("green")
        .deliver(4)
        .reads("reports that it has accepted blue")
        .deliver(2)
        .deliver(5)
        .deliver(2);
    let fields = reader
        .reads("green and proposes blue. Acceptor 2 reported")
        .explanation()
        .explanation()
        .fields;
    let fields: Vec<_> = fields.iter().map(|(node, id, _)| (node.0, *id)).collect();
    assert_eq!(fields, [(3, "accepted-value"), (1, "proposal")]);
    let fire = playground::inboxes_of(&reader.session)[0].timers[0].fire.clone();
    reader.act(fire).reads("Proposer A starts ballot 3.");
    reader.line("Proposer A abandons ballot 1 for lack of acceptances.");
}

#[test]
fn many_sites_are_counted_on_each_side() {
    let mut reader = Reader::of("rumour");
    reader.set("nodes", 200).wait(2).act(Input::cut(&[(100..200).map(NodeId).collect()]));
    reader.wait(800).reads("of 100 know on one side, and 0 of 100 on the other.");
    reader.line("You cut 100 nodes off from the others.");
    assert!(
        playground::journal_of(&reader.session, &DisplayState::default())
            .iter()
            .any(|line| line.repeats > 50)
    );
    assert!(reader.texts().len() <= 12, "{:#?}", reader.texts());
}

#[test]
fn a_newcomer_takes_no_earlier_line_with_it() {
    let mut reader = Reader::of("rumour");
    let before = reader.wait(150).texts();
    reader.set("nodes", 31).reads("now has 31 nodes").wait(500);
    assert!(reader.texts().starts_with(&before), "{:#?}", reader.texts());
}

#[test]
fn a_protocol_without_outcomes_lists_its_milestones() {
    let mut reader = Reader::of("swim");
    reader.wait(40).act(Input::Crash { node: N1 }).wait(2_000);
    let suspicion = reader.line("suspect");
    assert!(reader.line("You crashed n1.").event < suspicion.event);
    reader.apply(Command::Seek(suspicion.moment)).reads(&suspicion.text);
}

#[test]
fn the_sandbox_of_raft_replaces_its_first_leader_in_one_election() {
    for milliseconds in (50..=600).step_by(50) {
        for fault in [Input::Crash { node: N1 }, Input::cut(&[vec![N1, NodeId(4)]])] {
            let mut reader = Reader::of("raft");
            reader.wait(milliseconds).act(fault).wait(400).line("wins the election for term 2.");
        }
    }
}

#[test]
fn the_playground_of_gossip_has_one_word_for_each_thing() {
    for (id, source) in super::texts::Texts::of("rumour").0 {
        let text = source.to_lowercase();
        assert!(!text.contains(" site") && !text.contains("useless"), "{id}");
    }
    Reader::of("rumour").wait(100).set("nodes", 27).line("You changed the number of nodes to 27.");
}

#[test]
fn a_refusal_is_told_with_its_answer() {
    let mut reader = Reader::of("raft");
    let request = Input::request(N1, Some(serde_json::json!({ "add": "n2" })));
    reader.wait(200).act(request).line("n1 refuses to change the members.");
    reader.line("n1 answers: refused for now");
}

#[test]
fn a_client_whose_write_was_deleted_is_told_why_no_answer_comes() {
    let mut reader = two_leaders();
    reader.act(Input::Heal).wait(500).line("n1 deletes your write x = 1.");
    reader.reads("n1 will not answer its waiting client. It stepped down");
}

#[test]
fn a_promise_that_comes_after_the_quorum_is_not_given_as_the_reason_for_an_adoption() {
    let mut reader = Reader::of("paxos");
    reader.wait(1).act(Input::StepByStep).press("blue");
    reader.deliver(3).deliver(4).deliver(1).deliver(1).deliver(3).press("green");
    reader.deliver(3).deliver(4).deliver(5);
    while let Some(oldest) = playground::inboxes_of(&reader.session).swap_remove(1).messages.first()
    {
        reader.act(oldest.deliver.clone().expect("it can be delivered"));
    }
    let adoption = reader.reads("from Acceptor 3.").line("gives up green");
    assert!(adoption.reason.starts_with("Acceptor 1 reported that it has accepted blue"));
}

#[test]
fn a_crashed_proposer_is_said_to_miss_its_replies() {
    let mut reader = Reader::of("paxos");
    reader.wait(1).press("blue").wait(3).act(Input::Crash { node: N1 }).wait(50);
    let sentences =
        playground::narration_of(&reader.session, None).expect("it is a playground").sentences;
    let mut texts = sentences.into_iter().map(|sentence| sentence.text);
    let text = texts.find(|it| it.contains("Replies to a stopped proposer do not arrive"));
    let text = text.expect("it is said");
    assert!(!text.contains("lost"), "{text}");
}

#[test]
fn a_journal_speaks_of_the_people_in_the_picture() {
    let mut reader = Reader::of("onion");
    reader.wait(2_000).press("visit").wait(2_000);
    assert_eq!(reader.texts()[0], "Ann wants to load the page.");
    reader.line("You made Ann load the page.");
    assert!(reader.texts().iter().all(|line| !line.contains("client")), "{:#?}", reader.texts());
}

#[test]
fn large_sides_are_counted_and_small_ones_are_named_in_order() {
    let [middle, large] = [2..12, 12..30].map(|ids| ids.map(NodeId).collect());
    let mut reader = Reader::of("rumour");
    reader.wait(50).act(Input::cut(&[vec![NodeId(1), N1], middle, large])).wait(10);
    reader.line("3 parts: n1 and n2; 10 nodes; 18 nodes.");
}

#[test]
fn the_client_of_a_replaced_leader_is_not_left_waiting_without_a_word() {
    for (protocol, id) in
        [("multipaxos", "client-is-forgotten"), ("primarybackup", "write-is-in-doubt")]
    {
        let mut reader = Reader::of(protocol);
        let buttons = playground::narration_of(&reader.wait(500).session, None)
            .expect("it has a playground")
            .buttons;
        let leader = buttons[0].input.node().expect("a write goes to a node");
        reader
            .act(Input::cut(&[vec![leader]]))
            .press("write")
            .wait(2_000)
            .act(Input::Heal)
            .wait(1_000);
        let sentences =
            playground::narration_of(&reader.session, None).expect("it has a playground").sentences;
        assert!(sentences.iter().any(|it| it.id == id && it.nodes == [leader]), "{sentences:#?}");
    }
}
