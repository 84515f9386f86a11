//! Everything a protocol declares has its text, and everything it declares is true.

use crate::parallel::for_each_on_all_cores;
use crate::support::library_scenarios::{DEFAULT_END, sampled_scenarios, scenarios};
use crate::support::random_commands::open;
use faultline_analysis::chaos::chaos;
use faultline_kernel::{Knob, ProtocolInfo, RoleShape, Time, Value};
use faultline_scenario::{Scenario, library, protocols, words};
use faultline_session::{Command, HeadlessRun, describe};
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Every id of a protocol that must have a text, and may have one: kind and name.
fn ids(about: &ProtocolInfo, knobs: &[Knob]) -> BTreeSet<String> {
    let mut ids = BTreeSet::from(["title".to_owned(), "about".to_owned()]);
    let mut add = |kind: &str, id: &str| {
        ids.insert(format!("{kind}-{id}"));
    };
    about.roles.iter().for_each(|role| add("role", role.id));
    about.messages.iter().for_each(|message| add("message", message.id));
    about.timers.iter().for_each(|timer| add("timer", timer.id));
    about.notes.iter().for_each(|note| add("note", note.id));
    about.requests.iter().for_each(|request| add("request", request.id));
    about.answers.iter().for_each(|answer| add("answer", answer.id));
    knobs.iter().for_each(|knob| add("knob", knob.id));
    for property in about.properties {
        add("property", property.id);
        add("property", &format!("{}-says", property.id));
    }
    ids
}

fn protocol_text_ids(about: &ProtocolInfo) -> BTreeSet<String> {
    let prefix = format!("{}-", about.id);
    // The article, meaning, event and short form of a name are attributes of that name.
    let without_attribute = |id: &'static str| {
        let attributes = [
            "-article",
            "-meaning",
            "-event",
            "-action",
            "-short",
            "-short-detailed",
            "-short-batch",
        ];
        let id = id.strip_suffix("-unnumbered").unwrap_or(id);
        let id = id.strip_suffix("-premise").filter(|id| id.contains("-knob-")).unwrap_or(id);
        attributes.iter().find_map(|attribute| id.strip_suffix(attribute)).unwrap_or(id)
    };
    words::ids()
        .filter_map(|id| without_attribute(id).strip_prefix(&prefix))
        .map(str::to_owned)
        .collect()
}

#[test]
fn everything_a_protocol_declares_has_words_and_no_words_are_left_over() {
    for (about, knobs) in protocols() {
        let (declared, written) = (ids(about, knobs), protocol_text_ids(about));
        let missing: Vec<_> = declared.difference(&written).collect();
        assert!(missing.is_empty(), "{} has no words for {missing:?}", about.id);
        // A crown is a leader, and nothing else.
        let crowned = about.roles.iter().filter(|role| role.shape == RoleShape::Crowned);
        assert!(crowned.into_iter().all(|role| role.id == "leader"), "{}", about.id);
        // The legend explains every mark on the stage.
        let marks = written.iter().filter(|id| {
            let kinds = ["role-", "message-", "timer-", "badge", "strip"];
            kinds.iter().any(|kind| id.starts_with(kind))
        });
        for id in marks {
            let meaning = words::id(&[about.id, id, "meaning"]);
            assert!(meaning.is_some(), "{}-{id} has no meaning", about.id);
        }
        // Fields, marks, classes and words of values are seen only when they appear: see below.
        let kinds = ["role", "message", "timer", "note", "request", "answer", "knob", "property"];
        let of_kind = |id: &&String| kinds.iter().any(|kind| id.starts_with(&format!("{kind}-")));
        let mut left: Vec<_> = written.difference(&declared).filter(of_kind).collect();
        // A note may have another sentence for a timer that was made to run out early.
        left.retain(|id| id.strip_suffix("-early").is_none_or(|note| !declared.contains(note)));
        assert!(left.is_empty(), "{} has words for nothing: {left:?}", about.id);
    }
}

