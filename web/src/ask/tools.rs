//! The buttons above the table, which replace the whole situation, and the form for pasted text.

use super::draft::{Change, Missing};
use super::kept;
use crate::actions::keyboard_shortcuts::{close_drop_down, focus};
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::drop_down;
use faultline_ask::Situation;
use faultline_scenario::Error;
use faultline_session::Session;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How many characters of its text name one of the reader's situations.
const NAME_CHARS_MAX: usize = 60;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) situation: Situation,
    pub(super) can_undo: bool,
    /// Whether the table shows that situation.
    pub(super) is_shown: bool,
    pub(super) change: Callback<Change>,
}

#[component]
pub(super) fn Tools(Props { lab, situation, can_undo, is_shown, change }: &Props) -> Html {
    let (is_pasting, paste_button) = (use_state(|| false), use_node_ref());
    let examples = use_memo(situation.protocol(), |protocol| examples(protocol));
    let example = |(title, example): &(String, Change)| {
        let example = example.clone();
        let onclick = change.reform(move |_: MouseEvent| {
            focus(close_drop_down(None).and_then(|list| list.first_element_child()));
            example.clone()
        });
        html! { <button type="button" {onclick}>{ title }</button> }
    };
    let own = use_state(Vec::new);
    let read_own = {
        let (own, protocol) = (own.setter(), situation.protocol());
        move |_: MouseEvent| own.set(own_situations(protocol))
    };
    let of_run = use_memo((), |()| lab.read(situations_of_run));
    let source = source(situation, &*of_run, &examples);
    let lab = lab.clone();
    let take_run = change.reform(move |_: MouseEvent| replace(lab.read(Situation::from_moment)));
    let toggle = {
        let is_pasting = is_pasting.clone();
        move |_: MouseEvent| is_pasting.set(!*is_pasting)
    };
    let close = {
        let (is_pasting, paste_button) = (is_pasting.setter(), paste_button.clone());
        Callback::from(move |()| {
            focus(paste_button.cast());
            is_pasting.set(false);
        })
    };
    html! {
        <>
            <div class="ask-tools">
                <p>
                    if *is_shown {
                        <b>{ source }</b>{ " " }
                        <span class="secondary-text">{ words::plain("page-ask-hint") }</span>
                    }
                </p>
                <button type="button" class="quiet-button ask-undo" disabled={!can_undo}
                    onclick={change.reform(|_| Change::Undo)}>
                    { icon(Icon::Undo) }{ words::plain("page-undo") }
                </button>
                <button type="button" ref={paste_button} aria-expanded={is_pasting.to_string()}
                    onclick={toggle}>{ situation.table().paste_label }</button>
                <button type="button" onclick={take_run}>{ words::plain("page-ask-take") }</button>
                // The drafts are read whenever the menu opens.
                <div onclick={read_own}>
                    { drop_down("ask-examples", None, words::plain("page-ask-examples").into(),
                        examples.iter().chain(&*own).map(example).collect()) }
                </div>
            </div>
            if *is_pasting {
                <PasteForm situation={situation.clone()} change={change.clone()} {close} />
            }
        </>
    }
}

/// Says where a situation comes from.
fn source(shown: &Situation, of_run: &[(String, Change)], examples: &[(String, Change)]) -> String {
    let name_in = |all: &[(String, Change)]| {
        let is_shown = |change: &Change| matches!(change, Change::Replace(Ok(it)) if it == shown);
        all.iter().find(|(_, change)| is_shown(change)).map(|(name, _)| name.clone())
    };
    name_in(of_run).unwrap_or_else(|| match name_in(examples) {
        Some(title) => words::say("page-ask-is-example", &[("title", title.into())]),
        None => words::plain("page-ask-is-own"),
    })
}

fn situations_of_run(session: &Session) -> [(String, Change); 2] {
    let time = [("time", words::clock(session.timeline().moment().time).into())];
    let start = Situation::from_scenario(session.timeline().opened_scenario());
    [
        (words::say("page-ask-is-run", &time), replace(Situation::from_moment(session))),
        (words::plain("page-ask-is-start"), replace(start)),
    ]
}

fn examples(protocol: &str) -> Vec<(String, Change)> {
    let examples = Situation::examples(protocol).into_iter();
    let examples = examples.map(|example| (example.title, replace(Ok(example.situation))));
    let empty = (words::plain("page-ask-empty"), replace(Situation::empty(protocol)));
    examples.chain([empty]).collect()
}

fn own_situations(protocol: &str) -> Vec<(String, Change)> {
    let item = |situation: Situation| {
        let lines = situation.to_text().trim().replace('\n', " · ");
        let text: String = lines.chars().take(NAME_CHARS_MAX).collect();
        (words::say("page-ask-draft", &[("text", text.into())]), replace(Ok(situation)))
    };
    kept::all(protocol).into_iter().map(item).collect()
}

fn replace(situation: Result<Situation, Error>) -> Change {
    Change::Replace(situation.map_err(|error| Missing::Run(error.to_string())))
}

#[derive(Properties, PartialEq)]
struct PasteProps {
    situation: Situation,
    change: Callback<Change>,
    close: Callback<()>,
}

/// It opens with the text of the situation, which shows the format and can be copied.
#[component]
fn PasteForm(PasteProps { situation, change, close }: &PasteProps) -> Html {
    let (text, mistake) = (use_state(|| situation.to_text()), use_state(|| None::<String>));
    let field = use_node_ref();
    use_effect_with(field.clone(), |field| {
        focus(field.cast());
        field.cast::<HtmlTextAreaElement>().inspect(|field| field.select());
    });
    let oninput = {
        let text = text.setter();
        move |event: InputEvent| {
            text.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        }
    };
    let read = {
        let (protocol, text, mistake) = (situation.protocol(), text.clone(), mistake.setter());
        let (change, close) = (change.clone(), close.clone());
        move |_: MouseEvent| match Situation::from_text(protocol, &text) {
            Ok(situation) => {
                change.emit(Change::Paste(situation));
                close.emit(());
            }
            Err(error) => mistake.set(Some(error.to_string())),
        }
    };
    html! {
        <div class="ask-paste">
            <label for="ask-pasted">{ situation.table().paste_hint }</label>
            <textarea id="ask-pasted" ref={field} rows="7" spellcheck="false" autocapitalize="off"
                value={(*text).clone()} aria-invalid={mistake.is_some().to_string()} {oninput} />
            <p class="ask-mistakes" role="alert">{ mistake.as_deref().unwrap_or_default() }</p>
            <div class="answer-buttons">
                <button type="button" class="primary-button" onclick={read}>
                    { words::plain("page-ask-read") }
                </button>
                <button type="button" onclick={close.reform(|_| ())}>
                    { words::plain("page-ask-cancel") }
                </button>
            </div>
        </div>
    }
}
