//! Following a story with the two keys of a presenter's clicker.

use super::progress::StoryProgress;
use super::view::StoryPhase;
use crate::Command;
use faultline_kernel::Time;

/// Where the reader of a run or a swarm is when a key is pressed.
pub struct Reader {
    /// What the story is doing.
    pub phase: StoryPhase,
    /// The index of the step.
    pub step: usize,
    /// The time that is shown.
    pub now: Time,
    /// Whether time runs.
    pub playing: bool,
}

/// What a key does.
pub struct PageTurn {
    /// The command that turns the page.
    pub command: Command,
    /// Whether a run that still plays after the command jumps to the next stop.
    pub jumps: bool,
}

impl PageTurn {
    /// After the command: leaves a question that waits to the run. Returns whether that plays now.
    pub fn passes_question(&self, waits: bool, step: usize, story: &mut StoryProgress) -> bool {
        let passes = waits && matches!(self.command, Command::Continue);
        if passes {
            story.pass_question(step);
        }
        passes
    }
}

impl StoryProgress {
    /// The rules of the clicker; `None` if the story has nothing more in that direction.
    pub fn turn_page(&self, reader: &Reader, forward: bool) -> Option<PageTurn> {
        let first = self.steps.first().filter(|_| self.is_told())?;
        let is_last_task = reader.step + 1 == self.steps.len() && self.task(reader.step).is_some();
        let command = match (reader.phase, forward) {
            (StoryPhase::Ended | StoryPhase::Left(false), true) => return None,
            // The task of the last step is done on a branch.
            (StoryPhase::Left(true), true) if is_last_task => return None,
            (StoryPhase::Left(true), _) => Command::ReturnToStory,
            (_, false) if reader.now <= first.at_us => return None,
            (_, false) => Command::PreviousStep,
            (_, true) => Command::Continue,
        };
        Some(PageTurn { command, jumps: reader.playing && !self.shows_a_text() })
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{STORY, apply, open, play};
    use crate::{Command, QuestionView, Session, StoryPhase, StoryView, saved};
    use faultline_kernel::NodeId;
    use faultline_scenario::Input;

    fn press(session: &mut Session, forward: bool) -> bool {
        let is_used = session.turn_page(forward).expect("a key can be pressed");
        while session.work(10_000) {}
        is_used
    }

    fn question(story: Option<StoryView>) -> Option<QuestionView> {
        story?.steps.into_iter().find_map(|step| step.question)
    }

    #[test]
    fn a_clicker_passes_a_question_and_the_run_shows_the_answer() {
        for jumps in [false, true] {
            let mut session = open(STORY);
            for time in [155_000, 160_000, 180_000, 250_000] {
                assert!(press(&mut session, true) && session.playback().playing());
                assert!(!jumps || press(&mut session, true) && !session.playback().playing());
                play(&mut session);
                assert_eq!(session.timeline().moment().time.0, time);
                let answered = question(session.story().view()).and_then(|it| it.outcome);
                assert_eq!(answered.map(|it| it.0), (time >= 180_000).then_some(1));
            }
            assert_eq!(question(session.story().view()).and_then(|it| it.chosen), None);
            assert!(!press(&mut session, true), "the story has ended");
            assert!(!session.playback().playing());
            for time in [160_000, 155_000] {
                assert!(press(&mut session, false));
                assert_eq!(session.timeline().moment().time.0, time);
            }
            assert!(!press(&mut session, false), "this is its first step");
        }
    }

    #[test]
    fn a_clicker_leads_back_to_the_story_unless_it_was_left_for_its_last_task() {
        let mut session = open(STORY);
        let crash = Command::Intervene(Input::Crash { node: NodeId(0) });
        apply(&mut session, Command::RunTo(faultline_kernel::Time(160_000)));
        apply(&mut session, crash.clone());
        assert!(press(&mut session, true));
        assert_eq!(session.story().view().map(|story| story.state), Some(StoryPhase::Asks));
        apply(&mut session, Command::RunTo(faultline_kernel::Time(250_000)));
        apply(&mut session, crash);
        let solved = saved::scenario(session.timeline());
        assert!(!press(&mut session, true));
        assert_eq!(saved::scenario(session.timeline()), solved, "the solution stays");
    }

    #[test]
    fn a_clicker_leads_back_to_a_last_step_without_a_task() {
        let story = r#"{"format":1,"protocol":"raft","version":2,"seed":4,
            "steps":[{"at_us":155000,"text":"n4 asks for votes."}]}"#;
        let mut session = open(story);
        apply(&mut session, Command::RunTo(faultline_kernel::Time(155_000)));
        apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(0) }));
        assert!(press(&mut session, true));
        assert!(!press(&mut session, true), "the story has ended");
    }
}
