//! The attempts that the tree of successes leaves out: questions, lost answers, and the decision
//! after each message.

use super::super::protocol_info::{INFO, note};
use super::super::{Message, Node, Rumour, State};
use super::{TRACED_MAX, curves, front};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// How many of the first sites that know the rumour have a column, and of their messages a row.
const SENDERS_MAX: usize = 16;
const SLOTS: usize = 10;
const MESSAGES_MAX: usize = 4;
/// How many of the latest answers are looked at.
const ANSWERS_MAX: usize = 200;

type Moment<'a> = Illustrated<'a, Rumour>;

/// The questions of the last round that brought no news, beside those that did.
pub(super) fn questions(moment: &Moment<'_>, mut picture: Illustration) -> Illustration {
    let mut traces = front(moment);
    traces.retain(|it| it.tint == Tint::Good);
    for site in moment.members.iter().take(TRACED_MAX as usize).map(|it| it.id) {
        let arrivals = moment.past.arrivals(site);
        let recent = arrivals.iter().rev();
        let recent = recent.take_while(|it| moment.now.since(it.time) <= moment.config.round);
        for asked in recent.filter(|it| it.kind == Message::Pull as u8) {
            if traces.iter().all(|it| (it.from, it.to) != (site, asked.from)) {
                traces.push(Trace::arrow(asked.from, site, Tint::Hue(2)).weak());
            }
        }
    }
    let mut chart = curves::messages(moment);
    chart.series.retain(|it| it.tint != Tint::Warning);
    chart.window = None;
    (picture.traces, picture.figure) = (Some(traces), Some(Figure::Chart(chart)));
    picture.figure_place = FigurePlace::Right(38);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture
}

/// An arrow for each way on which an answer was lost, and how many were.
pub(super) fn lost_answers(moment: &Moment<'_>) -> (Vec<Trace>, Phrase) {
    let is_answer = |kind: u8| ["new", "knew"].contains(&INFO.messages[usize::from(kind)].id);
    let mut notes = moment.past.notes_made_known(&[note::LEARNS, note::KNEW]);
    notes.retain(|_| !moment.config.blind);
    let notes = &notes[notes.len().saturating_sub(ANSWERS_MAX)..];
    let (mut traces, mut lost) = (Vec::new(), 0);
    for asker in moment.members.iter().map(|it| it.id) {
        let mut senders = moment.past.arrivals(asker);
        senders.retain(|it| is_answer(it.kind) && notes.first().is_some_and(|n| it.time >= n.0));
        let mut senders: Vec<NodeId> = senders.iter().map(|it| it.from).collect();
        let coming = moment.in_flight.iter().filter(|it| it.1 == asker);
        let coming =
            coming.filter(|it| !matches!(it.2, Message::Push | Message::Pull | Message::PullReply));
        senders.extend(coming.map(|it| it.0));
        for (_, site, _) in notes.iter().filter(|it| it.2.args[0] == asker.into()) {
            if let Some(place) = senders.iter().position(|it| it == site) {
                senders.swap_remove(place);
            } else {
                let arrow = Trace::arrow(*site, asker, Tint::Warning).weak();
                traces.extend((!traces.contains(&arrow)).then_some(arrow));
                lost += 1_u64;
            }
        }
    }
    (traces, Phrase::new("lost-answers").with("lost", lost).with("all", notes.len() as u64))
}

/// A column for each site that has heard the rumour: whether it went on after each of its messages.
pub(super) fn decisions(moment: &Moment<'_>) -> Grid {
    let notes = moment.past.notes(&[note::BEGINS, note::LEARNS, note::KNEW]);
    let pushes = || moment.in_flight.iter().filter(|it| matches!(it.2, Message::Push));
    let count = notes.iter().filter(|it| it.2.kind != note::BEGINS).count() + pushes().count();
    let title = Phrase::new(if moment.config.coin { "tosses" } else { "decisions" });
    let row = |number: u64| (Phrase::new("attempt").with("number", number), None);
    let rows = (1..=MESSAGES_MAX as u64).map(row).collect();
    let mut grid = Grid::with_rows(title.with("count", count as u64), rows);
    grid.slots = SLOTS;
    for (_, site, _) in notes.iter().filter(|it| it.2.kind != note::KNEW).take(SENDERS_MAX) {
        let sent = notes.iter().filter(|it| it.2.args[0] == Value::Node(*site)).count()
            + pushes().filter(|it| it.0 == *site).count();
        let has_stopped =
            moment.storages[site.index()].node.map(Node::state) == Some(State::Removed);
        let cell = |number: usize| {
            let mut cell = match has_stopped && number == sent {
                true => Cell::new(Phrase::new("stops"), Tint::Plain, true),
                false => Cell::new(Phrase::new("goes-on"), Tint::Good, false),
            };
            cell.sign = moment.config.coin.then_some(Sign::new("Coins"));
            (number <= sent).then_some(cell)
        };
        grid.columns.push(Column::new(Phrase::of(*site), (1..=MESSAGES_MAX).map(cell).collect()));
    }
    grid
}
