//! The pictures: eager and lazy links, the way that the last broadcast took, and what it cost.

mod copies;
mod views;

use super::protocol_info::note;
use super::{Broadcast, BroadcastId, Config, Node};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Branch, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase,
    Row, Structure, Tint, Trace, Tree,
};
use faultline_kernel::{NodeId, Value};

/// Among how many of its last deliveries a node is searched for the latest broadcast.
const RECENT_MAX: usize = 32;
/// A ring of nine whose cards keep their rows beside the tree.
const NINE: [[u8; 2]; 9] =
    [[6, 0], [11, 2], [12, 5], [11, 8], [9, 11], [3, 11], [1, 8], [0, 5], [1, 2]];

pub(super) fn illustrate(moment: &Illustrated<'_, Broadcast>) -> Illustration {
    let notes = moment.past.notes(&[note::BEGINS_BROADCAST, note::DELIVERS, note::PRUNES]);
    let begin = notes.iter().rposition(|(.., it)| it.kind == note::BEGINS_BROADCAST);
    let latest = begin.map_or(&[][..], |begin| &notes[begin..]);
    let mut picture = Illustration::default();
    let figure = match moment.focus {
        "views" => return views::illustrate(moment, None),
        "views-n3" => return views::illustrate(moment, Some(NodeId(2))),
        "views-n6" => return views::illustrate(moment, Some(NodeId(5))),
        "views-n9" => return views::illustrate(moment, Some(NodeId(8))),
        "tree" => None,
        "copies" => Some((copies::of_broadcasts(moment, &notes), FigurePlace::Below(27))),
        "deliveries" => Some((copies::delivered(moment, latest.first()), FigurePlace::Right(36))),
        _ => return with_cards(moment, latest),
    };
    if let Some((bars, place)) = figure {
        (picture.figure, picture.figure_place) = (Some(Figure::Bars(bars)), place);
    }
    picture.cards = moment.nodes().map(|(_, node, _)| disc(node, latest.first())).collect();
    let mut links = links(moment, latest);
    if moment.focus == "deliveries" {
        // Which links are eager plays no part.
        links.iter_mut().for_each(|link| *link = Trace::line(link.from, link.to));
    }
    (picture.discs, picture.traces) = (true, Some(links));
    (picture.stage_needed, picture.has_quiet_clients) = (Some([760, 450]), true);
    picture.has_much_traffic = moment.focus != "copies";
    picture
}

fn with_cards(moment: &Illustrated<'_, Broadcast>, latest: &[PastNote]) -> Illustration {
    let mut picture = Illustration::default();
    let cards = moment.nodes().map(|(_, node, _)| card(moment.config, node, latest.first()));
    picture.cards = cards.collect();
    if moment.members.len() == NINE.len() {
        picture.structure = Structure::Places(NINE.into());
    }
    let mut links = links(moment, latest);
    if !latest.is_empty() {
        name_kinds(&mut links);
    }
    picture.figure = Some(Figure::Tree(tree(moment, latest, &links)));
    picture.traces = Some(links);
    picture.tally = Some((tally(latest), Tint::Plain));
    picture
}

/// Whether a note about the beginning of a broadcast is about this one.
fn has_begun((_, origin, begins): &PastNote, id: BroadcastId) -> bool {
    id.origin == *origin && begins.args[0] == id.sequence.into()
}

/// How often a node has delivered the broadcast that began with this note.
fn times_delivered(node: &Node, begins: Option<&PastNote>) -> u64 {
    let recent = node.delivered.iter_from(node.delivered.len().saturating_sub(RECENT_MAX));
    recent.filter(|id| begins.is_some_and(|it| has_begun(it, **id))).count() as u64
}

/// Whether a node has the latest broadcast.
fn disc(node: Option<&Node>, latest: Option<&PastNote>) -> Card {
    let is_announced = node.is_some_and(|node| !node.missing.is_empty());
    let (status, tint, is_filled) = match node.map_or(0, |node| times_delivered(node, latest)) {
        0 if is_announced => ("announced", Tint::Warning, false),
        0 if latest.is_none() => ("node", Tint::Plain, false),
        0 => ("lacks-it", Tint::Plain, false),
        1 => ("has-it", Tint::Good, true),
        _ => ("repeated", Tint::Warning, true),
    };
    let mut card = Card::default();
    (card.status, card.tint, card.is_filled) = (Some(Phrase::new(status)), Some(tint), is_filled);
    card
}

fn card(config: &Config, node: Option<&Node>, latest: Option<&PastNote>) -> Card {
    let mut card = Card::default();
    card.rows.push(Row::memory("passive", node.map(passive_view).unwrap_or_default()));
    let Some(node) = node else { return card };
    let times = times_delivered(node, latest);
    let neighbours = node.active_view.len() as u64;
    let status = match (node.missing.first(), latest, times) {
        (Some(missing), ..) => Phrase::new("misses").with("number", missing.id.sequence),
        (_, _, 2..) => Phrase::new("repeats").with("times", times),
        (_, Some((.., begins)), 1) => Phrase::new("has").with("number", begins.args[0]),
        _ => Phrase::new("neighbours").with("count", neighbours),
    };
    card.tint = Some(match (node.missing.is_empty(), times) {
        (true, 0) => Tint::Plain,
        (true, 1) => Tint::Good,
        _ => Tint::Warning,
    });
    if times > 0 && neighbours < config.active_view.into() {
        let count = Phrase::new("links").with("count", neighbours);
        card.chip = Some((count, Tint::Warning));
    }
    card.status = Some(status);
    card
}

