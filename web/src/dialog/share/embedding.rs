//! The form *Embed*: the HTML that shows this page in another, and the frame that it gives.

use super::address::{Address, length_warning, use_address};
use super::frame::{Frame, reach_warning};
use super::pane::{checkbox, folded};
use super::run::edit_button;
use super::{CopyField, FormProps};
use crate::base::words;
use crate::browser::page_url;
use faultline_scenario::export_text::xml_text;
use faultline_wasm::view_options::SLIDERS_MAX;
use yew::prelude::*;

/// The height of a frame, and that of a figure without a story, in pixels.
const FRAME_HEIGHT: u32 = 600;
const LOW_FIGURE_HEIGHT: u32 = 500;

#[component]
pub(super) fn EmbedForm(props: &FormProps) -> Html {
    let Address { target, run, fragment, target_choice, moment_option, whole_option } =
        use_address(props);
    // A figure would leave out the editor of a user's program.
    let wants_figure = use_state(|| run.as_ref().is_none_or(|run| run.here.program.is_empty()));
    let (only_play, sliders) = (use_state(|| false), use_state(Vec::<String>::new));
    let is_figure = run.is_some() && *wants_figure;
    let query = match (is_figure, run.is_some() && *only_play) {
        (true, false) if sliders.is_empty() => "?figure=1".to_owned(),
        (true, false) => format!("?figure=1&sliders={}", sliders.join(",")),
        (true, true) => "?figure=1&edit=0".to_owned(),
        (false, false) => page_url::EMBED.to_owned(),
        (false, true) => page_url::EMBED_TO_PLAY.to_owned(),
    };
    let url = page_url::share_url(&fragment, &query);
    let has_story = run.as_ref().is_some_and(|run| !run.here.steps.is_empty());
    let text = if is_figure {
        let height = if has_story { FRAME_HEIGHT } else { LOW_FIGURE_HEIGHT };
        // A figure that has not been loaded would be missing on paper.
        frame_html(&url, &target.title, "eager", height)
    } else {
        iframe_html(&url, &target.title)
    };
    let offered = run.as_ref().map_or(&[][..], |run| &run.sliders);
    let more = html! {
        <>
            { checkbox("page-share-figure", &wants_figure) }
            { checkbox("page-share-only-play", &only_play) }
            { whole_option }
        </>
    };
    html! {
        <>
            { target_choice }
            <CopyField label={words::plain(target.labels[1])} {text} rows=2 />
            { reach_warning() }
            { length_warning(&url) }
            if let Some(run) = &run {
                <div class="choice-row">
                    { moment_option }
                    if is_figure && !*only_play && !offered.is_empty() {
                        <div class="choice-row" role="group"
                            aria-label={words::plain("page-share-sliders")}>
                            <b>{ words::plain("page-share-sliders") }</b>
                            for (id, name) in offered {
                                { slider_choice(id, name, &sliders) }
                            }
                        </div>
                    }
                    { edit_button(run, &props.send) }
                    { folded(more) }
                </div>
            }
            <Frame {fragment} {query} send={props.send.clone()} />
        </>
    }
}

fn slider_choice(id: &'static str, name: &str, chosen: &UseStateHandle<Vec<String>>) -> Html {
    let checked = chosen.iter().any(|known| known == id);
    let (disabled, chosen) = (!checked && chosen.len() == SLIDERS_MAX, chosen.clone());
    let onchange = move |_: Event| {
        let others = chosen.iter().filter(|known| *known != id).cloned();
        chosen.set(others.chain((!checked).then(|| id.to_owned())).collect());
    };
    html! {
        <label class="checkbox-row">
            <input type="checkbox" {checked} {disabled} {onchange} />{ name }
        </label>
    }
}

/// The HTML that embeds a run or a course in another page.
pub(crate) fn iframe_html(url: &str, title: &str) -> String {
    frame_html(url, title, "lazy", FRAME_HEIGHT)
}

/// Without `allow-same-origin` the frame could load nothing from most servers. Its height is a
/// plain attribute, because learning platforms drop `aspect-ratio`.
fn frame_html(url: &str, title: &str, loading: &str, height: u32) -> String {
    format!(
        "<iframe src=\"{url}\" title=\"{}\" loading=\"{loading}\" sandbox=\"allow-scripts \
         allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads \
         allow-modals\" allow=\"clipboard-write; fullscreen\" height=\"{height}\" \
         style=\"width:100%;max-height:90vh;border:0\"></iframe>",
        xml_text(title)
    )
}
