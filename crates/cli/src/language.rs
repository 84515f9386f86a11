//! The option `--lang`, and a language that is added to a site.

use crate::files::Files;
use crate::out::CliError;
use crate::po_files::{Translation, flaw};
use faultline_languages::{Pack, shipped, tag};
use faultline_scenario::export_text::xml_text;
use faultline_scenario::words::{self, Language};
use std::ffi::OsString;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

/// The commands that print or write what readers see.
const WITH_LANGUAGE: [&str; 9] =
    ["run", "story", "ask", "draw", "script", "problem", "exam", "open", "course"];
/// The list of languages in the page. `web/boot.js` describes it.
const LIST_START: &str = r#"<meta name="languages" content=""#;
/// The text with the name of a language in that language.
const NAME_ID: &str = "page-language-name";

/// Takes `--lang` out of the arguments of a command, and switches to its language.
pub(crate) fn take_option(
    mut arguments: Vec<OsString>,
    files: &mut Files,
) -> Result<Vec<OsString>, CliError> {
    let is_option = |it: &OsString| it == "--lang" || it.to_string_lossy().starts_with("--lang=");
    let has_option =
        arguments.first().is_some_and(|it| WITH_LANGUAGE.iter().any(|known| it == known));
    let Some(place) = arguments.iter().position(is_option).filter(|_| has_option) else {
        return Ok(arguments);
    };
    let option = arguments.remove(place);
    let value = match option.to_string_lossy().split_once('=') {
        Some((_, value)) => value.into(),
        None if place < arguments.len() => arguments.remove(place),
        None => return Err(CliError::bad_input("--lang needs en, es, zh or a folder of PO files")),
    };
    let name = value.to_string_lossy();
    let text = match shipped(&name) {
        _ if Path::new(&value).is_dir() => {
            let translation = Translation::read(value.as_ref())?;
            translation.protect(files);
            translation.compile()?.leak()
        }
        Some(text) => text,
        None if tag::from_locale(&name).split('-').next() == Some("en") => return Ok(arguments),
        None => {
            let cause = format!("--lang takes en, es, zh or a folder of PO files, not “{name}”");
            return Err(CliError::bad_input(cause));
        }
    };
    let pack = Pack::read(text).expect("it was compiled by this program");
    words::set_language(Some(Box::leak(Box::new(pack)) as &dyn Language));
    Ok(arguments)
}

/// Adds a language to the folder of a site or to a single file, and says what was done.
pub(crate) fn install(
    translation: &Translation,
    site: &Path,
    files: &mut Files,
) -> Result<String, CliError> {
    translation.protect(files);
    files.check(site)?;
    let (tag, pack) = (&translation.tag, translation.compile()?);
    // In JSON the sign occurs only within strings.
    let json = serde_json::Value::from(pack).to_string().replace('<', "\\u003c");
    let mut hasher = DefaultHasher::new();
    json.hash(&mut hasher);
    // With such a name the service worker keeps it for offline use.
    let file = format!("language-{tag}-{:016x}.json", hasher.finish());
    let named = translation.entries.iter().find(|it| it.context == NAME_ID && it.is_translated());
    let name = named.map_or(tag, |entry| &entry.translation).replace([',', '|', '\n'], " ");
    let listing = format!("{tag},{},{file}", xml_text(&name).replace('"', "&quot;"));
    let start = format!(r#"<script type="application/json" data-language="{tag}" "#);
    let inline = |page: String| {
        let (before, after) = match page.split_once(&start) {
            Some((before, earlier)) => (before, earlier.split_once("</script>")?.1),
            None => page.split_at(page.find("</head>")?),
        };
        Some(format!("{before}{start}id=\"{file}\">{json}</script>{after}"))
    };
    let single_file = if site.is_dir() { site.join("faultline.html") } else { site.to_owned() };
    if site.is_dir() {
        let index = site.join("index.html");
        let page = listed(&index, &listing, Some)?;
        files.update(&site.join(&file), &json)?;
        files.update(&index, &page)?;
    }
    if single_file.exists() || !site.is_dir() {
        files.update(&single_file, &listed(&single_file, &listing, inline)?)?;
    }
    Ok(format!("{} now offers {name}. The option lang={tag} opens it.", site.display()))
}

/// A page with this entry in its list of languages, in place of any for the same language.
fn listed(
    file: &Path,
    listing: &str,
    finish: impl Fn(String) -> Option<String>,
) -> Result<String, CliError> {
    let page = fs::read_to_string(file).map_err(|error| flaw(file, error))?;
    let changed = || {
        let (before, rest) = page.split_once(LIST_START)?;
        let (list, after) = rest.split_once('"')?;
        let is_other = |it: &&str| it.split(',').next() != listing.split(',').next();
        let list: Vec<&str> = list.split('|').filter(is_other).chain([listing]).collect();
        finish(format!("{before}{LIST_START}{}\"{after}", list.join("|")))
    };
    changed().ok_or_else(|| flaw(file, "this is not a page of Faultline, or it is too old"))
}
