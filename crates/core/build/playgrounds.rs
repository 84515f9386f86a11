//! Reads what the folder of a protocol has for its playground.

use crate::words::rerun_if_changed;
use faultline_catalogue::Entry;
use std::fs;
use std::path::Path;

/// The file with the texts of a playground.
pub(crate) const TEXTS: &str = "presentation/playground.ftl";

/// The file of the scenario with which every playground was released.
pub(crate) const START: &str = "presentation/playground.toml";
/// The file of the scenario that the page opens instead, if a protocol has one.
pub(crate) const SANDBOX: &str = "presentation/sandbox.toml";

/// A scenario with which a playground starts, as JSON.
pub(crate) fn start(folder: &Path, name: &str) -> String {
    let file = folder.join(name);
    rerun_if_changed(&file);
    let text = fs::read_to_string(&file).unwrap_or_default();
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

/// A line with the id of each protocol that has a sandbox.
pub(crate) fn sandboxes(entries: &[Entry], protocols: &Path) -> String {
    let ids = entries.iter().map(|entry| entry.id.as_str());
    ids.filter(|id| protocols.join(id).join(SANDBOX).exists()).collect::<Vec<_>>().join("\n")
}
