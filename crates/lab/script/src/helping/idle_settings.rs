//! Warns of settings that cannot matter in a script, and says what would make them matter.
//!
//! What a knob needs is in the table `needs` of its protocol. That it only sets a timer which
//! stands still is found by playing the script without it.

use crate::base::limits::WAIT_MAX;
use crate::base::report::{Remark, RemarkKind};
use crate::base::vocabulary::look_up;
use crate::playing::{self, Outcome};
use crate::reading::cast::Cast;
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::variation::Variation;
use crate::reading::{self, Script};
use faultline_kernel::{Knob, NodeId, Span, Time};
use faultline_sim::{Progress, Run};
use serde_json::Value;

const SLOW_DISK: &str = "a slow disk";
const RESTART: &str = "a restart";
/// How many steps of two runs are compared for all settings of a script together.
const STEPS_MAX: usize = 5_000;
/// How often the script is played again.
const REPLAYS_MAX: usize = 4;

/// A script that was played to its end.
struct Played<'a> {
    script: &'a Script<'a>,
    outcome: &'a Outcome,
    scenario: &'a Value,
    steps_left: usize,
    replays_left: usize,
}

/// The warnings about the lines that set knobs, each given with its knob and its value.
pub(crate) fn warnings(
    script: &Script<'_>,
    outcome: &Outcome,
    settings: &[(usize, String, u64)],
) -> Vec<Remark> {
    let has_error = outcome.remarks.iter().any(|remark| remark.kind == RemarkKind::Error);
    let Some(scenario) = outcome.scenario.as_ref().filter(|_| !has_error) else {
        return Vec::new();
    };
    let mut played =
        Played { script, outcome, scenario, steps_left: STEPS_MAX, replays_left: REPLAYS_MAX };
    let warning = |(line, id, value): &(usize, String, u64)| {
        let knob = script.cast.facts.knobs.iter().find(|knob| knob.id == id)?;
        let (last, _, final_value) = settings.iter().rfind(|(_, other, _)| other == id)?;
        let reason = if final_value != value {
            format!("line {last} sets it again, and only the last value counts; remove one of them")
        } else if *value == knob.default || last != line {
            return None;
        } else {
            played.unmet_need(knob).or_else(|| played.stopped_timer(knob))?
        };
        let text = format!("{id} makes no difference here, because {reason}");
        Some(Remark::new(*line, RemarkKind::Warning, text))
    };
    settings.iter().filter_map(warning).collect()
}

