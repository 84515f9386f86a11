//! Snapshots: what is recorded for each process and channel? (Chandy and Lamport 1985 §3)

use super::run_values::{Noted, as_number, notes, value};
use super::writing::{headings, node, process, row, row_of, step};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "snapshot-state",
    version: 1,
    protocol: "globalsnapshot",
    concepts: &["global-snapshot"],
    generate,
};

const PROCESSES: usize = 3;
const TRANSFERS: usize = 6;
const MONEY: u64 = 100;
const START_MS: u64 = 10;
/// By then every marker has arrived.
const END_MS: u64 = 50;

/// Markers are sent and received at even times and transfers at odd ones, so there are no ties.
#[derive(Serialize)]
struct Instance {
    money: u64,
    initiator: usize,
    start: u64,
    /// The delay of each channel, by its sender and its receiver.
    delays: [[u64; PROCESSES]; PROCESSES],
    transfers: Vec<Transfer>,
}

#[derive(Serialize)]
struct Transfer {
    name: String,
    from: usize,
    to: usize,
    /// No two are the same, so the amount identifies a transfer in the run and its picture.
    amount: u64,
    sent: u64,
    arrives: u64,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let instance = draw(random);
    let mut script = script(&instance)?;
    let run = script.play(END_MS)?;
    let (records, money) = (notes(&run, "records-balance"), notes(&run, "records-money"));
    let is_caught =
        |it: &&Transfer| money.iter().any(|note| note.value("amount") == it.amount.into());
    let caught: Vec<&Transfer> = instance.transfers.iter().filter(is_caught).collect();
    // A variant has transfers before the cut, across it and after it.
    let is_before = |it: &Transfer| it.arrives < recorded_at(&records, it.to);
    let is_after = |it: &Transfer| it.sent > recorded_at(&records, it.from);
    let transfers = || instance.transfers.iter();
    if caught.is_empty() || !transfers().any(is_before) || !transfers().any(is_after) {
        return Ok(None);
    }
    let balances = (0..PROCESSES).map(|index| as_number(value(&run, index, "recorded")));
    let balances = balances.collect::<Result<Vec<_>, _>>()?;
    let items = transfers().map(|transfer| Item::plain(&transfer.name)).collect();
    explain_balances(&instance, &records, &balances, &mut script);
    let explanation = explain_channels(&instance, &records, &balances, &caught, &mut script);
    Ok(Some(Problem {
        statement: text!(
            "problem-snapshot-state-statement",
            money = MONEY,
            initiator = process(instance.initiator),
            start = START_MS,
        ),
        given: tables(&instance),
        question: text!("problem-snapshot-state-question"),
        instance: json!(instance),
        parts: vec![
            Part::vector(&balances).labelled(text!("problem-snapshot-state-balances")),
            Part::set(items, caught.iter().map(|transfer| &transfer.name))
                .labelled(text!("problem-snapshot-state-channels")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

fn channels() -> Vec<(usize, usize)> {
    let pairs = (0..PROCESSES).flat_map(|from| (0..PROCESSES).map(move |to| (from, to)));
    pairs.filter(|(from, to)| from != to).collect()
}

fn draw(random: &mut Random) -> Instance {
    let mut delays = [[0; PROCESSES]; PROCESSES];
    for (from, to) in channels() {
        delays[from][to] = 2 * random.between(2, 8);
    }
    // Even the six largest amounts do not empty an account.
    let amounts = random.shuffled(2..=18);
    let mut transfers = Vec::new();
    for (index, sent) in random.sample((1..26).step_by(2), TRANSFERS).into_iter().enumerate() {
        let (from, to) = random.pick(&channels());
        let (name, arrives) = (format!("m{}", index + 1), sent + delays[from][to]);
        transfers.push(Transfer { name, from, to, amount: amounts[index], sent, arrives });
    }
    Instance {
        money: MONEY,
        initiator: random.index(PROCESSES),
        start: START_MS,
        delays,
        transfers,
    }
}

fn script(instance: &Instance) -> Result<Script, Error> {
    let mut script = Script::new(KIND.protocol, json!({ "nodes": PROCESSES, "money": MONEY }))?;
    script.name_nodes(PROCESSES, process);
    for (from, to) in channels() {
        script.link_latency(0, from, to, instance.delays[from][to] * 1_000);
    }
    script.request(START_MS, node(instance.initiator), json!({ "count": "all" }));
    for &Transfer { from, to, amount, sent, .. } in &instance.transfers {
        script.request(sent, node(from), json!({ "pay": amount, "to": node(to) }));
    }
    Ok(script)
}

fn recorded_at(records: &[Noted], process: usize) -> u64 {
    records.iter().find(|record| record.node == process).map_or(END_MS, |record| record.at_ms)
}

fn dollars(amount: u64) -> String {
    text!("problem-snapshot-state-dollars", amount = amount)
}

fn tables(instance: &Instance) -> Vec<Given> {
    let say = |id: &str| text!(&format!("problem-snapshot-state-{id}"));
    let end = |id: &str, index| text!(id, process = process(index));
    let delay = |delay: u64| if delay == 0 { "–".to_owned() } else { delay.to_string() };
    let delays = (0..PROCESSES).map(|from| {
        row(end("problem-snapshot-state-from", from), instance.delays[from].map(delay))
    });
    let receivers = (0..PROCESSES).map(|to| end("problem-snapshot-state-to", to));
    let transfers = instance.transfers.iter().map(|it| {
        let channel = format!("{} → {}", process(it.from), process(it.to));
        row(&it.name, [channel, dollars(it.amount), it.sent.to_string(), it.arrives.to_string()])
    });
    let columns = headings(String::new(), ["channel", "amount", "sent", "arrives"].map(say));
    vec![
        Given::table(say("delays"), headings(String::new(), receivers), delays.collect()),
        Given::table(say("transfers"), columns, transfers.collect()),
    ]
}

fn explain_balances(instance: &Instance, records: &[Noted], balances: &[u64], script: &mut Script) {
    for &Noted { node: me, at_ms, .. } in records {
        let transfers = || instance.transfers.iter();
        let paid = transfers().filter(|it| it.from == me && it.sent < at_ms);
        let received = transfers().filter(|it| it.to == me && it.arrives < at_ms);
        let is_first = |it: &&Noted| it.at_ms + instance.delays[it.node][me] == at_ms;
        let sender = records.iter().find(is_first).map_or(me, |record| record.node);
        let id = match me == instance.initiator {
            true => "problem-snapshot-state-starts",
            false => "problem-snapshot-state-records",
        };
        step!(
            script,
            at_ms + 1,
            id,
            [row_of(me)],
            process = process(me),
            sender = process(sender),
            time = at_ms,
            paid = paid.map(|it| it.amount).sum::<u64>(),
            received = received.map(|it| it.amount).sum::<u64>(),
            balance = balances[me],
        );
    }
}

/// Adds the remaining steps, and returns the conclusion.
fn explain_channels(
    instance: &Instance,
    records: &[Noted],
    balances: &[u64],
    caught: &[&Transfer],
    script: &mut Script,
) -> String {
    let marker =
        |(from, to): (usize, usize)| recorded_at(records, from) + instance.delays[from][to];
    let mut at_ms = channels().into_iter().map(marker).max().unwrap_or(END_MS) + 1;
    for transfer in caught {
        step!(
            script,
            at_ms,
            "problem-snapshot-state-caught",
            [format!("{}#in-transit(amount={})", row_of(transfer.to), transfer.amount)],
            name = transfer.name.as_str(),
            amount = transfer.amount,
            sender = process(transfer.from),
            receiver = process(transfer.to),
            arrives = transfer.arrives,
            recorded = recorded_at(records, transfer.to),
            marker = marker((transfer.from, transfer.to)),
        );
        at_ms += 1;
    }
    let amounts = balances.iter().copied().chain(caught.iter().map(|it| it.amount));
    step!(
        script,
        at_ms,
        "problem-snapshot-state-sum",
        ["figure"],
        times = list((0..PROCESSES).map(|index| recorded_at(records, index))),
        balances = list(balances.iter().copied().map(dollars)),
        caught = list(caught.iter().map(|it| &it.name)),
        sum = amounts.sum::<u64>(),
    )
}
