//! The transcript: a tree of all calls that the servers of a run have had, with their effects.
//!
//! An instance is a pure function of its calls, so a place in the tree stands for its memory. A
//! call that is in the tree is answered from there. For any other an instance is brought to the
//! place, by giving it the calls on the way from the root.

use crate::limits::{DELAY_MIN, INSTANCES_MAX, TRANSCRIPT_BYTES_MAX};
use crate::message::{Envelope, Remark, Timer};
use crate::{Code, Config, note_engine_failure};
use faultline_foreign::host::{Call, Effect, Host, Instance, Stimulus};
use faultline_foreign::{Message as Parsed, ServiceKind, excerpt};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{Pace, World};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

/// Who sends `init` and `topology`. It is no member: its messages take no time, and are no events.
pub(crate) const SET_UP_CLIENT: &str = "c0";

/// The effort of a call and of a new instance, in events, which take about a microsecond each.
const CALL_EFFORT: u32 = 40;
const INSTANCE_EFFORT: u32 = 4_000;
const FUEL_PER_EVENT: u64 = 150;
/// What an entry and each of its effects count, beside their texts, on every platform.
const OVERHEAD_BYTES: usize = 100;
/// The checker parses what clients were told, and that takes up to so many times the space.
pub(crate) const PARSED_TIMES: usize = 16;
/// No timer runs longer: more than a run lasts, and far from an overflow.
const TIMER_US_MAX: u64 = 1 << 40;

thread_local! {
    /// The transcripts of this thread, from the one that has made an instance longest ago.
    static TRANSCRIPTS: RefCell<Vec<Weak<Transcript>>> = const { RefCell::new(Vec::new()) };
}

/// The index of an entry. That of a server's root is the index of the server.
pub(crate) type Place = usize;

/// What happens to a node.
#[derive(PartialEq)]
pub(crate) enum Cause {
    /// With its disk and its seed.
    Start(Vec<(String, String)>, u64),
    Line(Rc<Envelope>),
    Timer(u32),
}

/// An effect that has been read and checked.
pub(crate) enum Act {
    Send(NodeId, Rc<Envelope>),
    /// A message to [`SET_UP_CLIENT`].
    SetUp(Rc<Envelope>),
    Log(Rc<Remark>),
    SetTimer(u32, Span),
    CancelTimer(u32),
    Save(Rc<str>, Option<Rc<str>>),
    Show(Rc<str>),
    /// It is the last.
    Fail(Rc<Remark>),
}

/// Where a call leads.
#[derive(Clone)]
pub(crate) struct Outcome {
    pub(crate) place: Place,
    pub(crate) acts: Rc<[Act]>,
    /// What it adds to the transcript.
    pub(crate) bytes: usize,
    pub(crate) fuel: u64,
}

struct Entry {
    parent: Place,
    children: Vec<Place>,
    now: Time,
    cause: Cause,
    outcome: Outcome,
}

/// An instance, and the place at which it is.
struct Live {
    instance: Box<dyn Instance>,
    place: Place,
    /// The calls on its way to another place, the last one first.
    way: Vec<Place>,
}

pub(crate) struct Transcript {
    this: Weak<Self>,
    host: Rc<dyn Host>,
    config: Config,
    program: Rc<str>,
    entries: RefCell<Vec<Entry>>,
    /// For each server.
    live: RefCell<Vec<Option<Live>>>,
    bytes: Cell<usize>,
    effort: Cell<u32>,
    /// Why the engine has failed. From then on no call reaches it, and no branch grows.
    failure: OnceCell<String>,
}

impl Transcript {
    pub(crate) fn new(host: Rc<dyn Host>, config: Config, program: &str) -> Rc<Self> {
        let root = |place: Place| {
            let outcome = Outcome { place, acts: Rc::new([]), bytes: 0, fuel: 0 };
            let (children, cause) = (Vec::new(), Cause::Timer(0));
            Entry { parent: place, children, now: Time::ZERO, cause, outcome }
        };
        let servers = 0..config.nodes as usize;
        Rc::new_cyclic(|this| Self {
            this: this.clone(),
            host,
            config,
            program: program.into(),
            entries: RefCell::new(servers.clone().map(root).collect()),
            live: RefCell::new(servers.map(|_| None).collect()),
            bytes: Cell::new(0),
            effort: Cell::new(0),
            failure: OnceCell::new(),
        })
    }

