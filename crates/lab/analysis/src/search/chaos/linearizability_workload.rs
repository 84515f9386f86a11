//! Clients whose view of shared data can be checked for linearizability.

use super::random_run_hooks::RandomRunHooks;
use super::{below, scheduled};
use faultline_kernel::{
    KeyedRng, NodeId, OpKind, Operation, RngPurpose, ShortText, Span, SpanRange, Time, Value,
};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::{ClientId, ScheduledInput};

/// The variables that all clients share: few, so that their operations meet.
const KEYS: [&str; 2] = ["x", "y"];

/// How long from one operation to the next, of whichever client.
const CALL_GAP: SpanRange = SpanRange { min: Span::millis(2), max: Span::millis(20) };

/// How many clients keep sessions and name their operations, in protocols where that can be done:
/// `c1` and the next ones.
const NAMED_CLIENTS: u16 = 3;

/// How long a client waits that may ask for the same again. Some do so before a healthy cluster has
/// answered: the operation is in its log twice then.
const REPEAT_AFTER: SpanRange = SpanRange { min: Span::millis(10), max: Span::millis(60) };

/// How long a client waits until its session is opened.
const GIVE_UP_AFTER: Span = Span::millis(500);

/// The least number that is written. From here to 999 no number is the beginning of another, so a
/// text shows which of them were appended to it.
const VALUE_MIN: u64 = 100;

/// Until when clients open their sessions, and how often they try: at first there is no leader.
const REGISTRATIONS_END: Time = Time(1_500_000);
const REGISTRATION_INTERVAL: Span = Span::millis(100);

/// The same scenario with clients that read, write, and compare and set a few variables at random
/// nodes up to `until`, in place of all its own requests. In half of the runs they append instead
/// of comparing: what is carried out twice leaves a trace then.
///
/// # Errors
/// If the clients of this protocol share no data.
pub fn with_clients(scenario: &Scenario, seed: u64, until: Time) -> Result<Scenario, Error> {
    let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
    let nodes = u32::try_from(protocol.members(scenario)?).unwrap_or(u32::MAX);
    let is_request = |input: &ScheduledInput<_>| matches!(input.input, Input::Request { .. });
    let others = scenario.inputs.iter().filter(|input| !is_request(input));
    let mut inputs: Vec<ScheduledInput<serde_json::Value>> = others.cloned().collect();
    let appends = KeyedRng::new(seed, RngPurpose::Chaos, &[0, 4]).chance(500_000);
    let random_runs = RandomRunHooks::for_protocol(protocol)?;
    let has_sessions = (random_runs.registration)(1).is_some();
    let mut at = Time::ZERO;
    for number in 0.. {
        // Not the draws of the faults: those have one circumstance.
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[number, 1]);
        at += rng.span(CALL_GAP);
        if at > until || inputs.len() >= INPUTS_MAX {
            break;
        }
        let mut operation = random_operation(number, appends, &mut rng);
        let node = NodeId(below(&mut rng, nodes));
        let mut client = None;
        if has_sessions && operation.kind != OpKind::Read && rng.chance(400_000) {
            let session = 1 + below(&mut rng, NAMED_CLIENTS.into());
            operation.name = Some(u64::from(session) << 32 | (number + 1));
            client = client_of_session(session);
        }
        let Some(request) = (protocol.request_for)(&operation) else {
            let about = protocol.about.id;
            return Err(Error::new(format!("the clients of {about} share no data to be checked")));
        };
        // An operation that is given up may still take effect at any time, and each of those makes
        // the history harder to check: only what takes effect once is given up and asked again.
        let timeout = operation.name.is_some().then(|| rng.span(REPEAT_AFTER));
        let request = Some(request);
        inputs.push(scheduled(at, Input::Request { node, request, client, timeout }));
    }
    inputs.extend(registrations(random_runs.registration, nodes));
    inputs.sort_by_key(|input| input.at);
    Ok(Scenario { inputs, workload: None, ..scenario.clone() })
}

/// The client that keeps this session, from 1.
fn client_of_session(session: u32) -> Option<ClientId> {
    u16::try_from(session - 1).ok().and_then(ClientId::new)
}

/// Clients that name their operations open their sessions, a few times at different nodes.
fn registrations(
    registration: fn(u32) -> Option<serde_json::Value>,
    nodes: u32,
) -> Vec<ScheduledInput<serde_json::Value>> {
    let mut inputs = Vec::new();
    let mut at = Time::ZERO + REGISTRATION_INTERVAL;
    for node in (0..nodes).map(NodeId).cycle() {
        if at >= REGISTRATIONS_END {
            break;
        }
        for session in 1..=NAMED_CLIENTS.into() {
            let Some(request) = registration(session) else { return inputs };
            let (client, timeout) = (client_of_session(session), Some(GIVE_UP_AFTER));
            let request = Some(request);
            inputs.push(scheduled(at, Input::Request { node, request, client, timeout }));
        }
        at += REGISTRATION_INTERVAL;
    }
    inputs
}

/// What the `number`-th client wants. No value is written twice.
fn random_operation(number: u64, appends: bool, rng: &mut KeyedRng) -> Operation {
    let key = ShortText::new(KEYS[below(rng, KEYS.len() as u32) as usize]).into();
    let new = Value::Number(VALUE_MIN + number);
    let kind = match (rng.below(8), appends) {
        (0..4, _) => OpKind::Read,
        (4..6, _) | (6, false) => OpKind::Write(new),
        (_, true) => OpKind::Append(Value::Number(10 + number % 90)),
        // A value that was written lately, perhaps.
        (_, false) => match number.checked_sub(1 + rng.below(12)) {
            None => OpKind::CompareAndSet(Value::Nothing, new),
            Some(earlier) => OpKind::CompareAndSet(Value::Number(VALUE_MIN + earlier), new),
        },
    };
    Operation { key, kind, name: None }
}
