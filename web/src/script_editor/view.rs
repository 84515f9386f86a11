//! What the editor shows: the column with the text, and below the picture a caption and controls.

use super::editor::{Editor, Msg, Notice};
use super::examples::{self, Examples};
use super::name_dialog::NameDialog;
use super::{Props, drafts, remarks};
use crate::base::words;
use crate::dialog::manual;
use crate::opening::banners::loading_text;
use crate::reader::{Layout, Reader};
use crate::widgets::playback_controls::{BY_EVENT, step_buttons};
use crate::widgets::shared_widgets::close_button;
use crate::widgets::timeline::Timeline;
use faultline_scenario::protocol_title;
use yew::prelude::*;

impl Editor {
    pub(super) fn view_text(&self, ctx: &Context<Self>) -> Html {
        let title = words::plain("page-script-title");
        let delete = self.draft.is_draft().then(|| self.delete.clone());
        html! {
            <section class="script" aria-label={title.clone()}>
                <div class="script-head">
                    <h2>{ title }</h2>
                    <Examples choose={self.choose.clone()} {delete} />
                </div>
                <div class="script-field" ref={self.host.clone()}></div>
                <div class="script-status" role="status">{ self.view_status(ctx) }</div>
                // In an element of its own, so that the field keeps the one that it is in.
                <div>{ self.view_name_dialog(ctx) }</div>
                <div class="script-links">
                    if manual::is_there() {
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
        let is_own = self.draft.is_draft() || self.draft.is_unsaved;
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
        let held = self.is_held.then(|| {
            with_button(words::plain("page-script-held"), "page-script-play-held", Msg::PlayHeld)
        });
        let spoken = match &self.notice {
            Some(Notice::Spoken(text)) => text.clone(),
            _ => String::new(),
        };
        html! {
            <>
                <p class="visually-hidden">{ spoken }</p>
                if let Some(said) = held.or(notice).or(problem) {
                    { said }
                } else {
                    <p class="script-hint" aria-live="off">{ words::plain("page-script-hint") }</p>
                }
                if !self.lacks.is_empty() {
                    <div class="script-lacks">
                        <p tabindex="0">
                            <b>{ words::plain("page-script-lacks") }</b>
                            { " " }{ self.lacks.join(" ") }
                        </p>
                        { close_button(ctx.link().callback(|_| Msg::HideLacks)) }
                    </div>
                }
                if self.draft.is_unsaved {
                    <p class="script-refusal">{ words::plain("page-script-unsaved") }</p>
                }
            </>
        }
    }

    /// The story as its reader will see it, with the buttons that play it.
    pub(super) fn view_preview(&self, ctx: &Context<Self>) -> Html {
        let Props { lab, playing, presenter, send, .. } = ctx.props();
        let after_buttons = html! { <>{ self.view_moment(ctx) }{ presenter.clone() }</> };
        let telling = lab.telling();
        let advice =
            || html! { <p class="script-advice">{ words::plain("page-script-no-caption") }</p> };
        // There may be captions after the line that has the problem.
        let explanation = (telling.is_none() && self.problem.is_none()).then(advice);
        let of_story = telling.is_some().then_some("of-story");
        html! {
            <div class={classes!("script-preview", "figure-footer", of_story)}>
                <Reader layout={Layout::Figure} {telling} {explanation} send={send.clone()}
                    around_buttons={[step_buttons(send, *playing, BY_EVENT), after_buttons]} />
            </div>
        }
    }

    /// Here the author chooses a moment, and gives it a caption.
    fn view_moment(&self, ctx: &Context<Self>) -> Html {
        let Props { lab, view_version, send, .. } = ctx.props();
        let now = lab.read(|session| session.timeline().moment().time);
        html! {
            <div class="script-moment">
                <Timeline lab={lab.clone()} view_version={*view_version} send={send.clone()}
                    until={self.moments.reach()} playback_refs={self.playback_refs.clone()} />
                <span class="clock">{ words::clock(now) }</span>
                <button type="button" class="secondary-button"
                    onclick={ctx.link().callback(|_| Msg::AddCaption)}>
                    { words::plain("page-script-add-caption") }
                </button>
            </div>
        }
    }

    fn view_name_dialog(&self, ctx: &Context<Self>) -> Option<Html> {
        let (node, refusal) = self.renaming.clone()?;
        let rename = ctx.link().callback(move |name| Msg::Rename(node, name));
        let close = ctx.link().callback(|()| Msg::AskName(None));
        let name = ctx.props().lab.names().of(node);
        Some(html! { <NameDialog {name} {refusal} {rename} {close} /> })
    }
}

fn text_button(ctx: &Context<Editor>, label: String, msg: Msg) -> Html {
    let onclick = ctx.link().callback(move |_| msg.clone());
    html! { <button type="button" class="text-button" {onclick}>{ label }</button> }
}
