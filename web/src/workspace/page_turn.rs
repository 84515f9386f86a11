//! Where the keys of a clicker go when no story takes them.

use crate::opening::host_messages::host_messages;
use std::cell::Cell;

thread_local! {
    static HAS_PASSED_KEY: Cell<bool> = const { Cell::new(false) };
}

/// Scrolls the text of a concept or of the map by most of its height; `false` at its end.
pub(super) fn scroll_text(forward: bool) -> bool {
    // Which of them scrolls depends on the width of the window.
    [".place > .column", ".place"].into_iter().any(|selector| {
        let Ok(Some(text)) = gloo::utils::document().query_selector(selector) else { return false };
        let (before, by) = (text.scroll_top(), text.client_height() * 4 / 5);
        text.set_scroll_top(if forward { before + by } else { before - by });
        text.scroll_top() != before
    })
}

/// Hands a key for which the page has no use to the page that embeds it, if there is one.
pub(super) fn pass_to_host(key: &str) {
    // Only an embedded page loads them.
    if let Some(messages) = host_messages::loaded() {
        (messages.pass_on)(key);
        HAS_PASSED_KEY.set(true);
    }
}

/// Carries out the action of a key, and returns whether it has handed the key to the host.
pub(super) fn passes_key(act: impl FnOnce()) -> bool {
    HAS_PASSED_KEY.set(false);
    act();
    HAS_PASSED_KEY.get()
}
