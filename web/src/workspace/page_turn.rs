//! Where the keys of a clicker go when no story takes them.

use super::Workspace;
use crate::opening::host_messages::host_messages;

/// Scrolls the text of a concept or of the map by most of its height; `false` at its end.
pub(super) fn scroll_text(forward: bool) -> bool {
    let text = gloo::utils::document().query_selector(".document");
    let Ok(Some(text)) = text else { return false };
    let (before, by) = (text.scroll_top(), text.client_height() * 4 / 5);
    text.set_scroll_top(if forward { before + by } else { before - by });
    text.scroll_top() != before
}

impl Workspace {
    /// Hands a key for which the page has no use to the page that embeds it, if there is one.
    pub(super) fn pass_to_host(&self, key: &str) {
        // Only an embedded page loads them.
        if let Some(messages) = host_messages::loaded() {
            (messages.pass_on)(key);
            self.has_passed_key.set(true);
        }
    }
}
