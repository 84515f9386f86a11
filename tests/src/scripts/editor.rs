//! The editor writes lines for any moment, and follows a change of prose without a replay.

use super::holds;
use faultline_kernel::Time;
use faultline_scenario::script::{self, Played};
use faultline_session::{Command, Session};

const TIMED: &str = "from raft/sandbox\ntitle Mine\nat 300ms crash n1\n> Down.\nat 900ms\n> Later.";
const UNTIMED: &str = "raft A B C\nA times out\n  RequestVote only to B\n> A leads.\n\
    expect A is leader\nwrite x=1 at A\n> Stored.\nwait 10ms\ncrash B";

fn with_lines(text: &str, time: Time, new: &str) -> String {
    let edit = script::lines_at(text, &script::play(text).lines, time, new).expect("it plays");
    let mut lines: Vec<&str> = text.lines().collect();
    lines.insert(edit.line, &edit.text);
    lines.join("\n")
}

fn reworded(old: &str, new: &str) -> Option<Played> {
    script::reworded(&script::play(old), &script::outline(old), &script::outline(new))
}

#[test]
fn a_new_line_goes_where_its_time_belongs() {
    for (ms, new, above, added) in [
        (250, "crash n2", "Mine", "at 250ms crash n2"),
        (300, "> New.", "Down.", "> New."),
        (500, "> New.", "Down.", "at 500ms\n> New."),
        (950, "crash n2\ncrash n3", "Later.", "at 950ms crash n2\nat 950ms crash n3"),
    ] {
        let text = with_lines(TIMED, Time(ms * 1_000), new);
        assert_eq!(text, TIMED.replace(above, &[above, added].join("\n")));
        holds(&text);
    }
}

#[test]
fn a_caption_at_any_moment_leaves_the_run_and_the_other_captions_as_they_are() {
    for text in [TIMED, UNTIMED] {
        let before = holds(text);
        let end = before.steps.last().expect("it has captions").at_us;
        for time in (0..=40).map(|part| Time(end.0 * part / 40)) {
            let edited = with_lines(text, time, "> New.");
            let after = holds(&edited);
            assert_eq!(after.inputs, before.inputs, "{edited}");
            let at = |text: &str| after.steps.iter().find(|it| it.text == text).expect(text).at_us;
            // Nothing happens in the pause between two lines.
            assert!(at("New.").0.abs_diff(time.0) <= 5_000, "{time:?}\n{edited}");
            for step in before.steps.iter().filter(|step| !step.text.is_empty()) {
                assert!(at(&step.text).0.abs_diff(step.at_us.0) < 200, "{edited}");
            }
        }
    }
}

#[test]
fn a_change_of_prose_has_the_story_and_the_lines_of_a_replay() {
    for (old, new) in [
        ("Down.", "It is down."),
        ("Mine", "Ours"),
        ("Down.", "Down.\n\n# Why?"),
        ("Down.", "Down.\n> And out."),
    ] {
        let text = TIMED.replace(old, new);
        let [preview, played] = [reworded(TIMED, &text).expect(new), script::play(&text)]
            .map(|it| (it.lines, it.remarks, it.scenario.map(|it| (it.title, it.steps))));
        assert_eq!(preview, played, "{text}");
    }
    for (old, new) in [("n1", "n2"), ("900", "800"), ("> Down.", "ask Down."), ("> Down.", "")] {
        assert_eq!(reworded(TIMED, &TIMED.replace(old, new)), None, "{new}");
    }
}

#[test]
fn a_session_takes_only_the_story_of_its_own_run() {
    let mut session = Session::open(holds(TIMED)).expect("it is valid");
    session.apply(Command::RunTo(Time(900_000))).expect("it plays");
    let moment = session.timeline().moment();
    for other in [TIMED.replace("n1", "n2"), TIMED.replace("title Mine", "seed 77")] {
        assert!(!session.take_story(&holds(&other)), "{other}");
    }
    assert!(session.take_story(&holds(&TIMED.replace("Later.", "Elected."))));
    assert_eq!(session.timeline().moment(), moment);
    assert_eq!(session.story().view().expect("it is told").steps[1].text, "Elected.");
}
