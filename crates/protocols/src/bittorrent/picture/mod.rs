//! The picture: who is sending to whom, and who has which pieces.

mod check;
mod endgame;
mod pieces;
mod ways;

use super::config::FIRST_SEED;
use super::protocol_info::note;
use super::{BitTorrent, Disk};
use crate::shared::declare::board::BOARD_STAGE;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Chart, Figure, FigurePlace, Illustrated, Illustration, Phrase, Region, Series, Structure,
    Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// Up to so many peers and pieces, each peer has a cell for each piece.
const GRID_MAX: u32 = 10;
/// Up to so many peers, each has a bar; the pieces of more are added up.
const BARS_MAX: u32 = 20;
/// A piece is overdue after the time for so many, and one for each slot of its sender.
const OVERDUE_PIECES: u64 = 1;
/// The colours of what the first seed has sent, and of all other pieces.
const FROM_SEED: Tint = Tint::Hue(2);
const FROM_OTHERS: Tint = Tint::Good;

type Moment<'a> = Illustrated<'a, BitTorrent>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let config = moment.config;
    let mut picture = Illustration::default();
    (picture.discs, picture.structure) = (true, Structure::Ring);
    picture.traces = Some([bans(moment), uploads(moment), waits(moment)].concat());
    let region = |peer| Region::new(Phrase::new("free-rider"), Vec::from([peer]), Tint::Warning);
    picture.regions.extend(config.free_rider.map(region));
    match moment.focus {
        "ways" => ways::through_swarm(moment, &mut picture),
        "server" => ways::from_server(moment, &mut picture),
        "trades" => ways::of_trades(moment, &mut picture),
        "copies" => ways::of_last_piece(moment, &mut picture),
        "spread" => ways::of_first_piece(moment, &mut picture),
        "late" => ways::of_late_piece(moment, &mut picture),
        _ if config.damages.is_some() => ways::of_damage(moment, &mut picture),
        _ => picture.cards = ways::plain_discs(moment),
    }
    let peers = config.leechers + 1;
    picture.has_much_traffic = true;
    picture.stage_needed = (peers <= BARS_MAX).then_some([830, 490]);
    picture.figure_place = FigurePlace::Right(46);
    if matches!(moment.focus, "endgame" | "check") {
        let board = if moment.focus == "check" { check::board } else { endgame::board };
        (picture.figure, picture.figure_place) =
            (Some(Figure::Tree(board(moment))), FigurePlace::Alone);
        picture.stage_needed = Some(BOARD_STAGE);
        return picture;
    }
    if moment.focus == "spread" {
        picture.figure_place = FigurePlace::Right(38);
    }
    if peers.max(config.pieces) <= GRID_MAX {
        picture.tally =
            picture.tally.or((moment.focus == "server").then(|| (finished(moment), Tint::Plain)));
        // The count is the title, because on a phone there is no space for both.
        picture.figure = Some(Figure::Grid(pieces::grid(moment)));
        return picture;
    }
    let by_rider = |rider: NodeId| {
        let own = moment.storages[rider.index()].node.as_ref().map_or(0, |it| it.sent);
        let all = moment.nodes().filter_map(|it| it.1).map(|it| u64::from(it.sent)).sum::<u64>();
        Phrase::new("sent-by-rider").with("count", own).with("others", all - u64::from(own))
    };
    // The chart of a large swarm has these numbers itself.
    let tally =
        config.free_rider.map(by_rider).or_else(|| (peers <= BARS_MAX).then(|| sent(moment)));
    let tally = picture.tally.take().map(|it| it.0).or(tally);
    picture.tally = tally.map(|it| (it, Tint::Plain));
    picture.figure = Some(match (peers, config.free_rider) {
        (_, Some(rider)) => Figure::Chart(race(moment, rider)),
        (..=BARS_MAX, None) => Figure::Bars(counts(moment)),
        _ => Figure::Chart(progress(moment)),
    });
    picture
}

/// How many pieces the first seed has sent, and how many the others since they started.
fn sent(moment: &Moment<'_>) -> Phrase {
    let mut sent = moment.nodes().map(|(_, node, _)| node.map_or(0, |node| u64::from(node.sent)));
    // A crash resets the seed's own count, and of a long run only the latest notes are known.
    let noted = moment.past.notes(&[note::SEED_SENDS]).len() as u64;
    let phrase = Phrase::new("sent").with("count", noted.max(sent.next().unwrap_or(0)));
    phrase.with("seed", FIRST_SEED).with("others", sent.sum::<u64>())
}

