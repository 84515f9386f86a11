//! The English texts of this release.

use crate::po::{self, Entry};

/// Every text that can be translated.
#[must_use]
pub fn all() -> Vec<Entry> {
    let collected = po::read(include_str!(concat!(env!("OUT_DIR"), "/english.po")));
    let mut entries = collected.expect("the build script has written it").entries;
    // These are put together by code, so the build script cannot find them.
    for protocol in faultline_scenario::words::in_english(faultline_lab::listing) {
        let of_swarm = protocol.swarm.into_iter().flat_map(|swarm| swarm.metrics);
        for metric in protocol.metrics.into_iter().chain(of_swarm) {
            for (key, text) in [("name", metric.name()), ("says", metric.says)] {
                if !entries.iter().any(|it| it.english == text && !it.is_message()) {
                    let place = format!("{}.{}.{key}", protocol.id, metric.id);
                    entries.push(Entry::new("metrics", &place, &text));
                }
            }
        }
    }
    entries
}
