//! Changes the size of the graph's boxes, for a view whose figure says what some rows would.

use faultline_kernel::illustration::{Card, Content, Illustration, Phrase, Row};

/// Gives the boxes so many lines below their names.
pub(crate) fn set_box_lines(picture: &mut Illustration, lines: u8) {
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = Some(lines);
    }
}

/// Leaves each box only its status. The key goes too, because it explains the cells of the rows.
pub(crate) fn keep_only_status(picture: &mut Illustration) {
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = Some(1);
        graph.key.clear();
    }
}

/// Leaves a box its status and its first `count` rows. A step can still point at the others.
pub(crate) fn keep_first_rows(card: &mut Card, count: u8) {
    card.rows.iter_mut().skip(count.into()).for_each(|row| row.is_detail = true);
    card.box_lines = Some(1 + count);
}

/// Replaces a status that only the playground needs. A step can still point at it.
pub(crate) fn replace_status(card: &mut Card, status: Option<Phrase>) {
    let usual = core::mem::replace(&mut card.status, status);
    card.rows.extend(usual.map(|it| Row::new(Phrase::default(), Content::plain(it)).detail()));
}
