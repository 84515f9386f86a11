//! The page, as far as this program has it: compiled in, or in the folder of `FAULTLINE_SITE`.

use crate::files::Files;
use crate::out::CliError;
use faultline_lab::single_file::{Opens, fill};
use faultline_site::{SITE_VARIABLE, Site};
use std::path::PathBuf;

/// The files that `build.rs` has listed.
#[cfg(feature = "page")]
static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page_files.rs"));
#[cfg(not(feature = "page"))]
static FILES: &[(&str, &[u8])] = &[];

/// The file of the site that has all the others in it.
const SINGLE_FILE: &str = "faultline.html";

const NO_PAGE: &str = "\
this program was built without the page. To get it, do one of these:
  take the program or the Python wheel of a release, which have it
  add --features page to cargo install or cargo build; that needs Node, and some minutes
  let the variable FAULTLINE_SITE name a folder with the site, such as dist/";

/// The files of the page.
pub(crate) fn site() -> Result<Site, CliError> {
    match folder() {
        Some(folder) if folder.join("index.html").is_file() => Ok(Site::in_folder(folder)),
        Some(folder) => Err(CliError::bad_input(format!(
            "{SITE_VARIABLE} names {}, which is not a folder with an index.html",
            folder.display()
        ))),
        None if FILES.is_empty() => Err(CliError::bad_input(NO_PAGE)),
        None => Ok(Site::embedded(FILES)),
    }
}

fn folder() -> Option<PathBuf> {
    std::env::var_os(SITE_VARIABLE).filter(|folder| !folder.is_empty()).map(PathBuf::from)
}

/// Notes the files from which a single file is made as inputs. Others may be added to their folder.
pub(crate) fn protect(files: &mut Files) {
    if let Some(folder) = folder() {
        files.protect(folder.join("index.html"));
        files.protect(folder.join(SINGLE_FILE));
    }
}

/// One HTML file with the whole page, which opens this fragment (without `#`).
pub(crate) fn single_file(fragment: &str) -> Result<Vec<u8>, CliError> {
    single_file_with(fragment, "", "").map(String::into_bytes)
}

/// The same with options of the address (without `?`) and a title.
pub(crate) fn single_file_with(
    fragment: &str,
    options: &str,
    title: &str,
) -> Result<String, CliError> {
    let site = site()?;
    let bad = |what: &str| CliError::bad_input(format!("the site's {SINGLE_FILE} {what}"));
    let page = site.read(SINGLE_FILE).ok_or_else(|| bad("is missing"))?;
    let filled = fill(&String::from_utf8_lossy(&page), &Opens { fragment, options, title });
    filled.ok_or_else(|| bad("is damaged, or from another release"))
}
