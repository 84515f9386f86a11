//! What the exhaustive search can be asked.

use super::protocol_info::property;
use faultline_kernel::Knob;
use faultline_kernel::questions::{Question, Recipient, Rule};

const SERVERS: &[Knob] = &[Knob::count("servers", 2, 3, 5)];

pub(super) const QUESTIONS: &[Question] = &[
    Question::new("two-leaders", &[property::id::ELECTION_SAFETY])
        .sizes(SERVERS)
        .timeouts(2, &["election"])
        .crashes(1)
        .rules(&[Rule::broken_by("forget_vote"), Rule::broken_by("answer_before_saving")]),
    // With larger batches the new leader's no-op travels with the old entry, which hides the bug.
    Question::new("figure-8", &[property::id::LEADER_COMPLETENESS])
        .sizes(SERVERS)
        .knobs(&[("batch", 1)])
        .timeouts(4, &["election"])
        .in_order(0)
        .rules(&[Rule::broken_by("commit_older_terms"), Rule::broken_by("skip_up_to_date")]),
    Question::new("stale-read", &[property::id::READS_FRESH])
        .sizes(SERVERS)
        .knobs(&[("read_mode", super::ReadMode::Index as u64)])
        .requests(&[
            (Recipient::AnyNode, r#"{"put": "x", "value": 1}"#),
            (Recipient::AnyNode, r#"{"get": "x"}"#),
        ])
        .timeouts(2, &["election"])
        .in_order(1)
        .rules(&[Rule::broken_by("stale_reads")]),
];
