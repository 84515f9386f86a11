//! Whether the page is scrolled into view. If it is not, it does no work.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};
use yew::Callback;

/// Observes the page until it is dropped.
pub(crate) struct ViewportObserver {
    observer: IntersectionObserver,
    _on_change: Closure<dyn FnMut(js_sys::Array)>,
}

impl ViewportObserver {
    /// Calls `on_change` when the page scrolls into view or out of it; `None` if the browser does
    /// not support that.
    ///
    /// Browsers draw no frames for hidden tabs, but they may draw all frames of an embedded page
    /// that is scrolled out of view.
    pub(crate) fn watch(on_change: Callback<bool>) -> Option<Self> {
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let latest: IntersectionObserverEntry = entries.pop().unchecked_into();
            on_change.emit(latest.is_intersecting());
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&gloo::utils::document_element());
        Some(Self { observer, _on_change: callback })
    }
}

impl Drop for ViewportObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
