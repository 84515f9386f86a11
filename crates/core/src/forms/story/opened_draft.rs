//! Makes a story of a stored draft and its run, and finds where the two may not fit.

use super::editor::{StoryDraft, has_settings_of_story, with_story};
use super::unfinished::with_unfinished_story;
use crate::session::Session;
use crate::{Error, Scenario};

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
    let (scenario, unfinished) = match with_story(&session, draft) {
        Ok(scenario) => (scenario, None),
        Err(missing) => (with_unfinished_story(&session, draft)?, Some(missing)),
    };
    let knows_settings = !draft.steps.is_empty() && !draft.settings.is_empty();
    Ok(OpenedDraft {
        scenario,
        unfinished,
        has_other_settings: knows_settings && !has_settings_of_story(&session, &draft.settings),
        step_of_other_branch: step_of_other_branch(&session, draft),
    })
}

/// An author who went back and intervened opened a branch without the later interventions, while
/// all steps stayed.
fn step_of_other_branch(session: &Session, draft: &StoryDraft) -> Option<usize> {
    let (mut child, mut left_out) = (session.branch_run(), Vec::new());
    for branch in session.branch_runs().iter().rev() {
        if branch.id == child.parent && branch.id != child.id {
            let later = branch.play.run.inputs().iter().skip(child.inherited_inputs);
            left_out.extend(later.filter(|input| input.after.is_some()).map(|input| input.at));
            child = branch;
        }
    }
    let first = left_out.into_iter().min()?;
    draft.steps.iter().position(|step| step.last_moment() >= first)
}
