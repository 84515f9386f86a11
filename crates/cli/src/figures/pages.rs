//! Lists and reads the files that may contain scripts.

use super::block::Block;
use super::html::{self, Context, Found};
use super::markdown;
use super::tag::{Head, SCRIPT};
use crate::out::{CliError, print_to_stderr};
use crate::po_files::flaw;
use crate::progress::Progress;
use faultline_lab::script::is_script;
use percent_encoding::percent_decode_str;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

/// The size of the largest page. A deck that has its videos inside comes close.
const PAGE_BYTES_MAX: usize = 256 << 20;
const HTML: [&str; 2] = ["html", "htm"];
const MARKDOWN: [&str; 6] = ["md", "markdown", "mdx", "mkd", "qmd", "rmd"];
/// What only the source of a site has at its top. Its templates must not get the tag.
const OF_SOURCES: &str = "_book _layouts _site .vitepress archetypes book.toml \
    docusaurus.config.js docusaurus.config.ts hugo.toml hugo.yaml mkdocs.yml";

const NOT_NAMED: &str = "a block has to begin with ```faultline, and the generator has to keep \
    that name. MkDocs needs an entry in custom_fences, and Hugo with guessSyntax a render hook: \
    see Embedding in the manual";
const NOT_BUILT: &str = "this looks like the source of a site. Name the folder that your generator \
    writes, such as public, site or _site, or add --check to check the Markdown";

pub(super) struct Page {
    pub(super) path: PathBuf,
    pub(super) blocks: Vec<Block>,
    /// Whether it is a whole page of HTML, and not a fragment or Markdown.
    pub(super) takes_tag: bool,
}

/// The pages of a built site, and the Markdown that its slides fetch.
pub(super) fn read_site(root: &Path) -> Result<Vec<Page>, CliError> {
    if let Some(sign) = OF_SOURCES.split(' ').map(|name| root.join(name)).find(|it| it.exists()) {
        return Err(flaw(&sign, NOT_BUILT));
    }
    let (html, markdown): (Vec<_>, Vec<_>) =
        list(root)?.into_iter().partition(|path| has_ending(path, &HTML));
    let pages = read_all(html, Some(root))?;
    let is_source = pages.is_empty() || !markdown.is_empty();
    with_blocks(pages, if is_source { NOT_BUILT } else { NOT_NAMED })
}

/// These files, and the HTML and Markdown in these folders.
pub(super) fn read_sources(paths: &[PathBuf]) -> Result<Vec<Page>, CliError> {
    let mut files = Vec::new();
    for path in paths {
        files.extend(if path.is_dir() { list(path)? } else { vec![path.clone()] });
    }
    with_blocks(read_all(files, None)?, NOT_NAMED)
}

fn with_blocks(pages: Vec<Page>, cause: &str) -> Result<Vec<Page>, CliError> {
    if pages.iter().all(|page| page.blocks.is_empty()) {
        return Err(CliError::bad_input(format!("no script was found: {cause}")));
    }
    Ok(pages)
}

fn read_all(paths: Vec<PathBuf>, site: Option<&Path>) -> Result<Vec<Page>, CliError> {
    let total = paths.len();
    let progress = Progress::new(move |done| format!("reading {done} of {total} files"));
    let (mut pages, mut warnings) = (Vec::new(), Vec::new());
    for (done, path) in (0..).zip(paths) {
        progress.set(done);
        let (Found { blocks, unnamed, slides }, takes_tag) = search(&path, "en")?;
        warnings.extend(unnamed.iter().map(|line| {
            let cause = "this looks like a script, but its block is not named faultline";
            format!("{}:{line}: warning: {cause}", path.display())
        }));
        for (url, language) in slides {
            let Some(root) = site else { break };
            if let Some(path) = linked_file(root, &path, &url) {
                let blocks = search(&path, language)?.0.blocks;
                pages.push(Page { path, blocks, takes_tag: false });
            } else {
                let cause = format!("its slides, {url}, are not in the folder and are not checked");
                warnings.push(format!("{}: warning: {cause}", path.display()));
            }
        }
        pages.push(Page { path, blocks, takes_tag });
    }
    drop(progress);
    warnings.iter().for_each(|warning| print_to_stderr(warning));
    Ok(pages)
}

/// What a file contains, and whether it takes the tag.
fn search(path: &Path, language: &'static str) -> Result<(Found, bool), CliError> {
    let (bytes, context, mut found) = (read(path)?, Context::of_file(language), Found::default());
    if !has_ending(path, &HTML) {
        let text = faultline_lab::decode_text(&bytes).map_err(|error| flaw(path, error))?;
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        markdown::search(&text, context, &mut found);
        if found.blocks.is_empty() && !has_ending(path, &MARKDOWN) && is_script(&text) {
            found.blocks.push(Block::new(&text, 1, language));
        }
        found.blocks.sort_by_key(|block| block.line);
        return Ok((found, false));
    }
    let head = Head::of(&bytes);
    if head.is_faultline {
        return Ok((found, false));
    }
    html::search(&head.encoding.decode(&bytes).0, context, &mut found);
    let takes_tag = head.is_whole_page || !found.blocks.is_empty() || !found.slides.is_empty();
    Ok((found, takes_tag))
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

/// The file of the site that a URL in a page names.
fn linked_file(root: &Path, page: &Path, url: &str) -> Option<PathBuf> {
    let name = percent_decode_str(url.split(['?', '#']).next()?).decode_utf8().ok()?;
    let folder = if name.starts_with('/') { root } else { page.parent()? };
    let path = folder.join(name.trim_start_matches('/'));
    (path.is_file() && is_inside(root, &path)).then_some(path)
}

fn is_inside(root: &Path, path: &Path) -> bool {
    matches!([root, path].map(Path::canonicalize), [Ok(root), Ok(path)] if path.starts_with(&root))
}

/// The HTML and Markdown below a folder, sorted. It follows no symbolic link.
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
            let is_page = has_ending(&path, &HTML) || has_ending(&path, &MARKDOWN);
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
