//! What a protocol says on the card of a message. The texts are in its `reasons.ftl`.

use super::algorithm::{AlgorithmLine, algorithm_lines};
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_kernel::{Knob, NodeId, NodeView, Value};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::words::{TextArgument, say_if_known, say_parts, word};
use faultline_session::Session;
use faultline_session::picture::sequence::pseudocode;
use faultline_session::picture::sequence::texts::say;
use faultline_sim::{EventKind, FlightView, Narrator, Run, WatchedDelivery, World};

/// A field with more values, such as one for each key, ends in an ellipsis.
const VALUES_MAX: usize = 6;

type Arguments = Vec<(&'static str, TextArgument)>;

/// What the receiver of a message does, and which values it compares.
pub(crate) struct Reasons {
    pub(crate) headline: String,
    pub(crate) text: String,
    /// The ids of the lines of pseudocode that apply.
    pub(crate) lines: Vec<&'static str>,
}

/// The reasons for a delivery in the session's run or in a copy of it, if the protocol gives any.
pub(crate) fn of(session: &Session, run: &Run, delivery: u32, is_future: bool) -> Option<Reasons> {
    let (about, log) = (run.head().about(), run.log());
    let reasons = narrator(session)?.reasons(&WatchedDelivery::of(run, delivery)?)?;
    let ends = ends(session, run, delivery)?;
    let text = |group, id, own: Arguments| {
        say_parts(&[about.id, group, id], &[own, ends.clone()].concat())
    };
    let because = |it: &Phrase| Some(text("because", it.id?, arguments(session, it)));
    let mut sentences: Vec<String> = reasons.sentences.iter().filter_map(because).collect();
    let step = log.iter_from(delivery + 1).take_while(|record| !record.begins_step());
    let notes = step.filter(|it| it.kind() == EventKind::Note && it.caused_by() == Some(delivery));
    let mut told = reasons.covered_notes.to_vec();
    for note in notes.filter_map(|record| log.note(record)) {
        if !told.contains(&note.kind) {
            told.push(note.kind);
            let kind = &about.notes[usize::from(note.kind)];
            let values = note.args.iter().map(|value| argument(session, *value));
            sentences.push(text("note", kind.id, kind.args.iter().copied().zip(values).collect()));
        }
    }
    sentences.extend(other_wordings(session, &reasons.lines));
    let act = [reasons.act, if is_future { "" } else { "-past" }].concat();
    let headline = say_parts(&[about.id, "will", &act], &ends);
    Some(Reasons { headline, text: sentences.join(" "), lines: reasons.lines })
}

/// The receiver's rule for this kind of message, with the values of its own that the rule reads.
pub(crate) fn rule(session: &Session, run: &Run, delivery: u32) -> Option<String> {
    let (about, record) = (run.head().about(), run.log().get(delivery)?);
    let kind = about.messages.get(usize::from(record.subkind()))?.id;
    let receiver = pseudocode::of(about.id)?.receiver(kind)?;
    let (knobs, config) = (
        session.timeline().branch_run().play.protocol.knobs,
        &session.timeline().opened_scenario().config,
    );
    let value = |knob: &Knob| config.get(knob.id).copied().unwrap_or(knob.default);
    let mut arguments = ends(session, run, delivery)?;
    arguments.extend(knobs.iter().map(|knob| (knob.id, value(knob).into())));
    let mut sentences = vec![say_if_known(&[about.id, "on", receiver.of.first()?], &arguments)?];
    for knob in knobs.iter().filter(|knob| knob.breaks.is_some() && value(knob) > 0) {
        sentences.push(changed_rule(word(&[about.id, "knob", knob.id])));
    }
    let ([before, after], sender) =
        (WatchedDelivery::of(run, delivery)?.receiver(), NodeId(record.other));
    let read = |id: &String| field(session, &before, id, sender);
    let fields: Vec<String> = receiver.reads.iter().filter_map(read).collect();
    if !fields.is_empty() {
        sentences.push(say("why-state-before", &[("fields", fields.join("; ").into())]));
    }
    // The count may be that of another slot or phase, unless just the sender was added to it.
    let earlier = before.vote_count.map(|count| count.yes).unwrap_or_default();
    if let Some(count) = after.vote_count.filter(|_| receiver.counts)
        && count.yes.len() == earlier.len() + 1
        && count.yes.iter().all(|node| *node == sender || earlier.contains(node))
    {
        arguments.extend([("count", count.yes.len().into()), ("needed", count.enough.into())]);
        sentences.insert(0, say("why-counted", &arguments));
    }
    Some(sentences.join(" "))
}

/// The labels and values of all that a message carries, if its fields leave something out.
pub(crate) fn rows(
    session: &Session,
    world: &World,
    flight: &FlightView,
) -> Option<Vec<(String, String)>> {
    let protocol = world.about().id;
    let row = |phrase: &Phrase| {
        let (id, arguments) = (phrase.id?, arguments(session, phrase));
        let label = say_if_known(&[protocol, "carries", id], &arguments);
        let value = say_if_known(&[protocol, "carries", id, "value"], &arguments)
            .or_else(|| Some(arguments.first()?.1.shown().to_owned()))?;
        Some((label.unwrap_or_else(|| word(&[protocol, "field", id])), value))
    };
    narrator(session)?.message_rows(world, flight)?.iter().map(row).collect()
}

fn narrator(session: &Session) -> Option<Narrator> {
    protocol_catalogue::entry(session.timeline().protocol())?.bundle()?.narrator
}

fn argument(session: &Session, value: Value) -> TextArgument {
    session.timeline().branch_run().play.names().argument(session.timeline().protocol(), value)
}

fn arguments(session: &Session, phrase: &Phrase) -> Arguments {
    let shown = |(name, given): &(&'static str, Argument)| match given {
        Argument::Value(value) => Some((*name, argument(session, *value))),
        _ => None,
    };
    phrase.args.iter().filter_map(shown).collect()
}

/// The receiver and the sender.
fn ends(session: &Session, run: &Run, delivery: u32) -> Option<Arguments> {
    let record = run.log().get(delivery)?;
    let ends = [("node", record.node_id()?), ("from", NodeId(record.other))];
    Some(ends.map(|(name, node)| (name, argument(session, node.into()))).into())
}

/// The role, or a field with its values. An id that ends in `[from]` means that for the sender.
fn field(session: &Session, view: &NodeView, id: &str, sender: NodeId) -> Option<String> {
    let about = session.timeline().branch_run().play.protocol.about;
    if id == "role" {
        return Some(word(&[about.id, "role", about.roles.get(usize::from(view.role))?.id]));
    }
    let (id, is_of_sender) = id.strip_suffix("[from]").map_or((id, false), |id| (id, true));
    let fields =
        view.fields.iter().filter(|it| it.id == id && (!is_of_sender || it.of == Some(sender)));
    let shown = |value| argument(session, value).shown().to_owned();
    let mut values: Vec<String> = fields
        .map(|field| match field.of {
            Some(node) => format!("{} ({})", shown(field.value), shown(node.into())),
            None => shown(field.value),
        })
        .take(VALUES_MAX + 1)
        .collect();
    if let Some(surplus) = values.get_mut(VALUES_MAX) {
        "…".clone_into(surplus);
    }
    let label = word(&[about.id, "field", id]);
    (!values.is_empty()).then(|| format!("{label} = {}", values.join(", ")))
}

/// A sentence for each line that is changed in this run, in the rules to which these lines belong.
fn other_wordings(session: &Session, applied: &[&str]) -> Vec<String> {
    let lines = algorithm_lines(session.timeline().opened_scenario());
    let rules = lines.chunk_by(|_, next| next.depth > 0);
    let rules = rules.filter(|rule| rule.iter().any(|line| applied.contains(&line.id)));
    // A wording with several knobs only sets sizes, which the sentences name anyway.
    let wordings =
        rules.flatten().filter_map(AlgorithmLine::chosen).filter(|it| it.knobs.len() == 1);
    wordings
        .map(|it| changed_rule(it.text.trim_end_matches([':', '：']).replace("**", "")))
        .collect()
}

fn changed_rule(rule: String) -> String {
    say("why-changed-rule", &[("rule", rule.into())])
}
