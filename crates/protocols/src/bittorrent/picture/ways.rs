//! The ways that pieces have taken: from one server, through the swarm, and past a free rider.

use super::super::Disk;
use super::super::config::FIRST_SEED;
use super::super::protocol_info::{INFO, note};
use super::{
    FROM_OTHERS, FROM_SEED, GRID_MAX, Moment, bans, files, overdue, under_way, uploads, waits,
};
use crate::shared::declare::past_messages::arrived;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Illustration, PastNote, Phrase, Region, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// A trade is recent for the time that so many pieces take.
const RECENT_PIECES: u64 = 8;
/// Among up to so many peers, the line to each that is not asked has words.
const NAMED_MAX: usize = 4;
/// The places of a server, and of eight clients around it.
const STAR: [[u8; 2]; 9] = [[1, 1], [1, 0], [2, 0], [2, 1], [2, 2], [1, 2], [0, 2], [0, 1], [0, 0]];

/// The peers from which one has received a piece since this time.
fn senders(moment: &Moment<'_>, to: NodeId, since: Time) -> BTreeSet<NodeId> {
    let pieces = arrived(moment.past, &INFO, to, "piece").into_iter();
    pieces.filter(|it| it.time >= since).map(|it| it.from).collect()
}

fn disc(status: &'static str, tint: Tint, is_filled: bool) -> Card {
    let mut card = Card::default();
    (card.status, card.tint, card.is_filled) =
        (Some(Phrase::new(status).with("seed", FIRST_SEED)), Some(tint), is_filled);
    card
}

/// Who has the whole file, and who not yet.
pub(super) fn plain_discs(moment: &Moment<'_>) -> Vec<Card> {
    let look = |(_, file): (NodeId, &Disk)| match file.pieces.len() < moment.config.pieces as usize
    {
        true => disc("leecher", Tint::Quiet, false),
        false => disc("has-file", FROM_OTHERS, true),
    };
    files(moment).map(look).collect()
}

/// Only the piece that is overdue: whom its peer waits for, and who else has it.
pub(super) fn of_late_piece(moment: &Moment<'_>, picture: &mut Illustration) {
    picture.cards = plain_discs(moment);
    let mut traces = waits(moment);
    traces.truncate(1);
    if let Some(&(asked, peer, piece)) = overdue(moment).first() {
        picture.cards[peer.index()] = disc("waits", Tint::Warning, true);
        let others = files(moment).filter(|it| it.0 != asked && it.1.pieces.contains(&piece));
        let line = |it: (NodeId, &Disk)| {
            let mut line = Trace::line(it.0, peer).weak();
            line.words = (moment.members.len() <= NAMED_MAX).then(|| Phrase::new("not-asked"));
            line
        };
        traces.extend(others.map(line));
    }
    picture.traces = Some(traces);
}

/// The first seed has the colour of its pieces, and each other peer shows how far it is.
fn progress_discs(moment: &Moment<'_>) -> Vec<Card> {
    let whole = moment.config.pieces as usize;
    let look = |(peer, count): (NodeId, usize)| match peer {
        FIRST_SEED if moment.config.swarm => disc("first-seed", FROM_SEED, true),
        FIRST_SEED => disc("server", FROM_SEED, true),
        _ if count == whole => disc("has-file", FROM_OTHERS, true),
        _ if 2 * count >= whole => disc("has-half", FROM_OTHERS, false),
        _ => disc("has-little", Tint::Quiet, false),
    };
    files(moment).map(|(peer, file)| look((peer, file.pieces.len()))).collect()
}

/// The pieces on their way; once all have the file, every way that one has taken. Of a large swarm
/// those are only the ways of the piece that arrived last.
pub(super) fn through_swarm(moment: &Moment<'_>, picture: &mut Illustration) {
    picture.cards = progress_discs(moment);
    if files(moment).any(|(_, file)| file.pieces.len() < moment.config.pieces as usize) {
        return;
    }
    if moment.config.leechers >= GRID_MAX {
        picture.traces = Some(last_piece(moment));
        return;
    }
    let mut ways = Vec::new();
    for to in moment.members.iter().map(|it| it.id) {
        for from in senders(moment, to, Time::ZERO) {
            if from == FIRST_SEED {
                ways.push(Trace::arrow(from, to, FROM_SEED));
            } else {
                ways.insert(0, Trace::arrow(from, to, FROM_OTHERS));
            }
        }
    }
    picture.traces = Some(ways);
}

