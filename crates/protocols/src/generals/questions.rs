//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient};

/// There is no rule to switch off: no number of confirmations is enough.
pub(super) const QUESTIONS: &[Question] =
    &[Question::new("attack-alone", &[property::id::BOTH_OR_NEITHER])
        .sizes(&[
            Knob::count("first_wants", 0, 1, 6),
            Knob::count("second_wants", 0, 1, 6),
            Knob::count("messengers", 1, 1, 3),
        ])
        .requests(&[(Recipient::AnyNode, "{}")])
        .timeouts(2, &["attack"])];
