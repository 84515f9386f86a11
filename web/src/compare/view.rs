//! Puts the pane together: its lists, its dots, its sentences, and what *Share* offers for it.

use super::choices::Choices;
use super::pane::{Msg, Pane, Shown, Status};
use super::{Props, dots};
use crate::actions::keyboard_shortcuts::moves_slider;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::diagram::painter::lower_views::paint_shapes;
use crate::dialog::save_chart::SaveChart;
use crate::dialog::share::{Share, Subject, Target};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::drop_down;
use faultline_lab::drawing::Still;
use faultline_picture::{FONT_FAMILY, Point};
use faultline_session::saved;
use std::rc::Rc;
use yew::prelude::*;

impl Pane {
    pub(super) fn view_pane(&self, ctx: &Context<Self>) -> Html {
        let Props { editable, is_sharing, send, .. } = ctx.props();
        let tell = ctx.link().callback(|msg: Msg| msg);
        // These keys scroll the pane, and do not move the hidden run.
        let onkeydown = |event: KeyboardEvent| {
            if moves_slider(&event) {
                event.stop_propagation();
            }
        };
        html! {
            <main class="compare" ref={&self.section} tabindex="-1" {onkeydown}
                aria-label={words::plain("page-compare-settings")}>
                <div class="compare-head">
                    if let Some(shown) = &self.shown {
                        if *editable {
                            <Choices offered={Rc::clone(&self.offered)} send={send.clone()}
                                choice={shown.comparison.choice().clone()} />
                        } else {
                            <h2>{ &shown.chart.title }</h2>
                        }
                    }
                    <button type="button" class="quiet-button"
                        onclick={send.reform(|_| UserAction::Ask(None))}>
                        { icon(Icon::Close) }{ words::plain("page-dots-close") }
                    </button>
                </div>
                if let Some(shown) = &self.shown {
                    { dots::view(shown, &tell) }
                    { view_curves(shown) }
                    { view_sentences(shown, *editable, &tell) }
                    if *is_sharing {
                        { view_share(shown, ctx.props()) }
                    }
                } else if self.status == Status::NotLoaded {
                    <p role="alert">{ words::plain("page-dots-not-loaded") }</p>
                    <button type="button" onclick={tell.reform(|_| Msg::Load)}>
                        { words::plain("page-try-again") }
                    </button>
                } else if self.status != Status::Ready {
                    <p>{ words::plain("page-loading-part") }</p>
                }
            </main>
        }
    }
}

fn view_curves(shown: &Shown) -> Html {
    let width = (gloo::utils::document_element().client_width() - 32).clamp(280, 720) as f32;
    let Some(curves) = shown.comparison.curves(Point::default(), width) else {
        return html! { <div hidden=true /> };
    };
    html! {
        <svg class="compare-curves" role="img" aria-label={curves.title.clone()} fill="none"
            viewBox={format!("0 0 {} {}", curves.size.x, curves.size.y)} width={width.to_string()}
            font-family={FONT_FAMILY}>
            { paint_shapes(&curves.shapes) }
        </svg>
    }
}

fn view_sentences(shown: &Shown, editable: bool, tell: &Callback<Msg>) -> Html {
    let Shown { comparison, chart, marked, is_stopped } = shown;
    let verdict =
        if shown.is_playing() { words::plain("page-dots-playing") } else { comparison.verdict() };
    let marked = marked.and_then(|(row, seed)| comparison.describe(row, seed));
    let hint = marked.unwrap_or_else(|| words::for_pointer(&words::plain("page-dots-hint")));
    let switch = if *is_stopped { "page-dots-resume" } else { "page-dots-stop" };
    let still = (!shown.is_playing()).then(|| Rc::new(Still::of_comparison(comparison)));
    let others = chart.rows.iter().enumerate().filter(|(_, row)| !row.is_current);
    let beside = others.map(|(index, row)| {
        html! {
            <button type="button" onclick={tell.reform(move |_| Msg::Beside(index))}>
                { words::say("page-dots-beside", &[("value", row.label.as_str().into())]) }
            </button>
        }
    });
    html! {
        <>
            <div class="compare-verdict">
                <p role="status">{ verdict }</p>
                if !comparison.is_done() {
                    <button type="button" onclick={tell.reform(|_| Msg::StopOrResume)}>
                        { words::plain(switch) }
                    </button>
                }
            </div>
            if let Some(still) = still {
                <SaveChart title={chart.title.clone()}
                    still={Callback::from(move |()| Still::clone(&still))} />
            }
            <div class="compare-notes">
                <p class="compare-hint">{ hint }</p>
                <p>{ &chart.caption }</p>
                for note in &chart.notes {
                    <p>{ note }</p>
                }
            </div>
            if editable {
                { drop_down("", None, words::plain("page-compare").into(), beside.collect()) }
            }
        </>
    }
}

fn view_share(Shown { comparison, chart, .. }: &Shown, Props { lab, send, .. }: &Props) -> Html {
    crate::dialog::add_texts();
    let fragment =
        [lab.read(|session| saved::fragment(session.timeline())), comparison.choice().question()]
            .join("&ask=");
    let target = Target::page(fragment, chart.title.clone(), ["page-dots-link", "page-dots-frame"]);
    let still = Rc::new(Still::of_comparison(comparison));
    let subject = Subject::of_page(words::plain("page-dots-share"), target).with_picture(still);
    // A dialog that was opened early gets the finished picture.
    let key = u8::from(comparison.is_done());
    let subject = Callback::from(move |()| subject.clone());
    html! { <Share {key} {subject} send={send.clone()} /> }
}
