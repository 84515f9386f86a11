//! Keyboard shortcuts.

use crate::actions::early_keys::EarlyKeys;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::browser::full_screen::is_full_screen;
use faultline_session::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, MouseEvent};

/// All shortcuts, with the ids of their descriptions. Keys after ` / ` are alternatives.
pub(crate) const SHORTCUTS: [(&str, &str); 21] = [
    ("N / Shift N", "page-key-story"),
    ("PgDn / PgUp", "page-key-clicker"),
    ("Space / K", "page-key-play"),
    ("→ / L", "page-key-step"),
    ("← / J", "page-key-back"),
    ("Shift L", "page-key-next"),
    ("Shift J", "page-key-previous"),
    ("Home", "page-key-start"),
    ("End", "page-key-end"),
    (", / .", "page-key-speed"),
    ("← / → / ↑ / ↓", "page-key-arrows"),
    ("+ / - / 0", "page-key-zoom"),
    ("Shift ← → ↑ ↓", "page-key-move"),
    ("Delete", "page-key-put-back"),
    ("M", "page-key-actions"),
    ("W", "page-key-why"),
    ("Ctrl K", "page-key-find"),
    ("Ctrl Z", "page-key-undo"),
    ("Ctrl Shift Z", "page-key-redo"),
    ("Esc", "page-key-escape"),
    ("?", "page-key-help"),
];

/// Moves the focus to an element, if there is one and it can have the focus.
pub(crate) fn focus(element: Option<Element>) {
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // Without the focus the element can still be used.
        let _ = element.focus();
    }
}

/// After a click with a pointer on a tool or a playback button, gives the focus back to the page:
/// the next Space plays, and does not press the button again. After one on a node of a figure, it
/// goes to the host, because Space in a frame never scrolls the text around it.
pub(crate) fn release_focus(event: &MouseEvent) {
    const BUTTONS: &str = ".tools button, .steps button, .as-figure .node-button";
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let button = target.and_then(|it| it.closest(BUTTONS).ok()?);
    // A key that presses a button is no click of a pointer.
    let clicked = button.filter(|_| event.detail() > 0);
    let Some(button) = clicked.and_then(|it| it.dyn_into::<HtmlElement>().ok()) else { return };
    // If this fails, Space presses the button.
    let _ = button.blur();
    if button.class_list().contains("node-button")
        && !is_full_screen()
        && let Ok(Some(host)) = gloo::utils::window().parent()
    {
        // Where the browser refuses, the other keys still scroll the host.
        let _ = host.focus();
    }
}

/// Closes the open drop-down list unless a click is within it. `None` if nothing was closed.
pub(crate) fn close_drop_down(click: Option<&MouseEvent>) -> Option<Element> {
    let list = gloo::utils::document().query_selector(".drop-down[open]").ok()??;
    let target = click.and_then(|click| click.target());
    if list.contains(target.as_ref().and_then(JsCast::dyn_ref)) {
        return None;
    }
    list.remove_attribute("open").ok()?;
    Some(list)
}

/// Closes the drop-down list around a pressed item. After a key, its button gets the focus back.
pub(crate) fn close_drop_down_around(click: &MouseEvent) {
    let item = click.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(list) = item.and_then(|item| item.closest(".drop-down").ok()?) else { return };
    // Fails for no name.
    let _ = list.remove_attribute("open");
    if click.detail() == 0 {
        focus(list.first_element_child());
    }
}

/// Whether the target of a key is an element that a selector names, or within one.
fn is_within(event: &KeyboardEvent, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).is_ok_and(|it| it.is_some()))
}

/// The focus does not say whether a dialog is open: it can be on nothing behind an open one.
fn is_dialog_open() -> bool {
    gloo::utils::document().query_selector("dialog[open]").is_ok_and(|it| it.is_some())
}

/// Whether a key goes to a dialog or a text field. If the field is in a shadow root, the target of
/// the event is only the element around that.
fn is_typing(event: &KeyboardEvent) -> bool {
    const FIELDS: &str = "textarea, [contenteditable], \
        input:not([type=checkbox], [type=file], [type=radio], [type=range])";
    let origin = event.composed_path().get(0).dyn_into::<Element>();
    let is_field = origin.is_ok_and(|origin| matches!(origin.closest(FIELDS), Ok(Some(_))));
    is_dialog_open() || is_field && !is_within(event, "dialog")
}

