//! What the search needs of a protocol, in numbers instead of the protocol's types.

use crate::Limit;
use alloc::vec::Vec;
use core::any::Any;
use faultline_kernel::{NodeId, NodeSpec, Time};

/// The handlers and the checker of a protocol. Handlers work on the storage that was loaded last.
///
/// Storage `i` is node `i` before its first start, and checker 0 has seen nothing yet.
pub(crate) trait Handlers {
    fn members(&self) -> &[NodeSpec];
    /// Makes a copy of this memory and disk the current one.
    fn load(&mut self, storage: u32);
    /// Runs a handler. Its writes wait for [`Self::complete_write`].
    fn handle(&mut self, trigger: Trigger, call: &mut Call);
    /// Makes the oldest waiting write durable.
    fn complete_write(&mut self);
    /// Loses the memory and the waiting writes.
    fn crash(&mut self);
    /// The number of the current memory and disk.
    fn store(&mut self, node: NodeId) -> u32;
    /// The checker's next state, and a bit for each property that it reports.
    fn check(&mut self, checker: u32, storages: &[u32], changed: NodeId) -> (u32, u64);
    /// The receiver of a message.
    fn receiver(&self, message: u16) -> NodeId;
    /// The kind of the timer with this key, and the other node that it is about.
    fn timer(&self, key: u32) -> (u8, Option<NodeId>);
    fn storage(&self, storage: u32) -> &dyn Any;
    fn checker(&self, checker: u32) -> &dyn Any;
    /// An estimate of the memory of all numbered values.
    fn bytes(&self) -> usize;
}

/// What makes a node act.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Trigger {
    /// It starts. If it is running, it crashes first.
    Boot,
    Message(u16),
    /// The timer with this key runs out.
    Timer(u32),
    /// The request with this index in the question arrives.
    Request(usize),
}

/// What a handler has asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    Send(u16),
    SendWithoutWaiting(u16),
    Answer,
    Write,
    SetTimer(u32),
    CancelTimer(u32),
}

/// The part of a handler's context that does not depend on the protocol.
#[derive(Default)]
pub(crate) struct Call {
    pub(crate) node: NodeId,
    pub(crate) now: Time,
    pub(crate) effects: Vec<Effect>,
    pub(crate) draws: Draws,
    pub(crate) limit: Option<Limit>,
}

/// Goes through all results of a step's random draws, like an odometer.
#[derive(Default)]
pub(crate) struct Draws {
    /// For each draw its result, and the number of possible results.
    results: Vec<(u32, u32)>,
    used: usize,
}

impl Draws {
    pub(crate) fn choose(&mut self, count: u32) -> u32 {
        if self.used == self.results.len() {
            self.results.push((0, count));
        }
        self.used += 1;
        self.results[self.used - 1].0
    }

    /// Moves on to the next combination of results; `false` after the last.
    pub(crate) fn advance(&mut self) -> bool {
        self.used = 0;
        while let Some((result, count)) = self.results.pop() {
            if result + 1 < count {
                self.results.push((result + 1, count));
                return true;
            }
        }
        false
    }
}
