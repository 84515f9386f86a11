//! The last lookup of a client: whom it has asked, and what it has found.

use super::{DETAILED_MAX, Moment};
use crate::dht::lookup::Purpose;
use crate::dht::node_state::{Node, key_of};
use crate::dht::protocol_info::note;
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Cell, KeyRing, Phrase, Tint, Trace};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many lookups are shown if they began at the same time.
const LOOKUPS_MAX: usize = 2;
/// How many of the nodes that were asked are listed, and how many have a bar.
const LISTED_MAX: usize = 18;
const BARS_MAX: usize = 5;
/// A search that has taken longer says how long.
const LONG_SEARCH: Span = Span(500_000);

/// The lookup of a client.
pub(super) struct Search {
    pub(super) origin: NodeId,
    pub(super) text: Decree,
    pub(super) since: Time,
    hops: u32,
    /// Its result, and when it had that.
    pub(super) found: Option<(NodeId, Time)>,
}

/// The lookups of clients that began last.
pub(super) fn searches(moment: &Moment<'_>) -> Vec<Search> {
    let (results, mut all) = (moment.past.notes(&[note::FINDS]), Vec::new());
    for (member, node, _) in moment.nodes() {
        let (Some(node), origin) = (node, member.id) else { continue };
        for lookup in node.lookups.values() {
            if let Purpose::Client(_, text) = lookup.purpose {
                all.push(Search {
                    origin,
                    text,
                    since: lookup.since,
                    hops: lookup.hops,
                    found: None,
                });
            }
        }
        let ended = results.iter().rev().find(|(_, by, _)| *by == origin);
        if let Some((it, (time, ..))) = node.last_found.zip(ended) {
            let found = Some((it.owner, *time));
            all.push(Search { origin, text: it.text, since: it.since, hops: it.hops, found });
        }
    }
    let last = all.iter().map(|search| (search.since, key_of(search.text))).max();
    all.retain(|search| Some((search.since, key_of(search.text))) == last);
    all.truncate(LOOKUPS_MAX);
    all
}

/// The running member that comes next after the item.
pub(super) fn true_owner(moment: &Moment<'_>, search: &Search) -> Option<NodeId> {
    let members = moment.nodes().filter(|(_, node, _)| node.is_some_and(Node::is_member));
    let distance = |id: &NodeId| key_of(search.text).distance_to(moment.config.position(*id));
    members.map(|(member, ..)| member.id).min_by_key(distance)
}

/// The node that was found for the same item before, and the one that has joined and is found now.
pub(super) fn change_of_owner(moment: &Moment<'_>, search: &Search) -> Option<(Value, NodeId)> {
    let (owner, _) = search.found?;
    let (joined, ..) = moment.past.notes(&[note::JOINED]).into_iter().rfind(|it| it.1 == owner)?;
    let mut results = moment.past.notes(&[note::FINDS]).into_iter();
    let (.., earlier) = results.rfind(|it| it.0 < joined && it.2.args[0] == search.text.into())?;
    (earlier.args[1] != owner.into()).then_some((earlier.args[1], owner))
}

/// What the search is about, and how far it has come.
pub(super) fn headlines(moment: &Moment<'_>, search: &Search) -> Vec<Phrase> {
    let owner = search.found.map(|it| it.0);
    let time = search.found.map_or(moment.now, |it| it.1).since(search.since);
    let about = |id| {
        let phrase = Phrase::new(id).with("text", search.text).with("hops", search.hops);
        phrase.with("origin", search.origin).with("owner", owner).with("time", time)
    };
    let Some(owner) = owner else {
        let has_bar = moment.config.sabotage.ask_once && moment.members.len() > DETAILED_MAX;
        let waits = (time > LONG_SEARCH && !has_bar).then(|| about("waits"));
        return [about("asks")].into_iter().chain(waits).collect();
    };
    let right = true_owner(moment, search).filter(|it| *it != owner);
    let right = right.map(|it| Phrase::new("belongs").with("owner", it));
    let was_of = |(old, _)| Phrase::new("was-of").with("owner", owner).with("before", old);
    let more = right.or_else(|| change_of_owner(moment, search).map(was_of));
    let cost = (moment.members.len() > DETAILED_MAX).then(|| about("hops"));
    [about("found")].into_iter().chain(more).chain(cost).collect()
}

/// The nodes that were asked, each with its number and whether it is silent.
pub(super) fn asked(moment: &Moment<'_>, search: &Search) -> Vec<(u32, NodeId, bool)> {
    let mut notes = moment.past.notes(&[note::ASKS, note::NO_ANSWER]);
    notes.retain(|(time, by, _)| {
        *by == search.origin && search.found.is_none_or(|it| *time <= it.1)
    });
    let asks = notes.iter().enumerate().rev().filter_map(|(place, (.., note))| match note.args {
        [Value::Node(next), text, ..] if text == search.text.into() => Some((place, next)),
        _ => None,
    });
    let told = |(number, (place, next)): (u32, (usize, NodeId))| {
        let about = notes[place + 1..].iter().find(|(.., note)| note.args[0] == next.into());
        let is_open = search.found.is_none() && number == search.hops;
        let is_down = is_open && moment.storages[next.index()].node.is_none();
        (number, next, is_down || about.is_some_and(|(.., note)| note.kind == note::NO_ANSWER))
    };
    let mut all: Vec<_> =
        (1..=search.hops).rev().zip(asks).take(moment.members.len()).map(told).collect();
    all.reverse();
    all
}

