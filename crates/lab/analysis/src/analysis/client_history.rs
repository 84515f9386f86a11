//! What the clients of a run saw, as a history for the linearizability checker.

use faultline_check::{
    History, HistoryError, HistoryLine, LineKind, Model, OpFunction, Verdict, check,
};
use faultline_kernel::{EarlierOperation, OpKind, Operation, Outcome, RequestId, Time, Value};
use faultline_scenario::Error;
use faultline_scenario::base::json_values::value_to_json;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_session::{BrokenProperty, HeadlessRun};
use faultline_sim::{ClientEvent, ClientRecord, Party};
use serde::Serialize;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};

/// A line of a history, and the client that it is about.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ClientLine {
    /// The client: `c1`, or `n4` if clients are members of the protocol.
    #[serde(serialize_with = "as_name")]
    pub client: Party,
    /// The line. Its process is the client's own: a client that has several operations open at once
    /// has a process for each.
    #[serde(flatten)]
    pub line: HistoryLine,
    /// The event in which it happened.
    #[serde(skip)]
    pub event: u32,
}

fn as_name<S: serde::Serializer>(client: &Party, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(client)
}

/// An operation whose client does not know yet how it ended.
struct OpenCall {
    client: Party,
    process: u64,
    function: OpFunction,
    /// Whether the operation has a name: then it may be asked for again.
    named: bool,
}

/// Turns the records of clients into lines.
#[derive(Default)]
struct HistoryBuilder {
    lines: Vec<ClientLine>,
    /// By the numbers of operations.
    open_calls: BTreeMap<u64, OpenCall>,
    calls: u64,
    /// The operation that a request belongs to.
    by_request: BTreeMap<RequestId, u64>,
    /// The operation of each name.
    by_name: BTreeMap<u64, u64>,
    /// The operation that a member has open.
    by_member: BTreeMap<Party, u64>,
    /// The processes of each client, in order.
    processes: BTreeMap<Party, Vec<u64>>,
    busy_processes: BTreeSet<u64>,
    /// Whether something is appended: then the data are texts.
    has_appends: bool,
}

/// What clients asked and were told, as lines of a history, and the model by which they are
/// checked. An operation whose client never learned how it ended stays open. What the
/// scenario puts on the disks comes first, as operations of the nodes.
#[must_use]
pub fn of_run(run: &HeadlessRun) -> (Model, Vec<ClientLine>) {
    let RunHistory { model, lines, .. } = history_until(&run.play, u32::MAX);
    (model, lines)
}

/// Checks what clients saw, in so many steps: `None` if it is linearizable, else where it is
/// not.
///
/// # Errors
/// That the steps were not enough, or that the history is longer than one may be.
pub fn check_clients(run: &HeadlessRun, steps: u64) -> Result<Option<BrokenProperty>, Error> {
    let (model, lines) = of_run(run);
    let mut history = History::new(model);
    let bad = |bad: HistoryError| Error::new(bad.to_string());
    lines.iter().try_for_each(|line| history.push(line.line.clone())).map_err(bad)?;
    let (count, key) = match check(&history, steps).verdict {
        Verdict::Linearizable => return Ok(None),
        Verdict::Unknown => {
            return Err(Error::new(format!(
                "the check of the clients' history gave up after {steps} steps"
            )));
        }
        Verdict::NotLinearizable { lines, key, .. } => (lines, key),
    };
    let last = lines.get(count as usize - 1);
    let event = last.map_or(0, |line| line.event);
    let told = last.map_or_else(String::new, |line| line.client.to_string());
    Ok(Some(BrokenProperty {
        property: "linearizable",
        at: run.log().get(event).map_or(Time::ZERO, |record| record.time),
        event,
        text: format!(
            "No order of what clients did to {key} explains what {told} was told: the first \
             {count} lines of the history are already wrong."
        ),
    }))
}

