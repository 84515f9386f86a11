//! In every protocol, conditions can ask about all that its nodes have, and about nothing else.

use super::every_protocol::example;
use super::{holds, run};
use crate::support::library_scenarios::sampled_scenarios;
use faultline_analysis::chaos;
use faultline_kernel::{NodeId, ProtocolInfo, Time, Value};
use faultline_scenario::words::word;
use faultline_scenario::{protocols, script};
use faultline_script::{Glossary, RemarkKind};
use faultline_session::HeadlessRun;
use std::collections::{BTreeMap, BTreeSet};

fn glossary(about: &ProtocolInfo) -> Glossary {
    script::glossary(example(about.id)).expect(about.id)
}

/// The truth of each condition at the end of a script; `None` if it is refused or not checked.
fn truths(start: &str, conditions: &[String]) -> Vec<Option<bool>> {
    let lines: String = conditions.iter().map(|it| format!("\nexpect {it}")).collect();
    let remarks = script::play(&[start.trim_end(), &lines].concat()).remarks;
    let truth = |line| {
        let remark = remarks.iter().find(|remark| remark.line == line);
        let remark = remark.unwrap_or_else(|| panic!("{start}{lines}\n{remarks:?}"));
        let holds = remark.kind == RemarkKind::Holds;
        (holds || remark.text.starts_with("in fact")).then_some(holds)
    };
    (start.lines().count() + 1..).take(conditions.len()).map(truth).collect()
}

/// The names of the nodes in a protocol's example.
fn names(about: &ProtocolInfo, count: usize) -> Vec<String> {
    let crash = |node| faultline_scenario::Input::Crash { node: NodeId(node) };
    let lines = (0..).take(count).map(|node| script::line_for(example(about.id), &crash(node)));
    lines.map(|line| line.expect("it is a node").replace("crash ", "")).collect()
}

/// A value as the panel of a node shows it.
fn written(about: &ProtocolInfo, value: Value, name: impl Fn(NodeId) -> String) -> String {
    match value {
        Value::Nothing => "none".to_owned(),
        Value::Label(text) if text.as_str().is_empty() => "none".to_owned(),
        Value::Number(number) => number.to_string(),
        Value::Node(node) => name(node),
        Value::Span(span) => format!("{}us", span.0),
        Value::Word(id) => word(&[about.id, "word", id]),
        Value::Label(text) => format!("\"{}\"", text.as_str().replace(['“', '”'], "")),
    }
}

#[test]
fn of_a_role_and_its_denial_exactly_one_holds_and_with_a_misspelt_word_neither() {
    for (about, _) in protocols() {
        let text = example(about.id);
        let views = run(&holds(text)).node_views();
        for (name, view) in names(about, views.len()).iter().zip(&views) {
            let pair = |role: &str| [format!("{name} is {role}"), format!("{name} is not {role}")];
            let all = about.roles.iter().flat_map(|role| {
                let [claim, denial] = pair(role.id);
                [claim, denial, format!("{name} is {}", word(&[about.id, "role", role.id]))]
            });
            for (index, found) in truths(text, &Vec::from_iter(all)).chunks(3).enumerate() {
                let has_it = found[0] == Some(true) || index == usize::from(view.role);
                let context = format!("{}: {name} is {}", about.id, about.roles[index].id);
                assert_eq!(found, [Some(has_it), Some(!has_it), Some(has_it)], "{context}");
            }
            let misspelt = about.roles.iter().flat_map(|role| pair(&format!("{}q", role.id)));
            let found = truths(text, &Vec::from_iter(misspelt));
            assert!(found.iter().all(Option::is_none), "{}", about.id);
        }
    }
}

#[test]
fn of_a_field_and_its_denial_exactly_one_holds_and_with_a_misspelt_word_neither() {
    for (about, _) in protocols() {
        let text = example(about.id);
        let views = run(&holds(text)).node_views();
        let (names, Glossary { fields, .. }) = (names(about, views.len()), glossary(about));
        for (name, view) in names.iter().zip(&views) {
            // Each is what follows "has", and whether that is true.
            let mut cases = Vec::new();
            for field in &view.fields {
                let value = written(about, field.value, |node| names[node.index()].clone());
                let of = field.of.map_or(String::new(), |of| format!("for {}", names[of.index()]));
                cases.push((format!("{} {value} {of}", field.id), Some(true)));
                if let Value::Number(number) = field.value {
                    cases.push((format!("{} {} {of}", field.id, number + 1_000), Some(false)));
                }
            }
            for (id, _) in &fields {
                cases.push((format!("{id} qqq"), None));
                if view.fields.iter().all(|field| field.id != *id) {
                    cases.push((format!("{id} none"), Some(true)));
                }
            }
            cases.extend(fields.iter().map(|(id, _)| (format!("{id}q 1"), None)));
            let pairs = cases.iter().flat_map(|(rest, _)| {
                [format!("{name} has {rest}"), format!("{name} does not have {rest}")]
            });
            let found = truths(text, &Vec::from_iter(pairs));
            for ((rest, truth), found) in cases.iter().zip(found.chunks(2)) {
                let expected = [*truth, truth.map(|truth| !truth)];
                assert_eq!(found, expected, "{}: {name} has {rest}", about.id);
            }
        }
    }
}

