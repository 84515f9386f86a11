//! The lanes: for how long each company holds its place, and the messages that decide it.

use crate::commit::Commit;
use crate::commit::config::COORDINATOR;
use crate::commit::disk::TransactionState;
use crate::commit::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span};

type Moment<'a> = Illustrated<'a, Commit>;

/// The notes with which a participant's place enters a state, each with its look.
const STATES: [(u8, &str, Tint, bool); 10] = [
    (note::VOTES_YES, "held", Tint::Warning, false),
    (note::VOTES_TOO_EARLY, "held", Tint::Warning, false),
    (note::RECOVERS, "held", Tint::Warning, false),
    (note::LEARNS_ALL_YES, "all-yes", Tint::Hue(1), false),
    (note::IS_BLOCKED, "blocked", Tint::Warning, true),
    (note::LACKS_MAJORITY, "blocked", Tint::Warning, true),
    (note::VOTES_NO, "votes-no", Tint::Hue(2), true),
    (note::COMMITS, "booked", Tint::Good, true),
    (note::ABORTS, "aborted", Tint::Hue(2), true),
    (note::INFERS_ABORT, "aborted", Tint::Hue(2), true),
];

/// The notes that are moments on a lane. Commit and abort are so only for the coordinator.
const EVENTS: [(u8, &str, Tint); 5] = [
    (note::COMMITS, "decides-commit", Tint::Good),
    (note::ABORTS, "decides-abort", Tint::Hue(2)),
    (note::GIVES_UP, "gives-up", Tint::Warning),
    (note::TAKES_OVER_TO_COMMIT, "takes-over", Tint::Plain),
    (note::TAKES_OVER_TO_ABORT, "takes-over", Tint::Plain),
];

/// The messages of the three phases, without acknowledgements.
const ROUNDS: &[&str] = &["prepare", "vote-yes", "vote-no", "precommit", "commit", "abort"];

/// The states alone, each as long as it lasts.
pub(super) fn states(moment: &Moment<'_>) -> Lanes {
    let participants = moment.config.participants();
    let mut lanes = Lanes::new([COORDINATOR].into_iter().chain(participants).collect());
    lanes.messages = LaneMessages::None;
    let change = |(time, node, note): PastNote| {
        let &(_, id, tint, is_filled) = STATES.iter().find(|it| it.0 == note.kind)?;
        let cell = Cell::new(Phrase::new(id), tint, is_filled);
        (node != COORDINATOR).then_some((time, node, Some(cell)))
    };
    let changes = moment.past.notes(&STATES.map(|it| it.0)).into_iter().filter_map(change);
    lanes.bars = state_bars(changes, moment.past);
    mark_unsaved(moment, &mut lanes.bars);
    lanes.events = events(moment);
    lanes.events.retain(|event| event.node == COORDINATOR);
    lanes
}

/// Says of each vote that was sent too early whether it has reached the disk. One that a crash has
/// taken leaves a place free that was promised.
fn mark_unsaved(moment: &Moment<'_>, bars: &mut Vec<Bar>) {
    let (crashes, notes) = (moment.past.crashes(), moment.past.notes(&STATES.map(|it| it.0)));
    for (time, node, _) in latest(moment.past.notes(&[note::VOTES_TOO_EARLY])) {
        let Some(bar) = bars.iter_mut().find(|it| (it.from, it.node) == (time, node)) else {
            continue;
        };
        let crash = bar.until.filter(|end| crashes.contains(&(*end, node)));
        let next = notes.iter().find(|it| it.1 == node && it.0 > time);
        let is_saved = match next {
            Some((.., next)) => crash.is_none() || next.kind == note::RECOVERS,
            None => moment.storages[node.index()].disk.state == TransactionState::Prepared,
        };
        bar.cell = match is_saved {
            true => Cell::new(Phrase::new("saved-late"), Tint::Plain, false),
            false => Cell::new(Phrase::new("unsaved"), Tint::Warning, false),
        };
        if let Some(crash) = crash.filter(|_| !is_saved) {
            let words = Phrase::new("forgotten");
            let mut free = Bar::new(node, crash, Cell::new(words, Tint::Warning, true));
            free.until = next.map(|it| it.0);
            let is_next = |it: &&mut Bar| (it.node, Some(it.from)) == (node, free.until);
            if let Some(next) =
                bars.iter_mut().find(is_next).filter(|it| it.cell.tint == Tint::Good)
            {
                next.cell.tint = Tint::Warning;
            }
            bars.push(free);
        }
    }
}

/// Whether a crash has taken the last yes of a participant.
pub(super) fn has_forgotten(moment: &Moment<'_>, me: NodeId) -> bool {
    let mut notes = moment.past.notes(&STATES.map(|it| it.0));
    notes.retain(|it| it.1 == me);
    let Some(vote) = notes.iter().rposition(|it| it.2.kind == note::VOTES_TOO_EARLY) else {
        return false;
    };
    let crash = moment.past.crashes().into_iter().find(|it| it.1 == me && it.0 > notes[vote].0);
    crash.is_some_and(|(crash, _)| match notes.get(vote + 1) {
        Some((time, _, next)) => *time > crash && next.kind != note::RECOVERS,
        None => moment.storages[me.index()].disk.state != TransactionState::Prepared,
    })
}

