//! Lists and reads the files that may contain scripts.

use super::block::{Block, Origin};
use super::found::{Context, Found, Linked, Unchecked};
use super::tag::{Head, SCRIPT};
use super::{html, markdown};
use crate::file_kind::Kind;
use crate::out::{CliError, print_to_stderr};
use crate::po_files::flaw;
use crate::progress::Progress;
use crate::{course, scenario_source};
use faultline_scenario::script::{is_diagram, is_script};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

/// The size of the largest page. A deck that has its videos inside comes close.
const PAGE_BYTES_MAX: usize = 256 << 20;
const HTML: [&str; 2] = ["html", "htm"];
const MARKDOWN: [&str; 6] = ["md", "markdown", "mdx", "mkd", "qmd", "rmd"];
/// Pages that cannot take the tag, and sources that are not read. Their blocks are reported.
const OTHER_PAGES: [&str; 3] = ["php", "shtml", "xhtml"];
const OTHER_SOURCES: [&str; 5] = ["adoc", "asciidoc", "ipynb", "org", "rst"];
/// What only the source of a site has at its top. Its templates must not get the tag.
const OF_SOURCES: &str = "_book _layouts _site .vitepress archetypes book.toml \
    docusaurus.config.js docusaurus.config.ts hugo.toml hugo.yaml mkdocs.yml";

pub(super) const NOT_NAMED: &str = "a block has to begin with ```faultline, and the generator has \
    to keep that name. MkDocs needs an entry in custom_fences, and Hugo with guessSyntax a render \
    hook: see Embedding in the manual";
const NOT_BUILT: &str = "this looks like the source of a site. Name the folder that your generator \
    writes, such as public, site or _site, or add --check to check the Markdown";

pub(super) struct Page {
    pub(super) path: PathBuf,
    pub(super) blocks: Vec<Block>,
    pub(super) unchecked: Vec<Unchecked>,
    /// Whether it has blocks, or fetches files that may have some.
    pub(super) has_figures: bool,
    /// Whether it is a whole page of HTML, and not a fragment or Markdown.
    pub(super) takes_tag: bool,
}

impl Page {
    pub(super) fn has_error(&self) -> bool {
        self.unchecked.iter().any(|unchecked| unchecked.is_error)
    }
}

/// The pages of a built site and the files that they fetch, and the likely cause if none of them
/// has a script.
pub(super) fn read_site(root: &Path) -> Result<(Vec<Page>, &'static str), CliError> {
    if let Some(sign) = OF_SOURCES.split(' ').map(|name| root.join(name)).find(|it| it.exists()) {
        return Err(flaw(&sign, NOT_BUILT));
    }
    let is_page = |path: &PathBuf| has_ending(path, &HTML) || has_ending(path, &OTHER_PAGES);
    let (html, sources): (Vec<_>, Vec<_>) = list(root)?.into_iter().partition(is_page);
    let is_source = html.is_empty() || sources.iter().any(|path| has_ending(path, &MARKDOWN));
    let pages = read_all(html.into_iter().map(|path| (root, path)).collect())?;
    Ok((pages, if is_source { NOT_BUILT } else { NOT_NAMED }))
}

/// These files, the pages and sources in these folders, and the files that they fetch.
pub(super) fn read_sources(paths: &[PathBuf]) -> Result<Vec<Page>, CliError> {
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            files.extend(list(path)?.into_iter().map(|file| (path.as_path(), file)));
        } else {
            let folder = path.parent().filter(|folder| folder.is_dir());
            files.push((folder.unwrap_or(Path::new(".")), path.clone()));
        }
    }
    read_all(files)
}

/// Reads files, each with the root of its site, and prints what cannot be checked in them.
fn read_all(files: Vec<(&Path, PathBuf)>) -> Result<Vec<Page>, CliError> {
    let total = files.len();
    let progress = Progress::new(move |done| format!("reading {done} of {total} files"));
    let seen = files.iter().map(|(_, path)| (path.canonicalize().ok(), "en")).collect();
    let mut reader = Reader { pages: Vec::new(), seen };
    for (done, (root, path)) in (0..).zip(files) {
        progress.set(done);
        let (found, takes_tag) = search(&path, "en")?;
        // The last part of the base is the name of a file, which may be empty.
        let base = linked_path(root, &path, &format!("{}_", found.base.as_deref().unwrap_or("")));
        reader.add(root, &base, path, found, takes_tag)?;
    }
    drop(progress);
    for Page { path, unchecked, .. } in &reader.pages {
        for Unchecked { line, cause, is_error } in unchecked {
            let kind = if *is_error { "error" } else { "warning" };
            print_to_stderr(&format!("{}:{line}: {kind}: {cause}", path.display()));
        }
    }
    Ok(reader.pages)
}

