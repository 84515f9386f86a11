//! A protocol's question as a form that the user can adjust.

use super::Network;
use super::texts::say;
use crate::base::error::quoted;
use crate::base::read_json::parse;
use crate::base::unknown_names::nearest_first;
use crate::catalogue::protocol_catalogue;
use crate::catalogue::words::TextArgument;
use crate::scenario::input_validation::check_bounds;
use crate::{Error, Input};
use faultline_explore::{Explorer, Setup};
use faultline_kernel::questions::{self, Budgets};
use faultline_kernel::{Knob, NodeId};

const TIMEOUTS_MAX: usize = 8;
const CRASHES_MAX: usize = 3;
const DUPLICATES_MAX: usize = 3;
const DELAYS_MAX: usize = 8;

/// A question, with the bounds, the network and the rules that the user has chosen.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Question {
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its id within the protocol.
    pub id: &'static str,
    /// The question. A violation means that the answer is yes.
    pub text: String,
    /// The orders in which messages may arrive.
    pub network: Network,
    /// The size of the cluster, and how often things may go wrong.
    pub bounds: Vec<Bound>,
    /// The rules that can be switched off.
    pub rules: Vec<Rule>,
}

/// A number that limits the search.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Bound {
    /// A knob, or one of `requests`, `timeouts`, `crashes`, `duplicates` and `delays`.
    pub id: &'static str,
    /// Its label.
    pub label: String,
    /// The smallest value allowed.
    pub min: u64,
    /// The largest value allowed.
    pub max: u64,
    /// The chosen value.
    pub value: u64,
}

/// A rule of the protocol.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Rule {
    /// The knob that breaks it.
    pub id: &'static str,
    /// The rule as a sentence.
    pub text: String,
    /// Whether it is switched off.
    pub is_off: bool,
}

/// Whether a protocol has questions. This needs neither the protocol nor the search.
#[must_use]
pub fn has_questions(protocol: &str) -> bool {
    include_str!(concat!(env!("OUT_DIR"), "/explored.txt")).split('\n').any(|id| id == protocol)
}

/// The questions of a protocol with their default bounds, the usual one first.
#[must_use]
pub fn questions(protocol: &str) -> Vec<Question> {
    let Some(explorer) = explorer(protocol) else { return Vec::new() };
    explorer.questions.iter().map(|it| Question::new(explorer.about.id, it)).collect()
}

/// The name of a model of the network.
#[must_use]
pub fn network_label(network: Network) -> String {
    match network {
        Network::AnyOrder => say("explore-any-order", &[]),
        Network::InOrder => say("explore-in-order", &[]),
    }
}

fn explorer(protocol: &str) -> Option<&'static Explorer> {
    faultline_worlds::EXPLORERS.iter().flatten().find(|it| it.about.id == protocol)
}

impl Question {
    fn new(protocol: &'static str, declared: &questions::Question) -> Self {
        let text = |kind: &str, id: &str| say(&format!("{protocol}-{kind}-{id}"), &[]);
        let size = |&Knob { id, min, max, default, .. }: &Knob| Bound {
            id,
            label: text("bound", id),
            min,
            max,
            value: default,
        };
        let mut bounds: Vec<Bound> = declared.sizes.iter().map(size).collect();
        let Budgets { requests, timeouts, crashes, duplicates, delays, .. } = declared.budgets;
        for (id, value, max, is_offered) in [
            ("requests", requests, declared.requests.len(), requests < Budgets::UNLIMITED),
            ("timeouts", timeouts, TIMEOUTS_MAX, !declared.timers.is_empty()),
            ("crashes", crashes, CRASHES_MAX, true),
            ("duplicates", duplicates, DUPLICATES_MAX, true),
            ("delays", delays, DELAYS_MAX, true),
        ] {
            if is_offered {
                let label = say(&format!("explore-bound-{id}"), &[]);
                bounds.push(Bound { id, label, min: 0, max: max as u64, value: value.into() });
            }
        }
        let rule =
            |it: &questions::Rule| Rule { id: it.knob, text: text("rule", it.knob), is_off: false };
        Self {
            protocol,
            id: declared.id,
            text: text("question", declared.id),
            network: declared.network,
            bounds,
            rules: declared.rules.iter().map(rule).collect(),
        }
    }

