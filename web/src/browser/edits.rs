//! The texts that were edited after the program was compiled. `cargo xtask serve` writes them into
//! its `index.html`, and they replace those in the program. The released page has none of this.

use faultline_languages::pack_appendix;
use faultline_scenario::script;
use faultline_scenario::sources::edits;
use faultline_script::RemarkKind;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::OnceLock;
use wasm_bindgen::prelude::*;

/// Only the released page is split into chunks.
const IS_RELEASE: bool = cfg!(feature = "chunks");

static EDITS: OnceLock<Edits> = OnceLock::new();

/// What `crates/tools/xtask/src/serve/edits.rs` writes. Files are given by their paths.
#[derive(Deserialize)]
struct Edits {
    messages: Vec<[String; 3]>,
    stories: BTreeMap<String, String>,
    /// The scripts that were saved.
    scripts: BTreeMap<String, String>,
    /// All scripts of their tours, by the ids of those.
    tours: BTreeMap<String, Vec<String>>,
    translations: BTreeMap<String, String>,
}

#[wasm_bindgen(js_namespace = faultlineLoader)]
extern "C" {
    #[wasm_bindgen(catch, js_name = showMistakes)]
    fn show_mistakes(text: &str) -> Result<(), JsValue>;
}

/// Reads the edits, and shows their mistakes.
pub(crate) fn apply() {
    if IS_RELEASE {
        return;
    }
    let element = gloo::utils::document().get_element_by_id("edits");
    let Some(json) = element.and_then(|element| element.text_content()) else { return };
    let all = EDITS.get_or_init(|| serde_json::from_str(&json).expect("the server wrote it"));
    edits::reword(all.messages.clone());
    faultline_teaching::tour::replace_scripts(&all.tours);
    let mut mistakes = edits::replace_stories(&all.stories);
    for (path, text) in &all.scripts {
        let remarks = script::play(text).remarks.into_iter();
        let faults = remarks.filter(|remark| remark.kind != RemarkKind::Holds);
        mistakes.extend(faults.map(|remark| format!("{path}: {remark}")));
    }
    for (path, text) in &all.translations {
        mistakes.extend(pack_appendix(text).err().map(|error| format!("{path}: {error}")));
    }
    // A page that was saved as one file has no place for them.
    let _ = show_mistakes(&mistakes.join("\n"));
}

fn edits() -> Option<&'static Edits> {
    if IS_RELEASE { None } else { EDITS.get() }
}

/// The pack of a language with its edited translations.
pub(crate) fn with_translations(pack: &'static str) -> &'static str {
    let Some(all) = edits() else { return pack };
    let tag = pack.split('\0').next();
    let own = all.translations.iter().filter(|(path, _)| path.rsplit('/').nth(1) == tag);
    let appendix: String = own.filter_map(|(_, text)| pack_appendix(text).ok()).collect();
    [pack, &appendix].concat().leak()
}
