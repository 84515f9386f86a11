//! Puts the delivery or the loss of a message into words.
//!
//! The headline is in the future or the past. The reason is in the present, like the event list.

use super::Verdict;
use super::changes::Changes;
use super::effects::Effects;
use super::texts::say;
use super::wording::{grouped, list};
use crate::why::{applied_rules, reasons};
use faultline_kernel::{ExchangeRole, NodeId};
use faultline_scenario::words::{self, TextArgument};
use faultline_session::Session;
use faultline_session::picture::sequence::past::Past;
use faultline_session::run::event_text::message_in_sentence;
use faultline_sim::{Condition, EventKind, LossReason, Reception, World};

/// How many notes, or answers to clients, a card quotes. It counts the others.
const SENTENCES_MAX: usize = 4;

/// The verdict on a delivery or a loss, which is in the session's run or in a copy of it.
pub(super) fn of_ending(session: &Session, past: &Past<'_>, ending: u32) -> Verdict {
    let is_future = ending >= session.timeline().event_count();
    let effects = Effects::of(past, ending);
    let teller = Teller { session, past, effects: &effects, is_future };
    let verdict = if past.is(ending, EventKind::Lost) {
        teller.loss()
    } else if session.timeline().is_recording() {
        let ids = ["card-arrived", "card-arrived-step"];
        let (id, moment) =
            words::about_moment(ids, past.record(ending).time, session.timeline().time_scale());
        Verdict::new(teller.say(id, &[moment]), &[])
    } else {
        teller.delivery()
    };
    let evidence = effects.events.iter().filter_map(|event| past.formatter().row(*event));
    Verdict { event: (!is_future).then_some(ending), evidence: evidence.collect(), ..verdict }
}

/// The first sentences, and the number of the others.
pub(super) fn first_few(mut sentences: Vec<String>) -> Vec<String> {
    if sentences.len() > SENTENCES_MAX {
        let count = sentences.drain(SENTENCES_MAX - 1..).count();
        sentences.push(say("card-more-steps", &[("count", count.into())]));
    }
    sentences
}

struct Teller<'a> {
    session: &'a Session,
    past: &'a Past<'a>,
    effects: &'a Effects<'a>,
    is_future: bool,
}

