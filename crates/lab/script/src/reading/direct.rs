//! Reads the actions that need a time, because they act on a run that goes on by itself: what a
//! reader does to a message in flight, with a slider, or step by step.
//!
//! A line is read like this only if it has no other reading, so these words reserve no name.

use super::cast::{Cast, Who};
use super::lines::SourceLine;
use super::messages::{self, Selection};
use super::statement::{Action, Statement};
use super::words::{self, Words};
use super::{actions, amounts};
use crate::base::wording::{is_no, quoted};
use faultline_kernel::{NodeId, Span, SpanRange, Time};
use faultline_sim::{Bandwidth, ClientId, Input, MessageScope, Override, Party};
use serde_json::Value;

pub(crate) const STEP_BY_STEP: &str = "go step by step";
pub(crate) const HOLD: &str = "hold all messages";
pub(crate) const GO_ON: &str = "let the run go on";
pub(crate) const RUN_TIMERS: &str = "let the timers run";
pub(crate) const ARRIVES: &str = "arrives at";
/// In place of a value, this removes the setting of a link or of groups.
pub(crate) const AS_USUAL: &str = "as usual";
/// The group of all nodes that no other group names.
pub(crate) const THE_REST: &str = "the rest";
/// The words with which these actions begin.
pub(crate) const KEYWORDS: &str = "drop|delay|duplicate|loss|duplicates|latency|bandwidth|resize|\
    load every|load off|fire|go step by step|hold all messages|let the run go on|\
    let the timers run";
/// Their forms, for errors and completion.
pub(crate) const FORMS: &str = "drop KIND from NODE to NODE|delay KIND from NODE to NODE by TIME|\
    duplicate KIND from NODE to NODE|loss N%|duplicates N%|latency TIME to TIME|\
    bandwidth N kbit/s, queue N|resize to N nodes|NODE clock runs at N%|go step by step|\
    load every TIME|load every TIME at NODE|load off|hold all messages|let the run go on";

/// What a line does to each of the messages that it selects.
#[derive(Clone, Copy)]
pub(crate) enum MessageAction {
    Drop,
    Duplicate,
    Deliver,
    Delay(Span),
}

