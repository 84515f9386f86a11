//! The keys of the menu, and those that zoom, pan, and move the node that has the focus.

use super::zoom::ZOOM_STEP;
use super::{Handling, HandlingProps, closest, lit_names};
use crate::actions::keyboard_shortcuts::is_for_run;
use crate::actions::user_actions::UserAction;
use crate::browser::browser_storage::shortcuts_enabled;
use crate::diagram::geometry::Point;
use crate::stage::arrow_keys::direction_of;
use web_sys::KeyboardEvent;

/// How far a key moves a node, and how far it pans, in pixels.
const MOVE_PX: f32 = 16.0;
const PAN_PX: f32 = 60.0;

impl Handling {
    /// Carries a key out. Returns whether the view has changed.
    pub(super) fn key(&mut self, props: &HandlingProps, event: &KeyboardEvent) -> bool {
        self.menu.follows_keys = true;
        // A text field keeps all other keys to itself.
        if event.key() == "Escape" && closest(event, ".actions input").is_some() {
            event.stop_propagation();
            props.stage.send.emit(UserAction::CloseMenu);
        }
        if event.ctrl_key() || event.meta_key() || !is_for_run(event) {
            return false;
        }
        let asks_for_menu = match (event.key().as_str(), event.shift_key()) {
            ("ContextMenu", _) | ("F10", true) => true,
            ("m" | "M", false) => shortcuts_enabled(),
            _ => false,
        };
        if asks_for_menu {
            if !self.open_menu_at(props, event) && props.stage.selection.is_some() {
                event.prevent_default();
                props.stage.send.emit(UserAction::Select(props.stage.selection));
            }
            self.menu.focus_first();
        } else if self.menu.move_focus(event) {
            event.prevent_default();
            event.stop_propagation();
        } else if move_or_zoom(props, event) {
            event.prevent_default();
        }
        false
    }
}

/// Returns whether the key was used. The view follows when the picture is drawn.
fn move_or_zoom(props: &HandlingProps, event: &KeyboardEvent) -> bool {
    let (key, node) = (event.key(), lit_names::node_of(event));
    let direction = direction_of(&key).filter(|_| event.shift_key());
    let is_on_slider = closest(event, "[role=slider]").is_some();
    match (key.as_str(), direction, node) {
        (_, Some(direction), Some(node)) => {
            let Some(outline) = props.outline(node) else { return false };
            props.place_node(node, outline.centre() + direction * MOVE_PX);
            props.bring_in_sight(node);
        }
        ("Delete" | "Backspace", _, Some(node)) => {
            props.stage.lab.put_node_back(node);
            props.stage.send.emit(UserAction::Redraw);
        }
        (_, Some(direction), None) if props.viewport().zoom > 1.0 && !is_on_slider => {
            props.change_viewport(1.0, direction * PAN_PX, Point::default());
        }
        ("+" | "=", ..) if shortcuts_enabled() => _ = props.zoom_by(ZOOM_STEP),
        ("-", ..) if shortcuts_enabled() => _ = props.zoom_by(1.0 / ZOOM_STEP),
        ("0", ..) if shortcuts_enabled() => _ = props.zoom_by(0.0),
        _ => return false,
    }
    true
}
