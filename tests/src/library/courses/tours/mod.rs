//! Tours as items of a course. No test here depends on what a real tour says.

mod editions;
mod files;
mod semester;
mod work;

use crate::support::random_commands::settle;
use crate::support::reading::{at_step, intervene, watch};
use faultline_scenario::script;
use faultline_session::results::story_result;
use faultline_session::{Command, Session};
use faultline_teaching::course::{Course, Item, Progress, StoryResult};
use faultline_teaching::tour::Tour;

const WRITES: &str = "raft A B C
title Writes
A times out
> A leads.
ask Is a write committed?
  - Yes if x=1 is committed
  - No
write x=1 at A
> It is.
task Get B or C elected.
  goal a leader
  goal A is down
  using crashes
  solution crash A
";
const SLIDER: &str = "gossip 4
title Other protocols
spread a rumour at n1
round
> One round has passed.
task Tell everyone at once.
  goal all know
  using fanout from 1 to 3
  within 1ms
  solution set fanout = 3
";
const CHOICE: &str = "paxos P Q R
title Other protocols
> Nothing is chosen.
ask What can P do alone?
  - Choose foo if foo is chosen
  - Only wait
propose foo at P
  Accept is late
> P waits.
task Keep foo from being chosen.
  goal foo is not chosen for 100ms
  using crashes
  solution crash Q R
";
const RECAP: &str = "raft A B C\ntitle Recap\n> That is all.";

/// An edition of the tour `raft` with these scripts.
fn edition(scripts: &[&'static str]) -> Tour {
    Tour { scripts: scripts.to_vec().leak(), ..Tour::with_id("raft").unwrap() }
}

/// Each of its two chapters has a question and a task that count.
fn sample() -> Tour {
    edition(&[WRITES, SLIDER, CHOICE, RECAP])
}

fn course_of(tour: Tour, chapter: Option<usize>) -> Course {
    Course::new("A tour", "", vec![Item::of_tour(tour, chapter).unwrap()]).unwrap()
}

/// The result of a reader who knows every answer, and makes the moves of the first solution.
fn perfect_result(tour: Tour, index: usize) -> StoryResult {
    let story = tour.play(index).unwrap_or_else(|it| panic!("{} {index}: {it}", tour.id));
    let mut session = at_step(&story, 0);
    let run_to = |session: &mut Session, time| {
        if session.timeline().moment().time < time {
            session.apply(Command::RunTo(time)).unwrap();
            settle(session);
        }
    };
    for step in &story.steps {
        run_to(&mut session, step.at_us);
        if step.question.is_some() {
            session.apply(Command::Answer(0)).unwrap();
        }
    }
    if let Some(solution) = script::plan(tour.scripts[index]).solutions.into_iter().next() {
        for (at, input) in solution {
            run_to(&mut session, at);
            intervene(&mut session, input);
        }
        watch(&mut session);
    }
    let mut result = story_result::of_session(&session).unwrap();
    result.questions.iter_mut().for_each(|question| question.chosen = question.right);
    result
}

/// The progress of such a reader at the recap.
fn finished(tour: Tour) -> Progress {
    finished_in(tour, None)
}

/// The same in an item of a course.
fn finished_in(tour: Tour, item: Option<&Item>) -> Progress {
    let mut progress = Progress::default();
    for index in 0..tour.scripts.len() {
        let result = perfect_result(tour, index);
        let is_noted = progress.note_in_tour(tour, index, &result, item);
        assert_eq!(is_noted, result.max() > 0, "the points of script {index} of {}", tour.id);
        progress.note_tour_place(tour, index, 0);
        progress.note_chapter_read(tour, tour.chapter_of(index) + 1);
    }
    progress
}
