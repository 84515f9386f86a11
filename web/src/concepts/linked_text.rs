//! Texts in which words lead to the pages of their concepts.

use super::passage::Marker;
use crate::actions::concepts_page::link;
use crate::glossary::{Piece, entries, split};
use faultline_concepts::ConceptSummary;
use yew::prelude::*;

/// The paragraphs of a text about `own`. Words of other concepts lead to their pages.
pub(super) fn paragraphs(text: &str, own: &'static ConceptSummary, quoted: Option<&str>) -> Html {
    let mut explained = vec![own.sentence.as_str()];
    let mut paragraph = |text: &str| {
        let mut marker = Marker::new(&text.replace('*', ""), quoted);
        // Every second part is between two pairs of stars.
        let parts = text.split("**").enumerate().map(|(place, part)| match place % 2 {
            0 => split(part, entries(), &mut explained)
                .into_iter()
                .map(|piece| linked(piece, &mut marker))
                .collect(),
            _ => html! { <b>{ marker.draw(part) }</b> },
        });
        html! { <p>{ for parts }</p> }
    };
    text.trim().split("\n\n").map(&mut paragraph).collect()
}

fn linked(piece: Piece<'_>, marker: &mut Marker) -> Html {
    match piece {
        Piece::Plain(text) => {
            // A variable is between two single stars.
            let part = |(place, part): (usize, &str)| match place % 2 {
                0 => marker.draw(part),
                _ => html! { <i>{ marker.draw(part) }</i> },
            };
            text.split('*').enumerate().map(part).collect()
        }
        Piece::Explained(text, word) => html! {
            <a class="word" href={link(&word.concept.id)} title={word.sentence}>
                { marker.draw(text) }
            </a>
        },
    }
}
