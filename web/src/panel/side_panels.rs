//! The panels beside the diagram. On narrow windows they open over it, one at a time. They are a
//! chunk of the program, because a story is read without them.

use crate::actions::user_actions::{LowerView, Selection, Tab, UserAction};
use crate::base::lab::{Command, Session};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::panel::events::Events;
use crate::panel::inspector::Inspector;
use crate::panel::properties::Properties;
use crate::panel::recording::RecordingPanel;
use crate::panel::request_form::RequestForm;
use crate::panel::settings::{SettingsProps, settings};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::shared_widgets::{panels_close_button, tab_button};
use faultline_lab::StopCondition;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

/// What the panels are given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) selection: Option<Selection>,
    pub(crate) open_tab: Option<Tab>,
    /// Whether the user may change the run.
    pub(crate) editable: bool,
    pub(crate) lower_view: Option<LowerView>,
    pub(crate) send: Callback<UserAction>,
}

/// The function that draws the panels.
pub(crate) struct SidePanelsChunk {
    pub(crate) view: fn(Props) -> Html,
}

static SIDE_PANELS: SidePanelsChunk = SidePanelsChunk {
    view: |props| {
        let Props { lab, view_version, selection, open_tab, editable, lower_view, send } = props;
        html! {
            <SidePanels {lab} {view_version} {selection} {open_tab} {editable} {lower_view}
                {send} />
        }
    },
};

chunk!(panels, crate::panel::side_panels::SIDE_PANELS, crate::panel::side_panels::SidePanelsChunk);

/// The panels, and the tabs that open them on narrow windows.
#[component]
fn SidePanels(props: &Props) -> Html {
    let shown = |tab: Tab| (props.open_tab == Some(tab)).then_some("shown");
    let (lab, view_version, selection) = (&props.lab, props.view_version, props.selection);
    let send = &props.send;
    let settings_tab = props.open_tab.filter(|tab| tab.is_settings());
    let settings = settings::loaded().zip(settings_tab);
    let class = classes!(
        "right-column",
        props.open_tab.map(|_| "shown"),
        settings.map(|_| "shows-settings"),
    );
    let settings = settings.map(|(part, tab)| {
        let (lab, send) = (lab.clone(), send.clone());
        let epoch = view_version.epoch;
        let interventions = lab.read(Session::intervention_count);
        (part.view)(SettingsProps { lab, epoch, interventions, selection, tab, send })
    });
    let settings_shown = settings.is_some().then_some("shown");
    // What waits for each node needs the space.
    let idle = selection.is_none().then_some("idle");
    let (properties, tab_name) = properties_or_recording(props);
    let column = use_node_ref();
    {
        // On a narrow window all panels scroll in the same place.
        let column = column.clone();
        use_effect_with(props.open_tab, move |tab| {
            if let Some(column) = column.cast::<Element>() {
                let newest = *tab == Some(Tab::Events);
                column.set_scroll_top(if newest { column.scroll_height() } else { 0 });
            }
        });
    }
    html! {
        <>
            <aside {class} ref={column} aria-label={words::plain("page-panels")}>
                { panels_close_button(send) }
                { run_or_settings(props) }
                <div key={settings_tab.map_or(0, |tab| tab as u32 + 1)}
                    class={classes!("panel-slot", "settings-slot", settings_shown)}>
                    { settings.unwrap_or_default() }
                </div>
                <div class={classes!("panel-slot", "inspector", idle, shown(Tab::Inspector))}>
                    <Inspector lab={lab.clone()} {view_version} {selection} send={send.clone()} />
                </div>
                { request_form(props) }
                <div class={classes!("panel-slot", "properties", shown(Tab::Properties))}>
                    { properties }
                </div>
                <div class={classes!("panel-slot", "fills-height", "events", shown(Tab::Events))}>
                    { view_buttons(props) }
                    <Events lab={lab.clone()} {view_version} {selection} send={send.clone()} />
                </div>
            </aside>
            <nav class="tabs" aria-label={words::plain("page-panels")}>
                { tab(props, Tab::Inspector, "inspector", "page-tab-inspector") }
                { tab(props, Tab::Properties, "properties", tab_name) }
                { tab(props, Tab::Events, "events", "page-events") }
                <>{ for props.editable.then(|| tab(props, Tab::Settings, "", "page-settings")) }</>
            </nav>
        </>
    }
}

