//! Finds the words that follow `at TIME` for an input. Each is read back as exactly that input.

use crate::base::lab::Lab;
use crate::base::limits::DISK_MAX;
use crate::base::wording::time_text;
use crate::reading::cast::Cast;
use crate::reading::messages::{self, Position};
use crate::reading::patterns::{self, as_word};
use crate::reading::words::{self, Word, Words};
use crate::reading::{self, direct, first_line};
use faultline_kernel::{NodeId, Span, SpanRange, Time};
use faultline_sim::{FlightView, Input, MessageId, MessageScope, Override, Party, World};
use serde_json::Value;

/// Words that may be names, and then need quotation marks in these lines.
const AMBIGUOUS_NAMES: &str = "by|for|off|link|step|with|take|takes";

/// Writes actions with the names and the words of one script.
pub struct Speller<'a> {
    cast: Cast<'a>,
}

impl<'a> Speller<'a> {
    /// The speller for a script that begins with this text.
    ///
    /// # Errors
    /// What is wrong with its first lines.
    pub fn of(lab: &'a dyn Lab, text: &str) -> Result<Self, String> {
        Ok(Self { cast: reading::read(lab, text).map_err(|remark| remark.text)?.cast })
    }

    /// The action that gives an input in this world; `None` if scripts have no words for it.
    #[must_use]
    pub fn action(&self, world: &World, input: &Input<Value>) -> Option<String> {
        let about = |verb: &str, node| Some([verb, " ", &self.name(node)?].concat());
        let link = |verb: &str, from, to, both: bool| {
            let way = if both { "from" } else { "to" };
            (from != to).then_some(format!("{verb} {} {way} {}", self.name(from)?, self.name(to)?))
        };
        Some(match *input {
            Input::Crash { node } => about("crash", node)?,
            Input::Restart { node } => about("restart", node)?,
            Input::Pause { node } => about("pause", node)?,
            Input::Resume { node } => about("resume", node)?,
            Input::LoseDisk { node } => about("erase the disk of", node)?,
            Input::Clock { node, rate_ppm } => {
                format!("{} clock runs at {}", self.name(node)?, percent_text(rate_ppm))
            }
            Input::Fire { node, ref timer, about, skips_wait } => {
                let is_usual = skips_wait || world.timeout_input(node, timer, about) == *input;
                self.timeout(node, timer, about, is_usual)?
            }
            Input::Request { node, ref request, client, timeout } => {
                let what =
                    request.as_ref().map(|request| patterns::request_words(&self.cast, request));
                let what = what.unwrap_or_else(|| Some("request".to_owned()))?;
                let mut line = about(&(what + " at"), node)?;
                line.extend(client.map(|client| format!(" by {client}")));
                line.extend(timeout.map(|span| format!(" with timeout {}", span_text(span))));
                line
            }
            Input::Members { last } => format!("resize to {} nodes", last.0 + 1),
            Input::Cut { ref groups } => self.partition(groups)?,
            Input::Heal => "heal".to_owned(),
            Input::CutLink { from, to, both } => link("cut", from, to, both)?,
            Input::HealLink { from, to, both } => link("heal", from, to, both)?,
            Input::Loss { ppm } => format!("loss {}", percent_text(ppm)),
            Input::Duplication { ppm } => format!("duplicates {}", percent_text(ppm)),
            Input::Latency { min_us, max_us } => {
                format!("latency {}", latency_text([min_us, max_us]))
            }
            Input::Disk { min_us, max_us } => {
                disk_line(None, Some(SpanRange { min: Span(min_us), max: Span(max_us) }))?
            }
            Input::Override(Override::Disk(node, time)) => {
                disk_line(Some(&self.name(node)?), time)?
            }
            Input::Override(ref part) => self.part_of_network(part)?,
            Input::Load { every, node } => self.load(every, node)?,
            Input::Bandwidth { scope: None, limit: None } => "bandwidth unlimited".to_owned(),
            Input::Bandwidth { scope: None, limit: Some(limit) } => {
                format!("bandwidth {} kbit/s, queue {}", limit.kbps, limit.queue)
            }
            Input::Drop { message } => format!("drop {}", self.message(world, message)?),
            Input::Duplicate { message } => format!("duplicate {}", self.message(world, message)?),
            Input::Deliver { message } => format!("deliver {}", self.message(world, message)?),
            Input::Delay { message, by_us } => {
                format!("delay {} by {}", self.message(world, message)?, span_text(Span(by_us)))
            }
            Input::Hold { on } => if on { direct::HOLD } else { direct::GO_ON }.to_owned(),
            Input::StepByStep => direct::STEP_BY_STEP.to_owned(),
            Input::Timers { on: true } => direct::RUN_TIMERS.to_owned(),
            Input::CrashSome { .. }
            | Input::Damage { .. }
            | Input::Bandwidth { .. }
            | Input::Timers { .. }
            | Input::Yield { .. }
            | Input::Partner { .. }
            | Input::Ballot { .. } => return None,
        })
    }

