//! Linearizability: for which results of a read is a history linearizable?
//! (Herlihy and Wing 1990)

use super::register_history::{
    CLIENTS, Conflict, Operation, WRITES, conflict, draw, linearization, longest_sequence,
    with_result,
};
use super::run_values::{missing, play_on};
use super::writing::{headings, letter, node, row, step, with_commas};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Layout, Part, Problem};
use faultline_analysis::client_history;
use faultline_check::{History, LineKind, Verdict, check};
use faultline_kernel::Time;
use faultline_picture::Colour;
use faultline_picture::lower_views::lay_out_operations;
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "linearizable-history",
    version: 1,
    protocol: "leaderless",
    concepts: &["linearizability", "consistency-models"],
    generate,
};

/// Each client has a replica of its own, which forms its quorums with this one.
const SHARED: usize = 0;
/// The latency of messages that should take no visible time.
const INSTANT_US: u64 = 10;
/// The latency of messages that should arrive only after the history has ended.
const TOO_LATE_US: u64 = 160_000;
/// With more operations in a row, few overlap, and the picture has no space for their labels.
const SEQUENCE_MAX: usize = 4;
const END_MS: u64 = 142;
/// A narrower timeline has no space for all its labels.
const TIMELINE_WIDTH_MIN: f32 = 560.0;
const CHECK_STEPS: u64 = 100_000;

/// What the student is told of an operation.
#[derive(Serialize)]
struct Shown {
    client: usize,
    is_write: bool,
    /// `None` for the read whose result is asked for.
    value: Option<u64>,
    start: u64,
    end: u64,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let history = draw(random);
    if longest_sequence(&history) > SEQUENCE_MAX {
        return Ok(None);
    }
    let Some(hidden) = draw_hidden(random, &history) else { return Ok(None) };
    let mut script = script(&history)?;
    let mut run = HeadlessRun::begin(&script.scenario()?, true)?;
    run.record_clients();
    play_on(&mut run, END_MS);
    let allowed = allowed_results(&run, history[hidden].end)?;
    let explanation = explain(&history, hidden, &allowed, &mut script);
    let shown = history.iter().enumerate().map(|(index, operation)| {
        let Operation { client, is_write, value, start, end, .. } = *operation;
        Shown { client, is_write, value: (index != hidden).then_some(value), start, end }
    });
    let shown: Vec<Shown> = shown.collect();
    Ok(Some(Problem {
        statement: text!("problem-linearizable-history-statement", read = letter(hidden)),
        given: vec![timeline(&shown), table(&shown)],
        question: text!("problem-linearizable-history-question", read = letter(hidden)),
        instance: json!({ "operations": shown }),
        parts: vec![Part::set((0..=WRITES).map(Item::plain).collect(), allowed)],
        explanation,
        solution: script.scenario()?,
    }))
}

/// A read for which it is not enough to look at the writes: another read rules out a value.
fn draw_hidden(random: &mut Random, history: &[Operation]) -> Option<usize> {
    let possible = |history: &[Operation], read: usize| {
        (0..=WRITES).filter(|it| conflict(&with_result(history, read, *it), read).is_none()).count()
    };
    let possible_min = if random.percent(25) { 1 } else { 2 };
    let reads = random.shuffled((0..history.len()).filter(|index| !history[*index].is_write));
    reads.into_iter().find(|&read| {
        let writes = history.iter().copied().filter(|operation| operation.is_write);
        let alone: Vec<Operation> = [history[read]].into_iter().chain(writes).collect();
        (possible_min..possible(&alone, 0)).contains(&possible(history, read))
    })
}

/// Delays messages so that each operation reaches the shared replica when it should take effect,
/// and is answered when it should end.
fn script(history: &[Operation]) -> Result<Script, Error> {
    let mut script = Script::new(KIND.protocol, json!({ "replicas": 3, "timeout_ms": 60_000 }))?;
    script.usual_latency(TOO_LATE_US);
    for replica in 0..=CLIENTS {
        script.set_for("disks", node(replica), json!({ "copies": { "x": 0 } }));
    }
    for &Operation { client, is_write, value, start, effect, end } in history {
        // A write asks for versions and then stores. A read asks, and may then write back.
        let (request, first_reply_us, second_reply_us) = match is_write {
            true => (json!({ "put": "x", "value": value }), 1_000, (end - effect - 1) * 1_000),
            false => (json!({ "get": "x" }), (end - effect) * 1_000, INSTANT_US),
        };
        let (own, name) = (client + 1, client_name(client));
        script.link_latency(start, own, SHARED, (effect - start) * 1_000);
        script.input(
            start,
            json!({ "do": "request", "node": node(own), "client": name, "request": request }),
        );
        script.link_latency(effect, own, SHARED, INSTANT_US);
        script.link_latency(effect, SHARED, own, first_reply_us);
        script.link_latency(effect + 1, SHARED, own, second_reply_us);
        if is_write {
            // The third replica stores it too, or the picture would dwell on its stale copy.
            let third = CLIENTS - client;
            script.link_latency(effect + 1, own, third, INSTANT_US);
            script.link_latency(effect + 2, own, third, TOO_LATE_US);
        }
    }
    Ok(script)
}

