//! A server: it passes what happens to its program, and carries out what that does.

use crate::Code;
use crate::disk::{Disk, Write};
use crate::limits::{
    LINES_PER_WINDOW_MAX, RUN_BYTES_MAX, TIMEOUTS_PER_WINDOW_MAX, TIMERS_MAX, WINDOW,
};
use crate::message::{Envelope, Remark, Timer, send};
use crate::protocol_info::note;
use crate::transcript::{Act, Cause, Place, SET_UP_CLIENT};
use faultline_foreign::{Message as Parsed, excerpt};
use faultline_kernel::{Cx, Detail, NodeId, Note, Span, Time};
use std::collections::VecDeque;
use std::rc::Rc;

/// The time between the requests that have waited for the set-up. Each is an event of its own, so
/// that no event takes more than a few calls.
const EARLY_GAP: Span = Span(10);

/// The memory of a server. That of its program is a place in the transcript.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Server {
    pub(crate) place: Place,
    pub(crate) stage: Stage,
    /// What the program shows, as JSON.
    pub(crate) shown: Option<Rc<str>>,
    /// Its last reply to a client that had more than a type.
    pub(crate) told: Option<Rc<Envelope>>,
    /// The client and the `msg_id` of each request that it has received and not answered.
    pub(crate) unanswered: Vec<(NodeId, u64)>,
    /// How many messages it has sent to servers and services.
    pub(crate) sent: u64,
    /// Requests that have come before it was ready.
    early: VecDeque<Rc<Envelope>>,
    /// The numbers of the timers that are set, in order.
    timers: Vec<u32>,
    /// The fingerprint of its last message to each member.
    last_sent: Vec<u64>,
    window: Window,
    bytes: usize,
    fuel: u64,
}

/// The request of the set-up to which it has not replied yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub(crate) enum Stage {
    #[default]
    Init = 1,
    Topology = 2,
    Ready,
}

/// What it has done lately.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
struct Window {
    since: Time,
    lines: u32,
    timeouts: u32,
}

/// Why the program ends.
type Failure = Rc<Remark>;

impl Server {
    /// Starts the program and sets it up, also after a crash.
    pub(crate) fn boot(disk: &Disk, cx: &mut impl Cx<Code>) -> Self {
        if disk.failure.is_some() {
            cx.save(Write::Failure(None));
        }
        let seed = u64::from(cx.choose(u32::MAX)) << 32 | u64::from(cx.choose(u32::MAX));
        let (config, me) = (&cx.config().config, cx.me());
        let (name, all) = (config.name(me), config.server_names());
        let init = Parsed::init(SET_UP_CLIENT, &name, &all, Stage::Init as u64);
        let last_sent = vec![0; config.member_count()];
        let mut server = Self { place: me.index(), last_sent, ..Self::default() };
        server.handle([Cause::Start(disk.entries(), seed), Cause::Line(Envelope::of(&init))], cx);
        server
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.stage == Stage::Ready
    }

    pub(crate) fn on_message(&mut self, from: NodeId, it: Rc<Envelope>, cx: &mut impl Cx<Code>) {
        if cx.config().config.is_client(from) {
            self.unanswered.extend(it.msg_id.map(|id| (from, id)));
            if !self.is_ready() {
                return self.early.push_back(it);
            }
        }
        self.handle([Cause::Line(it)], cx);
    }

    pub(crate) fn on_timer(&mut self, number: u32, cx: &mut impl Cx<Code>) {
        self.forget_timer(number);
        self.handle([Cause::Timer(number)], cx);
    }

    /// Passes on the first of the requests that have come before it was ready.
    pub(crate) fn on_early(&mut self, cx: &mut impl Cx<Code>) {
        if let Some(request) = self.early.pop_front() {
            self.wait_for_early(cx);
            self.handle([Cause::Line(request)], cx);
        }
    }

    fn wait_for_early(&self, cx: &mut impl Cx<Code>) {
        if !self.early.is_empty() {
            cx.set_timer(Timer::Next, EARLY_GAP);
        }
    }

    /// Makes these calls and those of the set-up that follow from them, or crashes.
    fn handle(&mut self, causes: impl Into<VecDeque<Cause>>, cx: &mut impl Cx<Code>) {
        if cx.now().since(self.window.since) >= WINDOW {
            self.window = Window { since: cx.now(), ..Window::default() };
        }
        let mut causes = causes.into();
        while let Some(cause) = causes.pop_front() {
            if let Err(failure) = self.call(cause, &mut causes, cx) {
                let note = Note::new(note::FAILS, &[failure.line.into(), failure.digest().into()]);
                return cx.halt(note, failure.clone(), Write::Failure(Some(failure)));
            }
        }
    }

