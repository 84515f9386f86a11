//! Transactions.

use super::{Check, Demands};
use crate::plan::Plan;
use crate::verdict::Fault;
use serde_json::{Value, json};

pub(super) fn check(check: &mut Check<'_>, _plan: &Plan, _demands: &Demands) -> Value {
    check.report(Fault::Undecided, "Transactions are not checked.".to_owned());
    json!({})
}
