//! Raft: is this change to a rule safe?
//!
//! The changes and their outcomes are listed here, so that neither a new change nor a faster search
//! alters a variant. A test compares them with the findings of the search.

use super::raft_counterexamples::counterexample;
use super::writing::letter;
use crate::problem::random::Random;
use crate::problem::script::framed;
use crate::problem::texts::text;
use crate::problem::{Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "raft-changed-rule",
    version: 1,
    protocol: "raft",
    concepts: &["raft", "safety-liveness"],
    generate,
};

const CHANGES: usize = 3;
const HARMLESS: &str = "harmless";

/// One of the possible answers, and the changes for which it is right.
struct Outcome {
    id: &'static str,
    changes: &'static [&'static str],
}

static OUTCOMES: [Outcome; 3] = [
    Outcome {
        id: "unsafe",
        changes: &[
            "forget_vote",
            "compare_length",
            "truncate_always",
            "commit_alone",
            "commit_older_terms",
            "term_from_log",
            "append_clears_vote",
            "use_old_replies",
            "match_own_log",
        ],
    },
    Outcome {
        id: "stuck",
        changes: &["need_longer_log", "need_all_votes", "commit_on_all", "stop_at_old_term"],
    },
    Outcome {
        id: HARMLESS,
        changes: &["skip_no_op", "back_up_by_one", "ignore_old_requests", "refuse_repeats"],
    },
];

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let outcomes = [(); CHANGES].map(|()| &OUTCOMES[random.index(OUTCOMES.len())]);
    let mut ids: Vec<&str> = Vec::new();
    for outcome in outcomes {
        let unused: Vec<&str> =
            outcome.changes.iter().copied().filter(|id| !ids.contains(id)).collect();
        ids.push(random.pick(&unused));
    }
    let shown = outcomes.iter().position(|outcome| outcome.id != HARMLESS);
    let Some(shown) = shown else { return Ok(None) };
    let describe = |index: usize| {
        let rule = text!(&format!("problem-raft-change-{}", ids[index]));
        text!("problem-raft-changed-rule-change", name = letter(index), rule = rule)
    };
    let explain = |index: usize| {
        text!(
            "problem-raft-changed-rule-result",
            name = letter(index),
            outcome = outcomes[index].id,
            why = text!(&format!("problem-raft-change-{}-why", ids[index])),
        )
    };
    let part = |index: usize| {
        let item =
            |id: &str| Item::new(id, text!("problem-raft-changed-rule-outcome", outcome = id));
        Part::choice(OUTCOMES.iter().map(|outcome| item(outcome.id)).collect(), outcomes[index].id)
            .labelled(text!("problem-raft-changed-rule-label", name = letter(index)))
    };
    let mut statement = vec![text!("problem-raft-changed-rule-statement")];
    statement.extend((0..CHANGES).map(describe));
    Ok(Some(Problem {
        statement: statement.join("\n\n"),
        given: Vec::new(),
        question: text!("problem-raft-changed-rule-question"),
        instance: json!({ "changes": ids }),
        parts: (0..CHANGES).map(part).collect(),
        explanation: Vec::from_iter((0..CHANGES).map(explain)).join("\n\n"),
        solution: framed(counterexample(ids[shown])?, &describe(shown), vec![explain(shown)])?,
    }))
}
