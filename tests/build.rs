//! Generates a list of all protocols as types, so that a test over all of them misses none, and
//! one of their worlds.

use faultline_catalogue::{Catalogue, Entry};
use std::path::PathBuf;
use std::{env, fs};
// They are dependencies only for their features, which cargo would report as unused.
use {serde as _, syn as _};

fn main() {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets it"));
    let catalogue = Catalogue::for_build_script(&here.join("../crates/protocols"));
    let visit =
        |entry: &Entry| format!("law::<faultline_protocols::{}::ThisProtocol>();\n", entry.id);
    let source = format!("{{\n{}}}\n", catalogue.selected().map(visit).collect::<String>());
    fs::write(out.join("protocols.rs"), source).expect("the output folder is writable");
    let pair = |Entry { id, .. }: &Entry| format!("({id:?}, faultline_worlds::{id}),\n");
    let source = format!("&[\n{}]\n", catalogue.selected().map(pair).collect::<String>());
    fs::write(out.join("worlds.rs"), source).expect("the output folder is writable");
}
