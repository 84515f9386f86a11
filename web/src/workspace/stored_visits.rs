//! The visits that were left, in the tab's storage, so that they outlast a reload.
//!
//! Each is a line of fields between tabs. New fields are added at the end, because a tab may be
//! reloaded into a later release.

use super::left_visits::{LeftVisit, LeftVisits};
use crate::browser::browser_storage::{Storage, tab_storage};
use crate::browser::page_url;
use crate::browser::unsaved_work::{self, Unsaved};
use crate::chrome::Section;
use crate::state::lab_handle::next_number;
use js_sys::{decode_uri_component, encode_uri_component};

const KEY: &str = "faultline-left-runs";
/// How many lines are read.
const LINES_MAX: usize = 64;
/// The sections with their stored names.
const SECTIONS: [(Section, &str); 3] =
    [(Section::Stories, ""), (Section::Tour, "tour"), (Section::Playground, "playground")];

pub(super) fn store(all: &LeftVisits) {
    let mut text = String::new();
    for left in all.0.iter().filter(|left| left.has_whole_link()) {
        let work = if left.has_work { "work" } else { "" };
        let script = String::from(encode_uri_component(left.script.as_deref().unwrap_or_default()));
        let entry = left.entry.map(|entry| entry.to_string()).unwrap_or_default();
        let (protocol, section) = left.section.as_ref().map_or(("", ""), |(protocol, section)| {
            (protocol, SECTIONS.iter().find(|it| it.0 == *section).map_or("", |it| it.1))
        });
        let name = left.name.replace(['\t', '\n'], " ");
        let question = left.question.as_deref().unwrap_or_default();
        let fields =
            [work, protocol, &left.link, &name, &script, &entry, section, &left.origin, question];
        text += &fields.join("\t");
        text.push('\n');
    }
    // Without storage, the browser's history still leads back to these.
    let _ = storage().map(|storage| match text.as_str() {
        "" => storage.remove_item(KEY),
        text => storage.set_item(KEY, text),
    });
    let is_unsaved = all.0.iter().any(|left| left.has_work && !left.has_whole_link());
    unsaved_work::set(Unsaved::LeftRun, is_unsaved);
}

pub(super) fn stored() -> LeftVisits {
    let text = storage().and_then(|storage| storage.get_item(KEY).ok()?).unwrap_or_default();
    LeftVisits(text.split_terminator('\n').take(LINES_MAX).map(read).collect())
}

fn read(line: &str) -> LeftVisit {
    let mut fields = line.split('\t');
    let [work, protocol, link, name, script, entry, section, origin, question] =
        std::array::from_fn(|_| fields.next().unwrap_or_default());
    let section = SECTIONS.iter().find(|it| it.1 == section && !protocol.is_empty());
    let script = decode_uri_component(script).ok().map(String::from);
    LeftVisit {
        number: next_number(),
        address: link.to_owned(),
        link: link.to_owned(),
        script: script.filter(|text| !text.is_empty()).map(Into::into),
        question: (!question.is_empty()).then(|| question.to_owned()),
        entry: entry.parse().ok(),
        name: name.to_owned(),
        section: section.map(|(section, _)| (protocol.to_owned(), *section)),
        has_work: !work.is_empty(),
        origin: origin.to_owned(),
        ..LeftVisit::default()
    }
}

/// The frames of a page would share one storage, and each starts afresh after a reload.
fn storage() -> Option<Storage> {
    if page_url::view_options().embed { None } else { tab_storage() }
}
