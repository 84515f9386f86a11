//! Makes a compiled program loadable by JavaScript: `faultline-bindgen PROGRAM.wasm FOLDER NAME`
//! writes `NAME.js` and `NAME_bg.wasm` into the folder.
//!
//! With `--chunks` behind them, the functions marked as `wasm_split` become chunks of the program
//! first: `split_CHUNK.wasm` for each, `chunk_NUMBER.wasm` for what several of them need, and
//! `chunks.txt`, which says which files a chunk consists of.
//!
//! It is wasm-bindgen itself, used as a library: a quarter of the crates that its command line
//! needs, and its version cannot differ from the one that the program was compiled with.

mod grouping;
mod merge;

use anyhow::{Context, Result, anyhow, bail, ensure};
use grouping::Piece;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::mem::take;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use wasm_bindgen_cli_support::Bindgen;
use wasmparser::{Parser, Payload};

fn main() -> ExitCode {
    match run(std::env::args().skip(1).collect()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: Vec<String>) -> Result<()> {
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let mut bindgen = Bindgen::new();
    let (program, folder, name) = match arguments[..] {
        [program, folder, name] => (PathBuf::from(program), folder, name),
        [program, folder, name, "--chunks"] => {
            // The chunks import the memory, the function table and the stack pointer.
            bindgen.keep_lld_exports(true);
            (split(Path::new(program), Path::new(folder))?, folder, name)
        }
        _ => bail!("the arguments are PROGRAM.wasm FOLDER NAME, and perhaps --chunks"),
    };
    bindgen.input_path(program).out_name(name).web(true)?.typescript(false).generate(folder)
}

/// Splits a program into chunks; returns what remains of it.
fn split(program: &Path, folder: &Path) -> Result<PathBuf> {
    if folder.exists() {
        // The chunk of a protocol that was removed would stay.
        fs::remove_dir_all(folder)?;
    }
    fs::create_dir_all(folder)?;
    let bytes = fs::read(program).with_context(|| program.display().to_string())?;
    let rest = folder.join("unbound.wasm");
    let mut options = wasm_split_cli_support::Options::new(&bytes);
    options.output_dir = folder;
    options.main_out_path = &rest;
    // The page has a loader of its own: this is only the name under which the program imports it.
    options.link_name = "chunks.js";
    let split = wasm_split_cli_support::transform(options).map_err(|error| anyhow!("{error:#}"))?;
    share(folder, &split.prefetch_map.into_iter().collect())?;
    Ok(rest)
}

/// Merges the pieces that several chunks need into fewer files. Lists in `chunks.txt` the files of
/// each chunk: a line has the name of the chunk, then theirs.
fn share(folder: &Path, pieces_of_chunks: &BTreeMap<String, Vec<String>>) -> Result<()> {
    let chunks: Vec<&str> = pieces_of_chunks.keys().map(String::as_str).collect();
    for chunk in grouping::COMMON_VISITS.concat() {
        ensure!(chunks.contains(&chunk), "a common visit has the unknown chunk {chunk}");
    }
    let path = |name: &str| folder.join(name).with_extension("wasm");
    let mut needed_by: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (chunk, names) in pieces_of_chunks {
        for name in names.iter().filter(|name| name.starts_with("chunk_")) {
            needed_by.entry(name).or_default().push(chunk);
        }
    }
    let (mut names, mut modules, mut pieces) = (Vec::new(), Vec::new(), Vec::new());
    for (name, chunks) in needed_by {
        let module = fs::read(path(name))?;
        fs::remove_file(path(name))?;
        pieces.push(Piece { bytes: content_bytes(&module)?, chunks });
        names.push(name);
        modules.push(module);
    }
    let mut file_of_piece = BTreeMap::new();
    for (number, places) in grouping::files(&pieces, &chunks).into_iter().enumerate() {
        let file = format!("chunk_{number}");
        let parts: Vec<Vec<u8>> = places.iter().map(|it| take(&mut modules[*it])).collect();
        fs::write(path(&file), merge::merge(&parts)?)?;
        file_of_piece.extend(places.iter().map(|it| (names[*it], file.clone())));
    }
    let line = |(chunk, names): (&String, &Vec<String>)| {
        let file = |name: &String| file_of_piece.get(name.as_str()).unwrap_or(name).clone();
        let files: BTreeSet<String> = names.iter().map(file).collect();
        files.into_iter().fold(chunk.clone(), |line, file| line + " " + &file) + "\n"
    };
    fs::write(folder.join("chunks.txt"), pieces_of_chunks.iter().map(line).collect::<String>())?;
    Ok(())
}

/// The bytes of a module's code and data, without its names.
fn content_bytes(module: &[u8]) -> Result<usize> {
    let mut bytes = 0;
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::CodeSectionEntry(body) => bytes += body.as_bytes().len(),
            Payload::DataSection(section) => {
                for segment in section {
                    bytes += segment?.data.len();
                }
            }
            _ => {}
        }
    }
    Ok(bytes)
}
