//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] = &[
    one_outcome("two-phase")
        .crashes(1)
        .rules(&[Rule::broken_by("give_up"), Rule::broken_by("vote_unsaved")]),
    // This breaks with all its rules: three-phase commit takes a slow node for a crashed one.
    one_outcome("three-phase").knobs(&[("phases", 3)]).timeouts(3, &["answer"]),
];

const SIZES: &[Knob] = &[Knob::count("participants", 2, 2, 4)];

const fn one_outcome(id: &'static str) -> Question {
    Question::new(id, &[property::id::ONE_OUTCOME])
        .sizes(SIZES)
        .requests(&[(Recipient::Member("coordinator", 0), "{}")])
        .timeouts(2, &["answer"])
}
