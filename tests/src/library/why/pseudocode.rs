//! The pseudocode agrees with the protocol.

use super::{Played, about, start, with_pseudocode};
use crate::parallel::for_each_on_all_cores;
use faultline_explain::settings::{self, Setting};
use faultline_explain::why;
use faultline_kernel::Importance;
use faultline_picture::Explanation;
use faultline_scenario::{library, protocols};
use faultline_session::Session;
use faultline_sim::EventKind;
use std::collections::BTreeSet;
use toml::Value;

/// The protocols that have too few rules for 15 lines.
const SMALL: &[&str] = &["balancer", "canbus", "clocks", "detector", "echo", "generals", "mail"];

fn file(protocol: &str, extension: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/protocols/src");
    let path = format!("{folder}/{protocol}/presentation/algorithm.{extension}");
    std::fs::read_to_string(path).expect("the protocol has pseudocode")
}

pub(super) fn read(protocol: &str) -> Value {
    Value::Table(toml::from_str(&file(protocol, "toml")).expect("the build has read it"))
}

/// The values at a path of keys, through all arrays.
pub(super) fn at<'a>(value: &'a Value, path: &[&str]) -> Vec<&'a Value> {
    match (value, path) {
        (Value::Array(items), _) => items.iter().flat_map(|item| at(item, path)).collect(),
        (_, []) => vec![value],
        (_, [key, rest @ ..]) => value.get(*key).map_or(Vec::new(), |inner| at(inner, rest)),
    }
}

pub(super) fn ids<'a>(value: &'a Value, path: &[&str]) -> Vec<&'a str> {
    at(value, path).into_iter().filter_map(Value::as_str).collect()
}

#[test]
fn every_note_names_one_line_or_is_listed_as_an_extension() {
    let wanted = with_pseudocode();
    for (about, _) in protocols().filter(|(about, _)| wanted.contains(&about.id)) {
        let (code, texts) = (read(about.id), file(about.id, "ftl"));
        let of_lines = ids(&code, &["lines", "notes"]);
        let mut listed = [of_lines.clone(), ids(&code, &["extensions"])].concat();
        let mut notes: Vec<&str> = about.notes.iter().map(|note| note.id).collect();
        listed.sort_unstable();
        notes.sort_unstable();
        assert_eq!(listed, notes, "{}", about.id);

        let mut labelled = Vec::new();
        for message in texts.split(&format!("\n{}-did-", about.id)).skip(1) {
            let id = message.split(' ').next().unwrap_or_default();
            let note = about.notes.iter().find(|note| note.id == id).expect("it is a note");
            for name in message.split('$').skip(1).filter_map(|rest| rest.split(' ').next()) {
                assert!(note.args.contains(&name), "{id} has no argument {name}");
            }
            labelled.push(id);
        }
        // A sequence diagram would leave out a note that has no label.
        let drawn = about.notes.iter().filter(|note| note.importance > Importance::Detail);
        let needed = of_lines.into_iter().chain(drawn.map(|note| note.id));
        assert_eq!(BTreeSet::from_iter(labelled), BTreeSet::from_iter(needed), "{}", about.id);
    }
}

#[test]
fn every_message_knob_and_argument_that_is_named_exists() {
    let wanted = with_pseudocode();
    for (about, knobs) in protocols().filter(|(about, _)| wanted.contains(&about.id)) {
        let code = read(about.id);
        let paths = [["lines", "sends"], ["lines", "receives"], ["quorums", "replies"]];
        for id in paths.iter().flat_map(|path| ids(&code, path)) {
            assert!(about.messages.iter().any(|message| message.id == id), "{id}");
        }
        for id in ids(&code, &["lines", "knob"]) {
            assert!(knobs.iter().any(|knob| knob.id == id && knob.breaks.is_some()), "{id}");
        }
        let paths: [&[&str]; 3] = [&["quorums"], &["state", "written_by"], &["state", "read_by"]];
        for table in paths.iter().flat_map(|path| at(&code, path)) {
            let names = ["equals", "at_least", "at", "count", "from"].map(|key| ids(table, &[key]));
            for id in [ids(table, &["note"]), ids(table, &["notes"])].concat() {
                let note = about.notes.iter().find(|note| note.id == id).expect("it is a note");
                assert!(names.concat().iter().all(|name| note.args.contains(name)), "{table}");
            }
        }
    }
}

#[test]
fn every_line_is_reached_by_some_run() {
    for_each_on_all_cores(&with_pseudocode(), |&protocol| {
        let session = Session::open(start(protocol)).expect("it opens");
        let algorithm =
            why::algorithm_of(&session, &Explanation::default()).expect("it has pseudocode");
        assert_eq!(algorithm.applied, None);
        let lines = algorithm.lines;
        let least = if SMALL.contains(&protocol) { 8 } else { 15 };
        assert!((least..=40).contains(&lines.len()), "{protocol} has {} lines", lines.len());
        assert!(lines.iter().all(|line| line.depth <= 2 && !line.text.contains("-line-")));
        let mut missing: BTreeSet<&str> = lines.iter().map(|line| line.id).collect();
        assert_eq!(missing.len(), lines.len(), "two lines of {protocol} have the same id");

        let rows = library().into_iter().filter(|row| row.protocol == protocol);
        let scenarios =
            rows.filter_map(|row| faultline_scenario::library_scenario(protocol, row.id).ok());
        let stories = scenarios.filter(|it| !it.is_swarm()).map(|story| {
            let end = story.default_end().max(super::END);
            Played::until(story, end)
        });
        for played in stories.chain((0..40).map(|seed| Played::random(protocol, seed))) {
            let applied = |event| why::algorithm_of(&played.session, &about(event))?.applied;
            for applied in played.sample().into_iter().filter_map(applied) {
                // A line is reached through the conditions around it.
                let mut depth = usize::MAX;
                for line in lines[applied.rule.start..=applied.line].iter().rev() {
                    if line.depth < depth {
                        depth = line.depth;
                        missing.remove(line.id);
                    }
                }
            }
            if missing.is_empty() {
                break;
            }
        }
        assert!(missing.is_empty(), "no run of {protocol} reaches {missing:?}");
    });
}

