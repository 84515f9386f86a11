//! The run along the time: who led and who stood when, as in Figure 5 of the paper, and what
//! clients asked and heard.

use super::super::ReadMode;
use super::super::quorum::majority;
use super::{
    Moment, all_servers, latest_notes, leases, logs, note, number, recently, saying, voters,
};
use crate::shared::declare::lane_bars::{end_at, latest, latest_changes, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Note, Span, Time};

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
/// The notes that are events on a lane, each with its words, which may use its first argument.
const EVENTS: [(u8, &str); 6] = [
    (note::GRANTS_VOTE, "yes"),
    (note::LOSES_QUORUM, "steps-down"),
    (note::STEPS_DOWN, "steps-down"),
    (note::IGNORES_CANDIDATE, "ignores"),
    (note::WOULD_KEEP_LEADER, "says-no"),
    (note::CANDIDATE_IS_BEHIND, "says-no"),
];
/// Between more servers than these, the arrows of elections would hide the terms.
const ARROWS_SERVERS_MAX: usize = 5;

/// The term of a note with which a server stands or wins.
pub(super) fn term_of(note: &Note) -> u64 {
    let has_waited = matches!(note.kind, note::STARTS_ELECTION | note::STARTS_ANOTHER_ELECTION);
    number(note.args[usize::from(has_waited)])
}

/// The operations of the first clients.
pub(super) fn of_clients(moment: &Moment<'_>, count: u8) -> Lanes {
    let mut lanes = Lanes::new(Vec::new());
    (lanes.clients_above, lanes.messages) = (count, LaneMessages::None);
    [lanes.is_to_scale, lanes.times_operations] = [moment.focus == "latency"; 2];
    lanes
}

/// The operations of two clients, for how long the first and the last server have led, and the time
/// without a majority that ended it.
pub(super) fn of_two_servers(moment: &Moment<'_>) -> Lanes {
    let (mut lanes, last) = (of_clients(moment, 2), moment.members.len().saturating_sub(1));
    lanes.nodes = all_servers(moment).into_iter().step_by(last.max(1)).collect();
    (lanes.bars, lanes.is_to_scale) = (roles(moment), true);
    lanes.bars.retain(|it| lanes.nodes.contains(&it.node) && it.cell.filled);
    let timeout = moment.config.election_timeout.max;
    lanes.window = Some(Span(2 * timeout.0));
    for (time, node, _) in latest_notes(moment, &[note::LOSES_QUORUM]) {
        let since = Time(time.0.saturating_sub(timeout.0));
        let mut band = Band::new(since, saying("no-majority", timeout), Tint::Warning);
        band.until = Some(time);
        lanes.bands.extend(lanes.nodes.contains(&node).then_some(band));
    }
    lanes
}

