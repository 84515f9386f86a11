//! Whatever the knobs and the faults, a run has a picture: with every node under a name of its own,
//! at a fixed place while the subject and the sides stay, and with words for all that it says.

use super::pictures::{go_to, outlines, texts};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{in_turn, iterations};
use faultline_analysis::chaos::ExtremeRun;
use faultline_kernel::Time;
use faultline_picture::{Point, Shape};
use faultline_scenario::{Input, Scenario, protocols};
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, Session, describe, saved};
use std::collections::BTreeSet;

const STAGES: [Point; 2] = [Point::new(900.0, 520.0), Point::new(280.0, 200.0)];

fn is_finite(shape: &Shape) -> bool {
    match shape {
        Shape::Path(points, _) => points.iter().all(|it| (it.x + it.y).is_finite()),
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => {
            rect.size().x >= 0.0 && rect.size().y >= 0.0
        }
    }
}

/// The run as a story about its last node, whose subject no fault changes.
fn with_fixed_subject(scenario: &Scenario) -> Option<Session> {
    let last = format!("n{}", Session::open(scenario.clone()).ok()?.timeline().nodes());
    let mut written = serde_json::to_value(scenario).expect("a scenario is JSON");
    written["subject"] = serde_json::json!([last]);
    written["steps"] = serde_json::json!([{ "at_us": 0, "text": "It begins." }]);
    let story = Scenario::from_value(&written).expect("it is sound");
    let mut session = Session::open(story).expect("it opens");
    session.tell_story();
    Some(session)
}

fn check(id: &str, mut session: Session, times_ms: &[u64]) {
    check_focus(id, &mut session, times_ms);
    for (focus, _) in describe::views(session.timeline()).into_iter().filter(|it| !it.0.is_empty())
    {
        session.set_view(focus);
        go_to(&mut session, Time::ZERO);
        check_focus(&format!("{id}, focus {focus}"), &mut session, times_ms);
    }
}

fn check_focus(id: &str, session: &mut Session, times_ms: &[u64]) {
    let names = describe::node_names(session.timeline());
    assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len(), "{id}: {names:?}");
    let sizes = in_turn(&STAGES, id.len());
    let mut earlier = Vec::from_iter(sizes.iter().map(|size| describe::picture(session, *size)));
    let mut absent = session.timeline().absent_nodes();
    let first_subject = describe::subject(session, &DisplayState::default());
    let mut cuts = saved::scenario(session.timeline()).inputs;
    cuts.retain(|it| matches!(it.input, Input::Cut { .. }));
    for time in times_ms {
        // Interleaved sides keep their new places even if they have healed by now.
        let period = session.timeline().moment().time..=Time(time * 1_000);
        let was_cut = cuts.iter().any(|cut| period.contains(&cut.at));
        go_to(session, Time(time * 1_000));
        assert!(
            !session.story().is_told()
                || describe::subject(session, &DisplayState::default()) == first_subject,
            "{id}"
        );
        let absent_before = std::mem::replace(&mut absent, session.timeline().absent_nodes());
        for (size, earlier) in sizes.iter().zip(&mut earlier) {
            let (picture, id) =
                (describe::picture(session, *size), format!("{id}, {time} ms, {size:?}"));
            let first = outlines(earlier);
            assert_eq!(first.len() + absent_before.len(), names.len(), "{id}: a node is missing");
            let places = outlines(&picture);
            assert_eq!(places.len() + absent.len(), names.len(), "{id}: a node is missing");
            let stays = places.iter().zip(first).all(|(now, first)| now.1 == first.1);
            let is_regrouped = was_cut || picture.sides != earlier.sides || absent != absent_before;
            assert!(stays || is_regrouped || !session.story().is_told(), "{id}: a node moves");
            earlier.clone_from(&picture);
            let mut shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
            assert_eq!(shapes.find(|shape| !is_finite(shape)), None, "{id}");
            let table =
                describe::figure_table(session, &DisplayState::default(), Figures::ALL).concat();
            let all = table.iter().chain(&picture.left_out).map(String::as_str);
            let mut all = all.chain(texts(&picture, |_| true));
            assert_eq!(all.find(|text| text.contains("-picture-")), None, "{id}");
        }
    }
}

#[test]
fn every_protocol_has_a_picture_with_each_knob_at_its_ends_and_under_extreme_faults() {
    for_each_on_all_cores(&protocols().collect::<Vec<_>>(), |(about, knobs)| {
        let json = serde_json::json!({
            "format": 1, "protocol": about.id, "version": about.version, "seed": 1,
        });
        let plain = Scenario::from_json(&json.to_string()).expect("it needs nothing else");
        for (knob, value) in knobs.iter().flat_map(|it| [(it.id, it.min), (it.id, it.max)]) {
            let config = [(knob.to_owned(), value)].into();
            // Some ends contradict the defaults of other knobs.
            if let Some(session) = with_fixed_subject(&Scenario { config, ..plain.clone() }) {
                check(&format!("{} with {knob} = {value}", about.id), session, &[60]);
            }
        }
        for seed in 0..iterations("FAULTLINE_PICTURE_SEEDS", 4) {
            let run = ExtremeRun::of(&plain, seed).expect("the scenario is sound");
            let id = format!("{}, seed {seed}", about.id);
            let story = with_fixed_subject(&run.scenario).expect("so is this one");
            check(&id, story, &[150, 700, 1_600]);
            let session = Session::open(run.scenario).expect("it opens");
            check(&format!("{id}, without a story"), session, &[1_600]);
        }
    });
}
