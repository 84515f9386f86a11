//! Runs, links, digests and answers are the same in every language.

use crate::parallel::for_each_on_all_cores;
use crate::support::in_language::in_language;
use crate::support::iterations::iterations;
use crate::support::library_scenarios::sampled_scenarios;
use crate::support::random_commands::{apply, open};
use faultline_explain::authoring;
use faultline_scenario::{Scenario, link};
use faultline_session::results::story_result;
use faultline_session::{Command, Session, saved};
use faultline_teaching::course::{Course, Item, ready_courses};
use faultline_teaching::problem;
use std::fmt::Debug;

const TAGS: [&str; 2] = ["es", "zh-Hans"];

fn assert_same<T: PartialEq + Debug>(name: &str, result: impl Fn() -> T) {
    let english = result();
    for tag in TAGS {
        assert_eq!(in_language(tag, &result), english, "{name} in {tag}");
    }
}

/// What is stored of a story that was read to its end, or to its first task.
fn read(scenario: &Scenario) -> String {
    let mut session = open(scenario);
    session.tell_story();
    let mut right = Vec::new();
    for step in &scenario.steps {
        if step.at_us > session.timeline().moment().time {
            apply(&mut session, Command::RunTo(step.at_us));
        }
        let story = session.story().view().expect("it has steps");
        right.extend(
            story.steps.iter().filter_map(|it| Some(it.question.as_ref()?.outcome.as_ref()?.0)),
        );
    }
    format!(
        "{} {right:?} {:?}",
        link::encode(&saved::scenario(session.timeline())),
        story_result::of_session(&session)
    )
}

#[test]
fn a_story_has_the_same_link_and_the_same_results() {
    for_each_on_all_cores(&sampled_scenarios(), |(id, scenario)| {
        assert_same(id, || read(scenario));
    });
}

#[test]
fn a_course_has_the_same_id_link_and_file() {
    assert_same("courses", || {
        let goals = Item::goals().into_iter().take(3);
        let items = problem::kinds().map(|kind| Item::problem(kind, 7)).chain(goals).collect();
        let own = Course::new("Own", "", items).expect("it is sound");
        let stored = |it: Course| [it.id().to_owned(), it.link(None), it.to_toml()];
        ready_courses().into_iter().chain([own]).map(stored).collect::<Vec<_>>()
    });
}

#[test]
fn a_problem_has_the_same_answer_and_reads_it_as_it_shows_it() {
    for kind in problem::kinds_in_all_versions() {
        for seed in 0..iterations("FAULTLINE_PROBLEM_SEEDS", 12) {
            assert_same(&format!("{} {seed}", kind.id), || {
                let problem = kind.problem(seed).unwrap_or_else(|it| panic!("{}: {it}", kind.id));
                let typed = |part: &problem::Part| part.shape.show(&part.right);
                let typed: Vec<String> = problem.parts.iter().map(typed).collect();
                let answer = problem.read(&typed).unwrap_or_else(|it| panic!("{typed:?}: {it:?}"));
                assert!(problem.is_right(&answer), "{} {seed}: {typed:?}", kind.id);
                let solution = link::decode(&link::encode(&problem.solution));
                solution.and_then(Session::open).unwrap_or_else(|it| panic!("{}: {it}", kind.id));
                (problem.instance, answer)
            });
        }
    }
}

#[test]
fn a_draft_fits_its_settings_in_any_language_and_wording() {
    let session = |link: &str| open(&link::decode(link).expect("it is sound"));
    let stored = authoring::settings_of_story(&session("p=echo&n=3"));
    assert_same("settings", || authoring::settings_of_story(&session("p=echo&n=3")));
    let reworded = stored.replace("nodes 3", "servers, all told 3");
    assert!(
        reworded != stored && authoring::has_settings_of_story(&session("p=echo&n=3"), &reworded)
    );
    assert!(!authoring::has_settings_of_story(&session("p=echo&n=4"), &stored));
}

#[test]
fn a_title_that_faultline_gives_is_stored_in_english_and_shown_translated() {
    let titles = || {
        let code = faultline_guests::code::scenario(faultline_foreign::Workload::Echo, "");
        let all = [
            link::decode("p=raft&scene=none"),
            faultline_scenario::diagram::scenario("A: a"),
            code,
        ];
        all.map(|scenario| scenario.expect("it is sound").title)
    };
    assert_same("titles", titles);
    for title in titles() {
        assert!(
            in_language("es", || faultline_scenario::words::translated(&title) != title),
            "{title}"
        );
    }
}
