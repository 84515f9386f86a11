//! Texts in which words lead to the pages of their concepts.

use crate::actions::concepts_page::link;
use crate::glossary::{Piece, entries, split};
use faultline_concepts::ConceptSummary;
use yew::prelude::*;

/// The paragraphs of a text about `own`. Words of other concepts lead to their pages.
pub(super) fn paragraphs(text: &str, own: &'static ConceptSummary) -> Html {
    let mut explained = vec![own.sentence.as_str()];
    let mut paragraph = |text: &str| {
        // Every second part is between two pairs of stars.
        let parts = text.split("**").enumerate().map(|(place, part)| match place % 2 {
            0 => split(part, entries(), &mut explained).into_iter().map(linked).collect(),
            _ => html! { <b>{ part }</b> },
        });
        html! { <p>{ for parts }</p> }
    };
    text.trim().split("\n\n").map(&mut paragraph).collect()
}

fn linked(piece: Piece<'_>) -> Html {
    match piece {
        Piece::Plain(text) => {
            // A variable is between two single stars.
            let part = |(place, part): (usize, &str)| match place % 2 {
                0 => html! { part },
                _ => html! { <i>{ part }</i> },
            };
            text.split('*').enumerate().map(part).collect()
        }
        Piece::Explained(text, word) => html! {
            <a class="word" href={link(&word.concept.id)} title={word.sentence}>{ text }</a>
        },
    }
}