/// A neighbour does not belong in the passive view, so it stands out and comes first.
fn passive_view(node: &Node) -> Content {
    let cell = |id: &NodeId| match node.has_neighbour(*id) {
        true => Cell::new(Phrase::of(*id), Tint::Warning, true),
        false => Cell::new(Phrase::of(*id), Tint::Quiet, false),
    };
    let mut cells: Vec<Cell> = node.passive_view.iter().map(cell).collect();
    cells.sort_by_key(|cell| !cell.filled);
    Content::Cells(cells, 0)
}

/// Every link that one of its ends knows. It is eager unless one of them takes it for lazy, and an
/// arrow if it has brought the last broadcast.
fn links(moment: &Illustrated<'_, Broadcast>, latest: &[PastNote]) -> Vec<Trace> {
    let ends = |one: NodeId, other: NodeId| (one.min(other), one.max(other));
    let mut links = BTreeMap::new();
    for (member, node, _) in moment.nodes() {
        for peer in node.iter().flat_map(|node| &node.active_view) {
            let (from, to) = ends(member.id, peer.id);
            let link = links.entry((from, to));
            link.or_insert_with(|| Trace::line(from, to)).is_weak |= !peer.eager;
        }
    }
    for (from, to) in deliveries(latest) {
        if let Some(link) = links.get_mut(&ends(from, to))
            && !link.is_weak
        {
            *link = Trace::arrow(from, to, Tint::Good);
        }
    }
    let mut links: Vec<Trace> = links.into_values().collect();
    if !latest.is_empty() {
        for link in links.iter_mut().filter(|link| !link.is_weak) {
            link.tint = Tint::Good;
        }
    }
    links
}

/// One link of each kind says what it is. Those across the ring have most space for that.
fn name_kinds(links: &mut [Trace]) {
    for (kind, is_weak) in [("eager", false), ("lazy", true)] {
        let is_long = |link: &Trace| (3..=6).contains(&link.from.0.abs_diff(link.to.0));
        let alike = links.iter_mut().filter(|link| link.is_weak == is_weak);
        if let Some(link) = alike.max_by_key(|link| is_long(link)) {
            link.words = Some(Phrase::new(kind));
        }
    }
}

/// The way that the last broadcast took. The nodes that it has not reached are hollow, and hang
/// where eager links lead to them first.
fn tree(moment: &Illustrated<'_, Broadcast>, latest: &[PastNote], links: &[Trace]) -> Tree {
    let source = latest.first().map_or(NodeId(0), |(_, origin, _)| *origin);
    let title = if latest.is_empty() { "ways" } else { "tree" };
    let mut tree = Tree::new(Phrase::new(title).with("origin", source));
    tree.grows_down = true;
    let look = |node: NodeId, has| match (&moment.storages[node.index()].node, has) {
        (None, _) => Cell::new(Phrase::new("down").with("node", node), Tint::Quiet, false),
        (_, true) => Cell::new(Phrase::of(node), Tint::Good, true),
        (_, false) => Cell::new(Phrase::of(node), Tint::Plain, false),
    };
    tree.branches.push(Branch::new(look(source, !latest.is_empty()), None));
    // The node of each branch, and its distance from the source.
    let mut placed = Vec::from([(source, 0_u64)]);
    let place = |placed: &[(NodeId, u64)], node| placed.iter().position(|it| it.0 == node);
    for (from, to) in deliveries(latest) {
        if let (Some(parent), None) = (place(&placed, from), place(&placed, to)) {
            let is_duplicate = |(_, at, it): &&PastNote| *at == to && it.kind == note::PRUNES;
            let copies = 1 + latest.iter().filter(is_duplicate).count() as u64;
            let mut branch = Branch::new(look(to, true), Some(parent));
            branch
                .lines
                .extend((copies > 1).then(|| Phrase::new("received").with("count", copies)));
            tree.branches.push(branch);
            placed.push((to, placed[parent].1 + 1));
        }
    }
    let mut parent = 0;
    while let Some(&(node, hops)) = placed.get(parent) {
        let eager = links.iter().filter(|link| !link.is_weak);
        for (from, to) in eager.flat_map(|link| [(link.from, link.to), (link.to, link.from)]) {
            let sender = moment.storages[from.index()].node.as_ref();
            let is_kept = sender.is_none_or(|it| it.has_neighbour(to));
            if from == node && is_kept && place(&placed, to).is_none() {
                tree.branches.push(Branch::new(look(to, false), Some(parent)));
                placed.push((to, hops + 1));
            }
        }
        parent += 1;
    }
    let farthest = placed.iter().map(|(_, hops)| *hops).max().unwrap_or(0);
    tree.levels = (0..=farthest).map(|hops| Phrase::new("hops").with("count", hops)).collect();
    tree
}

/// Who has brought the last broadcast to whom, the earliest first.
fn deliveries(latest: &[PastNote]) -> impl Iterator<Item = (NodeId, NodeId)> {
    let broadcast = latest.first().map(|(_, origin, begins)| [(*origin).into(), begins.args[0]]);
    let delivered = latest.iter().filter(|(.., it)| it.kind == note::DELIVERS);
    delivered.filter_map(move |(_, to, delivers)| {
        let [origin, number, Value::Node(from), _] = delivers.args else { return None };
        (broadcast == Some([origin, number])).then_some((from, *to))
    })
}

/// The copies that have arrived since the last broadcast began.
fn tally(latest: &[PastNote]) -> Phrase {
    let Some((_, origin, begins)) = latest.first() else { return Phrase::new("no-broadcast") };
    let count = |kind| latest.iter().filter(|(.., it)| it.kind == kind).count() as u64;
    let phrase = Phrase::new("copies").with("origin", *origin).with("number", begins.args[0]);
    phrase.with("useful", count(note::DELIVERS)).with("duplicates", count(note::PRUNES))
}