/// From whom each peer has got the piece that arrived last.
fn last_piece(moment: &Moment<'_>) -> Vec<Trace> {
    let notes = moment.past.notes(&[note::HAS_PIECE]);
    notes.last().map(|it| of_piece(moment, &notes, it.2.args[0])).unwrap_or_default()
}

/// Who has the piece that arrived first, and from whom.
pub(super) fn of_first_piece(moment: &Moment<'_>, picture: &mut Illustration) {
    let notes = moment.past.notes(&[note::HAS_PIECE]);
    let piece = notes.first().map_or(Value::from(1_u32), |it| it.2.args[0]);
    let has_it = |file: &Disk| file.pieces.iter().any(|it| piece == (*it).into());
    let look = |(peer, file): (NodeId, &Disk)| match has_it(file) {
        _ if peer == FIRST_SEED => disc("first-seed", FROM_SEED, true),
        true => disc("has-it", FROM_OTHERS, true),
        false => disc("lacks-it", Tint::Quiet, false),
    };
    picture.cards = files(moment).map(look).collect();
    picture.traces = Some(of_piece(moment, &notes, piece));
    let count = files(moment).skip(1).filter(|it| has_it(it.1)).count() as u64;
    let words = Phrase::new("has-spread").with("piece", piece).with("count", count);
    picture.tally = Some((words.with("all", moment.config.leechers), Tint::Plain));
}

/// From whom each peer has got a piece, by the notes of all arrivals.
fn of_piece(moment: &Moment<'_>, notes: &[PastNote], piece: Value) -> Vec<Trace> {
    let way = |&(time, to, _): &PastNote| {
        let pieces = arrived(moment.past, &INFO, to, "piece");
        let from = pieces.iter().find(|it| it.time == time)?.from;
        let tint = if from == FIRST_SEED { FROM_SEED } else { FROM_OTHERS };
        let mut way = Trace::arrow(from, to, tint);
        way.is_weak = moment.storages[from.index()].node.is_none();
        let words = Phrase::new(if way.is_weak { "before-leaving" } else { "piece" });
        let is_named = from == FIRST_SEED && moment.config.leechers < GRID_MAX;
        way.words = is_named.then(|| words.with("piece", piece));
        Some(way)
    };
    // The legend shows the first one, and the first seed is usually the earliest sender.
    let latest = notes.iter().rev().filter(|it| it.2.args[0] == piece);
    latest.take(moment.members.len()).filter_map(way).collect()
}

/// Once all have the file, how the last piece has spread. If they are stuck, what they all lack.
pub(super) fn of_last_piece(moment: &Moment<'_>, picture: &mut Illustration) {
    let whole = moment.config.pieces;
    picture.cards = plain_discs(moment);
    // Only the first seed can add a piece, and only a single copy is in danger.
    let matters =
        |it: &(NodeId, NodeId, u32)| it.0 == FIRST_SEED || super::pieces::copies(moment, it.2) == 1;
    let arrow = |(from, to, piece): (NodeId, NodeId, u32)| {
        Trace::arrow(from, to, FROM_OTHERS).saying(Phrase::new("piece").with("piece", piece))
    };
    if moment.config.leechers < GRID_MAX {
        picture.traces = Some(under_way(moment).filter(matters).map(arrow).collect());
    }
    for (peer, file) in files(moment).skip(1) {
        if file.pieces.iter().any(|it| super::pieces::copies(moment, *it) == 1) {
            picture.cards[peer.index()] = disc("has-rare", Tint::Warning, true);
        }
    }
    if files(moment).all(|(_, file)| file.pieces.len() >= whole as usize) {
        picture.traces = Some(last_piece(moment));
    } else if under_way(moment).next().is_none()
        && moment.storages[FIRST_SEED.index()].node.is_none()
    {
        let leechers = || files(moment).skip(1);
        let lacking = (1..=whole).find(|piece| leechers().all(|it| !it.1.pieces.contains(piece)));
        picture.regions.extend(lacking.map(|piece| {
            let name = Phrase::new("all-lack").with("piece", piece);
            Region::new(name, leechers().map(|it| it.0).collect(), Tint::Warning).tight()
        }));
    }
}

