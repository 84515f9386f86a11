//! The ways in which a written-down run can begin: with the lines of its own script, with the name
//! of a playground, or with a whole scenario.

use super::acts::{self, Act};
use super::source::Source;
use faultline_kernel::{Knob, Time, Unit};
use faultline_scenario::catalogue::protocol_catalogue::{STARTS, protocol};
use faultline_scenario::script::{self, Played};
use faultline_scenario::sources::library;
use faultline_scenario::{Error, Input, Scenario, link, words};
use faultline_script::{LineKind, latency_text, percent_text, time_text};
use faultline_sim::MessageId;

/// The first lines of a script.
#[derive(Default)]
pub(super) struct Opening {
    pub(super) text: String,
    /// All acts of the run, among which those of these lines are marked as given.
    pub(super) acts: Vec<Act>,
    /// If they are those of the run's own script: up to when they tell the story.
    pub(super) left_at: Option<Time>,
    /// The messages that they leave late.
    pub(super) late: Vec<MessageId>,
    pub(super) lacks: Vec<String>,
}

/// The lines of the run's own script, up to where the reader has left it.
pub(super) fn of_script(
    source: &Source,
    text: &str,
    played: &Played,
) -> Result<Vec<Opening>, Error> {
    // New captions would replace a story that the script only carries.
    let carries_story = source.authored_steps > 0
        && script::outline(text).iter().all(|line| line.kind != LineKind::Step);
    let Some(whole) = played.scenario.as_ref().filter(|_| !carries_story) else {
        return Ok(Vec::new());
    };
    let mut own = acts::usual_form(whole)?;
    // The timers start at the end of a script, which is now somewhere else.
    own.pop_if(|last| last.input.switches_timers());
    let shared = source.acts.iter().zip(&own).take_while(|(act, own)| act.is(own)).count();
    let left_at = source.acts.get(shared).map_or(source.played_until, |act| act.at);
    let mut openings = Vec::new();
    for beginning in script::beginnings(text, &played.lines, left_at) {
        // The delay of a late message depends on when the script ends, so two endings differ in it.
        let ending =
            |ms| script::play_plainly(&format!("{}\nwait {ms}ms", beginning.text)).scenario;
        let [Some(one), Some(other)] = [1, 2].map(ending) else { continue };
        let plans = [acts::usual_form(&one)?, acts::usual_form(&other)?];
        let (mut acts, mut late) = (source.acts.clone(), Vec::new());
        for (index, act) in acts.iter_mut().enumerate() {
            let is_planned = plans.iter().all(|plan| plan.iter().any(|it| act.is(it)));
            act.is_given = index < shared || is_planned && !act.input.switches_timers();
            if let (Input::Delay { message, .. }, true) = (&act.input, act.is_given && !is_planned)
            {
                // If the line that made it late is left out, the delay needs a line of its own.
                act.is_given = plans[0].iter().any(|it| is_delay_of(&it.input, *message));
                late.extend(act.is_given.then_some(*message));
            }
        }
        if shared < own.len() {
            cut_plan_short(&mut acts[shared..]);
        }
        let lack = beginning.lacks_open_step.then(|| words::plain("lab-unwritten-open-step"));
        let (text, lacks) = (beginning.text, Vec::from_iter(lack));
        openings.push(Opening { text, acts, left_at: Some(left_at), late, lacks });
    }
    Ok(openings)
}

fn is_delay_of(input: &Input, delayed: MessageId) -> bool {
    matches!(input, Input::Delay { message, .. } if *message == delayed)
}

/// The first of a reader's acts has ended what the script still planned. So it keeps its exact
/// time, and needs a line even if it had no other effect.
fn cut_plan_short(acts: &mut [Act]) {
    let Some(first) = acts.chunk_by_mut(|one, next| one.at == next.at).next() else { return };
    first.iter_mut().for_each(|act| act.is_pinned = true);
    if first.iter().all(|act| !act.has_effect) {
        (first[0].input, first[0].has_effect) = (Input::Timers { on: true }, true);
    }
}

/// The starts of playgrounds from which `set` lines lead to this run, the nearest first.
pub(super) fn named(source: &Source) -> Vec<Opening> {
    // A story has more than its run: a summary, a subject, a premise.
    if source.authored_steps > 0 && source.script.is_none() {
        return Vec::new();
    }
    let mut found = Vec::from_iter(STARTS.iter().rev().filter_map(|id| from_start(source, id)));
    found.sort_by_cached_key(|opening| {
        let actions = opening.acts.iter().filter(|act| !act.is_given);
        opening.text.lines().count() + actions.count()
    });
    found
}

