//! A row for each of the latest messages, with a cell for each messenger who carried it.

use super::{Moment, SENDINGS, message_number, other};
use crate::generals::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Sign, Tint, Trail,
};

/// How many of the latest messages have a row, and how many of their messengers a cell.
const ROWS: usize = 4;
const MESSENGERS_MAX: u32 = 24;

/// A message, and how many of its messengers have arrived or are on their way.
pub(super) struct Sending {
    pub(super) general: NodeId,
    night: u64,
    pub(super) number: u64,
    pub(super) arrived: u64,
    pub(super) on_way: u64,
}

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let sendings = latest_sendings(moment);
    picture.trails =
        Some(sendings.last().and_then(|last| arrow(moment, last)).into_iter().collect());
    picture.has_much_traffic = true;
    picture.figure = Some(Figure::Grid(grid(moment, &sendings)));
    picture.figure_place = FigurePlace::Below(58);
    picture.density = Some(Density::Medium);
}

pub(super) fn latest_sendings(moment: &Moment<'_>) -> Vec<Sending> {
    let mut notes = moment.notes(&SENDINGS);
    notes.retain(|note| message_number(note) <= Some(moment.config.last_message().into()));
    let sending = |place: usize| {
        let sent = notes[place];
        let next = notes[place + 1..].iter().find(|later| later.node == sent.node);
        let mut arrivals = moment.past.arrivals(other(sent.node));
        arrivals.retain(|it| it.time >= sent.time && next.is_none_or(|next| it.time < next.time));
        let in_flight = moment.in_flight.iter().filter(|(from, ..)| *from == sent.node);
        Sending {
            general: sent.node,
            night: notes[..=place].iter().filter(|note| note.kind == note::PLANS).count() as u64,
            number: message_number(&sent).unwrap_or(0),
            arrived: arrivals.len() as u64,
            on_way: if next.is_none() { in_flight.count() as u64 } else { 0 },
        }
    };
    (notes.len().saturating_sub(ROWS)..notes.len()).map(sending).collect()
}

/// The arrow of a message, unless all its messengers were caught.
fn arrow(moment: &Moment<'_>, sending: &Sending) -> Option<Trail> {
    let &Sending { general, number, arrived, on_way, .. } = sending;
    let share =
        |id, count| Phrase::new(id).with("count", count).with("all", moment.config.messengers);
    let arrow = Trail::arrow(general, other(general), Tint::Good);
    if on_way > 0 {
        return Some(arrow.weak().saying(share("under-way", on_way)));
    }
    (arrived > 0).then(|| arrow.saying(share("got-through", arrived).with("number", number)))
}

/// Those who have arrived come last, because a narrow stage keeps the last columns.
fn grid(moment: &Moment<'_>, sendings: &[Sending]) -> Grid {
    let name = |it: &Sending| {
        let night = |id| Phrase::new(id).with("night", it.night);
        if moment.past.is_named(it.general) {
            return (night("named-sending").with("node", it.general), None);
        }
        (night("sending").with("general", it.general.0 + 1), None)
    };
    let mut grid = Grid::with_rows(Phrase::new("messengers"), sendings.iter().map(name).collect());
    grid.rows.resize(ROWS, (Phrase::default(), None));
    let look = |id, sign, tint| {
        let mut cell = Cell::new(Phrase::new(id), tint, tint == Tint::Good);
        cell.sign = Some(sign);
        cell
    };
    let arrived = look("arrived", Sign::new("Check"), Tint::Good);
    let on_way = look("on-way", Sign::new("Footprints"), Tint::Plain);
    let caught = look("caught", Sign::new("X"), Tint::Warning);
    for rank in (0..u64::from(moment.config.messengers.min(MESSENGERS_MAX))).rev() {
        let cell = |row: usize| {
            let mut cell = match sendings.get(row)? {
                sending if rank < sending.arrived => arrived.clone(),
                sending if rank < sending.arrived + sending.on_way => on_way.clone(),
                _ => caught.clone(),
            };
            cell.text = Phrase::default();
            Some(cell)
        };
        grid.columns.push(Column::new(Phrase::default(), (0..ROWS).map(cell).collect()));
    }
    grid.key = [arrived, on_way, caught].into();
    grid
}
