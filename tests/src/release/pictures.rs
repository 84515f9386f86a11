//! What links say about pictures: the targets of their steps, their focus, and the places and names
//! of their nodes. The records have nodes, messages and values of the run, and no pixel or wording.

use crate::event_digests::Checksum;
use crate::picture_reading::{self, Found, Sent};
use crate::records::{Observed, Topic, at_least, is_recording, text};
use crate::scenarios::{WHOLE_LINKS, all};
use crate::sessions::{go_to, opened};
use faultline_kernel::{NodeId, Time};
use faultline_lab::Exporter;
use faultline_scenario::{Error, Scenario, link, protocols, words};
use faultline_session::{Session, describe, saved};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::OnceLock;

pub(crate) const TARGETS: Topic = Topic { file: "targets", inputs: stories, observe: targets };
pub(crate) const VIEWS: Topic = Topic { file: "views", inputs: view_inputs, observe: view };

/// The links in `scenarios.jsonl` of all releases, by their digests, so that none is stored twice.
fn whole_link(digest: &str) -> Option<&'static str> {
    static LINKS: OnceLock<BTreeMap<String, String>> = OnceLock::new();
    let links = LINKS.get_or_init(|| {
        let releases = crate::records::releases();
        let records = releases.iter().flat_map(|release| WHOLE_LINKS.records(release));
        let links = records.map(|record| text(&record.given, "link").to_owned());
        links.map(|link| (Checksum::of(&link), link)).collect()
    });
    links.get(digest).map(String::as_str)
}

fn stories(_: &Path) -> Vec<(String, Value)> {
    let stories = all().into_iter().filter(|(_, it)| !it.is_swarm() && !it.steps.is_empty());
    let input = |(id, story)| {
        let link = link::encode(&story);
        let digest = Checksum::of(&link);
        match whole_link(&digest) {
            Some(_) => (id, json!({ "link_digest": digest })),
            None => (id, json!({ "link": link })),
        }
    };
    stories.map(input).collect()
}

/// What each target finds, under the numbers of its step and of itself, both from 1.
fn targets(_: &Path, given: &Value) -> Observed {
    let link = given["link"].as_str().or_else(|| whole_link(text(given, "link_digest")));
    let story = link::decode(link.ok_or("scenarios.jsonl lacks the link")?)?;
    let sent = messages(&story, story.steps.last().ok_or("the steps are gone")?.at_us)?;
    let wording = is_recording().then(|| wording(&story.protocol));
    let target = |step: usize, place: usize| story.pointer(step)?.on.get(place);
    let mut found = Map::new();
    // A picture does not tell the targets of a step apart, so each is looked at alone.
    for place in 0.. {
        let steps = 0..story.steps.len();
        let targets: Vec<_> = steps.filter_map(|step| Some((step, target(step, place)?))).collect();
        if targets.is_empty() {
            break;
        }
        let mut session = opened(with_one_target(&story, place)?)?;
        session.tell_story();
        for (step, target) in targets {
            go_to(&mut session, story.steps[step].at_us)?;
            let seen = picture_reading::found(&session, target, &sent, is_recording());
            found.insert(format!("{}.{}", step + 1, place + 1), facts(seen, wording.as_deref()));
        }
    }
    let session = opened(story.clone())?;
    let nodes = || describe::scene(session.timeline()).nodes.into_iter().map(|node| node.id);
    let places: Vec<_> = nodes().map(|node| session.timeline().node_place(node)).collect();
    let names: Vec<_> = nodes().map(|node| story.staging.name(node)).collect();
    let staging = json!([places, names, story.staging.premise()]);
    Ok(json!({ "targets": found, "staging": Checksum::of(&staging.to_string()) }))
}

/// The same story, in which each step has only its target with this index, and no words for it.
fn with_one_target(story: &Scenario, place: usize) -> Result<Scenario, Error> {
    let mut written = serde_json::to_value(story).expect("a scenario is JSON");
    let steps = written["steps"].as_array_mut().into_iter().flatten();
    for step in steps.filter_map(Value::as_object_mut) {
        if let Some(target) = step.remove("point").unwrap_or_default()["on"].get(place) {
            step.insert("point".to_owned(), json!({ "on": [target] }));
        }
    }
    Scenario::from_value(&written)
}

