//! The map of all concepts: a band for each family, in which concepts stand to the right of what
//! they need.
//!
//! No library lays it out: columns by what to know first keep their places when a concept is added.

use super::fetch;
use super::neighbours::{class, curve, move_focus};
use crate::actions::concepts_page::link;
use crate::base::sort::sorted_by_key;
use crate::base::words;
use crate::glossary;
use faultline_concepts::{ConceptSummary, Family, Map, Relation};
use yew::prelude::*;

/// The size of a cell, in the units of the drawing. The width is stretched to that of the window.
const CELL: [usize; 2] = [128, 50];
/// The space beside a concept within its cell.
const MARGIN: usize = 5;
/// The height of a band's title.
const TITLE: usize = 26;
/// `maps.css` has a class for each column, and for as many rows.
const COLUMNS: usize = 10;

/// The bands from top to bottom.
const FAMILIES: [(Family, &str); 4] = [
    (Family::Foundations, "page-family-foundations"),
    (Family::Gossip, "page-family-gossip"),
    (Family::Data, "page-family-data"),
    (Family::Agreement, "page-family-agreement"),
];

/// Where a concept is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
struct ConceptCell {
    column: usize,
    /// The row within its band.
    row: usize,
    /// The distance of the row from the top of the map.
    top: usize,
}

/// Where each concept is, in the order of the map, and the height of it all. A concept is to the
/// right of all that it needs, in the first column where its band has space: a band gets another
/// row only when there is no such column.
fn layout(map: &Map) -> (Vec<ConceptCell>, usize) {
    let links: Vec<ConceptLink> = relations(map).collect();
    // How many columns each concept has to leave on its right, for what needs it.
    let mut after = vec![0; map.concepts.len()];
    // A path through all concepts is the longest one possible.
    for _ in 0..after.len() {
        for (from, to, _) in &links {
            after[*from] = after[*from].max(after[*to] + 1).min(COLUMNS);
        }
    }
    let order: Vec<usize> = (0..after.len()).collect();
    let order = sorted_by_key(&order, |place| [(COLUMNS - after[*place]) as u64, 0, 0]);
    let mut rows = FAMILIES.map(|_| 1);
    let places = loop {
        match fill_columns(map, &links, &order, &after, &rows) {
            Ok(places) => break places,
            Err(band) => rows[band] += 1,
        }
    };
    let band_top =
        |band: usize| rows[..band].iter().map(|rows| TITLE + rows * CELL[1]).sum::<usize>();
    let with_top = |(place, concept): (&ConceptCell, &ConceptSummary)| {
        let top = band_top(band_of(concept)) + TITLE + place.row * CELL[1];
        ConceptCell { top, ..*place }
    };
    (places.iter().zip(&map.concepts).map(with_top).collect(), band_top(FAMILIES.len()))
}

fn band_of(concept: &ConceptSummary) -> usize {
    FAMILIES.iter().position(|(family, _)| *family == concept.family).unwrap_or(0)
}

/// Puts the concepts into columns, in an order in which each follows what it needs. The error is
/// the band that has too few rows.
fn fill_columns(
    map: &Map,
    links: &[ConceptLink],
    order: &[usize],
    after: &[usize],
    rows: &[usize; FAMILIES.len()],
) -> Result<Vec<ConceptCell>, usize> {
    let mut places = vec![ConceptCell::default(); map.concepts.len()];
    let mut used = [[0; COLUMNS]; FAMILIES.len()];
    for place in order {
        let band = band_of(&map.concepts[*place]);
        let needed = links.iter().filter(|(_, to, _)| to == place);
        let first = needed.map(|(from, ..)| places[*from].column + 1).max().unwrap_or(0);
        let first = first.min(COLUMNS - 1);
        let columns = first..COLUMNS.saturating_sub(after[*place]).max(first + 1);
        let column =
            columns.into_iter().find(|column| used[band][*column] < rows[band]).ok_or(band)?;
        places[*place] = ConceptCell { column, row: used[band][column], top: 0 };
        used[band][column] += 1;
    }
    Ok(places)
}

/// Which concept leads to which other one, by their places in the map.
type ConceptLink = (usize, usize, Relation);

fn relations(map: &Map) -> impl Iterator<Item = ConceptLink> {
    map.concepts.iter().enumerate().flat_map(move |(to, concept)| {
        let before = map.neighbours(concept).before.into_iter();
        before.filter_map(move |(kind, other)| Some((map.place(&other.id)?, to, kind)))
    })
}

/// Whether other links lead to the same place. Then the map is clearer without this one.
fn has_detour(links: &[ConceptLink], (from, to, _): ConceptLink) -> bool {
    let mut reached = vec![from];
    let mut next = 0;
    while let Some(place) = reached.get(next).copied() {
        let further = links.iter().filter(|link| link.0 == place && (link.0, link.1) != (from, to));
        for (_, end, _) in further {
            if !reached.contains(end) {
                reached.push(*end);
            }
        }
        next += 1;
    }
    reached.contains(&to)
}

