//! Compiles the texts of the exhaustive search, which the page loads with it.

use crate::words;
use std::path::Path;

/// Writes the texts, and the list of the protocols that have questions.
pub(crate) fn write(ids: &[String], lab: &Path, write: impl Fn(&str, String)) {
    let (mut files, mut explored) = (vec![lab.join("src/explore/en.ftl")], Vec::new());
    for id in ids {
        let folder = lab.join("../protocols/src").join(id);
        // Cargo cannot watch a missing file, but a protocol's first question changes this one too.
        words::rerun_if_changed(&folder.join("mod.rs"));
        if folder.join("questions.rs").exists() {
            files.push(folder.join("questions.ftl"));
            explored.push(id.as_str());
        }
    }
    write("explore.txt", words::write(&words::read(&files, |_| true)));
    write("explored.txt", explored.join("\n"));
}
