//! The picture: on each replica what its users see, and in a table the parts that are merged.

use super::protocol_info::note;
use super::{Character, Config, Crdt, Data, Message, Node, Replica, RgaText, Stamp, VersionVector};
use crate::shared::causality::incarnation::node_of;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, Grid, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};

/// How many entries of the set, or pieces of the text, are shown; and how long a piece may be.
const PARTS_MAX: usize = 12;
const LETTERS_MAX: usize = 10;
/// How many characters of the text are looked at.
const CHARACTERS_MAX: usize = PARTS_MAX * LETTERS_MAX;

pub(super) fn illustrate(moment: &Illustrated<'_, Crdt>) -> Illustration {
    let disks = moment.nodes().map(|(_, node, disk)| node.map_or(disk, |node| &node.durable));
    let replicas: Vec<&Replica> = disks.map(|disk| &*disk.replica).collect();
    let mut all = VersionVector::default();
    for replica in &replicas {
        all.merge(&replica.seen);
    }
    let mut picture = Illustration::default();
    picture.structure = Structure::Ring;
    for ((_, node, _), replica) in moment.nodes().zip(&replicas) {
        picture.cards.push(card(moment.config, node, replica, all.total()));
    }
    let mut data: Vec<&Data> = replicas.iter().map(|replica| &replica.data).collect();
    picture.tally = Some(match data.windows(2).all(|two| two[0] == two[1]) {
        true if moment.past.notes(&[note::FORGETS_REMOVAL]).is_empty() => {
            (Phrase::new("equal"), Tint::Good)
        }
        true => (Phrase::new("equal-but-wrong"), Tint::Warning),
        false => (Phrase::new("different"), Tint::Warning),
    });
    let nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    let merge = next_merge(moment, &replicas);
    if let Some((_, [own, copy], merged)) = &merge {
        data.extend([*own, *copy, merged]);
    }
    let mut grid = parts(moment.config, &nodes, &data);
    if merges(moment.config) {
        add_merge_rows(&mut grid, merge.as_ref().map(|(ends, ..)| *ends));
    }
    picture.figure = Some(Figure::Grid(grid));
    if !moment.config.by_operation {
        picture.traces = Some(copies(moment));
    }
    picture
}

fn merges(config: &Config) -> bool {
    !config.by_operation && !config.overwrite
}

