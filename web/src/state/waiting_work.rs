//! What the reader has achieved before the chunk that notes it in the progress has arrived. The
//! browser's storage has it as lines of text, until this visit or a later one has noted them.

use crate::browser::browser_storage::{Storage, local_storage};
use crate::browser::crash_guard::{CrashGuard, has_crashed};
use crate::browser::page_url;

/// How many bytes the lines of one kind may have together.
const BYTES_MAX: usize = 256 << 10;

/// The lines of one kind, by their key. All tabs share them, and noting one twice does no harm.
#[derive(Clone, Copy)]
pub(crate) struct WaitingWork(&'static str);

impl WaitingWork {
    pub(crate) const RESULTS: Self = Self("faultline-waiting-results");
    pub(crate) const GOALS: Self = Self("faultline-waiting-goals");

    /// The lines, the oldest first, each with the guard to hold while it is noted. One that has
    /// crashed the page is left out, and waits for the next release.
    pub(crate) fn lines(self) -> impl Iterator<Item = (String, CrashGuard)> {
        let lines: Vec<String> = self.text().split_terminator('\n').map(str::to_owned).collect();
        lines.into_iter().filter(|line| !has_crashed(line)).map(|line| {
            let guard = CrashGuard::new(&line);
            (line, guard)
        })
    }

    /// Adds a line. Returns `false` if the page has a storage, and that has no space for it.
    pub(crate) fn add(self, line: &str) -> bool {
        let (Some(storage), text) = (storage(), self.text()) else { return true };
        let longer = [&text, line, "\n"].concat();
        text.split('\n').any(|known| known == line)
            || longer.len() <= BYTES_MAX && storage.set_item(self.0, &longer).is_ok()
    }

    /// Removes a line that has been noted.
    pub(crate) fn remove(self, line: &str) {
        let all = self.text();
        let others = all.split_terminator('\n').filter(|known| *known != line);
        let text: String = others.flat_map(|line| [line, "\n"]).collect();
        // If it stays, it is noted again.
        let _ = storage().map(|storage| match text.as_str() {
            "" => storage.remove_item(self.0),
            text => storage.set_item(self.0, text),
        });
    }

    fn text(self) -> String {
        storage().and_then(|storage| storage.get_item(self.0).ok()?).unwrap_or_default()
    }
}

/// The host of a frame may keep the progress itself, for one of several users of this browser.
fn storage() -> Option<Storage> {
    local_storage().filter(|_| !page_url::is_framed())
}
