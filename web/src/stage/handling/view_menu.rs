//! The menu *View*: the protocol's pictures, the views below them, the details, and the zoom.

use super::{Handling, closest, zoom};
use crate::actions::allowed::Inspection;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{LowerView, Panel, UserAction};
use crate::base::words;
use crate::browser::run_chunks::{figures, sequence_diagram};
use crate::stage::Props;
use crate::state::lab_handle::LabHandle;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::drop_down;
use faultline_explain::why;
use faultline_picture::sequence::VIEW as SEQUENCE_VIEW;
use faultline_scenario::protocol_title;
use faultline_session::describe;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How many pictures a playground offers before *More*.
const PICTURES_MAX: usize = 4;

impl Handling {
    pub(super) fn view_menu(&self, ctx: &Context<Self>) -> Html {
        let (lab, send) = (&ctx.props().stage.lab, &ctx.props().stage.send);
        let (views, shown) = lab.read(|session| {
            (describe::views(session.timeline()), session.story().view_id().to_owned())
        });
        let writes_lines = ctx.props().stage.writes_lines();
        let sequence = (SEQUENCE_VIEW, words::plain("page-view-sequence"));
        let name = match views.iter().chain([&sequence]).find(|(id, _)| *id == shown) {
            Some((_, view)) => words::say("page-view-named", &[("view", view.as_str().into())]),
            None => words::plain("page-view-menu"),
        };
        let choice = |(id, name): (&'static str, String)| {
            let (lab, send) = (lab.clone(), send.clone());
            let onclick = move |event: MouseEvent| {
                close(&event);
                if writes_lines {
                    send.emit(UserAction::WriteView(id));
                } else {
                    spawn_local(show(lab.clone(), send.clone(), id));
                }
            };
            html! {
                <button type="button" aria-current={(id == shown).then_some("true")} {onclick}>
                    { name }
                </button>
            }
        };
        let label = html! {
            <>
                <span class="view-name">{ name.clone() }</span>
                <span class="view-short">{ words::plain("page-view-menu") }</span>
            </>
        };
        let count = if lab.has_story() { views.len() } else { views.len().min(PICTURES_MAX) };
        let (first, more) = views.split_at(count);
        let items = html! {
            <>
                <div hidden={views.len() < 2}>
                    <>{ for first.iter().cloned().map(choice) }</>
                    <details hidden={more.is_empty()}
                        open={more.iter().any(|(id, _)| *id == shown)}>
                        <summary class="button">
                            { words::plain("page-actions-more") }{ icon(Icon::Chevron) }
                        </summary>
                        <>{ for more.iter().cloned().map(choice) }</>
                    </details>
                </div>
                <div hidden={views.len() < 2}>{ choice(sequence) }</div>
                { view_others(&ctx.props().stage, &views) }
                { zoom::view_buttons(ctx, self.zoom) }
            </>
        };
        drop_down("view-menu", Some(name), label, items)
    }
}

/// What opens below the picture, in the column, or in the place of the run.
fn view_others(stage: &Props, pictures: &[(&str, String)]) -> Html {
    let item = |id: &str, is_pressed: Option<bool>, action: UserAction| {
        let onclick = stage.send.reform(move |event: MouseEvent| {
            close(&event);
            action.clone()
        });
        html! {
            <button type="button" aria-pressed={is_pressed.map(|it| it.to_string())} {onclick}>
                { words::plain(id) }
            </button>
        }
    };
    let lab = &stage.lab;
    let has_picture = |id: &str| pictures.iter().any(|(own, _)| *own == id);
    let is_simulated = !lab.read(|session| session.timeline().is_prerecorded());
    let is_of_library = is_simulated && !lab.has_program();
    let compares = is_simulated && stage.chrome.has_toolbar && stage.chrome.may.ask;
    // Each is left out where a picture, the sequence diagram or *Compare* has the same.
    let lower_views = [
        (LowerView::SpaceTime, "page-space-time", pictures.len() < 2),
        (LowerView::Logs, "page-view-table", is_of_library && !has_picture("logs")),
        (LowerView::Clients, "page-clients", !has_picture("clients") && !has_picture("history")),
        (LowerView::Chart, "page-chart", is_simulated),
        (LowerView::Comparison, "page-compare", is_simulated && !compares),
    ];
    let lower_views = lower_views.into_iter().filter_map(|(view, id, is_listed)| {
        let is_shown = stage.lower_view == Some(view);
        let action = UserAction::ShowView((!is_shown).then_some(view));
        is_listed.then(|| item(id, Some(is_shown), action))
    });
    let has_details = stage.allowed.inspection >= Inspection::State;
    let why = if lab.read(why::has_algorithm) { "page-view-algorithm" } else { "page-why" };
    html! {
        <div>
            if has_details {
                <div class="lower-views">{ for lower_views }</div>
            }
            { item(why, None, UserAction::ExplainCurrent) }
            if has_details {
                { item("page-details", None, UserAction::ShowPanel(Some(Panel::Details))) }
            }
            if has_details && compares {
                { item("page-compare-settings", None, UserAction::compare()) }
            }
        </div>
    }
}

/// Closes the menu around a pressed item. After a key, the menu's button gets the focus back.
pub(super) fn close(event: &MouseEvent) {
    let Some(menu) = closest(event, ".view-menu") else { return };
    // Fails for no name.
    let _ = menu.remove_attribute("open");
    if event.detail() == 0 {
        focus(menu.first_element_child());
    }
}

/// Shows a view, once the code of its figure is loaded.
async fn show(lab: LabHandle, send: Callback<UserAction>, id: &'static str) {
    let protocol = lab.read(|session| session.timeline().protocol());
    let is_ready = match id {
        "" => true,
        SEQUENCE_VIEW => sequence_diagram::load().await,
        _ => figures::load().await,
    };
    if !is_ready {
        let text = words::say("page-not-loaded", &[("protocol", protocol_title(protocol).into())]);
        return send.emit(UserAction::Banner(Some(text)));
    }
    // Another protocol may have been opened meanwhile.
    if protocol == lab.read(|session| session.timeline().protocol()) {
        lab.set_view(id);
        send.emit(UserAction::Redraw);
    }
}
