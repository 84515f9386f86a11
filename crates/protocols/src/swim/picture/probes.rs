//! The messages of single probes, as in figure 1 of the paper. No member remembers them, so they
//! are pieced together from notes and arrivals.

use super::super::protocol_info::{INFO, note};
use super::super::{Node, Swim};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Bar, Card, Cell, Illustrated, LaneArrow, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, Span, Time, Value};

pub(super) const PINGS: [u8; 2] = [INFO.message_kind("ping"), INFO.message_kind("ping-news")];
pub(super) const ACKS: [u8; 2] = [INFO.message_kind("ack"), INFO.message_kind("ack-news")];
const PING_REQ: u8 = INFO.message_kind("ping-req");
/// How many of the latest probes without an ack are drawn.
const FAILED_MAX: usize = 8;

/// A probe whose ack has not come in time.
struct Failed {
    prober: NodeId,
    target: NodeId,
    sent: Time,
    /// How long it may take. Lifeguard makes that longer for a member that doubts itself.
    period: Span,
    /// When others were asked for help.
    asked: Option<Time>,
}

/// Adds the probes that have begun a doubt, or else one that went well. Where all members have
/// lanes, the first doubt about a member stands for the later ones.
pub(super) fn draw(
    moment: &Illustrated<'_, Swim>,
    notes: &[PastNote],
    arrivals: &[Vec<Arrival>],
    pair: Option<[NodeId; 2]>,
    lanes: &mut Lanes,
) {
    let mut failed = failed(moment, notes);
    failed.retain(|probe| pair.is_none_or(|it| it == [probe.prober, probe.target]));
    let example = lanes.nodes.iter().filter(|_| failed.is_empty()).find_map(|member| {
        let is_it = |it: &&Arrival| ACKS.contains(&it.kind) && lanes.nodes.contains(&it.from);
        let ack = arrivals[member.index()].iter().find(is_it)?;
        Some((*member, ack.asked?, ack))
    });
    if let Some((member, sent, ack)) = example {
        lanes.arrows.push(sending(member, sent, "ping", Tint::Hue(1)).with_peer(ack.from));
        let words = Some(Phrase::new("ack"));
        lanes.arrows.push(LaneArrow::received(member, ack.time, words, Tint::Good));
    }
    let mut was_missed = alloc::vec![false; arrivals.len()];
    failed.retain(|probe| match pair.is_some() {
        true => {
            [probe.prober, probe.target].iter().all(|it| lanes.nodes.contains(it))
                && !is_doubted(notes, probe)
        }
        false => !core::mem::replace(&mut was_missed[probe.target.index()], true),
    });
    for probe in &failed[failed.len().saturating_sub(FAILED_MAX)..] {
        // In the picture of a pair, the help of others would hide what passes between the two.
        let asked = probe.asked.filter(|_| pair.is_none());
        draw_messages(&Failed { asked, ..*probe }, arrivals, &mut lanes.arrows);
        lanes.bars.push(waiting(moment, notes, probe).timed());
    }
}

/// Discs that say who waits in vain for an ack, and who has just had one through a helper.
pub(super) fn discs(moment: &Illustrated<'_, Swim>) -> Vec<Card> {
    let helped = moment.past.notes(&[note::REACHED_THROUGH]);
    let disc = |(member, node, _): (&NodeSpec, Option<&Node>, _)| {
        let mut card = Card::default();
        let is_recent = |it: &PastNote| moment.now.since(it.0).0 < moment.config.period.0 / 2;
        let was_helped =
            helped.iter().rev().take_while(|it| is_recent(it)).any(|it| it.1 == member.id);
        let (status, tint) = match node {
            None => return card,
            Some(node) if !node.suspicions.is_empty() => ("role-suspicious", Tint::Warning),
            Some(_) if was_helped => ("was-helped", Tint::Good),
            Some(node) if node.probe.as_ref().is_some_and(|it| it.asked.is_some()) => {
                ("asks-helpers", Tint::Hue(2))
            }
            Some(_) => ("runs", Tint::Plain),
        };
        (card.status, card.tint) = (Some(Phrase::new(status)), Some(tint));
        card.is_filled = tint != Tint::Plain;
        card
    };
    moment.nodes().map(disc).collect()
}

fn sending(member: NodeId, time: Time, words: &'static str, tint: Tint) -> LaneArrow {
    LaneArrow::sent(member, time, Some(Phrase::new(words)), tint)
}

