//! The words that a protocol has in scripts.

use super::markdown::{Markdown, capitalised, code};
use faultline_scenario::script;
use faultline_script::Glossary;
use std::collections::BTreeMap;

pub(super) fn write(page: &mut Markdown, protocol: &str) {
    let (about, _) =
        faultline_scenario::protocols().find(|(about, _)| about.id == protocol).expect(protocol);
    let example = script::examples().iter().find(|(name, _)| *name == protocol);
    let (_, example) = example.expect("every protocol has an example");
    let glossary = script::glossary(example).expect("its first line is right");
    let Glossary { requests, states, messages, timer, phrases, fields, vocabulary, .. } = &glossary;
    let phrasebook = vocabulary.phrasebook;
    let groups = messages.iter().filter(|(name, ids)| ids[..] != [*name]).map(|(name, ids)| {
        format!("{} ({})", code(name), ids.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let actions = phrases.iter().filter(|(_, meaning)| !is_condition(meaning));
    let phrases = actions.map(|(phrase, meaning)| format!("`{phrase}` for `{meaning}`"));
    let includes = vocabulary.role_includes.iter().map(|(role, others)| {
        format!("{} ({})", code(role), others.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let names = |names: &str| Vec::from_iter(names.split('|').map(code)).join(" or ");
    let other_names = phrasebook.messages.iter().map(|(others, ids)| {
        format!("{} ({})", names(others), ids.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let asked = phrasebook.asked.iter().map(|(verb, role)| format!("`{verb}` to the {role}"));
    let settings = phrasebook.settings.iter().map(|(name, id)| format!("`{name}` for `{id}`"));
    let need = |need: &str| match need.contains(" = ") {
        true => Vec::from_iter(need.split(" or ").map(code)).join(" or "),
        false => need.to_owned(),
    };
    let needs = vocabulary.needs.iter().map(|(knob, needs)| {
        format!("`{knob}` ({})", Vec::from_iter(needs.split("; ").map(need)).join(" and "))
    });
    // Roles in the first line tell kinds of nodes apart.
    let roles = glossary.roles.iter().filter(|_| glossary.roles.len() > 1);
    let rows: [(&str, Vec<String>); 12] = [
        ("roles in the first line", roles.map(|role| names(role)).collect()),
        ("requests", requests.iter().map(code).collect()),
        ("without `at`", asked.collect()),
        ("other names of knobs", settings.collect()),
        ("what knobs need to matter", needs.collect()),
        ("starting states", states.iter().map(code).collect()),
        ("messages, beside their ids", groups.chain(other_names).collect()),
        ("the timer of `times out`", timer.iter().map(code).collect()),
        ("after a node", phrases.collect()),
        ("answers", about.answers.iter().map(|answer| code(answer.id)).collect()),
        ("roles that include others", includes.collect()),
        ("roles that a crash does not end", vocabulary.lasting_roles.iter().map(code).collect()),
    ];
    page.heading("In scripts");
    let is_its_own = |(name, _): &&(&str, &str)| name.split_once('/').unzip().0 == Some(protocol);
    let longer =
        script::examples().iter().filter(is_its_own).filter(|_| !phrasebook.notes.is_empty());
    for text in longer.map(|(_, text)| text).chain([example]) {
        page.fenced("faultline", text);
    }
    if !phrasebook.notes.is_empty() {
        page.list(phrasebook.notes.iter().map(|note| (*note).to_owned()));
    }
    write_forms(page, &glossary);
    let rows = rows.into_iter().filter(|(_, words)| !words.is_empty());
    page.list(rows.map(|(what, words)| format!("{}: {}", capitalised(what), words.join(", "))));
    let mut by_values = BTreeMap::<_, Vec<_>>::new();
    for (id, values) in fields {
        by_values.entry(values).or_default().push(code(id));
    }
    let rows = by_values.into_iter().map(|(values, ids)| [ids.join(", "), values.to_string()]);
    page.table(["after `has`", "its value now"], rows);
}

fn is_condition(meaning: &str) -> bool {
    meaning.starts_with("has ") || meaning.starts_with("is ")
}

/// The tables of what can follow a node.
fn write_forms(page: &mut Markdown, Glossary { vocabulary, phrases, .. }: &Glossary) {
    let phrasebook = &vocabulary.phrasebook;
    let spellings = |form: &str| {
        Vec::from_iter(form.replace("FIRST", "NODE").split(" | ").map(code)).join(", ")
    };
    let tables = [
        ("what a node can do", phrasebook.actions),
        ("starting states, after `A:`", phrasebook.states),
    ];
    for (heading, forms) in tables.into_iter().filter(|(_, forms)| !forms.is_empty()) {
        page.table([heading], forms.iter().map(|(form, _)| [spellings(form)]));
    }
    // Another name of a field or a role is about now, unless the phrasebook has it too.
    let others = phrases.iter().filter(|(phrase, meaning)| {
        is_condition(meaning) && phrasebook.periods.iter().all(|(form, _)| !form.contains(phrase))
    });
    let others =
        others.map(|(phrase, meaning)| [format!("`{phrase}` for `{meaning}`"), "now".to_owned()]);
    let own =
        phrasebook.periods.iter().map(|(form, period)| [spellings(form), period.name().to_owned()]);
    let rows = Vec::from_iter(others.chain(own));
    if !rows.is_empty() {
        page.table(["conditions, after `expect A`", "about"], rows);
    }
}
