//! Texts in which words are explained.

use super::find_names::split_at_names;
use super::find_words::{GlossaryEntry, Piece, entries, split};
use crate::actions::concepts_page::link;
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::widgets::shared_widgets::scroll_into_sight;
use faultline_kernel::NodeId;
use yew::prelude::*;

/// See [`super::explain`].
pub(super) fn explain(text: &str, names: &NodeNames) -> Html {
    html! {
        <Explained key={text.to_owned()} text={text.to_owned()} names={names.clone()}
            has_words={!entries().is_empty()} />
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    text: String,
    names: NodeNames,
    /// The text has to be redrawn when the words of the glossary have arrived.
    has_words: bool,
}

/// A text whose words can be clicked. What a word means is shown below the text, so that the reader
/// does not have to leave it.
#[component]
fn Explained(props: &Props) -> Html {
    let open = use_state(|| None::<&'static GlossaryEntry>);
    let shown = use_node_ref();
    use_effect_with(open.is_some(), {
        let shown = shown.clone();
        move |is_open: &bool| scroll_into_sight(shown.cast().filter(|_| *is_open))
    });
    let view = |pieces: &[Piece<'_>], place: usize| match pieces[place] {
        Piece::Plain(text) => match place.checked_sub(1).map(|before| &pieces[before]) {
            Some(Piece::Explained(..)) => html! { &text[closing(text).len()..] },
            _ => html! { text },
        },
        Piece::Explained(text, word) => {
            let after = match pieces.get(place + 1) {
                Some(Piece::Plain(text)) => closing(text),
                _ => "",
            };
            let is_open = *open == Some(word);
            let open = open.clone();
            let onclick = Callback::from(move |_: MouseEvent| open.set((!is_open).then_some(word)));
            html! {
                // A full stop does not begin a line.
                <span class="word-and-stop">
                    <button type="button" class="word" title={word.sentence} {onclick}
                        aria-expanded={is_open.to_string()}>{ text }</button>{ after }
                </span>
            }
        }
    };
    let mut explained = Vec::new();
    let mut part = |(text, node): (&str, Option<NodeId>)| match node {
        Some(node) => {
            html! { <span class="node-name" data-node={node.to_string()}>{ text }</span> }
        }
        None => {
            let pieces = split(text, entries(), &mut explained);
            (0..pieces.len()).map(|place| view(&pieces, place)).collect()
        }
    };
    let mut words =
        |text: &str| split_at_names(text, &props.names).into_iter().map(&mut part).collect();
    let parts = super::marked_text::view(&props.text, &mut words);
    html! {
        <>
            { parts }
            <span class="meaning" role="status" ref={shown}>
                { for open.iter().map(|word| meaning(word)) }
            </span>
        </>
    }
}

/// The punctuation at the beginning, which belongs to the word before.
fn closing(text: &str) -> &str {
    let rest = text.trim_start_matches(|mark| ".,;:)’?!»。，、；：）？！".contains(mark));
    &text[..text.len() - rest.len()]
}

fn meaning(word: &GlossaryEntry) -> Html {
    let title = &word.concept.title;
    html! {
        <span>{ word.sentence }{ " " }<a href={link(&word.concept.id)}>
            { words::say("page-more-about", &[("concept", title.clone().into())]) }
        </a></span>
    }
}
