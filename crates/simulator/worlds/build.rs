//! Writes a function for each protocol of the catalogue.

use faultline_catalogue::{Catalogue, Entry};
use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets it"));
    let catalogue = Catalogue::for_build_script(&here.join("../../protocols"));
    // A small function would be inlined, and so compiled by the crate that calls it.
    let function = |Entry { id, .. }: &Entry| {
        format!(
            "/// The [`WorldFactory`] of `{id}`.\n\
             #[inline(never)]\n\
             pub fn {id}(start: WorldConfig<'_>) -> Result<NewWorld, &'static str> {{\n\
             new_world::<faultline_protocols::{id}::ThisProtocol>(start)\n}}\n"
        )
    };
    let source: String = catalogue.selected().map(function).collect();
    fs::write(out.join("factories.rs"), source).expect("cargo has made the output folder");
    let explorer = |Entry { id, .. }: &Entry| {
        format!("Explorer::of::<faultline_protocols::{id}::ThisProtocol>(),\n")
    };
    let source = format!("&[\n{}]\n", catalogue.selected().map(explorer).collect::<String>());
    fs::write(out.join("explorers.rs"), source).expect("cargo has made the output folder");
}
