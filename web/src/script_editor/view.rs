//! What the editor shows: the column with the text, and below the picture a caption and controls.

use super::editor::{Editor, Msg, Notice};
use super::examples::{self, Examples};
use super::{Props, drafts, remarks};
use crate::actions::user_actions::{Dialog, ShareAs, UserAction};
use crate::base::lab::{Session, Time, protocol_title};
use crate::base::words;
use crate::browser::loader;
use crate::dialog::manual;
use crate::glossary::marked;
use crate::opening::scenario_loading::loading_text;
use crate::panel::story::view_question;
use crate::widgets::icons::{Icon, icon, icon_of_path};
use yew::prelude::*;

/// The ways to publish, each with its name and its icon.
const EXPORTS: [(ShareAs, &str, &str); 4] = [
    (ShareAs::Picture, "page-script-picture", "M3 3h12v12H3zM5 15l6.5-6.5L15 12M6.5 6.5v.1"),
    (ShareAs::Strip, "page-script-strip", "M3 3h12v12H3zM7 3v12M11 3v12"),
    (ShareAs::Film, "page-script-gif", "M3 3h12v12H3zM6 3v12M12 3v12M3 7h3M3 11h3m6-4h3m-3 4h3"),
    (ShareAs::Embed, "page-script-embed", "M6 5L2 9l4 4M12 5l4 4-4 4"),
];

impl Editor {
    pub(super) fn view_text(&self, ctx: &Context<Self>) -> Html {
        let title = words::plain("page-script-title");
        let delete = self.draft.is_stored().then(|| self.delete.clone());
        html! {
            <section class="script" aria-label={title.clone()}>
                <div class="script-head">
                    <h2>{ title }</h2>
                    <Examples choose={self.choose.clone()} {delete} />
                </div>
                <div class="script-field" ref={self.host.clone()}></div>
                <div class="script-status" role="status">{ self.view_status(ctx) }</div>
                <div class="script-links">
                    if !loader::is_single_file() {
                        <a class="text-button" href={manual::SCRIPTS} target="_blank"
                            rel="noopener">
                            { words::plain("page-script-manual") }
                        </a>
                    }
                    { text_button(ctx, words::plain("page-script-save"), Msg::Save) }
                    { self.view_way_back(ctx) }
                </div>
            </section>
        }
    }

    /// Leads from an example, or from someone else's script, to the user's own.
    fn view_way_back(&self, ctx: &Context<Self>) -> Html {
        let is_own = self.draft.is_stored() || self.draft.is_unsaved;
        let latest = if is_own { None } else { drafts::all().into_iter().next() };
        let Some(draft) = latest else { return Html::default() };
        let label = words::say("page-script-own", &[("title", examples::name(&draft.text).into())]);
        text_button(ctx, label, Msg::Choose(draft.text))
    }

    fn view_status(&self, ctx: &Context<Self>) -> Html {
        let with_button = |text: String, word: &str, msg: Msg| {
            html! { <p>{ text }{ " " }{ text_button(ctx, words::plain(word), msg) }</p> }
        };
        let notice = self.notice.as_ref().and_then(|notice| match notice {
            Notice::Loading(id) => Some(html! { <p>{ loading_text(&protocol_title(id)) }</p> }),
            Notice::NotLoaded(id) => {
                let protocol = [("protocol", protocol_title(id).into())];
                Some(html! {
                    <p>
                        { words::say("page-not-loaded", &protocol) }{ " " }
                        { text_button(ctx, words::plain("page-try-again"), Msg::Read) }{ " " }
                        { text_button(ctx, words::plain("page-reload"), Msg::Reload) }
                    </p>
                })
            }
            Notice::Refusal(text) => Some(html! { <p class="script-refusal">{ text }</p> }),
            Notice::Replaced => {
                let text = words::plain("page-script-replaced");
                Some(with_button(text, "page-script-undo", Msg::Undo))
            }
            Notice::Spoken(_) => None,
        });
        let problem = self.problem.as_ref().map(|remark| {
            let go_there = Msg::GoToLine(remark.line);
            with_button(remarks::summary(remark), "page-script-show-line", go_there)
        });
        let spoken = match &self.notice {
            Some(Notice::Spoken(text)) => text.clone(),
            _ => String::new(),
        };
        html! {
            <>
                <p class="visually-hidden">{ spoken }</p>
                if let Some(said) = notice.or(problem) {
                    { said }
                } else {
                    <p class="script-hint" aria-live="off">{ words::plain("page-script-hint") }</p>
                }
                if self.draft.is_unsaved {
                    <p class="script-refusal">{ words::plain("page-script-unsaved") }</p>
                }
            </>
        }
    }