/// What is wrong with a scenario in which two knobs stand at an end of their range, if that is how
/// they go together.
fn contradiction(protocol: &str, one: (&Knob, u64), other: (&Knob, u64)) -> Option<String> {
    let mut scenario = Scenario::plain(protocol, 1).expect("the protocol exists");
    scenario.config = [one, other].map(|(knob, value)| (knob.id.to_owned(), value)).into();
    Some(scenario.check().err()?.to_string())
}

#[test]
fn knobs_that_contradict_each_other_are_all_named() {
    let ends = |knob: &'static Knob| [(knob, knob.min), (knob, knob.max)];
    let mut contradictions = BTreeSet::new();
    for (about, knobs) in protocols() {
        for (place, one) in knobs.iter().enumerate() {
            let others = knobs[place + 1..].iter().flat_map(ends);
            let pairs = others.flat_map(|other| ends(one).map(|one| (one, other)));
            contradictions.extend(pairs.filter_map(|(one, other)| {
                let said = contradiction(about.id, one, other)?;
                let word = |id: &str| said.split_whitespace().any(|word| word == id);
                let named = knobs.iter().filter(|knob| word(knob.id)).count();
                assert!(said.starts_with("config: ") && named > 1, "{}: {said}", about.id);
                Some(format!("{}: {said}", about.id))
            }));
        }
    }
    #[cfg(not(feature = "selection"))]
    assert!(contradictions.len() > 10, "{contradictions:?}");
}

#[test]
fn scenarios_are_of_the_newest_version_of_their_protocol() {
    let older = |(id, scenario): (String, Scenario)| scenario.runs_by().map(|_| id);
    assert_eq!(scenarios().into_iter().filter_map(older).collect::<Vec<_>>(), [""; 0]);
}

/// The word of a role is written into the disc, at most 104 pixels wide.
#[test]
fn the_word_of_a_role_fits_in_a_node() {
    let long: Vec<_> = protocols()
        .flat_map(|(about, _)| about.roles.iter().map(|role| (about.id, role.id)))
        .map(|(protocol, role)| words::word(&[protocol, "role", role]))
        .filter(|word| word.chars().count() > 13)
        .collect();
    assert!(long.is_empty(), "{long:?}");
}

/// Every scenario of the library as it stands, and the sampled ones under two seeds of chaos.
fn scenarios_with_chaos() -> Vec<(String, Scenario)> {
    let wild = |(id, scenario): &(String, Scenario)| {
        let wild = |seed| chaos(scenario, seed, Time(2_000_000)).expect("a sound scenario");
        [(format!("{id} under chaos"), wild(1)), (format!("{id} under chaos"), wild(2))]
    };
    let mut scenarios = scenarios();
    scenarios.extend(sampled_scenarios().iter().flat_map(wild));
    scenarios
}

/// What shows on the nodes of a run: classes, marks, fields and the words in them.
fn ids_on_nodes(recording: &HeadlessRun) -> BTreeSet<(&'static str, &'static str)> {
    let mut seen: BTreeSet<_> =
        recording.members().iter().map(|member| ("class", member.class)).collect();
    for events in (0..=recording.log().len()).step_by(40) {
        for node_view in recording.node_views_at(events) {
            seen.extend(node_view.marks.iter().map(|mark| ("mark", mark.id)));
            for field in &node_view.fields {
                seen.insert(("field", field.id));
                if let Value::Word(word) = field.value {
                    seen.insert(("word", word));
                }
            }
        }
    }
    seen
}

#[test]
fn everything_that_shows_on_a_node_has_words() {
    for_each_on_all_cores(&scenarios_with_chaos(), |(id, scenario)| {
        let recording = HeadlessRun::of(scenario, DEFAULT_END).expect("a sound scenario");
        let protocol = recording.about().id;
        let mut missing = ids_on_nodes(&recording);
        missing.retain(|(kind, name)| words::id(&[protocol, kind, name]).is_none());
        assert!(missing.is_empty(), "{id}: {protocol} has no words for {missing:?}");
    });
}

