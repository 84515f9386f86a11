//! The lanes: those of the clients above those of the replicas, in the phases of a request.

use super::Moment;
use crate::pbft::Config;
use crate::pbft::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, Figure, FigurePlace, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes,
    PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Value};

/// The notes that lanes are made of.
const NOTES: [u8; 11] = [
    note::ASKS,
    note::BELIEVES,
    note::BELIEVES_FIRST,
    note::PROPOSES,
    note::ACCEPTS,
    note::PREPARES,
    note::EXECUTES,
    note::SUSPECTS_PRIMARY,
    note::BEGINS_VIEW,
    note::LIES_ABOUT_NUMBER,
    note::LIES_TO_CLIENT,
];
/// How many of the latest ones; lanes have no space for more.
const NOTES_MAX: usize = 400;
/// The least time that the picture of phases shows.
const WINDOW_MIN: Span = Span::millis(20);

fn empty_lanes(moment: &Moment<'_>) -> (Lanes, Vec<PastNote>) {
    let mut nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    nodes.rotate_left(moment.config.replicas() as usize);
    let mut notes = moment.past.notes(&NOTES);
    (Lanes::new(nodes), notes.split_off(notes.len().saturating_sub(NOTES_MAX)))
}

/// Requests, their numbers and their replies, in the colour of the request. What all send to all
/// would hide them, so the bands stand for it.
pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let (mut lanes, notes) = empty_lanes(moment);
    lanes.bands =
        phases(&notes, |it| if it == Phase::ViewChange { it.tint() } else { Tint::Plain });
    lanes.events = notes.iter().filter_map(|note| event(moment.config, note)).collect();
    lanes.messages = LaneMessages::Described;
    lanes.arrows = notes.iter().filter_map(arrow).collect();
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
}

/// The last request on an even axis, so that its phases are columns, each in its own colour.
pub(super) fn show_phases(moment: &Moment<'_>, picture: &mut Illustration) {
    let (mut lanes, notes) = empty_lanes(moment);
    let notes = &notes[notes.iter().rposition(|it| it.2.kind == note::ASKS).unwrap_or(0)..];
    let age = notes.first().map_or(Span::ZERO, |first| moment.now.since(first.0));
    lanes.window = Some(age.max(WINDOW_MIN));
    lanes.bands = phases(notes, Phase::tint);
    for (time, node, told) in notes {
        let Some((phase, id)) = phase_of(told.kind).filter(|it| it.0 != Phase::Idle) else {
            continue;
        };
        // Where all send at once, the column names the arrows.
        let is_from_all = [Phase::Prepare, Phase::Commit, Phase::Reply].contains(&phase);
        let words = (!is_from_all).then(|| Phrase::new(id));
        lanes.arrows.push(LaneArrow::sent(*node, *time, words, phase.tint()));
        if told.kind == note::EXECUTES {
            // Below the first lane, the word would lie on the replies.
            let is_first = notes.iter().all(|it| it.2.kind != note::EXECUTES || it.1 >= *node);
            let words = is_first.then(|| Phrase::new("executes"));
            lanes.events.push(LaneEvent::new(*node, *time, words, phase.tint()));
        }
    }
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
}

/// The phases of the paper, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Idle,
    Request,
    PrePrepare,
    Prepare,
    Commit,
    Reply,
    ViewChange,
}

impl Phase {
    fn tint(self) -> Tint {
        match self {
            Self::Idle | Self::Request => Tint::Hue(4),
            Self::PrePrepare => Tint::Hue(5),
            Self::Prepare => Tint::Hue(1),
            Self::Commit => Tint::Hue(2),
            Self::Reply => Tint::Good,
            Self::ViewChange => Tint::Warning,
        }
    }
}

