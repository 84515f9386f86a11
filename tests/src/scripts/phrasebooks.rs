//! Every form of every phrasebook can be read, and its names stand for things that exist.

use super::every_protocol::example;
use faultline_kernel::NodeId;
use faultline_scenario::{Input, protocols, script};
use faultline_script::Continuation;

/// Each spelling of a form in its first words, with `other` for a node.
fn spellings(form: &str, first: &str, other: &str) -> Vec<String> {
    let spell = |spelling: &str| {
        let words =
            spelling.split(' ').filter_map(|it| it.trim_matches(['[', ']']).split('/').next());
        let filled = words.map(|word| match word {
            "NODE" | "NODES" => other,
            "FIRST" => first,
            "N" | "SLOT" | "BALLOT" | "TEXTS" => "1",
            "KEY=N" | "KEY=TEXT" => "a=1",
            "TEXT" => "a",
            word => word,
        });
        Vec::from_iter(filled).join(" ")
    };
    form.split(" | ").map(spell).collect()
}

#[test]
fn every_form_is_read_and_recognised() {
    for (about, _) in protocols() {
        let start = [example(about.id).lines().next().expect("it has a first line"), "\n"].concat();
        let phrasebook = script::glossary(&start).expect(about.id).vocabulary.phrasebook;
        let name = |node| script::line_for(&start, &Input::Crash { node: NodeId(node) });
        let [first, actor] = [0, 1].map(|node| name(node).expect(about.id).replace("crash ", ""));
        let lines = |forms: &[(&str, &str)], before: &str| {
            let all = forms.iter().flat_map(|(form, _)| spellings(form, &first, &first));
            Vec::from_iter(all.map(|words| format!("{before} {words}")))
        };
        let all = [
            lines(phrasebook.actions, &actor),
            lines(phrasebook.states, &format!("{actor}:")),
            lines(phrasebook.conditions, &format!("expect {actor}")),
        ];
        for line in all.concat() {
            let is_read = script::continuation(&start, &line) == Continuation::OptionalWords;
            assert!(
                is_read,
                "{start}{line}: {:?}",
                script::play(&[&start, &*line].concat()).error()
            );
            assert!(script::is_script(&format!("{start}{line}\n{line}\n{line}\n{line}")), "{line}");
        }
    }
}

#[test]
fn a_phrasebook_names_only_roles_messages_and_knobs_that_exist() {
    for (about, knobs) in protocols() {
        let phrasebook = script::glossary(example(about.id)).expect(about.id).vocabulary.phrasebook;
        for (_, role) in phrasebook.asked {
            assert!(about.roles.iter().any(|it| it.id == *role), "{}: {role}", about.id);
        }
        let included = phrasebook.message_includes.iter();
        for id in included.flat_map(|(id, others)| others.iter().chain([id])) {
            assert!(about.messages.iter().any(|kind| kind.id == *id), "{}: {id}", about.id);
        }
        let defaults = phrasebook.roles.iter().flat_map(|role| role.defaults).map(|(id, _)| id);
        for id in phrasebook.settings.iter().map(|(_, id)| id).chain(defaults) {
            assert!(knobs.iter().any(|knob| knob.id == *id), "{}: {id}", about.id);
        }
    }
}
