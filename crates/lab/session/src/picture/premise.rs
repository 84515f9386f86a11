//! The premise of a run in words, read from its settings.

use super::Direction;
use crate::run::input_sentences::{groups_text, percent, range};
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{Knob, Span, SpanRange, Time, Unit};
use faultline_picture::{Statement, StatementKind as Kind};
use faultline_scenario::Scenario;
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::words::{self, MessageTable, TextArgument, span};
use faultline_sim::{Input, MessageScope, NetworkConfig, Override};
use std::sync::LazyLock;

/// How many settings for parts of the network are stated, and how many changes of the network in a
/// scenario get their space.
const PARTS_MAX: usize = 4;
const CHANGES_MAX: usize = 16;

/// The texts of `premise.ftl`. A knob's attribute `.premise` is loaded with its protocol.
static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| words::table(include_str!(concat!(env!("OUT_DIR"), "/premise.txt"))));

/// What holds at the moment of the picture.
pub(super) fn now(play: &ScenarioRun, scenario: &Scenario) -> Vec<Statement> {
    let (mut network, mut since) = (Settings::at_start(scenario), Time::ZERO);
    for scheduled in play.run.inputs().iter().take(play.run.view().inputs_done()) {
        if network.apply(&scheduled.input) {
            since = scheduled.at;
        }
    }
    let mut of_network = network.statements(play, scenario);
    of_network.iter_mut().for_each(|statement| statement.since = since);
    [of_knobs(play, scenario), of_network].concat()
}

/// The broken and changed rules as sentences, for a picture that has no line for its premise.
pub fn broken_rules(play: &ScenarioRun, direction: Direction<'_>) -> Vec<String> {
    if direction.hidden().has("rules") {
        return Vec::new();
    }
    let rules = of_knobs(play, direction.scenario).into_iter();
    let rules = rules.filter(|it| matches!(it.kind, Kind::BrokenRule));
    rules.map(|rule| [&rule.headings[0], " ", &rule.text].concat()).collect()
}

/// What holds at the start, and after each change of the network that the scenario has.
pub(super) fn planned(play: &ScenarioRun, scenario: &Scenario) -> Vec<Vec<Statement>> {
    let (knobs, mut network) = (of_knobs(play, scenario), Settings::at_start(scenario));
    let all = |network: &Settings| [knobs.clone(), network.statements(play, scenario)].concat();
    let first = all(&network);
    let later = scenario.inputs.iter().filter_map(|it| {
        let has_changed = network.apply(&it.input);
        has_changed.then(|| all(&network))
    });
    std::iter::once(first).chain(later.take(CHANGES_MAX)).collect()
}

fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    words::say_from(&TEXTS, id, arguments).unwrap_or_default()
}

fn statement(id: &'static str, kind: Kind, text: String) -> Statement {
    let (headings, short) = Default::default();
    Statement { id, kind, headings, text, short, since: Time::ZERO }
}

/// The broken rules, then the knobs that the scenario names, in its order.
fn of_knobs(play: &ScenarioRun, scenario: &Scenario) -> Vec<Statement> {
    let knobs = play.protocol.knobs;
    let is_broken = |knob: &&Knob| play.protocol.alters_rule(knob) && value_of(knob, scenario) != 0;
    let headings = |knob: &Knob| match knob.breaks {
        Some(_) => ["premise-broken", "premise-broken-short"],
        None => ["premise-changed"; 2],
    };
    let broken = knobs.iter().filter(is_broken).map(|knob| Statement {
        id: knob.id,
        kind: Kind::BrokenRule,
        headings: headings(knob).map(|id| say(id, &[])),
        text: knob_text(play, scenario, knob),
        short: String::new(),
        since: Time::ZERO,
    });
    let named = scenario.staging.premise().iter();
    let named = named.filter_map(|id| knobs.iter().find(|knob| knob.id == id));
    let named = named.filter(|knob| !is_broken(knob));
    let all = broken.chain(
        named.map(|knob| statement(knob.id, Kind::Setting, knob_text(play, scenario, knob))),
    );
    all.filter(|it| !it.text.is_empty()).collect()
}

fn value_of(knob: &Knob, scenario: &Scenario) -> u64 {
    scenario.config.get(knob.id).copied().unwrap_or(knob.default)
}

/// The value of a knob: selections choose by its number.
fn argument(knob: &Knob, scenario: &Scenario) -> TextArgument {
    match value_of(knob, scenario) {
        // Unlike a measured time, a setting is not rounded.
        millis if knob.unit == Unit::Millis && (millis < 1_000 || millis % 100 == 0) => {
            TextArgument::from(millis).shown_as(span(Span::millis(millis)))
        }
        millis if knob.unit == Unit::Millis => {
            let shown = words::say("word-millis", &[("number", millis.into())]);
            TextArgument::from(millis).shown_as(shown)
        }
        number => number.into(),
    }
}

