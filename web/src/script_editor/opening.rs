//! Finds the text with which the editor opens, and loads what that needs.

use super::{drafts, examples, field};
use crate::actions::scenario_request::{ScenarioRequest, Source};
use crate::base::words;
use crate::browser::run_chunks::{load_protocol, sequence_diagram};
use crate::browser::{mount_page, page_url};
use crate::figure::footer;
use crate::opening::scenario_loading::LoadOutcome;
use faultline_scenario::catalogue::protocol_catalogue::is_loaded;
use faultline_scenario::{ScenarioFile, script};
use std::sync::Once;

/// See [`super::load`]. The scenario only holds the place until the editor has played its text.
pub(super) async fn open(request: &mut ScenarioRequest, outcome: LoadOutcome) -> LoadOutcome {
    prepare();
    let text = match &request.script {
        Some(text) => Some(text.to_string()),
        // The host of a frame can read the run, so only the reader opens a stored draft there.
        None if request.asks_to_write() && page_url::is_framed() && !request.adds_to_history => {
            Some(drafts::open_text().as_deref().unwrap_or(examples::first()).to_owned())
        }
        None if request.asks_to_write() => Some(drafts::first_text(open_protocol())),
        None => wrong_script(&request.source),
    };
    let Some(text) = text else { return outcome };
    if !field::load().await {
        return outcome;
    }
    // The editor tries again, and says if that fails too.
    if let Some(protocol) = missing_protocol(&text) {
        load(protocol).await;
    }
    // As the field has it.
    request.script = Some(text.replace("\r\n", "\n").as_str().into());
    let empty_run = script::play(examples::blank().trim_end()).into_scenario();
    LoadOutcome::Scenario(Box::new(empty_run.map_err(|error| error.to_string())))
}

/// Adds what the chunk brings along, once.
pub(super) fn prepare() {
    static STYLES_AND_TEXTS: Once = Once::new();
    STYLES_AND_TEXTS.call_once(|| {
        script::enable_player();
        words::add(include_str!(concat!(env!("OUT_DIR"), "/script.txt")));
        crate::dialog::add_frame_styles();
        // Without its styles the editor is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("script.css"));
        footer::add_styles_and_texts();
    });
}

/// The protocol of the run that the user comes from, which the address still names.
fn open_protocol() -> Option<&'static str> {
    let fragment = page_url::fragment();
    match fragment.split('&').find_map(|part| part.strip_prefix("p=")) {
        Some(name) => script::protocol(name),
        None => script::protocol(&script::in_link(&fragment)?),
    }
}

/// The script of a link or a file that could not be opened, if the user may correct it.
fn wrong_script(source: &Source) -> Option<String> {
    let options = page_url::view_options();
    if options.embed || options.is_figure() || !options.has_tools() {
        return None;
    }
    match source {
        Source::Link(link) => script::in_link(link).filter(|text| !script::is_diagram(text)),
        Source::File { bytes, .. } => {
            let file = ScenarioFile::from_bytes(bytes).ok()?;
            file.script().map(str::to_owned).or_else(|| script::in_link(file.link()?))
        }
        Source::ConceptsPage(_) | Source::FirstScreen => None,
    }
}

/// The protocol that has to be loaded before a text is played. That holds for the first protocol
/// too, because any line may ask for a view whose figure is not in the first load.
pub(super) fn missing_protocol(text: &str) -> Option<&'static str> {
    let protocol =
        script::protocol(Some(text).filter(|it| it.len() <= faultline_script::BYTES_MAX)?)?;
    (!is_loaded(protocol) || sequence_diagram::loaded().is_none()).then_some(protocol)
}

/// Loads a protocol with all its views; `false` if that fails.
pub(super) async fn load(protocol: &'static str) -> bool {
    load_protocol(protocol).await && sequence_diagram::load().await
}
