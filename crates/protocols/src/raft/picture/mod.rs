//! The pictures. The usual one has each server with its term, vote and timer, and all logs aligned
//! by index; each of the others is about one thing.

mod ballots;
mod cards;
mod disks;
mod history;
mod leases;
mod logs;
mod plain;
mod voters;

use super::{Config, Raft};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Structure,
};
use faultline_kernel::{NodeId, Span, Value};

type Moment<'a> = Illustrated<'a, Raft>;

/// For a figure of more servers than these, no stage has space.
const SERVERS_MAX: usize = 40;
/// How many notes a figure is made of: the latest.
const NOTES_MAX: usize = 200;

/// What a picture is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    Usual,
    Votes,
    Logs,
    Members,
    Joining,
    Clients,
    Latency,
    Terms,
    Snapshots,
    Leases,
    Elections,
    Disks,
    Service,
    Copies,
    Entries,
    Progress,
}

impl Focus {
    /// Whether it leaves out the terms.
    fn is_plain(self) -> bool {
        matches!(self, Self::Service | Self::Copies | Self::Entries | Self::Progress)
    }
}

/// Without `HAS_FOCUS` it is the usual picture, and the compiler leaves out the others.
pub(super) fn illustrate<const HAS_FOCUS: bool>(moment: &Moment<'_>) -> Illustration {
    let count = moment.members.len();
    let focus = match moment.focus {
        _ if !HAS_FOCUS || count > SERVERS_MAX => Focus::Usual,
        "votes" => Focus::Votes,
        "logs" => Focus::Logs,
        "members" => Focus::Members,
        "joining" => Focus::Joining,
        "clients" => Focus::Clients,
        "latency" => Focus::Latency,
        "terms" => Focus::Terms,
        "snapshots" => Focus::Snapshots,
        "leases" => Focus::Leases,
        "elections" => Focus::Elections,
        "disks" => Focus::Disks,
        "service" => Focus::Service,
        "copies" => Focus::Copies,
        "entries" => Focus::Entries,
        "progress" => Focus::Progress,
        _ => Focus::Usual,
    };
    let mut picture = Illustration::default();
    for member in moment.members {
        picture.cards.push(cards::card::<HAS_FOCUS>(moment, focus, member.id));
    }
    picture.hue_field = (!focus.is_plain()).then_some("term");
    picture.has_much_traffic = focus != Focus::Usual;
    picture.has_quiet_clients =
        focus.is_plain() || matches!(focus, Focus::Snapshots | Focus::Elections);
    // The links stay where it matters who can reach whom.
    picture.traces = (!matches!(focus, Focus::Usual | Focus::Votes | Focus::Copies)).then(Vec::new);
    picture.figure = (count <= SERVERS_MAX && focus != Focus::Copies).then(|| match focus {
        Focus::Usual | Focus::Logs | Focus::Members | Focus::Joining => {
            Figure::Grid(logs::grid(moment, focus))
        }
        Focus::Votes => Figure::Grid(ballots::grid(moment)),
        Focus::Clients => Figure::Lanes(history::of_clients(2)),
        Focus::Latency => Figure::Lanes(history::of_latency(moment)),
        Focus::Terms => Figure::Lanes(history::of_terms(moment)),
        Focus::Snapshots => Figure::Lanes(history::of_snapshots(moment)),
        Focus::Leases => Figure::Lanes(history::of_leases(moment)),
        Focus::Elections => Figure::Lanes(history::of_elections(moment)),
        Focus::Disks => Figure::Lanes(disks::lanes(moment)),
        Focus::Service | Focus::Copies => Figure::Lanes(plain::outside()),
        Focus::Entries => Figure::Grid(plain::entries(moment)),
        Focus::Progress => Figure::Chart(plain::progress(moment)),
    });
    let (place, needed) = stage(focus, count);
    picture.figure_place = place;
    picture.stage_needed = (count <= 5).then_some(needed);
    if matches!(focus, Focus::Members | Focus::Joining) {
        picture.regions = voters::regions(moment);
    } else if focus == Focus::Service {
        picture.regions.push(plain::service(moment));
    }
    let places = if HAS_FOCUS { places(moment, focus) } else { &[] };
    if !places.is_empty() {
        picture.structure = Structure::Places(places.to_vec());
    }
    picture
}