    /// The caption of this moment. One that the run has left behind recedes.
    pub(super) fn view_caption(&self, ctx: &Context<Self>) -> Html {
        let Props { lab, send, .. } = ctx.props();
        let now = lab.read(Session::moment).time;
        let content = match lab.story() {
            None => html! {
                <p class="script-advice">{ words::plain("page-script-no-caption") }</p>
            },
            Some(story) => {
                let current = story.steps.iter().zip(&story.moments).rfind(|(_, at)| **at <= now);
                let step = current.map(|(step, at)| {
                    let question = step.question.iter().map(|it| view_question(send, &story, it));
                    html! {
                        <div class={(*at < now).then_some("secondary-text")}>
                            <p>{ marked(&step.text) }</p>
                            <>{ for question }</>
                            if let Some(task) = &step.exercise {
                                <p class="question-text">{ marked(&task.text) }</p>
                            }
                        </div>
                    }
                });
                step.unwrap_or_default()
            }
        };
        let name = words::plain("page-script-caption");
        let asks = lab.read(|it| it.opened_scenario().steps.iter().any(|it| it.question.is_some()));
        let class = classes!("script-caption", asks.then_some("with-question"));
        html! { <section {class} aria-label={name} tabindex="0">{ content }</section> }
    }

    pub(super) fn view_controls(&self, ctx: &Context<Self>) -> Html {
        let Props { lab, playing, send, .. } = ctx.props();
        let now = lab.read(Session::moment).time;
        // They are never `disabled`, which would take the focus from them.
        let turn = |forward: bool, class: &'static str, word: &str| {
            let is_idle = self.moments.stop_from(now, forward).is_none();
            html! {
                <button type="button" {class} aria-disabled={is_idle.then_some("true")}
                    onclick={ctx.link().callback(move |_| Msg::Turn(forward))}>
                    { icon(Icon::Chevron) }{ words::plain(word) }
                </button>
            }
        };
        let export = |(form, word, path): (ShareAs, &str, &'static str)| {
            let onclick = send.reform(move |_| UserAction::ShowDialog(Some(Dialog::ShareAs(form))));
            html! {
                <button type="button" class="quiet-button" aria-haspopup="dialog" {onclick}>
                    { icon_of_path(path) }{ words::plain(word) }
                </button>
            }
        };
        let (sign, word) =
            if *playing { (Icon::Pause, "page-pause") } else { (Icon::Play, "page-play") };
        html! {
            <section class="script-controls" aria-label={words::plain("page-script-controls")}>
                <div class="script-steps">
                    { turn(false, "script-back", "page-script-back") }
                    <span class="script-position">{ self.position(now) }</span>
                    { turn(true, "script-next", "page-script-next") }
                    <button type="button" class="quiet-button script-play"
                        onclick={ctx.link().callback(|_| Msg::PlayOrPause)}>
                        { icon(sign) }{ words::plain(word) }
                    </button>
                </div>
                <div class="script-exports">{ for EXPORTS.into_iter().map(export) }</div>
            </section>
        }
    }

    /// Such as “2 of 3”.
    pub(super) fn position(&self, time: Time) -> String {
        let (step, count) = (self.moments.reached(time), self.moments.stops.len());
        words::say("page-script-position", &[("step", step.into()), ("count", count.into())])
    }
}

fn text_button(ctx: &Context<Editor>, label: String, msg: Msg) -> Html {
    let onclick = ctx.link().callback(move |_| msg.clone());
    html! { <button type="button" class="text-button" {onclick}>{ label }</button> }
}
