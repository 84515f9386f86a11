//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] = &[
    two_values("two-values").rules(&[
        Rule::broken_by("ignore_accepted"),
        Rule::broken_by("quorums_may_miss").needs(&[("phase1_quorum", 1)]),
        Rule::broken_by("share_ballots"),
    ]),
    two_values("restart").crashes(1).in_order(2).rules(&[Rule::broken_by("forget_promise")]),
];

const SIZES: &[Knob] = &[Knob::count("proposers", 2, 2, 3), Knob::count("acceptors", 2, 3, 5)];

/// A value is chosen whether or not a learner hears of it, so learners would only add states.
const fn two_values(id: &'static str) -> Question {
    Question::new(id, &[property::id::ONE_VALUE_CHOSEN])
        .sizes(SIZES)
        .knobs(&[("learners", 0)])
        .requests(&[
            (Recipient::Member("proposer", 0), r#"{"propose": "red"}"#),
            (Recipient::Member("proposer", 1), r#"{"propose": "blue"}"#),
            (Recipient::Member("proposer", 2), r#"{"propose": "green"}"#),
        ])
        .timeouts(0, &["retry"])
}
