//! What graded homework says about an answer. It goes by the stored first answer, which may be from
//! before a reload or from another tab.

use super::screen::{ReachedScreen, Screen};
use crate::base::words;
use crate::base::writing_direction::isolated;
use crate::glossary::unmarked;
use crate::state::{progress, shown_run};
use crate::tour::scripts;
use faultline_session::QuestionView;

/// The remark below a question of the story that is shown.
pub(super) fn remark(question: &QuestionView) -> String {
    let Some(first) = stored(question) else { return words::plain("page-graded-other-question") };
    match (first, question.chosen) {
        (Some(first), chosen) if chosen != Some(first) => {
            let answer = question.answers.get(first).map_or("", String::as_str);
            words::say("page-graded-answered", &[("answer", isolated(unmarked(answer)).into())])
        }
        (_, Some(_)) => words::plain("page-graded-recorded"),
        (_, None) => words::plain("page-graded-first-counts"),
    }
}

/// The index of the answer that counts, once there is one; `None` if the question is not part of
/// the open item.
fn stored(question: &QuestionView) -> Option<Option<usize>> {
    let Screen::Item(open, index) = ReachedScreen::open()?.screen else { return None };
    let item = &open.items()[index];
    // A swarm has a result only after it was drawn.
    let Some(result) = shown_run::result() else { return Some(None) };
    let script = match shown_run::tour() {
        Some(place) => Some((scripts::loaded(place.id)?, place.script)),
        None => None,
    };
    let position = result.questions.iter().position(|known| known.step == question.step)?;
    progress::current().first_answers(item, script, &result)?.get(position).copied()
}