/// How many leechers have the file, and how long that has taken.
fn finished(moment: &Moment<'_>) -> Phrase {
    let whole = moment.config.pieces as usize;
    let count = files(moment).skip(1).filter(|it| it.1.pieces.len() >= whole).count() as u64;
    let last = moment.past.notes(&[note::HAS_FILE]).pop().map(|it| it.0);
    let time = last.filter(|_| count == u64::from(moment.config.leechers)).unwrap_or(moment.now);
    let words = Phrase::new("finished").with("count", count).with("all", moment.config.leechers);
    words.with("time", time.since(Time::ZERO))
}

/// Whether the subject is how much the first seed sends.
fn marks_seed(moment: &Moment<'_>) -> bool {
    matches!(moment.focus, "ways" | "server")
}

/// Each peer with its pieces.
fn files<'a>(moment: &'a Moment<'_>) -> impl Iterator<Item = (NodeId, &'a Disk)> {
    moment.nodes().map(|(peer, node, disk)| (peer.id, node.map_or(disk, |node| &node.file)))
}

/// The piece that each peer is sending: sender, receiver and piece.
fn under_way(moment: &Moment<'_>) -> impl Iterator<Item = (NodeId, NodeId, u32)> {
    moment.nodes().filter_map(|(peer, node, _)| {
        let (to, piece) = node?.uploads.front()?;
        Some((peer.id, *to, *piece))
    })
}

fn uploads(moment: &Moment<'_>) -> Vec<Trace> {
    let arrow = |(from, to, piece): (NodeId, NodeId, u32)| {
        let sender = moment.storages[from.index()].node.as_ref();
        let passes_damage_on = sender.is_some_and(|it| it.file.damaged.contains(&piece));
        let (words, tint) = match from {
            _ if passes_damage_on || moment.config.damages == Some(from) => {
                ("damaged-piece", Tint::Warning)
            }
            // Beside a free rider, only what it gets stands out.
            _ if moment.config.free_rider == Some(to) => ("piece", Tint::Warning),
            _ if moment.config.free_rider.is_some() => ("piece", FROM_OTHERS),
            FIRST_SEED if marks_seed(moment) => ("piece", FROM_SEED),
            _ => ("piece", FROM_OTHERS),
        };
        let mut arrow = Trace::arrow(from, to, tint);
        let words = Phrase::new(words).with("piece", piece);
        arrow.words = (moment.config.leechers < GRID_MAX).then_some(words);
        arrow
    };
    let mut arrows: Vec<Trace> = under_way(moment).map(arrow).collect();
    // The legend shows the first one.
    if let Some(usual) = arrows.iter().position(|it| it.tint == FROM_OTHERS) {
        arrows.swap(0, usual);
    }
    arrows
}

/// The pieces that were asked for long ago of a running peer that is not sending them: sender,
/// receiver and piece.
fn overdue(moment: &Moment<'_>) -> Vec<(NodeId, NodeId, u32)> {
    let patience = (OVERDUE_PIECES + u64::from(moment.config.slots)) * moment.config.piece_time.0;
    let mut all = Vec::new();
    for (member, node, _) in moment.nodes() {
        let Some(node) = node else { continue };
        for (from, peer) in &node.peers {
            let Some((piece, since)) = peer.asked else { continue };
            let waited = moment.clocks[member.id.index()].since(since);
            let sender = moment.storages[from.index()].node.as_ref();
            let is_missing = sender.is_some_and(|it| !it.uploads.contains(&(member.id, piece)));
            if waited.0 > patience && is_missing && !node.file.pieces.contains(&piece) {
                all.push((*from, member.id, piece));
            }
        }
    }
    all
}

fn waits(moment: &Moment<'_>) -> Vec<Trace> {
    let arrow = |(from, to, piece): (NodeId, NodeId, u32)| {
        let words = Phrase::new("late").with("piece", piece);
        Trace::arrow(to, from, Tint::Warning).saying(words)
    };
    let all = overdue(moment).into_iter().filter(|_| moment.config.leechers < GRID_MAX);
    all.map(arrow).collect()
}

