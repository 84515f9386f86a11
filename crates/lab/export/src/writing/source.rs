//! The run that is to be written down.

use super::acts::{self, Act};
use super::comparing::first_difference;
use faultline_explain::retelling::retold;
use faultline_kernel::{Span, Time};
use faultline_scenario::scenario::planning::as_planned;
use faultline_scenario::{Error, Scenario, Step, words};
use faultline_script::WORK_MAX;
use faultline_session::Session;
use faultline_sim::{Progress, Run};

/// The run is compared for so long after its end, so that the last time can be rounded up.
const MARGIN: Span = Span::millis(10);

/// The branch that a session shows.
pub(super) struct Source {
    /// The branch with its story. All its inputs are planned.
    pub(super) told: Scenario,
    /// The script with which the session was opened.
    pub(super) script: Option<String>,
    /// How many of the first steps are a story's own, and not from the journal.
    pub(super) authored_steps: usize,
    /// Whether it is a story that the reader has not changed.
    pub(super) is_whole_story: bool,
    /// The last time that the script has to reach.
    pub(super) played_until: Time,
    /// The moment that the session shows.
    pub(super) shown_at: Time,
    /// The run of `told`, which was played up to `end`.
    pub(super) run: Run,
    pub(super) end: Time,
    pub(super) acts: Vec<Act>,
}

impl Source {
    pub(super) fn of(session: &Session) -> Result<Self, Error> {
        let (opened, mut shown) =
            (session.timeline().opened_scenario(), session.timeline().branch_run().play.copy());
        let too_long = || super::refusal(&words::plain("lab-unwritten-long"));
        let events_max = u32::try_from(WORK_MAX).unwrap_or(u32::MAX);
        let budget = events_max.checked_sub(shown.head_events()).ok_or_else(too_long)?;
        let mut told = retold(session)?;
        let decided = told.steps.iter().filter_map(|it| Some(it.question.as_ref()?.decided_at()));
        let last_times = [
            decided.max(),
            told.steps.last().map(|it| it.at_us),
            told.inputs.last().map(|it| it.at),
        ];
        let is_whole_story = told.has_steps_of(opened);
        let played = if is_whole_story { Time::ZERO } else { session.timeline().end().time };
        let played_until = last_times.into_iter().flatten().fold(played, Time::max);
        let end = played_until.max(shown.head_time()) + MARGIN;
        if shown.run.advance(end, budget) != Progress::Done {
            return Err(too_long());
        }
        told.inputs = as_planned(&shown.run, told.inputs);
        if let Some(time) = first_difference(shown.run.log(), &told, end)? {
            return Err(super::refusal(&super::difference(time)));
        }
        let left_at = shown.run.inputs().iter().find(|it| it.after.is_some()).map(|it| it.at);
        let is_authored =
            |step: &&Step| is_whole_story || !opened.steps.is_empty() && Some(step.at_us) < left_at;
        let authored_steps = told.steps.iter().take_while(is_authored).count();
        let (run, mut acts) = acts::replay(&told, end)?;
        if !opened.steps.is_empty() {
            let own = acts::usual_form(opened)?;
            acts.iter_mut().for_each(|act| act.is_pinned = own.iter().any(|it| act.is(it)));
        }
        let script = opened.script().map(str::to_owned);
        Ok(Self {
            shown_at: session.timeline().moment().time,
            told,
            script,
            authored_steps,
            is_whole_story,
            played_until,
            run,
            end,
            acts,
        })
    }
}