fn messages(scenario: &Scenario, until: Time) -> Result<Vec<Sent>, Error> {
    let (mut exporter, mut sent) = (Exporter::begin(scenario)?, Vec::new());
    loop {
        let step = exporter.step(until)?;
        if step.is_empty() {
            return Ok(sent);
        }
        let events = exporter.events(step, false).into_iter();
        sent.extend(events.filter(|event| event.kind == "send").filter_map(|event| {
            Some(Sent {
                from: event.node?,
                to: NodeId::parse(event.fields.get("to")?.as_str()?)?,
                time: event.time_us,
                kind: event.fields.get("message")?.as_str()?.to_owned(),
                fields: event.fields.get("says")?.as_object().cloned().unwrap_or_default(),
            })
        }));
    }
}

/// The things must be the same under `on`. Of the other keys there may be more than were recorded:
/// `part`, `of n1` for an owner, a message, and `shows 3` for a value.
fn facts(found: Found, wording: Option<&str>) -> Value {
    let Found { things, is_part, owners, messages, texts } = found;
    let values = texts.iter().flat_map(|text| values(text, wording));
    let mut facts = at_least(
        (is_part.then(|| "part".to_owned()).into_iter())
            .chain(owners.iter().map(|owner| format!("of {owner}")))
            .chain(messages)
            .chain(values.map(|value| format!("shows {value}"))),
    );
    facts["on"] = Vec::from_iter(things).join(" ").into();
    facts
}

