//! The pictures of stories can be read in other languages, too.

use super::pictures::{STAGES, go_to, shape_flaws, struck_texts, text_flaws, texts};
use crate::parallel::for_each_on_all_cores;
use crate::support::in_language::{LONGER, in_language};
use crate::support::library_scenarios::sampled_scenarios;
use crate::support::random_commands::open;
use faultline_picture::{Picture, Subject};
use faultline_scenario::{Pointer, Scenario, words};
use faultline_session::describe;

/// Words of a step that are not there, and targets that are not there.
fn pointer_flaws(picture: &Picture, pointer: &Pointer) -> Vec<String> {
    let is_target = |text: &&String| text.starts_with('→') && !text.contains([':', '#']);
    let missing = picture.left_out.iter().filter(is_target);
    let mut flaws: Vec<String> = missing.map(|text| format!("{text} is not there")).collect();
    let words = pointer.parts().filter_map(|it| it.words.as_deref());
    let words: String = words.map(words::translated).collect();
    if texts(picture, |it| it == Subject::Pointer).concat().replace(' ', "")
        != words.replace(' ', "")
    {
        flaws.push(format!("the words “{words}” are not there"));
    }
    flaws
}

fn flaws_of_story(id: &str, scenario: &Scenario) -> Vec<String> {
    let (mut session, mut all) = (open(scenario), Vec::new());
    session.tell_story();
    for (number, step) in scenario.steps.iter().enumerate() {
        go_to(&mut session, step.at_us);
        for size in STAGES {
            let picture = describe::picture(&session, size);
            let mut flaws =
                [text_flaws(&picture), shape_flaws(&picture), struck_texts(&picture)].concat();
            flaws
                .extend(scenario.pointer(number).iter().flat_map(|it| pointer_flaws(&picture, it)));
            let place = format!("{id} at {} on {}×{}", step.at_us, size.x, size.y);
            all.extend(flaws.iter().map(|flaw| format!("{place}: {flaw}")));
        }
    }
    all
}

fn assert_every_step_can_be_read(tag: &str) {
    let flaws = for_each_on_all_cores(&sampled_scenarios(), |(id, scenario)| {
        in_language(tag, || flaws_of_story(id, scenario))
    });
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
}

#[test]
fn every_step_can_be_read_in_chinese() {
    assert_every_step_can_be_read("zh-Hans");
}

#[test]
fn every_step_can_be_read_in_spanish() {
    assert_every_step_can_be_read("es");
}

#[test]
fn every_step_can_be_read_in_a_longer_language() {
    assert_every_step_can_be_read(LONGER);
}
