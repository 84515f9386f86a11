//! The pictures: on each replica what its users see, beside the parts of all copies or those of the
//! last change; and the states of the replicas along the time.

mod boards;
mod changes;
mod history;
mod item;
mod merge;
mod parts;

use super::protocol_info::{INFO, note};
use super::{Character, Config, Crdt, Data, Node, Replica, VersionVector};
use crate::shared::causality::incarnation::node_of;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastRequest, Phrase, Row,
    Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, Value};

type Moment<'a> = Illustrated<'a, Crdt>;

/// How many entries of the set, or pieces of the text, are shown; and how long a piece may be.
const PARTS_MAX: usize = 12;
const LETTERS_MAX: usize = 10;
/// How many characters of the text are looked at.
const CHARACTERS_MAX: usize = PARTS_MAX * LETTERS_MAX;
/// How many characters a row of a card has space for.
const TEXT_MAX: usize = 16;
/// Of how many replicas the counters are listed above the picture.
const LISTED_MAX: usize = 5;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let disks = moment.nodes().map(|(_, node, disk)| node.map_or(disk, |node| &node.durable));
    let replicas: Vec<&Replica> = disks.map(|disk| &*disk.replica).collect();
    let mut all = VersionVector::default();
    for replica in &replicas {
        all.merge(&replica.seen);
    }
    let mut picture = Illustration::default();
    picture.structure = Structure::Ring;
    // The lanes and the last change tell of the requests.
    picture.has_quiet_clients = !moment.focus.is_empty() || moment.config.overwrite;
    picture.has_much_traffic = moment.focus == "merge" || moment.config.overwrite;
    for ((_, node, _), replica) in moment.nodes().zip(&replicas) {
        picture.cards.push(card(moment, node, replica, all.total()));
    }
    let data: Vec<&Data> = replicas.iter().map(|replica| &replica.data).collect();
    picture.tally = Some(counted(moment, &data).unwrap_or_else(|| agreement(moment, &data)));
    add_figure(&mut picture, moment, &replicas, &data);
    picture
}

fn add_figure(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    replicas: &[&Replica],
    data: &[&Data],
) {
    let nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    let changes = || changes::retrace(moment, replicas);
    let (figure, place, stage) = match moment.focus {
        "history" | "pair" | "trio" => {
            let is_pair = moment.focus == "pair";
            let count = if moment.focus == "trio" { 3 } else { usize::MAX };
            let shown = nodes.into_iter().take(if is_pair { 2 } else { count }).collect();
            let lanes = history::lanes(moment, shown, &changes().unwrap_or_default());
            (
                Figure::Lanes(lanes),
                FigurePlace::Alone,
                if is_pair { [640, 390] } else { [780, 460] },
            )
        }
        "item" | "item-pair" => {
            let mut shown = nodes;
            match moment.focus {
                "item-pair" => shown.truncate(2),
                // The first replica stands between the next two.
                _ if shown.len() > 2 => shown.swap(0, 1),
                _ => {}
            }
            picture.tally = None;
            picture.cards.fill(Card::new(Sign::new("Copy"), None));
            picture.cards.iter_mut().for_each(|card| card.tint = Some(Tint::Plain));
            let lanes = item::lanes(moment, shown, &changes().unwrap_or_default());
            (Figure::Lanes(lanes), FigurePlace::Alone, [740, 420])
        }
        "counts" | "texts" if nodes.len() <= LISTED_MAX => {
            let board = match moment.focus {
                "counts" => boards::counts(moment, &nodes, replicas),
                _ => boards::texts(&nodes, replicas),
            };
            (Figure::Tree(board), FigurePlace::Alone, [660, 390])
        }
        "merge" => {
            // A run that cannot be retraced has the parts of all copies instead.
            let grid = match changes() {
                Some(changes) => {
                    let (grid, sent) = merge::table(moment, replicas, changes);
                    picture.traces = Some(sent.into_iter().collect());
                    grid
                }
                None => parts::grid(moment.config, &nodes, data),
            };
            (Figure::Grid(grid), FigurePlace::Right(48), [820, 440])
        }
        _ => {
            let mut grid = parts::grid(moment.config, &nodes, data);
            parts::strike_lost(&mut grid, &nodes, replicas);
            (Figure::Grid(grid), FigurePlace::Right(50), [780, 440])
        }
    };
    (picture.figure, picture.figure_place) = (Some(figure), place);
    picture.stage_needed = (replicas.len() <= 4).then_some(stage);
}