/// The map. Pointing at a concept, or moving the focus to it, shows what it is connected with.
#[component]
pub(super) fn WholeMap() -> Html {
    let pointed = use_state(|| None::<usize>);
    let links = use_memo((), |()| {
        glossary::map().map_or_else(Vec::new, |map| {
            let links: Vec<ConceptLink> = relations(map).collect();
            links.iter().map(|link| (*link, has_detour(&links, *link))).collect()
        })
    });
    let Some(map) = glossary::map() else { return Html::default() };
    let (places, height) = layout(map);
    let path = |((from, to, relation), has_detour): &(ConceptLink, bool)| {
        let (from, to) = (*from, *to);
        let start = [(places[from].column + 1) * CELL[0] - MARGIN, places[from].top + CELL[1] / 2];
        let end = [places[to].column * CELL[0] + MARGIN, places[to].top + CELL[1] / 2];
        let shown = pointed.is_some_and(|it| it == from || it == to);
        if *has_detour && !shown {
            return Html::default();
        }
        let class = classes!(class(*relation), shown.then_some("shown"));
        html! { <path {class} d={curve(start, end)} /> }
    };
    let visited = fetch::visited();
    let point = |place: Option<usize>| {
        let pointed = pointed.clone();
        move || pointed.set(place)
    };
    let concept = |(place, concept): (usize, &ConceptSummary)| {
        let ConceptCell { column, row, .. } = places[place];
        let cell = format!("column-{column} row-{row}");
        let (enter, focus) = (point(Some(place)), point(Some(place)));
        let (leave, blur) = (point(None), point(None));
        let read = visited.contains(&concept.id);
        html! {
            <li class={cell}>
                <a class={classes!("concept", read.then_some("read"))} href={link(&concept.id)}
                    title={concept.sentence.clone()} onpointerover={move |_: PointerEvent| enter()}
                    onpointerout={move |_: PointerEvent| leave()}
                    onfocusin={move |_: FocusEvent| focus()}
                    onfocusout={move |_: FocusEvent| blur()}>
                    { &concept.title }
                    <span class="visually-hidden" hidden={!read}>
                        { words::plain("page-map-read") }
                    </span>
                </a>
            </li>
        }
    };
    let band = |(family, title): &(Family, &str)| {
        let concepts = map.concepts.iter().enumerate().filter(|it| it.1.family == *family);
        html! {
            <section class="band">
                <h2>{ words::plain(title) }</h2>
                <ul>{ for concepts.map(concept) }</ul>
            </section>
        }
    };
    let progress = [("read", visited.len().into()), ("count", map.concepts.len().into())];
    let unread = map.concepts.iter().find(|concept| !visited.contains(&concept.id));
    let next = unread.map(|concept| {
        let title = if visited.is_empty() { "page-map-start" } else { "page-map-next" };
        html! {
            <a class="primary-button" href={link(&concept.id)}>
                { words::say(title, &[("concept", concept.title.as_str().into())]) }
            </a>
        }
    });
    html! {
        <nav class="whole-map" aria-label={words::plain("page-map")} onkeydown={move_focus()}>
            <header>
                <h1>{ words::plain("page-map-title") }</h1>
                { next }
                <p>
                    { words::plain("page-map-hint") }{ " " }
                    <span class="about-lines">{ words::plain("page-map-lines") }{ " " }</span>
                    { words::say("page-map-progress", &progress) }
                </p>
            </header>
            <div class="bands">
                <svg class="map-links" viewBox={format!("0 0 {} {height}", COLUMNS * CELL[0])}
                    preserveAspectRatio="none" aria-hidden="true">
                    { for links.iter().map(path) }
                </svg>
                { for FAMILIES.iter().map(band) }
            </div>
        </nav>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_concept_has_a_place_to_the_right_of_what_it_needs() {
        let map = faultline_concepts::compile_concepts::read().expect("all files are right").map;
        let (places, height) = layout(&map);
        for (from, to, _) in relations(&map) {
            assert!(places[from].column < places[to].column, "{}", map.concepts[to].id);
        }
        let mut sorted = places.clone();
        sorted.sort();
        sorted.dedup();
        assert_eq!(sorted.len(), places.len(), "two concepts are at the same place");
        let fits = |place: &ConceptCell| place.column < COLUMNS && place.row < COLUMNS;
        assert!(places.iter().all(fits), "the map is as wide as a window");
        assert!(height <= 820, "{height}: the map is as high as a window");
    }

    #[test]
    fn a_link_is_left_out_if_others_lead_there_too() {
        let links = [(0, 1), (1, 2), (0, 2), (0, 3)].map(|(from, to)| (from, to, Relation::Part));
        assert_eq!(links.map(|link| has_detour(&links, link)), [false, false, true, false]);
    }
}
