//! A context for unit tests of handlers: it records what a handler does.

use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, NodeId, NodeSpec, Note, Protocol, ProtocolConfig, RequestId, Span, SpanRange, Time, Value,
};

/// Records what a handler does. Each protocol adds a constructor of its own.
pub(crate) struct RecordingCx<P: Protocol> {
    pub(crate) me: NodeId,
    pub(crate) now: Time,
    pub(crate) config: P::Config,
    /// Whether [`Cx::span`] returns the longest length of the range, not the shortest.
    pub(crate) longest_spans: bool,
    /// What the next calls of [`Cx::choose`] return; after the last of them 0.
    pub(crate) choices: VecDeque<u32>,
    /// The argument of the last call of [`Cx::choose`].
    pub(crate) last_choice_bound: u32,
    members: Vec<NodeSpec>,
    pub(crate) sent: Vec<(NodeId, P::Message)>,
    pub(crate) saved: Vec<P::Write>,
    pub(crate) answered: Vec<(RequestId, P::Answer)>,
    /// The kinds of the notes.
    pub(crate) noted: Vec<u8>,
    /// The timers that were set; `None` if one was cancelled.
    pub(crate) timers: Vec<(P::Timer, Option<Span>)>,
}

/// The defaults of all knobs.
pub(crate) fn default_config<C: ProtocolConfig>() -> C {
    let Ok(config) = config_with(&[]) else { panic!("the defaults fit together") };
    config
}

/// The defaults of all knobs except these.
pub(crate) fn config_with<C: ProtocolConfig>(knobs: &[(&str, u64)]) -> Result<C, &'static str> {
    let mut values = C::defaults();
    for (id, value) in knobs {
        let index = C::KNOBS.iter().position(|knob| knob.id == *id);
        values[index.expect("the protocol has this knob")] = *value;
    }
    C::from_values(&values)
}

impl<P: Protocol> RecordingCx<P> {
    /// The context of a node in a cluster with these knobs.
    pub(crate) fn with(me: u32, config: P::Config) -> Self {
        Self {
            me: NodeId(me),
            now: Time::ZERO,
            members: config.members(),
            config,
            longest_spans: false,
            choices: VecDeque::new(),
            last_choice_bound: 0,
            sent: Vec::new(),
            saved: Vec::new(),
            answered: Vec::new(),
            noted: Vec::new(),
            timers: Vec::new(),
        }
    }

    /// Deletes the records.
    pub(crate) fn clear(&mut self) {
        self.sent.clear();
        self.saved.clear();
        self.answered.clear();
        self.noted.clear();
        self.timers.clear();
    }
}

impl<P: Protocol> Cx<P> for RecordingCx<P> {
    fn me(&self) -> NodeId {
        self.me
    }

    fn now(&self) -> Time {
        self.now
    }

    fn config(&self) -> &P::Config {
        &self.config
    }

    fn members(&self) -> &[NodeSpec] {
        &self.members
    }

    fn send(&mut self, to: NodeId, message: P::Message) {
        self.sent.push((to, message));
    }

    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.timers.push((timer, Some(after)));
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.timers.push((timer, None));
    }

    fn save(&mut self, write: P::Write) {
        self.saved.push(write);
    }

    fn answer(&mut self, to: RequestId, answer: P::Answer) {
        self.answered.push((to, answer));
    }

    fn note(&mut self, note: impl FnOnce() -> Note) {
        let Note { kind, args } = note();
        let row = &P::INFO.notes[usize::from(kind)];
        let unnamed = args.iter().skip(row.args.len());
        assert!(unnamed.copied().all(|value| value == Value::Nothing), "{}: {args:?}", row.id);
        self.noted.push(kind);
    }

    fn choose(&mut self, n: u32) -> u32 {
        self.last_choice_bound = n;
        self.choices.pop_front().unwrap_or(0)
    }

    fn span(&mut self, range: SpanRange) -> Span {
        if self.longest_spans { range.max } else { range.min }
    }
}
