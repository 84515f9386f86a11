//! Tells a reader what they did in an open task, and why that has not reached the goal.

use super::lab::TheLab;
use crate::catalogue::protocol_catalogue::protocol;
use crate::catalogue::words::{self, MessageTable, TextArgument, list};
use crate::scenario::node_names::NodeNames;
use crate::{Input, Scenario};
use faultline_kernel::{NodeId, ProtocolInfo, Span, Time};
use faultline_script::{Fact, Review};
use faultline_sim::{MessageId, Party};
use serde_json::Value;
use std::sync::LazyLock;

/// How many sentences tell the latest moves, and how many the outcome.
const MOVES_MAX: usize = 4;
const FACTS_MAX: usize = 2;
/// How many nodes a sentence names. More are only counted.
const NAMES_MAX: usize = 5;
/// A shorter time between the moves of a solution is not worth telling.
const WAIT_MIN: Span = Span::millis(1);

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| words::table(include_str!(concat!(env!("OUT_DIR"), "/feedback.txt"))));

/// An attempt at the task of a scenario's last step.
pub struct FailedAttempt<'a> {
    /// It has the reader's inputs.
    pub scenario: &'a Scenario,
    /// The tables of the protocol.
    pub about: &'a ProtocolInfo,
    /// What the nodes are called.
    pub names: &'a NodeNames,
    /// The moves, as indices of inputs.
    pub moves: &'a [usize],
    /// The time by which the task must be solved.
    pub deadline: Time,
    /// The script's solutions, if the reader can still make a move.
    pub solutions: &'a [Vec<(Time, Input)>],
    /// How many nodes the run has.
    pub nodes: usize,
    /// The value of the slider in words, and whether the reader has left it there.
    pub slider: Option<(String, bool)>,
    /// What the picture calls the message that an event has sent.
    pub message_text: &'a dyn Fn(u32) -> Option<String>,
    /// What a node's menu calls a request.
    pub request_text: &'a dyn Fn(NodeId, &Value) -> Option<String>,
    /// A move as the journal tells it.
    pub input_text: &'a dyn Fn(&Input) -> String,
}

/// What is said about an attempt. All texts begin with the moves.
#[derive(Clone)]
pub struct Feedback {
    /// It is made from the run.
    pub general: String,
    /// It has the author's words, if one of the task's mistakes applies.
    pub authored: Option<String>,
    /// It passes no verdict, and is there if the moves may be the first of a solution.
    pub halfway: Option<String>,
    /// The moves and the waits between them, as instructions.
    pub as_solution: String,
}

/// How moves are told.
#[derive(Clone, Copy, PartialEq)]
enum Mood {
    Report,
    Instruction,
}