fn agreement(moment: &Moment<'_>, data: &[&Data]) -> (Phrase, Tint) {
    match data.windows(2).all(|two| two[0] == two[1]) {
        true if moment.past.notes(&[note::FORGETS_REMOVAL]).is_empty() => {
            (Phrase::new("equal"), Tint::Good)
        }
        true => (Phrase::new("equal-but-wrong"), Tint::Warning),
        false => (Phrase::new("different"), Tint::Warning),
    }
}

/// If clients have done nothing but count: how far, and what the replicas make of it.
fn counted(moment: &Moment<'_>, data: &[&Data]) -> Option<(Phrase, Tint)> {
    let requests = moment.past.requests();
    if !(1..=changes::CHANGES_MAX).contains(&requests.len()) || data.len() > LISTED_MAX {
        return None;
    }
    let amount = |it: &PastRequest| match (INFO.requests[usize::from(it.kind)].id, it.args[0]) {
        ("increment", Value::Number(amount)) => Some(amount),
        _ => None,
    };
    let done = requests.iter().filter(|request| request.answer.is_some());
    let total = done.map(amount).sum::<Option<u64>>().filter(|total| *total > 0)?;
    let is_right = data.iter().all(|data| data.counter.value() == i128::from(total));
    let sums = Phrase::list(data.iter().map(|data| sum(data)));
    let phrase = Phrase::new("counted").with("total", total).with_phrase("sums", sums);
    Some((phrase, if is_right { Tint::Good } else { Tint::Warning }))
}

fn card(moment: &Moment<'_>, node: Option<&Node>, replica: &Replica, updates: u32) -> Card {
    let mut card = Card::new(Sign::new("Copy"), None);
    let lacks = updates.saturating_sub(replica.seen.total());
    card.status = Some(Phrase::new("updates").with("lacks", lacks));
    card.tint = (lacks > 0).then_some(Tint::Warning);
    if moment.config.overwrite {
        // To have heard of an update is not to have it.
        (card.status, card.tint) = (Some(Phrase::new("replica")), Some(Tint::Plain));
    }
    let (mut label, cells, more) = visible(&replica.data);
    let is_counting = |it: &PastRequest| INFO.requests[usize::from(it.kind)].id == "increment";
    let content = match label {
        "data" if cells.is_empty() && moment.past.requests().last().is_some_and(is_counting) => {
            label = "counter";
            Content::Cells([Cell::new(sum(&replica.data), Tint::Plain, true)].into(), 0)
        }
        // An empty set has space for its latest tombstone.
        "set" if moment.focus == "merge" => {
            let set = &replica.data.set;
            let gone = set.entries.iter().rfind(|it| !set.has(it.0)).filter(|_| cells.is_empty());
            let gone = gone
                .map(|it| Cell::new(Phrase::new("gone").with("item", *it.1), Tint::Quiet, false));
            Content::Cells(cells.into_iter().chain(gone).collect(), more)
        }
        "set" if cells.is_empty() => Content::plain(Phrase::new("empty")),
        // Beside a table that has the authors, more of a text fits without their colours.
        "text"
            if !["history", "trio"].contains(&moment.focus)
                && replica.data.text.visible().nth(TEXT_MAX).is_none() =>
        {
            Content::plain(spelled(&replica.data.text.visible().collect::<Vec<_>>()))
        }
        _ => Content::Cells(cells, more),
    };
    card.rows.push(Row::disk(label, content));
    if moment.config.by_operation && !["history", "pair", "trio"].contains(&moment.focus) {
        let early = node.iter().flat_map(|node| node.early.values()).take(PARTS_MAX);
        let early = early.map(|it| Cell::new(Phrase::of(it.change.label()), Tint::Warning, true));
        card.rows.push(Row::memory("held-back", Content::Cells(early.collect(), 0)));
    }
    card
}

/// Whether replicas merge whole copies.
fn merges(config: &Config) -> bool {
    !config.by_operation && !config.overwrite
}

/// The colour of what a replica has written.
fn tint(author: NodeId) -> Tint {
    Tint::node(node_of(author))
}

fn sum(data: &Data) -> Phrase {
    Phrase::text(format!("{}", data.counter.value()))
}

/// The data as a user sees them, without the types that are not in use: what they are called, their
/// cells, and how many more there are.
fn visible(data: &Data) -> (&'static str, Vec<Cell>, u64) {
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
    (label, cells, more as u64)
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
