//! The lanes: those of the clients above those of the replicas, in the phases of a request.

use super::Moment;
use crate::pbft::Config;
use crate::pbft::protocol_info::note;
use crate::shared::consensus::ballot_lanes::end_band;
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::picture_parts::show;
use alloc::vec::Vec;
use faultline_kernel::Span;
use faultline_kernel::illustration::{
    Band, Cell, Figure, FigurePlace, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes,
    Noted, Phrase, Tint,
};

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
/// The least time that the view of phases shows.
const WINDOW_MIN: Span = Span::millis(20);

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

/// Requests, their numbers and their replies, in the colour of the request. What all send to all
/// would hide them, so the bands stand for it.
pub(super) fn add_requests(picture: &mut Illustration, moment: &Moment<'_>) {
    let notes = latest(moment.notes(&NOTES));
    let mut lanes = Lanes { bands: phases(&notes), ..Lanes::default() };
    for band in lanes.bands.iter_mut().filter(|band| band.tint != Tint::Warning) {
        band.tint = Tint::Plain;
    }
    lanes.events = notes.iter().filter_map(|note| stamp(moment.config, note)).collect();
    lanes.messages = LaneMessages::Described;
    lanes.arrows = notes.iter().filter_map(arrow).collect();
    show_lanes(picture, moment, lanes);
}

/// The last request on an even axis, so that its phases are columns, each in its own colour.
pub(super) fn add_last_request(picture: &mut Illustration, moment: &Moment<'_>) {
    let notes = latest(moment.notes(&NOTES));
    let notes = &notes[notes.iter().rposition(|note| note.kind == note::ASKS).unwrap_or(0)..];
    let age = notes.first().map_or(Span::ZERO, |first| moment.now.since(first.time));
    let mut lanes =
        Lanes { window: Some(age.max(WINDOW_MIN)), bands: phases(notes), ..Lanes::default() };
    // Below the first lane, the word for an execution would lie on the replies.
    let uppermost = notes.iter().filter(|it| it.kind == note::EXECUTES).map(|it| it.node).min();
    for &Noted { node, time, kind, .. } in notes {
        let Some((.., tint)) = phase_of(kind) else { continue };
        // The columns name the arrows.
        lanes.arrows.push(LaneArrow::sent(node, time, None, tint));
        if kind == note::EXECUTES {
            let words = (Some(node) == uppermost).then(|| Phrase::new("executes"));
            lanes.events.push(LaneEvent::new(node, time, words, tint));
        }
    }
    show_lanes(picture, moment, lanes);
}

fn show_lanes(picture: &mut Illustration, moment: &Moment<'_>, mut lanes: Lanes) {
    lanes.nodes = moment.node_ids();
    lanes.nodes.rotate_left(moment.config.replicas() as usize);
    show(picture, Figure::Lanes(lanes), FigurePlace::Alone);
}

/// The phase that a node enters with a note of this kind, its name and its colour.
fn phase_of(kind: u8) -> Option<(Phase, &'static str, Tint)> {
    Some(match kind {
        note::ASKS => (Phase::Request, "request", Tint::Hue(4)),
        note::PROPOSES | note::LIES_ABOUT_NUMBER => {
            (Phase::PrePrepare, "pre-prepare", Tint::Hue(5))
        }
        note::ACCEPTS => (Phase::Prepare, "prepare", Tint::Hue(1)),
        note::PREPARES => (Phase::Commit, "commit", Tint::Hue(2)),
        note::EXECUTES => (Phase::Reply, "reply-phase", Tint::Good),
        note::SUSPECTS_PRIMARY => (Phase::ViewChange, "view-change", Tint::Warning),
        note::BEGINS_VIEW => (Phase::PrePrepare, "new-view", Tint::Hue(5)),
        _ => return None,
    })
}

/// A phase begins when the first node enters it. It lasts until the next one, or until a client has
/// its result; a new view begins the phases again.
fn phases(notes: &[Noted]) -> Vec<Band> {
    let (mut bands, mut present) = (Vec::<Band>::new(), Phase::Idle);
    for &Noted { time, kind, .. } in notes {
        let entered = phase_of(kind);
        let phase = entered.map_or(Phase::Idle, |(phase, ..)| phase);
        let goes_back = [note::BEGINS_VIEW, note::BELIEVES, note::BELIEVES_FIRST].contains(&kind);
        // A replica that lags behind a finished request begins nothing.
        let is_late = present == Phase::Idle && [Phase::Commit, Phase::Reply].contains(&phase);
        if goes_back || (phase > present && !is_late) {
            present = phase;
            end_band(&mut bands, time);
            bands.extend(entered.map(|(_, id, tint)| Band::new(time, Phrase::new(id), tint)));
        }
    }
    bands
}

fn numbered(note: &Noted) -> Phrase {
    Phrase::new("numbered")
        .with("number", note.value("number"))
        .with("command", note.value("command"))
}

/// A number that a primary has given, or a traitor has told a replica, is hollow. What a replica
/// has executed is filled.
fn stamp(config: &Config, note: &Noted) -> Option<LaneEvent> {
    let is_filled = match note.kind {
        note::ACCEPTS if config.is_traitor(note.node_id("primary")?) => false,
        note::PROPOSES => false,
        note::EXECUTES => true,
        _ => return None,
    };
    let tint = hue_of(note.value("command"));
    let mut event = LaneEvent::new(note.node, note.time, None, tint);
    event.stamp.push(Cell::new(numbered(note), tint, is_filled));
    Some(event)
}

/// Messages have the colour of their request, and say what a client asks or a traitor claims.
fn arrow(note: &Noted) -> Option<LaneArrow> {
    let command = note.value("command");
    let sent = |words, tint| LaneArrow::sent(note.node, note.time, words, tint);
    let lie = |words, tint| Some(sent(Some(words), tint).with_peer(note.node_id("whom")?));
    match note.kind {
        note::ASKS => Some(sent(Some(Phrase::of(command)), hue_of(command))),
        note::PROPOSES | note::EXECUTES => Some(sent(None, hue_of(command))),
        note::BEGINS_VIEW => Some(sent(None, Tint::Warning)),
        note::LIES_ABOUT_NUMBER => lie(numbered(note), hue_of(command)),
        note::LIES_TO_CLIENT => {
            lie(Phrase::new("lie").with("value", note.value("value")), Tint::Warning)
        }
        _ => None,
    }
}