/// How often a client asked something that a history tells of.
#[must_use]
pub fn call_count(run: &HeadlessRun) -> usize {
    let is_call = |record: &&ClientRecord| matches!(record.client_event, ClientEvent::Call(_));
    run.log().client_history().iter().filter(is_call).count()
}

/// The history in the first events of a run.
pub(crate) struct RunHistory {
    pub(crate) model: Model,
    pub(crate) lines: Vec<ClientLine>,
    /// How many of the first lines stand for what the disks hold at the beginning.
    pub(crate) earlier_lines: usize,
}

/// What clients asked and were told in the first `events` events of a run. Before that stand the
/// operations that explain what the disks hold of the keys that these clients use.
pub(crate) fn history_until(play: &ScenarioRun, events: u32) -> RunHistory {
    let records = play.run.log().client_history();
    let records = &records[..records.partition_point(|record| record.event < events)];
    let calls = records.iter().filter_map(|record| match record.client_event {
        ClientEvent::Call(operation) => Some(operation),
        ClientEvent::Response(_) => None,
    });
    let is_used = |key| calls.clone().any(|call| call.key == key);
    let earlier: Vec<&EarlierOperation> =
        play.earlier_operations.iter().filter(|it| is_used(it.operation.key)).collect();
    let mut operations = earlier.iter().map(|it| it.operation).chain(calls.clone());
    let has_appends = operations.any(|it| matches!(it.kind, OpKind::Append(_)));
    let mut builder = HistoryBuilder { has_appends, ..HistoryBuilder::default() };
    earlier.into_iter().for_each(|it| builder.add_earlier(it));
    let earlier_lines = builder.lines.len();
    records.iter().for_each(|record| builder.add(record));
    RunHistory { model: builder.model(), lines: builder.lines, earlier_lines }
}

impl HistoryBuilder {
    fn add_earlier(&mut self, earlier: &EarlierOperation) {
        let number = self.add_call(0, Party::Node(earlier.node), &earlier.operation);
        let outcome = if earlier.is_done { Outcome::Done } else { Outcome::Unknown };
        self.add_response(0, number, outcome);
    }

    fn add(&mut self, record: &ClientRecord) {
        let ClientRecord { event, caller, request, client_event } = *record;
        match (client_event, request) {
            (ClientEvent::Call(operation), Some(request)) => {
                // One that was sent to another node asks for the same again.
                let known = operation.name.and_then(|name| self.by_name.get(&name).copied());
                if self.by_request.contains_key(&request) {
                    return;
                }
                let number = known.unwrap_or_else(|| self.add_call(event, caller, &operation));
                self.by_request.insert(request, number);
            }
            (ClientEvent::Call(operation), None) => {
                // A member that crashed forgot the operation that it had open.
                self.end_member_operation(event, caller, Outcome::Unknown);
                let number = self.add_call(event, caller, &operation);
                self.by_member.insert(caller, number);
            }
            (ClientEvent::Response(outcome), Some(request)) => {
                if let Some(number) = self.by_request.get(&request) {
                    self.add_response(event, *number, outcome);
                }
            }
            (ClientEvent::Response(outcome), None) => {
                self.end_member_operation(event, caller, outcome);
            }
        }
    }

    fn end_member_operation(&mut self, event: u32, member: Party, outcome: Outcome) {
        if let Some(number) = self.by_member.remove(&member) {
            self.add_response(event, number, outcome);
        }
    }

    /// The number of the operation.
    fn add_call(&mut self, event: u32, client: Party, operation: &Operation) -> u64 {
        let number = self.calls;
        self.calls += 1;
        self.by_name.extend(operation.name.map(|name| (name, number)));
        let process = self.take_process(client);
        let data = |value| self.json(value);
        let (function, value) = match operation.kind {
            OpKind::Read if self.has_appends => (OpFunction::Get, None),
            OpKind::Read => (OpFunction::Read, None),
            OpKind::Write(value) if self.has_appends => (OpFunction::Put, Some(data(value))),
            OpKind::Write(value) => (OpFunction::Write, Some(data(value))),
            OpKind::CompareAndSet(expected, new) => {
                (OpFunction::Cas, Some(json!([data(expected), data(new)])))
            }
            OpKind::Append(value) => (OpFunction::Append, Some(data(value))),
        };
        let key = Some(value_to_json(operation.key));
        let (kind, named) = (LineKind::Invoke, operation.name.is_some());
        let line = HistoryLine { process, kind, function: Some(function), key, value, error: None };
        self.lines.push(ClientLine { client, line, event });
        self.open_calls.insert(number, OpenCall { client, process, function, named });
        number
    }

