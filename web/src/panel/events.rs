//! The list of events, the latest at the bottom. A click on an event goes to its moment.

use super::{Props, event_row_classes};
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use faultline_scenario::EventRow;
use faultline_session::{Command, describe};
use web_sys::Element;
use yew::prelude::*;

/// How many events are searched, and how many rows are shown.
const EVENTS_SCANNED: u32 = 240;
const ROWS_MAX: usize = 60;
/// While the run plays, the list stays at its end.
const ROWS_PLAYING: usize = 24;
/// Fewer rows than this are not enough, unless there are no more events or very many were searched.
const ROWS_MIN: usize = 12;
const EVENTS_SCANNED_MAX: u32 = 2_400;

/// The panel.
#[component]
pub(crate) fn Events(props: &Props) -> Html {
    let list = use_node_ref();
    let all = props.shows_every_event;
    let only_selected = use_state(|| false);
    let node = match props.selection {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    };
    let absent = props.lab.read(|session| session.timeline().absent_nodes());
    let wanted = |row: &EventRow| {
        // A spare node starts with the others, and then waits unseen until it joins.
        if row.time.0 == 0 && row.node.is_some_and(|node| absent.contains(&node)) {
            return false;
        }
        let is_refusal =
            || props.lab.read(|session| describe::is_refusal(session.timeline(), row.event));
        (all || row.mark.is_some() || is_refusal() || row.begins_step && !row.routine)
            && (!*only_selected || node.is_none() || row.node == node)
    };
    let count = props.lab.read(|session| session.timeline().event_count());
    // Most events may be routine: then earlier ones are looked at as well.
    let (mut begin, mut rows) = (count, Vec::new());
    while begin > 0 && rows.len() < ROWS_MIN && count - begin < EVENTS_SCANNED_MAX {
        let end = begin;
        begin = end.saturating_sub(EVENTS_SCANNED);
        let mut earlier =
            props.lab.read(|session| describe::events_without_text(session.timeline(), begin..end));
        earlier.retain(wanted);
        earlier.append(&mut rows);
        rows = earlier;
    }
    let rows_max = if props.lab.read(|session| session.playback().playing()) {
        ROWS_PLAYING
    } else {
        ROWS_MAX
    };
    let with_text = |row: EventRow| {
        props.lab.read(|it| describe::events(it.timeline(), row.event..row.event + 1))
    };
    let shown = rows.split_off(rows.len().saturating_sub(rows_max));
    let shown: Vec<EventRow> = shown.into_iter().flat_map(with_text).collect();
    {
        let list = list.clone();
        use_effect_with((count, all, *only_selected), move |_| {
            if let Some(list) = list.cast::<Element>() {
                list.set_scroll_top(list.scroll_height());
            }
        });
    }
    let toggle = |state: UseStateHandle<bool>| Callback::from(move |_: Event| state.set(!*state));
    let empty = shown.is_empty();
    let older = begin > 0 || !rows.is_empty();
    html! {
        <div class="panel events">
            <div class="filters" hidden={node.is_none()}>
                <label><input type="checkbox" checked={*only_selected}
                    onchange={toggle(only_selected.clone())} />
                    { words::plain("page-events-selected") }</label>
            </div>
            <p class="secondary-text" hidden={!older}>{ words::plain("page-events-older") }</p>
            <ol class="event-list" ref={list}>
                { for shown.into_iter().map(|row| event(props, row)) }
            </ol>
            <p class="secondary-text" hidden={!empty}>{ words::plain("page-events-none") }</p>
        </div>
    }
}

fn event(props: &Props, row: EventRow) -> Html {
    let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
    let class = event_row_classes(&row);
    let clock = props.lab.read(|session| words::clock_of(session, row.time));
    html! {
        <li {class} key={row.event}>
            <button type="button" class="event-text"
                onclick={onclick(UserAction::Do(Command::Seek(row.moment)))}>
                <time>{ clock }</time><span>{ row.text }</span>
            </button>
            <button type="button" class="explain-button" hidden={row.cause.is_none()}
                onclick={onclick(UserAction::Explain(Some(row.event)))}>
                { words::plain("page-why") }
            </button>
        </li>
    }
}