/// Who has a damaged piece; and if peers do not check, from whom they have got those.
pub(super) fn of_damage(moment: &Moment<'_>, picture: &mut Illustration) {
    let look = |(peer, file): (NodeId, &Disk)| match file.damaged.is_empty() {
        _ if moment.config.damages == Some(peer) => disc("damages", FROM_SEED, true),
        true => disc("is-intact", FROM_OTHERS, false),
        false => disc("has-damage", Tint::Warning, true),
    };
    picture.cards = files(moment).map(look).collect();
    let mut damaged = uploads(moment);
    damaged.retain(|it| it.tint == Tint::Warning);
    if !moment.config.skip_hash {
        picture.traces = Some([damaged, bans(moment)].concat());
        return;
    }
    let way = |(_, to, keeps): PastNote| {
        let Value::Node(from) = keeps.args[1] else { return None };
        Some((from, to))
    };
    let ways: BTreeSet<_> =
        moment.past.notes(&[note::KEEPS_DAMAGED]).into_iter().filter_map(way).collect();
    let arrow = |(from, to)| {
        Trace::arrow(
            from,
            to,
            if moment.config.damages == Some(from) { FROM_SEED } else { Tint::Warning },
        )
    };
    damaged.retain(|it| !ways.contains(&(it.from, it.to)));
    picture.traces = Some(ways.into_iter().map(arrow).chain(damaged).collect());
}

/// The pieces on their way, who has to wait meanwhile, and who has got all from the first seed.
pub(super) fn from_server(moment: &Moment<'_>, picture: &mut Illustration) {
    picture.cards = progress_discs(moment);
    if moment.members.len() == STAR.len() {
        picture.structure = Structure::Places(STAR.into());
    }
    let (mut ways, whole) = (uploads(moment), moment.config.pieces);
    let served: BTreeSet<NodeId> = under_way(moment).map(|it| it.1).collect();
    for (peer, file) in files(moment).skip(1).filter(|it| !served.contains(&it.0)) {
        let (mut way, words) = match file.pieces.len() < whole as usize {
            true => (Trace::line(peer, FIRST_SEED).weak(), Phrase::new("waits")),
            false if senders(moment, peer, Time::ZERO).into_iter().eq([FIRST_SEED]) => {
                let words = Phrase::new("all-pieces").with("count", whole);
                (Trace::arrow(FIRST_SEED, peer, FROM_SEED), words)
            }
            false => continue,
        };
        way.words = (moment.config.leechers < GRID_MAX).then_some(words);
        ways.push(way);
    }
    picture.traces = Some(ways);
}

/// The recent trades of the free rider, beside those of the first leecher that is none.
pub(super) fn of_trades(moment: &Moment<'_>, picture: &mut Illustration) {
    let rider = moment.config.free_rider;
    let ids = || moment.members.iter().map(|it| it.id);
    let trader = ids().skip(1).find(|it| Some(*it) != rider);
    let since = Time(moment.now.0.saturating_sub(RECENT_PIECES * moment.config.piece_time.0));
    let is_trading = files(moment)
        .any(|it| Some(it.0) == trader && it.1.pieces.len() < moment.config.pieces as usize);
    let mut ways = Vec::new();
    for to in ids() {
        for from in senders(moment, to, since) {
            if Some(to) == rider {
                ways.push(Trace::arrow(from, to, Tint::Warning));
            } else if is_trading && trader.is_some_and(|it| it == from || it == to) {
                ways.insert(0, Trace::arrow(from, to, FROM_OTHERS));
            }
        }
    }
    let count = |is_it: &dyn Fn(&Trace) -> bool| ways.iter().filter(|it| is_it(it)).count() as u64;
    let words = Phrase::new("trades").with("trader", trader).with("rider", rider);
    let words = words.with("givers", moment.config.leechers.saturating_sub(1));
    let words = words.with("gives", count(&|it| Some(it.from) == trader));
    let words = words.with("gets", count(&|it| Some(it.to) == trader));
    let words = words.with("rides", count(&|it| Some(it.to) == rider));
    picture.tally = (is_trading && rider.is_some()).then_some((words, Tint::Plain));
    picture.regions.clear();
    picture.traces = Some(ways);
    let look = |(peer, file): (NodeId, &Disk)| {
        let is_whole = file.pieces.len() >= moment.config.pieces as usize;
        match is_whole {
            _ if Some(peer) == rider => disc("free-rider", Tint::Warning, true),
            _ if Some(peer) == trader && !is_whole => disc("trader", FROM_OTHERS, true),
            true => disc("seed", Tint::Plain, true),
            false => disc("other-trader", FROM_OTHERS, false),
        }
    };
    picture.cards = files(moment).map(look).collect();
}