impl Teller<'_> {
    /// A text that can use the tense, the time and the two nodes of the event.
    fn say(&self, id: &str, more: &[(&str, TextArgument)]) -> String {
        let (record, names) = (self.past.record(self.effects.handler), self.past.play.names());
        let common = [
            ("tense", if self.is_future { "future" } else { "past" }.into()),
            ("seconds", words::seconds(record.time).into()),
            ("node", names.node(NodeId(record.node))),
            ("other", names.node(NodeId(record.other))),
        ];
        say(id, &[more, &common].concat())
    }

    fn loss(&self) -> Verdict {
        let record = self.past.record(self.effects.handler);
        let reason = match record.loss_reason() {
            _ if self.session.timeline().is_prerecorded() => "card-lost-given",
            LossReason::Overflow => "card-lost-overflow",
            LossReason::Random => "card-lost-chance",
            LossReason::LinkCut => "card-lost-cut",
            LossReason::LinkCutInFlight => "card-lost-cut-later",
            LossReason::Down => "card-lost-down",
            LossReason::DroppedByInput => "card-lost-dropped",
        };
        Verdict::new(self.say("card-lost", &[]), &[self.say(reason, &[])])
    }

    fn delivery(&self) -> Verdict {
        let Self { session, past, effects, is_future } = *self;
        let (run, delivery) = (&past.play.run, effects.handler);
        let own = reasons::of(session, run, delivery, is_future);
        let rule_in_words = reasons::rule(session, run, delivery);
        let changes = Changes::of(effects);
        let is_writing = changes.as_ref().is_some_and(|changes| changes.is_writing);
        let is_unchanged = !is_writing && changes.as_ref().is_some_and(Changes::is_empty);
        let lines = own.as_ref().map_or(&[][..], |own| &own.lines);
        let rule = applied_rules(session, past, &effects.events, lines, is_unchanged);
        let (headline, mut reason) = match own {
            Some(own) => (own.headline, vec![own.text]),
            None => self.told_by_effects(changes),
        };
        if is_writing {
            reason.extend(self.wait_for_disk());
        }
        reason.extend(rule_in_words);
        if is_unchanged && reason.is_empty() {
            reason.push(self.say("card-nothing-changes", &[]));
        }
        reason.extend(effects.sentences(EventKind::Broken));
        Verdict { rule, ..Verdict::new(headline, &reason) }
    }

    /// The headline and the reason for a handler that gives no reasons of its own.
    fn told_by_effects(&self, changes: Option<Changes>) -> (String, Vec<String>) {
        let Self { past, effects, .. } = *self;
        let mut reason = first_few(effects.sentences(EventKind::Note));
        let mut sent = self.sent();
        let headline = if past.log.reception(effects.handler, effects.handler + 1)
            == Reception::Waiting
        {
            reason.insert(0, self.say("card-earlier-is-missing", &[]));
            self.say("card-keeps-for-later", &[])
        } else if let Some(headline) = self.decision() {
            headline
        } else if let [_] = sent[..] {
            let messages = sent.remove(0);
            self.reply().unwrap_or_else(|| self.say("card-sends", &[("messages", messages.into())]))
        } else {
            self.say(self.plain_headline(changes.as_ref()), &[])
        };
        if let Some(changes) = changes
            && reason.is_empty()
        {
            reason = changes.sentences;
        }
        if !sent.is_empty() {
            reason.push(self.say("card-also-sends", &[("messages", list(&sent).into())]));
        }
        reason.extend(first_few(effects.sentences(EventKind::Answer)));
        (headline, reason)
    }

    /// The label of the main note, unless what the node sends says more.
    fn decision(&self) -> Option<String> {
        let note = self.past.main_note(self.effects.handler)?;
        if self.past.record(note).mark().is_none() && self.sent().len() == 1 {
            return None;
        }
        Some(self.say("card-decides", &[("does", self.past.short_label(note, false)?.into())]))
    }

    /// The headline of a handler whose only message is a reply to the sender.
    fn reply(&self) -> Option<String> {
        let [send] = self.effects.sends().collect::<Vec<_>>()[..] else { return None };
        let is_reply = self.past.record(send).other == self.past.record(self.effects.handler).other
            && self.past.message_kind(send).exchange_role != ExchangeRole::Request;
        is_reply.then(|| self.say("card-replies", &[("message", self.name_of(send).into())]))
    }

    fn plain_headline(&self, changes: Option<&Changes>) -> &'static str {
        match changes {
            _ if self.effects.sends().next().is_some() => "card-sends-several",
            _ if self.effects.of_kind(EventKind::Answer).next().is_some() => "card-answers-client",
            Some(Changes { is_writing: true, .. }) => "card-handles",
            Some(changes) if changes.is_empty() => "card-ignores",
            Some(Changes { is_same_state: Some(_), .. }) => "card-takes-note",
            _ => "card-sends-nothing",
        }
    }

    /// Each kind of message that the node sends, with its receivers.
    fn sent(&self) -> Vec<String> {
        let receiver = |send| self.past.play.names().of(NodeId(self.past.record(send).other));
        let sends = self.effects.sends().map(|send| (self.name_of(send), receiver(send)));
        let phrase = |(message, all): (String, Vec<String>)| {
            let (count, mut receivers) = (all.len(), Vec::new());
            for name in all {
                if !receivers.contains(&name) {
                    receivers.push(name);
                }
            }
            let id = if count > receivers.len() { "card-messages-to" } else { "card-message-to" };
            let nodes = list(&receivers).into();
            say(id, &[("message", message.into()), ("nodes", nodes), ("count", count.into())])
        };
        grouped(sends).into_iter().map(phrase).collect()
    }

    fn name_of(&self, send: u32) -> String {
        let [name, _] = message_in_sentence(self.past.about, self.past.record(send).subkind());
        self.past.play.brief(send).map_or(name, |brief| ["“", &brief, "”"].concat())
    }

    /// What becomes of the messages and answers of a node whose disk is busy.
    fn wait_for_disk(&self) -> Option<String> {
        let Self { past, effects, .. } = *self;
        let (node, start) = (effects.node, past.log.step_end(effects.handler));
        let outputs = effects.sends().chain(effects.of_kind(EventKind::Answer));
        if let Some(output) = outputs.filter(|event| *event >= start).min() {
            let wait = past.record(output).time.since(past.record(effects.handler).time);
            let span = [("span", words::span(wait).into())];
            return (wait.0 > 0).then(|| self.say("card-waits-for-disk", &span));
        }
        if effects.of_kind(EventKind::Saved).next().is_some() {
            return None;
        }
        let next = past.first(start, &|record| {
            record.node == node.0 && matches!(record.kind(), EventKind::Saved | EventKind::Boot)
        });
        let is_down = |world: &World| world.condition(node) == Condition::Down;
        let has_crashed = match next {
            Some(event) if past.is(event, EventKind::Saved) => return None,
            Some(_) => true,
            None => past.play.run.with_world_at(past.end, u32::MAX, is_down)?,
        };
        Some(self.say(if has_crashed { "card-crashes-first" } else { "card-still-writing" }, &[]))
    }
}
