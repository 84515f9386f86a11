//! What a step can point at, and warnings about a view or a target that is not there.

use crate::base::unknown_names::nearest_first;
use crate::catalogue::words;
use crate::picture::{self, Picture, Point, PossibleTarget};
use crate::scenario::migrations::former_focuses;
use crate::session::Session;

/// How many names a warning offers at most.
const OFFERED_MAX: usize = 3;

impl Session {
    /// The texts that a step at this moment can point at, on a stage of this size.
    #[must_use]
    pub fn possible_targets(&self, size: Point) -> Vec<PossibleTarget> {
        self.picture_with_targets(size).1
    }

    /// A warning for each target of the step at this moment that finds nothing on a stage of this
    /// size. It names the nearest targets that there are.
    #[must_use]
    pub fn target_warnings(&self, size: Point) -> Vec<String> {
        let (picture, possible) = self.picture_with_targets(size);
        let known: Vec<&str> = possible.iter().map(|it| it.target.as_str()).collect();
        let missed = picture.left_out.iter().filter_map(|text| text.strip_prefix("→ "));
        let warning = |target: &str| {
            let arguments =
                [("target", target.into()), ("nearest", nearest(target, &known).into())];
            words::say("lab-unknown-target", &arguments)
        };
        missed.map(warning).collect()
    }

    /// A warning if the scenario asks for a view that its protocol does not have.
    #[must_use]
    pub fn view_warning(&self) -> Option<String> {
        let views = [self.scenario.view_and_subject().0].into_iter();
        let is_unknown = |view: &&str| !view.is_empty() && !self.has_view(view);
        let of_steps = self.scenario.staging.views_of_steps();
        let of_steps = of_steps.map(|focus| former_focuses::read_in_story(self.protocol(), focus));
        let wanted = views.chain(of_steps).find(is_unknown)?;
        let known: Vec<&str> =
            self.focuses().iter().map(|(id, _)| *id).filter(|id| !id.is_empty()).collect();
        let arguments = [("view", wanted.into()), ("nearest", nearest(wanted, &known).into())];
        Some(words::say("lab-unknown-view", &arguments))
    }

    pub(crate) fn picture_with_targets(&self, size: Point) -> (Picture, Vec<PossibleTarget>) {
        let violations: Vec<u32> = self.broken().iter().map(|(_, broken)| broken.event).collect();
        picture::with_targets(
            &self.branch_run().play,
            &self.scene(),
            &violations,
            size,
            self.direction(),
        )
    }
}

/// The names that are nearest to one, or the key `none`.
fn nearest(wanted: &str, known: &[&str]) -> String {
    let list = nearest_first(wanted, known);
    let offered: Vec<&str> = list.split(", ").take(OFFERED_MAX).collect();
    if known.is_empty() { "none".to_owned() } else { offered.join(", ") }
}

#[cfg(test)]
mod tests {
    use crate::picture::Point;
    use crate::{Command, Scenario, Session, Time};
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
        let possible = pointing_at("n1").possible_targets(STAGE);
        let of_n1: Vec<_> = possible.iter().filter(|it| it.target.starts_with("n1")).collect();
        assert!(of_n1.iter().any(|it| it.target.starts_with("n1>n2#")), "{of_n1:?}");
        for it in of_n1 {
            let by_label = pointing_at(&it.target);
            assert_eq!(by_label.target_warnings(STAGE), [""; 0], "{it:?}");
            let (part, _) = it.target.split_once('#').expect("it has a label");
            let by_text = pointing_at(&format!("{part}:{}", it.text));
            assert_eq!(by_label.picture(STAGE), by_text.picture(STAGE), "{it:?}");
        }
    }

    #[test]
    fn a_misspelt_target_is_named_with_the_nearest_one() {
        let possible = pointing_at("n1").possible_targets(STAGE);
        let right = &possible
            .iter()
            .find(|it| it.target.starts_with("n1>n2#"))
            .expect("it is there")
            .target;
        let wrong = right.replace('#', "#x");
        let warnings = pointing_at(&wrong).target_warnings(STAGE);
        let [warning] = &warnings[..] else { panic!("{warnings:?}") };
        assert!(
            warning.contains(&wrong) && warning.contains(&format!("match: {right}")),
            "{warning}"
        );
    }

    #[test]
    fn an_unknown_view_is_a_notice_that_names_the_nearest_one() {
        let (known, _) = pointing_at("n1").focuses()[1];
        let open = |focus: &str| {
            let written =
                json!({ "format": 1, "protocol": "raft", "version": 3, "seed": 1, "focus": focus });
            Scenario::from_value(&written).and_then(Session::open).expect("it is sound")
        };
        assert_eq!(open(known).notice(), None);
        let misspelt = open(&format!("{known}x"));
        assert!(misspelt.notice().is_some_and(|it| it.contains(&format!("match: {known}"))));
    }
}
