//! Where the engine comes from: page or terminal registers it.

use faultline_foreign::host::Host;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::OnceLock;

static MAKE: OnceLock<fn() -> Rc<dyn Host>> = OnceLock::new();

thread_local! {
    static HOST: RefCell<Option<Rc<dyn Host>>> = const { RefCell::new(None) };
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
    host().ok_or("there is no engine here that could run a program")?.instance().map(drop)
}

pub(crate) fn host() -> Option<Rc<dyn Host>> {
    if HOST.with_borrow(Option::is_none) {
        HOST.set(Some(MAKE.get()?()));
    }
    HOST.with_borrow(Clone::clone)
}
