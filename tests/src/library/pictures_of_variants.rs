//! Runs that are almost stories have pictures as sound as those of the stories: each story is
//! played without its steps, once with two nodes exchanged and once with another node crashed.

use super::pictures::{STAGES, go_to, outlines, shape_flaws, text_flaws};
use crate::parallel::for_each_on_all_cores;
use crate::support::library_scenarios::sampled_scenarios;
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Subject};
use faultline_scenario::Scenario;
use faultline_session::{DisplayState, Session, describe};
use serde_json::{Value, json};

/// The keys of a story that are about its telling.
const TELLING: [&str; 6] = ["steps", "expect", "scene", "subject", "places", "names"];
/// The keys whose nodes are exchanged.
const WITH_NODES: [&str; 4] = ["inputs", "network", "disks", "load"];

/// A run that differs from a story, and the times at which it is looked at.
pub(crate) struct Variant {
    pub(crate) name: String,
    pub(crate) scenario: Scenario,
    pub(crate) times: [Time; 2],
    /// The node that was crashed.
    crashed: Option<NodeId>,
}

fn exchange(value: &mut Value, [one, other]: &[String; 2]) {
    let exchanged = |id: &str| match id {
        _ if id == one => other.clone(),
        _ if id == other => one.clone(),
        _ => id.to_owned(),
    };
    match value {
        Value::String(text) => *text = exchanged(text),
        Value::Array(items) => {
            items.iter_mut().for_each(|item| exchange(item, &[one.clone(), other.clone()]));
        }
        Value::Object(table) => {
            for (key, mut item) in std::mem::take(table) {
                exchange(&mut item, &[one.clone(), other.clone()]);
                table.insert(exchanged(&key), item);
            }
        }
        _ => {}
    }
}

/// The story's main node, and the one that is like it and matters least to the story.
fn alike_pair(told: &Session) -> Option<[NodeId; 2]> {
    let (subject, nodes) = (
        describe::subject(told, &DisplayState::default()).nodes,
        describe::scene(told.timeline()).nodes,
    );
    let main = &nodes[subject.first().map_or(0, |node| node.index())];
    let alike = nodes.iter().filter(|node| node.group == main.group && node.id != main.id);
    let rank = |node: &NodeId| subject.iter().position(|it| it == node).unwrap_or(usize::MAX);
    Some([main.id, alike.map(|node| node.id).max_by_key(rank)?])
}

/// The variants of a story. One that the protocol refuses, as it may a request to the wrong kind of
/// node, is left out.
pub(crate) fn variants(id: &str, story: &Scenario) -> Vec<Variant> {
    let Some(last) = story.steps.last() else { return Vec::new() };
    let times = [story.steps[story.steps.len() / 2].at_us, last.at_us];
    let mut told = open(story);
    told.tell_story();
    let mut untold = serde_json::to_value(story).expect("a scenario is JSON");
    untold.as_object_mut().expect("it is a table").retain(|key, _| !TELLING.contains(&&**key));
    let pair = alike_pair(&told);
    let variant = |what: String, written: &Value, crashed| {
        let scenario = Scenario::from_value(written).ok()?;
        Some(Variant { name: format!("{id} with {what}"), scenario, times, crashed })
    };
    let exchanged = pair.and_then(|[one, other]| {
        let mut written = untold.clone();
        for key in WITH_NODES {
            written.get_mut(key).into_iter().for_each(|value| {
                exchange(value, &[one.to_string(), other.to_string()]);
            });
        }
        variant(format!("{one} and {other} exchanged"), &written, None)
    });
    let victim =
        pair.map_or_else(|| describe::scene(told.timeline()).nodes[0].id, |[_, other]| other);
    let mut inputs = untold["inputs"].as_array().cloned().unwrap_or_default();
    // As when a reader intervenes, nothing else goes wrong afterwards.
    let at_us = times[0].0.saturating_sub(1);
    inputs.retain(|input| input["at_us"].as_u64() <= Some(at_us) || input["do"] == "request");
    let place = inputs.partition_point(|input| input["at_us"].as_u64() <= Some(at_us));
    // A node that the story has crashed already stays down, and its crash is no news.
    let is_switch = |input: &&Value| {
        input["node"] == json!(victim) && (input["do"] == "crash" || input["do"] == "restart")
    };
    let is_running = inputs[..place].iter().rfind(is_switch).is_none_or(|it| it["do"] == "restart");
    inputs.insert(place, json!({ "at_us": at_us, "do": "crash", "node": victim }));
    untold["inputs"] = inputs.into();
    let crashed = variant(format!("{victim} crashed"), &untold, is_running.then_some(victim));
    exchanged.into_iter().chain(crashed).collect()
}

/// Whether a node is drawn in full: not pale, and not only as a name beside lanes of other nodes.
fn is_shown(picture: &Picture, node: NodeId) -> bool {
    let has = |subject| picture.marks.iter().any(|it| it.subject == subject && !it.is_dimmed);
    let height = |node| outlines(picture).iter().find(|it| it.0 == node).map(|it| it.1.size().y);
    let is_smaller = outlines(picture).iter().any(|it| Some(it.1.size().y * 0.8) > height(node));
    let others_have_lanes =
        picture.marks.iter().any(|it| matches!(it.subject, Subject::InFigure(_)));
    has(Subject::Node(node)) && (has(Subject::InFigure(node)) || !is_smaller || !others_have_lanes)
}

fn flaws_of(variant: &Variant) -> Vec<String> {
    let (mut session, mut all) = (open(&variant.scenario), Vec::new());
    for time in variant.times {
        go_to(&mut session, time);
        let required = describe::subject(&session, &DisplayState::default()).required;
        let is_down = |node: &NodeId| {
            describe::scene(session.timeline()).nodes[node.index()].condition
                != faultline_sim::Condition::Up
        };
        if let Some(node) = variant.crashed.filter(|node| !required.contains(node) && is_down(node))
        {
            all.push(format!("{} at {time}: {node} is not in the subject", variant.name));
        }
        for size in STAGES {
            let picture = describe::picture(&session, size);
            let hidden = required.iter().filter(|node| !is_shown(&picture, **node));
            let hidden = hidden.map(|node| format!("{node} is not shown")).collect();
            let flaws = [text_flaws(&picture), shape_flaws(&picture), hidden].concat();
            let place = format!("{} at {time} on {}×{}", variant.name, size.x, size.y);
            all.extend(flaws.iter().map(|flaw| format!("{place}: {flaw}")));
        }
    }
    all
}

#[test]
fn a_story_with_other_nodes_and_without_its_pointing_can_be_read_and_shows_its_subject() {
    let stories = sampled_scenarios();
    let results = for_each_on_all_cores(&stories, |(id, story)| {
        variants(id, story).iter().map(flaws_of).collect::<Vec<_>>()
    });
    let told = stories.iter().filter(|(_, story)| !story.steps.is_empty()).count();
    let results = results.concat();
    assert!(results.len() >= told, "only {} variants of {told} stories", results.len());
    assert!(results.iter().all(Vec::is_empty), "{}", results.concat().join("\n"));
}
