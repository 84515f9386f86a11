//! What the run says about the subject of a card. It needs the pseudocode of all protocols, so it
//! is a chunk of its own, `card_facts`.

use crate::actions::course_place::is_graded;
use crate::actions::user_actions::Selection;
use crate::browser::chunk::chunk;
use faultline_explain::cards::{self, Card, Foresight};
use faultline_explain::playground::{KnobOffer, knobs_at};
use faultline_kernel::NodeId;
use faultline_session::{DisplayState, Session};

/// The functions of the chunk.
pub(crate) struct FactsChunk {
    pub(super) card: fn(&Session, &DisplayState, Selection) -> Option<Card>,
    pub(super) knobs_at: fn(&Session, NodeId) -> Vec<KnobOffer>,
}

static FACTS: FactsChunk = FactsChunk { card, knobs_at };

chunk!(card_facts, crate::stage::facts::FACTS, crate::stage::facts::FactsChunk);

/// The facts about a message, a node or a client at this moment.
pub(crate) fn card(session: &Session, display: &DisplayState, subject: Selection) -> Option<Card> {
    let foresight = if is_graded() { Foresight::Withheld } else { Foresight::Allowed };
    match subject {
        Selection::Node(node) => cards::of_node(session, display, node),
        Selection::Message(id) => cards::of_message(session, &id, foresight),
        Selection::Sent(event) => cards::of_sending(session, event, foresight),
        Selection::Client(client) => cards::of_client(session, client),
        _ => None,
    }
}
