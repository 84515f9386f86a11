//! Random interventions in every playground, story and tour.

use super::reader::Reader;
use super::{hidden_inputs, written};
use crate::library::tours::{scripts, tours};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{IS_FULL, iterations};
use faultline_explain::playground::{self, carried};
use faultline_kernel::Time;
use faultline_lab::writing::write_down;
use faultline_scenario::catalogue::protocol_catalogue::{STARTS, start_scene};
use faultline_scenario::{Input, Scenario, library, library_scenario, link, protocols};
use faultline_session::{Command, saved};

/// One of so many stories and chapters of tours is taken.
const STRIDE: usize = if IS_FULL { 1 } else { 4 };

fn seeds(usual: u64) -> u64 {
    iterations("FAULTLINE_WRITTEN_RUNS", usual)
}

fn playgrounds() -> Vec<Scenario> {
    protocols().map(|(it, _)| library_scenario(it.id, start_scene(it.id)).unwrap()).collect()
}

fn stories() -> Vec<Scenario> {
    let rows = library().into_iter().filter(|row| !STARTS.contains(&row.id));
    let all = rows.map(|row| library_scenario(row.protocol, row.id).unwrap());
    all.filter(|it| !it.is_swarm() && !it.steps.is_empty()).step_by(STRIDE).collect()
}

/// Lets a reader loose on each scenario. A failure is reported with the link of its run.
fn try_all(all: &[Scenario], seeds: u64, trial: impl Fn(&mut Reader) -> Result<(), String> + Sync) {
    let failures = for_each_on_all_cores(all, |scenario| {
        (0..seeds).find_map(|seed| {
            let mut reader = Reader::of(scenario.clone(), seed);
            let failure = trial(&mut reader).err()?;
            let (link, name) =
                (link::encode(&saved::scenario(reader.session.timeline())), &scenario.title);
            Some(format!("{} “{name}”, seed {seed}: {failure}\n#{link}", scenario.protocol))
        })
    });
    let failures = Vec::from_iter(failures.into_iter().flatten());
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// Checks that only a rare input is inside `from`, with those before it in its instant.
fn has_usual_actions_as_lines(reader: &Reader) -> Result<(), String> {
    has_lines_since(reader, Time::ZERO)
}

fn has_lines_since(reader: &Reader, since: Time) -> Result<(), String> {
    let text = written(&reader.session)?;
    let mut hidden = hidden_inputs(&text);
    hidden.retain(|(at, _)| *at >= since);
    let is_rare = |input: &Input| match input {
        Input::Request { request: Some(request), .. } => {
            ["client", "register"].iter().any(|key| request.get(key).is_some())
        }
        Input::Override(part) => !matches!(part, faultline_sim::Override::Disk(..)),
        Input::CrashSome { .. } => true,
        _ => matches!(input, Input::Bandwidth { scope: Some(_), .. }),
    };
    let last_ones = hidden.chunk_by(|one, next| one.0 == next.0).filter_map(<[_]>::last);
    match last_ones.into_iter().find(|(_, input)| !is_rare(input)) {
        Some(input) => Err(format!("{input:?} is hidden\n{text}")),
        None => Ok(()),
    }
}

/// Leaves a story at one of its steps, or on the way to one.
fn ask_what_if(reader: &mut Reader) {
    let steps = reader.session.timeline().opened_scenario().steps.clone();
    let step = reader.pick(steps).unwrap().at_us.0;
    let before = reader.below(2) * reader.below(30_000);
    let begin = reader.session.timeline().opened_scenario().story_begin().unwrap_or_default();
    reader.earliest = begin;
    reader.session.tell_story();
    reader.command(Command::RunTo(Time(step.saturating_sub(before)).max(begin)));
    for _ in 0..4 {
        reader.make_gesture();
        reader.move_in_time();
    }
}

#[test]
fn random_play_in_every_playground_is_written_as_lines() {
    try_all(&playgrounds(), seeds(20), |reader| {
        for _ in 0..20 {
            reader.move_in_time();
            reader.play_around();
        }
        reader.move_in_time();
        has_usual_actions_as_lines(reader)
    });
}

#[test]
fn every_slider_and_button_of_a_playground_has_words() {
    try_all(&playgrounds(), seeds(10), |reader| {
        reader.command(Command::RunTo(Time(100_000)));
        for index in 0..playground::controls_of(&reader.session).len() {
            reader.slide(index);
            for button in playground::narration_of(&reader.session, None).unwrap().buttons {
                reader.command(Command::Intervene(button.input));
            }
        }
        let text = written(&reader.session)?;
        let is_named = text.starts_with(&format!("from {}/", reader.session.timeline().protocol()));
        if is_named { Ok(()) } else { Err(format!("its start has no name\n{text}")) }
    });
}

#[test]
fn an_untouched_story_has_its_actions_as_lines() {
    try_all(&stories(), 1, |reader| has_usual_actions_as_lines(reader));
}

#[test]
fn a_what_if_in_a_story_is_written_as_lines() {
    try_all(&stories(), seeds(2), |reader| {
        ask_what_if(reader);
        has_usual_actions_as_lines(reader)
    });
}

#[test]
fn a_what_if_in_a_tour_continues_its_script() {
    let chapters = tours().into_iter().flat_map(|tour| scripts(&tour)).step_by(STRIDE);
    try_all(&Vec::from_iter(chapters), seeds(10), |reader| {
        ask_what_if(reader);
        // Where blocks are found once an hour, a single step goes beyond what `at` can name.
        if reader.session.timeline().end().time > Time(3_600_000_000) {
            let said =
                write_down(&reader.session).err().map(|it| it.to_string()).unwrap_or_default();
            return if said.contains("3600 s at most. Save it") { Ok(()) } else { Err(said) };
        }
        let (text, own) =
            (written(&reader.session)?, reader.session.timeline().opened_scenario().script());
        let continues =
            faultline_script::first_line(&text) == own.and_then(faultline_script::first_line);
        if continues { Ok(()) } else { Err(format!("it begins otherwise\n{text}")) }
    });
}

#[test]
fn five_minutes_of_play_fit_in_every_playground() {
    try_all(&playgrounds(), 1, |reader| {
        // The run never pauses, and the reader acts every five seconds.
        for turn in 0..60 {
            reader.command(Command::Play);
            for _ in 0..100 {
                reader.session.tick(50.0);
            }
            if turn % 3 == 2 { reader.make_gesture() } else { reader.press_button() }
        }
        has_usual_actions_as_lines(reader)
    });
}

#[test]
fn a_run_that_was_taken_into_the_playground_is_written_as_lines() {
    let chapters = tours().into_iter().flat_map(|tour| scripts(&tour)).step_by(STRIDE);
    try_all(&Vec::from_iter(chapters.chain(stories()).step_by(4)), 1, |reader| {
        let step =
            reader.pick(reader.session.timeline().opened_scenario().steps.clone()).unwrap().at_us;
        reader.command(Command::RunTo(step));
        (reader.session, reader.earliest) = (Reader::of(carried(&reader.session), 0).session, step);
        for _ in 0..4 {
            reader.move_in_time();
            reader.make_gesture();
        }
        // The script is gone, and no `at` line can say what happened while the timers were stopped.
        has_lines_since(reader, step)
    });
}