pub(super) fn of_terms(moment: &Moment<'_>) -> Lanes {
    let (mut lanes, config) = (Lanes::new(all_servers(moment)), moment.config);
    let (count, timeout, mut bars) = (lanes.nodes.len(), config.election_timeout, roles(moment));
    if count > ARROWS_SERVERS_MAX {
        return overview(moment, bars);
    } else if config.read_mode == ReadMode::Lease {
        return leases::lanes(moment, bars);
    }
    // Only an election that has just begun has arrows and answers, and the first one not for long.
    let won = bars.iter().find(|bar| bar.cell.filled).map_or(Time::ZERO, |bar| bar.from);
    let starts = || bars.iter().filter(|bar| !bar.cell.filled).map(|bar| (bar.node, bar.from));
    let is_recent = |time: &Time| *time >= won && moment.now.since(*time) < recently(moment);
    let is_won = |it: &&Bar| {
        bars.iter()
            .any(|next| next.cell.filled && (next.node, Some(next.from)) == (it.node, it.until))
    };
    let winner = bars.iter().filter(|it| !it.cell.filled).rfind(is_won).map(|it| it.from);
    let since = winner.filter(is_recent).or(starts().map(|it| it.1).rfind(is_recent));
    let since = since.unwrap_or(moment.now);
    let hidden = |(node, time)| LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
    lanes.arrows = starts().filter(|it| it.1 != since).map(hidden).collect();
    bars.retain(|bar| bar.cell.filled || bar.from >= won);
    for (time, node, it) in latest_notes(moment, &EVENTS.map(|it| it.0)) {
        let id = EVENTS.iter().find(|row| row.0 == it.kind).map_or("", |row| row.1);
        let words = Some(saying(id, it.args[0]));
        match id {
            "yes" if time < since => {}
            "says-no" if time < since => {
                let event = LaneEvent::new(node, time, None, Tint::Warning);
                let is_recent = moment.now.since(time).0 < 2 * timeout.max.0;
                let is_shown = is_recent && it.kind == note::WOULD_KEEP_LEADER;
                lanes.events.extend(is_shown.then(|| event.refusal()));
            }
            "yes" => lanes.arrows.push(LaneArrow::sent(node, time, words, Tint::Good).stressed()),
            "says-no" => {
                lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning).refusal())
            }
            _ => lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning)),
        }
        if it.kind == note::STEPS_DOWN && time < since {
            let (term, tint) = (saying("term", it.args[0]), Tint::Hue(number(it.args[0])));
            lanes.arrows.push(LaneArrow::received(node, time, Some(term), tint));
        }
    }
    (lanes.bars, lanes.clients_above) = (bars, 1);
    lanes.messages = LaneMessages::Only(&["request-vote", "pre-vote", "timeout-now"]);
    if config.sabotage.stale_reads {
        add_rivals(moment, &mut lanes);
    } else {
        let changes = latest_notes(moment, &[note::CHANGES_CONFIGURATION, note::STARTS_TRANSFER]);
        lanes.since = changes.last().map(|it| Time(it.0.0.saturating_sub(timeout.min.0 / 8)));
        lanes.is_to_scale = changes.last().is_some_and(|it| it.2.kind == note::STARTS_TRANSFER);
        lanes.clients_above += u8::from(count <= 3);
        let reigns = lanes.bars.iter().filter(|bar| bar.cell.filled);
        let reigns = reigns.map(|bar| (bar.from, bar.until.unwrap_or(moment.now)));
        lanes.bands = gaps(moment, reigns, Span::ZERO, "no-leader");
        let members = voters::in_force(moment).members();
        lanes.bars = with_silences(moment, lanes.bars, &|it| !members.contains(it));
        if config.pre_vote {
            members.iter().for_each(|it| add_hearing(moment, &mut lanes.bars, it));
        }
    }
    lanes
}

/// Since when a server hears from a leader without a break, if it does: then it says no to others.
fn add_hearing(moment: &Moment<'_>, bars: &mut Vec<Bar>, me: NodeId) {
    let mut since = moment.now;
    for it in latest(leases::of_leaders(moment, me)).iter().rev() {
        if since.since(it.time) > recently(moment) {
            break;
        }
        since = it.time;
    }
    let is_free = bars.iter().all(|it| it.node != me || it.until.is_some_and(|it| it <= since));
    if since < moment.now && is_free && moment.storages[me.index()].node.is_some() {
        bars.push(Bar::new(me, since, Cell::new(Phrase::new("hearing"), Tint::Good, false)));
    }
}

