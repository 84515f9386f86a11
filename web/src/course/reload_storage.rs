//! The part of the tab's storage that takes a reader's answers across a reload.
//!
//! All frames in a tab share that storage, so each has keys of its own, and keeps them only if it
//! is reloaded. A host thus gets back only what it could already read in the same frame.

use crate::browser::browser_storage::tab_storage;
use crate::browser::{history, page_url};
use gloo::utils::{document, window};
use js_sys::{Object, Reflect};
use std::cell::LazyCell;
use wasm_bindgen::JsValue;

/// What the keys of all frames begin with.
pub(super) const FRAME_KEY: &str = "faultline-frame-";

thread_local! {
    /// Where the frame was when it opened. By the time that it is left, it may be detached.
    static FRAME: LazyCell<Frame> = const { LazyCell::new(Frame::open) };
}

struct Frame {
    host: String,
    /// Its index in each of the windows around it. A window does not list those in a shadow tree.
    position: Option<String>,
}

/// Finds out which frame this is, and drops what another one has left in its place.
pub(super) fn prepare() {
    key("");
}

pub(super) fn read(name: &str) -> Option<String> {
    tab_storage()?.get_item(&key(name)?).ok()?
}

/// `None` if the browser does not allow it.
pub(super) fn write(name: &str, text: &str) -> Option<()> {
    tab_storage()?.set_item(&key(name)?, text).ok()
}

/// Reads an entry, and removes it.
pub(super) fn take(name: &str) -> Option<String> {
    let text = read(name)?;
    tab_storage()?.remove_item(&key(name)?).ok().and(Some(text))
}

/// Whether this page was loaded by a reload.
pub(super) fn is_reload() -> bool {
    let kind = window().performance().and_then(|it| get(&get(&it, "navigation")?, "type"));
    kind.is_some_and(|kind| kind == 1)
}

fn key(name: &str) -> Option<String> {
    let start = if page_url::is_framed() { FRAME.with(|it| it.key())? } else { String::new() };
    Some(start + name)
}

impl Frame {
    fn open() -> Self {
        let origin = || get(&get(&window().location(), "ancestorOrigins")?, "0")?.as_string();
        let host = origin().unwrap_or_else(|| document().referrer());
        let frame = Self { host, position: position() };
        if !is_reload()
            && let Some((storage, start)) = tab_storage().zip(frame.key())
        {
            for name in storage.keys_after(&start) {
                // A storage that can be read allows this.
                let _ = storage.remove_item(&[&start, &*name].concat());
            }
        }
        frame
    }

    /// Without a position it is known by its entry in the history, until its host is reloaded.
    fn key(&self) -> Option<String> {
        let place = self.position.clone().or_else(|| Some(history::entry()?.0.to_string()))?;
        Some([FRAME_KEY, &place, " ", &self.host, "\n"].concat())
    }
}

/// See [`Frame::position`].
fn position() -> Option<String> {
    let (mut inner, mut position) = (window(), String::new());
    while let Some(outer) = inner.parent().ok()?.filter(|outer| !Object::is(outer, &inner)) {
        let is_inner = |index: &u32| {
            Reflect::get_u32(&outer, *index).is_ok_and(|frame| Object::is(&frame, &inner))
        };
        position += &format!("{}.", (0..outer.length()).find(is_inner)?);
        inner = outer;
    }
    Some(position)
}

fn get(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok()
}
