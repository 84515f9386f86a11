//! The map around a concept: what to know first, what it leads to, and related concepts.

use super::concept_links::move_focus;
use crate::actions::concepts_page::link;
use crate::base::words;
use crate::glossary;
use faultline_concepts::ConceptSummary;
use yew::prelude::*;

/// The map. Each concept in it is a link to its page.
pub(super) fn view_neighbours(concept: &ConceptSummary) -> Html {
    let Some(map) = glossary::map() else { return Html::default() };
    let around = map.neighbours(concept);
    let [before, after] =
        [around.before, around.after].map(|side| side.into_iter().map(|(_, it)| it).collect());
    html! {
        <div class="neighbours">
            <nav class="concept-map" onkeydown={move_focus()} aria-label={words::plain("page-map")}>
                { view_group("map-before", "page-map-first", before) }
                <a class="concept current" href={link(&concept.id)} aria-current="page">
                    { &concept.title }
                </a>
                { view_group("map-after", "page-map-then", after) }
                { view_group("map-related", "page-map-related", around.related) }
            </nav>
        </div>
    }
}

fn view_group(class: &'static str, title: &str, concepts: Vec<&ConceptSummary>) -> Html {
    if concepts.is_empty() {
        return Html::default();
    }
    let item = |concept: &ConceptSummary| {
        html! {
            <li key={concept.id.clone()}>
                <a class="concept" href={link(&concept.id)} title={concept.sentence.clone()}>
                    { &concept.title }
                </a>
            </li>
        }
    };
    html! {
        <div {class}>
            <h2>{ words::plain(title) }</h2>
            <ul>{ for concepts.into_iter().map(item) }</ul>
        </div>
    }
}
