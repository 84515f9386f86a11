//! A cell for each message: how often each site was told, or where partners do not answer, what
//! its sender decided after it.

use super::super::Message;
use super::super::protocol_info::note;
use super::past::{self, Heard};
use super::{Moment, discs, spread};
use crate::shared::declare::picture_parts::labelled;
use crate::shared::declare::service_cards::{counted, newest};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Noted, Phrase, Sign, Tint,
};

/// How many of the latest messages are counted.
const COUNTED_MAX: usize = 1_000;
/// For how many receivers there is space, and for how many messages to each.
const RECEIVERS_MAX: usize = 16;
const TOLD_MAX: usize = 3;
/// For how many senders there is space, and for how many messages of each.
const SENDERS_MAX: usize = 10;
const SENT_MAX: usize = 4;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (heard, received) = (past::heard(moment), past::received(moment));
    let grid = match moment.config.blind {
        true => decisions(moment, &heard, &received),
        false => times_told(moment, &received),
    };
    let arrows = spread::arrows(moment, &heard);
    let mut picture = discs(arrows, Figure::Grid(grid), FigurePlace::Below(38));
    picture.regions.push(spread::missed_area(moment));
    picture.tally = Some((news_and_waste(&received), Tint::Plain));
    picture
}

fn news_and_waste(received: &[Noted]) -> Phrase {
    let latest = newest(received, COUNTED_MAX);
    let news = latest.iter().filter(|told| told.kind == note::LEARNS).count() as u64;
    let all = latest.len() as u64;
    Phrase::new("received").with("all", all).with("news", news).with("vain", all - news)
}

/// A column for each site, with a cell for each of the first times that another site told it.
fn times_told(moment: &Moment<'_>, received: &[Noted]) -> Grid {
    let names = (1..=TOLD_MAX).map(|count| counted("times", count));
    let rows = names.chain([Phrase::new("more")]).map(|name| (name, None));
    let mut grid = Grid::with_rows(Phrase::new("times-told"), rows.collect());
    for site in moment.subject.choose(&moment.node_ids(), RECEIVERS_MAX) {
        let times = received.iter().filter(|told| told.node == site).count();
        let mut tick = Cell::new(Phrase::default(), Tint::Good, false);
        tick.sign = Some(Sign::new("Check"));
        let ticks = (1..=TOLD_MAX).map(|count| (count <= times).then(|| tick.clone()));
        let more = || Cell::new(counted("further", times - TOLD_MAX), Tint::Plain, false);
        let cells = ticks.chain([(times > TOLD_MAX).then(more)]);
        grid.columns.push(Column::new(Phrase::of(site), cells.collect()));
    }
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
            true => labelled("stops", Tint::Plain, true),
            false => labelled("goes-on", Tint::Good, false),
        };
        let cells = (1..=SENT_MAX).map(|number| (number <= sent).then(|| cell(number)));
        grid.columns.push(Column::new(Phrase::of(site), cells.collect()));
    }
    grid.slots = SENDERS_MAX;
    grid
}
