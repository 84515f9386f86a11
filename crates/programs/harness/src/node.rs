//! What the harness knows of a node, and the reading of the lines that it writes.

use crate::node_log::NodeLog;
use crate::process::Process;
use faultline_foreign::{LINE_BYTES_MAX, Message, excerpt};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::value::RawValue;
use std::borrow::Cow;

/// How many lines a node may write at once. Each full kB counts as a line more.
pub(crate) const BURST_LINES_MAX: u64 = 50_000;
/// How many more it may write with every second.
pub(crate) const LINES_PER_SECOND: u64 = 10_000;
/// How many more it may write for every message that it gets.
const LINES_PER_MESSAGE: u64 = 200;

/// A node, over all its starts.
pub(crate) struct Node {
    pub(crate) name: String,
    /// `None` while it is killed.
    pub(crate) process: Option<Process>,
    /// How often it was started.
    pub(crate) starts: u32,
    /// The request of its setup that it has to answer. Until then it gets none of the workload.
    pub(crate) setup: Option<Setup>,
    pub(crate) is_paused: bool,
    pub(crate) log: NodeLog,
    pub(crate) output: Output,
    /// How many bytes of its messages are on their way.
    pub(crate) bytes_in_flight: usize,
    /// When it was first seen to have ended, or to have closed its output.
    pub(crate) ending_since_us: Option<u64>,
    pub(crate) has_closed_stdout: bool,
    pub(crate) has_closed_stderr: bool,
    /// A sentence about its first reply that could not reach the request.
    pub(crate) stray_reply: Option<String>,
}

/// `init` or `topology`, on its way.
pub(crate) struct Setup {
    pub(crate) kind: String,
    pub(crate) msg_id: u64,
    pub(crate) line: String,
    pub(crate) deadline_us: u64,
}

/// The standard output of a process.
#[derive(Default)]
pub(crate) struct Output {
    /// What it has written of the next line.
    pub(crate) partial: Vec<u8>,
    /// The number of its last line.
    pub(crate) line_count: u64,
    /// Whether one of its lines was a message.
    pub(crate) has_sent: bool,
    /// How many lines it has written beyond what time and messages allow, and when that was.
    excess: (u64, u64),
}

/// A line that is a message. The body stays as it was written, with its order and its numbers.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Envelope<'a> {
    #[serde(borrow)]
    pub(crate) src: Cow<'a, str>,
    #[serde(borrow)]
    pub(crate) dest: Cow<'a, str>,
    #[serde(borrow)]
    pub(crate) body: &'a RawValue,
    /// A node that forwards a message may leave our number in it.
    #[serde(default, rename = "id")]
    _id: IgnoredAny,
    #[serde(skip)]
    pub(crate) has_other_keys: bool,
}

/// The same with any other keys.
#[derive(Deserialize)]
struct LooseEnvelope<'a> {
    #[serde(borrow)]
    src: Cow<'a, str>,
    #[serde(borrow)]
    dest: Cow<'a, str>,
    #[serde(borrow)]
    body: &'a RawValue,
}

impl Node {
    pub(crate) fn new(name: String, log: NodeLog) -> Self {
        Self {
            name,
            process: None,
            starts: 0,
            setup: None,
            is_paused: false,
            log,
            output: Output::default(),
            bytes_in_flight: 0,
            ending_since_us: None,
            has_closed_stdout: false,
            has_closed_stderr: false,
            stray_reply: None,
        }
    }

    /// Ends its process, and forgets all that belongs to that.
    pub(crate) fn kill(&mut self) {
        (self.process, self.setup, self.ending_since_us) = (None, None, None);
        (self.is_paused, self.has_closed_stdout, self.has_closed_stderr) = (false, false, false);
        self.output = Output::default();
    }

    /// A sentence about its last line; `what` follows "Line 3 of n0's output".
    pub(crate) fn about_line(&self, line: &[u8], what: &str) -> String {
        let line = excerpt(&String::from_utf8_lossy(line.trim_ascii_end()));
        format!("Line {} of {}'s output {what}: {line}", self.output.line_count, self.name)
    }

