//! Starts nodes, reads what they write, and notices when one has ended or does not answer.

use super::{Stop, Test};
use crate::address::Address;
use crate::clock::seconds;
use crate::launch::line_end_hint;
use crate::node::{BURST_LINES_MAX, Envelope, LINES_PER_SECOND, Setup};
use crate::process::{Chunk, Process, Source};
use faultline_foreign::recording::{Action, TEXT_BYTES_MAX, shortened};
use faultline_foreign::{
    Fault, Finding, LINE_BYTES_MAX, Message, Operation, excerpt, remarks_on_replies,
};
use serde_json::{Value, json};
use std::sync::mpsc::sync_channel;
use std::time::Duration;

/// How long the last words of a node are waited for.
const LAST_WORDS_US: u64 = 500_000;

impl Test<'_, '_> {
    pub(super) fn start(&mut self, node: usize) -> Result<(), Stop> {
        self.nodes[node].starts += 1;
        let source = Source { node, start: self.nodes[node].starts, is_stderr: false };
        match Process::start(self.options, source, &self.chunks.0) {
            Ok(process) => self.nodes[node].process = Some(process),
            Err(error) if source.start == 1 => return Err(Stop::BadInput(error)),
            Err(error) => {
                let text = format!("{} does not start again: {error}.", self.nodes[node].name);
                return Err(self.failure(node, text));
            }
        }
        let names = &self.options.node_names;
        self.set_up(node, Message::init("", &names[node], names, 0).body)
    }

    /// Ends all nodes, and reads what is left of their logs.
    pub(super) fn stop_nodes(&mut self) {
        self.nodes.iter_mut().for_each(|node| node.process = None);
        // Without our own sender, the channel closes when the last pipe does.
        self.chunks.0 = sync_channel(0).0;
        // A process that has left its node's group may keep a pipe open.
        let end_us = self.clock.elapsed_us() + LAST_WORDS_US;
        while let Some(left_us) = end_us.checked_sub(self.clock.elapsed_us())
            && let Ok(chunk) = self.chunks.1.recv_timeout(Duration::from_micros(left_us))
        {
            // Only a message can be refused, and those of stopped nodes are ignored.
            let _ = self.read(chunk);
        }
    }

    fn set_up(&mut self, node: usize, mut request: Value) -> Result<(), Stop> {
        let msg_id = self.clients.next_msg_id(0);
        request["msg_id"] = msg_id.into();
        let (kind, body) = (request["type"].as_str().unwrap_or_default(), request.to_string());
        let deadline_us = self.clock.now_us() + self.options.init_timeout_us;
        let setup = Setup { kind: kind.to_owned(), msg_id, line: excerpt(&body), deadline_us };
        self.nodes[node].setup = Some(setup);
        self.send([Address::SETUP, Address::SETUP, Address::Node(node)], kind, &body)
    }

    /// Takes the reply to `init` or `topology`.
    pub(super) fn go_on_with_setup(&mut self, msg_id: u64, reply: &Value) -> Result<(), Stop> {
        let mut nodes = self.nodes.iter_mut().enumerate();
        let answered =
            nodes.find_map(|(at, node)| Some((at, node.setup.take_if(|it| it.msg_id == msg_id)?)));
        let Some((node, Setup { kind, .. })) = answered else { return Ok(()) };
        if reply["type"] != format!("{kind}_ok") {
            let what = format!("answers {kind}, but its type is not “{kind}_ok”");
            let text = self.nodes[node].about_line(reply.to_string().as_bytes(), &what);
            return Err(self.failure(node, text));
        }
        if kind == "topology" {
            self.remark_on_topology_reply(node, reply);
        }
        if kind == "init"
            && let Some(request) = self.plan.setup(&self.options.node_names)
        {
            return self.set_up(node, request);
        }
        self.note_faults();
        Ok(())
    }

    /// Maelstrom holds this reply to a schema too, although it is no part of the history.
    fn remark_on_topology_reply(&mut self, node: usize, reply: &Value) {
        let exchange = Operation {
            client: self.name(Address::SETUP),
            node: self.name(Address::Node(node)),
            request: json!({ "type": "topology" }),
            asked_us: 0,
            ended_us: Some(0),
            reply: Some(reply.clone()),
            is_final: false,
        };
        let remarks = remarks_on_replies(self.options.workload, &[exchange]);
        if !remarks.is_empty() && self.remarked_flaws.insert("topology") {
            self.remarks.extend(remarks);
        }
    }