    /// What a server at this place does.
    pub(crate) fn call(&self, node: NodeId, place: Place, now: Time, cause: Cause) -> Outcome {
        if let Some(known) = self.find(place, |entry| entry.now == now && entry.cause == cause) {
            return known;
        }
        if self.is_full() {
            // It stays full, so a replay comes here again.
            let megabytes = TRANSCRIPT_BYTES_MAX >> 20;
            let reason = format!("The branches and restarts of this run fill {megabytes} MB.");
            return Outcome { place, acts: Rc::new([fail(&reason, None)]), bytes: 0, fuel: 0 };
        }
        let next = self.entries.borrow().len();
        let (acts, fuel) = match self.run(node, place, &self.call_of(now, &cause), next) {
            Ok((effects, fuel)) => (self.read(effects), fuel),
            Err(why) => {
                note_engine_failure(self.failure.get_or_init(|| why));
                self.live.borrow_mut().fill_with(|| None);
                return Outcome { place, acts: Rc::new([]), bytes: 0, fuel: 0 };
            }
        };
        if matches!(acts.last(), Some(Act::Fail(_))) {
            self.live.borrow_mut()[node.index()] = None;
        }
        let bytes = self.bytes_of(&cause, &acts);
        self.bytes.set(self.bytes.get().saturating_add(bytes));
        let outcome = Outcome { place: next, acts: acts.into(), bytes, fuel };
        let mut entries = self.entries.borrow_mut();
        entries[place].children.push(next);
        let children = Vec::new();
        entries.push(Entry { parent: place, children, now, cause, outcome: outcome.clone() });
        outcome
    }

    fn is_full(&self) -> bool {
        self.bytes.get() > TRANSCRIPT_BYTES_MAX
    }

    fn find(&self, place: Place, is_it: impl Fn(&Entry) -> bool) -> Option<Outcome> {
        let entries = self.entries.borrow();
        let mut children = entries[place].children.iter().map(|child| &entries[*child]);
        children.find(|entry| is_it(entry)).map(|entry| entry.outcome.clone())
    }

    fn call_of(&self, now: Time, cause: &Cause) -> Call {
        let stimulus = match cause {
            Cause::Start(disk, seed) => {
                Stimulus::Start { program: self.program.clone(), disk: disk.clone(), seed: *seed }
            }
            Cause::Line(envelope) => Stimulus::Line(envelope.text.to_string()),
            Cause::Timer(number) => Stimulus::Timer(*number),
        };
        Call { now_us: now.0, stimulus }
    }

    /// Gives a new call to the server's instance, which then is at `next`. Also returns its fuel.
    fn run(
        &self,
        node: NodeId,
        at: Place,
        call: &Call,
        next: Place,
    ) -> Result<(Vec<Effect>, u64), String> {
        if let Some(failure) = self.failure.get() {
            return Err(failure.clone());
        }
        while self.approach(node, at)? {}
        let mut live = self.live.borrow_mut();
        let live = live[node.index()].as_mut().expect("it has just reached the place");
        (live.place, live.way) = (next, Vec::new());
        Ok((self.paced(live, call)?, live.instance.fuel_used()))
    }

    fn paced(&self, live: &mut Live, call: &Call) -> Result<Vec<Effect>, String> {
        let effects = live.instance.call(call);
        let of_fuel = (live.instance.fuel_used() / FUEL_PER_EVENT).min(1 << 24) as u32;
        self.effort.set(self.effort.get().wrapping_add(CALL_EFFORT + of_fuel));
        live.instance.engine_failure().map_or(Ok(effects), |why| Err(why.to_owned()))
    }

    /// Brings the server's instance one call nearer to a place. Returns `false` if it is there.
    fn approach(&self, node: NodeId, goal: Place) -> Result<bool, String> {
        let entries = self.entries.borrow();
        let mut live = self.live.borrow_mut()[node.index()].take();
        let is_there = live.as_ref().is_some_and(|live| live.place == goal);
        if !is_there && live.as_ref().is_none_or(|live| live.way.first() != Some(&goal)) {
            let (mut way, mut from) = (Vec::new(), goal);
            while from != node.index() && live.as_ref().is_none_or(|live| live.place != from) {
                way.push(from);
                from = entries[from].parent;
            }
            let on_the_way = live.take().filter(|live| live.place == from);
            let instance = on_the_way.map_or_else(|| self.instance(), |live| Ok(live.instance))?;
            live = Some(Live { instance, place: from, way });
        }
        if let Some(live) = live.as_mut().filter(|_| !is_there)
            && let Some(next) = live.way.pop()
        {
            live.place = next;
            let effects =
                self.paced(live, &self.call_of(entries[next].now, &entries[next].cause))?;
            if let Some(Effect::Fail { reason, .. }) = effects.last() {
                return Err(format!(
                    "the engine failed in a call that had worked before: {reason}"
                ));
            }
        }
        self.live.borrow_mut()[node.index()] = live;
        Ok(!is_there)
    }

