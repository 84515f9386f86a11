//! The files of the page around its programs: `index.html`, styles, icon and the starting script.
//!
//! `index.html` marks what belongs to it with `data-trunk`, and `Trunk.toml` says how the page
//! finds its program. Trunk reads the same two files, so `trunk serve` works as well.

use crate::{build_fingerprint, chunk_loader, paths, xz};
use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::path::{Path, PathBuf};

/// A program for the browser, and the script through which it is loaded.
pub(crate) struct WasmProgramFiles {
    pub(crate) script: PathBuf,
    pub(crate) program: PathBuf,
    /// What the program loads later.
    pub(crate) chunks: Vec<PathBuf>,
}

impl WasmProgramFiles {
    /// As wasm-bindgen names them, without chunks.
    pub(crate) fn of(folder: &Path, name: &str) -> Self {
        let [script, program] =
            [format!("{name}.js"), format!("{name}_bg.wasm")].map(|file| folder.join(file));
        Self { script, program, chunks: Vec::new() }
    }
}

/// The names of a program and its script in the folder of a page.
pub(crate) struct ProgramNames {
    pub(crate) script: String,
    pub(crate) program: String,
}

/// Writes the page around this program into `dist/`.
pub(crate) fn write(program: &WasmProgramFiles) -> Result<()> {
    let dist = paths::dist();
    make_empty(&dist)?;
    let names = add_program(&dist, program)?;
    let mut code = build_fingerprint::files_under(&dist)?;
    code.retain(|file| file.extension().is_some_and(|it| it == "wasm"));
    xz::write_copies(&code)?;
    write_index(&dist, &names, "").map(drop)
}

/// Makes the folder of a page, without what was in it.
pub(crate) fn make_empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).context("the old page cannot be removed")?;
    }
    Ok(fs::create_dir_all(folder)?)
}

/// Copies a program, its chunks and its script into the folder of a page.
pub(crate) fn add_program(folder: &Path, program: &WasmProgramFiles) -> Result<ProgramNames> {
    let mut script = fs::read_to_string(&program.script)?;
    for chunk in &program.chunks {
        let name = chunk_loader::file_name(chunk);
        let file = add_file(folder, &name, &fs::read(chunk)?)?;
        // With `./`, because the name of one chunk may end with that of another.
        let [name, file] = [name, file].map(|name| format!("./{name}"));
        ensure!(script.contains(&name), "the script does not load {name}");
        script = script.replace(&name, &file);
    }
    Ok(ProgramNames {
        script: add_file(folder, "page.js", script.as_bytes())?,
        program: add_file(folder, "page.wasm", &fs::read(&program.program)?)?,
    })
}

/// Writes `index.html`, with further elements in its head, and the files that it names. Gives the
/// name of the style sheet.
pub(crate) fn write_index(folder: &Path, names: &ProgramNames, elements: &str) -> Result<String> {
    let source = fs::read_to_string(paths::in_repo("index.html"))?;
    let mut page = PageBuilder { folder, html: String::new(), styles: String::new() };
    let mut rest = source.as_str();
    while let Some((before, asset)) = next_asset(rest)? {
        page.html.push_str(before);
        let link = page.add_asset(&asset)?;
        page.html.push_str(&link);
        rest = asset.after;
    }
    page.html.push_str(rest);
    // One style sheet instead of twelve: fewer requests before the first picture.
    let sheet = add_file(folder, "page.css", page.styles.as_bytes())?;
    page.add_to_head(&format!("<link rel=\"stylesheet\" href=\"./{sheet}\" />"))?;
    let links = program_links()?.replace("{js}", &names.script).replace("{wasm}", &names.program);
    page.add_to_head(&links)?;
    page.add_to_head(elements)?;
    page.set_version()?;
    page.write()?;
    Ok(sheet)
}

/// The page while it is put together.
struct PageBuilder<'a> {
    folder: &'a Path,
    html: String,
    styles: String,
}

impl PageBuilder<'_> {
    /// Copies what an element of `index.html` names; gives the element that replaces it.
    fn add_asset(&mut self, asset: &AssetElement<'_>) -> Result<String> {
        let path = asset.attribute("href").or_else(|| asset.attribute("src"));
        let path = path.context("an element with data-trunk names no file")?;
        let read = || fs::read(paths::in_repo(path)).with_context(|| path.to_owned());
        let file_name = path.rsplit('/').next().unwrap_or(path);
        let replacement = match asset.attribute("rel") {
            // The program comes last, and into the head.
            Some("rust") => String::new(),
            Some("css") => {
                self.styles.push_str(&without_comments(&String::from_utf8(read()?)?));
                String::new()
            }
            // Other sites and files name it, so it gets no hash.
            Some("copy-file") => {
                fs::write(self.folder.join(file_name), read()?).context("a copy for the page")?;
                String::new()
            }
            Some("icon") | None => {
                let name = add_file(self.folder, file_name, &read()?)?;
                asset.text.replace(" data-trunk", "").replace(path, &format!("./{name}"))
            }
            Some(other) => bail!("index.html asks for {other:?}, which is not known here"),
        };
        Ok(replacement)
    }

    fn add_to_head(&mut self, elements: &str) -> Result<()> {
        let end = self.html.find("  </head>").context("index.html has no end of its head")?;
        self.html.insert_str(end, &format!("    {}\n", elements.trim()));
        Ok(())
    }

    /// The version stands in `index.html`, where it can be read when nothing else runs.
    fn set_version(&mut self) -> Result<()> {
        const UNSET: &str = "name=\"version\" content=\"development\"";
        let version = UNSET.replace("development", env!("CARGO_PKG_VERSION"));
        if !self.html.contains(UNSET) {
            bail!("index.html has no version");
        }
        self.html = self.html.replace(UNSET, &version);
        Ok(())
    }

    fn write(&self) -> Result<()> {
        // Lines that held nothing but an asset are empty now.
        let lines = self.html.lines().filter(|line| !line.trim().is_empty());
        let html = lines.flat_map(|line| [line, "\n"]).collect::<String>();
        fs::write(self.folder.join("index.html"), html).context("the index.html of the page")
    }
}

