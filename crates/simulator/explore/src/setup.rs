//! What a search is given.

use crate::adapter;
use crate::handlers::Handlers;
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::any::Any;
use faultline_kernel::questions::Question;
use faultline_kernel::{Knob, PropertyChecker, Protocol, ProtocolConfig, ProtocolInfo, Span, Unit};

/// A protocol that can be searched, without its types.
#[derive(Clone, Copy)]
pub struct Explorer {
    /// The description of the protocol.
    pub about: &'static ProtocolInfo,
    /// Its questions.
    pub questions: &'static [Question],
    knobs: &'static [Knob],
    pub(crate) handlers: HandlersFactory,
}

type HandlersFactory = fn(&Setup) -> Result<Box<dyn Handlers>, &'static str>;

/// Everything that determines a search.
#[derive(Clone)]
pub struct Setup {
    /// The question, with the network and the budgets that the user has chosen.
    pub question: Question,
    /// The values of all knobs, in the protocol's order.
    pub knobs: Vec<u64>,
    /// The question's requests, in the protocol's type. The caller reads their JSON.
    pub requests: Vec<Rc<dyn Any>>,
    /// How far a restart advances the clock of its node. Protocols take time 0 for the first start.
    pub downtime: Span,
    /// The search ends when its tables take more memory than this.
    pub bytes_max: usize,
}

/// Why a search could not be finished.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// It has reached [`Setup::bytes_max`].
    Memory,
    /// There are too many different messages, or too many in flight.
    Messages,
    /// A handler draws from too many random values, or halts its node.
    Handler,
}

impl Explorer {
    /// `None` if the protocol has no questions. If this is called in a constant, nothing is
    /// compiled for such a protocol.
    ///
    /// # Panics
    /// If it has questions, but its checker has no [`PropertyChecker::EQUALS`].
    #[must_use]
    pub const fn of<P: Protocol>() -> Option<Self> {
        if P::QUESTIONS.is_empty() {
            return None;
        }
        assert!(P::CheckerState::EQUALS.is_some(), "questions need `PropertyChecker::EQUALS`");
        let (about, knobs) = (const { &P::INFO }, P::Config::KNOBS);
        Some(Self { about, questions: P::QUESTIONS, knobs, handlers: adapter::handlers::<P> })
    }

    /// The setup for a question and the knobs that the user has chosen, still without requests.
    ///
    /// Durations that are not switched off get their largest value. The search ignores them, and in
    /// a replay they keep timers from running out by themselves.
    #[must_use]
    pub fn setup(&self, question: Question, chosen: &[(&str, u64)], bytes_max: usize) -> Setup {
        let value = |knob: &Knob| {
            let sizes = question.sizes.iter().map(|size| (size.id, size.default));
            let mut given = chosen.iter().chain(question.knobs).copied().chain(sizes);
            match given.find(|(id, _)| *id == knob.id) {
                Some((_, value)) => value,
                None if knob.unit == Unit::Millis && knob.default > 0 => knob.max,
                None => knob.default,
            }
        };
        let knobs = self.knobs.iter().map(value).collect();
        Setup { question, knobs, requests: Vec::new(), downtime: Span::millis(1), bytes_max }
    }
}
