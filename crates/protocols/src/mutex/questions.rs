//! What the exhaustive search can be asked.

use super::config::Algorithm;
use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

pub(super) const QUESTIONS: &[Question] = &[
    one_at_a_time("coordinator")
        .knobs(&[("algorithm", Algorithm::Coordinator as u64)])
        .rules(&[Rule::broken_by("take_back")]),
    one_at_a_time("lamport")
        .knobs(&[("algorithm", Algorithm::Lamport as u64)])
        .rules(&[Rule::broken_by("skip_acknowledgements")]),
    one_at_a_time("ricart-agrawala")
        .knobs(&[("algorithm", Algorithm::RicartAgrawala as u64)])
        .crashes(1)
        .rules(&[Rule::broken_by("forget_clock")]),
];

const SIZES: &[Knob] = &[Knob::count("nodes", 2, 3, 5)];

const fn one_at_a_time(id: &'static str) -> Question {
    Question::new(id, &[property::id::ONE_AT_A_TIME])
        .sizes(SIZES)
        .requests(&[(Recipient::AnyNode, r#""enter""#); 4])
        .first_requests(2)
        .timeouts(1, &["leave", "retry"])
}
