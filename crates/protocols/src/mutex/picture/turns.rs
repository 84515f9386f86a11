//! Lanes that show who waits and who is in the critical section.

use super::super::config::Algorithm;
use super::super::protocol_info::{INFO, note};
use super::super::{Config, Mutex};
use super::tint;
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{Time, Value};

/// How many passes of the token to each node may be in sight.
const PASSES_MAX: usize = 20;
/// How many copies of the token are described: the latest.
const COPIES_MAX: usize = 8;

pub(super) fn lanes(moment: &Illustrated<'_, Mutex>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
    for told in latest(moment.past.notes(&kinds)) {
        add_note(&mut lanes, moment.config, told);
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes.bands = overlaps(&lanes.bars, "two-inside");
    describe_copies(&mut lanes, moment);
    if moment.config.algorithm == Algorithm::Coordinator {
        lanes.filled_width = 52;
        lanes.bands.extend(turns(&lanes.bars, &lanes.bands));
    } else {
        lanes.filled_width = 44;
    }
    if matches!(moment.focus, "pair" | "neighbours") {
        let middle = moment.members.len() / 2;
        let pair = [if moment.focus == "pair" { 0 } else { middle.saturating_sub(1) }, middle];
        lanes.nodes.retain(|node| pair.contains(&node.index()));
        lanes.events.retain(|event| pair.contains(&event.node.index()));
        lanes.bars.retain(|bar| pair.contains(&bar.node.index()));
        lanes.sets_others_aside = true;
    }
    lanes
}

/// A copy of the token that has arrived says its number, or is quiet if it was ignored.
fn describe_copies(lanes: &mut Lanes, moment: &Illustrated<'_, Mutex>) {
    let copies = lanes.arrows.iter_mut().filter(|arrow| arrow.tint == Tint::Warning);
    for copy in copies.rev().take(COPIES_MAX) {
        let to = moment.config.successor(copy.node);
        let arrivals = arrived(moment.past, &INFO, to, "token");
        let in_time = copy.time..Time(copy.time.0.saturating_add(moment.config.retry.0));
        let Some(arrival) = arrivals.iter().find(|it| in_time.contains(&it.time)) else { continue };
        let is_there = |it: &&LaneEvent| (it.node, it.time) == (to, arrival.time);
        let (words, tint) = match lanes.events.iter().find(is_there) {
            Some(event) if event.tint == Tint::Plain => (None, Tint::Quiet),
            _ => {
                let token = number(&moment.past.carried(to, arrival.time), "token");
                (Some(Phrase::new("token-again").with("number", token)), Tint::Warning)
            }
        };
        (copy.words, copy.tint) = (words, tint);
    }
}

/// The ring has the words of the token, and so its past arrows have none unless they are copies.
pub(super) fn beside_ring(moment: &Illustrated<'_, Mutex>) -> Lanes {
    let mut lanes = lanes(moment);
    let mut silent = Vec::new();
    for member in moment.members {
        let passes = latest(moment.past.arrivals(member.id)).into_iter().rev().take(PASSES_MAX);
        silent.extend(passes.map(|it| LaneArrow::received(member.id, it.time, None, Tint::Plain)));
    }
    silent.extend(lanes.arrows.drain(..).filter(|arrow| arrow.tint == Tint::Warning));
    (lanes.arrows, lanes.title) = (silent, Some(Phrase::new("way-of-token")));
    lanes
}

/// A band for each stay that has had the critical section to itself.
fn turns(bars: &[Bar], overlaps: &[Band]) -> Vec<Band> {
    let is_before = |until: Option<Time>, from| until.is_some_and(|until| until <= from);
    let is_alone = |bar: &&Bar| {
        overlaps.iter().all(|it| is_before(it.until, bar.from) || is_before(bar.until, it.from))
    };
    let band = |bar: &Bar| {
        let words = Phrase::new("turn").with("node", bar.node);
        let mut band = Band::new(bar.from, words, bar.cell.tint);
        band.until = bar.until;
        band
    };
    bars.iter().filter(|bar| bar.cell.filled).filter(is_alone).map(band).collect()
}

fn add_note(lanes: &mut Lanes, config: &Config, (time, node, told): PastNote) {
    let first = told.args[0];
    let other = if let Value::Node(other) = first { other } else { node };
    let Lanes { bars, events, arrows, .. } = lanes;
    let sent = |id, of| LaneArrow::sent(node, time, Some(Phrase::new(id)), tint(of));
    let mut event = |id, colour| {
        events.push(LaneEvent::new(node, time, Some(Phrase::new(id).with("of", first)), colour));
    };
    match told.kind {
        note::ASKS | note::WAITS_FOR_TOKEN | note::REQUESTS => {
            switch(bars, node, time, Some(Cell::new(Phrase::new("waits"), Tint::Quiet, false)));
            arrows.push(sent("sent-request", node));
            if told.kind == note::REQUESTS {
                let mut asks = LaneEvent::new(node, time, None, tint(node));
                let words = Phrase::new("timestamp").with("of", first);
                asks.stamp.push(Cell::new(words, tint(node), true));
                events.push(asks);
            }
        }
        note::ENTERS => {
            switch(bars, node, time, Some(Cell::new(Phrase::new("inside"), tint(node), true)));
        }
        note::LEAVES => {
            switch(bars, node, time, None);
            arrows.extend(match config.algorithm {
                Algorithm::TokenRing => None,
                Algorithm::RicartAgrawala => Some(sent("delayed-reply", node)),
                Algorithm::Coordinator | Algorithm::Lamport | Algorithm::Maekawa => {
                    Some(sent("sent-release", node))
                }
            });
        }
        note::ASKS_AGAIN => arrows.push(sent("asks-again", node).stressed()),
        note::GRANTS => arrows.push(sent("sent-grant", other).with_peer(other)),
        note::DELAYS_REPLY => arrows.push(LaneArrow::received(node, time, None, tint(other))),
        note::PASSES_AGAIN => {
            arrows.push(LaneArrow::sent(node, time, Some(Phrase::new("copy")), Tint::Warning));
        }
        note::TAKES_BACK => event("takes-back", Tint::Warning),
        note::FORGETS_CLOCK => event("forgets", Tint::Warning),
        note::IGNORES_OLD_TOKEN => event("ignores", Tint::Plain),
        note::ACCEPTS_OLD_TOKEN => event("accepts", Tint::Warning),
        _ => {}
    }
}