/// The knob's own text, or else its label and its value.
fn knob_text(play: &ScenarioRun, scenario: &Scenario, knob: &Knob) -> String {
    let (protocol, value) = (play.protocol, value_of(knob, scenario));
    let mut arguments = vec![("value", argument(knob, scenario))];
    arguments.extend(protocol.knobs.iter().map(|it| (it.id, argument(it, scenario))));
    let id = [protocol.about.id, "knob", knob.id, "premise"];
    if let Some(own) = words::say_if_known(&id, &arguments) {
        return own;
    }
    let (label, names) = protocol.label_and_values(knob.id);
    let name = names.into_iter().find(|it| it.1 == value).map(|it| it.0.into());
    match (knob.unit, value) {
        (Unit::Switch, 0) => say("premise-off", &[("label", label.into())]),
        (Unit::Switch, _) => label,
        _ => {
            let value = name.unwrap_or_else(|| argument(knob, scenario));
            say("premise-setting", &[("label", label.into()), ("value", value)])
        }
    }
}

/// The arguments that say for which messages a setting holds: `$scope`, and the nodes of that.
fn scope_arguments(
    names: &NodeNames,
    scope: Option<&MessageScope>,
) -> Vec<(&'static str, TextArgument)> {
    match scope {
        None => vec![("scope", "all".into())],
        Some(MessageScope::Node(node)) => {
            vec![("scope", "node".into()), ("node", names.node(*node))]
        }
        Some(MessageScope::Groups(groups)) => {
            vec![("scope", "groups".into()), ("groups", groups_text(names, groups).into())]
        }
        Some(MessageScope::Link { from, to, both }) => {
            let scope = if *both { "both" } else { "link" };
            vec![("scope", scope.into()), ("from", names.node(*from)), ("to", names.node(*to))]
        }
    }
}

/// The settings of the network, the disks and the load.
struct Settings {
    /// The time between two requests.
    load: Option<Span>,
    whole: NetworkConfig,
    parts: Vec<Override>,
}

impl Settings {
    fn at_start(scenario: &Scenario) -> Self {
        let load = scenario.workload.map(|load| load.every);
        let mut settings = Self { load, whole: scenario.network.config(), parts: Vec::new() };
        for part in scenario.network.overrides().unwrap_or_default() {
            settings.set(&part);
        }
        settings
    }

    /// Returns whether the input is about these settings.
    fn apply<R>(&mut self, input: &Input<R>) -> bool {
        let range = |min, max| SpanRange { min: Span(min), max: Span(max) };
        match *input {
            Input::Loss { ppm } => self.whole.loss_ppm = ppm,
            Input::Duplication { ppm } => self.whole.duplicate_ppm = ppm,
            Input::Latency { min_us, max_us } => self.whole.latency = range(min_us, max_us),
            Input::Disk { min_us, max_us } => self.whole.disk = range(min_us, max_us),
            Input::Override(ref part) => self.set(part),
            Input::Load { every, .. } => self.load = every,
            _ => return false,
        }
        true
    }

    /// Of very many it keeps the latest.
    fn set(&mut self, part: &Override) {
        let removal = part.removal();
        self.parts.retain(|known| known.removal() != removal);
        self.parts.extend((*part != removal).then(|| part.clone()));
        if self.parts.len() > CHANGES_MAX {
            self.parts.remove(0);
        }
    }

    fn statements(&self, play: &ScenarioRun, scenario: &Scenario) -> Vec<Statement> {
        let is_named = |id: &str| {
            scenario.staging.premise().iter().any(|it| it == id) && !play.protocol.has_knob(id)
        };
        let said = |kind, id: &'static str, value: String, scope: Option<&MessageScope>| {
            let mut arguments = scope_arguments(play.names(), scope);
            arguments.push(("value", value.into()));
            let short = say(&[id, "-short"].concat(), &arguments);
            Statement {
                short,
                ..statement(id.trim_start_matches("premise-"), kind, say(id, &arguments))
            }
        };
        let time = |id, times: &SpanRange, scope: Option<&MessageScope>| {
            said(Kind::Setting, id, range(times.min, times.max), scope)
        };
        let share =
            |id, ppm: u32, scope: Option<&MessageScope>| said(Kind::Fault, id, percent(ppm), scope);
        let NetworkConfig { latency, loss_ppm, duplicate_ppm, disk } = self.whole;
        let whole = [
            self.load.filter(|_| is_named("load")).map(|every| {
                let is_random = scenario.workload.is_some_and(|load| load.random);
                let id = if is_random { "premise-random-load" } else { "premise-load" };
                said(Kind::Setting, id, span(every), None)
            }),
            is_named("latency").then(|| time("premise-latency", &latency, None)),
            (is_named("disk") && disk.max.0 > 0).then(|| time("premise-disk", &disk, None)),
            (loss_ppm > 0).then(|| share("premise-loss", loss_ppm, None)),
            (duplicate_ppm > 0).then(|| share("premise-duplication", duplicate_ppm, None)),
        ];
        let parts = self.parts.iter().filter_map(|part| match part {
            Override::Latency(of, Some(times)) if is_named("links") => {
                Some(time("premise-latency", times, Some(of)))
            }
            Override::Disk(node, Some(times)) if is_named("disk") => {
                Some(time("premise-disk", times, Some(&MessageScope::Node(*node))))
            }
            Override::Loss(of, Some(ppm)) if *ppm != loss_ppm => {
                Some(share("premise-loss", *ppm, Some(of)))
            }
            Override::Duplication(of, Some(ppm)) if *ppm != duplicate_ppm => {
                Some(share("premise-duplication", *ppm, Some(of)))
            }
            _ => None,
        });
        whole.into_iter().flatten().chain(parts.take(PARTS_MAX)).collect()
    }
}
