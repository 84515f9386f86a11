//! The figure of a concept that no protocol of the lab shows.

use super::concept_links::sign;
use crate::base::words;
use faultline_concepts::atlas::{FigureCard, FigureRow, StillFigure};
use yew::prelude::*;

/// The figure, which says that it is no run.
pub(super) fn view_figure(figure: &'static StillFigure) -> Html {
    html! {
        <figure class="still-figure">
            <ol>{ for figure.rows.iter().map(view_row) }</ol>
            <figcaption>
                { &figure.caption }<small>{ words::plain("page-still-figure") }</small>
            </figcaption>
        </figure>
    }
}

fn view_row(row: &'static FigureRow) -> Html {
    let wrap = |inner: Html, layer: &String| {
        html! { <span class="still-layer">{ layer }{ inner }</span> }
    };
    let message = html! { <span class="still-message">{ &row.message }</span> };
    html! {
        <li>
            <div class="still-cards">{ for row.cards.iter().map(view_card) }</div>
            <p class="still-link" hidden={row.message.is_empty()}>
                { row.layers.iter().rev().fold(message, wrap) }
            </p>
        </li>
    }
}

fn view_card(card: &'static FigureCard) -> Html {
    let cell = |text: &String| {
        html! { <span class={classes!(text.is_empty().then_some("free"))}>{ text }</span> }
    };
    html! {
        <div class="still-card">
            <b>{ sign(&card.sign) }{ &card.name }</b>
            <span hidden={card.text.is_empty()}>{ &card.text }</span>
            <p class="still-cells" hidden={card.cells.is_empty()}>
                { for card.cells.iter().map(cell) }
            </p>
        </div>
    }
}
