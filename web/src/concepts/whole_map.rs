//! The map as it opens: its regions, each with a picture and a few concepts.

use super::concept_links::{ConceptLinks, move_focus, sign, use_concept_links};
use super::fetch;
use crate::base::words;
use crate::glossary;
use faultline_concepts::atlas::Region;
use yew::prelude::*;

#[component]
pub(super) fn WholeMap() -> Html {
    let links = use_concept_links();
    let Some((map, atlas)) = glossary::map().zip(fetch::atlas()) else { return Html::default() };
    let [read, count] = links.progress(map.concepts.iter().map(|concept| concept.id.as_str()));
    let progress = [("read", read.into()), ("count", count.into())];
    let systems = [("count", faultline_scenario::protocol_count().into())];
    html! {
        <nav class="whole-map" aria-label={words::plain("page-map")} onkeydown={move_focus()}>
            <header>
                <h1>{ words::plain("page-map-title") }</h1>
                <p>
                    { words::say("page-map-hint", &systems) }{ " " }
                    { words::say("page-map-progress", &progress) }
                </p>
            </header>
            <div class="regions">
                { for atlas.regions.iter().map(|region| view_region(region, &links)) }
            </div>
        </nav>
    }
}

fn view_region(region: &'static Region, links: &ConceptLinks) -> Html {
    let [read, count] = links.progress(region.concepts());
    let is_first = |id: &&str| links.is_lit(id) && links.pointed().is_some_and(|it| it.id != *id);
    // Most of what a concept builds on is not in sight: the region says how much of it is there.
    let first = region.concepts().filter(is_first).count();
    let status = match first {
        0 => words::say("page-region-progress", &[("read", read.into()), ("count", count.into())]),
        _ => words::say("page-region-first", &[("count", first.into())]),
    };
    let highlight = |id: &String| html! { <li>{ links.view(id, false) }</li> };
    html! {
        <section class={classes!("map-region", (first > 0).then_some("lit"))}>
            <h2>
                <a href={fetch::region_link(region)} title={region.sentence.clone()}>
                    { sign(&region.sign) }{ &region.title }
                </a>
            </h2>
            { sign(&region.picture) }
            <ul>{ for region.highlights.iter().map(highlight) }</ul>
            <p>
                <progress max={count.to_string()} value={read.to_string()} aria-hidden="true">
                </progress>
                { status }
            </p>
        </section>
    }
}
