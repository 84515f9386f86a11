//! Tells any run as a story, so that it has a strip, a sequence diagram, a film and a handout.
//!
//! The most important lines of its journal become steps, with captions in the third person.

mod captions;
mod choice;
mod lines;
mod situations;

use super::wording::message;
use faultline_kernel::Time;
use faultline_kernel::illustration::Phrase;
use faultline_picture::Moment;
use faultline_scenario::scenario::story::STEPS_MAX;
use faultline_scenario::words::{say, translated};
use faultline_scenario::{Error, Scenario, Step, protocol_title};
use faultline_session::{Command, Session};
use faultline_sim::ScheduledInput;

/// How many steps a journal gives. Only violations can make them more.
pub const RETOLD_STEPS_MAX: usize = 12;

/// The branch that is shown, as a scenario with a story. An untouched story stays as it is.
/// Otherwise the steps before the reader's first action are followed by steps from the journal.
///
/// It covers all that was played of the branch, whichever moment is shown. New captions are in the
/// current language. In the page, [`faultline_scenario::load_protocol`] must have loaded the
/// protocol.
///
/// # Errors
/// If the session is still being opened, the story would have too many steps, or the run depends on
/// an action at a node before all nodes had started.
pub fn retold(session: &Session) -> Result<Scenario, Error> {
    let timeline = session.timeline();
    if timeline.is_opening() {
        let text = message(&timeline.branch_run().play, "told-still-opening", &Phrase::default());
        return Err(Error::new(text.unwrap_or_default()));
    }
    let (mut story, left) = (shown_branch(session), departure(session));
    if left.is_none() && !story.steps.is_empty() {
        return Ok(story);
    }
    if super::began_in_playground(&story) && !super::gist::has_senders_title(&story) {
        let protocol = protocol_title(&story.protocol).into();
        story.title = say("lab-written-title", &[("protocol", protocol)]);
    }
    let (mut kept, mut new) = (Vec::new(), steps_of_what_if(session));
    if let Some((event, time)) = left {
        kept = steps_until(&story, time);
        story.summary.clear();
        let earlier = timeline.branch_run().moment_after(event).time;
        make_way(&mut kept, &mut new, time, earlier < time);
    }
    let focus = kept.last().and_then(|step| step.focus.clone());
    let mut steps = kept;
    steps.extend(new.into_iter().map(|step| Step { focus: focus.clone(), ..step }));
    let first = steps.first().map(|step| step.at_us);
    if let Some(step) = steps.first_mut() {
        step.begin_us = story.story_begin().min(first);
    }
    let (view, subject) = story.view_and_subject();
    let view = view.to_owned();
    story.open_us = left.and(story.open_us).min(first);
    story.remove_descriptions();
    story.steps = steps;
    (story.staging.focus, story.staging.subject) = (story.focus_for(&view), subject);
    (story.staging.is_retold, story.staging.is_in_tour) = (true, false);
    story.inputs = story.planned_inputs(&timeline.branch_run().play.run, u32::MAX)?;
    // That may add an event, so only the time says where it ends.
    (story.end, story.golden_us) = (Some(Moment { events: u32::MAX, ..timeline.end() }), None);
    story.library_id.clear();
    story.staging.known_as.clear();
    story.check()?;
    Ok(story)
}

/// The same for a file or a link. Its run ends where it was saved, or else at
/// [`Scenario::default_end`], but not before its last input.
///
/// # Errors
/// What is wrong with the scenario, that it is a swarm without a story, or that its run reaches its
/// maximum length.
pub fn retold_scenario(scenario: &Scenario) -> Result<Scenario, Error> {
    if scenario.is_swarm() {
        let refusal = || Error::new("this swarm has no story, and no single events to tell");
        return (!scenario.steps.is_empty()).then(|| scenario.clone()).ok_or_else(refusal);
    }
    let mut session = Session::open(scenario.clone())?;
    while session.work(u32::MAX) {}
    let is_saved = scenario.end.is_some() && session.timeline().end().time > Time::ZERO;
    if !is_saved {
        let inputs = session.timeline().branch_run().play.run.inputs().iter().map(|input| input.at);
        let end = inputs.fold(scenario.default_end(), Time::max);
        session.apply(Command::RunTo(end))?;
        while session.work(u32::MAX) {}
        if session.timeline().branch_run().play.run.is_full() {
            return Err(session.timeline().branch_run().play.why_full());
        }
    }
    retold(&session)
}