#[test]
fn a_line_has_its_values_and_its_switch_breaks_its_rule() {
    let line_of = |played: &Played, note| {
        let explanation = about(played.notes(note)[0]);
        let algorithm =
            why::algorithm_of(&played.session, &explanation).expect("Paxos has pseudocode");
        let applied = algorithm.applied.expect("the note has a line");
        let line = &algorithm.lines[applied.line];
        (line.id, applied.values, line.switch.clone().expect("the rule can be broken"))
    };
    let played = Played::story("paxos", "adopted-value");
    let (id, values, switch) = line_of(&played, "adopts");
    assert_eq!((id, switch.is_off), ("adopt", false));
    assert_eq!(values.as_deref(), Some("here: blue, from ballot 1"));

    let [_, rules] = settings::knob_settings(&played.session);
    let row = rules.iter().find(|row| row.setting == Setting::Knob(switch.knob));
    let broken = settings::with_setting(&played.session, row.expect("it is a rule"), 1)
        .expect("it is valid");
    let (id, _, switch) = line_of(&Played::until(broken, super::END), "ignores");
    assert_eq!((id, switch.is_off), ("adopt", true));
}

#[test]
fn a_note_of_an_extension_is_not_given_a_line_of_the_core() {
    let played = Played::story("raft", "snapshot");
    let explanation = about(played.notes("takes-snapshot")[0]);
    let algorithm = why::algorithm_of(&played.session, &explanation).expect("Raft has pseudocode");
    assert_eq!((algorithm.applied, algorithm.is_extension), (None, true));
}

#[test]
fn a_miner_that_is_asked_for_blocks_does_not_apply_the_line_of_the_one_that_asks() {
    let story =
        faultline_scenario::library_scenario("blockchain", "two-histories").expect("it exists");
    let end = story.default_end();
    let played = Played::until(story, end);
    let is_question = |event: &u32| {
        let delivery = played.run.log().get(*event).filter(|it| it.kind() == EventKind::Deliver);
        let kind = delivery.map(|it| played.run.about().messages[usize::from(it.subkind())].id);
        kind == Some("ask-for-blocks")
    };
    let event =
        (0..played.session.timeline().event_count()).find(is_question).expect("a miner asks");
    let algorithm = why::algorithm_of(&played.session, &about(event)).expect("it has pseudocode");
    assert_eq!(algorithm.applied.map(|it| algorithm.lines[it.line].id), Some("serve"));
}

/// A heading may stand for the arrival of a message, but not for the reply to it.
#[test]
fn a_message_that_is_sent_marks_no_heading_unless_that_sends_it() {
    let problems = for_each_on_all_cores(&with_pseudocode(), |&protocol| {
        let (code, mut problems) = (read(protocol), BTreeSet::new());
        for played in (0..3).map(|seed| Played::random(protocol, seed)) {
            for event in played.sample() {
                let record = played.run.log().get(event).filter(|it| it.kind() == EventKind::Send);
                let Some(record) = record else { continue };
                let message = played.run.about().messages[usize::from(record.subkind())].id;
                let algorithm =
                    why::algorithm_of(&played.session, &about(event)).expect("it has one");
                let Some(applied) = algorithm.applied else { continue };
                let line = at(&code, &["lines"])[applied.line];
                let acts = ids(line, &["sends"]).contains(&message) || line.get("notes").is_some();
                if applied.line == applied.rule.start && applied.rule.len() > 1 && !acts {
                    problems.insert(format!("{protocol}: {message} marks {}\n", line["id"]));
                }
            }
        }
        String::from_iter(problems)
    });
    assert!(problems.concat().is_empty(), "\n{}", problems.concat());
}

#[test]
fn an_address_is_sent_by_the_line_of_the_name_server_or_by_that_of_the_forger() {
    let mut lines = BTreeSet::new();
    let stories = library().into_iter().filter(|row| row.protocol == "dns");
    for played in stories.map(|row| Played::story("dns", row.id)) {
        let is_address = |event: &u32| {
            let send = played.run.log().get(*event).filter(|it| it.kind() == EventKind::Send);
            send.is_some_and(|it| {
                played.run.about().messages[usize::from(it.subkind())].id == "address"
            })
        };
        for event in (0..played.session.timeline().event_count()).filter(is_address).take(20) {
            let algorithm =
                why::algorithm_of(&played.session, &about(event)).expect("it has pseudocode");
            let applied = algorithm.applied.expect("a line sends it");
            let is_forged = (0..event).rev().find_map(|it| played.note(it)) == Some("forges")
                && played.run.members().last().is_some_and(|last| last.id == applied.node);
            lines.insert((algorithm.lines[applied.line].id, is_forged));
        }
    }
    assert_eq!(lines, BTreeSet::from([("answer", false), ("forge", true)]));
}