    /// Remembers that it has sent itself what was meant for a client.
    pub(crate) fn note_reply_to_itself(
        &mut self,
        it: &Envelope<'_>,
        kind: &str,
        is_from_client: bool,
    ) {
        if self.stray_reply.is_some() || it.dest != self.name {
            return;
        }
        if is_from_client && (kind.ends_with("_ok") || kind == "error") {
            let (kind, src) = (excerpt(kind), &it.src);
            self.stray_reply =
                Some(format!("It sent {kind} from {src} to itself: swap src and dest."));
        } else if matches!(kind, "init_ok" | "topology_ok") {
            let advice = "the dest of a reply is the src of its request";
            self.stray_reply = Some(format!("It sent {kind} to itself: {advice}."));
        }
    }

    /// What may explain why it does not answer: sentences, each after a line break.
    pub(crate) fn hints(&self) -> String {
        let partial = excerpt(&String::from_utf8_lossy(&self.output.partial));
        let hint = match (&self.stray_reply, self.output.line_count) {
            _ if !partial.is_empty() => format!("It has not ended this line: {partial}"),
            (Some(stray), _) => stray.clone(),
            (None, 0) => {
                "It has written nothing. Does it flush its output after a line?".to_owned()
            }
            (None, _) => return self.last_words(),
        };
        format!("\n{hint}{}", self.last_words())
    }

    /// The end of its log, after a line break.
    pub(crate) fn last_words(&self) -> String {
        match self.log.last_lines().join("\n  ") {
            lines if lines.is_empty() => lines,
            lines => format!("\nIts standard error ends with:\n  {lines}"),
        }
    }
}

impl Output {
    /// Counts a line, and says whether it is one too many.
    pub(crate) fn is_flood(&mut self, line: &[u8], now_us: u64) -> bool {
        const US_PER_LINE: u64 = 1_000_000 / LINES_PER_SECOND;
        let (excess, then_us) = self.excess;
        let allowed = now_us / US_PER_LINE - then_us / US_PER_LINE;
        self.excess = (excess.saturating_sub(allowed) + 1 + line.len() as u64 / 1_000, now_us);
        self.excess.0 > BURST_LINES_MAX
    }

    /// It has been sent a message, which may have many consequences.
    pub(crate) fn allow_answers(&mut self) {
        self.excess.0 = self.excess.0.saturating_sub(LINES_PER_MESSAGE);
    }
}

impl<'a> Envelope<'a> {
    /// The error is the end of a sentence about the line.
    pub(crate) fn parse(line: &'a [u8]) -> Result<Self, String> {
        let line = str::from_utf8(line).map_err(|_| "is not UTF-8".to_owned())?;
        // Some runtimes begin their output with a byte order mark.
        let line = line.trim_start_matches('\u{feff}').trim_ascii();
        let is_sound = |it: &Self| {
            line.len() <= LINE_BYTES_MAX && line.starts_with('{') && it.body.get().starts_with('{')
        };
        let loose = |_| {
            let LooseEnvelope { src, dest, body } = serde_json::from_str(line)?;
            serde_json::Result::Ok(Self { src, dest, body, _id: IgnoredAny, has_other_keys: true })
        };
        let envelope = serde_json::from_str(line).or_else(loose).ok().filter(is_sound);
        envelope.ok_or_else(|| Message::parse(line).err().unwrap_or("has a key twice".to_owned()))
    }

    /// The `type` of its body; empty if it has none.
    pub(crate) fn kind(&self) -> Cow<'a, str> {
        #[derive(Deserialize)]
        struct Head<'a> {
            #[serde(borrow, rename = "type")]
            kind: Cow<'a, str>,
        }
        serde_json::from_str(self.body.get()).map(|head: Head<'a>| head.kind).unwrap_or_default()
    }
}