/// A line from each peer to those that it asks for nothing more. A single one has words.
fn bans(moment: &Moment<'_>) -> Vec<Trace> {
    let mut bans = Vec::new();
    for (member, node, _) in moment.nodes() {
        let shunned = node.iter().flat_map(|node| &node.peers).filter(|(_, it)| it.distrusted);
        bans.extend(shunned.map(|(id, _)| Trace::arrow(member.id, *id, Tint::Plain).weak()));
    }
    if let [ban] = &mut bans[..] {
        ban.words = Some(Phrase::new("shuns").with("node", ban.from).with("peer", ban.to));
    }
    bans
}

fn counts(moment: &Moment<'_>) -> Bars {
    let bar =
        |(peer, file): (NodeId, &Disk)| (Phrase::of(peer), file.pieces.len() as u64, FROM_OTHERS);
    let title = Phrase::new("counts").with("pieces", moment.config.pieces);
    Bars::new(title, files(moment).map(bar).collect())
}

/// How many pieces these leechers have had together. Only the latest notes are known, so the curve
/// is counted back from the present.
fn held(moment: &Moment<'_>, is_counted: &dyn Fn(NodeId) -> bool) -> Vec<(Time, u64)> {
    let counted = files(moment).skip(1).filter(|it| is_counted(it.0));
    let now: u64 = counted.map(|(_, file)| file.pieces.len() as u64).sum();
    let arrivals = moment.past.notes(&[note::HAS_PIECE]);
    let times = arrivals.iter().rev().filter(|it| is_counted(it.1)).map(|it| it.0);
    let mut points: Vec<_> = times.chain([Time::ZERO]).zip((0..=now).rev()).collect();
    points.reverse();
    points
}

/// The pieces of the free rider, and those of the other leechers on average.
fn race(moment: &Moment<'_>, rider: NodeId) -> Chart {
    let others = u64::from(moment.config.leechers.max(2) - 1);
    let mut average = held(moment, &|it| it != rider);
    average.iter_mut().for_each(|it| it.1 /= others);
    average.dedup_by_key(|it| it.1);
    let series = Vec::from([
        Series::steps(Some(Phrase::new("average")), FROM_OTHERS, average),
        Series::steps(
            Some(Phrase::new("free-rider")),
            Tint::Warning,
            held(moment, &|it| it == rider),
        ),
    ]);
    let mut chart = Chart::new(Phrase::new("counts").with("pieces", moment.config.pieces), series);
    chart.whole = Some(moment.config.pieces.into());
    let done = moment.past.notes(&[note::HAS_FILE]);
    let first = done.iter().find(|it| it.1 != FIRST_SEED && it.1 != rider);
    chart.marks.extend(first.map(|it| (it.0, Phrase::new("first-done"), FROM_OTHERS)));
    chart
}

/// The pieces that all leechers have together, and those that the first seed has sent.
fn progress(moment: &Moment<'_>) -> Chart {
    let all = held(moment, &|_| true);
    let sent = moment.past.notes(&[note::SEED_SENDS]).into_iter().filter_map(|(time, _, sends)| {
        let Value::Number(count) = sends.args[2] else { return None };
        Some((time, count))
    });
    let name = |id| Some(Phrase::new(id).with("seed", FIRST_SEED));
    let series = Vec::from([
        Series::steps(name("held"), FROM_OTHERS, all),
        Series::steps(name("from-seed"), FROM_SEED, sent.collect()),
    ]);
    let mut chart = Chart::new(Phrase::new("progress"), series);
    chart.whole = Some(u64::from(moment.config.leechers * moment.config.pieces));
    let done = moment.past.notes(&[note::HAS_FILE]).pop().map(|it| it.0);
    let is_over = files(moment).all(|it| it.1.pieces.len() >= moment.config.pieces as usize);
    if let Some(time) = done.filter(|_| is_over) {
        chart.title = Phrase::new("progress-done").with("time", time.since(Time::ZERO));
    }
    chart.levels.extend(chart.whole.map(|whole| (whole, Phrase::new("all-done"), Tint::Quiet)));
    chart
}