/// The first copy in flight that has news: its receiver and sender, their data, and the result.
fn next_merge<'a>(
    moment: &Illustrated<'a, Crdt>,
    replicas: &[&'a Replica],
) -> Option<([NodeId; 2], [&'a Data; 2], Data)> {
    moment.in_flight.iter().filter(|_| merges(moment.config)).find_map(|&(from, to, message)| {
        let (own, Message::State { state }) = (replicas[to.index()], message) else { return None };
        (!own.seen.covers(&state.seen)).then(|| {
            let mut merged = own.clone();
            merged.merge(state, moment.config);
            ([to, from], [&own.data, &state.data], merged.data)
        })
    })
}

/// Three rows below those of the replicas, like a sum. They are empty while no copy is in flight.
fn add_merge_rows(grid: &mut Grid, ends: Option<[NodeId; 2]>) {
    let names = match ends {
        Some([to, from]) => [("own-of", to), ("copy-of", from), ("merged", to)]
            .map(|(id, node)| Phrase::new(id).with("replica", node)),
        None => ["own", "copy", "merged"].map(Phrase::new),
    };
    grid.rows.extend(names.map(|name| (name, None)));
    for column in &mut grid.columns {
        column.cells.resize(grid.rows.len(), None);
    }
    if let Some((_, sums)) = &mut grid.results {
        sums.resize(grid.rows.len(), Vec::new());
    }
}

/// The items of each short set that is in flight, and quiet lines around the ring.
fn copies(moment: &Illustrated<'_, Crdt>) -> Vec<Trace> {
    let copies = moment.in_flight.iter().take(PARTS_MAX).filter_map(|&(from, to, message)| {
        let Message::State { state } = message else { return None };
        let items = state.data.set.items();
        let words = match items.len() {
            0 if !state.data.set.entries.is_empty() => Phrase::new("empty"),
            1..=3 => Phrase::list(items.into_iter().map(Phrase::of)),
            _ => return None,
        };
        let mut trace = Trace::line(from, to).saying(words);
        trace.tint = tint(from);
        Some(trace)
    });
    let ids = || moment.members.iter().map(|member| member.id);
    let ring = ids().zip(ids().cycle().skip(1)).map(|(from, to)| Trace::line(from, to));
    let mut traces: Vec<Trace> = copies.collect();
    for link in ring {
        let joins =
            |it: &Trace| [[it.from, it.to], [it.to, it.from]].contains(&[link.from, link.to]);
        if !traces.iter().any(joins) {
            traces.push(link);
        }
    }
    traces
}

fn card(config: &Config, node: Option<&Node>, replica: &Replica, updates: u32) -> Card {
    let mut card = Card::new(Sign::new("Copy"), None);
    let has = replica.seen.total();
    card.status = Some(Phrase::new("updates").with("has", has).with("all", updates));
    card.tint = (has < updates).then_some(Tint::Warning);
    card.rows.push(visible(&replica.data));
    if config.by_operation {
        let early = node.iter().flat_map(|node| node.early.values()).take(PARTS_MAX);
        let early = early.map(|it| Cell::new(Phrase::of(it.change.label()), Tint::Warning, true));
        card.rows.push(Row::memory("held-back", Content::Cells(early.collect(), 0)));
    }
    card
}

/// The colour of what a replica has written.
fn tint(author: NodeId) -> Tint {
    Tint::node(node_of(author))
}

fn sum(data: &Data) -> Phrase {
    Phrase::text(format!("{}", data.counter.value()))
}

/// The data as a user sees them, without the types that are not in use.
fn visible(data: &Data) -> Row {
    let Data { counter, register, set, text } = data;
    let is_counting = !counter.up.is_empty() || !counter.down.is_empty();
    let count = is_counting.then(|| Cell::new(sum(data), Tint::Plain, true));
    let value = register.0.map(|(at, value)| Cell::new(Phrase::of(value), tint(at.by), true));
    let items = set.items().into_iter().take(PARTS_MAX).map(|item| {
        let author = set.entries_of(item).first().map_or(Tint::Plain, |entry| tint(entry.by));
        Cell::new(Phrase::of(item), author, true)
    });
    let letters: Vec<&Character> = text.visible().take(CHARACTERS_MAX).collect();
    let words = letters.chunk_by(|one, next| one.id.by == next.id.by).flat_map(words);
    let words = words.map(|word| Cell::new(spelled(word), tint(word[0].id.by), true));
    let types: [(&str, Vec<Cell>); 4] = [
        ("counter", count.into_iter().collect()),
        ("register", value.into_iter().collect()),
        ("set", items.collect()),
        ("text", words.collect()),
    ];
    let is_used =
        [is_counting, register.0.is_some(), !set.entries.is_empty(), !text.characters.is_empty()];
    let mut used = types.iter().zip(is_used).filter(|it| it.1).map(|((label, _), _)| *label);
    let label = used.next().filter(|_| used.next().is_none()).unwrap_or("data");
    let cells = types.into_iter().flat_map(|(_, cells)| cells).collect();
    let more = set.items().len().saturating_sub(PARTS_MAX);
    Row::disk(label, Content::Cells(cells, more as u64))
}

/// Splits characters that belong together into words, each with the spaces around it.
fn words<'a, 'b>(mut letters: &'a [&'b Character]) -> impl Iterator<Item = &'a [&'b Character]> {
    core::iter::from_fn(move || {
        let first = letters.iter().position(|it| it.letter != ' ').unwrap_or(letters.len());
        let is_end = |two: &[&Character]| two[0].letter == ' ' && two[1].letter != ' ';
        let end = letters[first..].windows(2).position(is_end);
        let word;
        (word, letters) =
            letters.split_at(end.map_or(letters.len(), |end| first + end + 1).min(LETTERS_MAX));
        (!word.is_empty()).then_some(word)
    })
}

fn spelled(letters: &[&Character]) -> Phrase {
    let word: String = letters.iter().map(|character| character.letter).collect();
    Phrase::text(word.trim().into())
}

/// A column for each part of the data that a merge treats on its own.
fn parts(config: &Config, nodes: &[NodeId], data: &[&Data]) -> Grid {
    let counts = counts(nodes, data);
    let tagged = [register(data), entries(data), pieces(data)].concat();
    let title = if tagged.is_empty() && !counts.is_empty() { "counts" } else { "entries" };
    let mut grid = Grid::new(Phrase::new(title), nodes);
    if !counts.is_empty() {
        let sums = data.iter().map(|data| Vec::from([sum(data)])).collect();
        grid.results = Some((Phrase::new("sum"), sums));
    }
    if tagged.iter().flat_map(|column| column.cells.iter().flatten()).any(|cell| !cell.filled) {
        let meaning = if config.unite_sets { "ignored" } else { "removed" };
        grid.key.push(entry(Phrase::new(meaning), Tint::Quiet, false));
    }
    grid.columns = [counts, tagged].concat();
    grid
}