/// The panel of the properties, or what a recording has instead, with the id of its name.
fn properties_or_recording(props: &Props) -> (Html, &'static str) {
    let Props { view_version, selection, .. } = *props;
    let (lab, send) = (props.lab.clone(), props.send.clone());
    match lab.read(Session::is_recording) {
        true => (
            html! { <RecordingPanel {lab} {view_version} {selection} {send} /> },
            "recording-title",
        ),
        false => {
            (html! { <Properties {lab} {view_version} {selection} {send} /> }, "page-properties")
        }
    }
}

/// On wide windows: the buttons that switch between the panels about the run and its settings.
fn run_or_settings(props: &Props) -> Html {
    let shown = props.open_tab.filter(|tab| tab.is_settings());
    let button = |open: Option<Tab>, word: &str| {
        let onclick = props.send.reform(move |_: MouseEvent| UserAction::OpenTab(open));
        let pressed = open == shown;
        html! {
            <button type="button" aria-pressed={pressed.to_string()} {onclick}>
                { words::plain(word) }
            </button>
        }
    };
    html! {
        <div class="run-or-settings" role="group" aria-label={words::plain("page-panels")}
            hidden={!props.editable}>
            { button(None, "page-run") }
            { button(Some(Tab::Settings), "page-settings") }
            { button(Some(Tab::ManyRuns), "page-many-runs") }
        </div>
    }
}

/// The form for a request to the selected node.
fn request_form(props: &Props) -> Html {
    let takes_requests = props.editable && props.lab.read(Session::takes_requests);
    let Some(Selection::Node(node)) = props.selection.filter(|_| takes_requests) else {
        return Html::default();
    };
    let (lab, send) = (props.lab.clone(), props.send.clone());
    let shown = (props.open_tab == Some(Tab::Inspector)).then_some("shown");
    html! {
        <div class={classes!("panel-slot", "request-slot", shown)}>
            <RequestForm key={props.view_version.epoch} names={props.lab.names()} {lab} {node}
                {send} />
        </div>
    }
}

/// The buttons that show another view of the run below the graph.
fn view_buttons(props: &Props) -> Html {
    let button = |view: LowerView, word: &str| {
        let shown = props.lower_view == Some(view);
        let wanted = (!shown).then_some(view);
        let onclick = props.send.reform(move |_: MouseEvent| UserAction::ShowView(wanted));
        html! {
            <button type="button" aria-pressed={shown.to_string()} {onclick}>
                { words::plain(word) }
            </button>
        }
    };
    let is_simulated = !props.lab.read(Session::is_scripted);
    let has_logs = is_simulated && !props.lab.has_program();
    html! {
        <div class="view-buttons" role="group" aria-label={words::plain("page-views")}>
            { button(LowerView::SpaceTime, "page-space-time") }
            <>{ for has_logs.then(|| button(LowerView::Logs, "page-logs")) }</>
            { button(LowerView::Clients, "page-clients") }
            <>{ for is_simulated.then(|| button(LowerView::Chart, "page-chart")) }</>
            <>{ for is_simulated.then(|| button(LowerView::Comparison, "page-compare")) }</>
            <>{ for props.editable.then(|| run_until(props)) }</>
        </div>
    }
}

/// The choice of what the run is played on to.
fn run_until(props: &Props) -> Html {
    let conditions = props.lab.read(Session::stop_conditions);
    let option = |(text, _): &(String, StopCondition)| html! { <option>{ text }</option> };
    let options: Vec<Html> = conditions.iter().map(option).collect();
    let send = props.send.clone();
    let onchange = Callback::from(move |event: Event| {
        let select = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
        let Some(select) = select else { return };
        let chosen = usize::try_from(select.selected_index()).unwrap_or(0);
        // The same can be chosen again.
        select.set_selected_index(0);
        if let Some((_, condition)) = chosen.checked_sub(1).and_then(|it| conditions.get(it)) {
            send.emit(UserAction::Do(Command::RunUntil(condition.clone())));
        }
    });
    html! {
        <select aria-label={words::plain("page-run-until")} {onchange}>
            <option selected=true>{ words::plain("page-run-until") }</option>
            <>{ for options }</>
        </select>
    }
}

fn tab(props: &Props, tab: Tab, class: &'static str, word: &str) -> Html {
    let violated = tab == Tab::Properties
        && props.lab.read(|session| {
            let mut broken = session.properties().into_iter().filter_map(|row| row.broken);
            broken.any(|it| session.was_promised(it.event))
        });
    let name = match (tab, props.selection) {
        (Tab::Inspector, Some(Selection::Node(node))) => props.lab.names().of(node),
        _ => words::plain(word),
    };
    let class = classes!(class, violated.then_some("has-violation"));
    tab_button(&props.send, tab, props.open_tab, class, &name)
}
