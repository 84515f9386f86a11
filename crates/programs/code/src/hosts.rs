//! Where the engine comes from: page or terminal registers it.

use faultline_foreign::host::Host;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::OnceLock;

static MAKE: OnceLock<fn() -> Rc<dyn Host>> = OnceLock::new();

thread_local! {
    static HOST: RefCell<Option<Rc<dyn Host>>> = const { RefCell::new(None) };
    /// The first failure of the engine within the innermost [`watch_engine`].
    static FAILURE: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Registers the engine of this process. `make` is called once in each thread that runs a program.
/// Only the first registration counts.
pub fn set_host(make: fn() -> Rc<dyn Host>) {
    MAKE.get_or_init(|| make);
}

/// Gives this thread an engine of its own, for the runs that begin from now on.
pub fn set_host_of_thread(host: Rc<dyn Host>) {
    HOST.set(Some(host));
}

/// Whether this thread can run programs.
#[must_use]
pub fn has_host() -> bool {
    MAKE.get().is_some() || HOST.with_borrow(Option::is_some)
}

/// Starts an instance, and drops it.
///
/// # Errors
/// Why this thread cannot run programs.
pub fn try_host() -> Result<(), String> {
    let host = host().ok_or_else(|| "there is no engine here that could run a program".to_owned());
    host.and_then(|host| host.instance()).map(drop).inspect_err(|why| note_engine_failure(why))
}

/// Does work that may run programs on this thread, and discards its result if the engine failed
/// meanwhile, because that result would blame a program for the failure.
///
/// # Errors
/// Why the engine failed. An enclosing call does not see this failure.
pub fn watch_engine<T>(work: impl FnOnce() -> T) -> Result<T, String> {
    let outer = FAILURE.take();
    let result = work();
    FAILURE.replace(outer).map_or(Ok(result), Err)
}

/// Makes the enclosing [`watch_engine`] fail.
pub fn note_engine_failure(reason: &str) {
    FAILURE.with_borrow_mut(|first| _ = first.get_or_insert_with(|| reason.to_owned()));
}

pub(crate) fn host() -> Option<Rc<dyn Host>> {
    if HOST.with_borrow(Option::is_none) {
        HOST.set(Some(MAKE.get()?()));
    }
    HOST.with_borrow(Clone::clone)
}
