//! The page of Faultline. It shows what the lab returns and sends commands to it. It knows no
//! protocol.

mod address_bar;
mod run_page;
mod branch_lanes;
mod browser_storage;
mod chunk;
mod concepts;
mod stroke_effect;
mod dialog;
mod draw;
mod early_keys;
mod commands_at_end;
mod local_files;
mod first_paint;
mod frame_loop;
mod full_screen;
mod geometry;
mod glossary;
mod group_bands;
mod handover;
mod header;
mod host_messages;
mod host_page;
mod icons;
mod keyboard_shortcuts;
mod lab;
mod ring_layout;
mod live_region;
mod scenario_files;
mod scenario_loading;
mod shared_widgets;
mod page_url;
mod mount_page;
mod panel;
mod partition_line_geometry;
mod pointer_place;
mod playback_controls;
mod side_panels;
mod sort;
mod stage;
mod story_drafts;
mod open_from_address;
mod swarm;
mod theme;
mod timeline;
mod view_options;
mod user_actions;
mod viewport_observer;
mod words;

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::spawn_local;

#[wasm_bindgen]
extern "C" {
    /// The error screen of `boot.js`.
    #[wasm_bindgen(catch, js_name = faultlinePanic)]
    fn show_panic(message: &str) -> Result<(), JsValue>;
}

fn main() {
    std::panic::set_hook(Box::new(|panic| {
        // If the error screen is missing, there is no other way to report the panic.
        let _ = show_panic(&panic.to_string());
    }));
    spawn_local(open_from_address::open_initial_scenario());
}
