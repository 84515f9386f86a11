//! What each client asked and was told: a bar from its call to its answer, and whether all of it is
//! linearizable.

use super::element_size::use_size;
use super::lower_view::LowerViewProps;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::diagram::painter::lower_views::{paint_shapes, paint_with};
use crate::diagram::svg_element::number;
use crate::widgets::shared_widgets::close_button;
use faultline_analysis::client_operations;
use faultline_guests::recording;
use faultline_kernel::Time;
use faultline_picture::Colour;
use faultline_picture::lower_views::{Id, Operation, ViewMark, lay_out_operations};
use faultline_scenario::{ClientOperation, Linearizability, OperationResult};
use faultline_session::Command;
use faultline_sim::Party;
use yew::prelude::*;

/// How many operations are shown at most: the last ones.
const OPERATIONS_MAX: usize = 40;

/// The view.
#[component]
pub(super) fn ClientView(props: &LowerViewProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&element);
    let recorded = props.lab.read(|session| recording::client_operations(session, OPERATIONS_MAX));
    let (operations, linearizability) = recorded.unwrap_or_else(|| {
        props.lab.read(|session| client_operations::latest(session, OPERATIONS_MAX))
    });
    let now = props.lab.read(|session| session.timeline().moment().time);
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
    let bars: Vec<Operation> = operations.iter().map(|it| bar(props, it, now)).collect();
    let drawing = lay_out_operations(&bars, size.x);
    let own_group = |mark: &ViewMark<'_>| {
        let operation = operations.iter().find(|it| mark.id == Id::Event(it.event))?;
        Some(view_operation(props, operation, mark))
    };
    html! {
        <section class="lower-view client-view" aria-label={words::plain("page-clients")}>
            <div class="scrolls" tabindex="0" role="group"
                aria-label={words::plain("page-clients")}>
                <p class={classes!("verdict", is_broken.then_some("broken"))}>{ verdict }</p>
                <ul class="visually-hidden">
                    { for operations.iter().map(|it| html! { <li>{ in_words(it) }</li> }) }
                </ul>
                <div class="surface" ref={element} aria-hidden="true">
                    <svg height={number(drawing.size().y)}>
                        { paint_with(&drawing, own_group) }
                    </svg>
                </div>
            </div>
            <div class="zoom">
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

fn bar(props: &LowerViewProps, operation: &ClientOperation, now: Time) -> Operation {
    let client = match operation.client {
        Party::Node(node) => {
            props.lab.read(|session| faultline_lab::lower_views::short_name(session, node))
        }
        Party::Client(client) => client.to_string(),
    };
    Operation {
        event: operation.event,
        client,
        from: operation.from,
        until: operation.until.unwrap_or(now),
        label: operation.label.clone(),
        colour: match operation.result {
            OperationResult::Done => Colour::Good,
            OperationResult::Contradicts => Colour::Violation,
            OperationResult::Failed | OperationResult::Unknown => Colour::Quiet,
        },
        is_unknown: operation.result == OperationResult::Unknown,
    }
}

/// An operation for a tooltip or a screen reader.
fn in_words(operation: &ClientOperation) -> String {
    [&operation.sentence, " ", &operation.label].concat()
}

/// A bar with its label. A click goes to the moment of the call.
fn view_operation(
    props: &LowerViewProps,
    operation: &ClientOperation,
    mark: &ViewMark<'_>,
) -> Html {
    let contradicts = (operation.result == OperationResult::Contradicts).then_some("contradicts");
    let call = operation.from;
    let onclick = props.send.reform(move |_: MouseEvent| UserAction::Do(Command::SeekTime(call)));
    html! {
        <g class={classes!("operation", contradicts)} {onclick}>
            <title>{ in_words(operation) }</title>
            { paint_shapes(mark.shapes) }
        </g>
    }
}
