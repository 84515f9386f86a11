//! The words that a protocol has in scripts.

use super::markdown::{Markdown, capitalised, code};
use faultline_lab::script::{self, Glossary};
use std::collections::BTreeMap;

pub(super) fn write(page: &mut Markdown, protocol: &str) {
    let (about, _) =
        faultline_lab::protocols().find(|(about, _)| about.id == protocol).expect(protocol);
    let example = script::examples().iter().find(|(name, _)| *name == protocol);
    let (_, example) = example.expect("every protocol has an example");
    let Glossary { requests, states, messages, timer, phrases, fields, declarations, .. } =
        script::glossary(example).expect("its first line is right");
    let groups = messages.iter().filter(|(name, ids)| ids[..] != [*name]).map(|(name, ids)| {
        format!("{} ({})", code(name), ids.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let phrases = phrases.iter().map(|(phrase, meaning)| format!("`{phrase}` for `{meaning}`"));
    let includes = declarations.role_includes.iter().map(|(role, others)| {
        format!("{} ({})", code(role), others.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let rows: [(&str, Vec<String>); 8] = [
        ("requests", requests.iter().map(code).collect()),
        ("starting states", states.iter().map(code).collect()),
        ("messages, beside their ids", groups.collect()),
        ("the timer of `times out`", timer.iter().map(code).collect()),
        ("after a node", phrases.collect()),
        ("answers", about.answers.iter().map(|answer| code(answer.id)).collect()),
        ("roles that include others", includes.collect()),
        ("roles that a crash does not end", declarations.lasting_roles.iter().map(code).collect()),
    ];
    page.heading("In scripts");
    page.fenced("faultline", example);
    let rows = rows.into_iter().filter(|(_, words)| !words.is_empty());
    page.list(rows.map(|(what, words)| format!("{}: {}", capitalised(what), words.join(", "))));
    let mut by_values = BTreeMap::<_, Vec<_>>::new();
    for (id, values) in fields {
        by_values.entry(values).or_default().push(code(id));
    }
    let rows = by_values.into_iter().map(|(values, ids)| [ids.join(", "), values]);
    page.table(["after `has`", "value"], rows);
}
