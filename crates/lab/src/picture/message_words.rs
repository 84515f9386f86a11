//! What a message says in a picture, and in which colour.

use super::shapes::Colour;
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::scene::{MessageState, SceneMessage};
use crate::catalogue::words::{plain, say, word};
use faultline_kernel::illustration::Tint;
use faultline_kernel::{ExchangeRole, MessageKind, MessageView, Value};

/// Of a message in flight.
pub(super) fn words_and_colour(
    run: &ViewOfRun<'_>,
    message: &SceneMessage,
) -> (Option<String>, Colour) {
    if matches!(message.fate, MessageState::Lost { .. }) {
        return (Some(plain("picture-lost")), Colour::Warning);
    }
    let (flight, fields) = run.play.message(&message.name).unzip();
    let (words, colour) = described(run, message.kind, fields);
    let words = flight.and_then(|flight| run.play.brief(flight.sent_by)).unwrap_or(words);
    match message.fate {
        MessageState::Held => (Some(say("picture-held", &[("words", words.into())])), colour),
        _ => (Some(words), colour),
    }
}

/// Of the message that was sent in this event, whatever has become of it. It is quickest to ask in
/// the order of events.
pub(super) fn of_sending(run: &ViewOfRun<'_>, event: u32) -> Option<(String, Colour)> {
    let kind = run.about.messages.get(usize::from(run.play.run.log().get(event)?.subkind()))?;
    Some(match run.play.brief(event) {
        Some(brief) => (brief, described(run, kind, None).1),
        None => described(run, kind, run.play.sent_message(event)),
    })
}

/// Without its fields a message has the name of its kind.
fn described(
    run: &ViewOfRun<'_>,
    kind: &MessageKind,
    fields: Option<MessageView>,
) -> (String, Colour) {
    let is_known = fields.is_some();
    let mut fields = fields.unwrap_or_default();
    for (_, value) in &mut fields {
        // In a cell a dash stands for nothing; a sentence has words for that.
        if matches!(value, Value::Label(text) if text.as_str() == "–") {
            *value = Value::Nothing;
        }
    }
    let id = [run.about.id, "message", kind.id, "short"];
    let words = is_known.then(|| run.say_if_known(&id, &fields)).flatten();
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
    (words.unwrap_or_else(|| word(&id[..3])), colour)
}