/// Whether a slider that has the focus takes this key.
pub(crate) fn moves_slider(event: &KeyboardEvent) -> bool {
    ["Arrow", "Page", "Home", "End"].iter().any(|start| event.key().starts_with(start))
}

/// Whether the focused control has a use for a key without Ctrl. A list jumps to a typed letter.
fn is_for_control(event: &KeyboardEvent) -> bool {
    is_within(event, "select")
        || moves_slider(event) && is_within(event, "[type=radio], [type=range]")
}

/// Whether a key without Ctrl is meant for the run. In the text around it, keys keep their usual
/// meaning.
pub(crate) fn is_for_run(event: &KeyboardEvent) -> bool {
    let is_in_text = is_within(event, "body:has(.document)")
        && !is_within(event, ".stage-area, .tools-area, .playback-controls, .story");
    !(is_typing(event) || is_for_control(event) || event.alt_key() || is_in_text)
}

/// The action for a key, if it has one where the focus is now.
///
/// While the user types text or a dialog is open, keys keep their usual meaning. `shortcuts` is
/// whether single keys are shortcuts.
pub(crate) fn action_for_key(
    event: &KeyboardEvent,
    shortcuts: bool,
    early_keys: &EarlyKeys,
) -> Option<UserAction> {
    let key = event.key();
    // The browser would close the dialog too, but tell the page only after further keys.
    if key == "Escape" && (is_dialog_open() || early_keys.is_awaiting()) {
        return Some(UserAction::ShowDialog(None));
    }
    if key == "Escape"
        && let Some(list) = close_drop_down(None)
    {
        focus(list.first_element_child());
        return Some(UserAction::Redraw);
    }
    if is_typing(event) {
        return None;
    }
    if event.ctrl_key() || event.meta_key() {
        return match (key.to_ascii_lowercase().as_str(), event.shift_key()) {
            ("k", false) => Some(UserAction::ShowDialog(Some(Dialog::CommandPalette))),
            ("z", false) => Some(UserAction::Do(Command::Undo)),
            ("z", true) | ("y", false) => Some(UserAction::Do(Command::Redo)),
            _ => None,
        };
    }
    // Without a story these keys scroll a panel that has the focus.
    let scrolls =
        || is_within(event, ".page:not([data-guide~=story]) :is(.tab-panel, .lower-view)");
    match key.as_str() {
        _ if is_for_control(event) => return None,
        "PageDown" | "PageUp" if !scrolls() => return Some(UserAction::TurnPage(key != "PageUp")),
        "Escape" => return Some(UserAction::Escape),
        _ if !is_for_run(event) => return None,
        _ => {}
    }
    match (key.as_str(), event.shift_key()) {
        ("Home", false) => return Some(UserAction::Do(Command::Start)),
        ("End", false) => return Some(UserAction::Do(Command::End)),
        _ => {}
    }
    if !shortcuts {
        return None;
    }
    // Space presses the focused button, and both it and the arrow keys scroll a focused list.
    let is_in_list = is_within(event, "[tabindex]:not([role=slider], .question, .panel-head > *)");
    let takes_space = is_in_list || is_within(event, "button, summary, input:not([type=range])");
    let takes_arrows = is_in_list || event.default_prevented();
    match (key.to_ascii_lowercase().as_str(), event.shift_key()) {
        // A presenter does not look at where the focus is. Enter still presses a button.
        (" ", false) if !takes_space || is_full_screen() => Some(UserAction::PlayOrPause),
        ("arrowright", false) if !takes_arrows => Some(UserAction::Do(Command::StepForward)),
        ("arrowleft", false) if !takes_arrows => Some(UserAction::Do(Command::StepBack)),
        ("n", false) => Some(UserAction::TurnStory(true)),
        ("n", true) => Some(UserAction::TurnStory(false)),
        ("k", false) => Some(UserAction::PlayOrPause),
        ("l", false) => Some(UserAction::Do(Command::StepForward)),
        ("j", false) => Some(UserAction::Do(Command::StepBack)),
        ("l", true) => Some(UserAction::Do(Command::NextMark)),
        ("j", true) => Some(UserAction::Do(Command::PreviousMark)),
        (",", false) => Some(UserAction::ChangeSpeed(-1)),
        (".", false) => Some(UserAction::ChangeSpeed(1)),
        ("w", false) => Some(UserAction::ExplainCurrent),
        ("?", _) => Some(UserAction::ShowDialog(Some(Dialog::Help))),
        _ => None,
    }
}
