//! The journal records what has come of an action, and a sentence says why trouble lasts.

use super::journal::Reader;
use crate::support::random_commands::open;
use faultline_explain::playground::{self, SentenceRow};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::DisplayState;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

impl Reader {
    fn replay(&mut self, scenario: Scenario) -> &mut Self {
        self.session = open(&Scenario { open_us: Some(Time::ZERO), ..scenario });
        self
    }

    fn situation(&mut self) -> SentenceRow {
        self.follower
            .follow(&mut self.session, &mut self.display)
            .and_then(|it| it.situation)
            .expect("it has one")
    }

    #[track_caller]
    fn has(&mut self, id: &str) -> &mut Self {
        let mut sentences = playground::journal_of(&self.session, &DisplayState::default())
            .into_iter()
            .filter_map(|line| line.sentence);
        assert!(sentences.any(|sentence| sentence.id == id), "{:#?}", self.texts());
        self
    }

    fn take_remedy(&mut self, label: &str) -> &mut Self {
        let sentence = self.situation();
        let remedy = playground::remedy_for(&self.session, &sentence).expect(&sentence.text);
        assert_eq!(remedy.label, label);
        self.replay(
            settings::with_setting(&self.session, &remedy.row, remedy.value)
                .expect("it is offered"),
        )
    }

    fn hint(&mut self, goal: &str) -> String {
        let goals = self
            .follower
            .follow(&mut self.session, &mut self.display)
            .expect("it has a playground")
            .goals;
        goals.into_iter().find(|it| it.id == goal).expect(goal).hint
    }
}

fn raft_with_cut_link(follower: NodeId) -> Reader {
    let mut reader = Reader::of("raft");
    reader.wait(200).act(Input::CutLink { from: N1, to: follower, both: true });
    reader
}

#[test]
fn a_chosen_value_is_not_pushed_aside_by_an_old_crash() {
    let crash = || Input::Crash { node: N1 };
    let (mut before, mut during) = (Reader::of("paxos"), Reader::of("paxos"));
    before.wait(5).act(crash()).wait(5).press("green");
    during.wait(5).press("green").wait(5).act(crash());
    for mut reader in [before, during] {
        reader.wait(200).reads("green is chosen").wait(5_000).reads("green is chosen");
    }
}

#[test]
fn the_result_of_a_request_is_told_despite_an_older_fault() {
    let mut reader = Reader::of("fastpaxos");
    reader
        .wait(100)
        .act(Input::Crash { node: N1 })
        .wait(5)
        .press("blue")
        .wait(100)
        .has("learns-fast");
    let mut reader = Reader::of("cache");
    reader.wait(300).act(Input::Crash { node: N1 }).wait(5).press("read").wait(100).has("hits");
    let mut reader = Reader::of("shop");
    reader.wait(200).act(Input::Crash { node: NodeId(4) }).press("order").wait(5_000);
    assert_eq!(reader.explanation().id, "in-doubt");
}

#[test]
fn a_restarted_coordinator_is_said_to_have_kept_its_decision() {
    let mut reader = Reader::of("commit");
    reader.wait(300);
    let work = playground::narration_of(&reader.session, None)
        .expect("it has a playground")
        .buttons
        .remove(0);
    let commits = |reader: &Reader| {
        let sentences = playground::journal_of(&reader.session, &DisplayState::default())
            .into_iter()
            .filter_map(|line| line.sentence);
        sentences.filter(|it| it.id == "commits" && it.nodes == [N1]).count()
    };
    let before = commits(reader.act(work.input));
    while commits(reader.wait(1)) == before {}
    reader.act(Input::cut(&[vec![N1]])).wait(20).act(Input::Crash { node: N1 }).act(Input::Heal);
    reader.wait(20).act(Input::Restart { node: N1 }).wait(500).line("and is free again.");
}

#[test]
fn the_explanation_does_not_stay_in_an_old_term() {
    raft_with_cut_link(N2).wait(2_000).reads("n3 leads term 4");
}

