//! Reads what the folder of a protocol has for its playground.

use crate::words::rerun_if_changed;
use faultline_catalogue::Entry;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The file with the texts of a playground.
pub(crate) const TEXTS: &str = "presentation/playground.ftl";

/// The scenes with which a playground may start, the oldest first. Each is a file of this name.
const STARTS: [&str; 3] = ["playground", "sandbox", "blank"];

/// The starts that a protocol has, each with its JSON.
pub(crate) fn starts(folder: &Path) -> Vec<(&'static str, String)> {
    let files = STARTS.map(|id| (id, folder.join(format!("presentation/{id}.toml"))));
    let files = files.into_iter().filter(|(id, file)| *id == STARTS[0] || file.exists());
    files.map(|(id, file)| (id, as_json(&file))).collect()
}

fn as_json(file: &Path) -> String {
    rerun_if_changed(file);
    let text = fs::read_to_string(file).unwrap_or_default();
    let scenario: toml::Table =
        toml::from_str(&text).unwrap_or_else(|error| panic!("{file:?}: {error}"));
    serde_json::to_string(&scenario).expect("a table of TOML can be written as JSON")
}

/// A line for each goal, in the order of the file, with the protocol, the id and the text.
pub(crate) fn goals(protocol: &str, folder: &Path) -> String {
    let file = folder.join(TEXTS);
    rerun_if_changed(&file);
    let line = |line: &str| {
        let (id, text) = line.strip_prefix(protocol)?.strip_prefix("-goal-")?.split_once(" = ")?;
        Some(format!("{protocol}\t{id}\t{text}\n"))
    };
    fs::read_to_string(&file).unwrap_or_default().lines().filter_map(line).collect()
}

/// A line for each protocol that has several starts, with its id and that of the newest.
pub(crate) fn newest_starts(entries: &[Entry], protocols: &Path) -> String {
    let line = |entry: &Entry| match &starts(&protocols.join(&entry.id))[..] {
        [_, .., (newest, _)] => Some(format!("{} {newest}\n", entry.id)),
        _ => None,
    };
    entries.iter().filter_map(line).collect()
}

/// A line for each list in a protocol's `guidance.toml`: the protocol, the table, the key, and then
/// the items.
pub(crate) fn guidance(protocol: &str, protocols: &Path) -> String {
    let folder = protocols.join(protocol).join("presentation");
    // Cargo cannot watch a missing file.
    rerun_if_changed(&folder);
    let file = folder.join("guidance.toml");
    let tables: BTreeMap<String, BTreeMap<String, Vec<String>>> =
        toml::from_str(&fs::read_to_string(&file).unwrap_or_default())
            .unwrap_or_else(|error| panic!("{file:?}: {error}"));
    let mut lines = String::new();
    for (table, lists) in &tables {
        for (key, items) in lists {
            lines += &[protocol, table, key, &items.join("\t")].join("\t");
            lines.push('\n');
        }
    }
    lines
}

/// The lines of [`guidance`] about the journal. The first load of the page needs only these.
pub(crate) fn journal(protocol: &str, protocols: &Path) -> String {
    let lines = guidance(protocol, protocols);
    lines.split_inclusive('\n').filter(|line| line.split('\t').nth(1) == Some("journal")).collect()
}
