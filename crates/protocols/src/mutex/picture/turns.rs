//! Lanes that show who waits and who is in the critical section.

use super::super::config::{Algorithm, COORDINATOR};
use super::super::protocol_info::{INFO, note};
use super::super::{Config, Mutex};
use super::{names, requests, tint, token};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use crate::shared::declare::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How much of the time before the latest requests of a pair is shown.
const LEAD: Span = Span::millis(5);
/// How many nodes of a queue a bar names.
const NAMED_MAX: usize = 3;

pub(super) fn lanes(moment: &Illustrated<'_, Mutex>) -> Lanes {
    let config = moment.config;
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
    let notes = latest(moment.past.notes(&kinds));
    for told in &notes {
        add_note(&mut lanes, config, *told);
    }
    let crashes = latest(moment.past.crashes());
    end_at(&mut lanes.bars, &crashes);
    lanes.bands = overlaps(&lanes.bars, "two-inside");
    describe_long_waits(&mut lanes, moment);
    lanes.filled_width = 44;
    if matches!(moment.focus, "pair" | "neighbours") {
        let middle = moment.members.len() / 2;
        let pair = [if moment.focus == "pair" { 0 } else { middle.saturating_sub(1) }, middle];
        let is_central = |node| config.algorithm == Algorithm::Coordinator && node == COORDINATOR;
        let is_kept = |node: NodeId| pair.contains(&node.index()) || is_central(node);
        lanes.nodes.retain(|node| is_kept(*node));
        lanes.events.retain(|event| is_kept(event.node));
        lanes.bars.retain(|bar| is_kept(bar.node));
        lanes.sets_others_aside = true;
    }
    match config.algorithm {
        Algorithm::Coordinator => {
            lanes.bands.extend(turns(&lanes.bars, &lanes.bands));
            add_coordinator(&mut lanes, moment, &notes, &crashes);
            if moment.focus == "neighbours" && requests(moment).filter(|it| it.inside).count() < 2 {
                // A stay has a fixed length, so its end is known.
                let end = |it: &Bar| Some(it.from + config.stay).filter(|end| *end > moment.now);
                lanes
                    .bars
                    .iter_mut()
                    .filter(|it| it.cell.filled && it.until.is_none())
                    .for_each(|it| it.until = end(it));
            }
            // Between two others, fewer arrows have to cross a lane.
            let second = lanes.nodes.len().min(2).saturating_sub(1);
            lanes.nodes.swap(0, second);
        }
        Algorithm::TokenRing => {
            token::describe_copies(&mut lanes, moment);
            token::add_silences(&mut lanes, moment, &notes);
            if moment.focus == "timeline" {
                token::begin_at_long_stay(&mut lanes, &notes);
            }
        }
        Algorithm::RicartAgrawala if moment.focus == "pair" => compare(&mut lanes, moment, &notes),
        Algorithm::Lamport | Algorithm::RicartAgrawala | Algorithm::Maekawa => {}
    }
    lanes
}

/// A wait that is half way to a repeat says how long it is, and for whose reply.
fn describe_long_waits(lanes: &mut Lanes, moment: &Illustrated<'_, Mutex>) {
    let config = moment.config;
    for bar in lanes.bars.iter_mut().filter(|bar| !bar.cell.filled) {
        bar.is_timed = bar.until.unwrap_or(moment.now).since(bar.from).0 >= config.retry.0 / 2;
        if config.algorithm != Algorithm::RicartAgrawala {
            continue;
        }
        let mut own = requests(moment).filter(|it| it.at.node == bar.node);
        let last = match (bar.until, own.next().map(|own| own.missing(config)).as_deref()) {
            (None, Some(&[last])) => Some(last),
            (Some(until), _) if bar.is_timed => {
                let replies = arrived(moment.past, &INFO, bar.node, "reply");
                replies.iter().find(|it| it.time == until).map(|it| it.from)
            }
            _ => None,
        };
        if let Some(last) = last {
            bar.cell =
                Cell::new(Phrase::new("waits-for-one").with("of", last), Tint::Warning, false);
        }
    }
}

