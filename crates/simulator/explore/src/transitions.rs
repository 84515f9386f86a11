//! What one node does in one step. Each step is worked out once, and then looked up.
//!
//! Writes are durable at once, with one exception: if a handler sends before one of its writes,
//! the node may crash between the two. That follows the disk queue of the simulator.

use crate::handlers::{Call, Effect, Handlers, Trigger};
use crate::index::{Index, Mixer, allocated};
use crate::{Limit, Setup};
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{NodeId, ProtocolInfo, Span, Time};

/// How many combinations of random draws one step may have.
const DRAWS_MAX: usize = 256;
/// How many handlers may run in one step, because a node sends messages to itself.
const HANDLERS_MAX: usize = 200;

/// The state of one node.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Local {
    pub(crate) node: NodeId,
    pub(crate) storage: u32,
    /// The sorted keys of the timers that are set and may run out.
    pub(crate) timers: Vec<u32>,
    /// `None` before its first start.
    clock: Option<Time>,
}

/// One result of a trigger.
pub(crate) struct Transition {
    pub(crate) node: NodeId,
    pub(crate) trigger: Trigger,
    /// The node's next state.
    pub(crate) local: u32,
    /// Its storage at each moment at which the simulator would check the properties.
    pub(crate) checked: Vec<u32>,
    pub(crate) sent: Vec<u16>,
    /// If the node crashes while it writes: how many batches of writes are durable by then.
    pub(crate) crash_after: Option<u8>,
}

pub(crate) struct Transitions {
    pub(crate) handlers: Box<dyn Handlers>,
    /// Local `i` is node `i` before its first start.
    pub(crate) locals: Vec<Local>,
    pub(crate) all: Vec<Transition>,
    local_index: Index,
    known: Vec<([u32; 3], Range<u32>)>,
    known_index: Index,
    /// For each kind of timer, whether it may run out.
    may_fire: Vec<bool>,
    may_crash: bool,
    downtime: Span,
    list_bytes: usize,
}

/// A step that is being worked out.
struct Execution<'a> {
    handlers: &'a mut dyn Handlers,
    call: &'a mut Call,
    timers: Vec<u32>,
    is_disk_slow: bool,
    disk_queue: VecDeque<Effect>,
    to_itself: VecDeque<u16>,
    checked: Vec<u32>,
    sent: Vec<u16>,
}

impl Transitions {
    pub(crate) fn new(handlers: Box<dyn Handlers>, about: &ProtocolInfo, setup: &Setup) -> Self {
        let local = |id| Local { node: NodeId(id), storage: id, timers: Vec::new(), clock: None };
        let question = &setup.question;
        Self {
            locals: (0..handlers.members().len() as u32).map(local).collect(),
            handlers,
            all: Vec::new(),
            local_index: Index::new(),
            known: Vec::new(),
            known_index: Index::new(),
            may_fire: about.timers.iter().map(|kind| question.timers.contains(&kind.id)).collect(),
            may_crash: question.budgets.crashes > 0,
            downtime: setup.downtime,
            list_bytes: 0,
        }
    }

    /// The numbers of all results of a trigger. After an error this must not be called again.
    #[inline]
    pub(crate) fn of(&mut self, local: u32, trigger: Trigger) -> Result<Range<u32>, Limit> {
        let key = match trigger {
            Trigger::Boot => [local, 0, 0],
            Trigger::Message(message) => [local, 1, message.into()],
            Trigger::Timer(key) => [local, 2, key],
            Trigger::Request(index) => [local, 3, index as u32],
        };
        let (hash, equals) = (Mixer::of(&key), |known: usize| self.known[known].0 == key);
        if let Some(known) = self.known_index.find_or_insert(hash, self.known.len(), equals) {
            return Ok(self.known[known as usize].1.clone());
        }
        let first = self.all.len() as u32;
        self.add_all_draws(local, trigger, None)?;
        if self.may_crash && trigger != Trigger::Boot {
            for batches in 0..u8::MAX {
                if !self.add_all_draws(local, trigger, Some(batches))? {
                    break;
                }
            }
        }
        self.known.push((key, first..self.all.len() as u32));
        Ok(first..self.all.len() as u32)
    }

    /// Adds a transition for each combination of draws. Returns whether one interrupts a write.
    #[cold]
    fn add_all_draws(
        &mut self,
        local: u32,
        trigger: Trigger,
        crash_after: Option<u8>,
    ) -> Result<bool, Limit> {
        let (mut call, mut interrupts) = (Call::default(), false);
        for _ in 0..DRAWS_MAX {
            interrupts |= self.add(local, trigger, crash_after, &mut call);
            if let Some(limit) = call.limit {
                return Err(limit);
            }
            if !call.draws.advance() {
                return Ok(interrupts);
            }
        }
        Err(Limit::Handler)
    }

