//! The table of page replacement (Belady, Nelson and Shedler 1969): what each place of the first
//! edge holds after each request. Below it is the same for a cache with one place less.

use super::Moment;
use crate::cache::protocol_info::note;
use crate::shared::declare::service_cards::counted;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};
use faultline_kernel::{NodeId, Value};

const EDGE: NodeId = NodeId(1);
/// How many places have a row.
const PLACES_MAX: usize = 4;
/// How many of the latest notes can be columns, and for how many requests there is space at first.
const NOTES_MAX: usize = 96;
const SLOTS: usize = 13;

/// A cache with one place less that gets the same requests, to compare with.
struct Smaller {
    capacity: usize,
    first_in_first_out: bool,
    /// The page that is evicted next comes first.
    pages: Vec<Value>,
    /// The places that have a row.
    places: Vec<Option<Value>>,
}

impl Smaller {
    /// Whether a request for this page is a hit.
    fn hits(&mut self, page: Value) -> bool {
        let is_hit = self.pages.contains(&page);
        if !(is_hit && self.first_in_first_out) {
            self.pages.retain(|it| *it != page);
            self.pages.push(page);
        }
        let freed = (self.pages.len() > self.capacity).then(|| self.pages.remove(0));
        put(&mut self.places, page, freed);
        is_hit
    }
}

/// A page keeps its place, or takes that of the one that was evicted for it, or a free one.
fn put(places: &mut [Option<Value>], page: Value, freed: Option<Value>) {
    let place = [Some(page), freed].iter().find_map(|it| places.iter().position(|own| own == it));
    place.into_iter().for_each(|place| places[place] = Some(page));
}

pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let (capacity, first_in_first_out) = (moment.config.capacity, moment.config.first_in_first_out);
    let mut places = vec![None; capacity.min(PLACES_MAX)];
    let fewer = vec![None; (capacity - 1).min(PLACES_MAX - 1)];
    let mut smaller =
        Smaller { capacity: capacity - 1, first_in_first_out, pages: vec![], places: fewer };
    let mut rows = vec![(Phrase::new("asked-for"), None)];
    rows.push((counted("this-cache", capacity), Some(EDGE)));
    rows.extend(places.iter().map(|_| (Phrase::default(), None)));
    rows.push((counted("smaller", capacity - 1), None));
    rows.extend(smaller.places.iter().map(|_| (Phrase::default(), None)));
    let (mut grid, mut misses) = (Grid::with_rows(Phrase::new("places"), rows), [0; 2]);
    let removals = moment.past.notes(&[note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    let (requests, crashes) = (moment.past.requests(), moment.past.crashes());
    let mut notes = moment.past.notes(&[note::HITS, note::MISSES, note::EXPIRES, note::PURGES]);
    notes.retain(|it| it.1 == EDGE);
    let mut before = None;
    for (number, &(time, _, told)) in notes.iter().enumerate() {
        let (page, is_hit) = (told.args[0], told.kind == note::HITS);
        let is_request = is_hit || told.kind == note::MISSES;
        let has_crashed =
            crashes.iter().any(|it| it.1 == EDGE && before < Some(it.0) && it.0 <= time);
        let is_gone = |it: &Value| has_crashed || (!is_request && *it == page);
        for place in places.iter_mut().chain(&mut smaller.places) {
            place.take_if(|it| is_gone(it));
        }
        smaller.pages.retain(|it| !is_gone(it));
        before = Some(time);
        if !is_request {
            continue;
        }
        // The page takes its place when it has come from the origin.
        let earlier = &requests[..requests.partition_point(|it| it.asked <= time)];
        let request = earlier
            .iter()
            .rev()
            .take_while(|it| it.asked == time)
            .find(|it| (it.node, it.args[0]) == (EDGE, page));
        if let Some((answered, ..)) = request.and_then(|it| it.answer) {
            let earlier = &removals[..removals.partition_point(|it| it.0 <= answered)];
            let removal = earlier
                .iter()
                .rev()
                .take_while(|it| it.0 == answered)
                .find(|it| (it.1, it.2.args[1]) == (EDGE, page));
            put(&mut places, page, removal.map(|it| it.2.args[0]));
        }
        let hits = [is_hit, smaller.hits(page)];
        misses.iter_mut().zip(hits).for_each(|(count, is_hit)| *count += usize::from(!is_hit));
        if number + NOTES_MAX >= notes.len() {
            let mut cells = vec![Some(Cell::new(Phrase::of(page), Tint::Hue(2), true))];
            cells.extend(
                [part(page, &places, hits[0]), part(page, &smaller.places, hits[1])].concat(),
            );
            grid.columns.push(Column::new(Phrase::default(), cells));
        }
    }
    let mut sums = vec![None; grid.rows.len()];
    for (row, count) in [1, places.len() + 2].into_iter().zip(misses) {
        sums[row] = Some(Cell::new(counted("misses", count), Tint::Plain, true));
    }
    grid.columns.push(Column::new(Phrase::default(), sums));
    grid.slots = SLOTS;
    grid
}

/// Whether a request was a hit in one cache, and the pages in its places.
fn part(page: Value, places: &[Option<Value>], is_hit: bool) -> Vec<Option<Cell>> {
    let (id, tint) = if is_hit { ("hit", Tint::Good) } else { ("miss", Tint::Warning) };
    let held = |it| Cell::new(Phrase::of(it), if it == page { tint } else { Tint::Quiet }, false);
    let outcome = Some(Cell::new(Phrase::new(id), tint, true));
    [outcome].into_iter().chain(places.iter().map(|it| it.map(held))).collect()
}
