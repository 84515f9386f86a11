//! The QR code of a link, as large as the window, for those who sit in a hall.

use super::documents::{self, QrShape};
use super::picture_export::save_as_png;
use crate::base::words;
use crate::opening::local_files;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// The code of a longer link has more than 105 modules a side, which a phone does not tell apart
/// on a projection.
const LINK_CHARS_MAX: usize = 1_000;
/// The code of a longer link has more than 65, and is scanned only from the front rows.
const EASY_CHARS_MAX: usize = 425;
/// A longer link is not written below its code: nobody would type it.
const TYPED_CHARS_MAX: usize = 120;
/// The pixels of a module in a file.
const MODULE_PIXELS: usize = 20;

/// What the button is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The whole address.
    pub(crate) url: String,
    /// What it leads to, for the name of a file.
    pub(crate) name: String,
}

/// Where a link works, if that is not wherever the reader is.
pub(super) fn reach(url: &str) -> Option<&'static str> {
    let Some(address) = url.strip_prefix("https://").or(url.strip_prefix("http://")) else {
        return Some(if url.starts_with("file:") { "page-link-file" } else { "page-link-nowhere" });
    };
    let host = address.split([':', '/', '#', '?']).next().unwrap_or_default();
    let is_local = ["localhost", "127.0.0.1", "0.0.0.0"].contains(&host);
    (is_local || address.starts_with("[::1]")).then_some("page-link-local")
}

/// The button that shows the code of a link, and what there is to know about that link.
#[component]
pub(crate) fn QrCode(props: &Props) -> Html {
    let shown = use_state(|| None::<Result<QrShape, String>>);
    let length = [("count", props.url.len().into()), ("most", LINK_CHARS_MAX.into())];
    let onclick = {
        let (shown, url) = (shown.setter(), props.url.clone());
        let too_long = words::say("page-qr-too-long", &length);
        Callback::from(move |_: MouseEvent| {
            let (shown, url, too_long) = (shown.clone(), url.clone(), too_long.clone());
            spawn_local(async move {
                let code = documents::load().await;
                shown.set(Some(code.and_then(|it| (it.qr_code)(&url).ok_or(too_long))));
            });
        })
    };
    let (has_address, fits) = (props.url.starts_with("http"), props.url.len() <= LINK_CHARS_MAX);
    let problem = match &*shown {
        _ if has_address && !fits => words::say("page-qr-too-long", &length),
        Some(Err(reason)) => reason.clone(),
        Some(Ok(_)) | None => String::new(),
    };
    let setter = shown.setter();
    let on_close = Callback::from(move |()| setter.set(None));
    html! {
        <div class="qr-row">
            if has_address {
                <button type="button" disabled={!fits} {onclick}>
                    { words::plain("page-qr") }
                </button>
            }
            <p class="secondary-text" aria-live="polite">
                { words::join_sentences([Some(problem), reach(&props.url).map(words::plain)]) }
            </p>
            if let Some(Ok(code)) = &*shown {
                <LargeCode code={code.clone()} url={props.url.clone()} name={props.name.clone()}
                    {on_close} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LargeCodeProps {
    code: QrShape,
    url: String,
    name: String,
    on_close: Callback<()>,
}

/// The code over everything else. It is dark on white in every theme, as scanners expect it.
#[component]
fn LargeCode(props: &LargeCodeProps) -> Html {
    let (dialog, is_refused) = (use_node_ref(), use_state(|| false));
    use_effect_with(dialog.clone(), |dialog| {
        // Fails only if it is open already.
        let _ = dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    // Closed by the browser, it gives the focus back.
    let element = dialog.clone();
    let close =
        Callback::from(move |()| element.cast().as_ref().map_or((), HtmlDialogElement::close));
    let escape = close.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            // The page would close the dialog below this one as well.
            event.stop_propagation();
            event.prevent_default();
            escape.emit(());
        }
    });
    let button = |word: &str, is_png: bool| {
        let (svg, title, is_refused) = (file(&props.code), props.name.clone(), is_refused.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            let name = local_files::file_name(&title, if is_png { ".qr.png" } else { ".qr.svg" });
            let (svg, is_refused) = (svg.clone(), is_refused.clone());
            spawn_local(async move {
                is_refused.set(match is_png {
                    true => save_as_png(&name, &svg, 1.0).await.is_none(),
                    false => local_files::save(&name, &svg).is_none(),
                });
            });
        });
        html! { <button type="button" {onclick}>{ words::plain(word) }</button> }
    };
    let QrShape { size, path } = &props.code;
    html! {
        <dialog ref={dialog} class="qr-code" aria-label={words::plain("page-qr")} {onkeydown}
            onclose={props.on_close.reform(|_: Event| ())}>
            <svg viewBox={format!("0 0 {size} {size}")} shape-rendering="crispEdges" role="img"
                aria-label={words::plain("page-qr-of-link")}>
                <path d={path.clone()} />
            </svg>
            <p class="qr-link" hidden={props.url.len() > TYPED_CHARS_MAX}>{ &props.url }</p>
            <p hidden={props.url.len() <= EASY_CHARS_MAX}>{ words::plain("page-qr-dense") }</p>
            <p role="alert" hidden={!*is_refused}>{ words::plain("page-cannot-save") }</p>
            <div class="qr-buttons">
                <button type="button" onclick={close.reform(|_: MouseEvent| ())}>
                    { words::plain("page-close") }
                </button>
                { button("page-qr-png", true) }
                { button("page-qr-svg", false) }
            </div>
        </dialog>
    }
}

fn file(QrShape { size, path }: &QrShape) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {size} {size}\" width=\"{0}\" \
         height=\"{0}\" shape-rendering=\"crispEdges\">\n\
         <rect width=\"{size}\" height=\"{size}\" fill=\"#ffffff\"/>\n\
         <path d=\"{path}\"/>\n</svg>\n",
        size * MODULE_PIXELS
    )
}

#[cfg(test)]
mod tests {
    use super::reach;

    #[test]
    fn a_link_that_others_cannot_open_is_recognised() {
        for (url, said) in [
            ("https://example.org/lab/#p=raft", None),
            ("http://localhost.example.org/", None),
            ("http://localhost:8080/#p=raft", Some("page-link-local")),
            ("http://[::1]:8080/", Some("page-link-local")),
            ("file:///C:/faultline.html#p=raft", Some("page-link-file")),
            ("about:srcdoc#p=raft", Some("page-link-nowhere")),
        ] {
            assert_eq!(reach(url), said, "{url}");
        }
    }
}