    fn add_response(&mut self, event: u32, number: u64, outcome: Outcome) {
        let Some(OpenCall { client, process, function, named }) = self.open_calls.get(&number)
        else {
            return;
        };
        let (kind, value, error) = match outcome {
            Outcome::Done => (LineKind::Ok, None, None),
            Outcome::Found(value) => (LineKind::Ok, Some(self.json(value)), None),
            Outcome::Mismatch => (LineKind::Fail, None, None),
            // Another request for the same operation may still succeed.
            Outcome::Refused | Outcome::Unknown if *named => return,
            // Without the error, a `cas` that fails would say that it found another value.
            Outcome::Refused => (LineKind::Fail, None, Some("refused".into())),
            Outcome::Unknown => (LineKind::Info, None, None),
        };
        let (client, process, function) = (*client, *process, Some(*function));
        let line = HistoryLine { process, kind, function, key: None, value, error };
        self.lines.push(ClientLine { client, line, event });
        self.open_calls.remove(&number);
        self.busy_processes.remove(&process);
    }

    /// The first process of this client that has no operation open.
    fn take_process(&mut self, client: Party) -> u64 {
        let all = self.processes.values().map(|own| own.len() as u64).sum();
        let own = self.processes.entry(client).or_default();
        let idle = own.iter().copied().find(|process| !self.busy_processes.contains(process));
        let process = idle.unwrap_or_else(|| {
            own.push(all);
            all
        });
        self.busy_processes.insert(process);
        process
    }

    fn model(&self) -> Model {
        if self.has_appends { Model::KeyValue } else { Model::Register }
    }

