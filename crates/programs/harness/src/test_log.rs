//! What a test says while it runs: on the console, and in `jepsen.log`.

use crate::clock::seconds;
use crate::node_log::{LOG_BYTES_MAX, NodeLog};

/// The log of a test. Its file has the same limit as that of a node.
pub(crate) struct TestLog<'a> {
    console: &'a mut dyn FnMut(&str),
    file: NodeLog,
}

impl<'a> TestLog<'a> {
    pub(crate) fn new(console: &'a mut dyn FnMut(&str), file: NodeLog) -> Self {
        Self { console, file }
    }

    pub(crate) fn say(&mut self, at_us: u64, text: &str) {
        let line = format!("{:>9}  {text}\n", seconds(at_us));
        (self.console)(line.trim_end_matches('\n'));
        self.file.write(line.as_bytes(), |_| {});
    }

    /// That its file lacks something.
    pub(crate) fn remark(&self) -> Option<String> {
        match &self.file.error {
            Some(error) => Some(format!("jepsen.log is not complete: {error}.")),
            None => (self.file.is_full())
                .then(|| format!("jepsen.log keeps only its first {LOG_BYTES_MAX} bytes.")),
        }
    }

    /// Ends the file with the results, which the caller of the test prints.
    pub(crate) fn finish(&mut self, results: &str) {
        self.file.write(results.as_bytes(), |_| {});
    }
}
