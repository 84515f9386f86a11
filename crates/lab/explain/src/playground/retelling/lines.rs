//! Reads the journal of a whole run, and makes steps of the lines that are chosen.

use super::captions::{self, Draft};
use super::choice::{self, Candidate};
use super::situations::{self, run_at};
use crate::playground::actions::Action;
use crate::playground::circumstances::{INPUTS_READ_MAX, RunAt};
use crate::playground::decisions::{Decision, Subject};
use crate::playground::journal::JournalIcon;
use faultline_kernel::playground::Sentence;
use faultline_scenario::Step;
use faultline_session::Session;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{ErasedValue, EventKind, Input, Record};

/// A protocol reads only the recent past, so it is asked once for so many events.
const PART_EVENTS: usize = 20_000;
/// How often it is asked at most.
const PARTS_MAX: usize = 16;
/// How many actions of one moment its caption names, and how many outcomes beside violations.
const ACTIONS_MAX: usize = 4;
const OUTCOMES_MAX: usize = 2;

type Line = (Candidate, Decision);

/// About `count` steps at most, about the shown branch from the event `first` on.
pub(super) fn steps(session: &Session, first: u32, count: usize) -> Vec<Step> {
    // A copy can go to other moments.
    let (mut play, end) =
        (session.timeline().branch_run().play.copy(), session.timeline().end().time);
    let outcomes = outcomes(session, &mut play);
    let run = run_at(&mut play, end);
    let mut actions = run.actions(usize::MAX);
    actions.retain(|action| action.event >= first && !only_sets_pace(run, action.event));
    let mut decisions = Vec::new();
    run.add_decisions(&mut decisions, first, &actions, outcomes.unwrap_or_default());
    let entries = decisions.into_iter();
    let mut lines: Vec<Line> =
        entries.filter_map(|entry| Some((candidate(run, &entry, &actions)?, entry))).collect();
    lines.sort_by_key(|(line, _)| line.time);
    let candidates: Vec<Candidate> = lines.iter().map(|(line, _)| *line).collect();
    // One step is kept for the ending.
    let times = choice::times(&candidates, count.saturating_sub(1));
    let (mut drafts, mut left_out) = (Vec::new(), 0);
    for moment in lines.chunk_by(|one, next| one.0.time == next.0.time) {
        left_out += moment.iter().map(|(line, _)| line.actions).sum::<u32>();
        if times.contains(&moment[0].0.time) {
            drafts.push(draft(run, moment, std::mem::take(&mut left_out)));
        }
    }
    let begin = run.play.run.log().get(first).map_or(end, |record| record.time);
    situations::add(&mut play, &mut drafts, [begin, end], count);
    captions::steps(&play, drafts, end)
}

/// The protocol's own outcomes from all parts of the run, if it has any.
fn outcomes(session: &Session, play: &mut ScenarioRun) -> Option<Vec<Sentence>> {
    let (events, inputs) = (play.head_events(), play.run.inputs_done());
    let parts = (events as usize / PART_EVENTS).max(inputs / INPUTS_READ_MAX) + 1;
    let parts = u32::try_from(parts.min(PARTS_MAX)).ok()?;
    let (mut all, mut known) = (Vec::new(), 0);
    for later_parts in (0..parts).rev() {
        let end =
            session.timeline().branch_run().moment_after(events - events / parts * later_parts);
        let run = run_at(play, end.time);
        let is_new = |it: &Sentence| run.reported_events(it).first() >= Some(&known);
        all.extend(run.outcomes_of_all_requests()?.into_iter().filter(is_new));
        known = run.moment.events;
    }
    Some(all)
}

/// Whether an event is an input of a certain kind.
fn is_input(run: RunAt<'_>, event: u32, is_wanted: fn(&Input<ErasedValue>) -> bool) -> bool {
    let record = run.play.run.log().get(event).filter(|it| it.kind() == EventKind::Input);
    let input = record.and_then(|record| run.play.run.inputs().get(record.other as usize));
    input.is_some_and(|scheduled| is_wanted(&scheduled.input))
}

/// Whether an action is about how the run is played, and not about what happens to the system.
fn only_sets_pace(run: RunAt<'_>, event: u32) -> bool {
    use faultline_sim::Input::{Ballot, Hold, Partner, StepByStep, Timers};
    is_input(run, event, |input| {
        matches!(input, StepByStep | Hold { .. } | Timers { .. } | Partner { .. } | Ballot { .. })
    })
}

fn candidate(run: RunAt<'_>, entry: &Decision, actions: &[Action]) -> Option<Candidate> {
    let time = run.moment_that_shows(entry.event, actions)?.time;
    let is_delivery = is_input(run, entry.event, |input| matches!(input, Input::Deliver { .. }));
    let actions = if let Subject::Action(_, count) = entry.subject { count } else { 0 };
    let (icon, topic) = (entry.icon, if is_delivery { "delivery" } else { entry.topic });
    Some(Candidate { time, icon, topic, actions, is_delivery })
}

/// The step for the lines of one moment. `actions` counts those since the step before.
fn draft(run: RunAt<'_>, moment: &[Line], actions: u32) -> Draft {
    let mut draft = Draft { time: moment[0].0.time, left_out: actions, ..Draft::default() };
    let mut later_actions = moment.iter().filter(|(line, _)| line.actions > 0).count();
    let mut outcomes = 0;
    for (line, entry) in moment {
        let kind = run.play.run.log().get(entry.event).map(Record::kind);
        let is_answer = matches!(entry.subject, Subject::Event) && kind == Some(EventKind::Answer);
        // The outcome before it has said that the request has succeeded.
        if is_answer && line.icon == JournalIcon::Success && draft.has_outcome {
            continue;
        }
        if line.actions > 0 {
            later_actions -= 1;
            if later_actions >= ACTIONS_MAX {
                continue;
            }
            draft.left_out -= line.actions;
        } else if line.icon != JournalIcon::Violation {
            outcomes += 1;
            if outcomes > OUTCOMES_MAX {
                continue;
            }
        }
        draft.needs_situation = (is_answer && !draft.has_outcome)
            || line.is_delivery
            || line.icon == JournalIcon::Violation;
        draft.has_action |= line.is_intervention();
        // An answer that comes at once leaves open what the other nodes make of the request.
        draft.has_outcome = line.actions == 0 && !(is_answer && draft.has_action);
        draft.sentences.extend(captions::of_entry(run, entry, line.is_delivery));
    }
    draft
}
