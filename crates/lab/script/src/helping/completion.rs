//! The words and phrases that an editor offers while a line is typed.

use super::forms;
use crate::base::lab::Lab;
use crate::base::wording::is_same_name;
use crate::reading::cast::Cast;
use crate::reading::patterns::{self, as_word};
use crate::reading::story_lines::PARTS;
use crate::reading::task_lines::TOOLS;
use crate::reading::words::{self, Words};
use crate::reading::{self, messages, origin, prose, timing};
use faultline_kernel::{Knob, Unit};

/// The actions come before `only to`. Only they are offered after a time.
const KEYWORDS: &str = "times out|crash|restart|pause|resume|partition|cut|heal|deliver|\
    disks take 50ms|the disk of|only to|\
    is lost|is late|is duplicated|takes 30ms|the duplicate|wait until|wait 200ms|at 250ms|expect|\
    a violation|no violation|a client waits|the answer is|set|seed|title|view|show|hide|begin|\
    point at|ask|because|task|goal|hint|using|button|your move|solution|name|place|\
    summary|known_as|mistake|after|then|without|if|example";
const AFTER_DELIVER: &str = "the last|the first|the duplicate|from|to";
const AFTER_POINT: &str = "at|from|to|the client|nothing|the link from|the links|the figure|inside";
const AFTER_GOAL: &str = "every node is up|some node is|at most|the last move was 100ms ago";

/// The words and phrases that suit a line which begins with `start`; none if the first line of the
/// script is wrong.
pub fn suggestions(lab: &dyn Lab, text: &str, start: &str) -> Vec<String> {
    let start = start.trim_start();
    let is_first = reading::outline::first_line(text).is_none_or(|it| it == start.trim_end());
    if prose::text_after(start, origin::KEYWORD).is_some() && is_first {
        return lab.playgrounds();
    }
    let Ok(script) = reading::read(lab, text) else { return Vec::new() };
    match timing::split(start).filter(|_| start.contains(' ')) {
        None => suiting(&script.cast, start),
        Some(Err(_)) => Vec::new(),
        Some(Ok((_, action))) => {
            let is_untimed = |phrase: &str| {
                KEYWORDS.split('|').skip_while(|it| *it != "only to").any(|it| it == phrase)
            };
            let mut all = suiting(&script.cast, action);
            all.retain(|phrase| !is_untimed(phrase));
            if !action.contains(' ') {
                all.extend(reading::direct::KEYWORDS.split('|').map(str::to_owned));
            }
            all
        }
    }
}

fn suiting(cast: &Cast<'_>, start: &str) -> Vec<String> {
    let (keyword, rest) = start.split_once(' ').unwrap_or_default();
    let owned = |phrases: &'static str| phrases.split('|').map(str::to_owned);
    let kinds = messages::names(cast).into_iter().map(str::to_owned);
    let mut all = Vec::from_iter(cast.names.iter().map(|name| as_word(name)));
    all.extend(cast.has_leaders().then(|| "the leader".to_owned()));
    match keyword.to_ascii_lowercase().as_str() {
        _ if start.starts_with(['>', '#']) => return Vec::new(),
        "set" => return settings(cast, rest),
        "view" => return cast.facts.views.iter().map(|view| (*view).to_owned()).collect(),
        "show" | "hide" => {
            let parts = PARTS.iter().filter_map(|(phrases, _)| phrases.split('|').next());
            return parts.chain(["everything"]).map(str::to_owned).chain(kinds).collect();
        }
        "point" if rest.contains(':') => return Vec::new(),
        "point" => all.extend(kinds.chain(owned(AFTER_POINT))),
        "deliver" => all.extend(kinds.chain(owned(AFTER_DELIVER))),
        "using" => {
            let tools = TOOLS.iter().filter_map(|(phrases, _)| phrases.split('|').next());
            return tools.chain(["the timeline back to 100ms"]).map(str::to_owned).collect();
        }
        "name" | "place" if !rest.contains(' ') => all.truncate(cast.names.len()),
        "place" => return vec!["at 50% 50%".to_owned()],
        "goal" => all.extend(conditions(cast).into_iter().chain(owned(AFTER_GOAL))),
        "after" | "then" | "without" if rest.starts_with("any ") => return suiting(cast, "using "),
        "after" | "then" | "without" | "example" | "solution" if rest.starts_with("set ") => {
            return suiting(cast, rest);
        }
        "expect" | "wait" | "-" | "if" => all.extend(conditions(cast)),
        _ if start.contains(':') => {
            return Vec::from_iter(forms::states(cast).iter().map(|it| shown(it)));
        }
        _ => {
            let vocabulary = cast.vocabulary;
            // Without a node before it, "proposes" would stand in the way of "propose".
            let words = words::split(keyword).unwrap_or_default();
            if !cast.take_nodes(&mut Words(&words)).is_empty() || keyword == "the" {
                all.extend(forms::own_actions(cast).iter().map(|form| shown(form)));
            }
            all.extend(vocabulary.requests.iter().map(|(it, _)| patterns::shown(it) + " at"));
            all.extend(kinds.chain(owned(KEYWORDS)));
            all.extend(owned("round|picks").filter(|_| vocabulary.has_partners));
            all.extend(vocabulary.ballots.as_ref().map(|_| "in ballot".to_owned()));
        }
    }
    all
}

/// An editor has no placeholder for a duration.
fn shown(form: &str) -> String {
    form.replace("TIME", "100ms")
}

fn conditions(cast: &Cast<'_>) -> Vec<String> {
    let mut all = Vec::from_iter(forms::node_tests(cast).iter().map(|form| shown(form)));
    for claim in forms::claims(cast) {
        // The author has typed the value by then.
        let value_end = claim.strip_prefix("TEXT").and_then(|rest| rest.split_once(' '));
        all.push(value_end.map_or(claim.as_str(), |(_, rest)| rest).to_owned());
    }
    all.extend(["until", "is not", "does not have", "at least"].map(str::to_owned));
    all
}

/// The knobs, or the values of the one that is named.
fn settings(cast: &Cast<'_>, written: &str) -> Vec<String> {
    let knobs = cast.facts.knobs.iter();
    let name = written.split_once([' ', '=']).map(|(name, _)| name);
    let Some(knob) = knobs.clone().find(|it| name.is_some_and(|name| is_same_name(name, it.id)))
    else {
        return knobs.map(|knob| knob.id).chain(["disk = 50ms"]).map(str::to_owned).collect();
    };
    let values = values_of(cast, knob);
    // A phrase that begins with the knob also completes its sign.
    let settings = values.iter().map(|value| format!("{} = {value}", knob.id));
    if written.contains('=') { values } else { settings.collect() }
}

fn values_of(cast: &Cast<'_>, knob: &Knob) -> Vec<String> {
    let choices = cast.lab.choices(cast.about().id, knob.id);
    match knob.unit {
        _ if !choices.is_empty() => choices.iter().map(|choice| as_word(choice)).collect(),
        Unit::Switch => vec!["on".to_owned(), "off".to_owned()],
        Unit::Millis => vec![format!("{}ms", knob.default)],
        Unit::Count => vec![knob.default.to_string()],
    }
}
