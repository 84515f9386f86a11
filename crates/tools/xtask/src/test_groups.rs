//! Puts the files of browser tests into groups, each of which runs in one process.
//!
//! Node starts a process for each file. Loading Playwright, starting Chromium and warming both up
//! takes seconds, which the files of a group pay only once (`tests/page/shared-browser.mjs`).

use crate::paths;
use anyhow::Result;
use std::fs;
use std::path::PathBuf;

/// With fewer, a processor would be idle while the last group ends.
const GROUPS: usize = 9;

/// Writes a file for each group, which imports its members, and returns these files.
pub(crate) fn write(files: &[PathBuf]) -> Result<Vec<PathBuf>> {
    // Not in the target folder, which may be anywhere: the imports are relative.
    let folder = paths::in_repo("tests/page/.groups");
    fs::create_dir_all(&folder)?;
    let write = |(number, source)| {
        let file = folder.join(format!("{number}.mjs"));
        let members = format!("{number}-members.mjs");
        fs::write(folder.join(&members), source)?;
        // The browser starts first, so that all members declare their tests before any test ends.
        fs::write(&file, format!("import '../shared-browser.mjs';\nawait import('./{members}');"))?;
        Ok(file)
    };
    sources(files).into_iter().enumerate().map(write).collect()
}

fn sources(files: &[PathBuf]) -> Vec<String> {
    let mut groups = vec![String::new(); GROUPS.min(files.len())];
    for (place, file) in files.iter().enumerate() {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        groups[place % GROUPS] += &format!("import \"../{name}\";\n");
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_is_in_exactly_one_group_and_no_group_is_empty() {
        for count in [1, GROUPS, 3 * GROUPS + 1] {
            let file = |number| PathBuf::from(format!("tests/page/{number}.test.mjs"));
            let groups = sources(&(0..count).map(file).collect::<Vec<_>>());
            assert!(groups.iter().all(|group| !group.is_empty()));
            for number in 0..count {
                assert_eq!(groups.concat().matches(&format!("/{number}.test.mjs")).count(), 1);
            }
        }
    }
}
