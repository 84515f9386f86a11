//! The only place that writes to the browser's history, and so the one that limits how often.
//!
//! Safari 16.4 throws after 100 writes in 30 seconds. A write that is over the budget, or that the
//! browser refuses, waits for its turn, and later ones take its place. Meanwhile the page already
//! reads the fragment that waits, and the tab's storage has it for a reload.

use crate::browser::browser_storage::unshared_tab_storage as storage;
use crate::browser::{clock, loader};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::Reflect;
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use web_sys::{History, Url};

/// After a burst, one write follows another at this interval, in milliseconds.
const INTERVAL_MS: u32 = 600;
/// How many writes may follow each other at once. With the interval that makes 90 in 30 seconds.
const BURST_MAX: u32 = 40;
/// A refused write is repeated so often, which outlasts the 30 seconds. Some frames refuse all.
const REFUSALS_MAX: u32 = 60;
/// The tab's storage has the fragment that is shown and, on a second line, the one that waits.
const WAITING_KEY: &str = "faultline-waiting-address";
/// The tab's storage has the state that the entry had when the page was left.
const NUMBER_KEY: &str = "faultline-entry";

thread_local! {
    static WRITER: RefCell<Writer> = RefCell::default();
}

/// What a write does to the history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Write {
    Replace,
    Push,
}

#[derive(Default)]
struct Writer {
    budget: Budget,
    /// The writes that wait: at most one that replaces, and after it one that pushes.
    waiting: Vec<(Write, String)>,
    /// The fragment that the browser showed when they began to wait.
    shown: String,
    /// How often the browser has refused the first of them.
    refusals: u32,
    has_timer: bool,
    written_entry: Option<u32>,
    /// Whose run the latest write has.
    origin: String,
}

/// The fragment, without `#`, as it is once no write waits any more.
pub(super) fn fragment() -> String {
    WRITER.with_borrow_mut(Writer::fragment)
}

/// Writes a fragment as soon as that is allowed. `origin` says whose run it names.
pub(super) fn write(kind: Write, fragment: &str, origin: &str) {
    // The browser escapes some characters, and the page must read the same before and after.
    let escaped = Url::new(&["a:/#", fragment].concat()).map(|url| url.hash());
    let fragment = escaped.as_deref().map_or(fragment, |hash| hash.trim_start_matches('#'));
    WRITER.with_borrow_mut(|writer| {
        let is_same = writer.fragment() == fragment;
        origin.clone_into(&mut writer.origin);
        let known = entry().filter(|entry| entry.1 == origin);
        if kind == Write::Replace && is_same && known.is_some() {
            writer.written_entry = known.map(|entry| entry.0);
        } else {
            enqueue(&mut writer.waiting, kind, fragment);
            writer.flush();
        }
    });
}

/// Writes the fragment that was still waiting when the page was reloaded.
pub(crate) fn resume() {
    keep_number();
    let stored = storage().and_then(|storage| storage.get_item(WAITING_KEY).ok()?);
    store(None);
    if let Some((shown, waiting)) = stored.as_deref().and_then(|text| text.split_once('\n'))
        && shown == fragment()
    {
        write(Write::Replace, waiting, &entry().map(|entry| entry.1).unwrap_or_default());
    }
}

/// Chromium forgets the state of an entry that is written while a reload is under way, and the
/// reader's own run would then count as someone else's.
fn keep_number() -> Option<()> {
    let storage = storage()?;
    let kept = storage.get_item(NUMBER_KEY).ok()?;
    EventListener::new(&gloo::utils::window(), "pagehide", move |_| {
        let _ = storage.set_item(NUMBER_KEY, &state().unwrap_or_default());
    })
    .forget();
    let kept = kept.filter(|state| !state.is_empty())?;
    let navigation = Reflect::get(web_sys::window()?.performance()?.as_ref(), &"navigation".into());
    let is_reload = Reflect::get(&navigation.ok()?, &"type".into()).ok()? == 1;
    if is_reload && state().is_none() {
        history()?.replace_state(&kept.into(), "").ok()?;
    }
    Some(())
}

/// Drops the writes that wait, because the page is about to be reloaded with another fragment.
pub(super) fn cancel() {
    WRITER.with_borrow_mut(|writer| writer.waiting.clear());
    store(None);
}

/// The number of the current entry, which tells it from others with the same fragment, and the
/// origin of its run. An entry gets both when it is first written.
pub(crate) fn entry() -> Option<(u32, String)> {
    let state = state()?;
    let (number, origin) = state.split_once(' ').unwrap_or((&state, ""));
    Some((number.parse().ok()?, origin.to_owned()))
}

/// Opens the same run again with another query, in an entry that is still known as the page's own.
pub(crate) fn reload_with_query(query: &str) -> Result<(), JsValue> {
    let (history, url) = (history().ok_or(JsValue::NULL)?, ["?", query, "#", &fragment()].concat());
    history.replace_state_with_url(&history.state()?, "", Some(&url))?;
    gloo::utils::window().location().reload()
}

