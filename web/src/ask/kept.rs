//! The situations that the reader has entered, as drafts.

use crate::state::drafts::{DraftKind, OpenDraft};
use faultline_ask::Situation;
use std::rc::Rc;

/// The reader's situations of a protocol, the latest first.
pub(super) fn all(protocol: &str) -> Vec<Situation> {
    let read = |text: &str| {
        let text = text.strip_prefix(protocol)?.strip_prefix('\n')?;
        Situation::from_link_text(protocol, text).ok()
    };
    DraftKind::Situation.all().iter().filter_map(|draft| read(&draft.text)).collect()
}

/// Keeps a situation that the reader has edited, in the place of what it was before.
pub(super) fn change(before: &Situation, after: &Situation) {
    OpenDraft::new(DraftKind::Situation, text(before)).change(text(after));
}

/// Keeps a situation, unless it is kept already.
pub(super) fn add(situation: &Situation) {
    OpenDraft::new(DraftKind::Situation, text(situation)).keep();
}

/// The text of a draft.
pub(super) fn text(situation: &Situation) -> Rc<str> {
    [situation.protocol(), "\n", &situation.to_text()].concat().into()
}
