//! What an editor and the manual need: the words of a protocol, and the line for an action in the
//! picture.

use crate::base::lab::Lab;
use crate::base::vocabulary::Vocabulary;
use crate::helping::forms;
use crate::reading::cast::Cast;
use crate::reading::patterns::{self, as_word};
use crate::reading::{self, messages, values};
use crate::spelling::disk_line;
use faultline_kernel::{NodeId, Span, SpanRange};
use faultline_sim::{Input, Override, Party};
use serde_json::Value;

/// The words of one protocol.
pub struct Glossary {
    /// Its requests, each with placeholders in capitals.
    pub requests: Vec<String>,
    /// The parts of its starting states, in the same form.
    pub states: Vec<String>,
    /// The names of its messages, each with the ids that it stands for.
    pub messages: Vec<(&'static str, Vec<&'static str>)>,
    /// The timer that `times out` means.
    pub timer: Option<&'static str>,
    /// What else can follow a node, each with what it stands for.
    pub phrases: Vec<(&'static str, &'static str)>,
    /// The fields of its nodes, each with a description of its values.
    pub fields: Vec<(&'static str, String)>,
    /// The roles that its first line takes, each with its names.
    pub roles: Vec<&'static str>,
    /// All that its file `script.toml` declares.
    pub vocabulary: &'static Vocabulary,
}

/// The words of the protocol of a script; `None` if its first line is wrong.
pub fn glossary(lab: &dyn Lab, text: &str) -> Option<Glossary> {
    Some(glossary_of(&reading::read(lab, text).ok()?.cast))
}

fn glossary_of(cast: &Cast<'_>) -> Glossary {
    let vocabulary = cast.vocabulary;
    let message = |name: &'static str| {
        let kinds = messages::kinds_of(cast, name).into_iter();
        let mut ids = Vec::from_iter(kinds.map(|kind| cast.about().messages[usize::from(kind)].id));
        ids.dedup();
        (name, ids)
    };
    let first = |phrases: &'static str| phrases.split('|').next().unwrap_or(phrases);
    let fields = vocabulary.fields.iter().chain(vocabulary.peer_fields);
    Glossary {
        fields: fields.map(|(id, forms)| (*id, values::described(forms))).collect(),
        vocabulary,
        roles: match vocabulary.groups {
            [] => reading::role_line::roles(cast).iter().map(|role| role.names).collect(),
            groups => groups.to_vec(),
        },
        requests: vocabulary.requests.iter().map(|(pattern, _)| patterns::shown(pattern)).collect(),
        states: vocabulary.states.iter().map(|pattern| patterns::shown(pattern)).collect(),
        messages: messages::names(cast).into_iter().map(message).collect(),
        timer: cast.usual_timer(),
        phrases: vocabulary.phrases.iter().map(|(it, meaning)| (first(it), *meaning)).collect(),
    }
}

/// The forms of the lines that a script can have, apart from settings and texts; none if its first
/// line is wrong. They have the placeholders `NODE`, `NODES`, `N`, `TEXT`, `TIME` and `KIND`.
pub fn line_forms(lab: &dyn Lab, text: &str) -> Vec<String> {
    let Ok(script) = reading::read(lab, text) else { return Vec::new() };
    let mut all = forms::lines(&script.cast);
    all.retain(|form| forms::sample(&script.cast, form).is_some());
    all
}

/// The line of a script that does what an input does; `None` if scripts cannot say it.
pub fn line_for(lab: &dyn Lab, text: &str, input: &Input<Value>) -> Option<String> {
    let cast = &reading::read(lab, text).ok()?.cast;
    let name = |node: NodeId| cast.names.get(node.index()).map(|name| as_word(name));
    let about = |verb: &str, node| Some([verb, " ", &name(node)?].concat());
    let link = |verb: &str, from, to, both: bool| {
        Some(format!("{verb} {} {} {}", name(from)?, if both { "from" } else { "to" }, name(to)?))
    };
    match *input {
        Input::Crash { node } => about("crash", node),
        Input::Restart { node } => about("restart", node),
        Input::Pause { node } => about("pause", node),
        Input::Resume { node } => about("resume", node),
        Input::LoseDisk { node } => Some(name(node)? + " loses its disk"),
        Input::Fire { node, ref timer, .. } if cast.usual_timer() == Some(timer.as_str()) => {
            Some(name(node)? + " times out")
        }
        Input::Fire { node, ref timer, .. } => Some(format!("{} {timer} times out", name(node)?)),
        Input::Request { node, request: None, .. } => about("request at", node),
        Input::Request { node, request: Some(ref request), .. } => {
            about(&(patterns::request_words(cast, request)? + " at"), node)
        }
        Input::Cut { ref groups } => Some(partition_line(cast, groups)),
        Input::Heal => Some("heal".to_owned()),
        Input::CutLink { from, to, both } => link("cut", from, to, both),
        Input::HealLink { from, to, both } => link("heal", from, to, both),
        Input::Deliver { message } => link("deliver from", message.from, message.to, false),
        Input::Disk { min_us, max_us } => {
            disk_line(None, Some(SpanRange { min: Span(min_us), max: Span(max_us) }))
        }
        Input::Override(Override::Disk(node, time)) => disk_line(Some(&name(node)?), time),
        Input::CrashSome { .. }
        | Input::Damage { .. }
        | Input::Clock { .. }
        | Input::Members { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Override(_)
        | Input::Load { .. }
        | Input::Bandwidth { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Delay { .. }
        | Input::Hold { .. }
        | Input::StepByStep
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. } => None,
    }
}

/// Names every side, also the one that the input leaves out.
fn partition_line(cast: &Cast<'_>, groups: &[Vec<Party>]) -> String {
    let side_of = |node| groups.iter().position(|group| group.contains(&Party::Node(node)));
    let side = |index: Option<usize>| {
        let nodes = cast.nodes().filter(|node| side_of(*node) == index);
        Vec::from_iter(nodes.map(|node| as_word(cast.name(node)))).join(" ")
    };
    let sides = (0..groups.len()).map(Some).chain([None]).map(side);
    ["partition ", &Vec::from_iter(sides.filter(|side| !side.is_empty())).join(" | ")].concat()
}
