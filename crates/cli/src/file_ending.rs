//! Compares what a command writes with the ending of the file's name. Other programs go by the
//! ending, so they would not open a file whose content is something else.

use crate::out::{CliError, print_to_stderr};
use std::path::Path;

/// The endings of the pictures and films that `draw` does not write.
const REFUSED_FOR_PICTURES: &str =
    "jpg jpeg webp avif apng bmp tif tiff ico heic eps ps emf wmf svgz mp4 webm mov";
/// With those, the endings that promise a format. Any other, such as `.txt`, promises none.
const OTHER_ENDINGS: &str = "svg pdf png gif html htm json jsonl ndjson toml yaml yml \
                             edn xml csv tsv xls xlsx ods docx pptx tex md zip gz";

/// What a command writes.
#[derive(Clone, Copy)]
pub(crate) enum Format {
    Svg,
    Html,
    Json,
    JsonLines,
    Csv,
    Zip,
}

impl Format {
    /// Its name, and the endings that suit it, the usual one first.
    fn name_and_endings(self) -> (&'static str, &'static [&'static str]) {
        match self {
            Self::Svg => ("SVG", &["svg", "xml"]),
            Self::Html => ("HTML", &["html", "htm"]),
            Self::Json => ("JSON", &["json"]),
            Self::JsonLines => ("JSON Lines", &["jsonl", "ndjson", "json"]),
            Self::Csv => ("CSV", &["csv"]),
            Self::Zip => ("a zip file", &["zip"]),
        }
    }
}

/// Warns if the name of a file promises another format. `what` names its content.
pub(crate) fn warn_unless(format: Format, what: &str, file: &str) {
    let ((name, suitable), ending) = (format.name_and_endings(), of(file));
    let is_known = [REFUSED_FOR_PICTURES, OTHER_ENDINGS].iter().any(|all| is_among(&ending, all));
    if is_known && !suitable.contains(&ending.as_str()) {
        let usual = suitable[0];
        print_to_stderr(&format!(
            "{file}: the {what} is {name}, so its name should end in .{usual}"
        ));
    }
}

/// Refuses the name of a picture in a format that `draw` does not write.
pub(crate) fn check_picture(file: &str) -> Result<(), CliError> {
    let ending = of(file);
    if is_among(&ending, REFUSED_FOR_PICTURES) {
        return Err(CliError::bad_input(format!(
            "{file}: draw writes no .{ending} file; end the name in .png, .gif, .svg or .pdf"
        )));
    }
    Ok(())
}

/// The ending of a name, in lower case and without its dot.
pub(crate) fn of(file: &str) -> String {
    Path::new(file).extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn is_among(ending: &str, all: &str) -> bool {
    all.split(' ').any(|known| known == ending)
}
