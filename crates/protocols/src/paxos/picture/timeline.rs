//! Ballots along the time, with the acceptors between the proposers.

use super::super::leader::heartbeat_period;
use super::super::protocol_info::note;
use super::Moment;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::{BallotLanes, chosen_bands, stages};
use crate::shared::consensus::ballot_picture::name;
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many heartbeats from before the first ballot have arrows.
const EARLY_HEARTBEATS_MAX: usize = 8;

/// A shorter random wait would be a bar without width.
const WAIT_MIN: Span = Span::millis(1);

/// How much a timeline shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timeline {
    /// Every message between proposers and acceptors.
    Phases,
    /// The requests, and the promises that report a value.
    Requests,
    /// The same for many ballots, as the first acceptor sees them.
    Duel,
    /// The proposals alone, and the numbers by which acceptors refuse them.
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
        lanes.sets_others_aside = true;
        lanes.messages = LaneMessages::Only(match self {
            Self::Phases => &[
                "prepare",
                "promise",
                "report",
                "prepare-refused",
                "accept",
                "accepted",
                "accept-refused",
            ],
            Self::Requests => &["prepare", "report", "accept"],
            Self::Duel => &["prepare", "accept"],
            Self::Numbers => &["accept"],
        });
        if self == Self::Phases {
            lanes.bands = phases(deeds, choices.first().map(|choice| choice.time));
        }
        lanes.bands.extend(chosen_bands(choices));
        // A ballot has the colour of the value that its proposer was asked for, unless the colours
        // tell the phases apart.
        let requests = latest(moment.past.requests());
        let tint_of = |node: NodeId, time: Time| {
            let request = requests.iter().rfind(|it| it.node == node && it.asked <= time);
            let request = request.filter(|_| self != Self::Phases);
            request.map_or(Tint::Plain, |it| Tint::Of(it.args[0]))
        };
        let is_shown = |deed: &Deed| {
            let is_news = !matches!(deed.act, Act::Learns(_)) || roles.proposes(deed.node);
            is_news && lanes.nodes.contains(&deed.node)
        };
        let shown: Vec<Deed> = deeds.0.iter().copied().filter(is_shown).collect();
        if self == Self::Duel {
            // Equal times have equal widths, since a duel is a matter of rhythm.
            let first = shown.first().map_or(moment.now, |deed| deed.time);
            let retry = moment.config.retry.0;
            lanes.window = Some(Span(moment.now.since(first).0.clamp(retry, retry * 9 / 4)));
            add_heartbeats(moment, &mut lanes, &shown, choices.first().map(|choice| choice.time));
        }
        if self == Self::Phases {
            lanes.arrows.extend(shown.iter().filter_map(|deed| reply(deed, &acceptors)));
        }
        let mut drawn = BallotLanes::new(lanes, &acceptors, &tint_of);
        drawn.is_brief = self == Self::Duel;
        let mut lanes = drawn.with(&shown, &moment.past.crashes());
        if self == Self::Duel && moment.config.backoff > Span::ZERO {
            add_waits(moment, &mut lanes);
        } else if self == Self::Numbers {
            lanes.events = refusals(moment);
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

/// Each refused proposal, with its ballot and the higher one that was promised.
fn refusals(moment: &Moment<'_>) -> Vec<LaneEvent> {
    let event = |(time, node, told): PastNote| {
        let words = Phrase::new("too-low").with("ballot", told.args[2]);
        LaneEvent::new(node, time, Some(words.with("promised", told.args[3])), Tint::Warning)
    };
    latest(moment.past.notes(&[note::REFUSES_ACCEPT])).into_iter().map(event).collect()
}

/// Like replies have their words once, at the last acceptor.
fn reply(deed: &Deed, acceptors: &[NodeId]) -> Option<LaneArrow> {
    let (id, tint) = if let Act::Accepts(value) = deed.act {
        ("reply-accepted", Tint::Of(value))
    } else if deed.act == Act::Promises(None) {
        ("reply-promise", Tint::Plain)
    } else {
        return None;
    };
    let words = (acceptors.last() == Some(&deed.node)).then(|| Phrase::new(id));
    Some(LaneArrow::sent(deed.node, deed.time, words, tint))
}

/// The two phases of each ballot, until a value is chosen.
fn phases(deeds: &Deeds, chosen: Option<Time>) -> Vec<Band> {
    let beginning = |deed: &Deed| {
        let first = (deed.act == Act::Starts).then_some(("phase-1", Tint::Quiet));
        let second = matches!(deed.act, Act::Proposes(_)).then_some(("phase-2", Tint::Hue(1)));
        first.or(second).map(|(id, tint)| (deed.time, Phrase::new(id), tint))
    };
    stages(deeds.0.iter().filter_map(beginning).collect(), chosen)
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
        let member = &moment.members[deed.node.index()];
        if deed.act == Act::Starts && rival.is_none() {
            rival = Some(deed.node);
            beginnings.push((deed.time, name("hears-no-leader", member), Tint::Warning));
        } else if deed.act == Act::Defers && rival == Some(deed.node) {
            rival = None;
            beginnings.push((deed.time, name("hears-leader", member), Tint::Quiet));
            let heard = LaneArrow::received(deed.node, deed.time, words.clone(), Tint::Plain);
            lanes.arrows.push(heard.with_peer(leader).stressed());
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
        let mut bar = Bar::new(node, from, Cell::new(words, Tint::Good, true));
        bar.until = Some(time);
        lanes.bars.push(bar);
    }
    lanes.bars.sort_by_key(|bar| bar.from);
}
