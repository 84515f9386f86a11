//! Decides a claim from the simulator's own state and log, without the code that made it.

use faultline_kernel::illustration::PastRequest;
use faultline_kernel::playground::Claim;
use faultline_kernel::{NodeId, Span, Value};
use faultline_scenario::{Scenario, protocols};
use faultline_sim::{AnswerFate, Condition, EventKind, Input, Record, RequestFate, Run};
use std::cell::OnceCell;

/// A prediction is followed for so long, or for so many events if these come sooner.
const HORIZON: Span = Span::millis(5_000);
const HORIZON_EVENTS: u32 = 3_000;

/// The newest moment of a run.
pub(super) struct Facts<'a> {
    scenario: &'a Scenario,
    run: &'a Run,
    future: OnceCell<Run>,
}

impl<'a> Facts<'a> {
    pub(super) fn of(scenario: &'a Scenario, run: &'a Run) -> Self {
        Self { scenario, run, future: OnceCell::new() }
    }

    pub(super) fn support(&self, claim: &Claim) -> bool {
        let world = self.run.head();
        let (network, view) = (world.network(), |node: NodeId| world.node_view(node));
        let nodes = || world.members().iter().map(|member| member.id);
        let role = |node| (world.condition(node) != Condition::Down).then(|| view(node).role);
        match *claim {
            Claim::Running(node) => world.condition(node) == Condition::Up,
            Claim::Down(node) => world.condition(node) == Condition::Down,
            Claim::Paused(node) => world.condition(node) == Condition::Paused,
            Claim::Connected(one, other) => self.are_connected(one, other),
            Claim::Disconnected(one, other) => !self.are_connected(one, other),
            Claim::Cut(from, to) => network.is_cut(from, to),
            Claim::Reaches(node, ref among, count) => {
                among.iter().filter(|other| self.are_connected(node, **other)).count() == count
            }
            Claim::LosesMessages => network.loses_messages(),
            Claim::HoldsMessages => network.holding(),
            Claim::Role(node, wanted) => role(node) == Some(wanted),
            Claim::RoleCount(roles, count) => {
                nodes().filter_map(role).filter(|role| roles.contains(role)).count() == count
            }
            Claim::Badge(node, number) => view(node).badge.map(|it| it.number) == Some(number),
            Claim::Field(node, id, value) => {
                view(node).fields.iter().any(|field| (field.id, field.value) == (id, value))
            }
            Claim::FieldAbout(node, id, of, value) => {
                view(node).fields.iter().any(|it| (it.id, it.of, it.value) == (id, Some(of), value))
            }
            Claim::Entry(node, index) => {
                let last = view(node).strip_before + view(node).strip.len() as u64;
                index <= last && last - index < world.full_strip(node).len() as u64
            }
            Claim::Mark(node, id, about) => {
                let mut marks = view(node).marks.into_iter();
                marks.any(|mark| mark.id == id && (about.is_none() || mark.about == about))
            }
            Claim::Knob(id, value) => self.knob(id) == Some(value),
            Claim::InFlight(from, to, id) => world.flights().any(|flight| {
                let kind = world.about().messages[usize::from(flight.kind)].id;
                (flight.name.from, flight.name.to, kind) == (from, to, id)
            }),
            _ => self.events_support(claim),
        }
    }