/// The steps from the journal alone: since the reader left the story, or else of the whole run.
pub(crate) fn steps_of_what_if(session: &Session) -> Vec<Step> {
    let (first, time) = departure(session).unwrap_or_default();
    let kept =
        session.timeline().opened_scenario().steps.partition_point(|step| step.at_us <= time);
    lines::steps(session, first, RETOLD_STEPS_MAX.min(STEPS_MAX.saturating_sub(kept)))
}

fn shown_branch(session: &Session) -> Scenario {
    let timeline = session.timeline();
    let (opened, play) = (timeline.opened_scenario(), &timeline.branch_run().play);
    let (branches, branch, moment, check) = Default::default();
    let (inputs, end) = (play.inputs(), Some(play.stored(opened.counting, timeline.end())));
    let open_us = opened.open_us.min(opened.steps.first().map(|step| step.at_us));
    Scenario { inputs, end, open_us, branches, branch, moment, check, ..opened.clone() }
}

/// The event and the time of the action with which the reader left the story.
fn departure(session: &Session) -> Option<(u32, Time)> {
    session.timeline().opened_scenario().steps.first()?;
    let run = &session.timeline().branch_run().play.run;
    let index = run.inputs()[..run.inputs_done()].iter().position(|it| it.after.is_some())?;
    let ScheduledInput { at, after, .. } = run.inputs()[index];
    let first = at.0.checked_sub(1).map_or(0, |before| run.log().count_until(Time(before)));
    let event = run.log().events_at(run.head().counting(), after?);
    Some((event.unwrap_or(first).max(first), at))
}

/// The steps up to the time at which the reader left. What is asked about a later time is left
/// out, because the run now goes another way.
fn steps_until(story: &Scenario, time: Time) -> Vec<Step> {
    let count = story.steps.partition_point(|step| step.at_us <= time);
    let kept = |index: usize| {
        let mut step = story.steps[index].clone();
        if step.your_move.take().is_some_and(|request| request == step.text) {
            step.text.clear();
        }
        step.question.take_if(|question| question.decided_at() > time);
        if index + 1 == count {
            (step.task, step.button) = (None, None);
        }
        let is_empty = step.text.is_empty() && step.question.is_none() && step.task.is_none();
        (!is_empty).then_some(step)
    };
    (0..count).filter_map(kept).collect()
}

/// A step shows all events of its time, so one at the time of the reader's action would show that
/// action too. It moves back a microsecond if it `can_move`, and otherwise tells the action itself.
fn make_way(kept: &mut [Step], new: &mut Vec<Step>, time: Time, can_move: bool) {
    let first = kept.partition_point(|step| step.at_us < time);
    if can_move {
        let earlier = Time(time.0 - 1);
        for step in kept {
            step.at_us = step.at_us.min(earlier);
            if let Some(task) = &mut step.task {
                task.start_us = task.start_us.min(Some(earlier));
            }
            let answers = step.question.iter_mut().flat_map(|question| &mut question.answers);
            for condition in answers.filter_map(|answer| answer.condition.as_mut()) {
                condition.at_us = condition.at_us.min(earlier);
            }
        }
    } else if let Some(step) = kept[first..].last_mut()
        && new.first().is_some_and(|action| action.at_us == time)
    {
        step.text = [translated(&step.text), &new.remove(0).text].join("\n\n");
        *step = Step { focus: step.focus.take(), ..step.bare() };
    }
}