    pub(super) fn read(&mut self, (source, bytes): Chunk) -> Result<(), Stop> {
        let Source { node: at, start, is_stderr } = source;
        let node = &mut self.nodes[at];
        let is_current = node.starts == start && node.process.is_some();
        if is_stderr {
            node.has_closed_stderr |= is_current && bytes.is_empty();
            node.log.write(&bytes, |line| {
                // Every reading for the recording moves the clock on, and a flood would do so far.
                let is_kept = is_current && self.recorder.keeps_logs(self.clock.elapsed_us());
                let now_us = if is_kept { self.clock.now_us() } else { self.clock.elapsed_us() };
                if is_kept {
                    self.recorder.log(now_us, at, line);
                }
                if self.options.logs_stderr {
                    self.log.say(now_us, &format!("{}: {line}", self.options.node_names[at]));
                }
            });
            return Ok(());
        }
        if !is_current {
            return Ok(());
        }
        node.has_closed_stdout |= bytes.is_empty();
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            let output = &mut self.nodes[at].output;
            let is_too_long = output.partial.len() + piece.len() > LINE_BYTES_MAX + 2;
            if !piece.ends_with(b"\n") && !is_too_long {
                output.partial.extend_from_slice(piece);
                continue;
            }
            output.line_count += 1;
            let read = match std::mem::take(&mut output.partial) {
                start if start.is_empty() => self.read_line(at, piece),
                start => self.read_line(at, &[&start, piece].concat()),
            };
            read?;
        }
        Ok(())
    }

    fn read_line(&mut self, node: usize, line: &[u8]) -> Result<(), Stop> {
        let refuse = |test: &mut Self, what: &str| {
            let text = test.nodes[node].about_line(line, what);
            test.failure(node, text)
        };
        if line.len() > LINE_BYTES_MAX + 2 {
            return Err(refuse(self, &format!("has more than {LINE_BYTES_MAX} bytes")));
        }
        if self.nodes[node].output.is_flood(line, self.clock.now_us()) {
            let what = format!(
                "is part of a flood (unasked, a node may write {BURST_LINES_MAX} lines or kB at \
                 once, and {LINES_PER_SECOND} a second)"
            );
            return Err(refuse(self, &what));
        }
        if line.trim_ascii().is_empty() {
            self.remark_on_line(node, line, "is empty");
            return Ok(());
        }
        let envelope = Envelope::parse(line).map_err(|what| {
            let mut text = self.nodes[node].about_line(line, &what);
            if !line.trim_ascii().starts_with(b"{") {
                text += "\nThe standard output is for messages; write logs to the standard error.";
            }
            self.failure(node, text)
        })?;
        let mut find = |key: &str, name: &str| match self.network.directory.get(name) {
            Some(address) => Ok(*address),
            None => {
                let name = excerpt(name);
                Err(refuse(
                    self,
                    &format!("has “{name}” as {key}, which is not a node, client or service"),
                ))
            }
        };
        let ends =
            [Address::Node(node), find("src", &envelope.src)?, find("dest", &envelope.dest)?];
        if let [_, Address::Service(_), Address::Service(_)] = ends {
            return Err(refuse(self, "is from a service to a service: they would answer for ever"));
        }
        if envelope.has_other_keys {
            self.remark_on_line(node, line, "has other keys than “src”, “dest” and “body”");
        }
        let kind = envelope.kind();
        self.nodes[node].note_reply_to_itself(&envelope, &kind, ends[1].is_client());
        self.send(ends, &kind, envelope.body.get())?;
        if !std::mem::replace(&mut self.nodes[node].output.has_sent, true) {
            self.deliver_held(node)?;
        }
        Ok(())
    }

    /// Notes the first line with a flaw that only Maelstrom minds.
    fn remark_on_line(&mut self, node: usize, line: &[u8], flaw: &'static str) {
        if self.remarked_flaws.insert(flaw) {
            let sentence = self.nodes[node].about_line(line, flaw);
            let sentence = sentence.trim_end_matches([':', ' ']);
            self.remarks.push(format!("{sentence}\nMaelstrom refuses such a line as malformed."));
        }
    }

    /// Looks for a signal, and for nodes that have ended or not answered their setup.
    pub(super) fn watch(&mut self) -> Result<(), Stop> {
        if self.guard.is_some_and(|guard| guard.has_signal()) {
            return Err(Stop::Signal);
        }
        let now_us = self.clock.now_us();
        for (at, node) in self.nodes.iter_mut().enumerate() {
            let Some(process) = &mut node.process else { continue };
            let (status, name) = (process.exit_status(), &node.name);
            if status.is_some() || node.has_closed_stdout {
                let since_us = *node.ending_since_us.get_or_insert(now_us);
                let is_over = status.is_some() && node.has_closed_stdout && node.has_closed_stderr;
                if !is_over && now_us < since_us + LAST_WORDS_US {
                    continue;
                }
                let what = status.map_or("closed its standard output".to_owned(), |status| {
                    format!("ended ({status})")
                });
                let lines = match node.output.line_count {
                    0 => "before its first line of output".to_owned(),
                    count => format!("after line {count} of its output"),
                };
                let mut text = format!("{name} has {what}, {lines}.{}", node.last_words());
                if node.output.line_count == 0
                    && let Some(hint) = line_end_hint(&self.options.program)
                {
                    text += &format!("\n{}: {hint}.", self.options.program.display());
                }
                self.recorder.fault(self.clock.now_us(), Action::Crash { node: at as u32 });
                return Err(self.failure(at, text));
            }
            if let Some(Setup { kind, line, .. }) =
                node.setup.as_ref().filter(|setup| setup.deadline_us <= now_us)
            {
                let (time, hints) = (seconds(self.options.init_timeout_us), node.hints());
                let text = format!("{name} has not answered {kind} within {time}: {line}{hints}");
                return Err(self.failure(at, text));
            }
        }
        Ok(())
    }

    pub(super) fn failure(&mut self, node: usize, text: String) -> Stop {
        Stop::Failed(Finding {
            fault: Fault::Failed,
            text: shortened(&text, TEXT_BYTES_MAX),
            at_us: self.clock.now_us(),
            node: Some(self.nodes[node].name.clone()),
            operation: None,
            contradicts: None,
        })
    }
}
