//! The table of a situation, with what the answer says about its rows and cells.

use super::draft::{Change, Draft};
use super::keys;
use super::question_link::cell_name;
use crate::base::words;
use crate::diagram::svg_element::hue;
use crate::widgets::icons::{Icon, icon};
use faultline_ask::{Answer, Cell, Column, Edit, Group, Place, Remark, Row, Table};
use faultline_picture::COLOUR_NAMES;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) struct TableView<'a> {
    pub(super) table: &'a Table,
    pub(super) draft: &'a Draft,
    pub(super) answer: &'a Answer,
    pub(super) editable: bool,
    pub(super) change: Callback<Change>,
}

/// All cells, row by row.
pub(super) fn cells(table: &Table) -> impl Iterator<Item = &Cell> {
    let rows = table.groups.iter().flat_map(|group| &group.rows);
    rows.flat_map(|row| row.fields.iter().chain(&row.log))
}

/// As in the picture, a value that is named after a colour has that colour.
fn colour_class(cell: &Cell) -> Option<String> {
    if COLOUR_NAMES.contains(&cell.text.as_str()) {
        return Some(["hue-", &cell.text].concat());
    }
    cell.hue.map(|number| hue(number).to_owned())
}

impl TableView<'_> {
    pub(super) fn view(&self) -> Html {
        let places = || cells(self.table).map(|cell| cell.place);
        // Passing through the table with Tab must not change the question.
        let wanted = self.draft.focus.iter().chain(&self.answer.marked).copied();
        let tab_stop = wanted.chain(places()).find(|wanted| places().any(|it| it == *wanted));
        let groups = self.table.groups.iter().enumerate();
        html! {
            <>
                <div class="ask-tables" onkeydown={keys::move_in_table}>
                    { for groups.map(|(index, group)| self.view_group(index, group, tab_stop)) }
                </div>
                { self.view_remarks_as_list() }
            </>
        }
    }

    fn view_group(&self, index: usize, group: &Group, tab_stop: Option<Place>) -> Html {
        let width = group.rows.iter().map(|row| self.log_width(row)).max().unwrap_or(0);
        let has_remarks = group.rows.iter().any(|row| self.remark(row).is_some());
        let headings = group.headings.iter().cloned().chain((1..=width).map(|it| it.to_string()));
        let rows = (0..group.rows.len()).map(|row| self.view_row(group, row, width, tab_stop));
        html! {
            <div class={classes!("ask-group", group.has_logs.then_some("with-logs"))}>
                <table role="grid" aria-label={group.title.clone()} aria-describedby="ask-keys">
                    <thead><tr>
                        <th scope="col"><span>{ &group.title }</span></th>
                        <>{ for headings.map(|text| html! { <th scope="col">{ text }</th> }) }</>
                        if has_remarks {
                            <th scope="col" class="ask-remark">{ &self.answer.remarks_heading }</th>
                        }
                    </tr></thead>
                    <tbody>{ for rows }</tbody>
                    <tfoot><tr>
                        <td colspan={(1 + group.headings.len()).to_string()}>
                            if let (true, Some(label)) = (self.editable, &group.add_label) {
                                <button type="button" class="quiet-button"
                                    onclick={self.edit(Edit::AddNode(index))}>{ label }</button>
                            }
                        </td>
                        if let (true, Some(bracket)) = (group.has_logs, &self.answer.bracket) {
                            <td class="ask-bracket" colspan={bracket.through.to_string()}>
                                <div><span>{ &bracket.text }</span></div>
                            </td>
                        }
                    </tr></tfoot>
                </table>
            </div>
        }
    }

    fn view_row(&self, group: &Group, index: usize, width: usize, tab_stop: Option<Place>) -> Html {
        let row = &group.rows[index];
        let cell = |cell: &Cell| {
            let is_marked = |index: usize| {
                let place = group.rows.get(index).map(|row| Place { node: row.node, ..cell.place });
                place.is_some_and(|place| self.answer.marked.contains(&place))
            };
            let class = classes!(
                if matches!(cell.place.column, Column::Entry(_)) {
                    "ask-entry"
                } else {
                    "ask-field"
                },
                is_marked(index).then_some("is-marked"),
                (index > 0 && is_marked(index - 1)).then_some("joins-above"),
                is_marked(index + 1).then_some("joins-below"),
            );
            html! { <td {class}>{ self.view_input(cell, tab_stop == Some(cell.place)) }</td> }
        };
        // With keys, a cell keeps the focus while the log grows or shrinks.
        let entry = |(key, entry): (usize, &Cell)| html! { <key={key}>{ cell(entry) }</> };
        html! {
            <tr key={index}>
                <th scope="row" aria-label={row.name.clone()}><div>
                    if let (true, Some(label)) = (self.editable, &row.remove_label) {
                        <button type="button" class="icon-button" tabindex="-1"
                            title={label.clone()} aria-label={label.clone()}
                            onclick={self.edit(Edit::RemoveNode(row.node))}>
                            { icon(Icon::Close) }
                        </button>
                    }
                    { &row.name }
                </div></th>
                <>{ for row.fields.iter().map(cell) }</>
                <>{ for row.log.iter().enumerate().map(entry) }</>
                if let (true, Some(label)) = (self.editable, &row.append_label) {
                    <td class="ask-entry">{ self.view_append(row, label) }</td>
                }
                <>{ for (self.log_width(row)..width).map(|_| html! { <td></td> }) }</>
                if let Some(remark) = self.remark(row) {
                    <td class="ask-remark" data-verdict={remark.verdict.id()}>{ &remark.text }</td>
                }
            </tr>
        }
    }

    fn view_input(&self, cell: &Cell, is_tab_stop: bool) -> Html {
        let (place, typed) = (cell.place, self.draft.typed_at(cell.place));
        let value = typed.map_or(&cell.text, |typed| &typed.text).clone();
        let is_invalid = typed.is_some_and(|typed| typed.mistake.is_some());
        let is_empty = value.is_empty();
        let class = if is_invalid || is_empty { None } else { colour_class(cell) };
        let onfocus = self.change.reform(move |event: FocusEvent| {
            event.target_unchecked_into::<HtmlInputElement>().select();
            Change::Focus(place)
        });
        let oninput = self.change.reform(move |event: InputEvent| {
            Change::Type(place, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let change = self.change.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if is_empty && matches!(event.key().as_str(), "Enter" | "Backspace" | "Delete") {
                event.prevent_default();
                change.emit(Change::Edit(Edit::Set(place, String::new())));
            }
        };
        html! {
            <input type="text" class={classes!(class)} {value} data-cell={cell_name(place)}
                placeholder={matches!(place.column, Column::Field(_)).then_some("?")}
                aria-label={cell.label.clone()} aria-invalid={is_invalid.then_some("true")}
                aria-describedby={is_invalid.then_some("ask-mistakes")}
                inputmode={cell.is_numeric.then_some("numeric")} readonly={!self.editable}
                tabindex={if is_tab_stop { "0" } else { "-1" }} size="1" autocomplete="off"
                autocapitalize="off" spellcheck="false" {onfocus} {oninput} {onkeydown}
                onblur={self.change.reform(move |_| Change::Finish(place))} />
        }
    }

    /// On this button, each digit appends an entry, and Backspace removes the last one.
    fn view_append(&self, row: &Row, label: &str) -> Html {
        let (node, len, change) = (row.node, row.log.len(), self.change.clone());
        let onkeydown = move |event: KeyboardEvent| {
            let (index, text) = match event.key().as_bytes() {
                _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
                [b'0'..=b'9'] => (len + 1, event.key()),
                b"Backspace" if len > 0 => (len, String::new()),
                _ => return,
            };
            event.prevent_default();
            change
                .emit(Change::Edit(Edit::Set(Place { node, column: Column::Entry(index) }, text)));
        };
        html! {
            <button type="button" class="ask-append" tabindex="-1" aria-label={label.to_owned()}
                title={words::plain("page-ask-append-hint")} data-row={node.index().to_string()}
                onclick={self.edit(Edit::Append(node))} {onkeydown}>{ "+" }</button>
        }
    }

    /// A narrow page has no space for the remarks beside the rows.
    fn view_remarks_as_list(&self) -> Html {
        let rows = self.table.groups.iter().flat_map(|group| &group.rows);
        let lines = rows.filter_map(|row| {
            let Remark { verdict, text, .. } = self.remark(row)?;
            Some(html! { <><dt>{ &row.name }</dt><dd data-verdict={verdict.id()}>{ text }</dd></> })
        });
        html! {
            <div class="ask-remarks" hidden={self.answer.remarks.is_empty()}>
                <p class="secondary-text">{ &self.answer.remarks_heading }</p>
                <dl>{ for lines }</dl>
            </div>
        }
    }

    fn remark(&self, row: &Row) -> Option<&Remark> {
        self.answer.remarks.iter().find(|remark| remark.node == row.node)
    }

    /// How many columns the log takes, with its button.
    fn log_width(&self, row: &Row) -> usize {
        row.log.len() + usize::from(self.editable && row.append_label.is_some())
    }

    fn edit(&self, edit: Edit) -> Callback<MouseEvent> {
        self.change.reform(move |_| Change::Edit(edit.clone()))
    }
}