/// Where the figure stands, and the stage that the picture needs.
fn stage(focus: Focus, servers: usize) -> (FigurePlace, [u16; 2]) {
    match (focus, servers) {
        (Focus::Usual | Focus::Votes, ..=3) => (FigurePlace::Right(40), [780, 440]),
        (Focus::Usual | Focus::Votes, _) => (FigurePlace::Beside, [900, 520]),
        (Focus::Logs, ..=3) => (FigurePlace::Below(53), [780, 470]),
        (Focus::Logs, 6..) => (FigurePlace::Right(56), [900, 520]),
        (Focus::Logs, _) => (FigurePlace::Right(48), [880, 500]),
        (Focus::Members, ..=3) => (FigurePlace::Right(36), [780, 440]),
        (Focus::Members, _) => (FigurePlace::Right(38), [900, 520]),
        (Focus::Joining, _) => (FigurePlace::Below(45), [880, 520]),
        (Focus::Clients, _) => (FigurePlace::Below(24), [820, 500]),
        (Focus::Latency, _) => (FigurePlace::Below(20), [820, 500]),
        (Focus::Terms | Focus::Snapshots | Focus::Leases, _) => (FigurePlace::Alone, [820, 480]),
        (Focus::Elections | Focus::Disks, _) => (FigurePlace::Alone, [780, 440]),
        (Focus::Service, _) => (FigurePlace::Below(22), [740, 480]),
        (Focus::Copies, _) => (FigurePlace::Beside, [700, 420]),
        (Focus::Entries, ..=3) => (FigurePlace::Below(64), [760, 460]),
        (Focus::Entries, _) => (FigurePlace::Right(58), [820, 480]),
        (Focus::Progress, _) => (FigurePlace::Right(48), [860, 500]),
    }
}

/// The column and row of each server; none for a ring. Where voters change, the likely lists are
/// rectangles: in joint consensus the first server stands between the old and the new ones.
fn places(moment: &Moment<'_>, focus: Focus) -> &'static [[u8; 2]] {
    let Config { group, joint, .. } = *moment.config;
    match (focus, moment.members.len()) {
        (Focus::Logs | Focus::Entries, 3) => &[[0, 0], [2, 0], [1, 1]],
        (Focus::Service | Focus::Entries, 5) => &[[2, 1], [0, 0], [0, 2], [4, 0], [4, 2]],
        (Focus::Copies, 5) => &[[0, 1], [0, 5], [5, 1], [5, 5], [8, 1]],
        (Focus::Latency, 5) => &[[0, 0], [0, 5], [2, 2], [2, 5], [5, 0]],
        (Focus::Members, 3) if group == 2 => &[[0, 0], [0, 1], [1, 1]],
        (Focus::Members, 3) => &[[0, 0], [1, 0], [1, 1]],
        (Focus::Members, 4) => &[[1, 0], [0, 1], [2, 1], [1, 2]],
        (Focus::Members, 5) if joint => &[[1, 1], [0, 0], [2, 0], [0, 2], [2, 2]],
        (Focus::Members, 5) => &[[0, 2], [0, 0], [2, 0], [2, 1], [2, 3]],
        (Focus::Joining, 4) => &[[0, 1], [1, 0], [1, 2], [2, 1]],
        (Focus::Joining, 5) => &[[1, 1], [0, 0], [0, 2], [2, 0], [3, 2]],
        _ => &[],
    }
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
    let mut notes = moment.past.notes(kinds);
    notes.drain(..notes.len().saturating_sub(NOTES_MAX));
    notes
}

/// The number in an argument of a note.
fn number(value: Value) -> u64 {
    if let Value::Number(number) = value { number } else { 0 }
}

/// Words with one argument, which their message calls `$it`.
fn saying(id: &'static str, it: impl Into<Value>) -> Phrase {
    Phrase::new(id).with("it", it.into())
}