/// Gives the checker the history of the run, with each value in turn as the result of one read.
fn allowed_results(run: &HeadlessRun, read_end_ms: u64) -> Result<Vec<u64>, Error> {
    let (model, mut lines) = client_history::of_run(run);
    let time_ms = |event| run.log().get(event).map(|record| record.time.0 / 1_000);
    let response = lines
        .iter()
        .position(|it| it.line.kind == LineKind::Ok && time_ms(it.event) == Some(read_end_ms))
        .ok_or_else(|| missing("the result of a read"))?;
    let mut allowed = Vec::new();
    for value in 0..=WRITES {
        lines[response].line.value = Some(value.into());
        let mut history = History::new(model);
        for line in &lines {
            history.push(line.line.clone()).map_err(|error| Error::new(error.to_string()))?;
        }
        match check(&history, CHECK_STEPS).verdict {
            Verdict::Linearizable => allowed.push(value),
            Verdict::NotLinearizable { .. } => {}
            Verdict::Unknown => return Err(missing("a verdict")),
        }
    }
    Ok(allowed)
}

fn client_name(client: usize) -> String {
    format!("c{}", client + 1)
}

fn describe(is_write: bool, value: Option<u64>) -> String {
    let value = value.map_or("?".to_owned(), |value| value.to_string());
    match is_write {
        true => text!("problem-linearizable-history-write", value = value),
        false => text!("problem-linearizable-history-read", value = value),
    }
}

fn timeline(shown: &[Shown]) -> Given {
    let bar = |(index, it): (usize, &Shown)| faultline_picture::lower_views::Operation {
        event: index as u32,
        client: client_name(it.client),
        from: Time(it.start * 1_000),
        until: Time(it.end * 1_000),
        label: format!("{}: {}", letter(index), describe(it.is_write, it.value)),
        colour: it.value.map_or(Colour::Ink, |value| Colour::Hue(value as u8)),
        is_unknown: it.value.is_none(),
    };
    let bars: Vec<_> = shown.iter().enumerate().map(bar).collect();
    Given::figure(text!("problem-linearizable-history-timeline"), move |width| {
        let picture = lay_out_operations(&bars, width.max(TIMELINE_WIDTH_MIN)).into_picture();
        Ok(Layout { picture, spots: Vec::new() })
    })
}

fn table(shown: &[Shown]) -> Given {
    let say = |id: &str| text!(&format!("problem-linearizable-history-{id}"));
    let rows = shown.iter().enumerate().map(|(index, it)| {
        let (client, operation) = (client_name(it.client), describe(it.is_write, it.value));
        row(letter(index), [client, operation, it.start.to_string(), it.end.to_string()])
    });
    let columns = headings(String::new(), ["client", "operation", "start", "end"].map(say));
    Given::table(say("caption"), columns, rows.collect())
}

fn target(operation: &Operation) -> String {
    match operation.is_write {
        true => format!("figure#operation(request=write(value={}))", operation.value),
        false => format!("figure#operation(result={})", operation.value),
    }
}

/// Two reads with the same result have the same label, so a step cannot point at one of them.
fn targets(history: &[Operation], operations: &[usize]) -> Vec<String> {
    let all: Vec<String> = history.iter().map(target).collect();
    let is_unique = |index: &usize| all.iter().filter(|it| **it == all[*index]).count() == 1;
    let found = (0..all.len()).filter(|index| operations.contains(index)).filter(is_unique);
    let found: Vec<String> = found.map(|index| all[index].clone()).collect();
    if found.is_empty() { vec!["figure".to_owned()] } else { found }
}

/// Adds a step for each value, and returns their texts.
fn explain(history: &[Operation], hidden: usize, allowed: &[u64], script: &mut Script) -> String {
    let read = &history[hidden];
    step!(
        script,
        END_MS,
        "problem-linearizable-history-rule",
        targets(history, &[hidden]),
        read = letter(hidden),
        client = client_name(read.client),
        start = read.start,
        end = read.end,
        value = read.value,
    );
    let reasons: Vec<String> =
        (0..=WRITES).map(|it| explain_value(history, hidden, it, script)).collect();
    step!(
        script,
        END_MS + WRITES + 2,
        "problem-linearizable-history-result",
        targets(history, &[hidden]),
        read = letter(hidden),
        count = allowed.len(),
        allowed = list(allowed),
    );
    reasons.join("\n\n")
}

fn explain_value(history: &[Operation], hidden: usize, value: u64, script: &mut Script) -> String {
    let changed = with_result(history, hidden, value);
    let write = history.iter().position(|it| it.is_write && it.value == value).unwrap_or(hidden);
    let (reason, involved) = match conflict(&changed, hidden) {
        None => ("possible", vec![write]),
        Some(Conflict::NotYetWritten(write)) => ("not-yet-written", vec![write]),
        Some(Conflict::NoLongerInitial(earlier)) => ("no-longer-initial", vec![earlier]),
        Some(Conflict::StillInitial(later)) => ("still-initial", vec![later]),
        Some(Conflict::Cycle((first, second), (third, fourth))) => {
            let is_overwritten = second == third && fourth == hidden;
            (
                if is_overwritten { "overwritten" } else { "cycle" },
                vec![first, second, third, fourth],
            )
        }
    };
    let nth = |place: usize| involved.get(place).copied().unwrap_or(hidden);
    let name = |place: usize| {
        let Operation { is_write, value, .. } = changed[nth(place)];
        format!("{} ({})", letter(nth(place)), describe(is_write, Some(value)))
    };
    let id = format!("problem-linearizable-history-{reason}");
    step!(
        script,
        END_MS + 1 + value,
        id.as_str(),
        targets(history, &involved),
        read = letter(hidden),
        value = value,
        other = changed[nth(1)].value,
        first = name(0),
        second = name(1),
        third = name(2),
        fourth = name(3),
        order = with_commas(linearization(&changed).into_iter().map(letter)),
    )
}
