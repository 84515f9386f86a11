//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] =
    &[Question::new("two-commands", &[property::id::ONE_VALUE_CHOSEN])
        .sizes(&[Knob::count("servers", 2, 3, 5)])
        .requests(&[
            (Recipient::AnyNode, r#"{"put": "x", "value": 1}"#),
            (Recipient::AnyNode, r#"{"put": "x", "value": 2}"#),
        ])
        .timeouts(2, &["election"])
        .in_order(1)
        .rules(&[
            Rule::broken_by("ignore_accepted"),
            Rule::broken_by("quorums_may_miss").needs(&[("phase1_quorum", 1)]),
            Rule::broken_by("share_ballots"),
        ])];
