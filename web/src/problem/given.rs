//! The tables and figures of a problem.

use crate::base::words;
use crate::diagram::painter::lower_views::paint_shapes;
use crate::diagram::svg_element::number;
use crate::views::element_size::use_size;
use faultline_picture::{Colour, FONT_FAMILY, Picture, Point, Rect};
use faultline_teaching::problem::{Cell, Figure, Item, Table};
use yew::prelude::*;

/// A figure is laid out for at least this width. With less space it scrolls.
const WIDTH_MIN: f32 = 320.0;
/// How much larger than a thing the ring around it is.
const RING_GROWTH: Point = Point::new(8.0, 8.0);

pub(super) fn view_table(table: &Table) -> Html {
    let heading = |text: &String| match text.is_empty() {
        true => html! { <td></td> },
        false => html! { <th scope="col">{ text }</th> },
    };
    let row = |cells: &Vec<Cell>| {
        let cell = |column| html! { <td>{ for cells.get(column).map(view_cell) }</td> };
        html! {
            <tr>
                <th scope="row">{ for cells.first().map(view_cell) }</th>
                <>{ for (1..table.columns.len()).map(cell) }</>
            </tr>
        }
    };
    html! {
        <div class="problem-table" role="group" aria-label={table.caption.clone()} tabindex="0">
            <table>
                <caption>{ &table.caption }</caption>
                <thead><tr>{ for table.columns.iter().map(heading) }</tr></thead>
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn view_cell(cell: &Cell) -> Html {
    let colour = match cell.colour {
        None => return Html::from(&cell.text),
        Some(Colour::Hue(index)) => Some(format!("hue-{index}")),
        Some(Colour::Named(index)) => Some(format!("named-{index}")),
        Some(_) => None,
    };
    html! { <span class={classes!("problem-box", colour)}>{ &cell.text }</span> }
}

#[derive(Properties, PartialEq)]
pub(super) struct FigureProps {
    pub(super) figure: Figure,
    /// What can be named in the answer.
    pub(super) items: Vec<Item>,
    /// The answer so far, in canonical form.
    pub(super) chosen: String,
    /// Called with the id of an item that is clicked. Chips do the same for the keyboard.
    pub(super) on_pick: Option<Callback<String>>,
}

#[component]
pub(super) fn FigureView(FigureProps { figure, items, chosen, on_pick }: &FigureProps) -> Html {
    let frame = use_node_ref();
    let width = use_size(&frame).x.max(WIDTH_MIN);
    let drawn = use_memo((figure.clone(), width), |(figure, width)| {
        figure.lay_out(*width).ok().map(|it| (it.picture.size, paint(&it.picture), it.spots))
    });
    let Some((size, shapes, spots)) = &*drawn else {
        return html! { <p>{ &figure.description }</p> };
    };
    let spot = |(id, rect): &(String, Rect)| {
        let id = items.iter().find(|item| item.id == *id)?.id.clone();
        let is_chosen = chosen.split(',').any(|it| it == id).then_some("is-chosen");
        let class = classes!("problem-spot", is_chosen, on_pick.as_ref().map(|_| "is-open"));
        let onclick = on_pick.as_ref().map(|it| it.reform(move |_: MouseEvent| id.clone()));
        let ring = Rect::around(rect.centre(), rect.size() + RING_GROWTH);
        Some(html! {
            <rect {class} x={number(ring.left)} y={number(ring.top)} rx="16" {onclick}
                width={number(ring.size().x)} height={number(ring.size().y)} />
        })
    };
    let spots: Vec<Html> = spots.iter().filter_map(spot).collect();
    let can_click = on_pick.is_some() && !spots.is_empty();
    html! {
        <div>
            <div class="problem-figure" ref={frame} role="img" tabindex="0"
                aria-label={figure.description.clone()}>
                <svg width={number(size.x)} height={number(size.y)} font-family={FONT_FAMILY}
                    fill="none" stroke-linecap="round" stroke-linejoin="round">
                    <g>{ shapes.clone() }</g><g>{ for spots }</g>
                </svg>
            </div>
            <small hidden={size.x <= width + 1.0}>{ words::plain("page-problem-scroll") }</small>
            <small hidden={!can_click}>{ words::plain("page-problem-click") }</small>
        </div>
    }
}

/// Paints shape by shape, since joined paths would be drawn over the texts.
fn paint(picture: &Picture) -> Html {
    picture.marks.iter().flat_map(|mark| &mark.shapes).map(|shape| paint_shapes([shape])).collect()
}