    fn events_support(&self, claim: &Claim) -> bool {
        let log = self.run.log();
        match *claim {
            Claim::HasCrashed(crashed) => self.past(EventKind::Input).any(|record| {
                let input = &self.run.inputs()[record.other as usize].input;
                matches!(input, Input::Crash { node } if *node == crashed)
            }),
            Claim::LostDisk(lost) => {
                let inputs = self.past(EventKind::Input).filter_map(|record| {
                    match self.run.inputs()[record.other as usize].input {
                        Input::Crash { node } if node == lost => Some(false),
                        Input::LoseDisk { node } if node == lost => Some(true),
                        _ => None,
                    }
                });
                inputs.last() == Some(true)
            }
            Claim::Noted(noted) => self.past(EventKind::Note).any(|record| {
                let arguments: Vec<Value> = noted.arguments().map(|(_, value)| value).collect();
                record.time == noted.time
                    && is_note(record, Some(noted.node), &[noted.kind])
                    && log.note(record).is_some_and(|note| note.args.starts_with(&arguments))
            }),
            Claim::NoteCount(node, kinds, since, count) => {
                let notes = self.past(EventKind::Note).filter(|it| is_note(it, node, kinds));
                notes.filter(|record| record.time >= since).count() == count
            }
            Claim::Request(request) => !self.numbers_of(request).is_empty(),
            Claim::WillNotAnswer(request) => self.numbers_of(request).into_iter().any(|number| {
                !self.future().any(|it| is_answer(it, number) && it.node_id() == Some(request.node))
            }),
            Claim::Violated(kind) => self.past(EventKind::Broken).any(|it| it.subkind() == kind),
            Claim::NothingViolated => self.past(EventKind::Broken).next().is_none(),
            Claim::WillNote(node, kinds) => self.future().any(|it| is_note(it, node, kinds)),
            Claim::WillNotNote(node, kinds) => !self.future().any(|it| is_note(it, node, kinds)),
            Claim::WillNotServe(node) => !self.future().any(|record| {
                (record.kind(), record.node_id()) == (EventKind::Answer, Some(node))
                    && self.run.head().about().answers[usize::from(record.subkind())].done
            }),
            _ => panic!("{claim:?} has no check"),
        }
    }

    /// The nodes about which a claim says something.
    pub(super) fn nodes_of(&self, claim: &Claim) -> Vec<Value> {
        let Claim::Violated(property) = claim else { return nodes_in(claim) };
        let violations = self.past(EventKind::Broken).filter(|it| it.subkind() == *property);
        let second = |record| self.run.log().note(record).map(|note| note.args[1]);
        violations.flat_map(|record| [record.node_id().into(), second(record).into()]).collect()
    }

    /// The nodes at which a claim is checked, without those that it only mentions.
    pub(super) fn subjects_of(&self, claim: &Claim) -> Vec<Value> {
        match *claim {
            Claim::Reaches(node, ..) | Claim::Field(node, ..) => vec![node.into()],
            Claim::FieldAbout(node, _, of, _) => vec![node.into(), of.into()],
            Claim::Noted(noted) => vec![noted.node.into()],
            Claim::Request(request) => vec![request.node.into()],
            _ => self.nodes_of(claim),
        }
    }

    fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        let world = self.run.head();
        [(one, other), (other, one)].into_iter().all(|(from, to)| {
            world.condition(from) == Condition::Up
                && (from == to || !world.network().is_cut(from, to))
        })
    }

    fn knob(&self, id: &str) -> Option<u64> {
        let (_, knobs) = protocols().find(|(about, _)| about.id == self.scenario.protocol)?;
        let default = knobs.iter().find(|knob| knob.id == id)?.default;
        Some(self.scenario.config.get(id).copied().unwrap_or(default))
    }

    /// The numbers of the requests that were made at that time, went last to that node, and have
    /// had that answer since. A refusal must come from the node itself.
    fn numbers_of(&self, request: PastRequest) -> Vec<Value> {
        let log = self.run.log();
        let made = self.past(EventKind::Request).filter(|record| record.time == request.asked);
        let notes = made.filter_map(|record| log.note(record));
        let notes = notes.filter(|it| it.kind == request.kind && it.args[1..] == request.args);
        let is_as_claimed = |number: &Value| {
            let (mut asked, mut answer) = (None, None);
            for record in log.iter_from(0) {
                if record.kind() == EventKind::Request
                    && record.request_fate() != RequestFate::Late
                    && log.note(record).is_some_and(|note| note.args[0] == *number)
                {
                    (asked, answer) = (record.node_id(), None);
                } else if is_answer(record, *number) && record.answer_fate() == AnswerFate::Heard {
                    answer = Some(record);
                }
            }
            let answers = self.run.head().about().answers;
            asked == Some(request.node)
                && answer.map(|it| (it.time, it.subkind())) == request.answer.map(|it| (it.0, it.1))
                && answer.is_none_or(|it| {
                    it.node_id() == asked || answers[usize::from(it.subkind())].done
                })
        };
        notes.map(|note| note.args[0]).filter(is_as_claimed).collect()
    }

    fn past(&self, kind: EventKind) -> impl Iterator<Item = &'a Record> + use<'a> {
        self.run.log().iter_from(0).filter(move |record| record.kind() == kind)
    }

    /// What happens from here on if there is no further intervention.
    fn future(&self) -> impl Iterator<Item = &Record> {
        let events = self.run.log().len();
        let future = self.future.get_or_init(|| {
            let done = self.run.inputs()[..self.run.inputs_done()].to_vec();
            let mut future = self.run.branch(events, done);
            future.advance(self.run.head().now() + HORIZON, HORIZON_EVENTS);
            future
        });
        future.log().iter_from(events)
    }
}