    fn call(
        &mut self,
        cause: Cause,
        later: &mut VecDeque<Cause>,
        cx: &mut impl Cx<Code>,
    ) -> Result<(), Failure> {
        self.window.timeouts += u32::from(matches!(cause, Cause::Timer(_)));
        if self.window.timeouts > TIMEOUTS_PER_WINDOW_MAX {
            return Err(flood(TIMEOUTS_PER_WINDOW_MAX, "timers that run out", None));
        }
        let setup = cx.config();
        let transcript = setup.transcript.as_ref().expect("every world has one");
        let outcome = transcript.call(cx.me(), self.place, cx.now(), cause);
        (self.place, self.bytes) = (outcome.place, self.bytes.saturating_add(outcome.bytes));
        let allowed = RUN_BYTES_MAX / setup.config.nodes as usize;
        if self.bytes > allowed {
            let reason = format!(
                "Too much output: what it sends, logs, shows and writes fills its {} MB.",
                allowed >> 20
            );
            return Err(Remark::new(&reason, outcome.acts.iter().find_map(line_of)));
        }
        self.fuel += outcome.fuel;
        let is_spent = setup.config.exercise.is_some() && self.fuel > setup.config.fuel_max;
        outcome.acts.iter().try_for_each(|act| self.carry_out(act, later, cx))?;
        if is_spent {
            let reason = "Too much work: it has used up the fuel that an exercise allows. \
                Do its messages go round in circles, or does a timer run very often?";
            return Err(Remark::new(reason, outcome.acts.iter().find_map(line_of)));
        }
        Ok(())
    }

    fn carry_out(
        &mut self,
        act: &Act,
        later: &mut VecDeque<Cause>,
        cx: &mut impl Cx<Code>,
    ) -> Result<(), Failure> {
        self.window.lines += u32::from(matches!(act, Act::Send(..) | Act::Log(_)));
        if self.window.lines > LINES_PER_WINDOW_MAX {
            return Err(flood(LINES_PER_WINDOW_MAX, "messages and log entries", line_of(act)));
        }
        match act {
            Act::Send(to, envelope) => self.send(*to, envelope, cx),
            Act::SetUp(reply) => self.set_up(reply, later, cx)?,
            Act::Log(entry) => {
                cx.note_with(Note::new(note::LOGS, &[entry.digest().into()]), entry.clone());
            }
            Act::SetTimer(number, after) => {
                if let Err(place) = self.timers.binary_search(number) {
                    self.timers.insert(place, *number);
                }
                if self.timers.len() > TIMERS_MAX {
                    let reason = format!("Too many timers: it has set more than {TIMERS_MAX}.");
                    return Err(Remark::new(&reason, None));
                }
                cx.set_timer(Timer::Program(*number), *after);
            }
            Act::CancelTimer(number) => {
                if self.forget_timer(*number) {
                    cx.cancel_timer(Timer::Program(*number));
                }
            }
            Act::Save(key, value) => cx.save(Write::Entry(key.clone(), value.clone())),
            Act::Show(json) => self.shown = Some(json.clone()),
            Act::Fail(failure) => return Err(failure.clone()),
        }
        Ok(())
    }

    /// Returns whether it was set.
    fn forget_timer(&mut self, number: u32) -> bool {
        self.timers.binary_search(&number).map(|place| self.timers.remove(place)).is_ok()
    }

    fn send(&mut self, to: NodeId, envelope: &Rc<Envelope>, cx: &mut impl Cx<Code>) {
        if !cx.config().config.is_client(to) {
            self.sent += 1;
        } else {
            self.unanswered
                .retain(|(client, id)| (*client, Some(*id)) != (to, envelope.in_reply_to));
            if envelope.has_content && !envelope.is_error {
                self.told = Some(envelope.clone());
            }
        }
        let before = std::mem::replace(&mut self.last_sent[to.index()], envelope.fingerprint);
        // An acknowledgement is like the last one, but says something new.
        let is_repeat = before == envelope.fingerprint && envelope.has_content;
        send(to, envelope.clone(), is_repeat, cx);
    }

    /// Takes a reply to `init` or `topology`, and adds the calls that come next.
    fn set_up(
        &mut self,
        reply: &Envelope,
        later: &mut VecDeque<Cause>,
        cx: &mut impl Cx<Code>,
    ) -> Result<(), Failure> {
        if self.is_ready() || reply.in_reply_to != Some(self.stage as u64) {
            return Ok(());
        }
        let request = self.stage.request();
        if reply.parsed().kind().strip_suffix("_ok") != Some(request) {
            let body = excerpt(&reply.full());
            let reason = format!("It answers {request} with {body}, not with {request}_ok.");
            return Err(Remark::new(&reason, reply.line()));
        }
        let config = &cx.config().config;
        match config.plan.setup(&config.server_names()).filter(|_| self.stage == Stage::Init) {
            Some(mut body) => {
                self.stage = Stage::Topology;
                body["msg_id"] = (self.stage as u64).into();
                let (src, dest) = (SET_UP_CLIENT.to_owned(), config.name(cx.me()));
                later.push_back(Cause::Line(Envelope::of(&Parsed { src, dest, body })));
            }
            None => {
                self.stage = Stage::Ready;
                self.wait_for_early(cx);
            }
        }
        Ok(())
    }
}

impl Stage {
    /// The type of the request. Its `msg_id` is the number of the stage.
    pub(crate) fn request(self) -> &'static str {
        if self == Self::Init { "init" } else { "topology" }
    }
}

fn flood(allowed: u32, things: &str, line: Option<u32>) -> Failure {
    let ms = WINDOW.0 / 1_000;
    Remark::new(&format!("A flood: more than {allowed} {things} within {ms} ms."), line)
}

fn line_of(act: &Act) -> Option<u32> {
    match act {
        Act::Send(_, envelope) => envelope.line(),
        Act::Log(entry) => entry.line,
        _ => None,
    }
}
