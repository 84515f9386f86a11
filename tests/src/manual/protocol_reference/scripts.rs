//! The words that a protocol has in scripts.

use super::markdown::{Markdown, capitalised, code};
use faultline_lab::script::{self, Glossary};

pub(super) fn write(page: &mut Markdown, protocol: &str) {
    let example = script::examples().iter().find(|(name, _)| *name == protocol);
    let (_, example) = example.expect("every protocol has an example");
    let Glossary { requests, states, messages, timer, phrases, .. } =
        script::glossary(example).expect("its first line is right");
    let groups = messages.iter().filter(|(name, ids)| ids[..] != [*name]).map(|(name, ids)| {
        format!("{} ({})", code(name), ids.iter().map(code).collect::<Vec<_>>().join(", "))
    });
    let phrases = phrases.iter().map(|(phrase, meaning)| format!("`{phrase}` for `{meaning}`"));
    let rows: [(&str, Vec<String>); 5] = [
        ("requests", requests.iter().map(code).collect()),
        ("starting states", states.iter().map(code).collect()),
        ("messages, beside their ids", groups.collect()),
        ("the timer of `times out`", timer.iter().map(code).collect()),
        ("after a node", phrases.collect()),
    ];
    page.heading("In scripts");
    page.fenced("faultline", example);
    let rows = rows.into_iter().filter(|(_, words)| !words.is_empty());
    page.list(rows.map(|(what, words)| format!("{}: {}", capitalised(what), words.join(", "))));
}
