//! Makes a story of a stored draft and its run, and finds where the two may not fit.

use super::finished::with_story;
use super::unfinished::readable_steps;
use crate::forms::settings;
use faultline_scenario::{Error, Scenario, Step, StoryDraft};
use faultline_session::Session;

/// A draft as a story.
pub struct OpenedDraft {
    /// The branch that the author saw last, with every text of the draft.
    pub scenario: Scenario,
    /// What is missing, if the story is not finished.
    pub unfinished: Option<Error>,
    /// Whether the settings were changed after the steps were written.
    pub has_other_settings: bool,
    /// The index of the first step that may rely on an intervention of another branch.
    pub step_of_other_branch: Option<usize>,
}

/// Opens a draft with the run that was stored beside it.
///
/// # Errors
/// If the run cannot be played, or even an unfinished story is no scenario.
pub fn open_draft(run: Scenario, draft: &StoryDraft) -> Result<OpenedDraft, Error> {
    let mut session = Session::open(run)?;
    // Until a long run is open, it shows its trunk and not the branch of the story.
    while session.work(u32::MAX) {}
    let steps = &draft.steps;
    let mut in_order = steps.clone();
    in_order.sort_by_key(|step| step.at_us);
    let (scenario, unfinished) = match with_story(&session, draft, in_order.clone()) {
        Ok(scenario) => (scenario, None),
        Err(missing) => {
            (with_story(&session, draft, readable_steps(&session, in_order))?, Some(missing))
        }
    };
    let knows_settings = !steps.is_empty() && !draft.settings.is_empty();
    Ok(OpenedDraft {
        scenario,
        unfinished,
        has_other_settings: knows_settings && !has_settings_of_story(&session, &draft.settings),
        step_of_other_branch: step_of_other_branch(&session, steps),
    })
}

/// An author who went back and intervened opened a branch without the later interventions, while
/// all steps stayed.
fn step_of_other_branch(session: &Session, steps: &[Step]) -> Option<usize> {
    let (mut child, mut left_out) = (session.timeline().branch_run(), Vec::new());
    for branch in session.timeline().branch_runs().iter().rev() {
        if branch.id == child.parent && branch.id != child.id {
            let later = branch.play.run.inputs().iter().skip(child.inherited_inputs);
            left_out.extend(later.filter(|input| input.after.is_some()).map(|input| input.at));
            child = branch;
        }
    }
    let first = left_out.into_iter().min()?;
    steps.iter().position(|step| step.last_moment() >= first)
}

/// The settings on which it depends whether a story fits this run.
#[must_use]
pub fn settings_of_story(session: &Session) -> String {
    let mut all = faultline_scenario::words::in_english(|| settings::as_text(session));
    // Interventions are a part of the story.
    all.pop();
    let all: Vec<String> = all.into_iter().map(|(name, value)| name + " " + &value).collect();
    format!("{}, {}", session.timeline().opened_scenario().seed, all.join(", "))
}

/// Whether [`settings_of_story`] once gave this text for the same settings. Only their
/// values count, because their names may have been reworded since.
#[must_use]
pub fn has_settings_of_story(session: &Session, stored: &str) -> bool {
    fn value(setting: &str) -> Option<&str> {
        let last = setting.rsplit(' ').find(|word| !matches!(*word, "ms" | "%"))?;
        (matches!(last, "on" | "off") || last.parse::<u64>().is_ok()).then_some(last)
    }
    let today = settings_of_story(session);
    stored.split(", ").filter_map(value).eq(today.split(", ").filter_map(value))
}

#[cfg(test)]
mod tests;
