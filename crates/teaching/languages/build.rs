//! Collects all English texts, and compiles the pack of each language in `texts/`.

#![allow(dead_code, unreachable_pub, reason = "it shares its modules with the library")]

#[path = "src/compile.rs"]
mod compile;
#[path = "build/english.rs"]
mod english;
#[path = "src/key.rs"]
mod key;
#[path = "src/message_format.rs"]
mod message_format;
#[path = "build/origins.rs"]
mod origins;
#[path = "src/pack_entries.rs"]
mod pack_entries;
#[path = "src/po.rs"]
mod po;
#[path = "src/po_parser.rs"]
mod po_parser;
#[path = "src/prose.rs"]
mod prose;
// Depending on that crate would compile the simulator a second time.
#[path = "../../lab/script/src/reading/prose.rs"]
mod script_prose;
#[path = "src/tag.rs"]
mod tag;

use faultline_catalogue::words;
use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets it"));
    let write = |name: &str, text: String| {
        fs::write(out.join(name), text).expect("cargo has made the output folder");
    };
    let english = english::collect(&here.join("../../.."));
    write("english.po", po::write("en", &english));
    let mut origins = origins::Origins::of(&english);
    words::rerun_if_changed(&here.join("texts"));
    for folder in english::paths_in(&here.join("texts")).iter().filter(|path| path.is_dir()) {
        let read = |file: PathBuf| {
            let text = fs::read_to_string(&file).expect("the folder lists it");
            let read = po::read(&text).unwrap_or_else(|error| panic!("{file:?}: {error}"));
            if english::stem(&file) == "metrics" {
                read.entries.iter().for_each(|entry| origins.add_composed(&entry.english));
            }
            read.entries
        };
        let entries: Vec<po::Entry> =
            english::files_in(folder, "po").into_iter().flat_map(read).collect();
        let tag = english::stem(folder);
        let pack = compile::pack(&tag, &entries, &english);
        write(&format!("{tag}.pack"), pack.unwrap_or_else(|error| panic!("{folder:?}: {error}")));
    }
    write("origins.json", origins.into_json());
}