#[test]
fn everything_that_a_message_carries_has_words() {
    for_each_on_all_cores(&scenarios_with_chaos(), |(id, scenario)| {
        let prefix = format!("{}-field-", scenario.protocol);
        let labels = words::ids().filter(|id| id.starts_with(&prefix)).map(words::plain);
        let labels: BTreeSet<String> = labels.collect();
        let mut session = open(scenario);
        // A message carries the same for as long as it is in flight.
        let mut seen = BTreeSet::new();
        for _ in 0..400 {
            session.apply(Command::StepForward).expect("a sound command");
            let messages = describe::scene(session.timeline()).messages;
            for message in messages.iter().filter(|message| seen.insert(message.name)) {
                let fields = describe::message_panel(session.timeline(), &message.name)
                    .map(|panel| panel.fields);
                for field in fields.into_iter().flatten() {
                    assert!(labels.contains(&field.label), "{id}: no words for {}", field.label);
                }
            }
        }
    });
}

#[test]
fn every_remark_that_falls_is_a_sentence() {
    for_each_on_all_cores(&scenarios_with_chaos(), |(id, scenario)| {
        let recording = HeadlessRun::of(scenario, DEFAULT_END).expect("a sound scenario");
        let transcript = recording.transcript();
        let odd = transcript.lines().find(|line| line.contains(['{', '}', '$']));
        assert_eq!(odd, None, "{id}");
    });
}

#[test]
fn ids_are_unique_and_what_sabotage_breaks_is_a_property() {
    let mut known = BTreeSet::new();
    for (about, knobs) in protocols() {
        assert!(known.insert(about.id), "two protocols are called {}", about.id);
        let mut ids = BTreeSet::new();
        for knob in knobs {
            assert!(ids.insert(knob.id), "{} has two knobs {}", about.id, knob.id);
            assert!((knob.min..=knob.max).contains(&knob.default), "{} {}", about.id, knob.id);
            let is_property = |name| about.properties.iter().any(|kind| kind.id == name);
            assert!(knob.breaks.is_none_or(is_property), "{} {}", about.id, knob.id);
        }
        assert!(about.notes.iter().all(|note| note.args.len() <= 4), "{}", about.id);
    }
}

#[test]
fn no_two_metrics_of_a_protocol_have_the_same_name() {
    for (about, _) in protocols() {
        let mut names = BTreeSet::new();
        for metric in faultline_analysis::metrics::metrics(about.id) {
            assert!(names.insert(metric.name()), "{} has two metrics {}", about.id, metric.id);
        }
        assert!(names.contains("Given up"), "the common metrics are among them");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn supervisors_that_give_up_are_counted_apart_from_clients_that_do() {
    let scenario =
        faultline_scenario::library_scenario("supervision", "up-the-tree").expect("it exists");
    let wanted = ["given_up", "supervisors_given_up"].map(str::to_owned);
    let measured =
        faultline_analysis::metrics::measure(&scenario, DEFAULT_END, &wanted).expect("it runs");
    assert_eq!(wanted.map(|id| measured[&id]), [Some(0.0), Some(3.0)], "n2 twice, then n1");
}

#[test]
fn every_scenario_file_of_a_protocol_is_in_the_library() {
    let rows = library();
    for (about, _) in protocols() {
        let sources = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../crates/protocols/src");
        let folder = sources.join(about.id).join("scenarios");
        let entries = std::fs::read_dir(&folder).expect("a protocol has scenarios").flatten();
        let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
        let mut files: Vec<String> =
            names.filter_map(|name| name.strip_suffix(".toml").map(str::to_owned)).collect();
        files.sort();
        let of_protocol = rows.iter().filter(|row| row.protocol == about.id);
        let mut known: Vec<&str> = of_protocol.clone().map(|row| row.id).collect();
        known.sort_unstable();
        assert_eq!(known, files, "{}", about.id);
        for row in of_protocol {
            assert!(!row.title.is_empty() && !row.summary.is_empty(), "{}", row.id);
        }
    }
    faultline_scenario::default_scenario().expect("there is a default scenario");
}