/// The kinds of message that three phases show. With all replies and a takeover they would be a
/// thicket.
fn latest_round(moment: &Moment<'_>) -> &'static [&'static str] {
    const TAKES_OVER: [u8; 2] = [note::TAKES_OVER_TO_COMMIT, note::TAKES_OVER_TO_ABORT];
    let kinds =
        [note::BEGINS, note::LEARNS_ALL_YES, note::MISSES_OUTCOME, TAKES_OVER[0], TAKES_OVER[1]];
    let notes = moment.past.notes(&kinds);
    let trip = notes.rsplit(|it| it.2.kind == note::BEGINS).next().unwrap_or_default();
    let has = |kinds: &[u8]| trip.iter().any(|it| kinds.contains(&it.2.kind));
    if has(&[note::MISSES_OUTCOME]) && !has(&TAKES_OVER) {
        &["prepare", "precommit", "inquire", "report"]
    } else if has(&kinds) {
        &["prepare", "precommit", "commit", "abort"]
    } else {
        ROUNDS
    }
}

/// The no votes and the coordinator's announcements, in the colours of what they lead to.
fn outcomes(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let kinds = [note::VOTES_NO, note::PRE_COMMITS, note::COMMITS, note::ABORTS];
    let mut arrows = Vec::new();
    for (time, node, note) in latest(moment.past.notes(&kinds)) {
        let (id, tint) = match note.kind {
            note::VOTES_NO => ("no-vote", Tint::Hue(2)),
            _ if node != COORDINATOR => continue,
            note::PRE_COMMITS => ("says-precommit", Tint::Hue(1)),
            note::COMMITS => ("says-commit", Tint::Good),
            _ => ("says-abort", Tint::Hue(2)),
        };
        arrows.push(LaneArrow::sent(node, time, Some(Phrase::new(id)), tint));
    }
    arrows
}

/// Like votes have their words once. Those that a no has made pointless are left out.
fn yes_votes(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let last = moment.config.participants().last();
    let turns = latest(moment.past.notes(&[note::BEGINS, note::HEARS_NO]));
    let arrow = |(time, node, _): PastNote| {
        let words = (Some(node) == last).then(|| Phrase::new("yes-vote"));
        let mut arrow = LaneArrow::sent(node, time, words, Tint::Good);
        let next = turns.iter().find(|it| it.0 > time);
        arrow.is_hidden = next.is_some_and(|it| it.2.kind == note::HEARS_NO);
        arrow
    };
    let votes = latest(moment.past.notes(&[note::VOTES_YES, note::VOTES_TOO_EARLY]));
    votes.into_iter().map(arrow).collect()
}

/// The answers of those that know no outcome, but that all have voted yes.
fn reports(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let (states, mut arrows) = (latest(moment.past.notes(&STATES.map(|it| it.0))), Vec::new());
    for node in moment.config.participants().filter(|_| moment.config.three_phases) {
        for asked in latest(arrived(moment.past, &INFO, node, "inquire")) {
            let state = states.iter().rfind(|it| it.1 == node && it.0 <= asked.time);
            if state.is_some_and(|it| it.2.kind == note::LEARNS_ALL_YES) {
                let words = Some(Phrase::new("only-precommit"));
                arrows.push(LaneArrow::sent(node, asked.time, words, Tint::Hue(1)));
            }
        }
    }
    arrows
}

fn events(moment: &Moment<'_>) -> Vec<LaneEvent> {
    let event = |(time, node, note): PastNote| {
        let &(kind, id, tint) = EVENTS.iter().find(|it| it.0 == note.kind)?;
        let is_bar = node != COORDINATOR && [note::COMMITS, note::ABORTS].contains(&kind);
        (!is_bar).then(|| LaneEvent::new(node, time, Some(Phrase::new(id)), tint))
    };
    moment.past.notes(&EVENTS.map(|it| it.0)).into_iter().filter_map(event).collect()
}

/// The states with the messages, in the coordinator's phases.
pub(super) fn phases(moment: &Moment<'_>) -> Lanes {
    let mut lanes = states(moment);
    (lanes.messages, lanes.clients_above) = (LaneMessages::News, 1);
    (lanes.events, lanes.filled_width) = (events(moment), 16);
    if moment.config.three_phases {
        (lanes.messages, lanes.clients_above) = (LaneMessages::Only(latest_round(moment)), 0);
    }
    if moment.config.vote_unsaved {
        (lanes.messages, lanes.clients_above) = (LaneMessages::Only(ROUNDS), 0);
    }
    lanes.arrows = outcomes(moment);
    lanes.arrows.extend(yes_votes(moment).into_iter().chain(reports(moment)));
    // Each of them ends the phase before it.
    let (mut number, mut changes) = (0_u32, Vec::new());
    let kinds = [note::BEGINS, note::PRE_COMMITS, note::COMMITS, note::ABORTS];
    let takeovers = moment.past.notes(&[note::TAKES_OVER_TO_COMMIT, note::TAKES_OVER_TO_ABORT]);
    let notes = moment.past.notes(&kinds);
    // The first outcome after a takeover is the decision of the one who took over.
    let decision = takeovers.last().and_then(|(since, node, _)| {
        notes.iter().find(|it| it.0 >= *since && it.1 == *node && kinds[2..].contains(&it.2.kind))
    });
    let is_phase = |it: &&PastNote| {
        it.1 == COORDINATOR || decision.is_some_and(|own| (own.0, own.1) == (it.0, it.1))
    };
    for (time, _, note) in notes.iter().filter(is_phase) {
        number = if note.kind == note::BEGINS { 1 } else { number.max(1) + 1 };
        let (id, tint) = match note.kind {
            note::BEGINS => ("phase-prepare", Tint::Plain),
            note::PRE_COMMITS => ("phase-precommit", Tint::Hue(1)),
            note::COMMITS => ("phase-commit", Tint::Good),
            _ => ("phase-abort", Tint::Hue(2)),
        };
        // Three phases leave less space for their names.
        let phase = if moment.config.three_phases { "short-phase" } else { "phase" };
        let words = Phrase::new(phase).with("number", number).with_phrase("name", Phrase::new(id));
        let cell = Cell::new(words, tint, false);
        changes.push((*time, COORDINATOR, Some(cell)));
    }
    let repeats = takeovers.iter().filter(|it| it.2.kind == note::TAKES_OVER_TO_COMMIT);
    let again = || Some(Cell::new(Phrase::new("phase-again"), Tint::Hue(1), false));
    changes.extend(repeats.map(|it| (it.0, COORDINATOR, again())));
    let band = |bar: Bar| {
        let mut band = Band::new(bar.from, bar.cell.text, bar.cell.tint);
        band.until = bar.until;
        band
    };
    lanes.arrows.extend(takeover_arrows(moment, takeovers, decision));
    lanes.bands = state_bars(changes, moment.past).into_iter().map(band).collect();
    lanes
}

/// The states since the last trip was prepared, and the times at which some companies have booked
/// and others not.
pub(super) fn bookings(moment: &Moment<'_>) -> Lanes {
    let mut lanes = states(moment);
    (lanes.messages, lanes.is_to_scale) = (LaneMessages::Only(&["commit"]), true);
    lanes.arrows = outcomes(moment);
    let mut votes = moment.past.notes(&[note::VOTES_YES]);
    lanes.since = votes.pop().map(|it| it.0);
    let mut commits = moment.past.notes(&[note::COMMITS]);
    commits.retain(|it| it.1 != COORDINATOR);
    let band = |trip: &[PastNote]| {
        let mut band = Band::new(trip[0].0, Phrase::new("partly-booked"), Tint::Hue(2));
        let is_whole = trip.len() >= moment.config.participants as usize;
        band.until = trip.last().filter(|_| is_whole).map(|it| it.0);
        if let Some(until) = band.until {
            let time = Span::millis((until.since(band.from).0 + 500) / 1_000);
            band.words = Phrase::new("partly-booked-for").with("time", time);
        }
        band
    };
    let trips: Vec<_> = commits.chunk_by(|one, next| one.2.args[0] == next.2.args[0]).collect();
    // Of a trip that is long ago, the first bookings may be out of sight.
    let is_known = |place: usize, it: &Band| it.until.is_some() || place + 1 == trips.len();
    let bands = trips.iter().map(|trip| band(trip)).enumerate();
    lanes.bands = bands.filter(|(place, it)| is_known(*place, it)).map(|it| it.1).collect();
    lanes
}

/// The rounds of one who takes over, in their usual colours. The coordinator gets no arrows.
fn takeover_arrows(
    moment: &Moment<'_>,
    takeovers: Vec<PastNote>,
    decision: Option<&PastNote>,
) -> Vec<LaneArrow> {
    let mut replies = latest(moment.past.notes(&[note::LEARNS_ALL_YES]));
    replies.retain(|reply| takeovers.last().is_some_and(|it| reply.0 < it.0));
    let replies = replies.into_iter().map(|it| LaneArrow::sent(it.1, it.0, None, Tint::Quiet));
    let rounds = latest(takeovers).into_iter().chain(decision.copied());
    let arrows = rounds.filter_map(|(time, node, told)| {
        let (id, tint) = match told.kind {
            note::TAKES_OVER_TO_COMMIT => ("says-precommit", Tint::Hue(1)),
            note::COMMITS => ("says-commit", Tint::Good),
            _ => return None,
        };
        let arrow = LaneArrow::sent(node, time, Some(Phrase::new(id)), tint);
        Some([arrow.clone(), arrow.with_peer(COORDINATOR).hidden()])
    });
    arrows.flatten().chain(replies.map(LaneArrow::hidden)).collect()
}