fn is_answer(record: &Record, request: Value) -> bool {
    record.kind() == EventKind::Answer && Value::from(record.other) == request
}

fn is_note(record: &Record, node: Option<NodeId>, kinds: &[u8]) -> bool {
    record.kind() == EventKind::Note
        && kinds.contains(&record.subkind())
        && node.is_none_or(|node| record.node_id() == Some(node))
}

fn nodes_in(claim: &Claim) -> Vec<Value> {
    use Claim::*;
    match *claim {
        Running(node) | Down(node) | Paused(node) | HasCrashed(node) | LostDisk(node) => {
            vec![node.into()]
        }
        Role(node, _) | Badge(node, _) | Entry(node, _) | WillNotServe(node) => vec![node.into()],
        Connected(a, b) | Disconnected(a, b) | Cut(a, b) | InFlight(a, b, _) => {
            vec![a.into(), b.into()]
        }
        Reaches(node, ref among, _) => among.iter().chain([&node]).map(|it| (*it).into()).collect(),
        Field(node, _, value) => vec![node.into(), value],
        FieldAbout(node, _, of, value) => vec![node.into(), of.into(), value],
        Mark(node, _, about) => vec![node.into(), about.into()],
        Noted(it) => it.arguments().map(|(_, value)| value).chain([it.node.into()]).collect(),
        Request(request) => request.args.into_iter().chain([request.node.into()]).collect(),
        WillNotAnswer(request) => vec![request.node.into()],
        NoteCount(node, ..) | WillNote(node, _) | WillNotNote(node, _) => vec![node.into()],
        _ => Vec::new(),
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn false_claims_about_the_present_the_past_and_the_future_are_found() {
    let start =
        faultline_scenario::library_scenario("echo", "playground").expect("it is in the library");
    let run =
        faultline_session::HeadlessRun::of(&start, faultline_kernel::Time(5_000)).expect("it runs");
    let (facts, sender, other) = (Facts::of(&start, run.run()), NodeId(0), NodeId(1));
    const ASKS: &[u8] = &[0];
    const ECHOED: &[u8] = &[2];
    let asked = |count| Claim::NoteCount(None, ASKS, faultline_kernel::Time::ZERO, count);
    let promised = |number: u32| Claim::Field(sender, "promised", number.into());
    let arguments = [1_u32.into(), Value::Nothing, Value::Nothing];
    let request = |node| PastRequest::new(start.inputs[0].at, node, 0, arguments);
    for (right, wrong) in [
        (Claim::Request(request(sender)), Claim::Request(request(other))),
        (Claim::Request(request(sender)), Claim::WillNotAnswer(request(sender))),
        (Claim::Running(other), Claim::LostDisk(other)),
        (Claim::Running(sender), Claim::Down(sender)),
        (Claim::Connected(sender, other), Claim::Cut(sender, other)),
        (Claim::InFlight(sender, other, "ask"), Claim::InFlight(other, sender, "reply")),
        (promised(1), promised(2)),
        (Claim::Running(other), Claim::Entry(other, 1)),
        (asked(1), asked(2)),
        (Claim::NothingViolated, Claim::Violated(0)),
        (Claim::WillNote(Some(sender), ECHOED), Claim::WillNotNote(None, ECHOED)),
        (Claim::WillNotServe(other), Claim::WillNotServe(sender)),
    ] {
        assert!(facts.support(&right) && !facts.support(&wrong), "{right:?}, {wrong:?}");
    }
}
