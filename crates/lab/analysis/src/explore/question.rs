//! A protocol's question as a form that the user can adjust.

use super::texts::say;
use faultline_explore::{Explorer, Setup};
use faultline_kernel::questions::{self, Budgets, Network};
use faultline_kernel::{Knob, NodeId, Unit};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::input_validation::check_bounds;
use faultline_scenario::words::{TextArgument, word};
use faultline_scenario::{Error, Input, nearest_first, quoted};

const TIMEOUTS_MAX: usize = 8;
const CRASHES_MAX: usize = 3;
const DUPLICATES_MAX: usize = 3;
const DELAYS_MAX: usize = 8;

/// A question, with the bounds, the network and the rules that the user has chosen.
#[derive(Clone, PartialEq, Eq, Debug)]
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
pub struct Rule {
    /// The knob that breaks it.
    pub id: &'static str,
    /// The rule as a sentence; for one of [`Question::more_rules`], what nodes do instead.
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

pub(super) fn explorer(protocol: &str) -> Option<&'static Explorer> {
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

    /// The protocol's other switches that break or change a rule, if it is loaded.
    #[must_use]
    pub fn more_rules(&self) -> Vec<Rule> {
        let Ok(protocol) = protocol_catalogue::protocol(self.protocol) else { return Vec::new() };
        let rule = |knob: &Knob| Rule { id: knob.id, text: self.label(knob.id), is_off: false };
        let is_new = |knob: &&Knob| self.rules.iter().all(|rule| rule.id != knob.id);
        protocol
            .knobs
            .iter()
            .filter(is_new)
            .filter(|it| protocol.alters_rule(it))
            .map(rule)
            .collect()
    }

    /// The protocol's quorum sizes that are not among the bounds, if it is loaded.
    #[must_use]
    pub fn more_bounds(&self) -> Vec<Bound> {
        self.knobs_as_bounds(is_quorum_size)
    }

    fn knobs_as_bounds(&self, is_wanted: fn(&Knob) -> bool) -> Vec<Bound> {
        let knobs = protocol_catalogue::protocol(self.protocol).map_or(&[][..], |it| it.knobs);
        let is_new = |knob: &&Knob| self.bounds.iter().all(|bound| bound.id != knob.id);
        let bound = |&Knob { id, min, max, default, .. }: &Knob| Bound {
            id,
            label: self.label(id),
            min,
            max,
            value: default,
        };
        knobs.iter().filter(is_new).filter(|knob| is_wanted(knob)).map(bound).collect()
    }

    fn label(&self, knob: &str) -> String {
        word(&[self.protocol, "knob", knob])
    }

    /// Changes a bound. Any switch or quorum size of the protocol becomes a bound when it is set.
    ///
    /// # Errors
    /// If there is no such bound, or the value is out of its range.
    pub fn set_bound(&mut self, id: &str, value: u64) -> Result<(), Error> {
        let more = self.knobs_as_bounds(|knob| knob.unit == Unit::Switch || is_quorum_size(knob));
        let mut all = [self.bounds.clone(), more].concat();
        let place = position("bound", id, all.iter().map(|it| it.id).collect())?;
        let bound = Bound { value, ..all.swap_remove(place) };
        check_bounds(id, value, bound.min, bound.max)?;
        match self.bounds.get_mut(place) {
            Some(known) => *known = bound,
            None => self.bounds.push(bound),
        }
        Ok(())
    }

    /// Switches a rule off. One of [`Self::more_rules`] is added to the rules.
    ///
    /// # Errors
    /// If there is no such rule.
    pub fn switch_off(&mut self, rule: &str) -> Result<(), Error> {
        let mut all = [self.rules.clone(), self.more_rules()].concat();
        let place = position("rule", rule, all.iter().map(|it| it.id).collect())?;
        match self.rules.get_mut(place) {
            Some(known) => known.is_off = true,
            None => self.rules.push(Rule { is_off: true, ..all.swap_remove(place) }),
        }
        Ok(())
    }

    /// What the search needs. The choices are checked here, since all fields are public.
    ///
    /// # Errors
    /// If a choice is not offered, or the protocol is not loaded.
    pub fn setup(&self, bytes_max: usize) -> Result<(&'static Explorer, Setup), Error> {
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
            offered.switch_off(rule.id)?;
            let listed = declared.rules.iter().filter(|it| it.knob == rule.id);
            knobs.extend(listed.flat_map(|it| it.needs));
            // Of two values for one knob the first counts.
            knobs.insert(0, (rule.id, 1));
        }
        Ok((explorer, with_requests(explorer, explorer.setup(declared, &knobs, bytes_max))?))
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

    /// Sentences that say which rules are switched off, and which other knobs are set.
    pub(super) fn rule_sentences(&self) -> Vec<String> {
        let usual = questions(self.protocol).into_iter().find(|it| it.id == self.id);
        let usual = usual.as_ref().unwrap_or(self);
        let rule = |rule: &Rule| match usual.rules.iter().any(|it| it.id == rule.id) {
            true => say("explore-rule-off", &[("rule", (&*rule.text).into())]),
            false => say("explore-rule-changed", &[("change", (&*rule.text).into())]),
        };
        let setting = |it: &Bound| {
            say("explore-setting", &[("label", (&*it.label).into()), ("value", it.value.into())])
        };
        let added = self.bounds.iter().filter(|it| usual.bounds.iter().all(|own| own.id != it.id));
        let off = self.rules.iter().filter(|it| it.is_off).map(rule);
        let all: Vec<String> = off.chain(added.map(setting)).collect();
        if all.is_empty() { vec![say("explore-rules-on", &[])] } else { all }
    }
}

fn is_quorum_size(knob: &Knob) -> bool {
    knob.unit == Unit::Count && knob.id.ends_with("quorum")
}

/// Reads the requests of a setup's question.
pub(super) fn with_requests(explorer: &Explorer, mut setup: Setup) -> Result<Setup, Error> {
    let protocol = protocol_catalogue::protocol(explorer.about.id)?;
    for (_, json) in setup.question.requests {
        let input = Input::request(NodeId(0), Some(parse(json)?));
        let input = protocol.decode_input(&input, usize::MAX)?;
        if let faultline_sim::Input::Request { request, .. } = input {
            setup.requests.extend(request);
        }
    }
    Ok(setup)
}

fn position(what: &str, id: &str, known: Vec<&str>) -> Result<usize, Error> {
    known.iter().position(|it| *it == id).ok_or_else(|| {
        let names = if known.is_empty() { "none".to_owned() } else { nearest_first(id, &known) };
        Error::new(format!("there is no {what} “{}”; there are {names}", quoted(id)))
    })
}
