//! The values of a protocol's knobs, looked up by their ids.

use crate::shared::consensus::quorum::{Quorum, majority};
use faultline_kernel::{Knob, ProtocolConfig, Span};

/// What a scenario gives to [`ProtocolConfig::from_values`]: one value for each of
/// [`ProtocolConfig::KNOBS`].
///
/// # Panics
/// If a protocol asks for an id that is not among its own knobs.
#[derive(Clone, Copy)]
pub(crate) struct KnobValues<'a> {
    knobs: &'static [Knob],
    values: &'a [u64],
}

impl<'a> KnobValues<'a> {
    pub(crate) fn of<C: ProtocolConfig>(values: &'a [u64]) -> Self {
        Self { knobs: C::KNOBS, values }
    }

    pub(crate) fn number(self, id: &str) -> u64 {
        let position = self.knobs.iter().position(|knob| knob.id == id);
        self.values[position.expect("a protocol asks for its own knobs only")]
    }

    /// A number of things; [`Knob::max`] is far below the limit of the type.
    pub(crate) fn count(self, id: &str) -> u32 {
        u32::try_from(self.number(id)).unwrap_or(u32::MAX)
    }

    pub(crate) fn is_on(self, id: &str) -> bool {
        self.number(id) != 0
    }

    pub(crate) fn millis(self, id: &str) -> Span {
        Span::millis(self.number(id))
    }

    /// A length of time that 0 turns off.
    pub(crate) fn optional_millis(self, id: &str) -> Option<Span> {
        self.is_on(id).then(|| self.millis(id))
    }

    /// How many of `of` acceptors are a quorum: 0 means a majority. `None` if there are not so
    /// many.
    pub(crate) fn quorum(self, id: &str, of: u32) -> Option<Quorum> {
        let enough = match self.count(id) {
            0 => majority(of),
            enough => enough,
        };
        (enough <= of).then_some(Quorum { enough, of })
    }
}
