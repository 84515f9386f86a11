//! The clients: each asks one node, and one thing at a time. They keep the history.

use crate::address::Address;
use faultline_foreign::{ClientState, Operation, Plan};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// About how much memory the history may take. With that the requests end early.
const HISTORY_MEMORY_MAX: usize = 1 << 30;

/// The clients, numbered from 1.
pub(crate) struct Clients {
    pub(crate) history: Vec<Operation>,
    /// For each operation, its client.
    pub(crate) askers: Vec<usize>,
    /// For each client: its last `msg_id`, and the operation for which it waits.
    states: Vec<(u64, Option<usize>)>,
    /// For each client, what it remembers of the workload.
    memories: Vec<ClientState>,
    /// The clients that have polled a log.
    pollers: BTreeSet<usize>,
    /// By their time and their client: the requests that follow from replies, and whether each is
    /// final.
    follow_ups: BTreeMap<(u64, usize), (Value, bool)>,
    /// Those of the workload that wait for nothing.
    idle: Vec<usize>,
    /// The operations that may still be open, the oldest first.
    open: VecDeque<usize>,
    node_names: Vec<String>,
    timeout_us: u64,
    memory: usize,
}

impl Clients {
    pub(crate) fn new(count: usize, node_names: &[String], timeout_us: u64) -> Self {
        Self {
            history: Vec::new(),
            askers: Vec::new(),
            // Every node gets a final read, also if it has had no client.
            states: vec![(0, None); 1 + count.max(node_names.len())],
            memories: vec![ClientState::default(); 1 + count.max(node_names.len())],
            pollers: BTreeSet::new(),
            follow_ups: BTreeMap::new(),
            idle: (1..=count).collect(),
            open: VecDeque::new(),
            node_names: node_names.to_vec(),
            timeout_us,
            memory: 0,
        }
    }

    pub(crate) fn node_of(&self, client: usize) -> usize {
        (client - 1) % self.node_names.len()
    }

    /// How many there are, with those that only make a final read.
    pub(crate) fn count(&self) -> usize {
        self.states.len() - 1
    }

    pub(crate) fn has_idle(&self) -> bool {
        !self.idle.is_empty()
    }

    /// Takes one that is idle. `choose(n)` gives a random number below `n`.
    pub(crate) fn take_idle(&mut self, choose: impl FnOnce(u64) -> u64) -> usize {
        self.idle.swap_remove(choose(self.idle.len() as u64) as usize)
    }

    pub(crate) fn is_history_full(&self) -> bool {
        self.memory > HISTORY_MEMORY_MAX
    }

    pub(crate) fn next_msg_id(&mut self, client: usize) -> u64 {
        self.states[client].0 += 1;
        self.states[client].0
    }

    /// A planned request, as this client makes it.
    pub(crate) fn prepare(&mut self, client: usize, request: Value) -> Value {
        // A client of Maelstrom polls before it is assigned any key, so a node must cope with that.
        if request["type"] == "poll" && self.pollers.insert(client) {
            return json!({ "type": "poll", "offsets": {} });
        }
        self.memories[client].prepare(request)
    }

    /// What this client asks after the nodes have rested.
    pub(crate) fn final_request(&mut self, client: usize, plan: &Plan) -> Option<Value> {
        let acknowledged = self.history.iter().filter(|it| it.result().is_some());
        self.memories[client].final_request(plan, acknowledged.map(|it| &it.request))
    }

    /// When the next request that follows from a reply is due.
    pub(crate) fn next_follow_up_us(&self) -> Option<u64> {
        self.follow_ups.first_key_value().map(|((time_us, _), _)| *time_us)
    }

    /// One whose time has come: its client, its body, and whether it is final.
    pub(crate) fn take_follow_up(&mut self, now_us: u64) -> Option<(usize, Value, bool)> {
        let due = self.follow_ups.first_entry().filter(|it| it.key().0 <= now_us)?;
        let ((_, client), (request, is_final)) = due.remove_entry();
        Some((client, request, is_final))
    }

    /// How many operations Maelstrom would count: there a commit is a part of the poll before it.
    pub(crate) fn operation_count(&self) -> usize {
        self.history.iter().filter(|it| it.kind() != "commit_offsets").count()
    }

    /// Opens an operation; returns its place in the history.
    pub(crate) fn ask(&mut self, client: usize, mut request: Value, now_us: u64) -> usize {
        request["msg_id"] = self.next_msg_id(client).into();
        self.memory += size_of::<Operation>() + memory(&request);
        let place = self.history.len();
        self.history.push(Operation {
            client: Address::Client(client).name(&self.node_names),
            node: Address::Node(self.node_of(client)).name(&self.node_names),
            request,
            asked_us: now_us,
            ended_us: None,
            reply: None,
            is_final: false,
        });
        self.states[client].1 = Some(place);
        self.askers.push(client);
        self.open.push_back(place);
        place
    }

    /// The operation that a reply with this `in_reply_to` ends.
    pub(crate) fn awaited(&self, client: usize, msg_id: u64) -> Option<usize> {
        let (last, open) = self.states[client];
        open.filter(|_| last == msg_id)
    }

    /// Whether the client has ever sent this `msg_id`.
    pub(crate) fn has_sent(&self, client: usize, msg_id: u64) -> bool {
        (1..=self.states[client].0).contains(&msg_id)
    }

    pub(crate) fn end(&mut self, place: usize, reply: Option<Value>, plan: &Plan, now_us: u64) {
        self.memory += reply.as_ref().map_or(0, memory);
        let (operation, client) = (&mut self.history[place], self.askers[place]);
        (operation.reply, operation.ended_us) = (reply, Some(now_us));
        self.states[client].1 = None;
        match self.memories[client].after(plan, operation) {
            Some(next) => {
                let due = (now_us + next.delay_us, client);
                self.follow_ups.insert(due, (next.request, operation.is_final));
            }
            None => self.idle.push(client),
        }
        while self.open.front().is_some_and(|it| self.history[*it].ended_us.is_some()) {
            self.open.pop_front();
        }
    }

    /// The oldest open operation, and when its client gives up.
    pub(crate) fn next_timeout(&self) -> Option<(usize, u64)> {
        self.open.front().map(|place| (*place, self.history[*place].asked_us + self.timeout_us))
    }
}

/// About how many bytes a value takes beside itself.
fn memory(value: &Value) -> usize {
    /// The smallest node of a map.
    const MAP_BYTES: usize = 640;
    match value {
        Value::String(text) => 16 + text.len(),
        Value::Array(items) => {
            items.capacity() * size_of::<Value>() + items.iter().map(memory).sum::<usize>()
        }
        Value::Object(fields) => {
            let each = fields.iter().map(|(key, value)| 96 + key.len() + memory(value));
            MAP_BYTES + each.sum::<usize>()
        }
        _ => 0,
    }
}