struct Reader {
    pages: Vec<Page>,
    /// A file is read once for each language, however many pages fetch it.
    seen: BTreeSet<(Option<PathBuf>, &'static str)>,
}

impl Reader {
    /// Adds a page, and the files that it fetches by URLs that are relative to the file `base`.
    fn add(
        &mut self,
        root: &Path,
        base: &Path,
        path: PathBuf,
        mut found: Found,
        takes_tag: bool,
    ) -> Result<(), CliError> {
        let has_figures = !found.blocks.is_empty() || !found.linked.is_empty();
        for Linked { url, line, language, has_slides } in std::mem::take(&mut found.linked) {
            let file = linked_path(root, base, &url);
            if !file.is_file() || !is_inside(root, &file) {
                found.skip(line, format!("{url} is not in the folder, so it is not checked"));
            } else if self.seen.insert((file.canonicalize().ok(), language)) {
                let inner = if has_slides { search(&file, language)?.0 } else { read_src(&file)? };
                self.add(root, base, file, inner, false)?;
            }
        }
        let Found { mut blocks, mut unchecked, .. } = found;
        blocks.sort_by_key(|block| block.line);
        unchecked.sort_by_key(|unchecked| unchecked.line);
        self.pages.push(Page { path, blocks, unchecked, has_figures, takes_tag });
        Ok(())
    }
}

/// What a file contains, and whether it takes the tag.
fn search(path: &Path, language: &'static str) -> Result<(Found, bool), CliError> {
    let (bytes, context, mut found) = (read(path)?, Context::of_file(language), Found::default());
    if has_ending(path, &HTML) {
        let head = Head::of(&bytes);
        if head.is_faultline {
            return Ok((found, false));
        }
        html::search(&with_line_feeds(&head.encoding.decode(&bytes).0), context, &mut found);
        let takes_tag = head.is_whole_page || !found.blocks.is_empty() || !found.linked.is_empty();
        return Ok((found, takes_tag));
    } else if has_ending(path, &OTHER_PAGES) {
        let mut inner = Found::default();
        html::search(&String::from_utf8_lossy(&bytes), context, &mut inner);
        let lines = inner.blocks.iter().map(|block| block.line);
        let lines = lines.chain(inner.linked.iter().map(|linked| linked.line));
        for line in lines.chain(inner.unchecked.iter().map(|unchecked| unchecked.line)) {
            found.skip(line, "only pages that end in .html or .htm are checked and get figures");
        }
    } else if has_ending(path, &OTHER_SOURCES) {
        markdown::report_blocks(&String::from_utf8_lossy(&bytes), &mut found);
    } else {
        let text = faultline_scenario::decode_text(&bytes).map_err(|error| flaw(path, error))?;
        let text = with_line_feeds(&text);
        markdown::search(&text, context, &mut found);
        if found.blocks.is_empty() && !has_ending(path, &MARKDOWN) && is_script(&text) {
            found.blocks.push(Block::new(&text, 1, language));
        }
    }
    Ok((found, false))
}

/// Reads the file that an element opens: a script, a diagram, a scenario or a course.
fn read_src(path: &Path) -> Result<Found, CliError> {
    let (bytes, mut found) = (read(path)?, Found::default());
    let text = with_line_feeds(&faultline_scenario::decode_text(&bytes).unwrap_or_default());
    let block = if Kind::of(&bytes) == Some(Kind::Course) {
        course::find(&path.to_string_lossy()).map(|_| None)
    } else if is_script(&text) || is_diagram(&text) {
        Ok(Some(Block { origin: Origin::File, ..Block::new(&text, 1, "en") }))
    } else {
        scenario_source::from_bytes(&bytes).map(|scenario| Block::of_scenario(&scenario, 1))
    };
    match block {
        Err(CliError::BadInput(cause)) => found.skip(1, format!("this cannot be opened: {cause}")),
        other => found.blocks.extend(other?),
    }
    Ok(found)
}

fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

pub(super) fn read(path: &Path) -> Result<Vec<u8>, CliError> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(PAGE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes))
        .map_err(|error| flaw(path, format!("cannot be read: {error}")))?;
    if bytes.len() > PAGE_BYTES_MAX {
        return Err(flaw(path, format!("a page may have at most {} MiB", PAGE_BYTES_MAX >> 20)));
    }
    Ok(bytes)
}

/// The path that a URL in a page names.
fn linked_path(root: &Path, page: &Path, url: &str) -> PathBuf {
    let name = percent_decode_str(url.split(['?', '#']).next().unwrap_or(url)).decode_utf8_lossy();
    let folder = if name.starts_with('/') { root } else { page.parent().unwrap_or(root) };
    folder.join(name.trim_start_matches('/'))
}

fn is_inside(root: &Path, path: &Path) -> bool {
    matches!([root, path].map(Path::canonicalize), [Ok(root), Ok(path)] if path.starts_with(&root))
}

/// The pages and sources below a folder, sorted. It follows no symbolic link.
fn list(root: &Path) -> Result<Vec<PathBuf>, CliError> {
    let (mut files, mut folders) = (Vec::new(), vec![root.to_owned()]);
    while let Some(folder) = folders.pop() {
        let unreadable = |error| flaw(&folder, format!("cannot be read: {error}"));
        for entry in fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            let (path, kind) = (entry.path(), entry.file_type().map_err(unreadable)?);
            let name = entry.file_name();
            // The site may host a whole Faultline.
            let is_manual = name == "manual" && folder.join(SCRIPT).exists();
            if name.as_encoded_bytes().starts_with(b".") || name == "node_modules" || is_manual {
                continue;
            }
            let kinds = [&HTML[..], &MARKDOWN, &OTHER_PAGES, &OTHER_SOURCES];
            let is_page = kinds.iter().any(|endings| has_ending(&path, endings));
            if kind.is_dir() {
                folders.push(path);
            } else if kind.is_file() && is_page {
                files.push(path);
            } else if kind.is_symlink() && (is_page || path.is_dir()) && !is_inside(root, &path) {
                let cause = "this symbolic link leads out of the folder, so it is skipped";
                print_to_stderr(&format!("{}: warning: {cause}", path.display()));
            }
        }
    }
    files.sort();
    Ok(files)
}

fn has_ending(path: &Path, endings: &[&str]) -> bool {
    path.extension().is_some_and(|ending| endings.iter().any(|it| ending.eq_ignore_ascii_case(it)))
}
