//! The parts that most pictures are put together from.

use super::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Figure, FigurePlace, Illustration, Past, Phrase, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, Time};

/// A picture of these cards and a figure.
pub(crate) fn with_figure(cards: Vec<Card>, figure: Figure, place: FigurePlace) -> Illustration {
    let mut picture = Illustration { cards, ..Illustration::default() };
    show(&mut picture, figure, place);
    picture
}

pub(crate) fn show(picture: &mut Illustration, figure: Figure, place: FigurePlace) {
    picture.figure = Some(figure);
    picture.figure_place = place;
}

/// Gives each node a column and a row, which it keeps in a partition.
pub(crate) fn fix_places(picture: &mut Illustration, places: Vec<[u8; 2]>) {
    picture.structure = Structure::Places(places);
    if let Some(graph) = &mut picture.graph {
        graph.keeps_places = true;
    }
}

/// A disc, whose look the legend explains with this status.
pub(crate) fn disc(status: Phrase, tint: Tint, is_filled: bool) -> Card {
    Card { status: Some(status), tint: Some(tint), is_filled, ..Card::default() }
}

/// Each look that these discs have, with its status as its meaning.
pub(crate) fn key_of_discs(cards: &[Card]) -> Vec<Cell> {
    let mut key = Vec::new();
    for card in cards {
        let Some(meaning) = card.status.clone() else { continue };
        let look = Cell::new(meaning, card.tint.unwrap_or_default(), card.is_filled);
        if !key.contains(&look) {
            key.push(look);
        }
    }
    key
}

/// A disc as a card with a sign.
pub(crate) fn status_card(sign: Sign, status: Phrase, tint: Tint, is_filled: bool) -> Card {
    let mut card = disc(status, tint, is_filled);
    card.sign = Some(sign);
    card
}

/// A card with a name and a status.
pub(crate) fn named(sign: Sign, name: Phrase, status: Phrase, tint: Option<Tint>) -> Card {
    let mut card = Card::new(sign, Some(name));
    card.status = Some(status);
    card.tint = tint;
    card
}

/// Fills a card in the colour of a warning, so that it is seen first.
pub(crate) fn warn(card: &mut Card, status: Phrase) {
    card.status = Some(status);
    card.tint = Some(Tint::Warning);
    card.is_filled = true;
}

/// A bar for each of the last `count` things. Blank ones keep the places of those to come.
pub(crate) fn latest_bars<T>(
    title: &'static str,
    unit: &'static str,
    all: &[T],
    count: usize,
    bar: impl Fn(&T) -> (Phrase, u64, Tint),
) -> Bars {
    let mut bars = Bars::new(Phrase::new(title), newest(all, count).iter().map(bar).collect());
    bars.bars.resize_with(count, Default::default);
    bars.unit = Some(unit);
    bars
}

/// A cell whose text has no arguments.
pub(crate) fn labelled(id: &'static str, tint: Tint, is_filled: bool) -> Cell {
    Cell::new(Phrase::new(id), tint, is_filled)
}

/// When a node crashed last.
pub(crate) fn last_crash(past: &dyn Past, node: NodeId) -> Option<Time> {
    past.crashes().into_iter().rfind(|(_, crashed)| *crashed == node).map(|(time, _)| time)
}
