//! What was done to a run, as the journal tells it.

use super::centre_actions::{self, CentreAction};
use super::circumstances::RunAt;
use super::journal::JournalIcon;
use super::side_changes::{self, RECONNECTED};
use super::wording::{list_text, message};
use faultline_kernel::illustration::Phrase;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::words::{self, word};
use faultline_session::run::event_text::EventFormatter;
use faultline_session::run::input_sentences::{damage_text, percent};
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_session::session::network_gestures::kept_cuts;
use faultline_sim::{EventKind, Input, Party, Record, RequestFate};

/// The message for an action that adds or removes nodes.
const RESIZED: &str = "resized";

/// An input, or a request that is not part of a steady load.
#[derive(Clone, Debug)]
pub(super) struct Action {
    pub(super) event: u32,
    pub(super) time: Time,
    pub(super) icon: JournalIcon,
    /// The message `you-ID`, if the reader did it. Without one it is told as in the event list.
    phrase: Option<Phrase>,
    /// The id of its kind of request, with which the id of the message ends.
    request: Option<&'static str>,
}

impl Action {
    /// Whether one line tells it together with the action before it.
    pub(super) fn continues(&self, before: &Self) -> bool {
        self.id() == before.id() && matches!(self.id(), Some("delivered" | "dropped" | "set-loss"))
    }

    /// Its line as the last of so many actions, if it has words of its own.
    pub(super) fn text(&self, run: RunAt<'_>, count: u32) -> Option<String> {
        let id: Vec<&str> = ["you", self.id()?].into_iter().chain(self.request).collect();
        message(run.play, &id.join("-"), &self.phrase.clone()?.with("count", count))
    }

    /// The same in the third person, if the event list does not say it as well.
    pub(super) fn caption(&self, run: RunAt<'_>, count: u32) -> Option<String> {
        let id = match self.id().filter(|_| self.request.is_none())? {
            "delivered" | "dropped" if count == 1 => return None,
            "see-cut" | "cut-off" => "you-see-cut".to_owned(),
            "see-parts" => "you-see-parts".to_owned(),
            id => ["told", id].join("-"),
        };
        message(run.play, &id, &self.phrase.clone()?.with("count", count))
    }

    /// Whether it adds or removes nodes.
    pub(super) fn is_resize(&self) -> bool {
        self.id() == Some(RESIZED)
    }

    fn sets_sides(&self) -> bool {
        self.icon == JournalIcon::Cut || self.id() == Some(RECONNECTED)
    }

    fn id(&self) -> Option<&'static str> {
        self.phrase.as_ref()?.id
    }
}