/// The latest requests of a pair with their timestamps, and each reply from inside with its reason.
fn compare(lanes: &mut Lanes, moment: &Illustrated<'_, Mutex>, notes: &[PastNote]) {
    let asked = |node, time| {
        let mut all = notes.iter().rev().filter(|it| it.2.kind == note::REQUESTS);
        all.find(|it| it.1 == node && it.0 <= time).map(|it| (it.0, it.2.args[0]))
    };
    for arrow in lanes.arrows.iter_mut().filter(|it| it.is_sent) {
        if let Some((_, clock)) = asked(arrow.node, arrow.time).filter(|it| it.0 == arrow.time) {
            (arrow.words, arrow.is_stressed) =
                (Some(Phrase::new("request-at").with("of", clock)), true);
        }
    }
    for bar in lanes.bars.iter_mut().filter(|bar| bar.cell.filled) {
        let Some((_, own)) = asked(bar.node, bar.from) else { continue };
        bar.cell.text = Phrase::new("inside-at").with("of", own);
        for request in latest(arrived(moment.past, &INFO, bar.node, "request")) {
            let (time, until) = (request.time, bar.until.unwrap_or(Time(u64::MAX)));
            if let (Some((_, Value::Number(other))), Value::Number(own)) =
                (asked(request.from, time), own)
                && (bar.from..until).contains(&time)
                && other < own
            {
                let words = Some(Phrase::new("lower").with("other", other).with("own", own));
                let place = lanes.events.partition_point(|it| it.time <= time);
                lanes.events.insert(place, LaneEvent::new(bar.node, time, words, Tint::Warning));
            }
        }
    }
    let first = lanes.nodes.iter().filter_map(|it| asked(*it, moment.now)).map(|it| it.0).min();
    lanes.since = first.map(|time| Time(time.0.saturating_sub(LEAD.0)));
}

/// A bar for each grant with the queue behind it.
fn add_coordinator(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Mutex>,
    notes: &[PastNote],
    crashes: &[(Time, NodeId)],
) {
    let (mut bars, mut queue, mut before) = (Vec::<Bar>::new(), Vec::new(), None);
    let releases = latest(arrived(moment.past, &INFO, COORDINATOR, "release"));
    for &(time, _, told) in notes.iter().filter(|it| it.1 == COORDINATOR) {
        let Value::Node(of) = told.args[0] else { continue };
        let last = before.replace((time, told));
        if last.is_some_and(|last| {
            crashes.iter().any(|it| it.1 == COORDINATOR && (last.0..time).contains(&it.0))
        }) {
            queue.clear();
        }
        queue.retain(|it| *it != of);
        match (told.kind, last) {
            (note::GRANTS, Some((_, last))) if last.kind == note::TAKES_BACK => {
                let words = Phrase::new("takes-back").with("of", last.args[0]);
                switch(&mut bars, COORDINATOR, time, Some(Cell::new(words, Tint::Warning, false)));
                continue;
            }
            (note::GRANTS, _) => {
                let cell = Cell::new(Phrase::new("granted").with("of", of), Tint::Plain, false);
                switch(&mut bars, COORDINATOR, time, Some(cell));
                let release = releases.iter().find(|it| it.from == of && it.time > time);
                bars.iter_mut().rev().take(1).for_each(|it| it.until = release.map(|it| it.time));
            }
            // With only two servers in sight, the bar of the one that waits shows the queue.
            (note::QUEUES, _) if moment.focus != "neighbours" => {
                queue.push(of);
                let is_old = |it: &&mut Bar| it.from < time;
                let lasts = |it: &&mut Bar| it.until.is_none_or(|until| until > time);
                if let Some(bar) = bars.last_mut().filter(is_old).filter(lasts) {
                    let mut next = bar.clone();
                    (bar.until, next.from) = (Some(time), time);
                    // Between requests that come close together there is no space for words.
                    if time.since(bar.from).0 <= moment.config.stay.0 / 10 {
                        bar.cell.text = Phrase::default();
                    }
                    bars.push(next);
                }
            }
            _ => continue,
        }
        let lasts = |it: &&mut Bar| it.until.is_none_or(|until| until > time);
        if let Some(bar) = bars.last_mut().filter(lasts).filter(|_| !queue.is_empty()) {
            let id = if queue.len() > NAMED_MAX { "long-queue" } else { "queue-of" };
            let named = names(queue.iter().copied().take(NAMED_MAX));
            bar.cell.text = Phrase::new(id).with_phrase("nodes", named);
        }
    }
    end_at(&mut bars, crashes);
    bars.retain(|it| it.cell.text != Phrase::default());
    lanes.bars.extend(bars);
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
        note::SKIPS_ACKNOWLEDGEMENTS => event("alone-in-queue", Tint::Warning),
        note::FORGETS_CLOCK => event("forgets", Tint::Warning),
        note::IGNORES_OLD_TOKEN => {
            let words = Some(Phrase::new("ignores").with("of", first));
            events.push(LaneEvent::new(node, time, words, Tint::Plain).refusal());
        }
        note::ACCEPTS_OLD_TOKEN => event("accepts", Tint::Warning),
        _ => {}
    }
}