fn from_start(source: &Source, id: &str) -> Option<Opening> {
    let told = &source.told;
    let start = library::scenario(&told.protocol, id).ok()?;
    let mut lines = vec![format!("from {}/{id}", told.protocol)];
    lines.extend(settings(&start, told).ok()?);
    let text = lines.join("\n");
    let begun = script::play(&text).into_scenario().ok()?;
    let rest = |it: &Scenario| (it.rng, it.network.clone(), it.workload, it.disks.clone());
    if rest(&begun) != rest(told) {
        return None;
    }
    let mut acts = source.acts.clone();
    for planned in acts::usual_form(&begun).ok()? {
        acts.iter_mut().find(|act| !act.is_given && act.is(&planned))?.is_given = true;
    }
    Some(Opening { text, acts, ..Opening::default() })
}

/// The lines for the settings in which a run differs from a start.
fn settings(start: &Scenario, run: &Scenario) -> Result<Vec<String>, Error> {
    let entry = protocol(&run.protocol)?;
    let knob_line = |(knob, value): (&Knob, u64)| {
        let choices = entry.choice_names(knob.id).unwrap_or_default();
        let value = match (0..).zip(choices).find(|(number, _)| *number == value) {
            Some((_, name)) => (*name).to_owned(),
            None if knob.unit == Unit::Switch => if value == 0 { "off" } else { "on" }.to_owned(),
            None => value.to_string(),
        };
        format!("set {} = {value}", knob.id)
    };
    let all = |scenario: &Scenario| {
        let network = &scenario.network;
        let load = scenario.workload.map(|load| format!("every {}", time_text(Time(load.every.0))));
        let others = [
            format!("set loss = {}", percent_text(network.loss_ppm)),
            format!("set duplicates = {}", percent_text(network.duplicate_ppm)),
            format!("set latency = {}", latency_text(network.latency_us)),
            format!("set disk = {}", latency_text(network.disk_us)),
            format!("set load = {}", load.as_deref().unwrap_or("off")),
            format!("seed {}", scenario.seed),
        ];
        let knobs = entry.knobs.iter().zip(entry.values(scenario)?).map(knob_line);
        Ok::<_, Error>(Vec::from_iter(knobs.chain(others)))
    };
    let (usual, mut lines) = (all(start)?, all(run)?);
    lines.retain(|line| !usual.contains(line));
    Ok(lines)
}

/// The whole scenario, with the inputs that have no words.
pub(super) fn carried(source: &Source) -> Result<Opening, Error> {
    let bare = from_line(Scenario { inputs: Vec::new(), ..source.told.clone() });
    let (speller, mut acts) = (script::speller(&bare)?, source.acts.clone());
    let stays_inside = |act: &Act| {
        if act.has_effect {
            act.look(&source.run, |world| speller.action(world, &act.input)).is_none()
        } else {
            source.is_whole_story
        }
    };
    // Timers that a line has started run for good.
    let stopped = acts.iter().rposition(|act| act.keeps_timers_stopped).map_or(0, |last| last + 1);
    acts[..stopped].iter_mut().for_each(|act| act.is_given = true);
    for instant in acts[stopped..].chunk_by_mut(|one, next| one.at == next.at) {
        // Within an instant, the inputs of the scenario come before those of lines.
        let inside = instant.iter().rposition(stays_inside).map_or(0, |last| last + 1);
        instant[..inside].iter_mut().for_each(|act| act.is_given = true);
    }
    let inputs = acts::plan(acts.iter().filter(|act| act.is_given));
    let text = from_line(Scenario { inputs, ..source.told.clone() });
    Ok(Opening { text, acts, ..Opening::default() })
}

/// The whole scenario with all its inputs, exactly as they are spelled.
pub(super) fn with_all_inputs(source: &Source) -> Opening {
    let acts = source.acts.iter().map(|act| Act { is_given: true, ..act.clone() }).collect();
    Opening { text: from_line(source.told.clone()), acts, ..Opening::default() }
}

fn from_line(scenario: Scenario) -> String {
    let mut bare = Scenario { golden_us: None, ..scenario.without_positions() };
    bare.remove_descriptions();
    bare.library_id.clear();
    format!("from {}", link::encode_json(&bare.to_json()))
}
