//! What SWIM's messages are seen to carry, and which pings and acks are more than routine.

use super::Moment;
use super::graph::member_chip;
use crate::shared::presentation::chips::{few, news, values};
use crate::swim::{Body, State};
use faultline_kernel::illustration::{Card, Illustration, Token, TokenReader};
use faultline_kernel::{MessageView, Value};

/// A ping matters if no ack will come or a helper sends it, and an ack if it ends a doubt.
pub(super) fn add(moment: &Moment<'_>, picture: &mut Illustration) {
    picture.tokens = Some(TokenReader(token));
    picture.news = news(moment, |from, to, message| match message.body {
        Body::Ping { origin, .. } => origin.is_some() || moment.memory(to).is_none(),
        Body::Ack { target, origin, .. } => {
            let probe = moment.memory(to).and_then(|node| node.probe.as_ref());
            origin.is_some() || target != from || probe.is_some_and(|probe| probe.asked.is_some())
        }
        Body::PingReq { .. }
        | Body::Nack { .. }
        | Body::Join
        | Body::MemberList
        | Body::StatusNotice => false,
    });
}

/// The updates that ride on a ping or an ack.
fn token(kind: &str, fields: &MessageView, _: &Card) -> Option<Token> {
    let chip = |(about, word): (Value, Value)| {
        let states =
            [("alive", State::Alive), ("suspect", State::Suspect), ("dead", State::Faulty)];
        let state = states.into_iter().find(|(id, _)| word == Value::Word(id));
        let state = state.map_or(State::Left, |(_, state)| state);
        if let Value::Node(about) = about { Some(member_chip(about, state)) } else { None }
    };
    let updates = values(fields, "rumour-about").zip(values(fields, "rumour")).filter_map(chip);
    match kind {
        "ping-news" => Some(Token::carrying(few(updates.collect()))),
        "ack-news" => Some(Token::carrying(few(updates.collect())).with_tick()),
        "ack" => Some(Token::yes()),
        _ => None,
    }
}
