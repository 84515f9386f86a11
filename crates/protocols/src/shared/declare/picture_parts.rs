//! The parts that most pictures are put together from.

use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Figure, FigurePlace, Illustration, Past, Phrase, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, Time};

/// A picture of these cards and a figure.
pub(crate) fn with_figure(cards: Vec<Card>, figure: Figure, place: FigurePlace) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = cards;
    picture.figure = Some(figure);
    picture.figure_place = place;
    picture
}

/// The same picture for a crowd of peers: discs with these lines, and messages as background.
pub(crate) fn as_discs(mut picture: Illustration, traces: Vec<Trace>) -> Illustration {
    picture.discs = true;
    picture.traces = Some(traces);
    picture.has_much_traffic = true;
    picture
}

/// A disc, whose look the legend explains with this status.
pub(crate) fn disc(status: Phrase, tint: Tint, is_filled: bool) -> Card {
    let mut card = Card::default();
    card.status = Some(status);
    card.tint = Some(tint);
    card.is_filled = is_filled;
    card
}

/// The same as a card with a sign.
pub(crate) fn status_card(sign: Sign, status: Phrase, tint: Tint, is_filled: bool) -> Card {
    let mut card = disc(status, tint, is_filled);
    card.sign = Some(sign);
    card
}

/// A cell whose text has no arguments.
pub(crate) fn labelled(id: &'static str, tint: Tint, is_filled: bool) -> Cell {
    Cell::new(Phrase::new(id), tint, is_filled)
}

/// When a node crashed last.
pub(crate) fn last_crash(past: &dyn Past, node: NodeId) -> Option<Time> {
    past.crashes().into_iter().rfind(|(_, crashed)| *crashed == node).map(|(time, _)| time)
}
