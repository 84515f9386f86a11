//! The map around a concept: what to know first on its left, its parts on its right, related
//! concepts above and below. Each of them is a link to its page.

use crate::actions::concepts_page::link;
use crate::base::words;
use crate::glossary;
use faultline_concepts::{ConceptSummary, Relation};
use gloo::utils::document;
use std::collections::BTreeMap;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The heights of a concept and of a heading in a column, and the width of the links beside it, in
/// pixels. `maps.css` has the same numbers.
const ROW: usize = 56;
const HEADING: usize = 34;
const LINKS: usize = 60;
/// The width of a related concept, that of one of more than two side by side, and the height of the
/// links to it.
const RELATED: usize = 125;
const RELATED_OF_MANY: usize = 104;
const RELATED_LINKS: usize = 54;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) concept: &'static ConceptSummary,
}

/// The map. When another concept moves into the middle, those that stay move to their new places.
pub(super) struct NeighbourMap {
    nav: NodeRef,
    /// Where the concepts are on the screen, by their links.
    places: BTreeMap<String, [f64; 2]>,
}

impl Component for NeighbourMap {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { nav: NodeRef::default(), places: BTreeMap::new() }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let concept = ctx.props().concept;
        let Some(map) = glossary::map() else { return Html::default() };
        let around = map.neighbours(concept);
        let group = |side: &[(Relation, &'static ConceptSummary)], relation| {
            side.iter().filter(|(kind, _)| *kind == relation).map(|(_, it)| *it).collect()
        };
        let before = [
            (
                "page-map-first",
                Relation::Prerequisite,
                group(&around.before, Relation::Prerequisite),
            ),
            ("page-map-whole", Relation::Part, group(&around.before, Relation::Part)),
        ];
        let after = [
            ("page-map-parts", Relation::Part, group(&around.after, Relation::Part)),
            ("page-map-then", Relation::Prerequisite, group(&around.after, Relation::Prerequisite)),
        ];
        let (above, below) = around.related.split_at(around.related.len().div_ceil(2));
        html! {
            <nav class="concept-map" ref={self.nav.clone()} onkeydown={move_focus()}
                aria-label={words::plain("page-map")}>
                { side(&before, false) }
                <div class="map-middle">
                    { related(above, false) }
                    <a class="concept current" href={link(&concept.id)} aria-current="page">
                        { &concept.title }
                    </a>
                    { related(below, true) }
                </div>
                { side(&after, true) }
            </nav>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let Some(nav) = self.nav.cast::<Element>() else { return };
        let links = elements(&nav, "a");
        let places = links.iter().map(|link| {
            let place = link.get_bounding_client_rect();
            (link.get_attribute("href").unwrap_or_default(), [place.left(), place.top()])
        });
        let places: BTreeMap<_, _> = places.collect();
        for link in &links {
            let id = link.get_attribute("href").unwrap_or_default();
            if let (Some(old), Some(new)) = (self.places.get(&id), places.get(&id)) {
                move_from(link, [old[0] - new[0], old[1] - new[1]]);
            }
        }
        self.places = places;
    }
}

/// Lets an element move to its place from where it was.
fn move_from(element: &HtmlElement, [x, y]: [f64; 2]) {
    if x == 0.0 && y == 0.0 {
        return;
    }
    let shift = ["translate(", &(x as i32).to_string(), "px, ", &(y as i32).to_string(), "px)"];
    // If this fails, the element is at its new place at once.
    let _ = element.style().set_property("--from", &shift.concat());
    let _ = element.class_list().remove_1("moves");
    // Asking for the size makes the browser notice that the animation has ended.
    let _ = element.offset_width();
    let _ = element.class_list().add_1("moves");
}

type Group = (&'static str, Relation, Vec<&'static ConceptSummary>);

/// The concepts on one side, and the links between them and the middle.
fn side(groups: &[Group], after: bool) -> Html {
    let groups = groups.iter().filter(|(.., concepts)| !concepts.is_empty());
    let (mut height, mut rows) = (0, Vec::new());
    for (_, relation, concepts) in groups.clone() {
        height += HEADING;
        for _ in concepts {
            rows.push((*relation, height + ROW / 2));
            height += ROW;
        }
    }
    let middle = height / 2;
    let path = |(relation, row): &(Relation, usize)| {
        let (from, to) = if after { (middle, *row) } else { (*row, middle) };
        let path = curve([0, from], [LINKS, to]);
        html! { <path class={class(*relation)} d={path} /> }
    };
    let list = |(title, relation, concepts): &Group| {
        html! {
            <>
                <h2>{ words::plain(title) }</h2>
                <ul>{ for concepts.iter().map(|concept| view_concept(concept, *relation)) }</ul>
            </>
        }
    };
    let lists = html! { <div class="map-side">{ for groups.map(list) }</div> };
    let links = html! {
        <svg class="map-links" width={LINKS.to_string()} height={height.to_string()}
            aria-hidden="true">{ for rows.iter().map(path) }</svg>
    };
    if after {
        html! { <>{ links }{ lists }</> }
    } else {
        html! { <>{ lists }{ links }</> }
    }
}

/// A curve that leaves and arrives horizontally, with an arrowhead.
pub(super) fn curve([x, y]: [usize; 2], [to_x, to_y]: [usize; 2]) -> String {
    let middle = (x + to_x) / 2;
    let (back, up, down) = (to_x - 7, to_y - 4, to_y + 4);
    let line = format!("M{x} {y}C{middle} {y} {middle} {to_y} {to_x} {to_y}");
    let arrowhead = format!("M{back} {up}L{to_x} {to_y}L{back} {down}");
    line + &arrowhead
}

/// The related concepts above the middle, or `below` it.
fn related(concepts: &[&'static ConceptSummary], below: bool) -> Html {
    let (each, class) = match concepts.len() {
        0..=2 => (RELATED, "related-concepts"),
        _ => (RELATED_OF_MANY, "related-concepts many"),
    };
    let width = concepts.len() * each;
    let path = |place: usize| {
        let x = place * each + each / 2;
        let (from, to) = if below { (width / 2, x) } else { (x, width / 2) };
        let (end, bend) = (RELATED_LINKS, RELATED_LINKS / 2);
        let path = format!("M{from} 0C{from} {bend} {to} {bend} {to} {end}");
        html! { <path class="related" d={path} /> }
    };
    let links = (!concepts.is_empty()).then(|| {
        html! {
            <svg class="map-links" width={width.to_string()} height={RELATED_LINKS.to_string()}
                aria-hidden="true">{ for (0..concepts.len()).map(path) }</svg>
        }
    });
    let list = (!concepts.is_empty()).then(|| {
        html! {
            <ul {class} aria-label={words::plain("page-map-related")}>
                { for concepts.iter().map(|concept| view_concept(concept, Relation::Related)) }
            </ul>
        }
    });
    if below {
        html! { <div>{ links }{ list }</div> }
    } else {
        html! { <div>{ list }{ links }</div> }
    }
}

fn view_concept(concept: &ConceptSummary, relation: Relation) -> Html {
    html! {
        <li key={concept.id.clone()}>
            <a class={classes!("concept", class(relation))} href={link(&concept.id)}
                title={concept.sentence.clone()}>{ &concept.title }</a>
        </li>
    }
}

/// The class of a concept, or of a link, by the relation that it shows.
pub(super) fn class(relation: Relation) -> &'static str {
    match relation {
        Relation::Prerequisite => "prerequisite",
        Relation::Part => "part",
        Relation::Related => "related",
    }
}

/// The arrow keys move the focus to the nearest link in their direction.
pub(super) fn move_focus() -> Callback<KeyboardEvent> {
    Callback::from(|event: KeyboardEvent| {
        let direction = match event.key().as_str() {
            "ArrowRight" => [1.0, 0.0],
            "ArrowLeft" => [-1.0, 0.0],
            "ArrowDown" => [0.0, 1.0],
            "ArrowUp" => [0.0, -1.0],
            _ => return,
        };
        let Some(focused) = document().active_element() else { return };
        let Ok(Some(nav)) = focused.closest("nav") else { return };
        let middle = |element: &Element| {
            let area = element.get_bounding_client_rect();
            [area.left() + area.width() / 2.0, area.top() + area.height() / 2.0]
        };
        let here = middle(&focused);
        let distance = |link: &HtmlElement| {
            let there = middle(link);
            let way = [there[0] - here[0], there[1] - here[1]];
            let ahead = way[0] * direction[0] + way[1] * direction[1];
            let aside = (way[0] * direction[1]).abs() + (way[1] * direction[0]).abs();
            // What lies more to the side than ahead is in another direction.
            (ahead > 4.0 && aside <= 2.0 * ahead).then_some(ahead + 2.0 * aside)
        };
        let reachable = elements(&nav, "a").into_iter().filter_map(|it| Some((distance(&it)?, it)));
        if let Some((_, nearest)) = reachable.min_by(|one, other| one.0.total_cmp(&other.0)) {
            // Without the focus the link can still be clicked.
            let _ = nearest.focus();
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

fn elements(within: &Element, name: &str) -> Vec<HtmlElement> {
    let found = within.get_elements_by_tag_name(name);
    (0..found.length()).filter_map(|place| found.item(place)?.dyn_into().ok()).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_curve_ends_in_an_arrowhead() {
        let path = super::curve([0, 10], [80, 50]);
        assert_eq!(path, "M0 10C40 10 40 50 80 50M73 46L80 50L73 54");
    }
}
