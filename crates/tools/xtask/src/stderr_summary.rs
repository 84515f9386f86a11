//! Summarises the standard error of another program: its error, its last line, and
//! whether the network or a full disk is the reason.

/// How many characters of a line are kept.
const SHOWN_MAX: usize = 400;

/// Texts that show that the network is closed.
const NETWORK_ERRORS: [&str; 14] = [
    "resolve host",
    "failure resolving",
    "Could not resolve",
    "network",
    "timed out",
    "ENOTFOUND",
    "ECONNREFUSED",
    "EAI_AGAIN",
    "Connection refused",
    "could not connect",
    "failed to download",
    "download of",
    "Failed to fetch",
    "error sending request",
];

/// How progress lines of cargo and rustup begin.
const PROGRESS_WORDS: [&str; 13] = [
    "Compiling",
    "Checking",
    "Downloading",
    "Downloaded",
    "Updating",
    "Locking",
    "Adding",
    "Fresh",
    "Building",
    "Installing",
    "Finished",
    "Unpacking",
    "info:",
];

/// What was read so far, in bounded memory.
#[derive(Default)]
pub(crate) struct StderrSummary {
    error: Option<String>,
    last: String,
    compiled: u32,
    network_down: bool,
    disk_full: bool,
}

impl StderrSummary {
    /// Summarises a whole text.
    pub(crate) fn of(text: &str) -> Self {
        let mut heard = Self::default();
        text.lines().for_each(|line| heard.line(line));
        heard
    }

    /// Adds a line.
    pub(crate) fn line(&mut self, line: &str) {
        let line = line.trim();
        let first = line.split_whitespace().next().unwrap_or("");
        if first.is_empty() {
            return;
        }
        let shown = || line.chars().take(SHOWN_MAX).collect::<String>();
        self.compiled += u32::from(first == "Compiling");
        // A crate's name may contain any of these words.
        if !PROGRESS_WORDS.contains(&first) {
            self.network_down |= NETWORK_ERRORS.iter().any(|sign| line.contains(sign));
            self.disk_full |= line.contains("No space left") || line.contains("ENOSPC");
            if self.error.is_none() && is_error(line) {
                self.error = Some(shown());
            }
        }
        self.last = shown();
    }

    /// How many crates cargo has compiled.
    pub(crate) fn compiled(&self) -> u32 {
        self.compiled
    }

    /// The first line with an error, or else the last line, and what to do about it.
    pub(crate) fn summary(&self) -> String {
        let said = match &self.error {
            Some(error) => error,
            None if self.last.is_empty() => "it said nothing",
            None => &self.last,
        };
        let advice = if self.disk_full {
            " (the disk is full)"
        } else if self.network_down {
            " (is the network open? Run the same command again when it is: what was done is kept)"
        } else {
            ""
        };
        format!("{said}{advice}")
    }
}

/// Whether a line looks like an error of cargo, rustup, npm, apt or Node.
fn is_error(line: &str) -> bool {
    let begins = ["error:", "error[", "npm error", "npm ERR!", "E:", "ERROR", "Error:", "fatal:"];
    begins.iter().any(|sign| line.starts_with(sign)) || line.contains(" ERROR ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_closed_network_is_recognised() {
        for text in [
            "error: failed to download from …",
            "Err:1 a mirror\n  Temporary failure resolving 'a mirror'\nE: Failed to fetch …",
            "npm error code ENOTFOUND",
        ] {
            assert!(StderrSummary::of(text).summary().contains("is the network open?"), "{text}");
        }
        assert_eq!(StderrSummary::of("error: expected `;`").summary(), "error: expected `;`");
        let text = "  Compiling network-interface v1.0.0\nerror: expected `;`";
        assert_eq!(StderrSummary::of(text).summary(), "error: expected `;`");
    }

    #[test]
    fn the_error_is_not_the_name_of_a_crate() {
        let text = "\
  Compiling thiserror v2.0.0
  Compiling trunk v0.21.14
warning: unused variable: `error`
error[E0432]: unresolved import `x`
error: could not compile `trunk`
";
        let heard = StderrSummary::of(text);
        assert_eq!(heard.summary(), "error[E0432]: unresolved import `x`");
        assert_eq!(heard.compiled(), 2);
    }

    #[test]
    fn without_an_error_the_last_line_is_told() {
        assert_eq!(StderrSummary::of("one\n  two\n\n").summary(), "two");
        assert_eq!(StderrSummary::of("").summary(), "it said nothing");
        assert_eq!(StderrSummary::of(&"x".repeat(9_000)).summary().len(), SHOWN_MAX);
        assert_eq!(
            StderrSummary::of("No space left on device").summary(),
            "No space left on device (the disk is full)"
        );
    }
}
