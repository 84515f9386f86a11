//! `cargo xtask new-protocol`: copies the smallest protocol under another name and adds its entry
//! to the catalogue. `cargo xtask catalogue`: declares the modules of the catalogue's entries.

use crate::{build_fingerprint, paths, shell};
use anyhow::{Context, Result, bail, ensure};
use faultline_catalogue::{CATALOGUE_FILE, Catalogue, MODULES_FILE};
use std::fs;
use std::path::{Path, PathBuf};

/// The folder of the crate that has the catalogue.
pub(crate) const PROTOCOLS_CRATE: &str = "crates/protocols";
const PROTOCOLS_DIR: &str = "crates/protocols/src";

/// Names that are taken: Rust's keywords, and crates that every crate can use.
const RESERVED_NAMES: [&str; 54] = [
    "abstract", "alloc", "as", "async", "await", "become", "box", "break", "const", "continue",
    "core", "crate", "do", "dyn", "else", "enum", "extern", "false", "final", "fn", "for", "gen",
    "if", "impl", "in", "let", "loop", "macro", "match", "mod", "move", "mut", "override", "priv",
    "pub", "ref", "return", "self", "static", "std", "struct", "super", "test", "trait", "true",
    "try", "type", "typeof", "unsafe", "unsized", "use", "virtual", "where", "while",
];

/// The names of a protocol: `two_phase` (its folder, module and id in links) and `TwoPhase`.
struct ProtocolName {
    id: String,
    type_name: String,
}

/// A file to write, and its contents.
pub(crate) type PlannedFile = (PathBuf, String);

/// Copies `echo` as `id` and adds it to the catalogue. The first test run writes its golden log.
pub(crate) fn create(id: &str) -> Result<()> {
    // Everything is prepared before the first file is written, so a failure changes nothing.
    for (path, text) in plan_files(paths::root(), id)? {
        // Golden logs are written by the tests.
        if path.extension().is_none_or(|extension| extension != "log") {
            fs::create_dir_all(path.parent().context("a file has a folder")?)?;
            fs::write(path, text)?;
        }
    }
    shell::run(shell::command("cargo").args(["fmt", "--all"]))?;
    println!("{PROTOCOLS_DIR}/{id}/ is a copy of echo: begin with message.rs.");
    println!("`FAULTLINE_UPDATE=1 cargo xtask test --protocol {id}` writes its goldens.");
    Ok(())
}

/// Makes the modules of the crate `protocols` those of the catalogue.
pub(crate) fn declare_modules() -> Result<()> {
    let folder = paths::in_repo(PROTOCOLS_CRATE);
    let (path, text) = plan_modules(&folder, &Catalogue::read(&folder)?)?;
    // Writing the same text would make cargo build everything again.
    if fs::read_to_string(&path)? != text {
        fs::write(&path, text)?;
    }
    println!("{} declares the protocols of {CATALOGUE_FILE}.", paths::relative_path(&path));
    Ok(())
}

fn plan_modules(folder: &Path, catalogue: &Catalogue) -> Result<PlannedFile> {
    let path = folder.join(MODULES_FILE);
    let text = catalogue.declare_modules(&read(&path)?)?;
    Ok((path, text))
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("{} is missing", paths::relative_path(path)))
}

/// All files of a new protocol in the checkout at `root`: those of its folder, with the logs that
/// its scenarios will produce, the catalogue, and the file that declares the modules.
pub(crate) fn plan_files(root: &Path, id: &str) -> Result<Vec<PlannedFile>> {
    let name = ProtocolName::of(id)?;
    let protocols = root.join(PROTOCOLS_DIR);
    let folder = protocols.join(&name.id);
    for taken in [folder.clone(), protocols.join(format!("{}.rs", name.id))] {
        ensure!(!taken.exists(), "{} exists already", paths::relative_path(&taken));
    }
    let echo = protocols.join("echo");
    let mut written = Vec::new();
    for file in build_fingerprint::files_under(&echo)? {
        let text = fs::read_to_string(&file)?;
        if has_word(&text, &name.type_name) {
            bail!(
                "{} is a name in the protocol that is copied: choose another one",
                name.type_name
            );
        }
        written.push((folder.join(file.strip_prefix(&echo)?), rename_echo(&text, &name)));
    }
    let package = root.join(PROTOCOLS_CRATE);
    let path = package.join(CATALOGUE_FILE);
    let catalogue = format!("{}\n\n[[protocol]]\nid = \"{id}\"\n", read(&path)?.trim_end());
    written.push(plan_modules(&package, &Catalogue::parse(&catalogue)?)?);
    written.push((path, catalogue));
    Ok(written)
}

