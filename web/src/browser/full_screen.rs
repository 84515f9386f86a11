//! The page on the whole screen. A run is a figure there, and `main.css` magnifies all else.

/// Whether the page fills the screen.
pub(crate) fn is_full_screen() -> bool {
    gloo::utils::document().fullscreen_element().is_some()
}

/// Fills the screen with the page, or ends that. Browsers may forbid it, in frames above all: then
/// the page stays as it is.
pub(crate) fn toggle_full_screen() {
    if is_full_screen() {
        gloo::utils::document().exit_fullscreen();
    } else {
        let _ = gloo::utils::document_element().request_fullscreen();
    }
}