    /// A new instance. Other runs give up theirs if there are too many.
    fn instance(&self) -> Result<Box<dyn Instance>, String> {
        TRANSCRIPTS.with_borrow_mut(|all| {
            all.retain(|other| other.strong_count() > 0 && !other.ptr_eq(&self.this));
            let mut alive = self.config.nodes as usize;
            for other in all.iter().rev().filter_map(Weak::upgrade) {
                for live in other.live.borrow_mut().iter_mut().filter(|live| live.is_some()) {
                    alive += 1;
                    live.take_if(|_| alive > INSTANCES_MAX);
                }
            }
            all.push(self.this.clone());
        });
        self.effort.set(self.effort.get().wrapping_add(INSTANCE_EFFORT));
        self.host.instance()
    }

    /// The effects of a call, up to the first that ends the program.
    fn read(&self, effects: Vec<Effect>) -> Vec<Act> {
        let mut acts = Vec::with_capacity(effects.len());
        for effect in effects {
            acts.push(match effect {
                Effect::Output { text, .. } if text.trim().is_empty() => continue,
                Effect::Output { text, line } => self.read_output(text, line),
                Effect::Log { text, line } => Act::Log(Remark::new(&text, line)),
                Effect::SetTimer { timer: Timer::NUMBERS.., .. } => {
                    fail("Too many timers: it has used up their numbers.", None)
                }
                Effect::SetTimer { timer, after_us } => {
                    Act::SetTimer(timer, Span(after_us.clamp(DELAY_MIN.0, TIMER_US_MAX)))
                }
                Effect::CancelTimer(timer) => Act::CancelTimer(timer),
                Effect::Save { key, value } => Act::Save(key.into(), value.map(Rc::from)),
                Effect::Show(json) => Act::Show(json.into()),
                Effect::Fail { reason, line } => fail(&reason, line),
            });
            if matches!(acts.last(), Some(Act::Fail(_))) {
                break;
            }
        }
        acts
    }

    fn read_output(&self, text: String, line: Option<u32>) -> Act {
        let message = match Parsed::parse(&text) {
            Ok(message) => message,
            Err(why) => {
                let text = excerpt(&text);
                return fail(&format!("No message: its line {why}: {text}"), line);
            }
        };
        let envelope = Rc::new(Envelope::new(text, &message, line));
        let dest = excerpt(&message.dest);
        match self.config.member(&message.dest) {
            Some(to) => Act::Send(to, envelope),
            None if dest == SET_UP_CLIENT => Act::SetUp(envelope),
            None if ServiceKind::named(&dest).is_some() => {
                let reason = match self.config.allows_services {
                    false => "but an exercise has no services",
                    true => "which is there only if its name stands in quotes in the program",
                };
                fail(&format!("No receiver: it sends to {dest}, {reason}."), line)
            }
            None => {
                fail(&format!("No receiver: it sends to “{dest}”, which does not exist."), line)
            }
        }
    }

    fn bytes_of(&self, cause: &Cause, acts: &[Act]) -> usize {
        let of_act = |act: &Act| match act {
            Act::Send(to, it) if self.config.is_client(*to) => it.text.len() * PARSED_TIMES,
            Act::Send(_, it) | Act::SetUp(it) => it.text.len(),
            Act::Log(it) | Act::Fail(it) => it.text.len(),
            Act::Save(key, value) => key.len() + value.as_deref().map_or(0, str::len),
            Act::Show(json) => json.len(),
            Act::SetTimer(..) | Act::CancelTimer(_) => 0,
        };
        let of_cause = match cause {
            Cause::Start(disk, _) => disk.iter().map(|(key, value)| key.len() + value.len()).sum(),
            // A program's message is counted at its sender.
            Cause::Line(it) if !it.is_of_program => it.text.len(),
            Cause::Line(_) | Cause::Timer(_) => 0,
        };
        let sizes = acts.iter().map(of_act).chain([of_cause]);
        sizes.fold(0, |sum: usize, bytes| sum.saturating_add(bytes + OVERHEAD_BYTES))
    }
}

impl Pace for Transcript {
    fn effort(&self) -> u32 {
        self.effort.get()
    }

    fn prepare(&self, world: &World, node: NodeId, local: Time) -> bool {
        let server = world.storage::<Code>(node).and_then(|it| it.node.as_ref()?.server());
        // A call at the same time is nearly always the same call. If not, `call` catches up.
        let is_new = |place: &Place| self.find(*place, |entry| entry.now == local).is_none();
        let place = server.map(|server| server.place).filter(is_new).filter(|_| !self.is_full());
        // An error comes again in the call itself, where it ends the run.
        place.is_some_and(|place| self.approach(node, place) == Ok(true))
    }

    fn failure(&self) -> Option<&str> {
        self.failure.get().map(String::as_str)
    }
}

fn fail(reason: &str, line: Option<u32>) -> Act {
    Act::Fail(Remark::new(reason, line))
}
