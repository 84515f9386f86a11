//! Reads the lines below a task: its goal, its gestures or slider, and its limits.

use super::cast::{Cast, Who};
use super::conditions::{self, Claim, Condition, NodeTest};
use super::outcomes::read_role;
use super::statement::StoryLine;
use super::words::Words;
use crate::base::limits::CHOICES_MAX;
use crate::base::plan::Slider;
use crate::base::wording::{is_same_name, list, quoted};
use faultline_kernel::Span;
use faultline_sim::Condition as Health;
use serde_json::{Value, json};

/// What `using` takes: the words, and the kinds of input that they allow.
pub(crate) const TOOLS: [(&str, &str); 24] = [
    ("crashes|crash", "crash"),
    ("restarts|restart", "restart"),
    ("partitions|partition", "cut cut-link heal heal-link"),
    ("requests|request", "request"),
    ("timeouts|timeout", "fire"),
    ("lost messages|losses", "drop"),
    ("deliveries|delivery", "deliver"),
    ("duplicates", "duplicate"),
    ("pauses", "pause resume"),
    ("lost disks", "lose-disk"),
    ("delays", "delay"),
    ("clocks", "clock"),
    ("walls", "cut"),
    ("cut links", "cut-link"),
    ("healing", "heal"),
    ("healed links", "heal-link"),
    ("pausing", "pause"),
    ("resuming", "resume"),
    ("random crashes", "crash-some"),
    ("held messages", "hold"),
    ("the loss rate", "loss"),
    ("the duplication rate", "duplication"),
    ("the latency", "latency"),
    ("the disk speed", "disk"),
];

/// A part of the goal of a task.
pub(crate) struct Goal {
    pub(crate) condition: Condition,
    /// For how long the condition has to hold after the last move.
    pub(crate) lasts: Span,
    /// The keys with which a scenario says the same, if there are any.
    pub(crate) keys: Option<Value>,
}

impl Goal {
    /// How long one client has to have waited, if that is what it asks for.
    pub(crate) fn wait(&self) -> Option<Span> {
        if let Claim::ClientHasWaited(span) = self.condition.claim { Some(span) } else { None }
    }

    /// How long it may take to come true, even if all goes well.
    pub(crate) fn duration(&self) -> Span {
        self.wait().unwrap_or(self.lasts)
    }
}

pub(super) fn read_tools(cast: &Cast<'_>, mut words: Words<'_>) -> Result<StoryLine, String> {
    if words.take("the timeline back to") {
        return Ok(StoryLine::TaskRule("start_us", cast.span(words)?.0.into()));
    }
    let is_range =
        |index: &usize| super::amounts::ends(&Words(&words.0[*index..]).written()).is_some();
    let bare = (1..words.0.len()).find(is_range).map(|index| words.0.split_at(index));
    if let Some((name, range)) =
        words.split_at("from").or(bare.map(|it| (Words(it.0), Words(it.1))))
    {
        return read_slider(cast, &name.text(), range).map(StoryLine::Slider);
    }
    match read_list(words, &TOOLS) {
        Ok(kinds) => Ok(StoryLine::TaskRule("using", kinds.into())),
        Err(error) => read_choice(cast, &words.text()).unwrap_or(Err(error)).map(StoryLine::Slider),
    }
}

/// Reads the name of a knob, each of whose values gets a button. `None` if there is no such knob.
fn read_choice(cast: &Cast<'_>, name: &str) -> Option<Result<Slider, String>> {
    let knob = cast.facts.knobs.iter().find(|it| is_same_name(it.id, knob_name(cast, name)))?;
    let (knob, min, max, value) = (knob.id.to_owned(), knob.min, knob.max, cast.value_of(knob.id));
    let holds_node = cast.lab.holds_node(cast.about().id, &knob);
    let max = if holds_node { max.min(cast.names.len() as u64) } else { max };
    Some(match max.saturating_sub(min) < CHOICES_MAX {
        true => Ok(Slider { knob, min, max, value, solutions: Vec::new(), has_buttons: true }),
        false => Err(format!("{knob} has many values, so write “using {knob} from … to …”")),
    })
}