/// The hops with their numbers; then the answer, or the other choices for the last hop.
pub(super) fn add_route(moment: &Moment<'_>, search: &Search, ring: &mut KeyRing) {
    let (asked, mut last) = (asked(moment, search), [search.origin; 2]);
    for &(number, next, is_silent) in &asked {
        let tint = if is_silent { Tint::Warning } else { Tint::Plain };
        let hop = Trace::arrow(last[1], next, tint);
        // A silent node that the search has left behind only says so itself.
        if !is_silent {
            ring.chords.push(hop.saying(Phrase::of(number)));
        } else if search.found.is_none() && number == search.hops {
            ring.chords.push(hop.weak().saying(Phrase::new("question").with("text", search.text)));
        }
        last = if is_silent { [last[1]; 2] } else { [last[1], next] };
    }
    if let Some((owner, _)) = search.found {
        let is_wrong = true_owner(moment, search).is_some_and(|it| it != owner);
        let answer =
            Trace::arrow(last[1], owner, if is_wrong { Tint::Warning } else { Tint::Good });
        let words = Phrase::new(if is_wrong { "is-wrong" } else { "answer" }).with("owner", owner);
        ring.chords.push(answer.saying(words));
    }
    if moment.members.len() <= DETAILED_MAX {
        return;
    }
    if asked.len() >= BARS_MAX || asked.iter().any(|it| it.2) || moment.config.no_fingers {
        let cell = |&(_, node, is_silent): &(u32, NodeId, bool)| {
            Cell::new(
                Phrase::of(node),
                if is_silent { Tint::Warning } else { Tint::Plain },
                !is_silent,
            )
        };
        let cells = asked[asked.len().saturating_sub(LISTED_MAX)..].iter().map(cell).collect();
        let name = Phrase::new("has-asked").with("origin", search.origin);
        ring.lists.extend((asked.len() > 1).then_some((name, cells)));
    } else if moment.focus != "lists" {
        ring.bars = Some(distances(moment, search, &asked));
    }
    if search.found.is_none() && moment.config.sabotage.ask_once {
        ring.bars = Some(wait(moment, search));
    } else if moment.focus == "lists" && search.found.is_some() {
        ring.bars = times(moment, search);
    }
    if search.found.is_none() && moment.focus != "lists" {
        add_choices(moment, search, last[0], ring);
    }
}

fn millis(span: Span) -> u64 {
    (span.0 + Span::millis(1).0 / 2) / Span::millis(1).0
}

/// How long a search has waited, beside the time that an answer may take.
fn wait(moment: &Moment<'_>, search: &Search) -> Bars {
    let limit = (Phrase::new("timeout"), millis(moment.config.answer), Tint::Plain);
    let waited = (Phrase::new("so-far"), millis(moment.now.since(search.since)), Tint::Warning);
    let title = Phrase::new("wait").with("origin", search.origin);
    let mut bars = Bars::new(title, Vec::from([limit, waited]));
    bars.unit = Some("millis");
    bars
}

/// How long a search has taken, beside the one before it from the same node.
fn times(moment: &Moment<'_>, search: &Search) -> Option<Bars> {
    let requests = moment.past.requests();
    let earlier =
        requests.iter().rfind(|it| it.node == search.origin && it.asked < search.since)?;
    let before =
        (Phrase::new("earlier"), millis(earlier.answer?.0.since(earlier.asked)), Tint::Warning);
    let now = (Phrase::new("this-one"), millis(search.found?.1.since(search.since)), Tint::Good);
    let mut bars = Bars::new(Phrase::new("times"), Vec::from([before, now]));
    bars.unit = Some("millis");
    Some(bars)
}

/// How many nodes the owner of the item is away from each node of the route.
fn distances(moment: &Moment<'_>, search: &Search, asked: &[(u32, NodeId, bool)]) -> Bars {
    let count = moment.config.nodes;
    let owner = true_owner(moment, search).unwrap_or(search.origin);
    let bar = |node: NodeId| {
        let words = Phrase::new("from").with("node", node);
        (words, u64::from((owner.0 + count - node.0) % count), Tint::Plain)
    };
    let route = [search.origin].into_iter().chain(asked.iter().map(|it| it.1));
    Bars::new(Phrase::new("distance"), route.map(bar).collect())
}

/// The fingers of a node; or, if the search waits for a node that is down, whom it could ask.
fn add_choices(moment: &Moment<'_>, search: &Search, of: NodeId, ring: &mut KeyRing) {
    let Some(node) = &moment.storages[of.index()].node else { return };
    if ring.chords.last().is_some_and(|it| it.is_weak) {
        let is_it = |purpose| matches!(purpose, Purpose::Client(_, text) if text == search.text);
        let lookup = node.lookups.values().find(|it| is_it(it.purpose));
        let key = key_of(search.text);
        let others = lookup.into_iter().flat_map(|it| &it.others);
        let next = others.min_by_key(|it| moment.config.position(**it).distance_to(key));
        let spare = |to: &NodeId| {
            Trace::arrow(of, *to, Tint::Quiet).weak().saying(Phrase::new("not-asked"))
        };
        return ring.chords.extend(next.map(spare));
    }
    for finger in node.fingers.iter().flatten().filter(|it| node.successors.first() != Some(it)) {
        if !ring.chords.iter().any(|chord| (chord.from, chord.to) == (of, *finger)) {
            ring.chords.push(Trace::arrow(of, *finger, Tint::Hue(1)).weak());
        }
    }
}