#[test]
fn a_disruptive_server_stays_explained_and_pre_vote_calms_it() {
    for follower in (1..5).map(NodeId) {
        let mut reader = raft_with_cut_link(follower);
        reader.wait(300).line(&format!("You cut the link between n1 and {follower}."));
        for _ in 0..30 {
            let situation = reader.wait(37).situation().text;
            assert!(situation.starts_with(&format!("{follower} disrupted the healthy leader n1.")));
        }
        reader.take_remedy("Switch on “PreVote”").wait(2_000).line("would not vote for");
        assert_eq!(reader.texts().iter().filter(|line| line.contains("wins")).count(), 1);
    }
}

#[test]
fn the_journal_says_why_an_election_was_lost() {
    let mut reader = raft_with_cut_link(N2);
    reader.wait(1_000).line("n5 refuses n1, whose log is behind.");
    reader.line("n1 has not won, and tries again in term 4.");
    reader.line("n4 refuses n3, because it has already voted.");
}

#[test]
fn one_liar_is_outvoted_and_two_are_too_many() {
    let mut reader = Reader::of("pbft");
    reader.set("traitor", 3).wait(100);
    assert_eq!(reader.hint("outvote"), "Press “Read x”.");
    reader.press("read").wait(100).reads("Client accepts the result");
    reader.line("sends Client a wrong value.");
    assert!(reader.texts().iter().all(|line| !line.contains("A client")));
    let mut two = reader.session.timeline().opened_scenario().clone();
    two.config.extend([("second_traitor".to_owned(), 4), ("too_many_traitors".to_owned(), 1)]);
    reader.replay(two).wait(100).reads("but 4 replicas tolerate only 1.");
    for _ in 0..13 {
        reader.press("read").wait(100);
    }
    reader.reads("believed a wrong result");
}

#[test]
fn a_merge_is_recorded_and_the_situation_says_that_the_copies_agree() {
    let mut reader = Reader::of("crdt");
    reader.wait(100).act(Input::cut(&[vec![N3]])).press("add-new").wait(50).press("remove");
    assert!(reader.wait(50).act(Input::Heal).wait(500).situation().text.contains("identical"));
    let merge = reader.line("merges the changes");
    assert_eq!(reader.press("add").wait(200).line("merges the changes"), merge);
    assert!(reader.texts().iter().all(|line| !line.contains("done at")));
    assert_eq!(
        *reader
            .follower
            .follow(&mut reader.session, &mut reader.display)
            .expect("it has one")
            .journal,
        playground::journal_of(&reader.session, &DisplayState::default())
    );
}

#[test]
fn a_payment_that_was_undone_is_recorded() {
    let mut reader = Reader::of("blockchain");
    reader.set("attack", 1).set("attacker_percent", 70).wait(120_000).line("is undone.");
}

#[test]
fn a_slow_server_is_relieved_by_the_offered_policy() {
    let mut reader = Reader::of("balancer");
    let has_long_queue = |reader: &Reader| {
        playground::narration_of(&reader.session, None)
            .is_some_and(|it| it.reached_now.contains(&"overload"))
    };
    assert!(has_long_queue(reader.set("slow", 8).wait(2_000).reads("Requests are queuing")));
    assert!(!has_long_queue(reader.take_remedy("Try “fewest requests”").wait(2_000)));
}

#[test]
fn a_hint_asks_only_for_what_is_left() {
    let mut reader = Reader::of("raft");
    let whole = reader.wait(100).hint("new-leader");
    assert_eq!(reader.act(Input::Crash { node: N2 }).hint("new-leader"), whole);
    assert!(reader.act(Input::cut(&[vec![N1]])).hint("overwrite").starts_with("Send a write"));
    assert!(reader.press("write").hint("overwrite").starts_with("Heal the network"));
    assert!(
        reader.act(Input::Crash { node: N1 }).hint("new-leader").starts_with("Now let the run")
    );
}
