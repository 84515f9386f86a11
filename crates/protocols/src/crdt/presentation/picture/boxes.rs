//! A board with a box for each replica: the counts that it keeps, its items, and its words.

use super::contents::{
    CHARACTERS_MAX, DataType, PARTS_MAX, lost_count, sum, tag, tint, type_in_use, value_and_items,
    visible_words,
};
use super::{MAGNIFIED_MAX, Moment};
use crate::crdt::{Message, Replica, Stamp};
use crate::shared::presentation::board::{add_box, captioned, part, slot, struck};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Density, Figure, FigurePlace, Illustration, Phrase, Sign, Tint, Tree,
};

/// In percent: the area of the upper box, and the top, the height and the gaps of the others.
const UPPER_BOX: [usize; 4] = [25, 0, 50, 39];
const ROW_TOP: usize = 62;
const ROW_HEIGHT: usize = 38;
const ROW_GAP: usize = 16;

/// The replica of the subject stands above the others, and only the counts for it are arrows.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, replicas: &[&Replica]) {
    let mut others = moment.subject.choose(&moment.node_ids(), MAGNIFIED_MAX);
    let main = moment.subject.required.first().copied().unwrap_or(others[0]);
    others.retain(|node| *node != main);
    let mut board = Tree::new(Phrase::default());
    let upper = add_replica(&mut board, UPPER_BOX, main, replicas);
    for (place, node) in others.iter().enumerate() {
        let [left, width] = part([0, 100], place, others.len(), ROW_GAP);
        let lower = add_replica(&mut board, [left, ROW_TOP, width, ROW_HEIGHT], *node, replicas);
        let arrow = counter_arrow(moment, replicas, *node, main);
        board.arrows.extend(arrow.map(|arrow| (lower, upper, arrow)));
    }
    picture.density = Some(Density::Sparse);
    picture.figure = Some(Figure::Tree(board));
    picture.figure_place = FigurePlace::Alone;
}

fn add_replica(board: &mut Tree, area: [usize; 4], node: NodeId, replicas: &[&Replica]) -> usize {
    let replica = replicas[node.index()];
    let authors = (0..).map(NodeId).take(replicas.len());
    let lost: u64 = authors.clone().filter_map(|it| lost_count(replicas, replica, it)).sum();
    let right = u64::try_from(replica.data.counter.value() + i128::from(lost)).ok();
    let heading = match type_in_use(replicas) {
        Some(DataType::Counter) if lost > 0 => Phrase::new("has-too-few").with("right", right),
        Some(DataType::Counter) => Phrase::new("has-counted"),
        Some(DataType::Text) => Phrase::new("text-of"),
        Some(DataType::Register | DataType::Set) | None => Phrase::new("copy-of"),
    };
    let heading = heading.with("replica", node).with_phrase("sum", sum(&replica.data));
    let mut chips = Vec::new();
    if replicas.iter().any(|it| !it.data.counter.up.is_empty()) {
        chips.extend(authors.map(|author| count_chip(replicas, replica, author)));
    }
    chips.extend(value_and_items(&replica.data));
    for (first, word) in visible_words(&replica.data) {
        let is_marked = needs_merging(replicas, replica, first);
        let tint = if is_marked { tint(first.by) } else { Tint::Plain };
        chips.push(captioned(Cell::new(word, tint, is_marked), Some(tag(first))));
    }
    chips.truncate(PARTS_MAX);
    add_box(board, area, Cell::new(heading, tint(node), true), chips, None)
}

/// What a replica has of the count of an author. One that it has thrown away is struck out.
fn count_chip(replicas: &[&Replica], replica: &Replica, author: NodeId) -> Cell {
    let chip = |count: u64, tint, is_filled| {
        let mut chip = Cell::new(Phrase::new("added").with("amount", count), tint, is_filled);
        chip.sign = Some(Sign::new("User"));
        captioned(chip, Some(Phrase::new("counted-at").with("author", author)))
    };
    match (replica.data.counter.up.get(&author), lost_count(replicas, replica, author)) {
        (Some(count), _) => chip(*count, tint(author), true),
        (None, Some(count)) => struck(chip(count, Tint::Warning, false)),
        (None, None) => slot(),
    }
}

/// Whether some replica lacks a letter, or this one has another letter with the same time.
fn needs_merging(replicas: &[&Replica], replica: &Replica, letter: Stamp) -> bool {
    let has = |replica: &Replica, is_it: &dyn Fn(Stamp) -> bool| {
        replica.data.text.characters.iter().take(CHARACTERS_MAX).any(|known| is_it(known.id))
    };
    replicas.iter().any(|other| !has(other, &|id| id == letter))
        || has(replica, &|id| id.clock == letter.clock && id != letter)
}

/// A copy of the counter that its receiver has thrown away, or that is on its way.
fn counter_arrow(
    moment: &Moment<'_>,
    replicas: &[&Replica],
    from: NodeId,
    to: NodeId,
) -> Option<Cell> {
    if let Some(count) = lost_count(replicas, replicas[to.index()], from) {
        let words = Phrase::new("thrown-away").with("data", count);
        return Some(struck(Cell::new(words, Tint::Warning, true)));
    }
    moment.in_flight.iter().find_map(|&(sender, receiver, message)| {
        let Message::State { state } = message else { return None };
        let is_it = sender == from && receiver == to && DataType::Counter.is_used(&state.data);
        let words = Phrase::new("carries").with_phrase("data", sum(&state.data));
        is_it.then(|| Cell::new(words, tint(from), false))
    })
}
