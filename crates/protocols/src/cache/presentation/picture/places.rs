//! Page replacement (Belady, Nelson and Shedler 1969): what an edge holds, and what each request
//! made it evict. Below it is the same for a cache with one place less.

use super::requests::visits;
use super::{EDGE_TINT, Moment, memory};
use crate::cache::protocol_info::note;
use crate::shared::presentation::board::{add_box, captioned, part, slot};
use crate::shared::presentation::service_cards::{counted, newest};
use alloc::vec::Vec;
use core::iter::repeat_with;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Time, Value};

/// How many places of a cache are shown, and how many of the latest requests.
const PLACES_MAX: usize = 8;
const REQUESTS: usize = 12;

struct Cache {
    capacity: usize,
    /// The page that is evicted next comes first.
    pages: Vec<Value>,
    outcomes: Vec<Outcome>,
}

/// A request as one cache saw it.
struct Outcome {
    page: Value,
    is_hit: bool,
    evicted: Option<Value>,
}

pub(super) fn board(moment: &Moment<'_>, edge: NodeId) -> Tree {
    let mut board = Tree::new(Phrase::new("two-caches"));
    for (row, cache) in [real(moment, edge), smaller(moment, edge)].iter().enumerate() {
        let [top, height] = part([6, 88], row, 2, 24);
        let held = cache.pages.iter().map(|page| Cell::new(Phrase::of(*page), EDGE_TINT, true));
        let places = held.chain(repeat_with(slot)).take(cache.capacity.min(PLACES_MAX)).collect();
        let name = Cell::new(counted("places", cache.capacity), EDGE_TINT, true);
        add_box(&mut board, [0, top, 15, height], name, places, None);
        let latest = newest(&cache.outcomes, REQUESTS).iter();
        let next = captioned(slot(), Some(Phrase::new("to-come")));
        let chips =
            latest.map(chip).chain([next]).chain(repeat_with(slot)).take(REQUESTS).collect();
        let misses = counted("misses", cache.outcomes.iter().filter(|it| !it.is_hit).count());
        let (heading, line) = (Cell::new(misses, Tint::Warning, false), Phrase::new("asked-for"));
        add_box(&mut board, [17, top, 83, height], heading, chips, Some(line));
    }
    board
}

fn chip(&Outcome { page, is_hit, evicted }: &Outcome) -> Cell {
    let (id, tint) = if is_hit { ("hit", Tint::Good) } else { ("miss", Tint::Warning) };
    let words = evicted.map_or(Phrase::new(id), |page| Phrase::new("evicts").with("page", page));
    captioned(Cell::new(Phrase::of(page), tint, true), Some(words))
}

fn real(moment: &Moment<'_>, edge: NodeId) -> Cache {
    let mut evictions = moment.notes(&[note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    evictions.retain(|eviction| eviction.node == edge);
    let mut outcomes = Vec::new();
    for read in visits(moment, &[note::HITS, note::MISSES]).iter().filter(|it| it.edge == edge) {
        // An edge evicts a page when it stores the one with which it answers.
        let then = evictions.get(evictions.partition_point(|it| Some(it.time) < read.answered));
        let own = then.filter(|it| Some(it.time) == read.answered && it.value("for") == read.page);
        let evicted = own.map(|eviction| eviction.value("page"));
        outcomes.push(Outcome { page: read.page, is_hit: read.kind == note::HITS, evicted });
    }
    let copies = memory(moment, edge).into_iter().flat_map(|memory| memory.cache.entries());
    let pages = copies.map(|copy| copy.key.into()).collect();
    Cache { capacity: moment.config.capacity, pages, outcomes }
}

/// A cache with one place less that gets the same requests, and loses the same copies.
fn smaller(moment: &Moment<'_>, edge: NodeId) -> Cache {
    let (capacity, crashes) = (moment.config.capacity - 1, moment.past.crashes());
    let (mut pages, mut outcomes, mut before) = (Vec::new(), Vec::new(), Time::ZERO);
    let notes = moment.notes(&[note::HITS, note::MISSES, note::EXPIRES, note::PURGES]);
    for told in notes.iter().filter(|it| it.node == edge) {
        if crashes.iter().any(|&(time, node)| node == edge && before < time && time <= told.time) {
            pages.clear();
        }
        before = told.time;
        let page = told.value("page");
        let (is_request, is_hit) =
            (matches!(told.kind, note::HITS | note::MISSES), pages.contains(&page));
        if !(is_request && is_hit && moment.config.first_in_first_out) {
            pages.retain(|held| *held != page);
            pages.extend(is_request.then_some(page));
        }
        let evicted = (pages.len() > capacity).then(|| pages.remove(0));
        outcomes.extend(is_request.then_some(Outcome { page, is_hit, evicted }));
    }
    Cache { capacity, pages, outcomes }
}
