//! The diagram as a picture for slides.

use super::documents::call;
use super::typeface::with_typeface;
use crate::browser::page_url;
use crate::browser::run_chunks::loaded_figures;
use crate::opening::local_files;
use crate::playground;
use crate::state::lab_handle::LabHandle;
use faultline_lab::drawing::{STAGE_SIZE, Still, Theme};
use faultline_session::StoryPhase;
use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url,
};

/// How many pixels of a picture there are for each pixel of the diagram.
pub(super) const PICTURE_SHARPNESS: f64 = 2.0;

/// The diagram at this moment, with the title of the run and the author's caption. The reader's own
/// run has the playground's explanation. Without either, the caption says what just happened.
pub(super) fn still(lab: &LabHandle) -> Still {
    let size = lab.with_painter(|painter| painter.viewport.picture_size()).unwrap_or(STAGE_SIZE);
    let mut still = lab.read_displayed(|session, display| {
        Still::of_session(session, display, loaded_figures(), size)
    });
    if let Some(caption) = authors_caption(lab).or_else(|| explanation(lab)) {
        still.sentence = caption;
    }
    still
}

/// What the playground says, if the page shows it.
fn explanation(lab: &LabHandle) -> Option<String> {
    playground::extent(lab, &page_url::view_options(), false)?;
    (playground::loaded(lab)?.caption)(lab)
}

/// The text of the step at which the run stands, or else its question or its task.
fn authors_caption(lab: &LabHandle) -> Option<String> {
    let story = lab.story().filter(|story| story.state != StoryPhase::Left(true))?;
    let now = lab.read(|session| session.timeline().moment()).time;
    let (step, _) = story.steps.iter().zip(&story.moments).rfind(|(_, at)| **at == now)?;
    let question = step.question.as_ref().map(|question| &question.text);
    let task = step.task.as_ref().map(|task| &task.text);
    let mut texts = [Some(&step.text), question, task].into_iter().flatten();
    texts.find(|text| !text.is_empty()).map(|text| faultline_scenario::markup::plain(text))
}

/// The theme in which the page is shown.
pub(crate) fn theme() -> Theme {
    let is_dark = match gloo::utils::document_element().get_attribute("data-theme").as_deref() {
        Some("light") => false,
        Some("dark" | "contrast") => true,
        _ => {
            let query = gloo::utils::window().match_media("(prefers-color-scheme: dark)");
            query.ok().flatten().is_some_and(|query| query.matches())
        }
    };
    if is_dark { Theme::Dark } else { Theme::Light }
}

/// A picture as PNG, less sharp if it is too large for the browser otherwise.
pub(super) async fn png(svg: &str) -> Option<Blob> {
    match encode_png(svg, PICTURE_SHARPNESS).await {
        None => encode_png(svg, 1.0).await,
        sharp => sharp,
    }
}

/// Saves a picture as a PNG file, with so many pixels for each of its own.
pub(crate) async fn save_as_png(name: &str, svg: &str, sharpness: f64) -> Option<()> {
    local_files::save_blob(name, &encode_png(svg, sharpness).await?)
}

async fn encode_png(svg: &str, sharpness: f64) -> Option<Blob> {
    let canvas = new_canvas().ok()?;
    draw(svg, &canvas, sharpness).await.ok()?;
    let encoded = Promise::new(&mut |resolve: js_sys::Function, reject: js_sys::Function| {
        let _ = call(&canvas, "toBlob", &[&resolve]).or_else(|_| reject.call0(&JsValue::NULL));
    });
    // A canvas that is too large for the browser gives `null`.
    JsFuture::from(encoded).await.ok()?.dyn_into().ok()
}

pub(super) fn new_canvas() -> Result<HtmlCanvasElement, JsValue> {
    Ok(gloo::utils::document().create_element("canvas")?.unchecked_into())
}

/// A picture as an image that a canvas can draw.
pub(super) async fn load_image(svg: &str) -> Result<HtmlImageElement, JsValue> {
    let kind = BlobPropertyBag::new();
    kind.set_type("image/svg+xml");
    let parts = Array::of1(&JsValue::from_str(&with_typeface(svg).await));
    let blob = Blob::new_with_str_sequence_and_options(&parts, &kind)?;
    let address = Url::create_object_url_with_blob(&blob)?;
    let image = HtmlImageElement::new()?;
    image.set_src(&address);
    let loaded = JsFuture::from(image.decode()).await;
    Url::revoke_object_url(&address)?;
    loaded.map(|_| image)
}

/// Draws a picture, and gives the canvas its size.
async fn draw(svg: &str, canvas: &HtmlCanvasElement, sharpness: f64) -> Result<(), JsValue> {
    let image = load_image(svg).await?;
    let size = |pixels: u32| f64::from(pixels) * sharpness;
    canvas.set_width(size(image.width()) as u32);
    canvas.set_height(size(image.height()) as u32);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let (width, height) = (size(image.width()), size(image.height()));
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
}

pub(super) async fn wait(milliseconds: i32) {
    let mut begin = |resolve: js_sys::Function, _| {
        // If this fails, the film stands still, and nothing else does.
        let _ = gloo::utils::window()
            .set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, milliseconds);
    };
    // The promise is never rejected.
    let _ = JsFuture::from(Promise::new(&mut begin)).await;
}
