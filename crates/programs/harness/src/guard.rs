//! What a test needs of the whole process: its signals, and its orphans.

use signal_hook::{consts, flag, low_level};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

#[cfg(unix)]
const SIGNALS: [i32; 4] = [consts::SIGINT, consts::SIGTERM, consts::SIGHUP, consts::SIGQUIT];
#[cfg(not(unix))]
const SIGNALS: [i32; 2] = [consts::SIGINT, consts::SIGTERM];

/// Lets a test end its nodes before a signal ends the program, and on Linux ends the descendants
/// that have left a node's process group. It is for a program that starts nothing else meanwhile.
pub struct Guard {
    /// The signal that has come, or 0.
    signal: Arc<AtomicUsize>,
    is_released: Arc<AtomicBool>,
    /// A shell may leave children to a program, such as the `tee` of `> >(tee log)`.
    #[cfg(target_os = "linux")]
    inherited: Vec<nix::unistd::Pid>,
}

impl Guard {
    /// Catches the signals from now on.
    ///
    /// # Errors
    /// That the system does not allow it.
    pub fn install() -> Result<Self, String> {
        let guard = Self {
            signal: Arc::default(),
            is_released: Arc::default(),
            #[cfg(target_os = "linux")]
            inherited: orphans::adopt(),
        };
        for signal in SIGNALS {
            flag::register_conditional_default(signal, Arc::clone(&guard.is_released))
                .and_then(|_| flag::register_usize(signal, guard.signal.clone(), signal as usize))
                .map_err(|error| format!("signals cannot be caught: {error}"))?;
        }
        Ok(guard)
    }

    /// If a signal has come, ends the program as that would have, which tells a shell to stop too.
    pub fn obey_signal(&self) {
        if self.has_signal() {
            let _ = low_level::emulate_default_handler(self.signal.load(Ordering::SeqCst) as i32);
        }
    }

    pub(crate) fn has_signal(&self) -> bool {
        self.signal.load(Ordering::SeqCst) != 0
    }

    /// From now on a signal waits for the test, also if an earlier test has released the guard.
    pub(crate) fn engage(&self) {
        self.is_released.store(false, Ordering::SeqCst);
    }

    /// Ends what the nodes have left behind. After that a signal ends the program at once.
    pub(crate) fn release(&self) {
        #[cfg(target_os = "linux")]
        orphans::end_all_but(&self.inherited);
        self.is_released.store(true, Ordering::SeqCst);
    }
}

#[cfg(target_os = "linux")]
mod orphans {
    use nix::sys::signal::{Signal, kill};
    use nix::sys::{prctl, wait::waitpid};
    use nix::unistd::Pid;
    use std::fs;

    /// Makes every orphan among the descendants a child. Returns the children so far.
    pub(super) fn adopt() -> Vec<Pid> {
        // Without it the process groups are still ended.
        let _ = prctl::set_child_subreaper(true);
        children()
    }

    /// Each child that ends leaves its own children to us, so this goes on until none comes.
    pub(super) fn end_all_but(spared: &[Pid]) {
        loop {
            let mut ended = children();
            ended.retain(|child| !spared.contains(child) && kill(*child, Signal::SIGKILL).is_ok());
            ended.retain(|child| waitpid(*child, None).is_ok());
            if ended.is_empty() {
                return;
            }
        }
    }

    fn children() -> Vec<Pid> {
        let own = std::process::id().to_string();
        let child = |entry: fs::DirEntry| {
            let id = entry.file_name().to_str()?.parse().ok()?;
            // The id, the name in parentheses, the state, the parent.
            let status = fs::read(entry.path().join("stat")).ok()?;
            let status = String::from_utf8_lossy(&status);
            (status.rsplit_once(") ")?.1.split(' ').nth(1)? == own).then(|| Pid::from_raw(id))
        };
        fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(child).collect()
    }
}
