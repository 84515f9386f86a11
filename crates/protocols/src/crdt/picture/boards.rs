//! Boards with a box for each replica: the counts that it keeps, or the words of its text.

use super::{CHARACTERS_MAX, Moment, PARTS_MAX, parts, spelled, sum, tint, words};
use crate::crdt::{Character, Replica};
use crate::shared::declare::board::{add_box, captioned, part, slot, struck};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// The first replica stands above the others, and only the copies for it are arrows.
pub(super) fn counts(moment: &Moment<'_>, nodes: &[NodeId], replicas: &[&Replica]) -> Tree {
    let mut board = Tree::new(Phrase::default());
    for (place, (node, replica)) in nodes.iter().zip(replicas).enumerate() {
        let (mut chips, mut lost) = (Vec::new(), 0_u64);
        for (author, own) in nodes.iter().zip(replicas) {
            let chip = |count: u64, tint, filled| {
                let mut chip = Cell::new(Phrase::new("added").with("what", count), tint, filled);
                chip.sign = Some(Sign::new("User"));
                captioned(chip, Some(Phrase::new("counted-at").with("author", *author)))
            };
            let has_heard = replica.seen.of(*author) >= own.seen.of(*author);
            let (kept, made) =
                (replica.data.counter.up.get(author), own.data.counter.up.get(author));
            chips.push(match (kept, made) {
                (Some(count), _) => chip(*count, tint(*author), true),
                (None, Some(count)) if has_heard => {
                    lost = lost.saturating_add(*count);
                    struck(chip(*count, Tint::Warning, false))
                }
                (None, _) => slot(),
            });
        }
        let right = u64::try_from(replica.data.counter.value() + i128::from(lost)).ok();
        let words = match right.filter(|_| lost > 0) {
            Some(right) => Phrase::new("has-too-few").with("right", right),
            None => Phrase::new("has-counted"),
        };
        let [left, width] = part([0, 100], place.saturating_sub(1), nodes.len() - 1, 20);
        let area = if place == 0 { [27, 0, 46, 39] } else { [left, 62, width, 38] };
        let words = words.with("replica", *node).with_phrase("sum", sum(&replica.data));
        add_box(&mut board, area, Cell::new(words, tint(*node), true), chips, None);
    }
    for (place, (node, replica)) in nodes.iter().zip(replicas).enumerate().skip(1) {
        let chip = &board.branches[0].chips[place];
        let is_coming = moment.in_flight.iter().any(|it| (it.0, it.1) == (*node, nodes[0]));
        let copy = |id| Phrase::new(id).with_phrase("data", sum(&replica.data));
        if chip.is_struck {
            let arrow = struck(Cell::new(copy("thrown-away"), Tint::Warning, true));
            board.arrows.push((place, 0, arrow));
        } else if is_coming {
            board.arrows.push((place, 0, Cell::new(copy("carries"), tint(*node), false)));
        }
    }
    board
}

/// The last replica stands below the others. A word has its author's colour if a replica lacks it,
/// or another word has the same time.
pub(super) fn texts(nodes: &[NodeId], replicas: &[&Replica]) -> Tree {
    let mut board = Tree::new(Phrase::default());
    let known = |place: usize| replicas[place].data.text.characters.iter().take(CHARACTERS_MAX);
    for (place, (node, replica)) in nodes.iter().zip(replicas).enumerate() {
        let letters: Vec<&Character> = replica.data.text.visible().take(CHARACTERS_MAX).collect();
        let chip = |word: &[&Character]| {
            let id = word[0].id;
            let is_news = (0..replicas.len()).any(|other| known(other).all(|it| it.id != id))
                || known(place).any(|it| it.id.clock == id.clock && it.id != id);
            let tint = if is_news { tint(id.by) } else { Tint::Plain };
            captioned(Cell::new(spelled(word), tint, is_news), Some(parts::tag(id)))
        };
        let pieces = letters.chunk_by(|one, next| one.id.by == next.id.by).flat_map(words);
        let [left, width] = part([0, 100], place, nodes.len() - 1, 12);
        let area = if place + 1 == nodes.len() { [25, 58, 50, 42] } else { [left, 0, width, 42] };
        let heading = Cell::new(Phrase::new("text-of").with("replica", *node), tint(*node), false);
        let chips = pieces.take(PARTS_MAX).map(chip).collect();
        add_box(&mut board, area, heading, chips, None);
    }
    board
}