fn knob_name<'n>(cast: &Cast<'_>, name: &'n str) -> &'n str {
    let mut other_names = cast.vocabulary.phrasebook.settings.iter();
    other_names.find(|(other, _)| is_same_name(other, name)).map_or(name, |it| it.1)
}

/// Reads `fanout from 1 to 4`.
fn read_slider(cast: &Cast<'_>, name: &str, range: Words<'_>) -> Result<Slider, String> {
    // The ends can also be the names of choices.
    let names = || range.split_at("to").map(|(min, max)| [min.text(), max.text()]);
    let ends = super::amounts::ends(&range.written()).or_else(names);
    let [min, max] = ends.ok_or("write a slider as “using KNOB from 1 to 4”")?;
    let name = knob_name(cast, name);
    let read = |value: String| cast.lab.knob(cast.about().id, name, &value);
    let ((knob, min), (_, max)) = (read(min)?, read(max)?);
    let Some(known) = cast.facts.knobs.iter().find(|known| known.id == knob) else {
        let ids = Vec::from_iter(cast.facts.knobs.iter().map(|known| known.id));
        return Err(cast.unknown("setting", &knob, &ids));
    };
    if min < known.min || min >= max || max > known.max {
        let [min, max] = [known.min, known.max].map(|it| super::first_line::value_text(known, it));
        return Err(format!("{knob} goes from {min} to {max}; give a part of that"));
    }
    let value = cast.value_of(&knob);
    if !(min..=max).contains(&value) {
        return Err(format!("{knob} is {value} in this script, so the slider has to include that"));
    }
    Ok(Slider { knob, min, max, value, solutions: Vec::new(), has_buttons: false })
}

pub(super) fn read_limit(cast: &Cast<'_>, mut words: Words<'_>) -> Result<StoryLine, String> {
    if let Ok(span) = cast.span(words) {
        return Ok(StoryLine::TaskRule("within_us", span.0.into()));
    }
    let count = words.take_number().filter(|it| (1..=100).contains(it) && words.are("moves|move"));
    let count =
        count.ok_or("write 1 to 100 moves or a time, as in “within 2 moves” or “within 1s”")?;
    Ok(StoryLine::TaskRule("interventions_max", count.into()))
}

pub(super) fn read_goal(cast: &Cast<'_>, mut words: Words<'_>) -> Result<StoryLine, String> {
    if !words.are("a client waits") && words.take("a client waits for|a client waits") {
        let (lasts, claim) = (cast.span(words)?, Claim::ClientWaits);
        let keys = Some(json!({ "waiting_us": lasts.0 }));
        let condition = Condition { claim, is_wanted: true };
        return Ok(StoryLine::Goal(Goal { condition, lasts, keys }));
    }
    if words.take("a client has waited for|a client has waited") {
        let span = cast.span(words)?;
        let keys = Some(json!({ "waiting_us": span.0 }));
        let condition = Condition { claim: Claim::ClientHasWaited(span), is_wanted: true };
        return Ok(StoryLine::Goal(Goal { condition, lasts: Span(0), keys }));
    }
    if words.take("the last move was") {
        words.take_end("ago");
        let (lasts, test) = (cast.span(words)?, NodeTest::Health(Health::Up));
        // It is always true, so only its duration counts.
        let claim = Claim::Count { count: 0, is_exact: false, test };
        let keys = Some(json!({ "settle_us": lasts.0 }));
        let condition = Condition { claim, is_wanted: true };
        return Ok(StoryLine::Goal(Goal { condition, lasts, keys }));
    }
    let duration = words.0.iter().rposition(|word| word.is("for")).and_then(|index| {
        Some((Words(&words.0[..index]), cast.span(Words(&words.0[index + 1..])).ok()?))
    });
    let (words, lasts) = duration.unwrap_or((words, Span(0)));
    let bound = read_bound(cast, words);
    let (condition, keys) = match (conditions::read(cast, words), bound) {
        (_, Some(Ok(read))) if matches!(read.0.claim, Claim::RunningInRole { .. }) => read,
        (Ok(condition), _) => with_keys(cast, condition),
        (Err(error), bound) => bound.unwrap_or(Err(error))?,
    };
    Ok(StoryLine::Goal(Goal { condition, lasts, keys: if lasts.0 == 0 { keys } else { None } }))
}

