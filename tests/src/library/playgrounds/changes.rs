//! Every control says what its new value changes, and how to see it.

use super::check_each;
use super::texts::Texts;
use faultline_explain::playground::{self, ControlRow, change_arguments, explain_change};
use faultline_explain::settings;
use faultline_scenario::Scenario;
use faultline_session::Session;

/// A longer sentence would not be read before it goes.
const WORDS_MAX: usize = 50;

fn open(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("it is valid");
    while session.work(100_000) {}
    session
}

/// The session with a control at each of its ends, unless it is there already.
fn at_ends(session: &Session, control: &ControlRow) -> Vec<Session> {
    let row = &control.row;
    let ends = [row.min, row.max].into_iter().filter(|end| *end != row.value);
    ends.map(|end| open(settings::with_setting(session, row, end).expect(control.id))).collect()
}

fn problem_of(texts: &Texts, changed: &Session, before: &ControlRow) -> Option<String> {
    let id = format!("changed-{}", before.id);
    let Some(sentence) = explain_change(changed, before) else {
        return Some(format!("{id} has no text"));
    };
    // A selection by an argument that is missing would silently take its last variant.
    let arguments = change_arguments(changed, before).expect("the value is new");
    let mut names = texts.0[&id].split("{ $").skip(1).filter_map(|rest| rest.split(' ').next());
    if let Some(missing) = names.find(|name| arguments.iter().all(|(given, _)| given != name)) {
        return Some(format!("{id} lacks ${missing}"));
    }
    let has_reason = !sentence.headline_and_reason().1.is_empty();
    (!has_reason || sentence.text.split(' ').count() > WORDS_MAX)
        .then(|| format!("{id} is too short or too long: {}", sentence.text))
}

#[test]
fn every_control_explains_its_change_even_if_it_appears_only_with_other_settings() {
    check_each(|start| {
        let (texts, mut problems) = (Texts::of(&start.protocol), Vec::new());
        let (mut sessions, mut checked) = (vec![open(start.clone())], Vec::new());
        while let Some(session) = sessions.pop() {
            for control in playground::controls_of(&session) {
                if checked.contains(&control.id) {
                    continue;
                }
                checked.push(control.id);
                let changed = at_ends(&session, &control);
                problems.extend(changed.iter().filter_map(|it| problem_of(&texts, it, &control)));
                sessions.extend(changed);
            }
        }
        problems
    });
}

#[test]
fn a_slider_has_few_enough_stops_to_hit_each() {
    check_each(|start| {
        let is_too_fine = |control: &ControlRow| match control.steps.len() {
            0 => control.row.max - control.row.min > 20,
            stops => stops > 22,
        };
        let controls =
            playground::controls_of(&open(start.clone())).into_iter().filter(is_too_fine);
        controls.map(|control| format!("{} has too many stops", control.id)).collect()
    });
}