/// What each replica has added to the counter, and what it has subtracted.
fn counts(nodes: &[NodeId], data: &[&Data]) -> Vec<Column> {
    let ups: Vec<_> = data.iter().map(|data| &data.counter.up).collect();
    let downs: Vec<_> = data.iter().map(|data| &data.counter.down).collect();
    let mut columns = Vec::new();
    for (heading, copies) in [("up", ups), ("down", downs)] {
        let mut authors: BTreeSet<NodeId> =
            copies.iter().flat_map(|it| it.keys().copied()).collect();
        if !authors.is_empty() {
            authors.extend(nodes);
        }
        columns.extend(authors.into_iter().map(|author| {
            let cell = |counts: &&BTreeMap<NodeId, u64>| {
                let count = counts.get(&author).copied().unwrap_or(0);
                let tint = if count > 0 { tint(author) } else { Tint::Quiet };
                Some(Cell::new(Phrase::of(count), tint, count > 0))
            };
            let heading = Phrase::new(heading).with("author", node_of(author));
            Column::new(heading, copies.iter().map(cell).collect())
        }));
    }
    columns
}

fn tag(stamp: Stamp) -> Phrase {
    Phrase::new("tag").with("author", node_of(stamp.by)).with("clock", stamp.clock)
}

/// Something that is there, or the tombstone that is left of it.
fn entry(text: Phrase, tint: Tint, is_there: bool) -> Cell {
    let mut cell = Cell::new(text, if is_there { tint } else { Tint::Quiet }, is_there);
    cell.sign = (!is_there).then_some(Sign::new("X"));
    cell
}

/// The values that the register has at some replica, the one that will stay last.
fn register(data: &[&Data]) -> Vec<Column> {
    let stamps: BTreeSet<Stamp> = data.iter().filter_map(|it| Some(it.register.0?.0)).collect();
    let column = |stamp: Stamp| {
        let cell = |data: &&Data| {
            let (_, value) = data.register.0.filter(|(at, _)| *at == stamp)?;
            Some(entry(Phrase::of(value), tint(stamp.by), true))
        };
        Column::new(tag(stamp), data.iter().map(cell).collect())
    };
    stamps.into_iter().map(column).collect()
}

/// The latest entries of the set.
fn entries(data: &[&Data]) -> Vec<Column> {
    let latest = data.iter().flat_map(|data| data.set.entries.keys().rev().take(PARTS_MAX));
    let stamps: BTreeSet<&Stamp> = latest.collect();
    let column = |stamp: &&Stamp| {
        let cell = |data: &&Data| {
            let item = Phrase::of(*data.set.entries.get(*stamp)?);
            Some(entry(item, tint(stamp.by), data.set.has(stamp)))
        };
        Column::new(tag(**stamp), data.iter().map(cell).collect())
    };
    stamps.iter().skip(stamps.len().saturating_sub(PARTS_MAX)).map(column).collect()
}

/// The beginning of the text in its merged order, in pieces that each replica has whole or not at
/// all. A piece has the tag of its first character.
fn pieces(data: &[&Data]) -> Vec<Column> {
    let mut merged = RgaText::default();
    let mut known: Vec<BTreeSet<Stamp>> = Vec::new();
    for data in data {
        let characters = data.text.characters.iter().take(CHARACTERS_MAX).copied().collect();
        let beginning = RgaText { characters, deleted: BTreeSet::new() };
        known.push(beginning.characters.iter().map(|character| character.id).collect());
        merged.merge(&beginning);
    }
    let states = |id: Stamp| {
        let state = move |(known, data): (&BTreeSet<Stamp>, &&Data)| {
            known.contains(&id).then(|| !data.text.deleted.contains(&id))
        };
        known.iter().zip(data).map(state)
    };
    let is_same_piece = |one: &&Character, next: &&Character| {
        let follows = next.id == Stamp { clock: one.id.clock + 1, ..one.id };
        follows && states(one.id).eq(states(next.id))
    };
    let letters: Vec<&Character> = merged.characters.iter().take(CHARACTERS_MAX).collect();
    let pieces = letters.chunk_by(is_same_piece).flat_map(words);
    let column = |piece: &[&Character]| {
        let first = piece[0].id;
        let cell = |is_there| entry(spelled(piece), tint(first.by), is_there);
        Column::new(tag(first), states(first).map(|state| state.map(cell)).collect())
    };
    pieces.take(PARTS_MAX).map(column).collect()
}