impl Played<'_> {
    fn has_story_line(&self, is_it: impl Fn(&StoryLine) -> bool) -> bool {
        let mut statements = self.script.lines.iter().map(|line| &line.statement);
        statements.any(|it| matches!(it, Ok(Statement::Story(line)) if is_it(line)))
    }

    /// Whether the run is meant to go on beyond the lines, or is told to a reader, who can start
    /// the timers and restart nodes.
    fn is_open_ended(&self) -> bool {
        self.script.cast.origin.is_some()
            || self.has_story_line(|line| {
                matches!(line, StoryLine::Task(_) | StoryLine::Caption(_) | StoryLine::Move(_))
            })
    }

    fn has_input(&self, kind: &str) -> bool {
        self.scenario["inputs"].as_array().into_iter().flatten().any(|input| input["do"] == kind)
    }

    /// The first need of a knob that the script does not meet, with the line that would.
    fn unmet_need(&self, knob: &Knob) -> Option<String> {
        let cast = &self.script.cast;
        look_up(cast.vocabulary.needs, knob.id)?.split("; ").find_map(|need| match need {
            SLOW_DISK => (!self.has_slow_disk()).then(|| {
                "writes to disk take no time; add “set disk = 50ms” below this line".to_owned()
            }),
            // A node that is given a starting state reads it as it would after a restart.
            RESTART if self.is_open_ended() || self.scenario["disks"].is_object() => None,
            RESTART => (!self.has_input("restart")).then(|| {
                "no node restarts; add lines that “crash” a node and “restart” it".to_owned()
            }),
            // With a slider, the reader may change the other knob.
            _ if self.has_story_line(|line| matches!(line, StoryLine::Slider(_))) => None,
            _ => unmet_setting(cast, need),
        })
    }

    fn has_slow_disk(&self) -> bool {
        let cast = &self.script.cast;
        let starts_slow =
            |run: Run| cast.nodes().any(|node| run.head().network().disk(node).max > Span::ZERO);
        let offers_speed = |line: &StoryLine| {
            let StoryLine::TaskRule(_, Value::Array(tools)) = line else { return false };
            tools.iter().any(|tool| tool == "disk")
        };
        self.has_input("disk")
            || self.has_story_line(offers_speed)
            || cast.lab.start(self.scenario).is_ok_and(starts_slow)
    }

    /// The reason, if a knob changes nothing but the time that a timer has left.
    fn stopped_timer(&mut self, knob: &Knob) -> Option<String> {
        if self.is_open_ended() {
            return None;
        }
        let (cast, mut usual) = (&self.script.cast, self.scenario.clone());
        usual["config"][knob.id] = knob.default.into();
        let runs = [cast.lab.start(self.scenario).ok()?, cast.lab.start(&usual).ok()?];
        let (timer, span) = self.only_other_timer(runs)?;
        // The times of the inputs can follow from the knob too, as the end of a node's work does.
        self.replays_left = self.replays_left.checked_sub(1)?;
        let text =
            Variation::of(cast.lab, &self.script.text, None, &[(knob.id, knob.default)])?.text;
        let other = playing::play(&reading::read(cast.lab, &text).ok()?);
        let kinds = |outcome: &Outcome| Vec::from_iter(outcome.remarks.iter().map(|it| it.kind));
        let is_same = kinds(&other) == kinds(self.outcome)
            && other.scenario?["inputs"] == self.scenario["inputs"];
        let (timer, ms) = (
            cast.about().timers[usize::from(timer)].id,
            (span.0 / 1_000 + 1).min(WAIT_MAX.0 / 1_000),
        );
        is_same.then(|| {
            format!(
                "it sets the {timer} timer, and timers run only during a “wait”; add a line such \
                 as “wait {ms}ms”"
            )
        })
    }

    /// If two runs differ only in their timers: the kind of the last that differs, and for how
    /// long the first run sets it.
    fn only_other_timer(&mut self, mut runs: [Run; 2]) -> Option<(u8, Span)> {
        let (end, mut found) = (Time(self.scenario["golden_us"].as_u64()?), None);
        loop {
            self.steps_left = self.steps_left.checked_sub(1)?;
            let first = runs[0].log().len();
            let progress = runs.each_mut().map(|run| run.step(end));
            let [one, other] =
                runs.each_ref().map(|run| run.log().iter_from(first).map(|it| it.bytes()));
            if !one.eq(other) {
                return None;
            }
            if progress[0] == Progress::Done {
                return found;
            }
            if let Some(node) = runs[0].head().touched() {
                if runs[0].head().node_view(node) != runs[1].head().node_view(node) {
                    return None;
                }
                found = other_timer(&runs, node).or(found);
            }
        }
    }
}

/// A timer of a node that both runs have set, but for different times.
fn other_timer([own, usual]: &[Run; 2], node: NodeId) -> Option<(u8, Span)> {
    let (own, usual) = (own.head(), usual.head());
    let timer = own.armed_timers(node).find(|timer| {
        usual.armed_timers(node).any(|it| it.key == timer.key && it.deadline != timer.deadline)
    })?;
    Some((timer.kind, timer.deadline.since(own.now())))
}

/// The reason, if the knobs have none of the settings in a need such as `order = fifo`. A number
/// above 0 stands for any such number.
fn unmet_setting(cast: &Cast<'_>, need: &str) -> Option<String> {
    let is_met = |setting: &str| {
        let (name, written) = setting.split_once(" = ")?;
        let (id, value) = cast.lab.knob(cast.about().id, name, written).ok()?;
        let is_example = written.parse::<u64>().is_ok_and(|number| number > 0);
        Some(if is_example { cast.value_of(&id) > 0 } else { cast.value_of(&id) == value })
    };
    if need.split(" or ").any(|setting| is_met(setting) != Some(false)) {
        return None;
    }
    let (name, _) = need.split_once(" = ")?;
    let lines = need.replace(" or ", "” or “set ");
    Some(format!("it depends on {name}; it needs “set {lines}”"))
}
