//! What the pictures of single values share: names, values and the card of an acceptor.

use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Tint};
use faultline_kernel::{NodeSpec, ShortText};

/// The name of a member, which may use its `$number` or its `$letter`.
pub(crate) fn name(id: &'static str, member: &NodeSpec) -> Phrase {
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let letter = ShortText::format(format_args!("{letter}"));
    Phrase::new(id).with("number", member.rank + 1).with("letter", letter)
}

/// A value in its colour.
pub(crate) fn value(decree: Option<Decree>) -> Content {
    decree.map_or(Content::Nothing, |it| Content::Words(Phrase::of(it), Tint::Of(it.into())))
}

pub(crate) fn ballot_phrase(ballot: Ballot) -> Phrase {
    Phrase::new("ballot").with("ballot", ballot)
}

/// What an acceptor has on its disk.
pub(crate) fn acceptor_rows(promised: Ballot, accepted: Option<Vote>) -> [Row; 2] {
    let promised = match promised {
        Ballot::NONE => Content::Nothing,
        ballot => Content::plain(ballot_phrase(ballot)),
    };
    let accepted = accepted.map_or(Content::Nothing, |vote| {
        let phrase = Phrase::new("vote").with("ballot", vote.ballot).with("value", vote.value);
        Content::Words(phrase, Tint::Of(vote.value.into()))
    });
    [Row::disk("promised", promised), Row::disk("accepted", accepted)]
}

/// Fills the heading of a card with the value that its node has accepted or knows to be chosen.
pub(crate) fn fill(card: &mut Card, vote: Option<Vote>) {
    if let Some(vote) = vote {
        (card.tint, card.is_filled) = (Some(Tint::Of(vote.value.into())), true);
    }
}
