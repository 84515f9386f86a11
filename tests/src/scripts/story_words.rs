//! The lines that a story needs once it is written down, and the edits that name and place nodes.

use super::{holds, only_remark, unsolved};
use faultline_kernel::NodeId;
use faultline_scenario::{Scenario, script};
use faultline_script::{Continuation, LineKind, RemarkKind};
use faultline_session::Session;
use faultline_session::results::story_result;
use serde_json::json;

const QUESTION: &str = "raft A B C\n> Nobody leads.\nask Who wins?\n";

fn named(text: &str, node: u32, name: &str) -> String {
    script::name_node(text, NodeId(node), name).unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn a_reworded_title_question_or_answer_keeps_its_results_with_known_as() {
    let identity = |title: &str, question: &str, answer: &str| {
        let text = format!(
            "raft A B C\ntitle {title}\nask {question}\n- A if A is leader\n- {answer}\nA times out"
        );
        let session = Session::open(holds(&text)).expect("it is sound");
        story_result::of_session(&session).expect("it has a story").identity
    };
    let first = identity("Votes", "Who wins?", "Nobody");
    let reworded = identity(
        "Voting\nknown_as Votes",
        "Who leads?\nknown as Who wins?",
        "No one\nknown_as Nobody",
    );
    assert_eq!(reworded, first);
    assert_ne!(identity("Voting", "Who wins?", "Nobody").own_key, first.own_key);
    assert_ne!(identity("Votes", "Who leads?", "Nobody").outline, first.outline);
    assert_ne!(identity("Votes", "Who wins?", "No one").outline, first.outline);
}

#[test]
fn a_caption_below_a_time_is_a_step_at_that_time_and_emphasises_what_it_names() {
    let story = json!(holds(
        "from raft/sandbox\nname n2 Lima\nat 10ms Lima times out\n> Lima stands.\n>\n\
         > It may lose.\n\
         at 100.5ms\n> n3 follows.\nat 200ms"
    ));
    let steps = json!([
        { "at_us": 10_000, "text": "Lima stands.\n\nIt may lose.", "point": { "on": ["n2"] } },
        { "at_us": 100_500, "text": "n3 follows.", "point": { "on": ["n3"] } },
    ]);
    assert_eq!((&story["steps"], &story["focus"]), (&steps, &json!("graph")));
}

#[test]
fn an_answer_with_a_time_is_an_expectation_of_the_scenario() {
    let answers = "- A if B has voted for A at 40ms\n- B if at least 2 leaders at 1s\n- C if false";
    let story = json!(holds(&[QUESTION, answers, "\nA times out"].concat()));
    let condition = |index: usize| &story["steps"][0]["question"]["answers"][index]["if"];
    let vote = json!({ "at_us": 40_000, "node": "n2", "field": "voted-for", "value": "n1" });
    assert_eq!(*condition(0), vote);
    assert_eq!(*condition(1), json!({ "at_us": 1_000_000, "role": "leader", "nodes": 2 }));
    assert_eq!(condition(2)["nodes"], 1_000_000);
}

#[test]
fn the_goals_of_files_have_words() {
    let story = json!(unsolved(
        "raft A B C\nA times out\ntask Try.\ngoal some node is leader\n\
         goal at most 1 node is leader\ngoal every node is up\ngoal the last move was 50ms ago\n\
         using walls, partitions\nusing the timeline back to 5ms"
    ));
    let task = json!({
        "text": "Try.",
        "goal": { "role": "leader", "nodes_max": 1, "all_up": true, "settle_us": 50_000 },
        "using": ["cut", "cut-link", "heal", "heal-link"],
        "start_us": 5_000,
    });
    assert_eq!(story["steps"][0]["exercise"], task);
}

#[test]
fn a_wrong_line_says_why() {
    for (lines, line, reason) in [
        ("- A if A is leader at 1s\n- B\nA times out\n> Done.", 3, "the next caption comes before"),
        ("- A if A is leader at 1s\n- B if no leader\nA times out", 3, "or none does"),
        ("- A if A is leadr at 1s", 4, "no role “leadr”"),
        ("- A if A has trem 2 at 1s", 4, "no field “trem”"),
        ("because So.\nknown_as Thus.", 5, "directly below a title"),
        ("name A B", 4, "another node has this name"),
        ("name A n2", 4, "the id of another node"),
        ("name A crash", 4, "it is a keyword"),
        ("name D Dee", 4, "no node “D”"),
        ("place A at 101% 5%", 4, "from 0% to 100%"),
        ("point at the link from A to D", 4, "no node “D”"),
        (">", 4, "the text is missing"),
    ] {
        let text = only_remark(&[QUESTION, lines].concat(), RemarkKind::Error, line);
        assert!(text.contains(reason), "{lines}: {text}");
    }
}

#[test]
fn the_new_words_are_not_reserved_and_editors_know_them() {
    let story = holds("raft name place summary\nname times out\nplace times out\nsummary crashes");
    assert_eq!((story.staging.name(NodeId(0)), &*story.summary), (Some("name"), ""));
    let text = "raft 3\nname n1 Ann\nplace Ann at 5% 5%\nsummary What if x = 1?\n> One\n>\n> Two";
    assert!(script::is_script(text) && holds(text).summary == "What if x = 1?");
    let kinds = Vec::from_iter(script::outline(text).iter().map(|line| line.kind));
    let (words, prose) = (LineKind::Statement, LineKind::Text);
    assert_eq!(kinds[1..], [words, words, prose, LineKind::Step, prose, prose]);
    assert_eq!(script::suggestions(text, "place "), ["Ann", "n2", "n3"]);
    assert_eq!(script::continuation("raft 3\n", "name n1 "), Continuation::FreeText);
}

#[test]
fn every_mention_follows_a_new_name() {
    let text =
        "raft A B C\na times out\nexpect a leader\n> A client asks A.\n  point at A: A leads";
    let renamed = "raft \"New York\" B C\n\"New York\" times out\nexpect a leader\n\
                   > A client asks New York.\n  point at \"New York\": New York leads";
    assert_eq!(named(text, 0, "New York"), renamed);
    assert_eq!(named(renamed, 0, "A"), text.replace("a times", "A times"));
    assert_eq!(named("raft S1-S3\ncrash S1-2", 1, "Bo"), "raft S1-S3\nname S2 Bo\ncrash S1 Bo");
    assert_eq!(named("paxos A B C\npropose B at B", 1, "Bo"), "paxos A Bo C\npropose B at Bo");
    let text = "from raft/sandbox\nat 5ms crash n1\n> n1 is down.";
    let renamed = named(&named(text, 0, "Ann"), 0, "Oslo");
    assert_eq!(renamed, "from raft/sandbox\nname n1 Oslo\nat 5ms crash Oslo\n> Oslo is down.");
    assert_eq!(named(&renamed, 0, ""), text);
    assert!(script::name_node(text, NodeId(0), "n2").is_err_and(|it| it.contains("another node")));
}

#[test]
fn after_from_a_caption_can_call_a_node_as_the_picture_does() {
    let text = "from dns/sandbox\nat 1ms\n> Resolver waits.";
    assert_eq!(json!(holds(text))["steps"][0]["point"]["on"], json!(["n1"]));
    assert_eq!(named(text, 0, "Ours"), "from dns/sandbox\nname n1 Ours\nat 1ms\n> Ours waits.");
}

#[test]
fn a_node_of_every_example_can_be_renamed() {
    let mut flaws = Vec::new();
    for (node, (id, text)) in [0, 1].into_iter().cycle().zip(script::examples()) {
        let played = script::name_node(text, NodeId(node), "Zoë").map(|new| script::play(&new));
        let is_named = |story: &Scenario| story.staging.name(NodeId(node)) == Some("Zoë");
        match played {
            Ok(played) if played.is_met() && played.scenario.as_ref().is_some_and(is_named) => {}
            other => flaws.push(format!("{id}, {node}: {:?}", other.map(|it| it.remarks))),
        }
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

#[test]
fn a_node_has_one_line_for_its_place() {
    let text = "raft A B C\nset pre_vote\nA times out\n";
    let placed =
        |text: &str, place| script::place_node(text, NodeId(1), place).expect("B is there");
    let moved = placed(&placed(text, Some([1, 2])), Some([200, 355]));
    assert_eq!(moved, "raft A B C\nset pre_vote\nplace B at 20% 35.5%\nA times out\n");
    assert_eq!(holds(&moved).staging.place(NodeId(1)), Some([200, 355]));
    assert_eq!(placed(&moved, None), text);
}

#[test]
fn an_answer_in_mixed_quotation_marks_keeps_its_condition() {
    let story = holds("raft A B C\nask Who?\n- \"A” if “A\" is leader\n- B\nA times out\n> A.");
    assert_eq!(story.steps[0].question.as_ref().expect("it asks").answers[0].text, "A");
}
