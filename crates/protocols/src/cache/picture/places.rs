//! Page replacement (Belady, Nelson and Shedler 1969): what the first edge holds, and what each
//! request made it evict. Below it is the same for a cache with one place less.

use super::Moment;
use crate::cache::protocol_info::note;
use crate::shared::declare::board::{add_box, captioned, part, slot};
use crate::shared::declare::service_cards::counted;
use alloc::vec;
use alloc::vec::Vec;
use core::iter::repeat_with;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Value};

const EDGE: NodeId = NodeId(1);
/// How many places of a cache are shown, and how many of the latest requests.
const PLACES_MAX: usize = 8;
const REQUESTS: usize = 12;

/// A request as one cache saw it.
struct Outcome {
    page: Value,
    is_hit: bool,
    evicted: Option<Value>,
}

/// A cache with one place less that gets the same requests, to compare with.
struct Smaller {
    capacity: usize,
    first_in_first_out: bool,
    /// The page that is evicted next comes first.
    pages: Vec<Value>,
    /// The places that are shown.
    places: Vec<Option<Value>>,
}

impl Smaller {
    fn ask(&mut self, page: Value) -> Outcome {
        let is_hit = self.pages.contains(&page);
        if !(is_hit && self.first_in_first_out) {
            self.pages.retain(|it| *it != page);
            self.pages.push(page);
        }
        let freed = (self.pages.len() > self.capacity).then(|| self.pages.remove(0));
        put(&mut self.places, page, freed);
        Outcome { page, is_hit, evicted: freed }
    }
}

/// A page keeps its place, or takes that of the one that was evicted for it, or a free one.
fn put(places: &mut [Option<Value>], page: Value, freed: Option<Value>) {
    let place = [Some(page), freed].iter().find_map(|it| places.iter().position(|own| own == it));
    place.into_iter().for_each(|place| places[place] = Some(page));
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (capacity, first_in_first_out) = (moment.config.capacity, moment.config.first_in_first_out);
    let mut places = vec![None; capacity.min(PLACES_MAX)];
    let fewer = vec![None; (capacity - 1).min(PLACES_MAX - 1)];
    let mut smaller =
        Smaller { capacity: capacity - 1, first_in_first_out, pages: vec![], places: fewer };
    let mut outcomes = [Vec::new(), Vec::new()];
    let removals = moment.past.notes(&[note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    let (requests, crashes) = (moment.past.requests(), moment.past.crashes());
    let mut notes = moment.past.notes(&[note::HITS, note::MISSES, note::EXPIRES, note::PURGES]);
    notes.retain(|it| it.1 == EDGE);
    let mut before = None;
    for &(time, _, told) in &notes {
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
        let mut evicted = None;
        if let Some((answered, ..)) = request.and_then(|it| it.answer) {
            let earlier = &removals[..removals.partition_point(|it| it.0 <= answered)];
            let removal = earlier
                .iter()
                .rev()
                .take_while(|it| it.0 == answered)
                .find(|it| (it.1, it.2.args[1]) == (EDGE, page));
            evicted = removal.map(|it| it.2.args[0]);
            put(&mut places, page, evicted);
        }
        outcomes[0].push(Outcome { page, is_hit, evicted });
        outcomes[1].push(smaller.ask(page));
    }
    let mut board = Tree::new(Phrase::new("places"));
    add_cache(&mut board, 0, (capacity, &places), &outcomes[0]);
    add_cache(&mut board, 1, (capacity - 1, &smaller.places), &outcomes[1]);
    board
}

/// A cache with its pages, and beside it its latest requests.
fn add_cache(
    board: &mut Tree,
    row: usize,
    (capacity, places): (usize, &[Option<Value>]),
    outcomes: &[Outcome],
) {
    let [top, height] = part([6, 88], row, 2, 24);
    let held = |it: &Option<Value>| {
        it.map_or_else(slot, |page| Cell::new(Phrase::of(page), Tint::Hue(1), true))
    };
    let name = Cell::new(counted("this-cache", capacity), Tint::Hue(1), true);
    add_box(board, [0, top, 15, height], name, places.iter().map(held).collect(), None);
    let request = |it: &Outcome| {
        let (id, tint) = if it.is_hit { ("hit", Tint::Good) } else { ("miss", Tint::Warning) };
        let words = it.evicted.map_or(Phrase::new(id), |it| Phrase::new("evicts").with("page", it));
        captioned(Cell::new(Phrase::of(it.page), tint, true), Some(words))
    };
    let latest = outcomes[outcomes.len().saturating_sub(REQUESTS)..].iter().map(request);
    let next = captioned(slot(), Some(Phrase::new("to-come")));
    let chips = latest.chain([next]).chain(repeat_with(slot)).take(REQUESTS).collect();
    let misses = counted("misses", outcomes.iter().filter(|it| !it.is_hit).count());
    let line = Some(Phrase::new("asked-for"));
    add_box(board, [17, top, 83, height], Cell::new(misses, Tint::Warning, false), chips, line);
}