impl ProtocolName {
    fn of(id: &str) -> Result<Self> {
        if !faultline_catalogue::is_id(id) {
            bail!("a protocol's name consists of lower-case words, such as two_phase, not {id:?}");
        }
        if RESERVED_NAMES.contains(&id) {
            bail!("{id} has a meaning in Rust: choose another name, such as {id}_protocol");
        }
        let capital = |part: &str| part[..1].to_ascii_uppercase() + &part[1..];
        Ok(Self { id: id.to_owned(), type_name: id.split('_').map(capital).collect() })
    }
}

fn is_ident_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Whether a text contains this word as a whole.
fn has_word(text: &str, word: &str) -> bool {
    text.split(|c| !is_ident_char(c)).any(|found| found == word)
}

/// Replaces the protocol's type, and its id in quotes, in its script and at the start of message
/// ids. Names such as `Echoed`, and the title of a source, stay: the author of the new protocol
/// replaces them.
fn rename_echo(text: &str, name: &ProtocolName) -> String {
    let text = text
        .replace("\"echo\"", &format!("\"{}\"", name.id))
        .replace("\"\"\"\necho ", &format!("\"\"\"\n{} ", name.id))
        .replace("crate::echo::", &format!("crate::{}::", name.id))
        .replace("echo-", &format!("{}-", name.id));
    let mut result = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some(start) = rest.find("Echo") {
        let (before, found) = rest.split_at(start);
        let (word, after) = found.split_at("Echo".len());
        let stays = after.starts_with(is_ident_char) || before.ends_with('"');
        result.push_str(before);
        result.push_str(if stays { word } else { &name.type_name });
        rest = after;
    }
    result + rest
}

/// Gives the example of the guide, `ping`, the name `id`.
pub(crate) fn rename_example(code: &str, id: &str) -> Result<String> {
    let name = ProtocolName::of(id)?;
    let code = code.replace("\"ping\"", &format!("\"{id}\"")).replace("ping-", &format!("{id}-"));
    Ok(code.replace("Ping", &name.type_name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_makes_a_type() {
        assert_eq!(ProtocolName::of("two_phase").expect("a good name").type_name, "TwoPhase");
        for bad in ["", "Two", "a__b", "_a", "2pc", "../x", "a-b"] {
            assert!(ProtocolName::of(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_name_that_would_not_compile_is_refused() {
        for bad in ["async", "self", "type", "gen", "alloc", "core", "test"] {
            assert!(plan_files(paths::root(), bad).is_err(), "{bad}");
        }
        // Types of the copy, of the prelude, of the kernel; a folder that exists.
        for bad in ["node", "message", "option", "some", "cx", "protocol", "shared", "raft"] {
            assert!(plan_files(paths::root(), bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_new_protocol_is_one_folder_and_one_entry() {
        let root = paths::root();
        let folder = root.join("crates/protocols/src/two_phase");
        let (inside, outside): (Vec<PlannedFile>, Vec<PlannedFile>) = plan_files(root, "two_phase")
            .expect("a good name")
            .into_iter()
            .partition(|(path, _)| path.starts_with(&folder));
        let has = |name: &str| inside.iter().any(|(path, _)| path.ends_with(name));
        assert!(
            has("mod.rs") && has("protocol_info.rs") && has("en.ftl") && has("there-and-back.toml")
        );
        assert!(inside.iter().any(|(_, text)| text.contains("Postel, \\\"Echo protocol")));
        let added = |(path, after): &PlannedFile| {
            let before = fs::read_to_string(path).expect("it is there");
            let mut before = before.lines().peekable();
            let new: Vec<_> = after.lines().filter(|it| before.next_if_eq(it).is_none()).collect();
            assert_eq!(before.next(), None, "every line stays");
            new.join("\n")
        };
        assert_eq!(
            outside.iter().map(added).collect::<Vec<_>>(),
            [
                "#[cfg(not(left_out = \"two_phase\"))]\npub mod two_phase;",
                "\n[[protocol]]\nid = \"two_phase\""
            ]
        );
    }

    #[test]
    fn only_the_name_of_the_protocol_changes() {
        let name = ProtocolName::of("two_phase").expect("a good name");
        let before = "impl P for Echo { Echoed } id: \"echo\" echo-title = Echo, the echo server";
        let after = "impl P for TwoPhase { Echoed } id: \"two_phase\" \
            two_phase-title = TwoPhase, the echo server";
        assert_eq!(rename_echo(before, &name), after);
    }
}
