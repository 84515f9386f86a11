//! A cell for each message: what became of its answer, or what its sender decided after it.

use super::super::protocol_info::{INFO, note};
use super::super::{Message, Rumour};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// How many of the first messages that arrive are looked at.
const MESSAGES_MAX: usize = 200;
/// For how many messages to one site there is space.
const TOLD_MAX: usize = 3;
/// For how many senders there is space, and for how many messages of each.
const SENDERS_MAX: usize = 10;
const SENT_MAX: usize = 4;

type Moment<'a> = Illustrated<'a, Rumour>;

/// The receiver of each message, and whether its answer was lost.
pub(super) fn answers(moment: &Moment<'_>) -> Vec<(NodeId, bool)> {
    let is_answer = |kind: u8| ["new", "knew"].contains(&INFO.messages[usize::from(kind)].id);
    let mut notes = moment.past.notes(&[note::LEARNS, note::KNEW]);
    notes.truncate(MESSAGES_MAX);
    let sent = moment.past.notes_made_known(&[note::LEARNS, note::KNEW]);
    let mut all: Vec<_> = notes.iter().map(|it| (it.1, false)).collect();
    for asker in moment.members.iter().map(|it| it.id).filter(|_| !moment.config.blind) {
        let arrived = moment.past.arrivals(asker).into_iter().filter(|it| is_answer(it.kind));
        let coming = moment.in_flight.iter().filter(|it| {
            it.1 == asker && !matches!(it.2, Message::Push | Message::Pull | Message::PullReply)
        });
        let mut answers: Vec<_> = arrived.map(|it| (it.from, it.time)).collect();
        answers.extend(coming.map(|it| (it.0, moment.now)));
        // An answer belongs to the latest message before it that has none.
        for ((time, site, heard), entry) in notes.iter().zip(&mut all).rev() {
            if heard.args[0] != asker.into() {
                continue;
            }
            match answers.iter().position(|it| it.0 == *site && it.1 >= *time) {
                Some(place) => _ = answers.remove(place),
                None => entry.1 = sent.iter().any(|it| (it.0, it.1) == (*time, *site)),
            }
        }
    }
    all
}

/// A column for each site, with a cell for each of the first times that another site told it.
pub(super) fn times_told(moment: &Moment<'_>, answers: &[(NodeId, bool)]) -> Grid {
    let look = |is_lost: bool, words| {
        let mut cell = Cell::new(words, if is_lost { Tint::Warning } else { Tint::Good }, is_lost);
        cell.sign = Some(if is_lost { Sign::new("X") } else { Sign::new("Check") });
        cell
    };
    let names = (1..=TOLD_MAX as u64).map(|count| Phrase::new("times").with("count", count));
    let rows = names.chain([Phrase::new("more")]).map(|name| (name, None));
    let mut grid = Grid::with_rows(Phrase::new("times-told"), rows.collect());
    for site in moment.members.iter().map(|it| it.id) {
        let told = || answers.iter().filter(|it| it.0 == site);
        let cell = |place| Some(look(told().nth(place)?.1, Phrase::default()));
        let more = told().skip(TOLD_MAX).count() as u64;
        let rest = Cell::new(Phrase::new("further").with("count", more), Tint::Plain, false);
        let cells = (0..TOLD_MAX).map(cell).chain([(more > 0).then_some(rest)]);
        grid.columns.push(Column::new(Phrase::of(site), cells.collect()));
    }
    grid.key =
        [look(false, Phrase::new("was-told")), look(true, Phrase::new("answer-lost"))].into();
    grid
}

/// A column for each of the first sites that heard it: whether it went on after each message.
pub(super) fn decisions(moment: &Moment<'_>) -> Grid {
    let row = |place| (Phrase::new("after-message").with("number", place as u64 + 1), None);
    let title = Phrase::new(if moment.config.coin { "tosses" } else { "decisions" });
    let mut grid = Grid::with_rows(title, (0..SENT_MAX).map(row).collect());
    let received = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let stops = [note::LOSES_INTEREST, note::LOSES_INTEREST_BY_COIN, note::ROUNDS_ARE_OVER];
    let stops = moment.past.notes(&stops);
    for (_, site, _) in moment.past.notes(&[note::BEGINS, note::LEARNS]).iter().take(SENDERS_MAX) {
        let arrived = received.iter().filter(|it| it.2.args[0] == Value::Node(*site));
        let flying = moment.in_flight.iter().filter(|it| it.0 == *site);
        let sent = arrived.count() + flying.filter(|it| matches!(it.2, Message::Push)).count();
        let has_stopped = stops.iter().any(|it| it.1 == *site);
        let cell = |number: usize| match has_stopped && number == sent {
            true => Cell::new(Phrase::new("stops"), Tint::Plain, true),
            false => Cell::new(Phrase::new("goes-on"), Tint::Good, false),
        };
        let cells = (1..=SENT_MAX).map(|number| (number <= sent).then(|| cell(number)));
        grid.columns.push(Column::new(Phrase::of(*site), cells.collect()));
    }
    grid.slots = SENDERS_MAX;
    grid
}