impl RunAt<'_> {
    /// The latest `count` actions, the oldest first.
    pub(super) fn actions(self, count: usize) -> Vec<Action> {
        let (readers, kept) = (self.readers_requests(), kept_cuts(self.play.run.inputs()));
        let on_centres = centre_actions::of(self.play);
        let action = |event: &u32| {
            let record = self.play.run.log().get(*event)?;
            let is_part = |it: &&CentreAction| it.inputs.contains(&(record.other as usize));
            if record.kind() == EventKind::Input
                && let Some(whole) = on_centres.iter().find(is_part)
            {
                return self.centre_action(*event, record, whole);
            }
            match record.kind() {
                EventKind::Input if *kept.get(record.other as usize)? => None,
                EventKind::Input => self
                    .change_of_sides(*event, record, &kept)
                    .or_else(|| self.input_action(*event, record)),
                EventKind::Request => self.request_action(*event, record, &readers),
                _ => None,
            }
        };
        let index = self.play.log_index();
        let latest = index.actions(self.moment.events).iter().rev();
        let latest: Vec<Action> = latest.take(count).filter_map(action).collect();
        without_parts_of_resizes(latest.into_iter().rev())
    }

    /// An action on data centres is told at the last of its inputs.
    fn centre_action(self, event: u32, record: &Record, whole: &CentreAction) -> Option<Action> {
        let (index, own) = (record.other as usize, self.input_action(event, record)?);
        if self.play.run.inputs()[index].after.is_none() {
            return Some(own);
        }
        let (icon, phrase) = (whole.icon, Some(whole.phrase.clone()));
        (index + 1 == whole.inputs.end).then_some(Action { icon, phrase, ..own })
    }

    fn request_action(
        self,
        event: u32,
        record: &Record,
        readers: &[(Time, NodeId)],
    ) -> Option<Action> {
        let (about, note) = (self.play.protocol.about, self.play.run.log().note(record)?);
        let (kind, node) = (&about.requests[usize::from(note.kind)], record.node_id()?);
        let has_own_words =
            readers.contains(&(record.time, node)) && record.request_fate() == RequestFate::Arrived;
        let id = words::id(&[about.id, "you", RESIZED, kind.id]).map_or("asked", |_| RESIZED);
        let phrase = self.request_phrase(id, record).filter(|_| has_own_words);
        let (icon, request) = (JournalIcon::Request, Some(kind.id));
        Some(Action { event, time: record.time, icon, phrase, request })
    }

    /// A phrase with the `$node` and the arguments of a request.
    fn request_phrase(self, id: &'static str, record: &Record) -> Option<Phrase> {
        let note = self.play.run.log().note(record)?;
        let names = self.play.protocol.about.requests[usize::from(note.kind)].args.iter();
        let phrase = Phrase::new(id).with("node", record.node_id()?);
        Some(names.zip(&note.args[1..]).fold(phrase, |it, (name, value)| it.with(name, *value)))
    }

    /// A request or an answer without the id of its client, which the picture does not show.
    pub(super) fn without_client_id(self, event: u32) -> Option<String> {
        let (play, about) = (self.play, self.play.protocol.about);
        let record = play.run.log().get(event)?;
        let node = Phrase::default().with("node", record.node_id()?);
        if record.kind() == EventKind::Answer {
            let answer = EventFormatter { about, play }.answer(event, record);
            let name = play.names().argument(about.id, record.node_id()?.into());
            let id =
                if answer.contains(name.shown()) { "journal-result" } else { "journal-answer" };
            let own = ["journal-answer", about.answers[usize::from(record.subkind())].id].join("-");
            let phrase = node.with_phrase("answer", Phrase::text(answer));
            return message(play, &own, &phrase).or_else(|| message(play, id, &phrase));
        } else if record.kind() != EventKind::Request {
            return None;
        }
        let kind = about.requests[usize::from(play.run.log().note(record)?.kind)].id;
        let client = Phrase::text(message(play, "journal-client", &Phrase::default())?);
        let phrase = self.request_phrase(kind, record)?.with_phrase("client", client);
        let worded = |start| message(play, &[start, kind].join("-"), &phrase);
        let text = worded("journal-request").or_else(|| worded("request"))?;
        let failure = match record.request_fate() {
            RequestFate::NodeDown => "journal-node-is-down",
            RequestFate::Unreachable => "journal-node-is-cut-off",
            _ => return Some(text),
        };
        message(play, failure, &node.with_phrase("request", Phrase::text(text)))
    }

    /// An input that changes a partition, or ends it and leaves the `kept` links cut.
    fn change_of_sides(self, event: u32, record: &Record, kept: &[bool]) -> Option<Action> {
        let index = record.other as usize;
        let (is_repair, phrase) = if kept.get(index + 1) == Some(&true) {
            (true, Phrase::new("healed-partition"))
        } else {
            let phrase = side_changes::describe(self.play, index)?;
            (phrase.id == Some(RECONNECTED), phrase)
        };
        let icon = if is_repair { JournalIcon::Repair } else { JournalIcon::Cut };
        Some(Action { event, time: record.time, icon, phrase: Some(phrase), request: None })
    }

    fn input_action(self, event: u32, record: &Record) -> Option<Action> {
        use JournalIcon::{Crash, Cut, Hand, Repair};
        let scheduled = self.play.run.inputs().get(record.other as usize)?;
        let at = |id, node: NodeId| Some(Phrase::new(id).with("node", node));
        let input = &scheduled.input;
        let (icon, phrase) = match *input {
            // A scenario uses these to arrange what could have happened anyway.
            Input::Fire { .. } | Input::Deliver { .. } if scheduled.after.is_none() => {
                return None;
            }
            // A script orders the messages of one instant by delays of a few microseconds.
            Input::Delay { by_us, .. } if Span(by_us) < Span::millis(1) => {
                return None;
            }
            Input::Crash { node } => (Crash, at("crashed", node)),
            Input::Pause { node } => (Crash, at("paused", node)),
            Input::LoseDisk { node } => (Crash, at("erased-disk", node)),
            Input::Damage { node, ref damage } => {
                let change = damage_text(self.play.protocol.about, self.play.names(), damage);
                (Crash, at("damaged", node).map(|p| p.with_phrase("change", Phrase::text(change))))
            }
            Input::Restart { node } => (Repair, at("restarted", node)),
            Input::Resume { node } => (Repair, at("resumed", node)),
            Input::Cut { ref groups } => (Cut, cut(self.play, groups)),
            Input::CutLink { from, to, both } => (
                Cut,
                at(if both { "cut-links" } else { "cut-link" }, from)
                    .map(|it| it.with("other", to)),
            ),
            Input::Yield { .. } => return None,
            Input::Heal => (Repair, Some(Phrase::new("healed"))),
            Input::HealLink { .. } => (Repair, None),
            Input::StepByStep => (Hand, Some(Phrase::new("stopped-time"))),
            Input::Timers { .. } | Input::Partner { .. } | Input::Ballot { .. } => (Hand, None),
            Input::Hold { on } => (Hand, (!on).then(|| Phrase::new("let-run"))),
            Input::Deliver { message } => (Hand, at("delivered", message.to)),
            Input::Drop { message } => (Hand, at("dropped", message.to)),
            Input::Fire { node, ref timer, .. } => {
                let timer = Phrase::text(word(&[self.play.protocol.about.id, "timer", timer]));
                (Hand, at("fired", node).map(|phrase| phrase.with_phrase("timer", timer)))
            }
            Input::Members { last } => (Hand, Some(Phrase::new(RESIZED).with("sites", last.0 + 1))),
            Input::Loss { ppm } => {
                let percent = Phrase::text(percent(ppm));
                (Hand, Some(Phrase::new("set-loss").with_phrase("percent", percent)))
            }
            Input::Bandwidth { scope: None, limit: Some(limit) } => {
                let phrase = Phrase::new("set-bandwidth").with("kbps", limit.kbps);
                (Hand, Some(phrase.with("queue", limit.queue)))
            }
            Input::CrashSome { .. }
            | Input::Clock { .. }
            | Input::Request { .. }
            | Input::Duplication { .. }
            | Input::Latency { .. }
            | Input::Disk { .. }
            | Input::Override(_)
            | Input::Load { .. }
            | Input::Bandwidth { .. }
            | Input::Duplicate { .. }
            | Input::Delay { .. } => (Hand, None),
        };
        let phrase = if scheduled.after.is_some() { phrase } else { as_planned(input, phrase) };
        Some(Action { event, time: record.time, icon, phrase, request: None })
    }
}