    /// Whether a bound means anything with the chosen network.
    #[must_use]
    pub fn applies(&self, bound: &Bound) -> bool {
        bound.id != "delays" || self.network == Network::InOrder
    }

    /// Changes a bound.
    ///
    /// # Errors
    /// If there is no such bound, or the value is out of its range.
    pub fn set_bound(&mut self, id: &str, value: u64) -> Result<(), Error> {
        let place = position("bound", id, self.bounds.iter().map(|it| it.id).collect())?;
        let bound = &mut self.bounds[place];
        check_bounds(id, value, bound.min, bound.max)?;
        bound.value = value;
        Ok(())
    }

    /// Switches a rule off.
    ///
    /// # Errors
    /// If there is no such rule.
    pub fn switch_off(&mut self, rule: &str) -> Result<(), Error> {
        let place = position("rule", rule, self.rules.iter().map(|it| it.id).collect())?;
        self.rules[place].is_off = true;
        Ok(())
    }

    /// What the search needs. The choices are checked here, since all fields are public.
    ///
    /// # Errors
    /// If a choice is not offered, or the protocol is not loaded.
    #[doc(hidden)]
    pub fn setup(&self, bytes_max: usize) -> Result<(&'static Explorer, Setup), Error> {
        let protocol = protocol_catalogue::protocol(self.protocol)?;
        let explorer = explorer(self.protocol).ok_or_else(|| Error::new("it has no questions"))?;
        let ids = explorer.questions.iter().map(|it| it.id).collect();
        let mut declared = explorer.questions[position("question", self.id, ids)?];
        let (mut offered, mut knobs) = (Self::new(self.protocol, &declared), Vec::new());
        declared.network = self.network;
        for &Bound { id, value, .. } in &self.bounds {
            offered.set_bound(id, value)?;
            match id {
                "requests" => declared.budgets.requests = value as u8,
                "timeouts" => declared.budgets.timeouts = value as u8,
                "crashes" => declared.budgets.crashes = value as u8,
                "duplicates" => declared.budgets.duplicates = value as u8,
                "delays" => declared.budgets.delays = value as u8,
                knob => knobs.push((knob, value)),
            }
        }
        for rule in self.rules.iter().filter(|rule| rule.is_off) {
            let ids = declared.rules.iter().map(|it| it.knob).collect();
            knobs.extend(declared.rules[position("rule", rule.id, ids)?].needs);
            knobs.push((rule.id, 1));
        }
        let mut setup = explorer.setup(declared, &knobs, bytes_max);
        for (_, json) in declared.requests {
            let input = Input::request(NodeId(0), Some(parse(json)?));
            let input = protocol.decode_input(&input, usize::MAX)?;
            if let faultline_sim::Input::Request { request, .. } = input {
                setup.requests.extend(request);
            }
        }
        Ok((explorer, setup))
    }

    /// A message whose arguments are the bounds.
    pub(super) fn say(&self, id: &str) -> String {
        let bounds = self.bounds.iter().map(|bound| (bound.id, bound.value.into()));
        let mut arguments: Vec<(&str, TextArgument)> = bounds.collect();
        // Of two arguments with one name the first counts.
        arguments.push(("timeouts", 0_u64.into()));
        say(id, &arguments)
    }

    /// An attribute of the question's own message.
    pub(super) fn attribute(&self, name: &str) -> String {
        self.say(&format!("{}-question-{}-{name}", self.protocol, self.id))
    }

    /// Sentences that say which rules are switched off.
    pub(super) fn rule_sentences(&self) -> Vec<String> {
        let sentence = |rule: &Rule| say("explore-rule-off", &[("rule", (&*rule.text).into())]);
        let off: Vec<String> = self.rules.iter().filter(|it| it.is_off).map(sentence).collect();
        if off.is_empty() { vec![say("explore-rules-on", &[])] } else { off }
    }
}

fn position(what: &str, id: &str, known: Vec<&str>) -> Result<usize, Error> {
    known.iter().position(|it| *it == id).ok_or_else(|| {
        let names = if known.is_empty() { "none".to_owned() } else { nearest_first(id, &known) };
        Error::new(format!("there is no {what} “{}”; there are {names}", quoted(id)))
    })
}
