//! The order of the library: systems in their groups, and stories under their topics.

use crate::base::words;
use faultline_scenario::LibraryRow;
use faultline_scenario::listings::{GROUPS, TOPICS};

/// A protocol in the gallery.
#[derive(Clone, Copy)]
pub(super) struct System {
    pub(super) id: &'static str,
    pub(super) summary: &'static str,
    /// The story that the reader's words name, such as that of a variant.
    pub(super) story: Option<&'static str>,
}

/// The three fields of each line of a listing.
pub(super) fn fields(listing: &'static str) -> impl Iterator<Item = [&'static str; 3]> {
    listing.lines().filter_map(|line| {
        let mut parts = line.split('\t');
        Some([parts.next()?, parts.next()?, parts.next()?])
    })
}

/// The groups with their systems, both in the order of the catalogue.
pub(super) fn groups() -> Vec<(&'static str, Vec<System>)> {
    let mut groups: Vec<(&str, Vec<System>)> = Vec::new();
    for [id, group, summary] in fields(GROUPS) {
        let system = System { id, summary, story: None };
        match groups.iter_mut().find(|(name, _)| *name == group) {
            Some((_, systems)) => systems.push(system),
            None => groups.push((group, vec![system])),
        }
    }
    groups
}

/// The stories of a protocol under the titles of their topics, or all under one if it has none.
pub(super) fn topics<'a>(
    protocol: &str,
    rows: &'a [LibraryRow],
) -> Vec<(String, Vec<&'a LibraryRow>)> {
    let stories = || rows.iter().filter(|row| row.protocol == protocol);
    let mut topics = Vec::new();
    for [_, title, ids] in fields(TOPICS).filter(|[id, ..]| *id == protocol) {
        let rows = ids.split(' ').filter_map(|id| stories().find(|row| row.id == id));
        topics.push((words::translated(title).to_owned(), rows.collect()));
    }
    if topics.is_empty() {
        topics.push((words::plain("page-library"), stories().collect()));
    }
    topics
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_protocol_is_in_a_group_that_has_a_heading() {
        let count: usize = groups().iter().map(|(_, systems)| systems.len()).sum();
        assert_eq!(count, faultline_scenario::protocol_count());
        for (group, _) in groups() {
            let message = format!("\npage-group-{group} = ");
            assert!(include_str!("dialogs.ftl").contains(&message), "{group} has no heading");
        }
    }
}
