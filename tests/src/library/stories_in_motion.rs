//! While a story plays, its text is true of the picture, and there is time to read it.

use crate::support::random_commands::{apply, open};
use faultline_kernel::Time;
use faultline_lab::drawing::Theme;
use faultline_lab::film::{Film, FilmPart, FilmProgress};
use faultline_scenario::link;
use faultline_session::{Command, DisplayState, Session, StoryPhase, Tempo, describe, saved};

/// A story of the library that is told.
pub(super) fn story(protocol: &str, rest_of_link: &str) -> Session {
    let scenario = link::decode(&format!("p={protocol}&scene={rest_of_link}"));
    let mut session = open(&scenario.expect("it is in the library"));
    session.tell_story();
    session
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_fixed_speed_is_not_slowed_down() {
    let mut session = story("raft", "figure-8-lost&t=56000");
    apply(&mut session, Command::Tempo(Tempo::Fixed(0.25)));
    apply(&mut session, Command::Continue);
    session.tick(125.0);
    assert_eq!(session.timeline().moment().time, Time(87_250));
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_film_has_only_the_texts_of_its_author() {
    let session = story("raft", "figure-8-lost&t=56000");
    let scenario = saved::scenario_at_moment(session.timeline());
    let mut film = Film::begin(&scenario, FilmPart::FromHere, Theme::Light).expect("it opens");
    let next = scenario.steps.iter().find(|step| step.at_us.0 > 56_000).expect("it goes on");
    let (opening, mut captioned) = (&faultline_scenario::markup::plain(&next.text)[..16], 0);
    loop {
        match film.next_frame().expect("it goes on") {
            FilmProgress::Frame(svg, _) => {
                assert!(!svg.contains("votes for n1 in term"), "{svg}");
                captioned += usize::from(svg.contains(opening));
            }
            FilmProgress::Working => {}
            _ => break,
        }
    }
    assert_eq!(captioned, 1, "a caption is shown only at its step");
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_status_line_of_a_step_is_not_about_a_disk_that_is_not_drawn() {
    let mut session = story("commit", "blocked");
    let first = session.story().view().expect("it is told").moments[0];
    apply(&mut session, Command::RunTo(first));
    let is_about_disk = |row: faultline_scenario::EventRow| row.text.contains("finished writing");
    assert!(
        describe::sentence(&session).is_some_and(is_about_disk),
        "hosts still get the last event"
    );
    assert!(!describe::status_line(&session, &DisplayState::default()).is_some_and(is_about_disk));
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_question_that_a_seek_has_passed_is_asked_when_the_run_comes_back() {
    for back in [Command::RunTo(Time(169_500)), Command::GoToStep(1)] {
        let mut session = story("raft", "first-leader");
        apply(&mut session, Command::RunTo(Time(800_000)));
        apply(&mut session, back);
        assert_eq!(session.story().view().map(|story| story.state), Some(StoryPhase::Asks));
        assert_eq!(session.story().end(), Some(Time(439_800)));
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_first_picture_is_the_same_whether_or_not_it_plays() {
    use super::pictures::{STAGES, texts};
    let mut session = story("raft", "first-leader");
    let paused = describe::picture(&session, STAGES[0]);
    apply(&mut session, Command::Play);
    assert_eq!(texts(&describe::picture(&session, STAGES[0]), |_| true), texts(&paused, |_| true));
}
