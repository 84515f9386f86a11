//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] = &[
    same_data("states").rules(&[Rule::broken_by("overwrite"), Rule::broken_by("unite_sets")]),
    same_data("operations")
        .knobs(&[("by_operation", 1)])
        .rules(&[Rule::broken_by("apply_at_once")]),
];

const SIZES: &[Knob] = &[Knob::count("replicas", 2, 3, 4)];

const fn same_data(id: &'static str) -> Question {
    Question::new(id, &[property::id::SAME_UPDATES_SAME_DATA])
        .sizes(SIZES)
        .requests(&[
            (Recipient::AnyNode, r#"{"insert": "milk"}"#),
            (Recipient::AnyNode, r#"{"discard": "milk"}"#),
            (Recipient::AnyNode, r#"{"insert": "bread"}"#),
        ])
        .timeouts(0, &["compare"])
        .duplicates(1)
}