/// The id of a sentence about a move in each [`Mood`], and its arguments `what` and `from`.
type Deed = ([&'static str; 2], String, Option<NodeId>);

pub(super) fn explain(attempt: &FailedAttempt<'_>) -> Option<Feedback> {
    let scenario = attempt.scenario;
    let run = protocol(&scenario.protocol).ok()?.start(scenario, true).ok()?.run;
    let (run, times) =
        ((run, &scenario.inputs[..]), [scenario.steps.last()?.at_us, attempt.deadline]);
    let is_untouched = matches!(attempt.slider, Some((_, true)));
    let review = faultline_script::review(&TheLab, scenario.script()?, run, times, is_untouched)?;
    let moves = match &attempt.slider {
        Some((value, _)) => say("feedback-you-chose", &[("what", value.as_str().into())]),
        None => attempt.moves_text(&review, Mood::Report),
    };
    // A mistake such as "nobody has read x" also fits a reader who is about to do that.
    let is_halfway = !attempt.remainders().is_empty()
        && (review.mistake.is_none() || attempt.can_be_completed());
    let halfway = is_halfway.then(|| [&moves, " ", &say("feedback-do-go-on", &[])].concat());
    let as_solution = match attempt.slider {
        Some(_) => String::new(),
        None => attempt.moves_text(&review, Mood::Instruction),
    };
    let texts = &scenario.steps.last()?.task.as_ref()?.mistakes;
    let mistake = review.mistake.and_then(|index| texts.get(index));
    let authored = mistake.map(|text| [&moves, " ", words::translated(text)].concat());
    let facts = review.causes.iter().chain(review.shortfall.iter().take(FACTS_MAX));
    let mut general = vec![moves];
    general.extend(facts.map(|fact| attempt.fact_text(fact)));
    general.extend(review.shortfall.is_empty().then(|| words::plain("task-not-reached")));
    Some(Feedback { general: general.join(" "), authored, halfway, as_solution })
}

fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    words::say_from(&TEXTS, id, arguments).unwrap_or_else(|| id.to_owned())
}

impl FailedAttempt<'_> {
    /// Moves in a row that differ only in their node share a sentence.
    fn moves_text(&self, review: &Review, mood: Mood) -> String {
        let mut told: Vec<Result<(Deed, Vec<NodeId>), String>> = Vec::new();
        let mut before = self.scenario.steps.last().map_or(Time::ZERO, |step| step.at_us);
        for &index in self.moves {
            let Some(made) = self.scenario.inputs.get(index) else { continue };
            let (input, wait) = (&made.input, made.at.since(before));
            before = made.at;
            if mood == Mood::Instruction && wait >= WAIT_MIN {
                told.push(Err(say("feedback-do-wait", &[("what", words::span(wait).into())])));
            }
            let sent_by = review.messages.iter().find(|it| it.0 == index).map(|it| it.1);
            match (self.deed(input, sent_by), told.last_mut()) {
                (Some((deed, nodes)), Some(Ok((last, all))))
                    if deed == *last
                        && !matches!(input, Input::Cut { .. })
                        && !nodes.iter().any(|it| all.contains(it)) =>
                {
                    all.extend(nodes);
                }
                (deed, _) => told.push(deed.ok_or_else(|| (self.input_text)(input))),
            }
        }
        let first = if mood == Mood::Report { told.len().saturating_sub(MOVES_MAX) } else { 0 };
        let sentences = told.drain(first..).map(|it| match it {
            Ok(((ids, what, from), nodes)) => {
                let (from, nodes) = (self.nodes(from.as_slice()), self.nodes(&nodes));
                // The sentence has quotation marks of its own.
                let what = what.replace(['“', '”', '«', '»'], "");
                say(ids[mood as usize], &[("what", what.into()), ("from", from), ("nodes", nodes)])
            }
            Err(sentence) => sentence,
        });
        Vec::from_iter(sentences).join(" ")
    }

    /// A move and its nodes; `None` if it is told as in a journal.
    fn deed(&self, input: &Input, sent_by: Option<u32>) -> Option<(Deed, Vec<NodeId>)> {
        let plain = |id| (id, String::new(), None);
        let on_message = |id, message: MessageId| {
            Some(((id, (self.message_text)(sent_by?)?, Some(message.from)), message.to))
        };
        let (deed, node) = match *input {
            Input::Crash { node } => (plain(["feedback-you-crashed", "feedback-do-crash"]), node),
            Input::Restart { node } => {
                (plain(["feedback-you-restarted", "feedback-do-restart"]), node)
            }
            Input::Pause { node } => (plain(["feedback-you-paused", "feedback-do-pause"]), node),
            Input::Resume { node } => (plain(["feedback-you-resumed", "feedback-do-resume"]), node),
            Input::LoseDisk { node } => (plain(["feedback-you-erased", "feedback-do-erase"]), node),
            Input::Fire { node, ref timer, .. }
                if words::id(&[self.about.id, "timer", timer, "action"]).is_some() =>
            {
                let what = words::word(&[self.about.id, "timer", timer, "action"]);
                ((["feedback-you-picked", "feedback-do-pick"], what, None), node)
            }
            Input::Fire { node, .. } => (plain(["feedback-you-fired", "feedback-do-fire"]), node),
            Input::Request { node, ref request, .. } => {
                match request.as_ref().and_then(|it| (self.request_text)(node, it)) {
                    Some(what) => {
                        ((["feedback-you-requested", "feedback-do-request"], what, None), node)
                    }
                    None => (plain(["feedback-you-asked", "feedback-do-ask"]), node),
                }
            }
            Input::Drop { message } => {
                on_message(["feedback-you-dropped", "feedback-do-drop"], message)?
            }
            Input::Deliver { message } => {
                on_message(["feedback-you-delivered", "feedback-do-deliver"], message)?
            }
            Input::Duplicate { message } => {
                on_message(["feedback-you-duplicated", "feedback-do-duplicate"], message)?
            }
            Input::Delay { message, .. } => {
                on_message(["feedback-you-delayed", "feedback-do-delay"], message)?
            }
            Input::CutLink { from, to, .. } => {
                ((["feedback-you-cut", "feedback-do-cut"], String::new(), Some(from)), to)
            }
            Input::Heal => {
                return Some((plain(["feedback-you-healed", "feedback-do-heal"]), Vec::new()));
            }
            Input::Cut { ref groups } if groups.len() <= 2 => {
                let node = |it: &Party| if let Party::Node(node) = it { Some(*node) } else { None };
                let sides = groups.iter().map(|side| Vec::from_iter(side.iter().filter_map(node)));
                let side = sides.min_by_key(Vec::len).filter(|side| !side.is_empty())?;
                return Some((plain(["feedback-you-cut-off", "feedback-do-cut-off"]), side));
            }
            _ => return None,
        };
        Some((deed, vec![node]))
    }

    fn fact_text(&self, fact: &Fact) -> String {
        let (protocol, nodes) = (self.about.id, self.nodes(&fact.nodes));
        let values =
            Vec::from_iter(fact.values.iter().map(|it| self.names.argument(protocol, *it)));
        let value = match &values[..] {
            [] => self.names.in_text(protocol, &words::data(&fact.text)).into(),
            [one] => one.clone(),
            all => Vec::from_iter(all.iter().map(TextArgument::shown)).join(", ").into(),
        };
        let mut arguments = vec![("value", value), ("node", nodes.clone()), ("nodes", nodes)];
        let word = fact.word.map(|[kind, id]| words::say_parts(&[protocol, kind, id], &arguments));
        arguments.push(("word", word.unwrap_or_default().into()));
        arguments.push(("count", fact.nodes.len().into()));
        say(fact.id, &arguments)
    }

    fn nodes(&self, nodes: &[NodeId]) -> TextArgument {
        match nodes.len() {
            ..=NAMES_MAX => list(&Vec::from_iter(nodes.iter().map(|it| self.names.of(*it)))).into(),
            count => say("feedback-nodes", &[("count", count.into())]).into(),
        }
    }
}
