//! The diagram of a concept: what no run shows, or no single one.

use super::concept_links::sign;
use crate::base::words;
use faultline_concepts::atlas::{FigureCard, FigureRow, StillFigure};
use yew::prelude::*;

/// Where a figure stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FigurePlace {
    /// The concept has no run.
    InsteadOfRun,
    /// Its run is an example, and takes the place of the figure when it is played.
    BeforeRun,
    /// Its run shows the idea, and the figure adds the contrast.
    InText,
}

/// The figure, which says that it is no run. The `drawing` is a file of the page itself; the rows
/// say the same to a screen reader, and where the drawing would be too small.
pub(super) fn view_figure(figure: &'static StillFigure, drawing: &str, place: FigurePlace) -> Html {
    let (class, remark) = match place {
        FigurePlace::InsteadOfRun => ("still-figure", "page-still-figure"),
        FigurePlace::BeforeRun => ("still-figure", "page-still-before-run"),
        FigurePlace::InText => ("text-figure", "page-still-in-text"),
    };
    html! {
        // In a low window it scrolls.
        <figure {class} tabindex={(place != FigurePlace::InText).then_some("0")}>
            <div class="drawing" aria-hidden="true">
                { Html::from_html_unchecked(drawing.to_owned().into()) }
            </div>
            <ol>{ for figure.rows.iter().map(view_row) }</ol>
            <figcaption>
                { &figure.caption }<small>{ words::plain(remark) }</small>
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
