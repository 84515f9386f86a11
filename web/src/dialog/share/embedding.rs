//! The HTML that shows a run in another page, with a preview of its figure.

use super::{CopyField, checkbox};
use crate::base::words;
use crate::browser::page_url::{self, ViewOptions};
use crate::dialog::picture_export::theme;
use crate::figure::footer::{Footer, Parts};
use faultline_lab::drawing::{Still, Style};
use faultline_lab::export_text::xml_text;
use faultline_lab::picture::Point;
use faultline_wasm::view_options::SLIDERS_MAX;
use yew::prelude::*;

/// The height of a frame, and that of a figure without a story, in pixels.
const FRAME_HEIGHT: u32 = 600;
const LOW_FIGURE_HEIGHT: u32 = 500;
/// The size of the picture in a figure that is 700 pixels wide.
pub(crate) const PREVIEW_SIZE: Point = Point::new(698.0, 378.0);

/// The figure of the run at this moment.
#[derive(Clone, PartialEq)]
pub(crate) struct Preview {
    pub(crate) picture: Still,
    pub(crate) parts: Parts,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) fragment: String,
    pub(super) preview: Preview,
    /// Not so for a user's program, whose editor a figure would leave out.
    pub(super) suggests_figure: bool,
}

#[component]
pub(super) fn Embedding(props: &Props) -> Html {
    let (is_figure, only_play) = (use_state(|| props.suggests_figure), use_state(|| false));
    let sliders = use_state(Vec::<String>::new);
    let Parts { title, telling, offered_sliders, .. } = &props.preview.parts;
    let has_story = telling.is_some();
    let query = match (*is_figure, *only_play) {
        (true, false) if sliders.is_empty() => "?figure=1".to_owned(),
        (true, false) => format!("?figure=1&sliders={}", sliders.join(",")),
        (true, true) => "?figure=1&edit=0".to_owned(),
        (false, false) => page_url::EMBED.to_owned(),
        (false, true) => page_url::EMBED_TO_PLAY.to_owned(),
    };
    let url = page_url::share_url(&props.fragment, &query);
    let text = if *is_figure {
        // A figure that has not been loaded would be missing on paper.
        frame_html(&url, title, "eager", if has_story { FRAME_HEIGHT } else { LOW_FIGURE_HEIGHT })
    } else {
        iframe_html(&url, title)
    };
    let has_sliders = *is_figure && !*only_play;
    let choice = |(id, name): &(&'static str, String)| slider_choice(id, name, &sliders);
    html! {
        <>
            <div class="choice-row">
                { checkbox("page-share-figure", &is_figure) }
                { checkbox("page-share-only-play", &only_play) }
            </div>
            if has_sliders && !offered_sliders.is_empty() {
                <div class="choice-row" role="group"
                    aria-label={words::plain("page-share-sliders")}>
                    <b>{ words::plain("page-share-sliders") }</b>
                    <>{ for offered_sliders.iter().map(choice) }</>
                </div>
            }
            if *is_figure {
                { view_preview(&props.preview, &query, &sliders) }
            }
            <CopyField label={words::plain("page-share-frame")} {text} rows=2 />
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

/// The page's policy allows no frames, so this is a picture above the figure's own footer.
fn view_preview(Preview { picture, parts }: &Preview, query: &str, sliders: &[String]) -> Html {
    let mut style = Style::from(theme());
    (style.has_caption, style.has_background) = (false, false);
    let svg = picture.svg(style);
    html! {
        <div class={classes!("figure-preview", parts.telling.is_some().then_some("of-story"))}
            role="img" aria-label={words::plain("page-share-preview")}>
            <div class="as-figure" inert=true aria-hidden="true">
                <img src={super::exports::address_of(&svg)} alt="" />
                <Footer parts={parts.clone()} options={ViewOptions::parse(query, false)}
                    sliders={sliders.to_vec()} />
            </div>
        </div>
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
         allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads\" \
         allow=\"clipboard-write; fullscreen\" height=\"{height}\" \
         style=\"width:100%;max-height:90vh;border:0\"></iframe>",
        xml_text(title)
    )
}
