//! Shows on the standard error that long work goes on.
//!
//! A terminal has one line, which is written again and again, and cleared at the end. A pipe or a
//! file gets a few whole lines. Short work shows nothing.

use crate::out::{print_to_stderr, progress as show};
use std::io::{self, IsTerminal};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// When the first report comes, and how long it is from one to the next.
#[derive(Clone, Copy)]
struct Pace {
    first: Duration,
    then: Duration,
}

const IN_TERMINAL: Pace =
    Pace { first: Duration::from_millis(500), then: Duration::from_millis(200) };
const IN_PIPE: Pace = Pace { first: Duration::from_secs(10), then: Duration::from_secs(10) };
/// A user who asks for many runs soon wants to see that they have begun.
const COUNTING_IN_PIPE: Pace = Pace { first: Duration::from_secs(2), ..IN_PIPE };

/// A pipe also gets a line for each tenth of the items, if that is at least [`ITEMS_PER_LINE_MIN`].
const LINES_MAX: u64 = 10;
const ITEMS_PER_LINE_MIN: u64 = 20;

/// Reports until it is dropped. Drop it before anything else is printed.
pub(crate) struct Progress {
    done: Arc<AtomicU64>,
    /// The thread that reports, which ends when the sender is dropped.
    reporter: Option<(Sender<()>, JoinHandle<()>)>,
}

impl Progress {
    /// For work of which `describe` can say how far it is, given what was [`set`](Self::set).
    pub(crate) fn new(describe: impl Fn(u64) -> String + Send + 'static) -> Self {
        Self::start(IN_PIPE, describe)
    }

    /// For work that writes to the standard output. In a terminal that output is the progress, and
    /// a report would stand in the middle of it.
    pub(crate) fn beside_output(describe: impl Fn(u64) -> String + Send + 'static) -> Self {
        if io::stdout().is_terminal() { Self::silent() } else { Self::new(describe) }
    }

    pub(crate) fn set(&self, done: u64) {
        self.done.store(done, Ordering::Relaxed);
    }

    fn silent() -> Self {
        Self { done: Arc::default(), reporter: None }
    }

    fn start(in_pipe: Pace, describe: impl Fn(u64) -> String + Send + 'static) -> Self {
        let pace = if io::stderr().is_terminal() { IN_TERMINAL } else { in_pipe };
        let done = Arc::<AtomicU64>::default();
        let (sender, end) = mpsc::channel();
        let seen = Arc::clone(&done);
        let thread = thread::Builder::new().spawn(move || {
            let state = || describe(seen.load(Ordering::Relaxed));
            report_until(&end, pace, state, show);
        });
        // The work can go on without its reports.
        Self { done, reporter: thread.ok().map(|thread| (sender, thread)) }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some((sender, thread)) = self.reporter.take() {
            drop(sender);
            let _ = thread.join();
        }
    }
}

#[expect(clippy::disallowed_types, reason = "how long the user has waited changes no result")]
fn report_until(
    end: &Receiver<()>,
    pace: Pace,
    state: impl Fn() -> String,
    mut show: impl FnMut(Option<&str>),
) {
    let start = std::time::Instant::now();
    let mut has_shown = false;
    while end.recv_timeout(if has_shown { pace.then } else { pace.first })
        == Err(RecvTimeoutError::Timeout)
    {
        show(Some(&format!("{}, {} s so far", state(), start.elapsed().as_secs())));
        has_shown = true;
    }
    if has_shown {
        show(None);
    }
}

/// The progress of work on a known number of items.
pub(crate) struct Count {
    progress: Progress,
    total: u64,
    /// Their name, in the plural.
    items: &'static str,
}

impl Count {
    pub(crate) fn new(total: u64, items: &'static str) -> Self {
        let describe = move |done| format!("{done} of {total} {items}");
        Self { progress: Progress::start(COUNTING_IN_PIPE, describe), total, items }
    }

    /// See [`Progress::beside_output`].
    pub(crate) fn beside_output(total: u64, items: &'static str) -> Self {
        match io::stdout().is_terminal() {
            true => Self { progress: Progress::silent(), total, items },
            false => Self::new(total, items),
        }
    }

    /// One more item is done.
    pub(crate) fn add_one(&self) {
        let Self { progress, total, items } = self;
        let done = progress.done.fetch_add(1, Ordering::Relaxed) + 1;
        let per_line = total.div_ceil(LINES_MAX).max(ITEMS_PER_LINE_MIN);
        if done.is_multiple_of(per_line) && done < *total && !io::stderr().is_terminal() {
            print_to_stderr(&format!("{done} of {total} {items}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What is shown of work that ends after so many reports.
    fn shown(first: Duration, reports: usize) -> Vec<Option<String>> {
        let (sender, end) = mpsc::channel();
        let mut sender = (reports > 0).then_some(sender);
        let mut shown = Vec::new();
        let show = |text: Option<&str>| {
            shown.push(text.map(str::to_owned));
            sender.take_if(|_| shown.len() == reports);
        };
        report_until(&end, Pace { first, then: Duration::ZERO }, || "0 of 9 seeds".into(), show);
        shown
    }

    #[test]
    fn long_work_is_reported_before_its_first_item_is_done_and_the_report_is_cleared() {
        let shown = shown(Duration::ZERO, 2);
        let [Some(first), Some(_), None] = &shown[..] else { panic!("{shown:?}") };
        assert!(first.starts_with("0 of 9 seeds, ") && first.ends_with(" s so far"), "{first}");
    }

    #[test]
    fn short_work_shows_nothing_and_does_not_wait_for_the_first_report() {
        assert_eq!(shown(Duration::from_secs(3600), 0), []);
    }
}
