//! Compiles the texts of pictures, and the pseudocode of the protocols that have any.

use faultline_catalogue::{Catalogue, words, write_output};
use std::fs;
use std::path::{Path, PathBuf};

fn main() {
    words::compile("premise.txt", &["src/picture/premise.ftl"]);
    let protocols = Path::new("../../protocols");
    let mut texts = vec![PathBuf::from("src/picture/sequence/en.ftl")];
    let (mut ids, mut lines) = (Vec::new(), Vec::new());
    for entry in Catalogue::for_build_script(protocols).selected() {
        let folder = protocols.join("src").join(&entry.id).join("presentation");
        // Cargo cannot watch a missing file.
        words::rerun_if_changed(&folder);
        let file = folder.join("algorithm.toml");
        let Ok(text) = fs::read_to_string(&file) else { continue };
        let table: toml::Table =
            toml::from_str(&text).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        lines.push(serde_json::to_string(&table).expect("a table of TOML can be written as JSON"));
        ids.push(entry.id.clone());
        texts.push(folder.join("algorithm.ftl"));
    }
    words::compile("why.txt", &texts);
    write_output("with_algorithm.txt", &ids.join("\n"));
    write_output("algorithms.txt", &lines.join("\n"));
}
