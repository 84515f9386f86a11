//! Ballots along the time, with the acceptors between the proposers.

use super::super::leader::heartbeat_period;
use super::super::protocol_info::note;
use super::Moment;
use super::arrows::Arrows;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::{BallotLanes, Style, chosen_bands, stages};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many heartbeats from before the first ballot have arrows.
const EARLY_HEARTBEATS_MAX: usize = 8;

/// A shorter random wait would be a bar without width.
const WAIT_MIN: Span = Span::millis(1);

/// How much a timeline shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timeline {
    /// The round trips of the first proposer.
    Phases,
    /// The way of a value from ballot to ballot.
    Requests,
    /// Many ballots, as the first acceptor sees them.
    Duel,
    /// The promises that acceptors keep, and the proposals that they accept or refuse by them.
    Numbers,
}

impl Timeline {
    pub(super) fn of(focus: &str) -> Option<Self> {
        match focus {
            "phases" => Some(Self::Phases),
            "timeline" => Some(Self::Requests),
            "duel" => Some(Self::Duel),
            "numbers" => Some(Self::Numbers),
            _ => None,
        }
    }

    pub(super) fn lanes(self, moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice]) -> Lanes {
        let roles = moment.config.roles;
        let acceptors: Vec<NodeId> = nodes(roles.acceptors()).collect();
        let mut lanes = Lanes::new(self.order(moment));
        (lanes.sets_others_aside, lanes.messages) = (true, LaneMessages::Described);
        lanes.has_wide_cards = roles.shared;
        // A ballot has the colour of the value that its proposer was asked for, unless the colours
        // tell the phases apart.
        let requests = latest(moment.past.requests());
        let wish = |node: NodeId, time: Time| {
            let request = requests.iter().rfind(|it| it.node == node && it.asked <= time);
            request.filter(|_| self != Self::Phases).map_or(Value::Nothing, |it| it.args[0])
        };
        let learns_alone = |node| roles.proposes(node) && !roles.shared;
        let is_shown = |deed: &Deed| {
            let is_news = !matches!(deed.act, Act::Learns(_)) || learns_alone(deed.node);
            is_news && lanes.nodes.contains(&deed.node)
        };
        let shown: Vec<Deed> = deeds.0.iter().copied().filter(is_shown).collect();
        lanes.arrows = Arrows { moment, timeline: self, deeds, wish: &wish }.of(&shown);
        let style = match self {
            Self::Phases | Self::Requests => Style::Votes,
            Self::Duel => Style::Brief,
            Self::Numbers => Style::Promises,
        };
        let drawn = BallotLanes::new(lanes, style, &acceptors, &wish);
        let mut lanes = drawn.with(&shown, &moment.past.crashes());
        match self {
            Self::Phases => add_phases(moment, &mut lanes, &shown, choices.first()),
            Self::Duel => add_duel(moment, &mut lanes, deeds, choices),
            Self::Requests | Self::Numbers => lanes.bands = chosen_bands(choices),
        }
        lanes
    }

    /// The first proposer is at the top, so that no arrow of a duel crosses another proposer.
    fn order(self, moment: &Moment<'_>) -> Vec<NodeId> {
        let roles = moment.config.roles;
        if roles.shared {
            return nodes(roles.acceptors()).collect();
        }
        let all = roles.acceptors();
        let acceptors = if self == Self::Duel { all.start..all.start + 1 } else { all };
        let rivals = if self == Self::Phases { 0..0 } else { 1..roles.proposers };
        [0..1, acceptors, rivals].into_iter().flat_map(nodes).collect()
    }
}

/// A band for each round trip, and the reply or the vote that completes a quorum.
fn add_phases(moment: &Moment<'_>, lanes: &mut Lanes, deeds: &[Deed], choice: Option<&Choice>) {
    let (config, mut beginnings) = (moment.config, Vec::new());
    let count = |id, count: u32| {
        Phrase::new(id).with("count", count).with("acceptors", config.roles.acceptors)
    };
    for deed in deeds {
        if deed.act == Act::Starts {
            beginnings.push((deed.time, Phrase::new("phase-1"), Tint::Quiet));
        } else if let Act::Proposes(value) = deed.act {
            beginnings.push((deed.time, Phrase::new("phase-2"), Tint::Of(value)));
            let words = count("enough-promises", config.phase1_quorum.enough);
            lanes.events.push(LaneEvent::new(deed.node, deed.time, Some(words), Tint::Plain));
        }
    }
    let enough = config.phase2_quorum.enough;
    if let Some(choice) = choice
        && let Some(last) = choice.acceptors.get(enough as usize - 1)
    {
        let words = count("enough-votes", enough).with("value", choice.value);
        lanes.events.push(LaneEvent::new(*last, choice.time, Some(words), Tint::Good));
    }
    lanes.events.sort_by_key(|event| event.time);
    let end = deeds.iter().find(|deed| matches!(deed.act, Act::Learns(_)));
    lanes.bands = stages(beginnings, end.map(|deed| deed.time));
}