    /// A value of the data: where something is appended it is a text, and nothing is an empty one.
    fn json(&self, value: Value) -> Json {
        match value_to_json(value) {
            Json::Null if self.has_appends => "".into(),
            Json::Number(number) if self.has_appends => number.to_string().into(),
            other => other,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::NodeId;
    use faultline_sim::ClientId;

    fn client(number: u16) -> Party {
        Party::Client(ClientId::new(number - 1).expect("a small number"))
    }

    fn put(name: Option<u64>) -> Operation {
        Operation { key: Value::Word("x"), kind: OpKind::Write(1_u32.into()), name }
    }

    fn call(caller: Party, request: u32, operation: Operation) -> ClientRecord {
        let (request, client_event) = (Some(RequestId(request)), ClientEvent::Call(operation));
        ClientRecord { event: 0, caller, request, client_event }
    }

    fn told(caller: Party, request: u32, outcome: Outcome) -> ClientRecord {
        let (request, client_event) = (Some(RequestId(request)), ClientEvent::Response(outcome));
        ClientRecord { event: 0, caller, request, client_event }
    }

    fn history(has_appends: bool, records: &[ClientRecord]) -> HistoryBuilder {
        let mut builder = HistoryBuilder { has_appends, ..HistoryBuilder::default() };
        records.iter().for_each(|record| builder.add(record));
        builder
    }

    /// Each line: its client, its process and its kind.
    fn lines(records: &[ClientRecord]) -> Vec<(Party, u64, LineKind)> {
        let builder = history(false, records);
        let row = |line: &ClientLine| (line.client, line.line.process, line.line.kind);
        builder.lines.iter().map(row).collect()
    }

    const INVOKE: LineKind = LineKind::Invoke;

    #[test]
    fn a_client_is_a_process_and_goes_on_after_it_has_given_up() {
        let (one, two) = (client(1), client(2));
        let found = lines(&[
            call(one, 0, put(None)),
            call(two, 1, put(None)),
            told(one, 0, Outcome::Unknown),
            call(one, 2, put(None)),
            told(two, 1, Outcome::Done),
            told(two, 1, Outcome::Done),
            told(one, 2, Outcome::Refused),
        ]);
        let (info, ok, fail) = (LineKind::Info, LineKind::Ok, LineKind::Fail);
        let wanted =
            [(one, INVOKE), (two, INVOKE), (one, info), (one, INVOKE), (two, ok), (one, fail)];
        let process = |client| u64::from(client == two);
        assert_eq!(found, wanted.map(|(client, kind)| (client, process(client), kind)));
    }

    #[test]
    fn a_client_that_does_not_wait_has_a_process_for_each_open_operation() {
        let one = client(1);
        let records = [
            call(one, 0, put(None)),
            call(one, 1, put(None)),
            told(one, 0, Outcome::Done),
            call(one, 2, put(None)),
        ];
        let found = lines(&records);
        let ok = LineKind::Ok;
        assert_eq!(found, [(one, 0, INVOKE), (one, 1, INVOKE), (one, 0, ok), (one, 0, INVOKE)]);
    }

    #[test]
    fn a_member_has_one_operation_open_and_forgets_it_in_a_crash() {
        let caller = Party::Node(NodeId(3));
        let record = |client_event| ClientRecord { event: 0, caller, request: None, client_event };
        let call = record(ClientEvent::Call(put(None)));
        let done = record(ClientEvent::Response(Outcome::Done));
        let found = lines(&[call, call, done, done]);
        let kinds = [INVOKE, LineKind::Info, INVOKE, LineKind::Ok];
        assert_eq!(found, kinds.map(|kind| (caller, 0, kind)));
    }

    #[test]
    fn a_compare_and_set_that_was_refused_does_not_claim_to_have_compared() {
        let swap = OpKind::CompareAndSet(Value::Nothing, 5_u32.into());
        for (outcome, is_linearizable) in [(Outcome::Refused, true), (Outcome::Mismatch, false)] {
            let swap = call(client(1), 0, Operation { kind: swap, ..put(None) });
            let builder = self::history(false, &[swap, told(client(1), 0, outcome)]);
            let mut history = History::new(builder.model());
            for ClientLine { line, .. } in builder.lines {
                history.push(line).expect("it is sound");
            }
            let verdict = check(&history, 1_000).verdict;
            assert_eq!(verdict == Verdict::Linearizable, is_linearizable, "{outcome:?}");
        }
    }

    #[test]
    fn where_something_is_appended_data_are_texts() {
        let x = |kind| Operation { kind, ..put(None) };
        let swap = OpKind::CompareAndSet(Value::Nothing, 5_u32.into());
        let builder = history(
            true,
            &[
                call(client(1), 0, x(OpKind::Append(7_u32.into()))),
                call(client(2), 1, x(swap)),
                call(client(3), 2, x(OpKind::Read)),
                told(client(3), 2, Outcome::Found(57_u32.into())),
            ],
        );
        let values = builder.lines.iter().map(|line| line.line.value.clone().unwrap_or_default());
        assert!(values.eq([json!("7"), json!(["", "5"]), Json::Null, json!("57")]));
        let mut history = History::new(builder.model());
        builder.lines.into_iter().for_each(|line| history.push(line.line).expect("it is sound"));
        assert_eq!(check(&history, 1_000).verdict, Verdict::Linearizable);
    }

    #[test]
    fn what_is_asked_for_twice_by_one_name_is_one_operation() {
        let one = client(1);
        let found = lines(&[
            call(one, 0, put(Some(9))),
            told(one, 0, Outcome::Refused),
            call(one, 1, put(Some(9))),
            told(one, 1, Outcome::Done),
        ]);
        assert_eq!(found, [(one, 0, INVOKE), (one, 0, LineKind::Ok)]);
    }
}
