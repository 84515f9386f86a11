//! What a message says in a picture, and in which colour.

use crate::base::shapes::{Colour, colour_of};
use crate::input::scene::{MessageState, SceneMessage};
use crate::input::shown_run::ShownRun;
use crate::input::source::Carried;
use faultline_kernel::illustration::Tint;
use faultline_kernel::{ExchangeRole, MessageKind, Value};

/// Of a message in flight.
pub(crate) fn words_and_colour(
    run: &ShownRun<'_>,
    message: &SceneMessage,
) -> (Option<String>, Colour) {
    if matches!(message.fate, MessageState::Lost { .. }) {
        return (Some(run.plain("picture-lost")), Colour::Warning);
    }
    let (words, colour) = described(run, message.kind, run.source.carried_by(&message.name));
    match message.fate {
        MessageState::Held => {
            (Some(run.shared("picture-held", &[("words", words.into())])), colour)
        }
        _ => (Some(words), colour),
    }
}

/// The words of a message that was lost a moment ago. A step can also point at it as `lost`.
pub(super) fn name_of_lost(run: &ShownRun<'_>, words: String) -> String {
    let arguments = [("words", words.into()), ("", run.plain("picture-lost").into())];
    run.shared("picture-was-lost", &arguments)
}

/// Of the message that was sent in this event, whatever has become of it. It is quickest to ask in
/// the order of events.
pub(crate) fn of_sending(run: &ShownRun<'_>, event: u32) -> Option<(String, Colour)> {
    let (kind, carried) = run.source.sent_in(event)?;
    Some(described(run, kind, carried))
}

/// Without its fields a message has the name of its kind.
pub(crate) fn described(
    run: &ShownRun<'_>,
    kind: &MessageKind,
    Carried { fields, brief, sent }: Carried,
) -> (String, Colour) {
    let is_known = fields.is_some();
    let mut fields = fields.unwrap_or_default();
    let stamp = fields.iter().find(|(id, _)| run.illustration.stamp_field == Some(*id)).copied();
    fields.extend(stamp.map(|(_, value)| ("stamp", value)));
    let last = last_of_batch(&fields);
    fields.extend(last);
    for (_, value) in &mut fields {
        // In a cell a dash stands for nothing; a sentence has words for that.
        if matches!(value, Value::Label(text) if text.as_str() == "–") {
            *value = Value::Nothing;
        }
    }
    let say = |form| run.say_if_known(&[run.protocol.id, "message", kind.id, form], &fields);
    let own = || {
        let message = (kind.id, sent, fields.first()?.1);
        Some(run.say(&run.illustration.message_details.iter().find(|it| it.0 == message)?.1))
    };
    let wants_details = run.direction.hidden.wants_details(kind.id);
    let detailed = || wants_details.then(|| own().or_else(|| say("short-detailed")))?;
    let short = || last.and_then(|_| say("short-batch")).or_else(|| say("short"));
    let words = is_known.then(|| detailed().or_else(short)).flatten();
    let tint = |(id, value): &(&str, Value)| {
        let mut hues = run.illustration.hue_field.unwrap_or_default().split(' ');
        let number = match value {
            _ if !hues.any(|it| it == *id) => None,
            Value::Number(number) => Some(*number),
            Value::Label(text) => {
                text.as_str().split('=').next_back().and_then(|it| it.parse().ok())
            }
            _ => None,
        };
        number.map_or(Tint::Of(*value), Tint::Hue)
    };
    let colour = match (kind.exchange_role, kind.routine) {
        (_, true) => Colour::Soft,
        (ExchangeRole::Refusal, _) => Colour::Warning,
        (_, false) => fields.iter().map(tint).find_map(colour_of).unwrap_or(Colour::Ink),
    };
    let words = brief.map(|brief| run.verbatim(brief)).or(words);
    (words.unwrap_or_else(|| run.name_of_kind("message", kind.id)), colour)
}

/// A batch repeats its fields. The last value of the first one is an argument of its label
/// `.short-batch`.
#[must_use]
pub fn last_of_batch(fields: &[(&'static str, Value)]) -> Option<(&'static str, Value)> {
    let ((first, _), others) = fields.split_first()?;
    others.iter().rfind(|(id, _)| id == first).map(|(_, value)| ("last", *value))
}
