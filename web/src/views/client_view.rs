//! What each client asked and was told: a bar from its call to its answer, and whether all of it is
//! linearizable.

use super::lower_view::LowerViewProps;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, Time};
use crate::base::words;
use crate::widgets::shared_widgets::close_button;
use faultline_lab::{ClientOperation, Linearizability, OperationResult, Party, recording};
use web_sys::Element;
use yew::prelude::*;

/// How many operations are shown at most: the last ones.
const OPERATIONS_MAX: usize = 40;
/// The height of a client's row, in pixels.
const ROW_HEIGHT: u32 = 40;
/// The width of a bar, in percent of the row: an operation may take no time at all.
const WIDTH_MIN: f64 = 0.6;
/// The width of a letter, and that of the list until it has been drawn, in pixels.
const LETTER_WIDTH: f64 = 8.0;
const WIDTH_FIRST: i32 = 240;
/// How far a label may reach beyond the ends of its row, in pixels. A transaction's can be long.
const OVERHANG_MAX: f64 = 100.0;

/// The view.
#[component]
pub(super) fn ClientView(props: &LowerViewProps) -> Html {
    let list = use_node_ref();
    let recorded = props.lab.read(|session| recording::client_operations(session, OPERATIONS_MAX));
    let (operations, linearizability) = recorded
        .unwrap_or_else(|| props.lab.read(|session| session.client_operations(OPERATIONS_MAX)));
    let now = props.lab.read(|session| session.moment().time);
    let verdict = match &linearizability {
        _ if operations.is_empty() => words::plain("page-client-view-none"),
        Linearizability::Holds => words::plain("page-client-view-hold"),
        Linearizability::Broken(key) => {
            words::say("page-client-view-broken", &[("key", key.as_str().into())])
        }
        Linearizability::Undecided => words::plain("page-client-view-undecided"),
    };
    let about_others = props.lab.read(recording::about_operations);
    let verdict = about_others.filter(|_| !operations.is_empty()).unwrap_or(verdict);
    let is_broken = matches!(linearizability, Linearizability::Broken(_));
    let rows = rows(props, &operations);
    let has_long_names = rows.iter().any(|row| row.0.len() > "n100".len());
    let first = operations.first().map_or(Time::ZERO, |operation| operation.from);
    // Nothing is to be seen after the last answer.
    let last = operations.iter().map(|operation| operation.until.unwrap_or(now)).max();
    let scale = Scale { first, span: last.unwrap_or(now).since(first).0.max(1) as f64 };
    let width = list.cast::<Element>().map_or(0, |list| list.client_width());
    let row = |(place, (client, operations)): (usize, &(String, Vec<&ClientOperation>))| {
        let shown = labels_that_fit(operations, &scale, f64::from(width.max(WIDTH_FIRST)));
        let bars = operations.iter().zip(shown);
        let bars = bars.map(|(operation, shown)| view_operation(props, operation, &scale, shown));
        let is_first = place == 0 || rows[place - 1].0 != *client;
        html! {
            <li>
                <span class="client-name">{ for is_first.then_some(client) }</span>
                <span class="visually-hidden">{ for operations.iter().map(in_words) }</span>
                <svg height={ROW_HEIGHT.to_string()} aria-hidden="true">{ for bars }</svg>
            </li>
        }
    };
    html! {
        <section class="lower-view client-view" aria-label={words::plain("page-clients")}>
            <div class="scrolls" tabindex="0" role="group"
                aria-label={words::plain("page-clients")}>
                <p class={classes!("verdict", is_broken.then_some("broken"))}>{ verdict }</p>
                <ul ref={list.clone()} class={classes!(has_long_names.then_some("long-names"))}>
                    { for rows.iter().enumerate().map(row) }
                </ul>
            </div>
            <div class="zoom">
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

/// The rows with their clients. One that does not wait for its answers has a row for each operation
/// at a time.
fn rows<'a>(
    props: &LowerViewProps,
    operations: &'a [ClientOperation],
) -> Vec<(String, Vec<&'a ClientOperation>)> {
    let mut rows: Vec<(String, Vec<&ClientOperation>)> = Vec::new();
    for operation in operations {
        let client = match operation.client {
            Party::Node(node) => props.lab.read(|session| session.short_name(node)),
            Party::Client(client) => client.to_string(),
        };
        let is_free = |row: &&mut (String, Vec<&ClientOperation>)| {
            let last = row.1.last().and_then(|last| last.until);
            row.0 == client && last.is_some_and(|until| until <= operation.from)
        };
        match rows.iter_mut().find(is_free) {
            Some(row) => row.1.push(operation),
            None => {
                let place = rows.iter().rposition(|row| row.0 == client);
                rows.insert(place.map_or(rows.len(), |it| it + 1), (client, vec![operation]));
            }
        }
    }
    rows
}

/// An operation for a screen reader.
fn in_words(operation: &&ClientOperation) -> String {
    [&operation.sentence, " ", &operation.label, ". "].concat()
}

/// Whether there is space for the label of each operation beside the one before.
fn labels_that_fit(operations: &[&ClientOperation], scale: &Scale, width: f64) -> Vec<bool> {
    let mut free_from = -OVERHANG_MAX;
    let fits = |operation: &&ClientOperation| {
        let until = operation.until.map_or(100.0, |until| scale.percent(until));
        let middle = (scale.percent(operation.from) + until) / 200.0 * width;
        let half = operation.label.chars().count() as f64 * LETTER_WIDTH / 2.0;
        let fits = middle - half >= free_from && middle + half <= width + OVERHANG_MAX;
        if fits {
            free_from = middle + half;
        }
        fits
    };
    operations.iter().map(fits).collect()
}

/// A bar. It goes to the moment of the call.
fn view_operation(
    props: &LowerViewProps,
    operation: &ClientOperation,
    scale: &Scale,
    has_label: bool,
) -> Html {
    let from = scale.percent(operation.from);
    let until = operation.until.map_or(100.0, |until| scale.percent(until));
    let width = (until - from).max(WIDTH_MIN);
    let class = match (operation.result, operation.until) {
        (OperationResult::Done, _) => "done",
        (OperationResult::Contradicts, _) => "contradicts",
        (OperationResult::Failed, _) => "failed",
        (OperationResult::Unknown, Some(_)) => "unknown",
        (OperationResult::Unknown, None) => "open",
    };
    let call = operation.from;
    let onclick = props.send.reform(move |_: MouseEvent| UserAction::Do(Command::SeekTime(call)));
    html! {
        <g key={operation.event} class={classes!("operation", class)} {onclick}>
            <title>{ &operation.sentence }{ " " }{ &operation.label }</title>
            <rect x={percent(from)} width={percent(width)} y="4" height="14" rx="4" />
            { for has_label.then(|| html! {
                <text x={percent(from + width / 2.0)} y="33">{ &operation.label }</text>
            }) }
        </g>
    }
}

/// A share of the width for an attribute, in whole hundredths of a percent.
fn percent(share: f64) -> String {
    format!("{:.2}%", share.max(0.0))
}

/// From times to shares of the width.
struct Scale {
    first: Time,
    span: f64,
}

impl Scale {
    fn percent(&self, time: Time) -> f64 {
        time.since(self.first).0 as f64 / self.span * 100.0
    }
}
