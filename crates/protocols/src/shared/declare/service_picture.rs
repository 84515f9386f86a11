//! The steps by which the picture of a service is put together.

use super::service_cards::newest;
use faultline_kernel::illustration::{
    Bars, Card, Figure, FigurePlace, Illustration, Phrase, Sign, Tint,
};

pub(crate) fn show(picture: &mut Illustration, figure: Figure, place: FigurePlace) {
    picture.figure = Some(figure);
    picture.figure_place = place;
}

/// Gives a figure the whole stage. The cards lose their rows, since it says what they would.
pub(crate) fn show_alone(picture: &mut Illustration, figure: Figure) {
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    show(picture, figure, FigurePlace::Alone);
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
