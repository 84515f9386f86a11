//! Cards say what a message carries and what comes of it, what a node decided, and how long a
//! client waited.

mod predictions;
mod situations;

use crate::support::random_commands::settle;
use faultline_explain::cards::{self, Card, Foresight, Verdict};
use faultline_session::{Command, Session, describe};
use faultline_sim::MessageId;

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("it is possible");
    settle(session);
}

/// The messages in flight, with the routine ones last.
fn in_flight(session: &Session) -> Vec<MessageId> {
    let mut messages = describe::scene(session.timeline()).messages;
    messages.retain(|message| describe::sending_of(session.timeline(), &message.name).is_some());
    messages.sort_by_key(|message| message.kind.routine);
    messages.iter().map(|message| message.name).collect()
}

fn card(session: &Session, message: MessageId) -> Card {
    cards::of_message(session, &message, Foresight::Allowed).expect("it has been sent")
}

fn verdict(session: &Session, message: MessageId) -> Verdict {
    card(session, message).verdict.expect("nothing withholds it")
}
