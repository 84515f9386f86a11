//! The bar below the page that leads back to work which the reader has left.

use super::left_runs::{self, LeftRun};
use crate::actions::scenario_request::WRITE_LINK;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::drop_down;
use faultline_scenario::protocol_title;
use yew::prelude::*;

/// What the bar calls a run.
pub(super) fn name(protocol: &str, title: &str, clock: &str) -> String {
    let mut name = protocol_title(protocol);
    for part in [words::translated(title), clock] {
        if !part.is_empty() && part != name {
            name.extend([" · ", part]);
        }
    }
    name
}

/// The bar, if there is anything to return to.
pub(super) fn view(send: &Callback<UserAction>) -> Html {
    left_runs::read(|all| view_runs(all, send)).unwrap_or_default()
}

fn view_runs(all: &[LeftRun], send: &Callback<UserAction>) -> Option<Html> {
    let open = |run: &LeftRun, link: &str| {
        let request = run.request(link);
        send.reform(move |_: MouseEvent| UserAction::Request(request.clone()))
    };
    let mut offered = all.iter().rev().filter(|run| run.has_work || run.detour.is_some());
    let latest = offered.next()?;
    let label = if latest.link == WRITE_LINK { "page-back-to-script" } else { "page-back-to-run" };
    let (link, [label, text]) = match &latest.detour {
        Some(detour) => (&detour.link, (*detour.texts).clone()),
        None => (&latest.link, [words::plain(label), latest.name.clone()]),
    };
    let mut earlier = Vec::new();
    for run in offered {
        let onclick = open(run, &run.link);
        earlier.push(html! { <button type="button" {onclick}>{ &run.name }</button> });
    }
    let dismiss = send.reform(|_: MouseEvent| {
        left_runs::change(|all| {
            all.iter_mut().for_each(|run| (run.has_work, run.detour) = (false, None));
        });
        UserAction::Redraw
    });
    Some(html! {
        <nav class="way-back" aria-label={label.clone()}>
            <button type="button" class="quiet-button" onclick={open(latest, link)}>
                { icon(Icon::Chevron) }{ label }
            </button>
            <span class={latest.detour.is_none().then_some("run-name")}>{ text }</span>
            if !earlier.is_empty() && latest.detour.is_none() {
                { drop_down("", None, words::plain("page-back-earlier").into(),
                    Html::from_iter(earlier)) }
            }
            <button type="button" class="icon-button" onclick={dismiss}
                aria-label={words::plain("page-back-dismiss")}>{ icon(Icon::Close) }</button>
        </nav>
    })
}
