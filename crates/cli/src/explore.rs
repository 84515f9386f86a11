//! `faultline explore`.

use crate::option_values::{number, text};
use crate::out::{CliError, ExitStatus, Out, unexpected};
use crate::progress::Progress;
use faultline_analysis::explore::{self, Answer, Bound, Outcome, Question, Rule, Search};
use faultline_kernel::questions::Network;
use faultline_scenario::sources::library::with_protocol_id;
use faultline_scenario::{Scenario, link, nearest_first, protocols};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex, PoisonError};

const HELP: &str = "\
faultline explore [PROTOCOL] [--json]
faultline explore PROTOCOL/QUESTION [options]

The first form lists the questions with their bounds and rules. The second answers one, by trying
every order of messages, timeouts and crashes within its bounds. If a run breaks the protocol, it
prints the steps and a link that opens the run.

  --set bound=value   set a bound, such as crashes=1, or any switch or quorum size; may be repeated
  --break RULE        switch any rule of the protocol off, or change it; may be repeated
  --order any|sent    messages arrive in any order, or in the order of sending except for as many
                      as the bound `delays` allows
  --memory MB         give up when the search takes this much memory: 1 to 8000, by default 1000
  --puzzle            print a link to a puzzle instead of the steps and their link
  --json              print the result as a JSON object

Exit code: 0 no violation within the bounds, 1 a property broke, 2 bad input, 3 undecided.
";

const MEGABYTES_DEFAULT: u64 = 1_000;
const MEGABYTES_MAX: u64 = 8_000;
/// How many states are generated between two updates of the progress.
const EFFORT: u32 = 100_000;

/// The options that only a search has.
#[derive(Default, PartialEq)]
struct Options {
    bounds: Vec<String>,
    rules: Vec<String>,
    order: Option<String>,
    megabytes: Option<u64>,
    puzzle: bool,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut json, mut options) = (None, false, Options::default());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("set") => options.bounds.push(text(parser)?),
            Arg::Long("break") => options.rules.push(text(parser)?),
            Arg::Long("order") => options.order = Some(text(parser)?),
            Arg::Long("memory") => options.megabytes = Some(number(parser, "--memory")?),
            Arg::Long("puzzle") => options.puzzle = true,
            Arg::Long("json") => json = true,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let mut questions = find(name.as_deref())?;
    if !name.is_some_and(|name| name.contains('/')) {
        if options != Options::default() {
            return Err(CliError::missing("a question such as paxos/two-values", "explore"));
        }
        return list(&questions, json, out).map(|()| ExitStatus::Success);
    }
    let question = &mut questions[0];
    options.apply_to(question)?;
    let search = search(question, options.bytes_max()?)?;
    let outcome = search.outcome().expect("the search has ended");
    let printed = match json {
        true => out.line(&outcome_json(question, outcome, &search.progress()).to_string()),
        false => print(question, outcome, options.puzzle, out),
    };
    match (printed, outcome.answer) {
        (Err(error @ CliError::BadInput(_)), _) => Err(error),
        (_, Answer::Broken) => Ok(ExitStatus::Broken),
        (_, Answer::NoViolation) => Ok(ExitStatus::Success),
        (_, Answer::Undecided) => Ok(ExitStatus::Undecided),
    }
}

fn full_id(question: &Question) -> String {
    format!("{}/{}", question.protocol, question.id)
}

/// All questions, those of a protocol, or one.
fn find(name: Option<&str>) -> Result<Vec<Question>, CliError> {
    let mut questions: Vec<Question> =
        protocols().map(|(about, _)| about.id).flat_map(explore::questions).collect();
    let Some(name) = name else { return Ok(questions) };
    let ids: Vec<String> = questions.iter().map(full_id).collect();
    let wanted = with_protocol_id(name);
    questions.retain(|question| question.protocol == wanted || full_id(question) == wanted);
    if questions.is_empty() {
        let ids = nearest_first(name, &ids.iter().map(String::as_str).collect::<Vec<_>>());
        return Err(CliError::bad_input(format!("no question matches “{name}”; there are {ids}")));
    }
    Ok(questions)
}

impl Options {
    fn apply_to(&self, question: &mut Question) -> Result<(), CliError> {
        question.network = match self.order.as_deref() {
            None => question.network,
            Some("any") => Network::AnyOrder,
            Some("sent") => Network::InOrder,
            Some(other) => {
                return Err(CliError::bad_input(format!("--order: “{other}” is not any or sent")));
            }
        };
        for written in &self.bounds {
            let bound = written
                .split_once('=')
                .and_then(|(id, it)| Some((id, crate::option_values::whole(it)?)));
            let (id, value) = bound.ok_or_else(|| {
                CliError::bad_input(format!("--set: “{written}” is not of the form crashes=1"))
            })?;
            question.set_bound(id, value)?;
            if question.bounds.iter().any(|bound| bound.id == id && !question.applies(bound)) {
                return Err(CliError::bad_input(format!("--set: {id} needs --order sent")));
            }
        }
        Ok(self.rules.iter().try_for_each(|rule| question.switch_off(rule))?)
    }

