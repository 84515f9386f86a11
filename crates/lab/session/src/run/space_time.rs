//! A part of a run as lines and arrows: what the space-time view and the lanes of a picture show.

use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{NodeId, ProtocolInfo, Time};
use faultline_picture::Scene;
use faultline_picture::{Arrow, ArrowEnd, EventMark, NodeSegment, SpaceTime};
use faultline_scenario::base::panels_and_rows::drawn_as;
use faultline_sim::{Condition, EventKind, Input, Log, NO_EVENT, Reception, Record, World};

/// The share of its way at which a message waits on an ordered channel.
const WAITING_AT: f32 = 0.9;

/// The run from a time up to the moment of a scene.
pub fn since(
    about: &'static ProtocolInfo,
    play: &ScenarioRun,
    scene: &Scene,
    from: Time,
) -> SpaceTime {
    let log = play.run.log();
    let first = from.0.checked_sub(1).map_or(0, |before| log.count_until(Time(before)));
    let records = (first..scene.moment.events).zip(log.iter_from(first));
    let records: Vec<(u32, &Record)> = records.collect();
    SpaceTime {
        lines: lines(play, scene, from, &records),
        arrows: arrows(about, log, scene, &records),
        partitions: partitions(play, scene, from, &records),
        marks: records.iter().filter_map(|(event, it)| mark(about, play, *event, it)).collect(),
    }
}