/// The state of the current entry. Up to version 0.8 it was only the number, for the reader's runs.
fn state() -> Option<String> {
    let state = history()?.state().ok()?;
    state.as_string().or_else(|| Some((state.as_f64()? as i32).to_string()))
}

/// The number of the entry that was written last. The reader may have moved to another since.
pub(crate) fn written_entry() -> Option<u32> {
    WRITER.with_borrow(|writer| writer.written_entry)
}

impl Writer {
    fn fragment(&mut self) -> String {
        let shown = shown_fragment();
        if shown != self.shown {
            // The reader has moved to another entry, which these writes are not meant for.
            self.waiting.clear();
            self.shown = shown;
        }
        self.waiting.last().map_or(&self.shown, |(_, fragment)| fragment).clone()
    }

    fn flush(&mut self) {
        while let Some((kind, fragment)) = self.waiting.first()
            && self.budget.take(clock::now_ms())
        {
            if write_now(*kind, fragment, &self.origin).is_none() {
                self.refusals += 1;
                break;
            }
            self.waiting.remove(0);
            (self.shown, self.written_entry, self.refusals) =
                (shown_fragment(), entry().map(|entry| entry.0), 0);
        }
        store(self.waiting.last().map(|(_, fragment)| [&self.shown, "\n", fragment].concat()));
        if !self.waiting.is_empty() && !self.has_timer && self.refusals < REFUSALS_MAX {
            self.has_timer = true;
            Timeout::new(INTERVAL_MS, || WRITER.with_borrow_mut(Self::on_timer)).forget();
        }
    }

    fn on_timer(&mut self) {
        self.has_timer = false;
        self.fragment();
        self.flush();
    }
}

/// Adds a write to those that wait. Of several new entries only the last one is made.
fn enqueue(waiting: &mut Vec<(Write, String)>, kind: Write, fragment: &str) {
    match waiting.last_mut() {
        Some((last, text)) if kind == Write::Replace || *last == Write::Push => {
            fragment.clone_into(text);
        }
        _ => waiting.push((kind, fragment.to_owned())),
    }
}

/// `None` if the browser refuses.
fn write_now(kind: Write, fragment: &str, origin: &str) -> Option<()> {
    let (history, url) = (history()?, ["#", fragment].concat());
    let known = entry().filter(|_| kind == Write::Replace).map(|entry| entry.0);
    let number = known.unwrap_or_else(|| (js_sys::Math::random() * 1e9) as u32);
    let state = JsValue::from([&number.to_string(), " ", origin].concat());
    match kind {
        // An empty address stays empty.
        Write::Replace if fragment == shown_fragment() => history.replace_state(&state, "").ok(),
        Write::Replace => history.replace_state_with_url(&state, "", Some(&url)).ok(),
        Write::Push => history.push_state_with_url(&state, "", Some(&url)).ok(),
    }
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

fn shown_fragment() -> String {
    loader::fragment().trim_start_matches('#').to_owned()
}

fn store(text: Option<String>) {
    // Without storage, a reload at this very moment goes back to the last write.
    let _ = storage().map(|storage| match text {
        Some(text) => storage.set_item(WAITING_KEY, &text),
        None => storage.remove_item(WAITING_KEY),
    });
}

/// How many writes are allowed.
#[derive(Default)]
struct Budget {
    /// When the writes so far would be over, if each took [`INTERVAL_MS`].
    busy_until_ms: f64,
}

impl Budget {
    /// Counts a write at this time, unless it would be one too many.
    fn take(&mut self, now_ms: f64) -> bool {
        let until_ms = self.busy_until_ms.max(now_ms) + f64::from(INTERVAL_MS);
        let is_allowed = until_ms <= now_ms + f64::from(BURST_MAX * INTERVAL_MS);
        if is_allowed {
            self.busy_until_ms = until_ms;
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_thirty_seconds_have_more_than_ninety_writes_and_none_waits_for_long() {
        for (every_ms, pause_ms) in [(1, 0), (33, 0), (220, 0), (5, 12_000), (100, 25_000)] {
            let mut budget = Budget::default();
            let is_active = |time: &u32| time % 40_000 >= pause_ms;
            let tries = (0..120_000).step_by(every_ms).filter(is_active);
            let mut written = vec![];
            for time in tries {
                if budget.take(time.into()) {
                    written.push(time);
                } else {
                    let mut later = Budget { busy_until_ms: budget.busy_until_ms };
                    assert!(later.take((time + INTERVAL_MS).into()), "at {time} ms");
                }
            }
            assert!(written.len() > 100, "every {every_ms} ms");
            assert!(written.windows(91).all(|it| it[90] - it[0] > 30_000), "every {every_ms} ms");
        }
    }

    #[test]
    fn writes_that_wait_keep_the_last_state_of_the_old_entry_and_of_the_newest() {
        use Write::{Push, Replace};
        let mut waiting = Vec::new();
        for (kind, fragment) in
            [(Replace, "a1"), (Replace, "a2"), (Push, "b"), (Push, "c1"), (Replace, "c2")]
        {
            enqueue(&mut waiting, kind, fragment);
        }
        assert_eq!(waiting, [(Replace, "a2".to_owned()), (Push, "c2".to_owned())]);
    }
}
