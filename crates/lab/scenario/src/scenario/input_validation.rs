//! What a network and an input may be: every number from outside has its bounds, and every name is
//! known.

use crate::base::unknown_names::nearest_first;
use crate::scenario::{INPUTS_MAX, Network, TIME_MAX};
use crate::{Error, Input};
use faultline_kernel::{BallotNumber, NodeId, ProtocolInfo, Span, SpanRange, Time};
use faultline_script::amounts::{share_text, span_text};
use faultline_sim::{Bandwidth, LINK_KBPS_MAX, LINK_QUEUE_MAX};
use faultline_sim::{MessageScope, Override, ScheduledInput, Workload};
use serde_json::Value;

/// How many groups of nodes an input may name.
pub const GROUPS_MAX: usize = 63;

/// Checks what the network is like at first.
pub(crate) fn check_network(network: &Network) -> Result<(), Error> {
    check_range(network.latency_us, 1).map_err(|error| error.within("latency_us"))?;
    check_range(network.disk_us, 0).map_err(|error| error.within("disk_us"))?;
    check_share("loss_ppm", network.loss_ppm)?;
    check_share("duplicate_ppm", network.duplicate_ppm)
}

/// The shortest time between two requests of a load.
const WORKLOAD_INTERVAL_MIN: Span = Span(100);

/// Checks the clients that make requests all the time.
pub(crate) fn check_workload(workload: &Workload, members: usize) -> Result<(), Error> {
    let Workload { every, clients, timeout, node, reads_ppm, .. } = *workload;
    if node.is_some_and(|node| node.index() >= members) {
        return Err(Error::new("there is no such node").within("node"));
    }
    check_interval(every)?;
    check_bounds("clients", clients.into(), 1, Workload::CLIENTS_MAX.into())?;
    check_share("reads_ppm", reads_ppm.unwrap_or_default())?;
    check_client_timeout(timeout)
}

fn check_interval(every: Span) -> Result<(), Error> {
    check_bounds("every_us", every.0, WORKLOAD_INTERVAL_MIN.0, TIME_MAX.0)
}

fn check_client_timeout(timeout: Span) -> Result<(), Error> {
    check_bounds("timeout_us", timeout.0, 1_000, TIME_MAX.0)
}

/// Checks the inputs of a branch.
pub(crate) fn check_inputs(
    inputs: &[ScheduledInput<Value>],
    about: &ProtocolInfo,
    members: usize,
) -> Result<(), Error> {
    if inputs.len() > INPUTS_MAX {
        let count = inputs.len();
        return Err(Error::new(format!("{count} are too many; at most {INPUTS_MAX} are allowed")));
    }
    for (place, ScheduledInput { at, input, .. }) in inputs.iter().enumerate() {
        let checked = check_time("at_us", Some(*at));
        let checked = checked.and_then(|()| check_input(input, about, members));
        checked.map_err(|error| error.within(place))?;
    }
    Ok(())
}