    /// The action that gives a late message the time of arrival which it has in this world.
    #[must_use]
    pub fn arrival(&self, world: &World, flight: &FlightView) -> Option<String> {
        let message = self.message(world, flight.name)?;
        Some(format!("{message} {} {}", direct::ARRIVES, time_text(flight.arrives)))
    }

    fn name(&self, node: NodeId) -> Option<String> {
        let name = self.cast.names.get(node.index())?;
        let word = [Word::plain(name.clone())];
        Some(if self.cast.node(name) != Some(node) || name.contains(['"', '“', '”', '=']) {
            node.to_string()
        } else if first_line::is_keyword(&word[0]) || Words(&word).are(AMBIGUOUS_NAMES) {
            format!("\"{name}\"")
        } else {
            as_word(name)
        })
    }

    fn timeout(
        &self,
        node: NodeId,
        timer: &str,
        about: Option<NodeId>,
        is_usual: bool,
    ) -> Option<String> {
        let name = self.name(node)?;
        let line = if !is_usual {
            format!("fire the {timer} timer of {name}")
        } else if about.is_none() && self.cast.usual_timer() == Some(timer) {
            format!("{name} times out")
        } else {
            format!("{name} {timer} times out")
        };
        let Some(peer) = about else { return Some(line) };
        Some(format!("{line} for {}", self.name(peer)?))
    }

    fn load(&self, every: Option<Span>, node: Option<NodeId>) -> Option<String> {
        Some(match (every, node) {
            (Some(every), Some(node)) => {
                format!("load every {} at {}", span_text(every), self.name(node)?)
            }
            (Some(every), None) => format!("load every {}", span_text(every)),
            (None, _) => "load off".to_owned(),
        })
    }

    fn part_of_network(&self, setting: &Override) -> Option<String> {
        let (name, scope, value) = match setting {
            Override::Latency(scope, range) => {
                ("latency", scope, range.map(|it| latency_text([it.min.0, it.max.0])))
            }
            Override::Loss(scope, ppm) => ("loss", scope, ppm.map(percent_text)),
            Override::Duplication(..) | Override::Disk(..) => return None,
        };
        let between = match scope {
            MessageScope::Link { from, to, both: true } => {
                [self.name(*from)?, self.name(*to)?].join(" and ")
            }
            MessageScope::Groups(groups) => self.groups(groups)?,
            MessageScope::Link { .. } | MessageScope::Node(_) => return None,
        };
        let value = value.as_deref().unwrap_or(direct::AS_USUAL);
        Some(format!("{name} {value} between {between}")).filter(|line| words::split(line).is_ok())
    }

