//! The logs of all nodes as a table, aligned by index; or their fields if the protocol has no log.

use super::lower_view::LowerViewProps;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::lab::{CellState, Condition, NodeId, Session, StripCell};
use crate::base::words;
use crate::diagram::svg_element::hue;
use crate::widgets::shared_widgets::close_button;
use faultline_lab::NodeTable;
use yew::prelude::*;

/// The text of an entry without a command.
const EMPTY_ENTRY: &str = "–";
/// How many columns there are at most.
const COLUMNS_MAX: usize = 60;

/// The view.
#[component]
pub(super) fn LogView(props: &LowerViewProps) -> Html {
    let table = props.lab.read(|session| session.node_table(COLUMNS_MAX));
    let (heads, rows): (Vec<String>, Vec<Vec<Html>>) = match table {
        NodeTable::Logs { first, columns, rows, has_terms } => {
            let row = |cells: Vec<(usize, StripCell)>| {
                let mut row = vec![html! { <td></td> }; columns];
                for (column, cell) in cells {
                    row[column] = view_cell(&cell, has_terms);
                }
                row
            };
            let heads = (first..first + columns).map(|index| index.to_string());
            (heads.collect(), rows.into_iter().map(row).collect())
        }
        NodeTable::Fields { names, rows } => {
            let row = |values: Vec<String>| {
                values.into_iter().map(|value| html! { <td>{ value }</td> }).collect()
            };
            (names, rows.into_iter().map(row).collect())
        }
    };
    let (roles, names) = (props.lab.read(Session::scene).nodes, props.lab.names());
    let row = |(place, cells): (usize, Vec<Html>)| {
        let node = NodeId(place as u32);
        let selected = props.selection == Some(Selection::Node(node));
        let onclick =
            props.send.reform(move |_: MouseEvent| UserAction::Select(Some(Selection::Node(node))));
        let name = names.of(node);
        let role = roles.get(place).map(|node| match node.condition {
            Condition::Up => words::plain(node.role_word),
            Condition::Down => words::plain("page-node-crashed"),
            Condition::Paused => words::plain("page-node-paused"),
        });
        html! {
            <tr class={classes!(selected.then_some("selected"))}>
                <th scope="row">
                    <button type="button" class="text-button" {onclick}>{ name }</button>
                    { " " }{ role.unwrap_or_default() }
                </th>
                { for cells }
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
                            { for heads.iter().map(|head| html! { <th scope="col">{ head }</th> }) }
                        </tr>
                    </thead>
                    <tbody>{ for rows.into_iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <div class="zoom">
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

/// An entry, with its term if the protocol has terms.
fn view_cell(cell: &StripCell, has_terms: bool) -> Html {
    let (state_class, state) = match cell.state {
        CellState::Settled => ("committed", "page-cell-firm"),
        CellState::Tentative => ("uncommitted", "page-cell-open"),
    };
    let class = classes!("log-cell", hue(cell.hue), state_class);
    let state = words::plain(state);
    html! {
        <td>
            <span {class} title={state.clone()}>
                { for has_terms.then(|| html! { <b>{ cell.hue }</b> }) }
                { for Some(cell.text.as_str()).filter(|text| !has_terms || *text != EMPTY_ENTRY) }
                <span class="visually-hidden">{ state }</span>
            </span>
        </td>
    }
}
