//! A reader sees no text of a story before it is true, and can always go on.

use super::stories_in_motion::story;
use crate::support::random_commands::apply;
use faultline_kernel::NodeId;
use faultline_lab::drawing::Theme;
use faultline_lab::film::{FRAME_MS, Film, FilmPart, FilmProgress};
use faultline_scenario::{Input, script};
use faultline_session::captions::{ReaderState, Telling};
use faultline_session::{Command, Session};

fn telling(session: &mut Session) -> Telling {
    while session.work(10_000) {}
    Telling::of(session).expect("it is told")
}

fn press(session: &mut Session) -> Telling {
    assert!(session.turn_page(true).expect("the story goes on"));
    telling(session)
}

#[test]
fn the_last_caption_stays_while_the_run_moves_and_a_second_press_arrives() {
    let mut session = story("raft", "figure-8-lost");
    let (mut before, mut questions) = (press(&mut session), 0);
    assert!(before.captions.is_empty());
    before = press(&mut session);
    while !before.is_at_end {
        assert!(before.is_current && !before.playing);
        questions += usize::from(before.state == ReaderState::Asks);
        press(&mut session);
        session.tick(16.0);
        let moving = telling(&mut session);
        assert_eq!((moving.state, moving.is_current), (ReaderState::Moving, false));
        assert_eq!((moving.captions, moving.question), (before.captions, before.question));
        before = press(&mut session);
    }
    assert!(questions >= 2, "the second press stops at each question");
}

#[test]
fn a_reader_who_intervenes_is_told_what_has_changed_and_returns_to_the_same_step() {
    let mut session = story("raft", "figure-8-lost&t=103000");
    let before = telling(&mut session);
    apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(1) }));
    let changed = telling(&mut session);
    assert_eq!(changed.state, ReaderState::Changed);
    assert!(changed.change.is_some_and(|change| change.starts_with("n2 crashes")));
    assert_eq!(press(&mut session), before);
}

#[test]
fn a_film_shows_a_caption_only_once_the_run_has_reached_its_step() {
    let text = "raft A B C\nA times out\n> Elected.\nwrite x=1 at A\n> Stored.";
    script::enable_player();
    let scenario = script::play(text).into_scenario().expect("it plays");
    let mut film = Film::begin(&scenario, FilmPart::WholeStory, Theme::Light).expect("it opens");
    let mut shown = Vec::new();
    loop {
        match film.next_frame().expect("it goes on") {
            FilmProgress::Working => {}
            FilmProgress::Frame(svg, ms) => {
                let caption = ["Elected.", "Stored."].iter().position(|text| svg.contains(text));
                shown.push((caption, if ms == FRAME_MS { "moves" } else { "rests" }));
            }
            _ => break,
        }
    }
    shown.dedup();
    assert_eq!(
        shown,
        [(None, "moves"), (Some(0), "rests"), (Some(0), "moves"), (Some(1), "rests")]
    );
}
