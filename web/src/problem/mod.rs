//! Shows a problem and takes its answer. Only chunks use this, and they call [`prepare`] first.

mod card;
mod field;
mod given;

pub(crate) use card::{Feedback, ProblemCard};

use crate::base::words;
use crate::browser::mount_page::add_styles;
use std::sync::Once;

/// Adds the texts and styles of problems.
pub(crate) fn prepare() {
    static PREPARE: Once = Once::new();
    PREPARE.call_once(|| {
        words::add(include_str!(concat!(env!("OUT_DIR"), "/problem.txt")));
        // A problem can still be solved without its styles.
        let _ = add_styles(include_str!("problem.css"));
    });
}