/// All that the pictures of a protocol can say, without the values that are put into it.
fn wording(protocol: &str) -> String {
    let prefix = format!("{protocol}-picture-");
    let ids = words::ids().filter(|id| id.starts_with(&prefix) || id.starts_with("picture-"));
    ids.map(words::plain).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

/// The numbers and the ids of nodes in a text. Given the wording, those are left out that belong to
/// it, as the number in “Phase 1” does.
fn values(text: &str, wording: Option<&str>) -> BTreeSet<String> {
    let words: Vec<&str> = text.split(' ').collect();
    let mut values = BTreeSet::new();
    for (place, word) in words.iter().enumerate() {
        let with_previous = words[place.saturating_sub(1)..=place].join(" ");
        let with_next = words[place..words.len().min(place + 2)].join(" ");
        let mut pairs = [with_previous, with_next].into_iter().filter(|pair| pair != word);
        if wording.is_some_and(|wording| pairs.any(|pair| wording.contains(&pair))) {
            continue;
        }
        let is_number = |part: &str| part.parse::<u64>().is_ok();
        let parts = word.split(|character: char| !character.is_alphanumeric());
        let parts = parts.filter(|part| is_number(part.strip_prefix('n').unwrap_or(part)));
        values.extend(parts.map(str::to_owned));
    }
    values
}

fn view_inputs(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = focus_inputs().expect("the library is sound");
    for protocol in ["raft", "echo"] {
        inputs.push((format!("{protocol}/places"), dragged(protocol).expect("it is sound")));
    }
    inputs.extend(documented_views().expect("the library is sound"));
    inputs
}

/// Every value of `focus` that the manual gives: each protocol's own, and the two that all have.
fn documented_views() -> Result<Vec<(String, Value)>, Error> {
    let mut inputs = Vec::new();
    for (about, _) in protocols() {
        let own = describe::views(opened(Scenario::plain(about.id, 1)?)?.timeline());
        let own = own.into_iter().map(|(id, _)| id).filter(|id| !id.is_empty());
        for focus in BTreeSet::from_iter(own.chain(["graph", "sequence"])) {
            let written = json!({
                "format": 1, "protocol": about.id, "version": about.version, "seed": 1,
                "focus": focus,
            });
            inputs.push((format!("{}/view-{focus}", about.id), json!({ "with_view": written })));
        }
    }
    Ok(inputs)
}

/// Each focus of each protocol, with the knobs of a story that has it. The last node is the
/// subject if only that brings it into the figure.
fn focus_inputs() -> Result<Vec<(String, Value)>, Error> {
    let (stories, mut inputs) = (all(), Vec::new());
    for (about, _) in protocols() {
        let plain = Scenario::plain(about.id, 1)?;
        for (focus, _) in describe::views(opened(plain.clone())?.timeline()).into_iter().skip(1) {
            let has_focus = |it: &&Scenario| it.protocol == about.id && it.staging.focus() == focus;
            let story = stories.iter().map(|(_, story)| story).find(has_focus).unwrap_or(&plain);
            let usual = json!({
                "format": 1, "protocol": about.id, "version": about.version, "seed": 1,
                "config": story.config, "focus": focus,
            });
            let session = opened(Scenario::from_value(&usual)?)?;
            let last =
                describe::scene(session.timeline()).nodes.last().expect("a run has nodes").id;
            let mut with_subject = usual.clone();
            with_subject["subject"] = json!([last]);
            let shows_last = |it: &Session| picture_reading::nodes_in_figure(it).contains(&last);
            let follows =
                !shows_last(&session) && shows_last(&opened(Scenario::from_value(&with_subject)?)?);
            let written = if follows { with_subject } else { usual };
            let given = json!({ "scenario": written, "singles_out": false });
            inputs.push((format!("{}/focus-{focus}", about.id), given));
        }
    }
    Ok(inputs)
}

/// A run whose nodes have names of their own, and were dragged to places.
fn dragged(protocol: &str) -> Result<Value, Error> {
    const PLACES: [[u16; 2]; 5] = [[880, 500], [120, 310], [690, 120], [310, 690], [500, 880]];
    let mut written = serde_json::to_value(Scenario::plain(protocol, 1)?).expect("it is JSON");
    written["names"] = json!({ "n1": "Oslo", "n3": "São Paulo" });
    let mut session = opened(Scenario::from_value(&written)?)?;
    for (node, place) in (0..).map(NodeId).zip(PLACES) {
        session.place_node(node, Some(place));
    }
    Ok(json!({ "link": saved::fragment(session.timeline()) }))
}

fn view(_: &Path, given: &Value) -> Observed {
    if let Some(link) = given["link"].as_str() {
        let session = opened(link::decode(link)?)?;
        let nodes = describe::scene(session.timeline()).nodes;
        let places: Vec<_> =
            nodes.iter().map(|node| session.timeline().node_place(node.id)).collect();
        let names = describe::node_names(session.timeline());
        let orders = picture_reading::orders_of_nodes(&session);
        return Ok(json!({ "places": places, "orders": orders, "names": [names[0], names[2]] }));
    }
    if let Some(written) = given.get("with_view") {
        let session = opened(link::decode(&link::encode_json(&written.to_string()))?)?;
        let warns = describe::view_warning(session.timeline()).is_some();
        return Ok(json!({ "view": session.story().view_id(), "warns": warns }));
    }
    let scenario = link::decode(&link::encode_json(&given["scenario"].to_string()))?;
    let is_corrected = scenario.runs_by().is_some();
    let session = opened(scenario)?;
    let mut gives = json!({ "known": picture_reading::knows_its_focus(&session, is_corrected) });
    if given["singles_out"] == true {
        let nodes = picture_reading::nodes_in_figure(&session);
        gives["in_figure"] = at_least(nodes.iter().map(NodeId::to_string));
    }
    if let Some(subject) = given["scenario"]["subject"][0].as_str().and_then(NodeId::parse) {
        gives["has_subject"] = picture_reading::nodes_in_figure(&session).contains(&subject).into();
    }
    Ok(gives)
}

#[test]
fn values_are_numbers_and_nodes_that_do_not_belong_to_the_wording() {
    let text = "Phase 1 of term 12: x=7 from n3";
    assert_eq!(Vec::from_iter(values(text, None)), ["1", "12", "7", "n3"]);
    assert_eq!(Vec::from_iter(values(text, Some("Phase 1 of term"))), ["12", "7", "n3"]);
}