/// The nodes that an event may stop or start, and what each was before.
fn changes(play: &ScenarioRun, event: u32, record: &Record) -> Vec<(NodeId, Condition)> {
    let was = |condition| record.node_id().map(|node| (node, condition)).into_iter().collect();
    let input = match record.kind() {
        EventKind::Boot => return was(Condition::Down),
        EventKind::Note if record.is_halt() => return was(Condition::Up),
        EventKind::Input => play.run.inputs().get(record.other as usize),
        _ => None,
    };
    let Some(scheduled) = input else { return Vec::new() };
    match scheduled.input {
        Input::Crash { .. } | Input::Pause { .. } => was(Condition::Up),
        Input::Resume { .. } => was(Condition::Paused),
        Input::Damage { .. } if play.has_restarted_node(event) => was(Condition::Up),
        // The log does not say which nodes it has hit.
        Input::CrashSome { .. } => {
            let conditions = |world: &World| {
                world.members().iter().map(|it| (it.id, world.condition(it.id))).collect()
            };
            play.run.with_world_at(event, u32::MAX, conditions).unwrap_or_default()
        }
        Input::Restart { .. }
        | Input::LoseDisk { .. }
        | Input::Damage { .. }
        | Input::Clock { .. }
        | Input::Fire { .. }
        | Input::Request { .. }
        | Input::Members { .. }
        | Input::Cut { .. }
        | Input::Heal
        | Input::CutLink { .. }
        | Input::HealLink { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Disk { .. }
        | Input::Load { .. }
        | Input::Override(_)
        | Input::Bandwidth { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Deliver { .. }
        | Input::Delay { .. }
        | Input::Hold { .. }
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. }
        | Input::StepByStep => Vec::new(),
    }
}

fn lines(
    play: &ScenarioRun,
    scene: &Scene,
    from: Time,
    records: &[(u32, &Record)],
) -> Vec<NodeSegment> {
    let mut lines = Vec::new();
    // From the end: what a node is now is known.
    let mut now: Vec<(Time, Condition)> =
        scene.nodes.iter().map(|node| (scene.moment.time, node.condition)).collect();
    let mut add = |node: NodeId, from: Time, (until, condition): (Time, Condition)| {
        if condition != Condition::Down && from < until {
            lines.push(NodeSegment { node, from, until, paused: condition == Condition::Paused });
        }
    };
    for (event, record) in records.iter().rev() {
        for (node, before) in changes(play, *event, record) {
            if let Some(state) = now.get_mut(node.index()).filter(|state| state.1 != before) {
                add(node, record.time, *state);
                *state = (record.time, before);
            }
        }
    }
    for (node, state) in (0..).map(NodeId).zip(now) {
        add(node, from, state);
    }
    lines
}

/// The times in which there were several sides, also from the end.
fn partitions(
    play: &ScenarioRun,
    scene: &Scene,
    from: Time,
    records: &[(u32, &Record)],
) -> Vec<(Time, Time)> {
    let mut partitions = Vec::new();
    let mut until = (scene.sides.len() > 1).then_some(scene.moment.time);
    for (_, record) in records.iter().rev().filter(|(_, it)| it.kind() == EventKind::Input) {
        match play.input(record.other) {
            Some(faultline_scenario::Input::Cut { .. }) => {
                partitions.extend(until.map(|until| (record.time, until)));
                // Before it the network may have been cut in another way.
                until = Some(record.time);
            }
            Some(faultline_scenario::Input::Heal) => until = Some(record.time),
            _ => {}
        }
    }
    let begins_cut = |until: Time| is_cut_at(play, from).then_some((from, until));
    partitions.extend(until.and_then(begins_cut));
    partitions
}

/// Whether the last cut before a time was not healed by then.
fn is_cut_at(play: &ScenarioRun, time: Time) -> bool {
    let before = play.run.inputs().iter().take_while(|input| input.at < time);
    let cuts = before.filter_map(|it| match it.input {
        faultline_sim::Input::Cut { .. } => Some(true),
        faultline_sim::Input::Heal => Some(false),
        _ => None,
    });
    cuts.last().unwrap_or(false)
}

fn arrows(
    about: &'static ProtocolInfo,
    log: &Log,
    scene: &Scene,
    records: &[(u32, &Record)],
) -> Vec<Arrow> {
    let progress = |sent: &Record| {
        let mut messages = scene.messages.iter();
        let same = messages.find(|message| {
            (message.name.from.0, message.name.to.0, message.name.sent_us)
                == (sent.node, sent.other, sent.time)
        });
        same.map_or(1.0, |message| message.progress)
    };
    let arrow = |event: u32, sent: &Record, end: ArrowEnd| Arrow {
        event,
        from: NodeId(sent.node),
        to: NodeId(sent.other),
        sent: sent.time,
        end,
        kind: &about.messages[usize::from(sent.subkind())],
    };
    let mut earlier = Vec::new();
    let mut arrows: Vec<Arrow> = Vec::new();
    for (event, record) in records {
        let end = match record.kind() {
            EventKind::Send | EventKind::Duplicate => {
                arrows.push(arrow(*event, record, ArrowEnd::UnderWay(progress(record))));
                continue;
            }
            EventKind::Deliver => {
                let time = |event| log.get(event).unwrap_or(record).time;
                match log.reception(*event, scene.moment.events) {
                    Reception::Received(event) => ArrowEnd::Arrived(time(event)),
                    Reception::Waiting => ArrowEnd::UnderWay(waiting_at(scene, record)),
                    Reception::Discarded(event) => ArrowEnd::Lost(time(event), WAITING_AT),
                }
            }
            EventKind::Lost => ArrowEnd::Lost(record.time, f32::from(record.progress()) / 255.0),
            _ => continue,
        };
        if record.cause == NO_EVENT {
            continue;
        }
        match arrows.binary_search_by_key(&record.cause, |arrow| arrow.event) {
            Ok(place) => arrows[place].end = end,
            // It was sent before the part that is shown.
            Err(_) => {
                earlier.extend(log.get(record.cause).map(|sent| arrow(record.cause, sent, end)));
            }
        }
    }
    earlier.append(&mut arrows);
    earlier
}

/// The share of its way at which a delivered message waits: behind those in flight on its link.
fn waiting_at(scene: &Scene, delivery: &Record) -> f32 {
    let way = (NodeId(delivery.other), NodeId(delivery.node));
    let ahead = scene
        .messages
        .iter()
        .filter(|it| (it.name.from, it.name.to) == way && it.name.sent_us < delivery.time);
    WAITING_AT * ahead.map(|message| message.progress).fold(1.0, f32::min)
}

fn mark(
    about: &ProtocolInfo,
    play: &ScenarioRun,
    event: u32,
    record: &Record,
) -> Option<EventMark> {
    let kind = record.mark().map(|kind| drawn_as(about, kind));
    let starts_again = record.kind() == EventKind::Boot && record.time > Time::ZERO;
    let input = (record.kind() == EventKind::Input).then(|| play.input(record.other)).flatten();
    let is_crash = matches!(input, Some(faultline_scenario::Input::Crash { .. }));
    let node = record.node_id().filter(|_| kind.is_some() || starts_again)?;
    Some(EventMark { event, node, time: record.time, kind, is_crash })
}
