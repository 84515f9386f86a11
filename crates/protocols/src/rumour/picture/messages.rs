//! A cell for each message: what became of its answer, or where partners do not answer, what its
//! sender decided after it.

use super::super::Message;
use super::super::protocol_info::note;
use super::past::{self, Heard};
use super::{Moment, discs, spread};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Noted, Phrase, Sign, Tint,
};
use faultline_kernel::{NodeId, Time};

/// How many of the first messages that arrive are looked at.
const MESSAGES_MAX: usize = 200;
/// How many of the latest messages are counted.
const COUNTED_MAX: usize = 1_000;
/// For how many receivers there is space, and for how many messages to each.
const RECEIVERS_MAX: usize = 16;
const TOLD_MAX: usize = 3;
/// For how many senders there is space, and for how many messages of each.
const SENDERS_MAX: usize = 10;
const SENT_MAX: usize = 4;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (heard, mut received) = (past::heard(moment), past::received(moment));
    let (grid, tally) = if moment.config.blind {
        (decisions(moment, &heard, &received), news_and_waste(&received))
    } else {
        received.truncate(MESSAGES_MAX);
        let lost = without_answer(moment, &received);
        let tally = Phrase::new("lost-answers").with("lost", lost.len() as u64);
        (times_told(moment, &received, &lost), tally.with("all", received.len() as u64))
    };
    let arrows = spread::arrows(moment, &heard);
    let mut picture = discs(arrows, Figure::Grid(grid), FigurePlace::Below(38));
    picture.regions.push(spread::missed_area(moment));
    picture.tally = Some((tally, Tint::Plain));
    picture
}

fn news_and_waste(received: &[Noted]) -> Phrase {
    let counted = &received[received.len().saturating_sub(COUNTED_MAX)..];
    let news = counted.iter().filter(|told| told.kind == note::LEARNS).count() as u64;
    let all = counted.len() as u64;
    Phrase::new("received").with("all", all).with("news", news).with("vain", all - news)
}

/// The arrivals whose answer was sent, but has neither arrived nor is on its way.
fn without_answer(moment: &Moment<'_>, received: &[Noted]) -> Vec<Noted> {
    let is_answer = |kind: u8| kind == Message::WasNew as u8 || kind == Message::WasKnown as u8;
    let (answered, mut lost) = (moment.notes_made_known(&[note::LEARNS, note::KNEW]), Vec::new());
    for teller in moment.node_ids() {
        let arrived = moment.past.arrivals(teller).into_iter().filter(|it| is_answer(it.kind));
        let mut answers: Vec<(NodeId, Time)> = arrived.map(|it| (it.from, it.time)).collect();
        for &(from, to, message) in &moment.in_flight {
            answers
                .extend((to == teller && is_answer(*message as u8)).then_some((from, moment.now)));
        }
        // An answer belongs to the latest message before it that has none.
        for told in received.iter().rev().filter(|told| told.node_id("from") == Some(teller)) {
            match answers.iter().position(|(from, time)| *from == told.node && *time >= told.time) {
                Some(place) => _ = answers.remove(place),
                None => lost.extend(answered.contains(told).then_some(*told)),
            }
        }
    }
    lost
}

/// A column for each site, with a cell for each of the first times that another site told it.
fn times_told(moment: &Moment<'_>, received: &[Noted], lost: &[Noted]) -> Grid {
    let look = |is_lost: bool, words| {
        let mut cell = Cell::new(words, if is_lost { Tint::Warning } else { Tint::Good }, is_lost);
        cell.sign = Some(if is_lost { Sign::new("X") } else { Sign::new("Check") });
        cell
    };
    let names = (1..=TOLD_MAX as u64).map(|count| Phrase::new("times").with("count", count));
    let rows = names.chain([Phrase::new("more")]).map(|name| (name, None));
    let mut grid = Grid::with_rows(Phrase::new("times-told"), rows.collect());
    for site in moment.subject.choose(&moment.node_ids(), RECEIVERS_MAX) {
        let told = || received.iter().filter(|told| told.node == site);
        let cell = |place| Some(look(lost.contains(told().nth(place)?), Phrase::default()));
        let more = told().skip(TOLD_MAX).count() as u64;
        let rest = Cell::new(Phrase::new("further").with("count", more), Tint::Plain, false);
        let cells = (0..TOLD_MAX).map(cell).chain([(more > 0).then_some(rest)]);
        grid.columns.push(Column::new(Phrase::of(site), cells.collect()));
    }
    grid.key =
        [look(false, Phrase::new("was-told")), look(true, Phrase::new("answer-lost"))].into();
    grid
}

/// A column for each site that has heard the rumour: whether it went on after each message.
fn decisions(moment: &Moment<'_>, heard: &[Heard], received: &[Noted]) -> Grid {
    let row = |number: u64| (Phrase::new("after-message").with("number", number), None);
    let title = Phrase::new(if moment.config.coin { "tosses" } else { "decisions" });
    let mut grid = Grid::with_rows(title, (1..=SENT_MAX as u64).map(row).collect());
    let stops = moment.notes(&[note::LOSES_INTEREST_BY_COIN, note::ROUNDS_ARE_OVER]);
    let senders: Vec<NodeId> = heard.iter().map(|heard| heard.site).collect();
    for site in moment.subject.choose(&senders, SENDERS_MAX) {
        let arrived = received.iter().filter(|told| told.node_id("from") == Some(site));
        let flying =
            moment.in_flight.iter().filter(|(from, _, it)| *from == site && **it == Message::Push);
        let sent = arrived.count() + flying.count();
        let has_stopped = stops.iter().any(|stop| stop.node == site);
        let cell = |number: usize| match has_stopped && number == sent {
            true => Cell::new(Phrase::new("stops"), Tint::Plain, true),
            false => Cell::new(Phrase::new("goes-on"), Tint::Good, false),
        };
        let cells = (1..=SENT_MAX).map(|number| (number <= sent).then(|| cell(number)));
        grid.columns.push(Column::new(Phrase::of(site), cells.collect()));
    }
    grid.slots = SENDERS_MAX;
    grid
}
