//! The cards of a program's messages.

use super::{PARTITION, apply, host, open, played, scenario};
use faultline_explain::cards::{self, Foresight};
use faultline_lab::log_export;
use faultline_session::{Command, describe};

#[test]
fn a_card_predicts_what_a_program_does_and_leaves_its_run_alone() {
    host();
    let scenario = scenario("broadcast", "gossip", PARTITION);
    let (untouched, _) = played(scenario.clone());
    let (mut session, mut compared) = (open(scenario), 0);
    for _ in 0..60 {
        apply(&mut session, Command::StepForward);
        let Some(message) = describe::scene(session.timeline()).messages.pop() else { continue };
        let card = cards::of_message(&session, &message.name, Foresight::Allowed).unwrap();
        assert!(card.fields.iter().any(|field| field.value.contains("type")), "{card:?}");
        for row in card.verdict.unwrap().evidence {
            assert_eq!(describe::events(untouched.timeline(), row.event..row.event + 1), [row]);
            compared += 1;
        }
    }
    assert!(compared > 30, "{compared}");
    apply(&mut session, Command::RunTo(untouched.timeline().moment().time));
    assert_eq!(log_export::csv(&session), log_export::csv(&untouched));
}
