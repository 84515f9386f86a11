//! Compiles the texts of the analyses, and lists the protocols to which each applies.

use faultline_catalogue::{Catalogue, Entry, words, write_output};
use std::path::{Path, PathBuf};

fn main() {
    words::compile("compare.txt", &["src/analysis/compare/en.ftl"]);
    words::compile("metrics.txt", &["src/analysis/metrics/en.ftl"]);
    let protocols = Path::new("../../protocols");
    let catalogue = Catalogue::for_build_script(protocols);
    write_questions(&catalogue, protocols);
    let swarms = catalogue.entries().iter().filter(|entry| entry.swarm);
    write_output("swarms.rs", &list("SwarmEntry", swarms, |id| format!("faultline_swarms::{id}")));
    let random_runs = list("RandomRunHooks", catalogue.selected(), |_| String::new());
    write_output("random_runs.rs", &random_runs);
}

/// Writes the texts of the exhaustive search, and the list of the protocols that have questions.
fn write_questions(catalogue: &Catalogue, protocols: &Path) {
    let (mut files, mut explored) = (vec![PathBuf::from("src/explore/en.ftl")], Vec::new());
    for Entry { id, .. } in catalogue.selected() {
        let folder = protocols.join("src").join(id);
        // Cargo cannot watch a missing file, but a protocol's first question changes this one too.
        words::rerun_if_changed(&folder.join("mod.rs"));
        if folder.join("questions.rs").exists() {
            files.push(folder.join("questions.ftl"));
            explored.push(id.as_str());
        }
    }
    words::compile("explore.txt", &files);
    write_output("explored.txt", &explored.join("\n"));
}

/// The source of a list with an item of this type for each of these protocols.
fn list<'a>(
    item_type: &str,
    entries: impl Iterator<Item = &'a Entry>,
    arguments: impl Fn(&str) -> String,
) -> String {
    let item = |Entry { id, .. }: &Entry| {
        format!("{item_type}::of::<faultline_protocols::{id}::ThisProtocol>({})", arguments(id))
    };
    format!("&[{}]", entries.map(item).collect::<Vec<_>>().join(", "))
}