/// Of the inputs that a scenario plans, only a partition has words of its own.
fn as_planned<R>(input: &Input<R>, phrase: Option<Phrase>) -> Option<Phrase> {
    let (Input::Cut { groups }, mut phrase) = (input, phrase?) else { return None };
    if groups.len() <= 2 {
        phrase.id = Some("see-cut");
    }
    Some(phrase)
}

/// A partition of nodes. Of two sides, the smaller one comes first.
fn cut(play: &ScenarioRun, groups: &[Vec<Party>]) -> Option<Phrase> {
    let list = |group: &[Party]| {
        let nodes = group.iter().map(|party| match party {
            Party::Node(node) => Some(*node),
            Party::Client(_) => None,
        });
        let mut nodes = nodes.collect::<Option<Vec<_>>>()?;
        // A drawn partition may store its nodes out of order.
        nodes.sort_unstable();
        Some(Phrase::list(nodes.into_iter().map(Phrase::of)))
    };
    let (phrase, nodes) = match groups {
        [only] => (Phrase::new("cut-off"), only),
        [one, other] => {
            let (nodes, others) = if other.len() < one.len() { (other, one) } else { (one, other) };
            (Phrase::new("separated").with_phrase("others", list(others)?), nodes)
        }
        _ => {
            let sides = groups.iter().map(|group| Some(list_text(play, list(group)?)));
            let sides = Phrase::text(sides.collect::<Option<Vec<_>>>()?.join("; "));
            let phrase = Phrase::new("see-parts").with("count", groups.len() as u64);
            return Some(phrase.with_phrase("sides", sides));
        }
    };
    Some(phrase.with_phrase("nodes", list(nodes)?))
}

/// A change of size is one action for the reader. It starts its newcomers and puts them on a side
/// of the partition before its request, and switches the removed nodes off after it.
fn without_parts_of_resizes(actions: impl Iterator<Item = Action>) -> Vec<Action> {
    let mut kept: Vec<Action> = Vec::new();
    for action in actions {
        let is_beside = |other: &Action, id| other.time == action.time && other.id() == Some(id);
        if action.is_resize() {
            let unhealed = kept.iter().rev().take_while(|other| other.id() != Some("healed"));
            if unhealed.filter(|other| other.sets_sides()).count() > 1 {
                kept.pop_if(|last| last.time == action.time && last.sets_sides());
            }
            while kept.pop_if(|last| is_beside(last, "restarted")).is_some() {}
        }
        let follows_resize = kept.last().is_some_and(|last| is_beside(last, RESIZED));
        if !(follows_resize && action.id() == Some("crashed")) {
            kept.push(action);
        }
    }
    kept
}
