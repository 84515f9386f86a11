//! The pictures. The usual one has each server with its term, vote and timer, and all logs aligned
//! by index; each of the others is about one thing.

mod ballots;
mod cards;
mod changes;
mod counts;
mod disks;
mod history;
mod leases;
mod logs;
mod pipeline;
mod plain;
mod voters;

use super::{Config, Node, Raft, note};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::FigurePlace::{Alone, Below, Beside, Right};
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, Lanes, PastNote, Phrase, Region, Structure,
    Tint,
};
use faultline_kernel::{NodeId, Span, Value};

type Moment<'a> = Illustrated<'a, Raft>;
type Stage = (FigurePlace, [u16; 2]);

/// For a figure of more servers than these, no stage has space.
const SERVERS_MAX: usize = 40;

/// Without `HAS_FOCUS` it is the usual picture, and the compiler leaves out the others.
pub(super) fn illustrate<const HAS_FOCUS: bool>(moment: &Moment<'_>) -> Illustration {
    let (mut picture, count) = (Illustration::default(), moment.members.len());
    picture.cards = moment.members.iter().map(|member| cards::card(moment, member.id)).collect();
    picture.hue_field = Some("term");
    let mut stage = if count <= 3 { (Right(40), [780, 440]) } else { (Beside, [900, 520]) };
    if count <= SERVERS_MAX && !(HAS_FOCUS && draw(moment, &mut picture, &mut stage).is_some()) {
        picture.figure = Some(Figure::Grid(logs::usual(moment)));
    }
    (picture.figure_place, picture.stage_needed) = (stage.0, (count <= 5).then_some(stage.1));
    picture
}

/// Makes the picture of a focus, if there is one, with the place of its figure and its stage.
fn draw(moment: &Moment<'_>, picture: &mut Illustration, stage: &mut Stage) -> Option<()> {
    let (focus, count, config) = (moment.focus, moment.members.len(), moment.config);
    let has_results = focus == "entries" && config.snapshot_every == 0;
    let of_logs = |percent| match count {
        ..=3 => (Below(if focus == "logs" || has_results { 56 } else { 48 }), [760, 470]),
        _ => (Right(percent), [860, 500]),
    };
    let (low, alone) = ((Below(25), [820, 500]), (Alone, [820, 480]));
    let (figure, needed) = match focus {
        "votes" => (Figure::Grid(ballots::grid(moment)), *stage),
        "logs" => (Figure::Grid(changes::counted(moment, &|_, _, _| {})), of_logs(48)),
        "compared" => (Figure::Grid(changes::compared(moment)), of_logs(62)),
        "snapshots" => (Figure::Grid(changes::parts(moment)), of_logs(48)),
        "entries" => (Figure::Grid(plain::entries(moment)), of_logs(58)),
        "members" if count <= 3 => (Figure::Grid(voters::grid(moment)), (Right(38), [800, 450])),
        "members" => (Figure::Grid(voters::grid(moment)), (Right(38), [880, 500])),
        "joining" if moment.config.catch_up => {
            (Figure::Grid(voters::rounds(moment)), (Below(42), [880, 520]))
        }
        "joining" => (Figure::Grid(voters::grid(moment)), (Below(45), [880, 520])),
        "latency" => (Figure::Lanes(history::of_clients(moment, 1)), low),
        "clients" if config.check_quorum => {
            (Figure::Lanes(history::of_two_servers(moment)), (Below(48), [880, 540]))
        }
        "clients" => (Figure::Lanes(history::of_clients(moment, 2)), low),
        "service" => (Figure::Lanes(plain::outside(moment)), (Below(22), [740, 480])),
        "copies" => (Figure::Lanes(Lanes::default()), (Beside, [700, 420])),
        "terms" | "leases" => (Figure::Lanes(history::of_terms(moment)), alone),
        "disks" => (Figure::Lanes(disks::lanes(moment)), alone),
        _ => return None,
    };
    (picture.figure, *stage) = ((focus != "copies").then_some(figure), needed);
    for (member, card) in moment.members.iter().zip(&mut picture.cards) {
        cards::adapt(moment, member.id, card);
    }
    if matches!(focus, "service" | "copies" | "entries" | "latency") {
        picture.hue_field = (focus != "entries").then_some("entry");
    }
    picture.has_much_traffic = true;
    picture.has_quiet_clients = !matches!(focus, "clients" | "votes");
    // The links stay where it matters who can reach whom.
    picture.traces = (!matches!(focus, "votes" | "copies")).then(Vec::new);
    if matches!(focus, "members" | "joining") {
        voters::draw(moment, picture);
    } else if focus == "service" {
        let name = saying("service", count as u64);
        picture.regions.push(Region::new(name, all_servers(moment), Tint::Plain));
    } else if focus == "latency" {
        picture.tally = Some(voters::of_last_entry(moment).unwrap_or_default());
    }
    picture.structure = places(moment).map(|it| Structure::Places(it.to_vec())).unwrap_or_default();
    Some(())
}