/// What matters is which of two leaders a client asks, and that only its writes go to the others.
fn add_rivals(moment: &Moment<'_>, lanes: &mut Lanes) {
    lanes.messages = LaneMessages::Described;
    lanes.arrows.clear();
    let reigns: Vec<_> = lanes.bars.iter().filter(|bar| bar.cell.filled).collect();
    if let [_, .., last] = reigns[..] {
        lanes.since = Some(Time(last.from.0.saturating_sub(moment.config.heartbeat.0)));
    }
    let write = latest_notes(moment, &[note::APPENDS_ENTRY]).pop();
    let last_start = lanes.bars.last().map(|it| it.from);
    let Some((written, me, write)) = write.filter(|it| Some(it.0) >= last_start) else { return };
    let (words, tint) = (Phrase::of(write.args[2]), Tint::Hue(number(write.args[1])));
    for (time, node, it) in latest_notes(moment, &[note::STORES_ENTRIES]) {
        if time > written && it.args[0] == me.into() && it.args[2] == write.args[0] {
            lanes.arrows.push(LaneArrow::received(node, time, Some(words.clone()), tint));
            let has = Phrase::new("has-stored").with_phrase("it", words.clone());
            switch(&mut lanes.bars, node, time, Some(Cell::new(has, tint, false)));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
}

/// Many servers to scale: who leads, and a dot for each commit.
fn overview(moment: &Moment<'_>, roles: Vec<Bar>) -> Lanes {
    let mut lanes = Lanes::new(all_servers(moment));
    for mut bar in roles.into_iter().filter(|it| it.cell.filled) {
        bar.cell = Cell::new(Phrase::new("leader"), bar.cell.tint, false);
        lanes.bars.push(bar);
    }
    let least = moment.config.election_timeout.min;
    let (mut commits, mut known) = (Vec::new(), moment.config.group as usize);
    for (time, node, it) in latest_notes(moment, &[note::COMMITS, note::CHANGES_CONFIGURATION]) {
        if it.kind == note::COMMITS {
            let words = commits.is_empty().then(|| Phrase::new("commit"));
            commits.push((time, time));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Good));
            continue;
        }
        let log = logs::log_of(&moment.storages[node.index()]).0;
        let list = log.entry(number(it.args[0])).and_then(|it| it.command.configuration());
        let voters = list.map_or(voters::in_force(moment).voters, |it| it.voters);
        let words = saying("takes-now", majority(voters.count())).with("whole", voters.count());
        let added = voters.iter().nth(known).unwrap_or(node);
        lanes.events.push(LaneEvent::new(added, time, Some(words), Tint::Plain));
        known = voters.count() as usize;
    }
    lanes.bands = gaps(moment, commits.into_iter(), least, "no-commit");
    lanes.bands.iter_mut().for_each(|it| it.tint = Tint::Plain);
    lanes.messages = LaneMessages::None;
    lanes
}

/// A filled bar for each leader, and a hollow one for each candidate.
pub(super) fn roles(moment: &Moment<'_>) -> Vec<Bar> {
    let mut bars = Vec::new();
    let kinds = [&CANDIDACIES[..], &CHANGES].concat();
    for (time, node, note) in latest_changes(moment.past.notes(&kinds)) {
        let term = term_of(&note);
        let look = match note.kind {
            note::BECOMES_LEADER => Some(("leads", Tint::Hue(term))),
            note::STARTS_PRE_VOTE => Some(("asks", Tint::Warning)),
            kind => CANDIDACIES.contains(&kind).then_some(("stands", Tint::Hue(term))),
        };
        let cell = look.map(|(id, tint)| Cell::new(saying(id, term), tint, id == "leads"));
        switch(&mut bars, node, time, cell);
    }
    end_at(&mut bars, &latest(moment.past.crashes()));
    bars
}

/// The roles, and before them the times in which some servers no longer heard from a leader.
pub(super) fn with_silences(
    moment: &Moment<'_>,
    mut roles: Vec<Bar>,
    is_shown: &dyn Fn(NodeId) -> bool,
) -> Vec<Bar> {
    let (starts, crashes) = (roles.iter().map(|it| (it.from, it.node)), moment.past.crashes());
    let ends: Vec<_> = starts.chain(latest(crashes)).collect();
    for me in all_servers(moment).into_iter().filter(|it| is_shown(*it)) {
        let mut heard = leases::of_leaders(moment, me).into_iter().map(|it| it.time).peekable();
        while let Some(from) = heard.next() {
            let ends = ends.iter().filter(|it| it.1 == me && it.0 > from).map(|it| it.0);
            let until = ends.chain(heard.peek().copied()).min();
            let length = until.unwrap_or(moment.now).since(from);
            let mut bar =
                Bar::new(me, from, Cell::new(saying("silence", length), Tint::Quiet, false));
            bar.until = until;
            roles.extend((length > recently(moment)).then_some(bar));
        }
    }
    roles
}

/// The times between and after these, if they are longer than `least`.
fn gaps(
    moment: &Moment<'_>,
    times: impl Iterator<Item = (Time, Time)>,
    least: Span,
    id: &'static str,
) -> Vec<Band> {
    let (mut bands, mut end) = (Vec::new(), None::<Time>);
    for (from, until) in times.chain([(moment.now, moment.now)]) {
        if let Some(begin) = end.filter(|it| *it + least < from) {
            let mut band = Band::new(begin, saying(id, from.since(begin)), Tint::Warning);
            band.until = Some(from);
            bands.push(band);
        }
        end = end.max(Some(until));
    }
    bands
}
