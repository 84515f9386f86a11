//! What the recipient of a link reads first: what was done to the run, and what came of it.

use super::carrying::began_in_playground;
use super::journal::{JournalIcon, JournalLine, OUTCOME_WEIGHT};
use super::narration::Narration;
use super::wording::{append, message, split_first_sentence};
use faultline_kernel::Time;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::Tone;
use faultline_picture::Moment;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::protocol_catalogue::STARTS;
use faultline_scenario::sources::library;
use faultline_scenario::words::translated;
use faultline_session::{DisplayState, Session};

/// How many actions are told. Of more, the first ones and the last are.
const ACTIONS_MAX: usize = 4;

/// A run in a few sentences.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Gist {
    /// The title that its sender has given it, or nothing.
    pub title: String,
    /// What was done, in the third person.
    pub actions: String,
    /// The most important decision since the last of them, or the trouble that lasts.
    pub result: String,
    /// The reason for that, and any success that has followed. It may be empty.
    pub reason: String,
    /// The moment just before the first action, from which the run can be watched.
    pub start: Moment,
}

/// The run after [`Scenario::set_title`].
#[must_use]
pub fn with_title(mut run: Scenario, title: &str) -> Scenario {
    run.set_title(title);
    run
}

/// The title that a recipient sees. That of a playground or a story is left out.
#[must_use]
pub fn shown_title(run: &Scenario) -> &str {
    let has_title = has_senders_title(run) || run.steps.is_empty() && !began_in_playground(run);
    if has_title { translated(&run.title) } else { "" }
}

/// Whether a run has a title from [`with_title`].
#[must_use]
pub fn has_senders_title(run: &Scenario) -> bool {
    !run.staging.known_as.is_empty()
}

/// The gist of a received run, for as long as it waits where its link has opened it.
#[must_use]
pub fn gist(session: &Session, display: &DisplayState, narration: &Narration) -> Option<Gist> {
    let timeline = session.timeline();
    let (opened, now) = (timeline.opened_scenario(), timeline.moment());
    let has_acted =
        timeline.can_undo() || timeline.can_redo() || !display.earlier_own_events.is_empty();
    let is_untouched = !session.playback().playing() && !has_acted;
    if !display.is_received || !is_untouched || opened.moment?.time != now.time {
        return None;
    }
    let events = first_own_event(session)..now.events;
    let lines = narration.journal.iter().filter(|line| events.contains(&line.event));
    let actions = Vec::from_iter(lines.clone().filter(|line| line.is_action));
    // The result is told after all actions, so it must not be older than any of them.
    let since = actions.last().map_or(0, |line| line.event);
    let outcomes = lines.filter(|line| !line.is_action && line.event > since);
    let outcome = outcomes.clone().max_by_key(|line| (line.weight, line.icon != JournalIcon::Step));
    let is_trouble = |tone| tone == Tone::Broken || tone == Tone::Trouble && !is_setback(outcome);
    let situation = narration.situation.as_ref();
    let (result, reason) = match (situation.filter(|it| is_trouble(it.tone)), outcome) {
        (None, Some(line)) => (line.text.as_str(), line.reason.as_str()),
        _ => situation?.headline_and_reason(),
    };
    let mut reason = split_first_sentence(reason).0.trim().to_owned();
    // A setback on the way is not yet how the run has ended.
    let last = outcomes.rev().find(|line| line.weight == OUTCOME_WEIGHT);
    if let Some(last) = last.filter(|last| outcome.is_some_and(|it| it.event < last.event)) {
        append(&mut reason, &last.text);
    }
    Some(Gist {
        title: shown_title(opened).to_owned(),
        actions: told(session, &actions),
        result: result.to_owned(),
        reason,
        start: moment_before(session, actions.first().copied()),
    })
}

/// The event from which on a run is its maker's: where it leaves its story, or else where it first
/// has an input that no start of the playground has.
pub fn first_own_event(session: &Session) -> u32 {
    session.story().what_if_start().unwrap_or_else(|| {
        let starts = STARTS
            .iter()
            .filter_map(|it| library::scenario(session.timeline().protocol(), it).ok());
        let given = Vec::from_iter(starts.flat_map(|start| start.inputs));
        let play = &session.timeline().branch_run().play;
        let own = play.inputs().into_iter().find(|input| {
            input.after.is_some() || given.iter().all(|planned| planned.at != input.at)
        });
        let before = own.and_then(|input| input.at.0.checked_sub(1));
        before.map_or(0, |time| play.run.log().count_until(Time(time)))
    })
}

/// Whether a line is about a loss, which matters more than any trouble that is left.
fn is_setback(line: Option<&JournalLine>) -> bool {
    line.is_some_and(|line| line.icon == JournalIcon::Setback && line.weight >= OUTCOME_WEIGHT)
}

fn told(session: &Session, actions: &[&JournalLine]) -> String {
    let (mut text, left_out) = (String::new(), actions.len().saturating_sub(ACTIONS_MAX));
    for (index, line) in actions.iter().enumerate() {
        let is_last = index + 1 == actions.len();
        if is_last && left_out > 0 {
            let count = Phrase::default().with("count", left_out as u64);
            let more = message(&session.timeline().branch_run().play, "told-more-actions", &count);
            append(&mut text, &more.unwrap_or_default());
        }
        if is_last || index + 1 < ACTIONS_MAX {
            append(&mut text, &line.text);
        }
    }
    text
}

/// The last moment before a line. Without one it is that at which all nodes have started.
pub fn moment_before(session: &Session, line: Option<&JournalLine>) -> Moment {
    let log = session.timeline().branch_run().play.run.log();
    match line.and_then(|line| Some((line.event, log.get(line.event)?.time))) {
        Some((event, time)) => Moment { events: log.step_begin(event), time },
        None => Moment { events: log.count_until(Time::ZERO), ..Moment::default() },
    }
}
