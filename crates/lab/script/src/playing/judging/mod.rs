//! The one checker of conditions, for `expect`, `ask`, `goal` and `wait until`.
//!
//! It reads the state of the nodes and the history of the run. A condition that it cannot check
//! fails, whether or not it is negated.

mod clients;
mod data;
mod earlier;
mod facts;
mod fields;
pub mod goal_keys;
mod logs;
mod messages;
mod nodes;
mod request_counts;
mod single_decree;

use super::stage::Stage;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{list_with, quoted};
use crate::reading::cast::Who;
use crate::reading::conditions::{Claim, Condition, NodeTest};
pub(super) use clients::{answered_at, refusal, refused};
pub(super) use facts::facts;
use faultline_kernel::{NodeId, Span};
pub(super) use nodes::health_word;

/// Whether a claim is true, and the fact that shows it.
type Finding = (bool, String);

/// What a condition is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tense {
    /// What is true of the run so far, whether or not any node knows.
    SoFar,
    /// What the nodes know and do now. This decides where `wait until` stops, so it is part of the
    /// stored format.
    Present,
}

/// What the checker says of a condition.
pub(super) enum Verdict {
    Holds,
    /// What is true instead.
    False(String),
    /// Why it is neither true nor false, and what could be asked.
    Uncheckable(String),
}

/// Checks the condition of an `expect` or of an answer in this line.
///
/// # Errors
/// If the script has used up its work.
pub(super) fn check(
    stage: &mut Stage<'_>,
    line: usize,
    condition: &Condition,
) -> Result<Verdict, Remark> {
    if let Some(reason) = doubt(stage, condition) {
        return Ok(Verdict::Uncheckable(reason));
    }
    let objection = objection(stage, condition, Tense::SoFar);
    if let Some(truth) = objection.map_err(|text| Remark::error(line, text))? {
        return Ok(Verdict::False(truth));
    }
    Ok(Verdict::Holds)
}

/// The remark for an `expect` in this line.
///
/// # Errors
/// If the script has used up its work.
pub(super) fn expect(
    stage: &mut Stage<'_>,
    line: usize,
    condition: &Condition,
) -> Result<Remark, Remark> {
    Ok(match check(stage, line, condition)? {
        Verdict::Holds => Remark::new(line, RemarkKind::Holds, String::new()),
        Verdict::False(truth) => {
            Remark::new(line, RemarkKind::Fails, ["in fact, ", &truth].concat())
        }
        Verdict::Uncheckable(reason) => uncheckable(line, &reason),
    })
}

/// The remark for a line whose condition cannot be checked.
pub(super) fn uncheckable(line: usize, reason: &str) -> Remark {
    Remark::new(line, RemarkKind::Fails, ["this cannot be checked: ", reason].concat())
}

/// Whether the newest value that a node stores for a variable is this one.
pub(super) fn stores(stage: &Stage<'_>, node: NodeId, key: char, value: &str) -> bool {
    data::has_variable(stage, node, key, Some(value)).0
}

/// Why a condition cannot be checked at this moment; `None` if it can.
pub(super) fn doubt(stage: &Stage<'_>, condition: &Condition) -> Option<String> {
    match &condition.claim {
        Claim::Nodes(nodes, test) => doubt_about_nodes(stage, nodes, test),
        Claim::Count { test, .. } | Claim::NotAll(test) => doubt_about_nodes(stage, &[], test),
        Claim::Committed(write) | Claim::ChosenInSlot(write) => {
            logs::doubt_about_write(stage, write.as_deref())
        }
        Claim::AtIndex { command, .. } => logs::doubt_about_write(stage, command.as_deref()),
        Claim::Chosen(value) => unrequested(stage, value.as_ref()?, &stage.texts),
        Claim::Requests(count) => request_counts::doubt(stage, count),
        Claim::Answer(wanted) => clients::doubt(stage, wanted),
        Claim::Violation(_) | Claim::ClientWaits => None,
        Claim::RunningInRole { .. } | Claim::ClientHasWaited(_) => None,
    }
}

