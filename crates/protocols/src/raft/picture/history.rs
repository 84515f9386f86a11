//! The run along the time: who led and who stood when, as in Figure 5 of the paper; what clients
//! asked and heard; and how snapshots travelled.

use super::super::ReadMode;
use super::super::protocol_info::note;
use super::{Moment, all_servers, latest_notes, leases, number, recently, saying};
use crate::shared::declare::lane_bars::{end_at, latest, latest_changes, overlaps};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{Note, Span, Time};

/// The notes with which a server begins an election.
pub(super) const CANDIDACIES: [u8; 4] = [
    note::STARTS_ELECTION,
    note::STARTS_ANOTHER_ELECTION,
    note::WINS_PRE_VOTE,
    note::OBEYS_TIMEOUT_NOW,
];
/// The other notes with which it changes its role.
const CHANGES: [u8; 7] = [
    note::STARTS_PRE_VOTE,
    note::BECOMES_LEADER,
    note::FOLLOWS_WINNER,
    note::ENDS_CANDIDACY,
    note::STEPS_DOWN,
    note::LOSES_QUORUM,
    note::LEAVES,
];
/// A note that is an event on a lane: its kind, its words, the argument that they use, its colour.
type Shown = (u8, &'static str, usize, Tint);
const OF_TERMS: [Shown; 5] = [
    (note::WOULD_KEEP_LEADER, "says-no", 0, Tint::Warning),
    (note::LOSES_QUORUM, "steps-down", 0, Tint::Warning),
    (note::STEPS_DOWN, "steps-down", 0, Tint::Warning),
    (note::WAITS_FOR_LEASE, "waits", 0, Tint::Plain),
    (note::IGNORES_CANDIDATE, "ignores", 0, Tint::Plain),
];
const OF_SNAPSHOTS: [Shown; 4] = [
    (note::TAKES_SNAPSHOT, "takes-snapshot", 0, Tint::Plain),
    (note::DISCARDS_CHUNKS, "discards", 0, Tint::Warning),
    (note::KEEPS_CHUNK, "part", 1, Tint::Plain),
    (note::INSTALLS_SNAPSHOT, "installs", 0, Tint::Good),
];
/// How many election timeouts the lanes show: the longest for latencies, the shortest for leases.
const CLIENTS_TIMEOUTS: u64 = 2;
const LEASE_TIMEOUTS: u64 = 2;
/// Between more servers than these, the arrows of elections would hide the terms.
const ARROWS_SERVERS_MAX: usize = 5;
/// How many requests are measured: the latest.
const REQUESTS_MAX: usize = 8;

/// The term of a note with which a server stands or wins.
pub(super) fn term_of(note: &Note) -> u64 {
    let has_waited = matches!(note.kind, note::STARTS_ELECTION | note::STARTS_ANOTHER_ELECTION);
    number(note.args[usize::from(has_waited)])
}

/// The operations of the first clients.
pub(super) fn of_clients(count: u8) -> Lanes {
    let mut lanes = Lanes::new(Vec::new());
    (lanes.clients_above, lanes.messages) = (count, LaneMessages::None);
    lanes
}

/// The operations of a client to scale, each with the time that it took.
pub(super) fn of_latency(moment: &Moment<'_>) -> Lanes {
    let mut lanes = of_clients(1);
    lanes.window = Some(Span(CLIENTS_TIMEOUTS * moment.config.election_timeout.max.0));
    for request in moment.past.requests().iter().rev().take(REQUESTS_MAX).rev() {
        let Some((time, ..)) = request.answer.filter(|it| it.0 > request.asked) else { continue };
        let mut band = Band::new(request.asked, Phrase::of(time.since(request.asked)), Tint::Plain);
        band.until = Some(time);
        lanes.bands.push(band);
    }
    lanes
}

pub(super) fn of_terms(moment: &Moment<'_>) -> Lanes {
    let mut lanes = with_events(moment, &OF_TERMS);
    (lanes.bars, lanes.clients_above) = (roles(moment), 1);
    // Once the first election is won, its bars say enough.
    let won = lanes.bars.iter().find(|bar| bar.cell.filled).map_or(Time::ZERO, |bar| bar.from);
    let asked = |bar: &Bar| LaneArrow::sent(bar.node, bar.from, None, Tint::Quiet).hidden();
    lanes.arrows = lanes.bars.iter().filter(|bar| bar.from < won).map(asked).collect();
    if moment.members.len() > ARROWS_SERVERS_MAX {
        // An overview to scale, in which a dot for each commit shows the progress.
        (lanes.messages, lanes.clients_above) = (LaneMessages::None, 0);
        lanes.bars.retain(|bar| bar.cell.filled);
        let commits = latest_notes(moment, &[note::COMMITS]).into_iter();
        lanes.events =
            commits.map(|(time, node, _)| LaneEvent::new(node, time, None, Tint::Good)).collect();
        lanes.bands = progress(moment, &lanes.events);
        lanes.bars.splice(0..0, followers(moment));
    } else if moment.config.read_mode == ReadMode::Lease {
        lanes.messages = LaneMessages::Only(&["request-vote"]);
        lanes.arrows.extend(leases::heartbeats(moment));
        lanes.window = Some(Span(LEASE_TIMEOUTS * moment.config.election_timeout.min.0));
        leases::add(moment, &mut lanes.bars);
    } else if moment.config.sabotage.stale_reads {
        // What matters is which of two leaders a client asks.
        lanes.messages = LaneMessages::None;
        lanes.bars.splice(0..0, followers(moment));
    } else {
        lanes.messages = LaneMessages::Only(&["request-vote", "pre-vote", "timeout-now"]);
        lanes.bands = without_leader(&lanes.bars, moment.now);
        let (length, mut bars) = (recently(moment), Vec::new());
        let look = Cell::new(Phrase::new("hears-leader"), Tint::Quiet, false);
        for server in &lanes.nodes {
            bars.extend(leases::renewed(moment, *server, length, &|_| look.clone()));
        }
        lanes.bars.splice(0..0, bars);
    }
    lanes
}

/// The same for only as long as one promise lasts, with the times in which two servers lead.
pub(super) fn of_leases(moment: &Moment<'_>) -> Lanes {
    let mut lanes = of_terms(moment);
    lanes.window = Some(moment.config.election_timeout.min);
    lanes.bands = overlaps(&roles(moment), "two-leaders");
    lanes
}

/// The same without clients, and with a band for each term from its first candidate on.
pub(super) fn of_elections(moment: &Moment<'_>) -> Lanes {
    let mut lanes = of_terms(moment);
    (lanes.clients_above, lanes.bands) = (0, Vec::new());
    let mut kinds = CANDIDACIES.to_vec();
    kinds.push(note::BECOMES_LEADER);
    let (mut highest, mut is_won) = (0, false);
    for (time, _, note) in latest_changes(moment.past.notes(&kinds)) {
        let term = term_of(&note);
        if term > highest {
            if let Some(last) = lanes.bands.last_mut() {
                last.until = Some(time);
                last.words = saying(if is_won { "term" } else { "unwon" }, highest);
            }
            lanes.bands.push(Band::new(time, saying("term", term), Tint::Hue(term)));
            (highest, is_won) = (term, false);
        }
        is_won |= term == highest && note.kind == note::BECOMES_LEADER;
    }
    lanes
}

pub(super) fn of_snapshots(moment: &Moment<'_>) -> Lanes {
    let mut lanes = with_events(moment, &OF_SNAPSHOTS);
    lanes.messages = LaneMessages::Only(&["install-snapshot", "snapshot-stored"]);
    lanes.bars = roles(moment);
    lanes.bars.retain(|bar| bar.cell.filled);
    lanes
}

fn with_events(moment: &Moment<'_>, shown: &[Shown]) -> Lanes {
    let mut lanes = Lanes::new(all_servers(moment));
    let kinds: Vec<u8> = shown.iter().map(|it| it.0).collect();
    for (time, node, note) in latest_notes(moment, &kinds) {
        let Some(&(_, id, place, tint)) = shown.iter().find(|it| it.0 == note.kind) else {
            continue;
        };
        lanes.events.push(LaneEvent::new(node, time, Some(saying(id, note.args[place])), tint));
    }
    lanes
}

/// A filled bar for each leader, and a hollow one for each candidate.
fn roles(moment: &Moment<'_>) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    let kinds = [&CANDIDACIES[..], &CHANGES].concat();
    for (time, node, note) in latest_changes(moment.past.notes(&kinds)) {
        if let Some(last) = bars.iter_mut().rev().find(|bar| bar.node == node) {
            last.until.get_or_insert(time);
        }
        let term = term_of(&note);
        let cell = match note.kind {
            note::BECOMES_LEADER => Cell::new(saying("leads", term), Tint::Hue(term), true),
            note::STARTS_PRE_VOTE => Cell::new(Phrase::new("asks"), Tint::Quiet, false),
            kind if CANDIDACIES.contains(&kind) => {
                Cell::new(saying("stands", term), Tint::Hue(term), false)
            }
            _ => continue,
        };
        bars.push(Bar::new(node, time, cell));
    }
    for (time, node) in moment.past.crashes() {
        let bar = bars.iter_mut().rev().find(|bar| bar.node == node && bar.from <= time);
        if let Some(bar) = bar.filter(|bar| bar.until.is_none_or(|until| time < until)) {
            bar.until = Some(time);
        }
    }
    bars
}

/// For each server, the times in which it had heard from a leader within an election timeout.
fn followers(moment: &Moment<'_>) -> Vec<Bar> {
    let look = |leader| Cell::new(saying("follows", leader), Tint::Plain, false);
    let length = moment.config.election_timeout.min;
    let of_server = |server| leases::renewed(moment, server, length, &look);
    let mut bars = all_servers(moment).into_iter().flat_map(of_server).collect();
    end_at(&mut bars, &latest(moment.past.crashes()));
    bars
}

/// The times with commits, and those between them that are longer than any election timeout.
fn progress(moment: &Moment<'_>, commits: &[LaneEvent]) -> Vec<Band> {
    let (mut bands, mut since) = (Vec::new(), None);
    for (place, commit) in commits.iter().enumerate() {
        let from = *since.get_or_insert(commit.time);
        let until = commits.get(place + 1).map_or(moment.now, |it| it.time);
        let length = until.since(commit.time);
        let has_stopped = length > moment.config.election_timeout.max;
        if from < commit.time && (has_stopped || place + 1 == commits.len()) {
            let mut band = Band::new(from, Phrase::new("commits"), Tint::Good);
            band.until = Some(commit.time);
            bands.push(band);
        }
        if has_stopped {
            let mut band = Band::new(commit.time, saying("no-commit", length), Tint::Plain);
            (band.until, since) = (Some(until), None);
            bands.push(band);
        }
    }
    bands
}

/// The times after the first leader in which there was none.
fn without_leader(roles: &[Bar], now: Time) -> Vec<Band> {
    let (mut bands, mut led_until) = (Vec::new(), None::<Time>);
    let reigns = roles.iter().filter(|bar| bar.cell.filled);
    for (from, until) in reigns.map(|bar| (bar.from, bar.until.unwrap_or(now))).chain([(now, now)])
    {
        if let Some(begin) = led_until.filter(|it| *it < from) {
            let mut band = Band::new(begin, saying("no-leader", from.since(begin)), Tint::Warning);
            band.until = Some(from);
            bands.push(band);
        }
        led_until = led_until.max(Some(until));
    }
    bands
}