fn failed(moment: &Illustrated<'_, Swim>, notes: &[PastNote]) -> Vec<Failed> {
    let (config, mut all) = (moment.config, Vec::new());
    let mut factors = alloc::vec![1; moment.members.len()];
    for &(time, prober, told) in notes {
        let scaled = |span: Span| Span(span.0 * factors[prober.index()]);
        let before = |span: Span| Time(time.0.saturating_sub(scaled(span).0));
        let period = scaled(config.period);
        match (told.kind, told.args[0]) {
            (note::ASKS_OTHERS, Value::Node(target)) => {
                let sent = before(config.ping_timeout);
                all.push(Failed { prober, target, sent, period, asked: Some(time) });
            }
            (note::SUSPECTS, Value::Node(target)) if config.sabotage.no_indirect => {
                all.push(Failed {
                    prober,
                    target,
                    sent: before(config.period),
                    period,
                    asked: None,
                });
            }
            (note::HEALTH_WORSENS | note::HEALTH_IMPROVES, Value::Number(times)) => {
                factors[prober.index()] = times;
            }
            _ => {}
        }
    }
    // A probe that has waited for most of its timeout is drawn already.
    for (member, node, _) in moment.nodes() {
        let Some((node, probe)) = node.and_then(|it| Some((it, it.probe.as_ref()?))) else {
            continue;
        };
        let waited = moment.clocks[member.id.index()].since(node.period_started_at);
        // A member that stands still has not seen its timeout, nor the ack that may have come.
        let timeout = config.ping_timeout.0 * u64::from(node.health_multiplier + 1);
        let is_awake = waited.0 <= timeout || config.sabotage.no_indirect;
        if probe.asked.is_none() && is_awake && waited.0 > timeout / 4 * 3 {
            let sent = Time(moment.now.0.saturating_sub(waited.0));
            let period = Span(config.period.0 * u64::from(node.health_multiplier + 1));
            all.push(Failed { prober: member.id, target: probe.target, sent, period, asked: None });
        }
    }
    all
}

/// Whether the target was suspected or faulty when the probe began, with no refutation since.
fn is_doubted(notes: &[PastNote], probe: &Failed) -> bool {
    let mut earlier = notes.iter().rev().filter(|(time, ..)| *time <= probe.sent);
    let verdict = |(_, member, told): &PastNote| match told.kind {
        note::REFUTES | note::LEARNS_OWN_CONFIRM if *member == probe.target => Some(false),
        _ if told.args[0] != probe.target.into() => None,
        note::SUSPECTS | note::CONFIRMS_AT_ONCE => Some(true),
        note::LEARNS_MEMBER => Some(false),
        _ => None,
    };
    earlier.find_map(verdict).unwrap_or(false)
}

fn draw_messages(probe: &Failed, arrivals: &[Vec<Arrival>], arrows: &mut Vec<LaneArrow>) {
    let Failed { prober, target, sent, period, asked } = *probe;
    // The first message of one of these kinds from one member to another, within a period.
    let next = |from: NodeId, to: NodeId, kinds: &[u8], since: Time| {
        let is_it = |it: &&Arrival| it.from == from && it.time >= since && kinds.contains(&it.kind);
        let time = arrivals[to.index()].iter().find(is_it)?.time;
        (time.since(since) < period).then_some(time)
    };
    let mut pings = Vec::from([(prober, sent)]);
    if let Some(asked) = asked {
        let words = Phrase::new("ping-req").with("target", target);
        arrows.push(LaneArrow::sent(prober, asked, Some(words), Tint::Hue(2)));
        let helpers = (0..).map(NodeId).take(arrivals.len());
        pings.extend(helpers.filter_map(|it| Some((it, next(prober, it, &[PING_REQ], asked)?))));
    }
    for (member, time) in pings {
        arrows.push(sending(member, time, "ping", Tint::Hue(1)).with_peer(target));
        let Some(answered) = next(member, target, &PINGS, time) else { continue };
        arrows.push(sending(target, answered, "ack", Tint::Good).with_peer(member));
        if let Some(relayed) = next(target, member, &ACKS, answered).filter(|_| member != prober) {
            arrows.push(sending(member, relayed, "ack", Tint::Good).with_peer(prober));
        }
    }
}

/// The time from the ping to an ack by way of another member, or to the end of the period.
fn waiting(moment: &Illustrated<'_, Swim>, notes: &[PastNote], probe: &Failed) -> Bar {
    let ends = |(time, member, told): &&PastNote| {
        matches!(told.kind, note::REACHED_THROUGH | note::SUSPECTS | note::CONFIRMS_AT_ONCE)
            && (*member, told.args[0]) == (probe.prober, probe.target.into())
            && *time > probe.sent
    };
    let period_end = Some(probe.sent + probe.period).filter(|end| *end <= moment.now);
    let words = Phrase::new("waits");
    let mut bar = Bar::new(probe.prober, probe.sent, Cell::new(words, Tint::Hue(1), false));
    bar.until = notes.iter().find(ends).map(|it| it.0).into_iter().chain(period_end).min();
    bar
}
