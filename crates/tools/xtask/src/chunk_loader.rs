//! The chunks of the page's program: their files, and the script that loads them.
//!
//! A chunk shares memory and function table with the program, and its name has a hash of its
//! content, so that it never meets another program. Only `cargo xtask build` asks for chunks:
//! without the feature `chunks` the same sources are one program, and nothing depends on the
//! splitter.
//!
//! Each protocol is a chunk of its own, so that a reader loads only what is opened. What writes
//! links is none, because the address has to follow the first change of a run.

use crate::page_files::WasmProgramFiles;
use crate::paths;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};

/// What wasm-bindgen writes before and after the name of the module from which the program imports
/// its loaders, once for each of them.
const IMPORT: [&str; 2] = ["import * as ", " from \"chunks.js\""];
/// What wasm-bindgen's script exports, and the only start that the page needs: with a program that
/// is compiled already. The ways to fetch one are then left out.
const EXPORTS: &str = "export { initSync, __wbg_init as default };";
const START: &str = "async function startCompiled({ module_or_path: module }) { \
    __wbg_finalize_init(await WebAssembly.instantiate(module, __wbg_get_imports()), module); } \
    export { startCompiled as default };";
/// The place in `web/chunks.js` for the names.
const NO_FILES: &str = "const FILES = [], CHUNK_FILES = {};";

/// The files into which a program was split.
pub(crate) fn in_folder(folder: &Path) -> Result<Vec<PathBuf>> {
    let list = fs::read_to_string(folder.join("chunks.txt"))?;
    let files = list.lines().flat_map(|line| line.split(' ').skip(1));
    let mut files: Vec<PathBuf> = files.map(|name| folder.join(format!("{name}.wasm"))).collect();
    files.sort();
    files.dedup();
    Ok(files)
}

/// The name of a chunk's file in the page: `split_raft.wasm` becomes `raft.wasm`.
pub(crate) fn file_name(file: &Path) -> String {
    let name = file.file_name().map(|name| name.to_string_lossy()).unwrap_or_default();
    name.trim_start_matches("split_").to_owned()
}

/// Puts `web/chunks.js` into the script of the program in `folder`, where it imports its loaders.
pub(crate) fn add_loader(folder: &Path, files: &WasmProgramFiles) -> Result<()> {
    let loader = fs::read_to_string(paths::in_repo("web/chunks.js"))?;
    let list = fs::read_to_string(folder.join("chunks.txt"))?;
    let script = fs::read_to_string(&files.script)?;
    ensure!(script.contains(EXPORTS), "the script has other exports than {EXPORTS}");
    let script = script.replace(EXPORTS, START);
    fs::write(&files.script, with_loader(&script, &loader, &list)?)?;
    Ok(())
}

fn with_loader(script: &str, loader: &str, list: &str) -> Result<String> {
    // Most files belong to several chunks, and their names get long hashes: each stands once.
    let (mut files, mut entries) = (Vec::new(), String::new());
    for line in list.lines() {
        let (chunk, names) = line.split_once(' ').context("a chunk has no files")?;
        let mut places = Vec::new();
        for name in names.split(' ') {
            let file = format!("./{}.wasm", file_name(Path::new(name)));
            places.push(files.iter().position(|known| *known == file).unwrap_or(files.len()));
            if places.last() == Some(&files.len()) {
                files.push(file);
            }
        }
        entries.push_str(&format!("{chunk}: {places:?},"));
    }
    let (before, after) = loader.split_once(NO_FILES).context("web/chunks.js has no place")?;
    let loader = format!("{before}const FILES = {files:?}, CHUNK_FILES = {{{entries}}};{after}");
    let (mut joined, mut imports) = (String::new(), String::new());
    for line in script.lines() {
        let name = line.strip_prefix(IMPORT[0]).and_then(|line| line.split_once(IMPORT[1]));
        match name {
            Some((name, _)) => imports.push_str(&format!("const {name} = chunkLoaders;\n")),
            None => joined.extend([line, "\n"]),
        }
    }
    ensure!(!imports.is_empty(), "the script imports no chunks");
    Ok([&loader, "\n", &imports, &joined].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loader_takes_the_place_of_the_import() {
        let script = "import * as a from \"b.js\"\nimport * as c from \"chunks.js\"\nuse(a, c);\n";
        let loader = [NO_FILES, "\nconst chunkLoaders = f(CHUNK_FILES);"].concat();
        let list = "paxos shared split_paxos\necho shared\n";
        let joined = with_loader(script, &loader, list).unwrap();
        let expected = "const FILES = [\"./shared.wasm\", \"./paxos.wasm\"], \
            CHUNK_FILES = {paxos: [0, 1],echo: [0],};\n\
            const chunkLoaders = f(CHUNK_FILES);\nconst c = chunkLoaders;\n\
            import * as a from \"b.js\"\nuse(a, c);\n";
        assert_eq!(joined, expected);
    }
}