/// An element of `index.html` that names a file of the page.
struct AssetElement<'a> {
    text: &'a str,
    after: &'a str,
}

impl<'a> AssetElement<'a> {
    fn attribute(&self, name: &str) -> Option<&'a str> {
        let (_, value) = self.text.split_once(&format!(" {name}=\""))?;
        Some(value.split_once('"')?.0)
    }
}

/// The next element with `data-trunk`, and the text before it.
fn next_asset(html: &str) -> Result<Option<(&str, AssetElement<'_>)>> {
    let found = ["<link data-trunk", "<script data-trunk"].map(|start| html.find(start));
    let Some(start) = found.into_iter().flatten().min() else { return Ok(None) };
    let (before, element) = html.split_at(start);
    let end = if element.starts_with("<script") { "</script>" } else { "/>" };
    let length = element.find(end).context("an element of index.html has no end")? + end.len();
    let (text, after) = element.split_at(length);
    Ok(Some((before, AssetElement { text, after })))
}

/// The elements through which the page finds its program, as `Trunk.toml` has them.
fn program_links() -> Result<String> {
    let config = fs::read_to_string(paths::in_repo("Trunk.toml"))?;
    let (_, pattern) = config
        .split_once("pattern_preload = \"\"\"")
        .context("Trunk.toml has no pattern_preload")?;
    let (pattern, _) = pattern.split_once("\"\"\"").context("pattern_preload has no end")?;
    Ok(pattern.trim().replace("{base}", "./"))
}

/// Writes a file of the page under a name that changes with its contents, so that browsers may
/// keep it for ever; gives the name.
fn add_file(folder: &Path, name: &str, contents: &[u8]) -> Result<String> {
    let hash = build_fingerprint::of_bytes(contents);
    let (stem, extension) = name.rsplit_once('.').context("a file of the page has an extension")?;
    let name = format!("{stem}-{hash:016x}.{extension}");
    fs::write(folder.join(&name), contents).with_context(|| name.clone())?;
    Ok(name)
}

/// A style sheet as browsers need it: without comments, indents and empty lines. No string in our
/// style sheets contains `/*`.
fn without_comments(sheet: &str) -> String {
    let (mut rules, mut rest) = (String::new(), sheet);
    while let Some((before, comment)) = rest.split_once("/*") {
        // A comment separates two words as a space does.
        rules.extend([before, " "]);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    rules.push_str(rest);
    let lines = rules.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every file that `index.html` names.
    fn named_files(html: &str) -> Vec<&str> {
        let mut files = Vec::new();
        let mut rest = html;
        while let Some((_, asset)) = next_asset(rest).expect("its elements have ends") {
            files.extend(asset.attribute("href").or_else(|| asset.attribute("src")));
            rest = asset.after;
        }
        files
    }

    #[test]
    fn a_style_sheet_loses_what_browsers_do_not_read() {
        let sheet = "/* A\n   sheet. */\np {\n  color: red; /* or */*{a:b}\n}\n\na { b: c; }\n";
        assert_eq!(without_comments(sheet), "p {\ncolor: red;  *{a:b}\n}\na { b: c; }\n");
    }

    #[test]
    fn the_page_names_files_that_exist_and_every_style_sheet() {
        let html = fs::read_to_string(paths::in_repo("index.html")).expect("it is there");
        let files = named_files(&html);
        for file in &files {
            assert!(paths::in_repo(file).is_file(), "{file} is missing");
        }
        let all = build_fingerprint::files_under(&paths::in_repo("web")).expect("it is there");
        let ending_in = |ending: &'static str| {
            all.iter().filter(move |file| file.extension().is_some_and(|it| it == ending))
        };
        for sheet in ending_in("css") {
            // A chunk brings its own sheets: a source file beside them includes them.
            let include = format!("include_str!(\"{}\")", chunk_loader::file_name(sheet));
            let mut beside = ending_in("rs").filter(|source| source.parent() == sheet.parent());
            let in_chunk = beside
                .any(|source| fs::read_to_string(source).is_ok_and(|it| it.contains(&include)));
            let shown = paths::relative_path(sheet);
            assert!(files.contains(&shown.as_str()) != in_chunk, "{shown} is not loaded once");
        }
    }

    #[test]
    fn an_element_may_stand_on_several_lines() {
        let html = "a <link data-trunk rel=\"rust\"\n  href=\"x\" /> b";
        let (before, asset) = next_asset(html).expect("it ends").expect("there is one");
        assert_eq!((before, asset.attribute("href"), asset.after), ("a ", Some("x"), " b"));
        assert!(next_asset("<link data-trunk rel=\"css\"").is_err(), "it has no end");
        assert!(next_asset(asset.after).expect("no element").is_none());
    }
}