/// Checks what a user, a file or an embedding page asks for.
pub fn check_input(input: &Input, about: &ProtocolInfo, members: usize) -> Result<(), Error> {
    if let Some(node) = input.required_nodes().iter().find(|node| node.index() >= members) {
        return Err(Error::new(format!("there is no {node}; the last node is n{members}")));
    }
    match *input {
        Input::Request { .. } | Input::Load { .. } if about.requests.is_empty() => {
            Err(Error::new("only the clients of this run make requests"))
        }
        Input::Request { timeout, .. } => timeout.map_or(Ok(()), check_client_timeout),
        Input::CrashSome { ppm } => check_share("ppm", ppm),
        Input::Clock { rate_ppm, .. } => {
            check_bounds("rate_ppm", rate_ppm.into(), 1_000, 100_000_000)
        }
        Input::Fire { ref timer, .. } => check_timer(timer, about),
        Input::Cut { ref groups } if groups.len() > GROUPS_MAX => {
            let message = format!("{} are too many; {GROUPS_MAX} are allowed", groups.len());
            Err(Error::new(message).within("groups"))
        }
        Input::Partner { node, partner } if partner == node => {
            Err(Error::new("a node cannot be its own partner").within("about"))
        }
        Input::Ballot { ref number, .. } if BallotNumber::parse(number).is_none() => {
            Err(Error::new(BallotNumber::FORMS).within("value"))
        }
        Input::Loss { ppm } | Input::Duplication { ppm } => check_share("ppm", ppm),
        Input::Latency { min_us, max_us } => check_range([min_us, max_us], 1),
        Input::Disk { min_us, max_us } => check_range([min_us, max_us], 0),
        Input::Override(ref part) => check_override(part, members),
        Input::Load { every, .. } => every.map_or(Ok(()), check_interval),
        Input::Bandwidth { ref scope, limit } => {
            scope.as_ref().map_or(Ok(()), |scope| check_scope(scope, members))?;
            limit.map_or(Ok(()), check_bandwidth)
        }
        Input::Delay { by_us, .. } => check_bounds("by_us", by_us, 0, TIME_MAX.0),
        // The protocol's entry in the catalogue checks damage, when it decodes the input.
        Input::Crash { .. }
        | Input::Restart { .. }
        | Input::Pause { .. }
        | Input::Resume { .. }
        | Input::LoseDisk { .. }
        | Input::Damage { .. }
        | Input::Members { .. }
        | Input::Cut { .. }
        | Input::Heal
        | Input::CutLink { .. }
        | Input::HealLink { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Deliver { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. }
        | Input::Hold { .. }
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::StepByStep => Ok(()),
    }
}

/// Checks a setting for a part of the network, and the part.
fn check_override(setting: &Override, members: usize) -> Result<(), Error> {
    let range = |range: &Option<SpanRange>, least: u64| match range {
        Some(SpanRange { min, max }) => check_range([min.0, max.0], least),
        None => Ok(()),
    };
    match setting {
        Override::Latency(scope, latency) => {
            check_scope(scope, members)?;
            range(latency, 1)
        }
        Override::Loss(scope, ppm) | Override::Duplication(scope, ppm) => {
            check_scope(scope, members)?;
            ppm.map_or(Ok(()), |ppm| check_share("ppm", ppm))
        }
        Override::Disk(_, writes) => range(writes, 0),
    }
}

fn check_bandwidth(limit: Bandwidth) -> Result<(), Error> {
    check_bounds("kbps", limit.kbps.into(), 1, LINK_KBPS_MAX.into())?;
    check_bounds("queue", limit.queue.into(), 0, LINK_QUEUE_MAX.into())
}

fn check_scope(scope: &MessageScope, members: usize) -> Result<(), Error> {
    match scope {
        MessageScope::Link { from, to, .. } if from == to => {
            let message = format!("messages of {from} to itself do not cross the network");
            Err(Error::new(message).within("to"))
        }
        MessageScope::Groups(groups) => {
            let mut is_named = vec![false; members];
            let is_again = |node: &&NodeId| std::mem::replace(&mut is_named[node.index()], true);
            if let Some(node) = groups.iter().flatten().find(is_again) {
                return Err(Error::new(format!("{node} is there twice")).within("groups"));
            }
            match groups.iter().filter(|group| !group.is_empty()).count() {
                2..=GROUPS_MAX => Ok(()),
                count => {
                    let message =
                        format!("there must be 2 to {GROUPS_MAX} non-empty groups, not {count}");
                    Err(Error::new(message).within("groups"))
                }
            }
        }
        _ => Ok(()),
    }
}

fn check_timer(timer: &str, about: &ProtocolInfo) -> Result<(), Error> {
    let known: Vec<&str> = about.timers.iter().map(|kind| kind.id).collect();
    if known.contains(&timer) {
        return Ok(());
    }
    let names = nearest_first(timer, &known);
    Err(Error::new(format!("{} has no timer “{timer}”; it has {names}", about.id)).within("timer"))
}

/// Checks a moment, if there is one: nothing lies more than a virtual day ahead.
pub(crate) fn check_time(key: &str, time: Option<Time>) -> Result<(), Error> {
    match time {
        Some(time) if time > TIME_MAX => {
            Err(Error::new("this is more than a virtual day").within(key))
        }
        _ => Ok(()),
    }
}

/// Checks a range of times, in microseconds.
fn check_range([min, max]: [u64; 2], least: u64) -> Result<(), Error> {
    let text = |us: u64| span_text(Span(us));
    let what = match () {
        () if min < least => format!("{} is too short; the minimum is {}", text(min), text(least)),
        () if max < min => {
            format!("it goes from {} down to {}; the smaller one comes first", text(min), text(max))
        }
        () if max > TIME_MAX.0 => format!("{} is more than a virtual day", text(max)),
        () => return Ok(()),
    };
    Err(Error::new(what))
}

/// Checks a share, in millionths.
fn check_share(key: &str, ppm: u32) -> Result<(), Error> {
    check_bounds(key, ppm.into(), 0, 1_000_000)
}

/// Checks a number against the smallest and the largest one allowed. The end of its key tells the
/// unit, and the error has times and shares as people write them.
pub fn check_bounds(key: &str, number: u64, min: u64, max: u64) -> Result<(), Error> {
    match (min..=max).contains(&number) {
        true => Ok(()),
        false => {
            let [number, min, max] = [number, min, max].map(|it| match key.rsplit('_').next() {
                Some("us") => span_text(Span(it)),
                Some("ms") => span_text(Span(it.saturating_mul(1_000))),
                Some("ppm") => share_text(it),
                _ => it.to_string(),
            });
            let message = format!("{number} is out of range; it goes from {min} to {max}");
            Err(Error::new(message).within(key))
        }
    }
}
