//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use crate::{
    CheckResult as Judgement, HistoryError as Bad, HistoryLine as Line, LineKind as Kind,
    OpFunction as Function, check as judge, check_with_progress as judge_aloud,
};