    /// If the groups have all nodes, the first is not spelled out. It holds the spare ones.
    fn groups(&self, groups: &[Vec<NodeId>]) -> Option<String> {
        let mut texts = Vec::new();
        for group in groups {
            group.first()?;
            let names = group.iter().map(|node| self.name(*node));
            texts.push(names.collect::<Option<Vec<_>>>()?.join(" "));
        }
        if groups.concat().len() == self.cast.names.len() && groups.first()?.is_sorted() {
            direct::THE_REST.clone_into(&mut texts[0]);
        }
        Some(texts.join(" | "))
    }

    fn partition(&self, groups: &[Vec<Party>]) -> Option<String> {
        let name = |party: &Party| match party {
            Party::Node(node) => self.name(*node),
            Party::Client(client) => {
                Some(client.to_string()).filter(|name| self.cast.node(name).is_none())
            }
        };
        // A line with clients takes no ranges.
        let has_ranges = groups.iter().flatten().all(|party| matches!(party, Party::Node(_)));
        let number = |party: &Party| match party {
            Party::Node(node) if has_ranges && self.name(*node)? == node.to_string() => {
                Some(node.0)
            }
            _ => None,
        };
        let follows =
            |one: &Party, next: &Party| number(one).is_some_and(|it| number(next) == Some(it + 1));
        let row = |row: &[Party]| match row {
            [first, _, _, _, .., last] => Some([name(first)?, name(last)?].join("-")),
            _ => Some(row.iter().map(name).collect::<Option<Vec<_>>>()?.join(" ")),
        };
        let mut sides = Vec::new();
        for group in groups {
            group.first()?;
            sides.push(group.chunk_by(follows).map(row).collect::<Option<Vec<_>>>()?.join(" "));
        }
        let line = match &sides[..] {
            [] => return None,
            [only] => format!("cut off {only}"),
            _ => format!("partition {}", sides.join(" | ")),
        };
        words::split(&line).is_ok().then_some(line)
    }

    /// The words that select this message in flight, and no other.
    fn message(&self, world: &World, id: MessageId) -> Option<String> {
        let own = world.flights().find(|flight| flight.name == id)?;
        let kind = messages::name_of(&self.cast, own.kind);
        let text = format!("{kind} from {} to {}", self.name(id.from)?, self.name(id.to)?);
        let read = messages::read_selection(&self.cast, Words(&words::split(&text).ok()?)).ok()?;
        let (_, kinds) = read.kinds.filter(|(_, kinds)| kinds.contains(&own.kind))?;
        let is_alike = |other: &FlightView| {
            (other.name.from, other.name.to) == (id.from, id.to) && kinds.contains(&other.kind)
        };
        let alike = Vec::from_iter(world.flights().filter(is_alike));
        let position = Position::Nth(alike.iter().filter(|it| it.sent_by < own.sent_by).count());
        Some(if alike.len() == 1 { text } else { format!("the {} {text}", position.word()) })
    }
}

/// The line for the speed of all disks, or of one; `None` if that is too slow for a script.
pub(crate) fn disk_line(name: Option<&str>, time: Option<SpanRange>) -> Option<String> {
    let Some(time) = time else {
        return Some(format!("the disk of {} is {}", name?, direct::AS_USUAL));
    };
    let subject = name.map_or("disks take".to_owned(), |name| format!("the disk of {name} takes"));
    (time.max <= DISK_MAX).then(|| [subject, latency_text([time.min.0, time.max.0])].join(" "))
}

fn span_text(span: Span) -> String {
    time_text(Time(span.0))
}

/// Millionths as a script writes them: `2.5%`.
#[must_use]
pub fn percent_text(ppm: u32) -> String {
    let number = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    [number.trim_end_matches('0').trim_end_matches('.'), "%"].concat()
}

/// The shortest and the longest latency in microseconds, as a script writes them.
#[must_use]
pub fn latency_text(range: [u64; 2]) -> String {
    let [min, max] = range.map(|us| span_text(Span(us)));
    if min == max { min } else { format!("{min} to {max}") }
}
