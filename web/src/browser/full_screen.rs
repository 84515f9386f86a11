//! The page on the whole screen. `main.css` magnifies it there, for a lecture hall.

/// Fills the screen with the page until the user presses Escape. Browsers may forbid it, in frames
/// above all: then the page stays as it is.
pub(crate) fn fill_screen() {
    let _ = gloo::utils::document_element().request_fullscreen();
}
