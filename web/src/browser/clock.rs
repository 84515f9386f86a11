//! The browser's clock, and waiting for its next frame or task.

use js_sys::Promise;
use wasm_bindgen_futures::JsFuture;

/// A page in a background tab gets no frames. It continues after this many milliseconds.
const FRAME_TIMEOUT_MS: i32 = 120;
/// What has failed is tried again after this many milliseconds, and then less and less often.
const RETRY_MS: i32 = 3_000;
const RETRY_MS_MAX: i32 = 60_000;

/// The browser's clock, in milliseconds since the page was opened.
pub(crate) fn now_ms() -> f64 {
    gloo::utils::window().performance().map_or(0.0, |clock| clock.now())
}

/// Waits for the next frame, but not longer than [`FRAME_TIMEOUT_MS`].
pub(crate) async fn next_frame() {
    wait(|window, resolve| {
        // Neither call fails, because `resolve` is a function. The promise keeps the first answer.
        let _ = window.request_animation_frame(resolve);
        let _ =
            window.set_timeout_with_callback_and_timeout_and_arguments_0(resolve, FRAME_TIMEOUT_MS);
    })
    .await;
}

/// Lets the browser finish its current task and paint.
pub(crate) async fn end_of_task() {
    sleep(0).await;
}

/// Waits for this many milliseconds.
pub(crate) async fn sleep(ms: i32) {
    wait(|window, resolve| {
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(resolve, ms);
    })
    .await;
}

/// Repeats an attempt, with pauses, until it gives `true`.
pub(crate) async fn repeat_until_done(attempt: impl AsyncFn() -> bool) {
    let mut wait_ms = RETRY_MS;
    while !attempt().await {
        sleep(wait_ms).await;
        wait_ms = RETRY_MS_MAX.min(2 * wait_ms);
    }
}

/// Waits until the browser calls the function that is passed to `request`.
async fn wait(request: impl Fn(&web_sys::Window, &js_sys::Function)) {
    let promise = Promise::new(&mut |resolve, _| request(&gloo::utils::window(), &resolve));
    // The promise is never rejected.
    let _ = JsFuture::from(promise).await;
}
