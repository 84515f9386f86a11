//! The register. Of two values that were written at the same time, one is lost.

use super::update::Stamp;
use crate::shared::consensus::ballot::Decree;

/// A register in which the value with the highest stamp stays: the paper's LWW-Register (the last
/// writer wins).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct LwwRegister(pub Option<(Stamp, Decree)>);

impl LwwRegister {
    pub(super) fn write(&mut self, at: Stamp, value: Decree) {
        self.merge(Self(Some((at, value))));
    }

    pub(super) fn merge(&mut self, other: Self) {
        *self = (*self).max(other);
    }
}
