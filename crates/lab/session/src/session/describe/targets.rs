//! What a step can point at, and warnings about a view or a target that is not there.

use super::pictures::{has_view, scene, views};
use crate::picture;
use crate::session::Session;
use crate::session::timeline::Timeline;
use faultline_picture::{Picture, Point, PossibleTarget};
use faultline_scenario::scenario::migrations::former_focuses;
use faultline_scenario::{nearest_first, words};

/// How many names a warning offers at most.
const OFFERED_MAX: usize = 3;

/// The texts that a step at this moment can point at, on a stage of this size.
#[must_use]
pub fn possible_targets(session: &Session, size: Point) -> Vec<PossibleTarget> {
    picture_with_targets(session, size).1
}

/// A warning for each target of the step at this moment that finds nothing on a stage of this
/// size. It names the nearest targets that there are.
#[must_use]
pub fn target_warnings(session: &Session, size: Point) -> Vec<String> {
    let (picture, possible) = picture_with_targets(session, size);
    let known: Vec<&str> = possible.iter().map(|it| it.target.as_str()).collect();
    let missed = picture.left_out.iter().filter_map(|text| text.strip_prefix("→ "));
    let warning = |target: &str| {
        let arguments = [("target", target.into()), ("nearest", nearest(target, &known).into())];
        words::say("lab-unknown-target", &arguments)
    };
    missed.map(warning).collect()
}

/// A warning if the scenario asks for a view that its protocol does not have.
#[must_use]
pub fn view_warning(timeline: &Timeline) -> Option<String> {
    let own = [timeline.opened_scenario().view_and_subject().0].into_iter();
    let is_unknown = |view: &&str| !view.is_empty() && !has_view(timeline, view);
    let of_steps = timeline.opened_scenario().views_of_steps();
    let of_steps = of_steps.map(|focus| former_focuses::read_in_story(timeline.protocol(), focus));
    let wanted = own.chain(of_steps).find(is_unknown)?;
    let known: Vec<&str> =
        views(timeline).iter().map(|(id, _)| *id).filter(|id| !id.is_empty()).collect();
    let arguments = [("view", wanted.into()), ("nearest", nearest(wanted, &known).into())];
    Some(words::say("lab-unknown-view", &arguments))
}

pub(crate) fn picture_with_targets(
    session: &Session,
    size: Point,
) -> (Picture, Vec<PossibleTarget>) {
    let violations: Vec<u32> =
        session.timeline().broken().iter().map(|(_, broken)| broken.event).collect();
    picture::with_targets(
        &session.timeline().branch_run().play,
        &scene(session.timeline()),
        &violations,
        size,
        session.story().direction(),
    )
}

/// The names that are nearest to one, or the key `none`.
fn nearest(wanted: &str, known: &[&str]) -> String {
    let list = nearest_first(wanted, known);
    let offered: Vec<&str> = list.split(", ").take(OFFERED_MAX).collect();
    if known.is_empty() { "none".to_owned() } else { offered.join(", ") }
}

#[cfg(test)]
mod tests {
    use crate::{Command, Session, describe};
    use faultline_kernel::Time;
    use faultline_picture::Point;
    use faultline_scenario::Scenario;
    use serde_json::json;

    const STAGE: Point = Point::new(900.0, 520.0);

    /// Raft after its first election, at a step with one target.
    fn pointing_at(target: &str) -> Session {
        let scenario = Scenario::from_value(&json!({
            "format": 1, "protocol": "raft", "version": 3, "seed": 1,
            "inputs": [{ "at_us": 10_000, "do": "fire", "node": "n1", "timer": "election" }],
            "steps": [{ "at_us": 100_000, "text": "n1 leads.", "point": { "on": [target] } }],
        }));
        let mut session = scenario.and_then(Session::open).expect("it is sound");
        session.tell_story();
        session.apply(Command::RunTo(Time(100_000))).expect("it can be played");
        while session.work(100_000) {}
        session
    }

    #[test]
    fn every_listed_target_is_found_as_its_text_is() {
        let possible = describe::possible_targets(&pointing_at("n1"), STAGE);
        let of_n1: Vec<_> = possible.iter().filter(|it| it.target.starts_with("n1")).collect();
        assert!(of_n1.iter().any(|it| it.target.starts_with("n1>n2#")), "{of_n1:?}");
        for it in of_n1 {
            let by_label = pointing_at(&it.target);
            assert_eq!(describe::target_warnings(&by_label, STAGE), [""; 0], "{it:?}");
            let (part, _) = it.target.split_once('#').expect("it has a label");
            let by_text = pointing_at(&format!("{part}:{}", it.text));
            assert_eq!(
                describe::picture(&by_label, STAGE),
                describe::picture(&by_text, STAGE),
                "{it:?}"
            );
        }
    }

    #[test]
    fn a_misspelt_target_is_named_with_the_nearest_one() {
        let possible = describe::possible_targets(&pointing_at("n1"), STAGE);
        let right = &possible
            .iter()
            .find(|it| it.target.starts_with("n1>n2#"))
            .expect("it is there")
            .target;
        let wrong = right.replace('#', "#x");
        let warnings = describe::target_warnings(&pointing_at(&wrong), STAGE);
        let [warning] = &warnings[..] else { panic!("{warnings:?}") };
        assert!(
            warning.contains(&wrong) && warning.contains(&format!("match: {right}")),
            "{warning}"
        );
    }

    #[test]
    fn an_unknown_view_is_a_notice_that_names_the_nearest_one() {
        let (known, _) = describe::views(pointing_at("n1").timeline())[1];
        let open = |focus: &str| {
            let written =
                json!({ "format": 1, "protocol": "raft", "version": 3, "seed": 1, "focus": focus });
            Scenario::from_value(&written).and_then(Session::open).expect("it is sound")
        };
        assert_eq!(open(known).timeline().notice(), None);
        let misspelt = open(&format!("{known}x"));
        assert!(
            misspelt.timeline().notice().is_some_and(|it| it.contains(&format!("match: {known}")))
        );
    }
}
