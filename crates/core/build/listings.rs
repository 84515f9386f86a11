//! Writes what the header and the gallery of the page show of protocols that are not loaded.

use faultline_catalogue::{Catalogue, words};
use std::collections::BTreeMap;
use std::path::Path;

pub(crate) fn write(catalogue: &Catalogue, protocols: &Path, write: impl Fn(&str, String)) {
    let (mut featured, mut groups) = (Vec::new(), String::new());
    // A table of messages must be sorted by id.
    let mut descriptions = BTreeMap::new();
    for (entry, listing) in catalogue.selected_listings() {
        let id = &entry.id;
        if listing.is_featured {
            featured.push(id);
        }
        groups += &format!("{id} {}\n", listing.group.as_deref().unwrap_or("other"));
        let (file, about) = (protocols.join(id).join("en.ftl"), format!("{id}-about"));
        descriptions.extend(words::read(&[file], |message| message == about));
    }
    write("featured.rs", format!("&{featured:?}"));
    write("groups.txt", groups);
    write("descriptions.txt", words::write(&descriptions));
}
