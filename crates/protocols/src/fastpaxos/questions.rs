//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] =
    &[Question::new("two-values", &[property::id::ONE_VALUE_CHOSEN])
        .sizes(&[Knob::count("proposers", 2, 2, 3), Knob::count("acceptors", 3, 3, 5)])
        .requests(&[
            (Recipient::Member("proposer", 0), r#"{"propose": "red"}"#),
            (Recipient::Member("proposer", 1), r#"{"propose": "blue"}"#),
            (Recipient::Member("proposer", 2), r#"{"propose": "green"}"#),
        ])
        .timeouts(1, &["retry"])
        .in_order(1)
        .rules(&[Rule::broken_by("bare_fast_quorum"), Rule::broken_by("ignore_accepted")])];