/// A condition, and the keys with which a scenario says the same.
type Keyed = (Condition, Option<Value>);

/// Reads the words that only a goal has: `every node is up`, and a role after `some node is`, `2 or
/// more nodes are` or `at most 2 nodes are`. With `running nodes have the role`, it is meant as the
/// key `role` is.
fn read_bound(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Keyed, String>> {
    if words.are("every node is up") {
        let claim = Claim::Nodes(vec![Who::All], NodeTest::Health(Health::Up));
        return Some(Ok((Condition { claim, is_wanted: true }, Some(json!({ "all_up": true })))));
    }
    let (count, is_wanted, mut keys) = if words.take("some") {
        (1, true, json!({}))
    } else if words.take("no running node has the role") {
        return Some(read_role(cast, words).map(|(role, id)| {
            let claim = Claim::RunningInRole { role, count: 1 };
            let keys = json!({ "role": id, "nodes": 0, "nodes_max": 0 });
            (Condition { claim, is_wanted: false }, Some(keys))
        }));
    } else if words.take("at most") {
        let max = words.take_number()?.min(1_000);
        (max + 1, false, json!({ "nodes_max": max }))
    } else {
        let min = words.take_number().filter(|_| words.take("or more"))?.min(1_000);
        (min, true, json!({ "nodes": min }))
    };
    let is_as_key = words.take("running nodes have the role|running node has the role");
    words.take("nodes are|node is");
    Some(read_role(cast, words).map(|(index, id)| {
        keys["role"] = id.into();
        let claim = if is_as_key {
            Claim::RunningInRole { role: index, count }
        } else {
            Claim::Count { count, is_exact: false, test: NodeTest::Role(index) }
        };
        (Condition { claim, is_wanted }, Some(keys))
    }))
}

fn with_keys(cast: &Cast<'_>, mut condition: Condition) -> Keyed {
    let about = cast.about();
    let keys = match &mut condition.claim {
        _ if !condition.is_wanted => None,
        Claim::Violation(Some(property)) => {
            Some(json!({ "broken": about.properties[usize::from(*property)].id }))
        }
        Claim::Count { count, is_exact, test } if role_of(cast, test).is_some() => {
            let role = role_of(cast, test);
            if *count == 0 {
                is_exact.then(|| json!({ "role": role, "nodes": 0, "nodes_max": 0 }))
            } else {
                // More nodes in the role also reach a goal.
                *is_exact = false;
                Some(json!({ "role": role, "nodes": 1_000.min(*count) }))
            }
        }
        claim => health_keys(claim),
    };
    (condition, keys)
}

fn role_of(cast: &Cast<'_>, test: &NodeTest) -> Option<&'static str> {
    let NodeTest::Role(role) = test.unqualified() else { return None };
    Some(cast.about().roles[usize::from(*role)].id)
}

/// The keys for `3 nodes are down` or `A is up`.
fn health_keys(claim: &Claim) -> Option<Value> {
    match claim {
        Claim::Count { count, is_exact: true, test: NodeTest::Health(Health::Down) } => {
            Some(json!({ "down": count }))
        }
        Claim::Nodes(nodes, NodeTest::Health(Health::Up)) => {
            let id =
                |who: &Who| if let Who::Node(node) = who { Some(node.to_string()) } else { None };
            Some(json!({ "up": nodes.iter().map(id).collect::<Option<Vec<_>>>()? }))
        }
        _ => None,
    }
}

/// Reads one or more of these words, and returns what they stand for.
pub(super) fn read_list(
    mut words: Words<'_>,
    known: &[(&str, &'static str)],
) -> Result<Vec<&'static str>, String> {
    let mut found = Vec::new();
    while !words.is_empty() || found.is_empty() {
        let Some((_, meaning)) = known.iter().find(|(phrases, _)| words.take(phrases)) else {
            let names = Vec::from_iter(known.iter().filter_map(|(it, _)| it.split('|').next()));
            return Err(match words.is_empty() {
                true => format!("name at least one of {}", list(&names)),
                false => format!("{} is none of {}", quoted(words.first_text()), list(&names)),
            });
        };
        for kind in meaning.split(' ') {
            if !found.contains(&kind) {
                found.push(kind);
            }
        }
    }
    Ok(found)
}
