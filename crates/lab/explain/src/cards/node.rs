//! The card of a node: the fields that the picture leaves out, and its last decision.

use super::effects::Effects;
use super::message::BODY_CHARS_MAX;
use super::texts::say;
use super::verdict::{first_few, of_ending};
use super::{Card, Field, Verdict, fields};
use crate::why::{applied_rules, reasons};
use faultline_kernel::illustration::Row;
use faultline_kernel::{NodeId, Value};
use faultline_scenario::words::{self, word};
use faultline_session::picture::sequence::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_session::run::event_text::message_in_sentence;
use faultline_session::run::inspector;
use faultline_session::{DisplayState, Session, describe, picture};
use faultline_sim::EventKind;

/// How many rows the card of a node has. The inspector has all fields.
const NODE_ROWS_MAX: usize = 5;
/// With more nodes than this, the picture may have no space for what they hold.
const DETAILED_NODES_MAX: usize = 9;

/// The card of a node; `None` if the run has no such node.
#[must_use]
pub fn of_node(session: &Session, display: &DisplayState, node: NodeId) -> Option<Card> {
    let timeline = session.timeline();
    (node.index() < timeline.nodes()).then(|| Card {
        title: inspector::node_title(&timeline.branch_run().play, timeline.moment(), node),
        fields: undrawn_fields(session, display, node),
        verdict: last_decision(session, node),
    })
}

fn undrawn_fields(session: &Session, display: &DisplayState, node: NodeId) -> Vec<Field> {
    let timeline = session.timeline();
    let (play, protocol) = (&timeline.branch_run().play, timeline.protocol());
    let mut view = play.run.view().node_view(node);
    let absent = timeline.absent_nodes();
    view.fields.retain(|field| field.of.is_none_or(|other| !absent.contains(&other)));
    if timeline.nodes() - absent.len() <= DETAILED_NODES_MAX
        && let Some(drawn) = picture::node(
            play,
            &describe::scene(timeline),
            describe::direction(session, display),
            node,
        )
    {
        if let (Some(badge), Some(_)) = (view.badge, &drawn.chip) {
            let shown = view.fields.iter().position(|it| it.value == Value::Number(badge.number));
            if let Some(index) = shown {
                view.fields.remove(index);
            }
        }
        let shows = |row: &Row, id: &str| {
            row.fields.contains(&id)
                || play.names().say(protocol, &row.label) == word(&[protocol, "field", id])
        };
        let rows = || drawn.rows.iter().filter(|row| !row.is_detail);
        view.fields.retain(|field| !rows().any(|row| shows(row, field.id)));
        // The details that the protocol has chosen come before its other fields.
        view.fields.sort_by_key(|field| !drawn.rows.iter().any(|row| shows(row, field.id)));
    }
    // What a node keeps about the others comes first, because a picture rarely has it.
    view.fields.sort_by_key(|field| field.of.is_none());
    let mut rows = fields::rows(play, &mut view.fields.iter().map(|it| (it.id, it.of, it.value)));
    if rows.len() > NODE_ROWS_MAX {
        let nothing = words::plain("word-nothing");
        rows.retain(|row| row.value != nothing);
        rows.truncate(NODE_ROWS_MAX);
    }
    rows
}

/// The later of the node's last note and the last message that made it send something.
fn last_decision(session: &Session, node: NodeId) -> Option<Verdict> {
    let timeline = session.timeline();
    let past = Past::of(&timeline.branch_run().play, timeline.event_count());
    let note = last_note(&past, node);
    if past.play.protocol.guest.is_some() {
        let entry = words::truncate_middle(past.formatter().row(note?)?.text, BODY_CHARS_MAX);
        let ids = ["card-last-event", "card-last-event-step"];
        let (id, moment) = words::about_moment(ids, past.record(note?).time, timeline.time_scale());
        let verdict = Verdict::new(say(id, &[moment]), &[entry]);
        return Some(Verdict { event: note, ..verdict });
    }
    let handler = note.map(|note| past.handler(note)).max(last_reaction(&past, node))?;
    let (record, note) = (past.record(handler), past.main_note(handler));
    let has_reasons = || reasons::of(session, &past.play.run, handler, false).is_some();
    let (reason, rule) = if record.kind() == EventKind::Deliver && (note.is_none() || has_reasons())
    {
        let [message, _] = message_in_sentence(past.about, record.subkind());
        let from = past.play.names().node(NodeId(record.other));
        let received = say("card-received", &[("message", message.into()), ("from", from)]);
        let Verdict { headline, reason, rule, .. } = of_ending(session, &past, handler);
        // A protocol's reasons are in the present tense.
        let then = if has_reasons() { say("card-at-that-moment", &[]) } else { String::new() };
        (vec![received, headline, then, reason], rule)
    } else {
        let effects = Effects::of(&past, handler);
        (told_by_notes(&effects), applied_rules(session, &past, &effects.events, &[], false))
    };
    let headline = say("card-last-decision", &[("seconds", words::seconds(record.time).into())]);
    let verdict = Verdict::new(headline, &reason);
    Some(Verdict { rule, event: Some(note.unwrap_or(handler)), ..verdict })
}

/// The sentences of the notes, after the request or the message, unless they name its sender.
fn told_by_notes(effects: &Effects<'_>) -> Vec<String> {
    let (past, record) = (effects.past, effects.past.record(effects.handler));
    let mut notes =
        effects.of_kind(EventKind::Note).filter_map(|it| past.log.note(past.record(it)));
    let needs_cause = match record.kind() {
        EventKind::Deliver => !notes.any(|note| note.args.contains(&NodeId(record.other).into())),
        kind => kind == EventKind::Request,
    };
    let mut sentences = first_few(effects.sentences(EventKind::Note));
    if needs_cause && let Some(cause) = past.formatter().row(effects.handler) {
        sentences.insert(0, cause.text);
    }
    sentences
}

/// The latest delivery from another node that is not routine, and made this node send something.
fn last_reaction(past: &Past<'_>, node: NodeId) -> Option<u32> {
    let index = past.play.log_index();
    let deliveries = index.deliveries(node, past.end).iter().rev().copied();
    deliveries.take(SEARCHED_EVENTS_MAX).find(|delivery| {
        !past.message_kind(*delivery).routine
            && past.record(*delivery).other != node.0
            && index.first_send_caused_by(*delivery) < past.end
    })
}

/// The latest note of a node. What it notes when it first starts is no decision.
fn last_note(past: &Past<'_>, node: NodeId) -> Option<u32> {
    let index = past.play.log_index();
    let latest = |kind: u8| {
        let notes = index.events(EventKind::Note, kind, past.end).iter().rev().copied();
        notes.take(SEARCHED_EVENTS_MAX).find(|note| past.record(*note).node == node.0)
    };
    let note = (0..=u8::MAX).take(past.about.notes.len()).filter_map(latest).max()?;
    let is_setup = past.play.protocol.guest.is_none() && past.is_first_boot(past.handler(note));
    (!is_setup).then_some(note)
}