/// The column and row of each server; none for a ring. Where voters change, the likely lists are
/// rectangles: in joint consensus the first server stands between the old and the new ones.
fn places(moment: &Moment<'_>) -> Option<&'static [[u8; 2]]> {
    let Config { group, joint, pre_vote, .. } = *moment.config;
    Some(match (moment.focus, moment.members.len()) {
        ("snapshots", 3) => &[[0, 0], [0, 2], [2, 1]],
        ("logs" | "entries" | "compared", 3) => &[[0, 0], [2, 0], [1, 1]],
        ("logs", 5) => &[[0, 0], [2, 0], [2, 3], [1, 5], [0, 3]],
        ("votes", 5) if pre_vote => &[[1, 0], [1, 1], [2, 2], [0, 2], [0, 0]],
        ("service" | "entries", 5) => &[[2, 1], [0, 0], [0, 2], [4, 0], [4, 2]],
        ("copies" | "clients", 5) => &[[0, 1], [0, 5], [5, 1], [5, 5], [8, 1]],
        ("latency", 5) => &[[0, 0], [0, 5], [2, 2], [2, 5], [5, 0]],
        ("members", 3) if group == 2 => &[[0, 0], [0, 1], [1, 1]],
        ("members", 3) => &[[0, 0], [1, 0], [1, 1]],
        ("members", 4) => &[[1, 0], [0, 1], [2, 1], [1, 2]],
        ("members", 5) if joint => &[[0, 1], [2, 0], [0, 0], [0, 2], [2, 2]],
        ("members", 5) => &[[0, 2], [0, 0], [2, 0], [1, 1], [2, 2]],
        ("joining", 4) => &[[1, 1], [0, 0], [0, 2], [3, 1]],
        ("joining", 5) => &[[3, 0], [0, 0], [0, 1], [6, 1], [9, 0]],
        _ => return None,
    })
}

fn running<'a>(moment: &Moment<'a>) -> impl Iterator<Item = (NodeId, &'a Node)> {
    moment.nodes().filter_map(|(member, node, _)| Some((member.id, node?)))
}

/// The leader with the highest term.
fn leader<'a>(moment: &Moment<'a>) -> Option<(NodeId, &'a Node)> {
    voters::foremost(moment).filter(|it| it.1.leader_state().is_some())
}

fn all_servers(moment: &Moment<'_>) -> Vec<NodeId> {
    moment.members.iter().map(|member| member.id).collect()
}

/// For how long a heartbeat or its reply counts as recent: until the next one is overdue.
fn recently(moment: &Moment<'_>) -> Span {
    Span(moment.config.heartbeat.0 * 3 / 2)
}

/// The latest notes of these kinds.
fn latest_notes(moment: &Moment<'_>, kinds: &[u8]) -> Vec<PastNote> {
    latest(moment.past.notes(kinds))
}

/// The number in an argument of a note.
fn number(value: Value) -> u64 {
    if let Value::Number(number) = value { number } else { 0 }
}

/// Words with one argument, which their message calls `$it`.
fn saying(id: &'static str, it: impl Into<Value>) -> Phrase {
    Phrase::new(id).with("it", it.into())
}
