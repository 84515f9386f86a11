//! The logs of all nodes as a table, aligned by index; or their fields if the protocol has no log.
//!
//! It is a table of HTML, in which a screen reader moves by cell and the names stay in sight.

use super::lower_view::LowerViewProps;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::diagram::svg_element::hue;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::close_button;
use faultline_kernel::RoleShape;
use faultline_lab::lower_views;
use faultline_picture::SceneNode;
use faultline_picture::lower_views::{RowHeading, Table, TableCell};
use faultline_session::describe;
use faultline_sim::Condition;
use yew::prelude::*;

/// How many columns there are at most.
const COLUMNS_MAX: usize = 60;

/// The view.
#[component]
pub(super) fn LogView(props: &LowerViewProps) -> Html {
    let Table { columns, rows } = props.lab.read(|it| lower_views::table(it, COLUMNS_MAX));
    let scene = props.lab.read(|session| describe::scene(session.timeline()));
    let row = |(heading, cells): (RowHeading, Vec<TableCell>)| {
        let RowHeading { node, name, status, .. } = heading;
        let sign = view_sign(&scene.nodes[node.index()]);
        let selected = props.selection == Some(Selection::Node(node));
        let onclick =
            props.send.reform(move |_: MouseEvent| UserAction::Inspect(Selection::Node(node)));
        html! {
            <tr class={classes!(selected.then_some("selected"))}>
                <th scope="row">
                    <button type="button" class="text-button" {onclick}>{ name }</button>
                    { " " }{ sign }{ status }
                </th>
                <>{ for cells.into_iter().map(view_cell) }</>
            </tr>
        }
    };
    html! {
        <section class="lower-view log-view" aria-label={words::plain("page-logs")}>
            <div class="scrolls" tabindex="0" role="group" aria-label={words::plain("page-logs")}>
                <table>
                    <thead>
                        <tr>
                            <td></td>
                            for column in &columns { <th scope="col">{ column }</th> }
                        </tr>
                    </thead>
                    <tbody>{ for rows.into_iter().map(row) }</tbody>
                </table>
            </div>
            <div class="zoom">
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

/// The sign of a fault, or the crown in the colour of its term.
fn view_sign(node: &SceneNode) -> Html {
    let is_leader = node.role.shape == RoleShape::Crowned;
    let (sign, colour) = match node.condition {
        Condition::Down => (Icon::Crash, Some("is-stopped")),
        Condition::Paused => (Icon::Pause, Some("is-stopped")),
        Condition::Up if is_leader => (Icon::Crown, node.badge.map(hue)),
        Condition::Up => return Html::default(),
    };
    html! { <span class={classes!("row-sign", colour)}>{ icon(sign) }</span> }
}

fn view_cell(cell: TableCell) -> Html {
    let (text, colour, is_settled) = match cell {
        TableCell::Value(text) => return html! { <td>{ text }</td> },
        TableCell::Entry { text, hue: number, is_settled } => (text, hue(number), is_settled),
    };
    let (class, state) = match is_settled {
        true => ("committed", words::plain("page-cell-firm")),
        false => ("uncommitted", words::plain("page-cell-open")),
    };
    html! {
        <td>
            <span class={classes!("log-cell", colour, class)} title={state.clone()}>
                { text }<span class="visually-hidden">{ state }</span>
            </span>
        </td>
    }
}