/// The phase that a node enters with a note of this kind, and its name.
fn phase_of(kind: u8) -> Option<(Phase, &'static str)> {
    Some(match kind {
        note::ASKS => (Phase::Request, "request"),
        note::PROPOSES | note::LIES_ABOUT_NUMBER => (Phase::PrePrepare, "pre-prepare"),
        note::ACCEPTS => (Phase::Prepare, "prepare"),
        note::PREPARES => (Phase::Commit, "commit"),
        note::EXECUTES => (Phase::Reply, "reply-phase"),
        note::SUSPECTS_PRIMARY => (Phase::ViewChange, "view-change"),
        note::BEGINS_VIEW => (Phase::PrePrepare, "new-view"),
        note::BELIEVES | note::BELIEVES_FIRST => (Phase::Idle, ""),
        _ => return None,
    })
}

/// A phase begins when the first node enters it. It lasts until the next one, or until a client has
/// its result; a new view begins the phases again.
fn phases(notes: &[PastNote], tint: fn(Phase) -> Tint) -> Vec<Band> {
    let (mut bands, mut present) = (Vec::<Band>::new(), Phase::Idle);
    for (time, _, told) in notes {
        let Some((phase, id)) = phase_of(told.kind) else { continue };
        let goes_back = told.kind == note::BEGINS_VIEW || phase == Phase::Idle;
        // A replica that lags behind a finished request begins nothing.
        let is_late = present == Phase::Idle && [Phase::Commit, Phase::Reply].contains(&phase);
        if goes_back || (phase > present && !is_late) {
            present = phase;
            if let Some(last) = bands.last_mut() {
                last.until.get_or_insert(*time);
            }
            if phase != Phase::Idle {
                bands.push(Band::new(*time, Phrase::new(id), tint(phase)));
            }
        }
    }
    bands
}

/// A note has only the text of a command. A write of one digit gets the colour of its value.
fn tint_of(command: Value) -> Tint {
    let Value::Label(text) = command else { return Tint::Plain };
    let digit = text.as_str().chars().next_back().and_then(|last| last.to_digit(10));
    digit.map_or(Tint::Plain, |digit| Tint::Hue(digit.into()))
}

fn numbered(command: Value, number: Value) -> Phrase {
    Phrase::new("numbered").with("number", number).with("command", command)
}

/// A number that a primary has given, or a traitor has told a replica, is hollow. What a replica
/// has executed is filled.
fn event(config: &Config, (time, node, told): &PastNote) -> Option<LaneEvent> {
    let [first, second, third, _] = told.args;
    let is_from_traitor = matches!(first, Value::Node(primary) if config.is_traitor(primary));
    let (command, number, is_filled) = match told.kind {
        note::ACCEPTS if is_from_traitor => (second, third, false),
        note::PROPOSES => (first, second, false),
        note::EXECUTES => (first, second, true),
        _ => return None,
    };
    let tint = tint_of(command);
    let mut event = LaneEvent::new(*node, *time, None, tint);
    event.stamp.push(Cell::new(numbered(command, number), tint, is_filled));
    Some(event)
}

/// Messages have the colour of their request, and say what a client asks or a traitor claims.
fn arrow((time, node, told): &PastNote) -> Option<LaneArrow> {
    let [first, second, third, _] = told.args;
    let (words, tint) = match told.kind {
        note::ASKS => (Some(Phrase::of(first)), tint_of(first)),
        note::PROPOSES => (None, tint_of(first)),
        note::EXECUTES => (None, tint_of(first)),
        note::LIES_ABOUT_NUMBER => (Some(numbered(second, third)), tint_of(second)),
        note::LIES_TO_CLIENT => (Some(Phrase::new("lie").with("value", second)), Tint::Warning),
        note::BEGINS_VIEW => (None, Tint::Warning),
        _ => return None,
    };
    let arrow = LaneArrow::sent(*node, *time, words, tint);
    // A traitor says something else to each node, which its note names first.
    let Value::Node(peer) = first else { return Some(arrow) };
    Some(arrow.with_peer(peer))
}
