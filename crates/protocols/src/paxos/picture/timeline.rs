//! Ballots along the time, with the acceptors between the proposers.

use super::super::protocol_info::note;
use super::Moment;
use super::arrows::Arrows;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::{BallotLanes, Style, chosen_bands, stages};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneEvent, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// A shorter random wait would be a bar without width.
const WAIT_MIN: Span = Span::millis(1);

/// For how long after a value is learned its phases stay to scale.
const AFTERMATH: Span = Span::millis(10);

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
        let requests = latest(moment.past.requests());
        let wish = |node: NodeId, time: Time| {
            let request = requests.iter().rfind(|it| it.node == node && it.asked <= time);
            request.map_or(Value::Nothing, |it| it.args[0])
        };
        let learns_alone = |node| roles.proposes(node) && !roles.shared;
        let is_shown = |deed: &Deed| {
            let is_news = !matches!(deed.act, Act::Learns(_)) || learns_alone(deed.node);
            is_news && lanes.nodes.contains(&deed.node)
        };
        let shown: Vec<Deed> = deeds.0.iter().copied().filter(is_shown).collect();
        lanes.arrows = Arrows { moment, timeline: self, deeds }.of(&shown);
        let style = match self {
            Self::Phases => Style::Phases,
            Self::Numbers if roles.shared => Style::Phases,
            Self::Requests | Self::Numbers => Style::Votes,
            Self::Duel => Style::Brief,
        };
        let drawn = BallotLanes::new(lanes, style, &acceptors, &wish);
        let mut lanes = drawn.with(&shown, &moment.past.crashes());
        if self == Self::Duel || roles.shared {
            tint_ballots(&mut lanes, &shown, &wish);
        }
        if roles.shared {
            lanes.since = shown.first().map(|it| Time(it.time.0.saturating_sub(WAIT_MIN.0)));
        }
        // Between the roles of servers, there is space for the words of one refusal.
        let refusals = lanes.events.iter_mut().filter(|it| it.is_refusal && roles.shared);
        refusals.skip(1).for_each(|it| it.words = None);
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
        [0..1, acceptors, 1..roles.proposers].into_iter().flat_map(nodes).collect()
    }
}

/// Phase 1 in the colour that its proposer wants, so that an acceptor is seen to change sides.
fn tint_ballots(lanes: &mut Lanes, deeds: &[Deed], wish: &dyn Fn(NodeId, Time) -> Value) {
    for bar in lanes.bars.iter_mut().filter(|it| !it.cell.filled) {
        let begins = |it: &&Deed| {
            (it.node, it.time) == (bar.node, bar.from)
                && matches!(it.act, Act::Starts | Act::Promises(_))
        };
        let ballot = deeds.iter().rfind(begins).map(|it| it.ballot);
        let start = deeds.iter().rfind(|it| it.act == Act::Starts && Some(it.ballot) == ballot);
        if let Some(value) = start.map(|it| wish(it.node, it.time)) {
            bar.cell.tint = if value == Value::Nothing { Tint::Plain } else { Tint::Of(value) };
        }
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
            beginnings.push((deed.time, Phrase::new("phase-1"), Tint::Good));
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
    let requests = latest(moment.past.requests());
    // The round trips are drawn to scale and with words until the run has gone on.
    lanes.is_to_scale = end.is_none_or(|end| moment.now.since(end.time) <= AFTERMATH);
    if !lanes.is_to_scale {
        lanes.arrows.iter_mut().for_each(|it| it.words = None);
    }
    lanes.since = deeds.first().map(|deed| Time(deed.time.0.saturating_sub(WAIT_MIN.0)));
    for request in requests.iter().filter(|it| end.is_some_and(|end| it.asked > end.time)) {
        if let Some((time, _, value)) = request.answer {
            let words = Phrase::new("answers").with("wish", request.args[0]).with("value", value);
            lanes.events.push(LaneEvent::new(request.node, time, Some(words), Tint::Of(value)));
        }
    }
}

/// Equal times have equal widths, since a duel is a matter of rhythm.
fn add_duel(moment: &Moment<'_>, lanes: &mut Lanes, deeds: &Deeds, choices: &[Choice]) {
    let config = moment.config;
    let first = deeds.0.first().map_or(moment.now, |deed| deed.time);
    let has_waits = config.backoff > Span::ZERO;
    let longest = config.retry.0 * if has_waits { 9 } else { 16 } / 8;
    let window = moment.now.since(first).0.clamp(config.retry.0, longest);
    lanes.window = Some(Span(window));
    // A refusal whose proposal has left the picture is only a cross.
    let is_in_sight = |refusal: Time| {
        let is_it = |it: &&Deed| it.time == refusal && matches!(it.act, Act::Refuses(_));
        let ballot = deeds.0.iter().rfind(is_it).map(|it| it.ballot);
        let mut own = deeds.0.iter().rev().filter(|it| Some(it.ballot) == ballot);
        own.any(|it| matches!(it.act, Act::Proposes(_)) && it.time.0 + window >= moment.now.0)
    };
    let is_recent = |time: Time| time.0 + window >= moment.now.0;
    lanes.events.retain(|it| is_recent(it.time));
    for event in lanes.events.iter_mut().filter(|it| it.is_refusal && !is_in_sight(it.time)) {
        event.words = None;
    }
    lanes.bands = chosen_bands(choices);
    if has_waits {
        add_waits(moment, lanes);
    } else {
        lanes.title = Some(score(deeds, choices));
    }
}

/// How many ballots have begun and how many values are chosen, or the ballot that has succeeded.
pub(super) fn score(deeds: &Deeds, choices: &[Choice]) -> Phrase {
    if let [choice] = choices {
        return Phrase::new("won").with("ballot", choice.ballot).with("value", choice.value);
    }
    let ballots = deeds.0.iter().filter(|deed| deed.act == Act::Starts).count();
    Phrase::new("score").with("ballots", ballots as u64).with("chosen", choices.len() as u64)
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
        let mut bar = Bar::new(node, from, Cell::new(words, Tint::Good, true));
        bar.until = Some(time);
        lanes.bars.push(bar);
    }
    lanes.bars.sort_by_key(|bar| bar.from);
}
