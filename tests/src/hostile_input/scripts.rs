//! The text of a script.

use super::{PLAY_BYTES_MAX, check_mutations, mutate_texts};
use faultline_scenario::script;

#[test]
fn hostile_scripts_are_refused_at_a_line_or_played() {
    let play = |text: &str| {
        let played = script::play(text);
        assert!(played.scenario.is_some() || played.error().is_some());
        assert!(played.remarks.iter().all(|remark| (1..=text.len() + 1).contains(&remark.line)));
        played.error().is_none()
    };
    let texts = Vec::from_iter(script::examples().iter().map(|(_, text)| (*text).to_owned()));
    check_mutations("scripts", 47, PLAY_BYTES_MAX, mutate_texts(&texts), play);
}