fn doubt_about_nodes(stage: &Stage<'_>, nodes: &[Who], test: &NodeTest) -> Option<String> {
    match test {
        NodeTest::Senseless(reason) => Some(reason.clone()),
        NodeTest::Log(entries) => logs::doubt_about_entries(stage, entries),
        NodeTest::Field(test) => fields::doubt(stage, nodes, test),
        NodeTest::Data(test) => data::doubt(stage, nodes, test),
        NodeTest::Role(_) | NodeTest::Health(_) => None,
    }
}

/// What is true instead of a condition; `None` if it holds. That counts only without a [`doubt`].
///
/// # Errors
/// If the script has used up its work.
pub(super) fn objection(
    stage: &mut Stage<'_>,
    condition: &Condition,
    tense: Tense,
) -> Result<Option<String>, String> {
    let &Condition { ref claim, is_wanted } = condition;
    if !matches!(claim, Claim::Nodes(..)) {
        stage.spend(stage.cast.names.len())?;
    }
    let (is_true, fact) = match claim {
        Claim::Nodes(nodes, test) => return nodes::each(stage, nodes, test, is_wanted, tense),
        Claim::NotAll(test) => return nodes::not_all(stage, test, is_wanted, tense),
        Claim::Count { count, is_exact, test } => {
            let (found, fact) = nodes::count(stage, test, *count == 0 && is_wanted, tense)?;
            (found == *count || (found > *count && !is_exact), fact)
        }
        Claim::Committed(write) => logs::committed(stage, write.as_deref(), tense)?,
        Claim::ChosenInSlot(write) => logs::chosen(stage, write.as_deref())?,
        Claim::AtIndex { index, command, is_vote_enough } => {
            logs::at_index(stage, *index, command.as_deref(), *is_vote_enough)?
        }
        Claim::Chosen(value) => single_decree::chosen(stage, value.as_deref())?,
        Claim::Violation(property) => violation(stage, *property),
        Claim::ClientWaits => clients::waits(stage)?,
        Claim::ClientHasWaited(wanted) => {
            clients::spend_on_log(stage)?;
            (wait_left(stage, *wanted) == Span::ZERO, "no client has waited that long".to_owned())
        }
        Claim::RunningInRole { role, count } => {
            let found = running_in_role(stage, *role).len() as u64;
            (found >= *count, format!("the number of running nodes with this role is {found}"))
        }
        Claim::Requests(count) => request_counts::check(stage, count)?,
        Claim::Answer(wanted) => clients::answer(stage, wanted)?,
    };
    Ok((is_true != is_wanted).then_some(fact))
}

/// How much time must pass at least until a client has waited for this long.
pub(super) fn wait_left(stage: &Stage<'_>, wanted: Span) -> Span {
    let has_workload = stage.cast.origin.iter().any(|it| it.scenario["load"].is_object());
    let log = stage.run.log();
    goal_keys::wait_left(log, log.len(), stage.now, wanted, has_workload)
}

fn running_in_role(stage: &Stage<'_>, role: u8) -> Vec<NodeId> {
    let about = stage.cast.about();
    goal_keys::running_in_role(about, stage.world(), about.roles[usize::from(role)].id)
}

/// The doubt about a value that is none of the known ones, and so is probably misspelt.
fn unrequested(stage: &Stage<'_>, value: &str, known: &[String]) -> Option<String> {
    let known = Vec::from_iter(known.iter().map(String::as_str));
    if known.contains(&value) {
        return None;
    }
    let mut reason = ["no line requests ", &quoted(value)].concat();
    if let Some(whole) = known.iter().find(|text| text.trim_end_matches(['.', '!']) == value) {
        reason += &["; at the end of a line, write \"", whole, "\" in quotation marks"].concat();
    } else if !known.is_empty() {
        reason += &["; the script has ", &stage.cast.lab.nearest_first(value, &known)].concat();
    }
    Some(reason)
}

fn violation(stage: &Stage<'_>, property: Option<u8>) -> Finding {
    let id = |property: &u8| stage.cast.about().properties[usize::from(*property)].id;
    let is_true = stage.violations.iter().any(|broken| property.is_none_or(|it| it == *broken));
    match Vec::from_iter(stage.violations.iter().map(id)) {
        ids if ids.is_empty() => (is_true, "no property is violated".to_owned()),
        ids => (is_true, list_with(&ids, "is violated", "are violated")),
    }
}