/// Equal times have equal widths, since a duel is a matter of rhythm.
fn add_duel(moment: &Moment<'_>, lanes: &mut Lanes, deeds: &Deeds, choices: &[Choice]) {
    let config = moment.config;
    let starts = deeds.0.iter().filter(|deed| deed.act == Act::Starts);
    let first = starts.clone().next().map_or(moment.now, |deed| deed.time);
    let longest = config.retry.0 * if config.backoff > Span::ZERO { 7 } else { 8 } / 4;
    lanes.window = Some(Span(moment.now.since(first).0.clamp(config.retry.0, longest)));
    add_heartbeats(moment, lanes, &deeds.0, choices.first().map(|choice| choice.time));
    lanes.bands.extend(chosen_bands(choices));
    if config.backoff > Span::ZERO {
        add_waits(moment, lanes);
    } else if config.leader_timeout.is_none() {
        let title = Phrase::new("score").with("ballots", starts.count() as u64);
        lanes.title = Some(title.with("chosen", choices.len() as u64));
    }
}

/// Bands that say whether a proposer hears the leader. Of the heartbeats only those have arrows
/// that are sent before the first ballot, are on their way to a rival, or make one give way.
fn add_heartbeats(moment: &Moment<'_>, lanes: &mut Lanes, deeds: &[Deed], chosen: Option<Time>) {
    let Some(timeout) = moment.config.leader_timeout else { return };
    let (leader, words) = (NodeId(0), Some(Phrase::new("heartbeat")));
    let first = deeds.first().map_or(moment.now, |deed| deed.time);
    let period = heartbeat_period(timeout).0;
    let early = (0..=first.0.saturating_sub(1) / period).rev().take(EARLY_HEARTBEATS_MAX);
    let sent = |count| LaneArrow::sent(leader, Time(count * period), words.clone(), Tint::Plain);
    lanes.arrows.extend(early.map(|count| sent(count).stressed()));
    let (mut beginnings, mut rival) = (Vec::new(), None);
    for deed in deeds.iter().filter(|deed| deed.node != leader) {
        if deed.act == Act::Starts && rival.is_none() {
            rival = Some(deed.node);
            beginnings.push((deed.time, Phrase::new("hears-no-leader"), Tint::Quiet));
        } else if deed.act == Act::Defers && rival == Some(deed.node) {
            rival = None;
            beginnings.push((deed.time, Phrase::new("hears-leader"), Tint::Good));
            let heard = LaneArrow::received(deed.node, deed.time, words.clone(), Tint::Plain);
            lanes.arrows.push(heard.with_peer(leader).stressed());
        }
    }
    // Until its first ballot, a proposer that has heard nothing at all counts the silence.
    for node in nodes(1..moment.config.roles.proposers) {
        let until = deeds.iter().find(|deed| deed.node == node).map(|deed| deed.time);
        let mut heard = moment.past.arrivals(node).into_iter().filter(|it| it.from == leader);
        if heard.next().is_none_or(|it| until.is_some_and(|until| until < it.time)) {
            let cell = Cell::new(Phrase::new("silence"), Tint::Warning, false);
            let mut bar = Bar::new(node, Time::ZERO, cell);
            bar.until = until;
            lanes.bars.insert(0, bar);
        }
    }
    let on_its_way = |rival| LaneArrow::in_flight(leader, rival, words, Tint::Plain);
    lanes.arrows.extend(rival.map(on_its_way));
    lanes.bands.extend(stages(beginnings, chosen));
}

/// The random part of the time after which a proposer gave a ballot up, as the end of its bar.
fn add_waits(moment: &Moment<'_>, lanes: &mut Lanes) {
    let notes = latest(moment.past.notes(&[note::LACKS_PROMISES, note::LACKS_ACCEPTANCES]));
    for (time, node, told) in notes {
        let Value::Span(waited) = told.args[0] else { continue };
        let extra = Span(waited.0.saturating_sub(moment.config.retry.0));
        let from = Time(time.0.saturating_sub(extra.0));
        let is_last = |bar: &&mut Bar| bar.node == node && bar.until == Some(time);
        let last = lanes.bars.iter_mut().find(is_last);
        let Some(last) = last.filter(|bar| bar.from < from && extra >= WAIT_MIN) else { continue };
        last.until = Some(from);
        let words = Phrase::new("waited").with("time", Span::millis((extra.0 + 500) / 1_000));
        let mut bar = Bar::new(node, from, Cell::new(words, Tint::Plain, false));
        bar.until = Some(time);
        lanes.bars.push(bar);
    }
    lanes.bars.sort_by_key(|bar| bar.from);
}
