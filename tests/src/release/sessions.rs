//! What a session shows when it has opened a link, and links to moments of the library.

use crate::event_digests::Checksum;
use crate::records::{Observed, Topic, text};
use crate::scenarios::{all, end_of, is_large_swarm};
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, EventRow, Input, Scenario, choices, link, protocols};
use faultline_session::{Command, Session, describe, saved};
use serde_json::{Value, json};
use std::path::Path;

/// How many events a session plays in one call.
const BUDGET: u32 = 100_000;

pub(crate) const LIBRARY_LINKS: Topic = Topic { file: "library-links", inputs, observe };

pub(crate) fn opened(scenario: Scenario) -> Result<Session, Error> {
    let mut session = Session::open(scenario)?;
    while session.work(BUDGET) {}
    Ok(session)
}

pub(crate) fn execute(session: &mut Session, command: Command) -> Result<(), Error> {
    session.apply(command)?;
    while session.work(BUDGET) {}
    Ok(())
}

pub(crate) fn go_to(session: &mut Session, time: Time) -> Result<(), Error> {
    let command =
        if time <= session.timeline().end().time { Command::SeekTime } else { Command::RunTo };
    execute(session, command(time))
}

pub(crate) fn finish(swarm: &mut SwarmSession) {
    while swarm.pending() {
        swarm.work(BUDGET.into());
    }
}

/// The events up to the moment that is shown.
fn rows(session: &Session) -> Vec<EventRow> {
    let mut rows = Vec::new();
    loop {
        let done = u32::try_from(rows.len()).expect("events are counted so");
        let more = describe::events(session.timeline(), done..session.timeline().event_count());
        if more.is_empty() {
            return rows;
        }
        rows.extend(more);
    }
}

/// The moment that is shown, counted in steps, of which none is a note: their digest, and that of
/// the nodes and messages in the picture.
pub(crate) fn moment(session: &Session) -> Value {
    let (mut past, mut steps) = (Checksum::default(), 0_u32);
    let mut step_of_event = Vec::new();
    for row in rows(session) {
        steps += u32::from(row.begins_step);
        step_of_event.push(steps);
        if row.begins_step {
            past.number(row.time.0);
            past.number(row.node.map_or(u32::MAX, |node| node.0));
            past.number(row.cause.map_or(0, |cause| step_of_event[cause as usize]));
        }
    }
    let scene = describe::scene(session.timeline());
    let nodes = scene.nodes.iter().map(|node| json!([node.role.id, node.condition as u8]));
    let messages = scene
        .messages
        .iter()
        .map(|it| json!([it.kind.id, it.name.from, it.name.to, it.name.sent_us]));
    let picture = Value::Array(nodes.chain(messages).collect());
    json!({
        "time_us": session.timeline().moment().time, "steps": steps, "past": past.hex(),
        "picture": Checksum::of(&picture.to_string()),
    })
}

/// The slice of a swarm that a link opens at, with the role of every node.
pub(crate) fn slice(scenario: Scenario) -> Observed {
    let mut swarm = SwarmSession::open(scenario)?;
    finish(&mut swarm);
    let mut cells = Checksum::default();
    cells.bytes(&swarm.cells().collect::<Vec<u8>>());
    Ok(json!({ "run": { "slice": swarm.slice(), "nodes": swarm.count(), "cells": cells.hex() } }))
}

fn observe(_: &Path, given: &Value) -> Observed {
    let fragment = text(given, "link");
    let scenario = link::decode(fragment)?;
    if scenario.is_swarm() {
        return slice(scenario);
    }
    let session = opened(scenario)?;
    let warns = session.timeline().notice().is_some() || link::unknown_param(fragment).is_some();
    Ok(json!({ "run": moment(&session), "warns": warns }))
}

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let mut links = Vec::new();
    for (id, scenario) in all().into_iter().filter(|(_, scenario)| !is_large_swarm(scenario)) {
        let time = Time(end_of(&scenario).0 / 4 * 3);
        let link = match scenario.is_swarm() {
            true => link::library_link_at(&scenario.protocol, &scenario.library_id, time, None),
            false => link_between_events(scenario, time).expect("the library is sound"),
        };
        links.push((id, link));
    }
    for (about, knobs) in protocols() {
        let (id, size) = (about.id, (knobs[0].default + 1).min(knobs[0].max));
        links.push((format!("{id}/p"), format!("p={id}")));
        links.push((format!("{id}/t"), format!("p={id}&t=250000")));
        links.push((format!("{id}/none"), format!("p={id}&scene=none&seed=7&t=900000")));
        links.push((format!("{id}/n"), format!("p={id}&n={size}&seed=42&t=700000")));
    }
    links.extend(choice_links());
    links.extend(short_links().expect("the library is sound"));
    links.retain(|(_, link)| link::decode(link).is_ok());
    links.into_iter().map(|(name, link)| (name, json!({ "link": link }))).collect()
}

/// A link for each value of each choice, by its name.
fn choice_links() -> Vec<(String, String)> {
    let mut links = Vec::new();
    for (about, _) in protocols() {
        for (knob, values) in choices(about.id) {
            links.extend(values.iter().map(|value| {
                let link = format!("p={}&{knob}={value}&t=300000", about.id);
                (format!("{}/{knob}={value}", about.id), link)
            }));
        }
    }
    links
}

/// For the first scenario of each protocol, the short links that the page shares: one with `steps`
/// for a moment, and one that has only what differs from the library after a crash.
fn short_links() -> Result<Vec<(String, String)>, Error> {
    let mut links = Vec::new();
    for (about, _) in protocols() {
        let scenario = link::decode(&format!("p={}", about.id))?;
        let half = Time(end_of(&scenario).0 / 2);
        let mut session = opened(scenario)?;
        let shortest = |session: &Session| {
            link::decode(&saved::fragment(session.timeline())).map(|it| link::shortest(&it))
        };
        execute(&mut session, Command::RunTo(half))?;
        execute(&mut session, Command::StepBack)?;
        links.push((format!("{}/short-moment", about.id), shortest(&session)?));
        execute(&mut session, Command::Intervene(Input::Crash { node: NodeId(0) }))?;
        execute(&mut session, Command::RunTo(Time(half.0 + 100_000)))?;
        links.push((format!("{}/short-crash", about.id), shortest(&session)?));
    }
    Ok(links)
}

/// A link with `e`, as late as possible before `time`: between two steps at the same time if there
/// are such after the start, so that a wrong count shows.
fn link_between_events(scenario: Scenario, time: Time) -> Result<String, Error> {
    let (protocol, id) = (scenario.protocol.clone(), scenario.library_id.clone());
    let mut session = opened(scenario)?;
    execute(&mut session, Command::RunTo(time))?;
    let steps: Vec<EventRow> = rows(&session).into_iter().filter(|row| row.begins_step).collect();
    let tie = steps.windows(2).rfind(|pair| pair[0].time == pair[1].time && pair[0].time.0 > 0);
    let step = tie.map_or(&steps[steps.len().saturating_sub(2)], |pair| &pair[0]);
    Ok(link::library_link_at(&protocol, &id, step.moment.time, Some(step.moment.events)))
}
