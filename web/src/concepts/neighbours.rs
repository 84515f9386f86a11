//! The map around a concept: what to know first, its parts, what it leads to, and related concepts.

use super::concept_links::move_focus;
use crate::actions::concepts_page::link;
use crate::base::words;
use crate::glossary;
use faultline_concepts::{ConceptSummary, Relation};
use yew::prelude::*;

/// The map. Each concept in it is a link to its page.
pub(super) fn view_neighbours(concept: &ConceptSummary) -> Html {
    let Some(map) = glossary::map() else { return Html::default() };
    let around = map.neighbours(concept);
    let group = |side: &[(Relation, &ConceptSummary)], relation, class, title| {
        let concepts = side.iter().filter(|(own, _)| *own == relation);
        view_group(class, title, concepts.map(|(_, concept)| *concept).collect())
    };
    let mut before = vec![
        group(&around.before, Relation::Prerequisite, "map-first", "page-map-first"),
        group(&around.before, Relation::Part, "map-parts", "page-map-whole"),
    ];
    let mut after = vec![
        group(&around.after, Relation::Part, "map-parts", "page-map-parts"),
        group(&around.after, Relation::Prerequisite, "map-then", "page-map-then"),
    ];
    let emptier = if around.before.len() < around.after.len() { &mut before } else { &mut after };
    emptier.push(view_group("map-related", "page-map-related", around.related));
    html! {
        <div class="neighbours">
            <nav class="concept-map" onkeydown={move_focus()} aria-label={words::plain("page-map")}>
                <div class="map-before">{ for before }</div>
                <a class="concept current" href={link(&concept.id)} aria-current="page">
                    { &concept.title }
                </a>
                <div class="map-after">{ for after }</div>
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
