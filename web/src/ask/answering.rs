//! The work behind an answer about a situation, in steps of about a millisecond.

use crate::base::words;
use faultline_ask::{Answer, Inquiry, Place, Question, Situation};
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_session::{Command, Session, describe};
use std::cmp::Reverse;

/// *What happens next?* plays the run up to this time, and lists its main milestones.
const PREVIEW_END: Time = Time(1_500_000);
const MILESTONES_MAX: usize = 6;
const EVENTS_PER_STEP: u32 = 200;

pub(super) enum Search {
    Inquiry(Box<Inquiry>),
    Preview(Box<Session>),
    /// With the reason.
    Refused(String),
}

impl Search {
    /// Without a question, it finds out what happens next.
    pub(super) fn new(
        situation: &Situation,
        question: Option<Question>,
        focus: Option<Place>,
    ) -> Self {
        let search = match question {
            Some(question) => {
                Inquiry::new(situation, question, focus).map(Box::new).map(Self::Inquiry)
            }
            None => begin_preview(situation).map(Self::Preview),
        };
        search.unwrap_or_else(|error| Self::Refused(error.to_string()))
    }

    pub(super) fn advance(&mut self) -> Option<Answer> {
        match self {
            Self::Inquiry(inquiry) => inquiry.advance(),
            Self::Preview(session) => (!session.work(EVENTS_PER_STEP)).then(|| preview(session)),
            Self::Refused(reason) => {
                let mut answer =
                    Answer { headline: words::plain("page-ask-no-answer"), ..Answer::default() };
                answer.reasons.push(reason.clone());
                Some(answer)
            }
        }
    }
}

fn begin_preview(situation: &Situation) -> Result<Box<Session>, Error> {
    let mut session = Box::new(Session::open(situation.scenario()?)?);
    session.apply(Command::RunTo(PREVIEW_END))?;
    Ok(session)
}

fn preview(session: &Session) -> Answer {
    let timeline = session.timeline();
    let events = describe::events_without_text(timeline, 0..timeline.event_count());
    let mut milestones: Vec<_> = events.iter().filter(|row| row.mark.is_some()).collect();
    // Otherwise a few failed elections would leave no space for the winner.
    milestones.sort_by_key(|row| Reverse(row.mark));
    milestones.truncate(MILESTONES_MAX);
    milestones.sort_by_key(|row| row.event);
    let rows =
        milestones.iter().flat_map(|row| describe::events(timeline, row.event..row.event + 1));
    let mut answer = Answer { steps: rows.map(|row| row.text).collect(), ..Answer::default() };
    let is_idle = answer.steps.is_empty();
    answer.headline =
        words::plain(if is_idle { "page-ask-next-nothing" } else { "page-ask-next-run" });
    answer.assumptions = words::plain("page-ask-next-note");
    answer.run = Some(timeline.opened_scenario().clone());
    answer
}
