//! The address bar: its fragment follows the run, and every scenario that the user opens gets an
//! entry of its own in the browser's history.

use crate::base::words;
use crate::browser::{clock, page_url};
use gloo::timers::callback::Timeout;
use yew::Callback;

/// The address follows a run that plays this often, in milliseconds.
const UPDATE_INTERVAL_MS: u32 = 2_000;
/// Making the link of a run takes time, and a drag changes the run in every frame. So after a burst
/// of changes, a link is made only at this interval, in milliseconds.
/// How often the browser gets one is up to `history.rs`.
const CHANGE_INTERVAL_MS: u32 = 150;
/// How many changes in a burst get their links at once.
const BURST_MAX: f64 = 12.0;

/// The fragment of the address, and the timer that updates it.
pub(crate) struct AddressBar {
    /// An embedded page never changes its address: the history belongs to the page around it.
    embedded: bool,
    /// Called when it is time for [`AddressBar::update`].
    on_due: Callback<()>,
    timer: Option<Timeout>,
    /// The fragment that this page has read or written last.
    known_fragment: String,
    /// Whether the run was short enough for the address at the last update.
    run_fits: bool,
    /// When the recent updates would be over, if each took [`CHANGE_INTERVAL_MS`].
    busy_until_ms: f64,
}

impl AddressBar {
    /// Starts with the current address. `on_due` is called when it is time to update it.
    pub(crate) fn new(embedded: bool, on_due: Callback<()>) -> Self {
        let known_fragment = page_url::fragment();
        Self { embedded, on_due, timer: None, known_fragment, run_fits: true, busy_until_ms: 0.0 }
    }

    /// Calls `on_due` after a while, unless it is already going to be called.
    pub(crate) fn schedule_update(&mut self) {
        if self.timer.is_none() && !self.embedded {
            self.set_timer(UPDATE_INTERVAL_MS);
        }
    }

    /// The user has changed the run, and a reload must not lose that. Returns whether the address
    /// is to be updated now. After a burst of changes, `on_due` is called shortly instead.
    pub(crate) fn note_change(&mut self) -> bool {
        if self.embedded {
            return false;
        }
        let interval_ms = f64::from(CHANGE_INTERVAL_MS);
        let from_ms = self.busy_until_ms.max(clock::now_ms());
        if from_ms > clock::now_ms() + BURST_MAX * interval_ms {
            self.set_timer(CHANGE_INTERVAL_MS);
            return false;
        }
        self.busy_until_ms = from_ms + interval_ms;
        true
    }

    fn set_timer(&mut self, delay_ms: u32) {
        let on_due = self.on_due.clone();
        self.timer = Some(Timeout::new(delay_ms, move || on_due.emit(())));
    }

    /// Replaces the fragment by that of the current run, if there is one. Returns a warning for the
    /// user when the run has just become too long for an address.
    pub(crate) fn update(&mut self, fragment: Option<String>, origin: &str) -> Option<String> {
        self.timer = None;
        let fragment = fragment.filter(|_| !self.embedded && !self.changed_by_user())?;
        let fitted = self.run_fits;
        self.run_fits = page_url::replace_fragment(&fragment, origin);
        self.known_fragment = page_url::fragment();
        (fitted && !self.run_fits).then(|| words::plain("page-address-full"))
    }

    /// Whether a reload would open the run as it was at the last update.
    pub(crate) fn holds_run(&self) -> bool {
        self.run_fits
    }

    /// Adds a history entry for a scenario that was just opened, so that the browser's back button
    /// returns to the one before.
    pub(crate) fn push(&mut self, fragment: &str, origin: &str) {
        self.run_fits = true;
        if !self.embedded {
            page_url::push_fragment(fragment, origin);
            self.known_fragment = page_url::fragment();
        }
    }

    /// Makes the current entry that of the visit which it has opened, without changing its address.
    pub(crate) fn claim(&self, origin: &str) {
        if !self.embedded {
            page_url::replace_fragment(&page_url::fragment(), origin);
        }
    }

    /// The page has followed the address, or need not do so any more: the address follows the run
    /// again.
    pub(crate) fn follow_run(&mut self) {
        self.run_fits = true;
        self.known_fragment = page_url::fragment();
    }

    /// Leaves the address as it is until [`AddressBar::follow_run`]: what it names could not be
    /// opened, and can be tried again or mended.
    pub(crate) fn leave_alone(&mut self) {
        // No fragment begins like this, not even an empty one.
        self.known_fragment = "#".to_owned();
    }

    /// Whether the user has asked for another scenario that is not open yet. Writing the address
    /// now would lose that request.
    fn changed_by_user(&self) -> bool {
        page_url::fragment() != self.known_fragment
    }
}