#[test]
fn every_field_and_value_of_random_runs_is_declared() {
    const UNTIL: Time = Time(3_000_000);
    const LOOKS: u32 = 8;
    // These have no fixed values, or the panel abbreviates them.
    const OPEN_FORMS: [&str; 5] = ["{text}", "{letters}", "{nodes}", "{chain}", "{variables}"];
    let mut conditions = BTreeMap::<_, BTreeSet<String>>::new();
    for (id, story) in sampled_scenarios() {
        let Some((about, _)) = protocols().find(|(it, _)| it.id == story.protocol) else {
            continue;
        };
        let declared = glossary(about).vocabulary;
        for seed in 0..2 {
            let run =
                HeadlessRun::of(&chaos::chaos(&story, seed, UNTIL).expect(&id), UNTIL).expect(&id);
            let views = (0..=LOOKS).flat_map(|it| run.node_views_at(run.log().len() / LOOKS * it));
            for field in views.flat_map(|view| view.fields) {
                let own = if field.of.is_some() { &[] } else { declared.fields };
                let found = own.iter().chain(declared.peer_fields).find(|(id, _)| *id == field.id);
                let (_, forms) = found.unwrap_or_else(|| panic!("{id}: declare {field:?}"));
                let value = match field.value {
                    Value::Label(_) if OPEN_FORMS.iter().any(|it| forms.contains(it)) => continue,
                    Value::Label(text) if text.as_str().ends_with('…') => continue,
                    Value::Number(_) => "1".to_owned(),
                    Value::Span(_) => "1ms".to_owned(),
                    value => written(about, value, |_| "n1".to_owned()),
                };
                conditions
                    .entry(about.id)
                    .or_default()
                    .insert(format!("n1 has {} {value}", field.id));
            }
        }
    }
    assert_eq!(conditions.len(), protocols().count());
    for (protocol, conditions) in conditions {
        for some in Vec::from_iter(conditions).chunks(400) {
            for (condition, truth) in some.iter().zip(truths(protocol, some)) {
                assert!(truth.is_some(), "{protocol}: {condition}");
            }
        }
    }
}

#[test]
fn every_answer_can_be_asked_about_and_a_misspelt_one_cannot() {
    for (about, _) in protocols() {
        let forms = about.answers.iter().flat_map(|answer| {
            ["is {}", "is not {}", "is {}q", "is not {}q"]
                .map(|form| ["the answer ", &form.replace("{}", answer.id)].concat())
        });
        for found in truths(example(about.id), &Vec::from_iter(forms)).chunks(4) {
            let is_it = found[0] == Some(true);
            assert_eq!(found, [Some(is_it), Some(!is_it), None, None], "{}", about.id);
        }
    }
}

#[test]
fn every_message_and_value_can_be_written_as_it_is_shown() {
    for (about, _) in protocols() {
        let start = example(about.id).lines().next().expect("it has a first line");
        for kind in about.messages {
            let shown = word(&[about.id, "message", kind.id]);
            let played = script::play(&format!("{start}\n  {shown} is lost"));
            assert_eq!(played.error(), None, "{}: {shown}", about.id);
            let name = shown.replace(['“', '”'], "");
            let hidden = holds(&format!("{start}\nhide \"{name}\"\n> Look.")).to_json();
            // `hide` takes a field of this name first.
            let mut parts = [["message:", kind.id], ["field:", &name]].into_iter();
            assert!(parts.any(|it| hidden.contains(&it.concat())), "{}: {shown}", about.id);
        }
        let declared = glossary(about).vocabulary;
        for (field, forms) in declared.fields.iter().chain(declared.peer_fields) {
            let is_word =
                |form: &&str| form.bytes().all(|it| it.is_ascii_lowercase() || it == b'-');
            for id in forms.split(" or ").filter(is_word) {
                let condition = format!("n1 has {field} {}", word(&[about.id, "word", id]));
                assert_ne!(truths(about.id, &[condition]), [None], "{}: {id}", about.id);
            }
        }
    }
}

#[test]
fn declarations_name_only_roles_answers_and_messages_that_exist() {
    for (about, _) in protocols() {
        let declared = glossary(about).vocabulary;
        let lists = declared.role_includes.iter().chain(declared.class_roles);
        let mut roles = Vec::from_iter(lists.flat_map(|(_, roles)| *roles));
        roles.extend(declared.lasting_roles);
        roles.extend(declared.role_includes.iter().map(|(role, _)| role));
        roles.extend(declared.shown_roles.iter().map(|(_, role)| role));
        for id in roles {
            assert!(about.roles.iter().any(|role| role.id == *id), "{}: {id}", about.id);
        }
        for (id, _) in declared.answers {
            assert!(about.answers.iter().any(|kind| kind.id == *id), "{}: {id}", about.id);
        }
        for id in declared.shown_messages.iter().flat_map(|(_, ids)| *ids) {
            assert!(about.messages.iter().any(|kind| kind.id == *id), "{}: {id}", about.id);
        }
    }
}
