//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use crate::{option_values as arguments, scenario_source as source};

pub(crate) mod in_out {
    pub use crate::out::{CliError as Stop, ExitStatus as Exit};
}