    fn bytes_max(&self) -> Result<usize, CliError> {
        match self.megabytes.unwrap_or(MEGABYTES_DEFAULT) {
            megabytes @ 1..=MEGABYTES_MAX => Ok((megabytes as usize).saturating_mul(1_000_000)),
            other => Err(CliError::bad_input(format!(
                "--memory: {other} is out of range; it goes from 1 to {MEGABYTES_MAX}"
            ))),
        }
    }
}

fn search(question: &Question, bytes_max: usize) -> Result<Search, CliError> {
    let mut search = Search::start(question, bytes_max)?;
    let latest = Arc::new(Mutex::new(search.progress()));
    let shown = Arc::clone(&latest);
    let _progress = Progress::new(move |_| {
        let progress = shown.lock().unwrap_or_else(PoisonError::into_inner);
        let depth = progress.states_per_depth.len().saturating_sub(1);
        let [used, limit] = [progress.bytes, bytes_max].map(|bytes| bytes / 1_000_000);
        format!("{} states, step {depth}, {used} of {limit} MB", progress.states)
    });
    while search.work(EFFORT) {
        *latest.lock().unwrap_or_else(PoisonError::into_inner) = search.progress();
    }
    Ok(search)
}

fn order(question: &Question) -> &'static str {
    match question.network {
        Network::AnyOrder => "any",
        Network::InOrder => "sent",
    }
}

fn list(questions: &[Question], json: bool, out: &mut Out) -> Result<(), CliError> {
    if json {
        let questions: Vec<Value> = questions.iter().map(question_json).collect();
        return out.line(&json!({ "questions": questions }).to_string());
    }
    for question in questions {
        out.line(&format!("{}: {}", full_id(question), question.text))?;
        let mut option = |option: String, text: &str| out.line(&format!("  {option:<30} {text}"));
        option(format!("--order {}", order(question)), &explore::network_label(question.network))?;
        for bound in question.bounds.iter().filter(|bound| question.applies(bound)) {
            let Bound { id, label, min, max, value, .. } = bound;
            option(format!("--set {id}={value}"), &format!("{label} ({min} to {max})"))?;
        }
        for rule in &question.rules {
            option(format!("--break {}", rule.id), &rule.text)?;
        }
    }
    Ok(())
}

fn link_to(scenario: &Scenario) -> String {
    format!("#{}", link::encode(scenario))
}

fn print(asked: &Question, outcome: &Outcome, puzzle: bool, out: &mut Out) -> Result<(), CliError> {
    out.line(&asked.text)?;
    out.line(&outcome.sentence)?;
    out.line("")?;
    outcome.scope.iter().try_for_each(|sentence| out.line(sentence))?;
    let Some(found) = &outcome.counter_example else { return Ok(()) };
    out.line("")?;
    if puzzle {
        return out.line(&link_to(&found.puzzle));
    }
    for (number, step) in (1..).zip(&found.steps) {
        out.line(&format!("{number:>2}. {}", step.text))?;
    }
    out.line(&link_to(&found.scenario))
}

fn question_json(question: &Question) -> Value {
    let bound = |Bound { id, label, min, max, value, .. }: &Bound| {
        json!({
            "id": id, "label": label, "min": min, "max": max, "value": value,
        })
    };
    let rule = |rule: &Rule| json!({ "id": rule.id, "text": rule.text, "off": rule.is_off });
    let bounds: Value =
        question.bounds.iter().filter(|it| question.applies(it)).map(bound).collect();
    json!({
        "id": full_id(question), "text": question.text, "order": order(question),
        "bounds": bounds, "rules": question.rules.iter().map(rule).collect::<Value>(),
    })
}

fn outcome_json(question: &Question, outcome: &Outcome, progress: &explore::Progress) -> Value {
    let answer = match outcome.answer {
        Answer::Broken => "broken",
        Answer::NoViolation => "no-violation",
        Answer::Undecided => "undecided",
    };
    let counter_example = outcome.counter_example.as_ref().map(|found| {
        let steps = found.steps.iter().map(|step| json!({ "at_us": step.at.0, "text": step.text }));
        json!({
            "property": found.property, "depth": found.depth, "steps": steps.collect::<Value>(),
            "scenario": found.scenario, "link": link_to(&found.scenario),
            "story_link": link_to(&found.story), "puzzle_link": link_to(&found.puzzle),
        })
    });
    json!({
        "question": question_json(question), "answer": answer, "text": outcome.sentence,
        "scope": outcome.scope, "states": progress.states, "generated": progress.generated,
        "states_per_depth": progress.states_per_depth, "bytes": progress.bytes,
        "counter_example": counter_example,
    })
}