/// An action that needs a time.
pub(crate) enum Direct {
    /// It is the same whatever has happened before.
    Input(Input<Value>),
    /// Something is done to the selected messages in flight.
    Messages(Selection, MessageAction),
    /// The selected late messages will arrive at this time.
    Arrival(Selection, Time),
    /// How long writes take from now on. Unlike the others, these two also work without a time.
    Disks(SpanRange),
    /// The same for some nodes; with `None`, their disks are like the others again.
    DisksOf(Vec<Who>, Option<SpanRange>),
    /// The timers start, as they do with any action that has a time.
    RunTimers,
    /// A timer runs out. Unless it `skips_wait`, its node can tell that this is early.
    Timer { node: NodeId, timer: &'static str, about: Option<NodeId>, skips_wait: bool },
    /// A request of a certain client, or of one that gives up after some time.
    Request { action: Box<Action>, client: Option<ClientId>, timeout: Option<Span> },
}

/// `None` if the line is about something else.
pub(crate) fn read(cast: &Cast<'_>, line: &SourceLine) -> Option<Result<Statement, String>> {
    let words = words::split(&line.text).ok()?;
    let words = Words(&words);
    let read = read_arrival(cast, words)
        .or_else(|| read_on_messages(cast, words))
        .or_else(|| Some(read_override(cast, words)?.map(Input::Override).map(Direct::Input)))
        .or_else(|| Some(read_input(cast, words)?.map(Direct::Input)))
        .or_else(|| words.are(RUN_TIMERS).then_some(Ok(Direct::RunTimers)))
        .or_else(|| read_timer(cast, words))
        .or_else(|| read_request(cast, words))?;
    Some(read.map(|direct| Statement::Action(Action::Direct(direct))))
}

fn read_arrival(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Direct, String>> {
    let (selection, time) = words.split_at(ARRIVES)?;
    let selection = messages::read_selection(cast, selection);
    Some(selection.and_then(|it| Ok(Direct::Arrival(it, Time(cast.span(time)?.0)))))
}

fn read_on_messages(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Direct, String>> {
    let action = if words.take("drop|lose") {
        Ok(MessageAction::Drop)
    } else if words.take("duplicate") {
        Ok(MessageAction::Duplicate)
    } else {
        words.take("delay").then_some(())?;
        let Some((selection, span)) = words.split_at("by") else {
            return Some(Err("say how long the delay is, as in “by 50ms”".to_owned()));
        };
        words = selection;
        cast.span(span).map(MessageAction::Delay)
    };
    Some(action.and_then(|it| Ok(Direct::Messages(messages::read_selection(cast, words)?, it))))
}

fn read_input(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Input<Value>, String>> {
    Some(if words.are(STEP_BY_STEP) {
        Ok(Input::StepByStep)
    } else if words.are(HOLD) || words.are(GO_ON) {
        Ok(Input::Hold { on: words.are(HOLD) })
    } else if words.take("loss") {
        read_share(words).map(|ppm| Input::Loss { ppm })
    } else if words.take("duplicates") {
        read_share(words).map(|ppm| Input::Duplication { ppm })
    } else if words.take("latency") {
        read_latency(cast, words).map(|[min_us, max_us]| Input::Latency { min_us, max_us })
    } else if words.take("bandwidth") {
        let advice = "write “bandwidth 800 kbit/s, queue 10”, or “bandwidth unlimited”";
        read_bandwidth(words).ok_or_else(|| advice.to_owned())
    } else if words.take("load") {
        read_load(cast, words)
    } else if words.take("resize to|resize") {
        read_size(cast, words)
    } else if words.take("partition|cut off") {
        Ok(Input::Cut { groups: read_sides_with_clients(cast, words)? })
    } else {
        let (node, rate) = words.split_at("clock runs at")?;
        one_node(cast, node)
            .and_then(|node| Ok(Input::Clock { node, rate_ppm: read_percent(rate)? }))
    })
}

/// Reads `latency 80ms between A B | C`, or `loss 10% between A and B`.
fn read_override(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Override, String>> {
    let is_loss = words.take("loss");
    (is_loss || words.take("latency")).then_some(())?;
    // In `latency between 10 and 15 ms`, the first "between" belongs to the value.
    let (_, scope) = Words(words.0.get(1..)?).split_at("between")?;
    let value = Words(&words.0[..words.0.len() - scope.0.len() - 1]);
    let value = (!value.are(AS_USUAL)).then_some(value);
    Some(read_scope(cast, scope).and_then(|scope| {
        if is_loss {
            return Ok(Override::Loss(scope, value.map(read_share).transpose()?));
        }
        let latency = value.map(|value| read_latency(cast, value)).transpose()?;
        Ok(Override::Latency(scope, latency.map(|[min, max]| SpanRange::new(Span(min), Span(max)))))
    }))
}

fn read_scope(cast: &Cast<'_>, words: Words<'_>) -> Result<MessageScope, String> {
    let advice = || {
        "name the ends of a link, as in “between n1 and n2”, or groups with each node at most \
         once, as in “between n1 n2 | the rest”"
            .to_owned()
    };
    let (mut groups, mut named) = (Vec::new(), Vec::new());
    for group in words.0.split(|word| word.is("|")).map(Words) {
        let first = named.len();
        for who in if group.are(THE_REST) { Vec::new() } else { cast.only_nodes(group)? } {
            match who {
                Who::Node(node) if !named.contains(&node) => named.push(node),
                _ => return Err(advice()),
            }
        }
        groups.push(named[first..].to_vec());
    }
    if let Some(rest) = groups.iter_mut().find(|group| group.is_empty()) {
        rest.extend(cast.nodes().filter(|node| !named.contains(node)));
    }
    match (groups.len(), &named[..]) {
        (1, &[from, to]) => Ok(MessageScope::Link { from, to, both: true }),
        (2.., _) if !groups.iter().any(Vec::is_empty) => Ok(MessageScope::Groups(groups)),
        _ => Err(advice()),
    }
}

/// Reads `12.5%` as millionths.
fn read_percent(words: Words<'_>) -> Result<u32, String> {
    let text = words.written();
    let error = || is_no(&text, "percentage such as 10% or 2.5%");
    amounts::share(&text).ok_or_else(|| amounts::ambiguity(&text).unwrap_or_else(error))
}

/// Reads a share of all messages.
pub(super) fn read_share(words: Words<'_>) -> Result<u32, String> {
    match read_percent(words)? {
        ppm @ ..=1_000_000 => Ok(ppm),
        _ => Err("a share of the messages is at most 100%".to_owned()),
    }
}

/// Reads `10ms`, `10ms to 15ms` or `10–15 ms` as microseconds.
pub(super) fn read_latency(cast: &Cast<'_>, words: Words<'_>) -> Result<[u64; 2], String> {
    let [Span(min), Span(max)] = cast.spans(words)?;
    if min == 0 || min > max {
        return Err("a latency is more than 0, and the shorter one comes first".to_owned());
    }
    Ok([min, max])
}

fn read_bandwidth(mut words: Words<'_>) -> Option<Input<Value>> {
    let mut limit = None;
    if !words.take("unlimited") {
        let kbps = words.take_number()?.try_into().ok()?;
        words.take("kbit/s queue").then_some(())?;
        limit = Some(Bandwidth::new(kbps, words.take_number()?.try_into().ok()?));
    }
    words.finish(Input::Bandwidth { scope: None, limit }).ok()
}

/// Reads `every 20ms`, `every 20ms at A` or `off`.
fn read_load(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Input<Value>, String> {
    if words.are("off") {
        return Ok(Input::Load { every: None, node: None });
    }
    if !words.take("every") {
        return Err("write “load every 20ms”, or “load off”".to_owned());
    }
    let parts = words.split_at("at");
    let every = Some(cast.span(parts.map_or(words, |(every, _)| every))?);
    let node = parts.map(|(_, node)| one_node(cast, node)).transpose()?;
    Ok(Input::Load { every, node })
}

fn read_size(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Input<Value>, String> {
    let count = words.take_number();
    let last = cast.nodes().find(|node| Some(u64::from(node.0) + 1) == count);
    let last = last.ok_or_else(|| format!("this run can have 1 to {} nodes", cast.names.len()))?;
    words.take("nodes|node");
    words.finish(Input::Members { last })
}

fn read_sides_with_clients(cast: &Cast<'_>, words: Words<'_>) -> Option<Vec<Vec<Party>>> {
    let party = |name: &str| {
        cast.node(name).map(Party::Node).or_else(|| ClientId::parse(name).map(Party::Client))
    };
    let mut sides: Vec<Vec<Party>> = Vec::new();
    for side in words.0.split(|word| word.is("|")) {
        side.first()?;
        sides.push(side.iter().map(|word| party(&word.text)).collect::<Option<_>>()?);
    }
    Some(sides)
}

/// Reads `A retry times out for B`, or `fire the retry timer of A`.
fn read_timer(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Direct, String>> {
    let parts = words.split_at("for");
    let mut rest = parts.map_or(words, |(before, _)| before);
    let (node, mut timer, skips_wait) = if rest.take("fire the|fire") {
        rest.split_at("timer of").map(|(timer, node)| (node, timer, false))?
    } else {
        (parts.is_some() && rest.take_end("times out")).then_some(())?;
        rest.0.split_at_checked(1).map(|(node, timer)| (Words(node), Words(timer), true))?
    };
    let timers = Vec::from_iter(cast.about().timers.iter().map(|timer| timer.id));
    let Some(index) = cast.take_one_of(&mut timer, &timers) else {
        return Some(Err(cast.unknown("timer", &timer.text(), &timers)));
    };
    Some(one_node(cast, node).and_then(|node| {
        let about = parts.map(|(_, peer)| one_node(cast, peer)).transpose()?;
        timer.finish(Direct::Timer { node, timer: timers[index], about, skips_wait })
    }))
}

/// Reads a request that ends with `by c2`, `with timeout 300ms`, or both.
fn read_request(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Direct, String>> {
    let parts = words.split_at("with timeout");
    let (mut rest, mut client) = (parts.map_or(words, |(before, _)| before), None);
    if let [request @ .., by, name] = rest.0
        && by.is("by")
    {
        (rest, client) = (Words(request), Some(ClientId::parse(&name.text)?));
    }
    (client.is_some() || parts.is_some()).then(|| {
        let action = Box::new(actions::read_request(cast, rest, None)?);
        let timeout = parts.map(|(_, span)| cast.span(span)).transpose()?;
        Ok(Direct::Request { action, client, timeout })
    })
}

fn one_node(cast: &Cast<'_>, words: Words<'_>) -> Result<NodeId, String> {
    match cast.only_nodes(words)?[..] {
        [Who::Node(node)] => Ok(node),
        _ => Err(format!("name one node instead of {}", quoted(&words.text()))),
    }
}