    fn add(&mut self, local: u32, trigger: Trigger, crash: Option<u8>, call: &mut Call) -> bool {
        let Local { node, storage, mut timers, clock } = self.locals[local as usize].clone();
        timers.retain(|key| trigger != Trigger::Timer(*key));
        (call.node, call.now) = (node, clock.unwrap_or_default());
        self.handlers.load(storage);
        let mut step = Execution {
            handlers: &mut *self.handlers,
            call,
            timers,
            is_disk_slow: crash.is_some(),
            disk_queue: VecDeque::new(),
            to_itself: VecDeque::new(),
            checked: Vec::new(),
            sent: Vec::new(),
        };
        match trigger {
            Trigger::Boot if clock.is_some() => step.restart(self.downtime),
            _ => step.handle(trigger),
        }
        if let Some(batches) = crash {
            (0..batches).for_each(|_| step.complete_batch());
            if step.disk_queue.is_empty() {
                return false;
            }
            // Nothing has left the node or reached its disk, as if it had crashed before the step.
            if batches == 0 && step.sent.is_empty() {
                return true;
            }
            step.restart(self.downtime);
        }
        let Execution { mut timers, checked, sent, .. } = step;
        timers.retain(|key| self.may_fire[usize::from(self.handlers.timer(*key).0)]);
        let storage = *checked.last().expect("a handler has run");
        let local = self.number(Local { node, storage, timers, clock: Some(call.now) });
        self.list_bytes += allocated(&checked) + allocated(&sent);
        self.all.push(Transition { node, trigger, local, checked, sent, crash_after: crash });
        crash.is_some()
    }

    fn number(&mut self, local: Local) -> u32 {
        let (hash, new) = (Mixer::of(&[local.storage]), self.locals.len());
        let known = self.local_index.find_or_insert(hash, new, |it| self.locals[it] == local);
        known.unwrap_or_else(|| {
            self.list_bytes += allocated(&local.timers);
            self.locals.push(local);
            new as u32
        })
    }

    pub(crate) fn bytes(&self) -> usize {
        let tables = allocated(&self.locals) + allocated(&self.all) + allocated(&self.known);
        let indices = self.local_index.bytes() + self.known_index.bytes();
        self.handlers.bytes() + tables + indices + self.list_bytes
    }
}

impl Execution<'_> {
    fn handle(&mut self, trigger: Trigger) {
        self.handlers.handle(trigger, self.call);
        for effect in core::mem::take(&mut self.call.effects) {
            let waits = match effect {
                Effect::Write => self.is_disk_slow,
                Effect::Send(_) | Effect::Answer => !self.disk_queue.is_empty(),
                _ => false,
            };
            if waits { self.disk_queue.push_back(effect) } else { self.apply(effect) }
        }
        self.end_event();
    }

    fn apply(&mut self, effect: Effect) {
        match effect {
            Effect::Send(message) | Effect::SendWithoutWaiting(message) => {
                match self.handlers.receiver(message) == self.call.node {
                    true => self.to_itself.push_back(message),
                    false => self.sent.push(message),
                }
            }
            Effect::Answer => {}
            Effect::Write => self.handlers.complete_write(),
            Effect::SetTimer(key) => {
                if let Err(place) = self.timers.binary_search(&key) {
                    self.timers.insert(place, key);
                }
            }
            Effect::CancelTimer(key) => self.timers.retain(|other| *other != key),
        }
    }

    /// Keeps the storage for the checker, and lets the node receive its next message to itself.
    fn end_event(&mut self) {
        self.checked.push(self.handlers.store(self.call.node));
        if self.checked.len() > HANDLERS_MAX {
            self.call.limit = Some(Limit::Messages);
        } else if let Some(message) = self.to_itself.pop_front() {
            self.handle(Trigger::Message(message));
        }
    }

    /// Consecutive writes become durable together, and release what waited for them.
    fn complete_batch(&mut self) {
        while let Some(write) = self.disk_queue.pop_front_if(|it| *it == Effect::Write) {
            self.apply(write);
        }
        while let Some(released) = self.disk_queue.pop_front_if(|it| *it != Effect::Write) {
            self.apply(released);
        }
        self.end_event();
    }

    fn restart(&mut self, downtime: Span) {
        self.handlers.crash();
        self.timers.clear();
        self.disk_queue.clear();
        self.end_event();
        self.is_disk_slow = false;
        self.call.now += downtime;
        self.handle(Trigger::Boot);
    }
}
