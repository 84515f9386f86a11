//! Finds the signs and figures that a protocol's source names, so that only these come with it.

use crate::words::rerun_if_changed;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The source of the static `NAME_KIT` for the protocol in this folder, with those of its figures
/// that the first load of the page has, or with all.
pub(crate) fn source(name: &str, folder: &Path, is_first_load: bool) -> String {
    let is_wanted = |figure: &&str| !is_first_load || *figure == "Grid";
    let later = if is_first_load { "None" } else { "Some(&crate::picture::LATER_PARTS)" };
    let text = [folder.join("picture.rs"), folder.join("picture"), folder.join("presentation")].map(|it| read(&it)).concat();
    let sign = |sign: &str| format!("({sign:?}, &icondata_lu::Lu{sign}),");
    let signs: String = names_after(&text, "Sign::new(\"").map(sign).collect();
    let arm = |kind| format!("faultline_kernel::illustration::Figure::{kind}(it) => Some(it),");
    let arms: String = names_after(&text, "Figure::").filter(is_wanted).map(arm).collect();
    let figure = match arms.is_empty() {
        true => "|_| None".to_owned(),
        false => format!("|figure| match figure {{ {arms} _ => None }}"),
    };
    let history = if arms.contains("::Lanes(") { "Some(|reader| reader)" } else { "None" };
    format!(
        "static {name}_KIT: crate::picture::PictureKit = crate::picture::PictureKit {{ \
         figure: {figure}, signs: &[{signs}], history: {history}, later_parts: {later} }};\n"
    )
}

/// The text of a file, or of all files in a folder.
fn read(path: &Path) -> String {
    if path.exists() {
        rerun_if_changed(path);
    }
    let files = fs::read_dir(path).into_iter().flatten().flatten();
    files.map(|file| read(&file.path())).chain(fs::read_to_string(path)).collect()
}

/// The names that follow a prefix anywhere in a text, each once.
fn names_after<'a>(text: &'a str, prefix: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let name = |rest: &'a str| rest.split(|it: char| !it.is_ascii_alphanumeric()).next();
    text.split(prefix).skip(1).filter_map(name).collect::<BTreeSet<_>>().into_iter()
}
