//! What a place consists of: the map, one of its regions, or the page of a concept.

use super::neighbours::view_neighbours;
use super::opening::Opening;
use super::region::RegionGraph;
use super::request_choice::RequestChoice;
use super::still_figure::{FigurePlace, view_figure};
use super::text::{ConceptText, PtrEqPage};
use super::whole_map::WholeMap;
use super::{HtmlAroundRun, PlaceProps, fetch};
use crate::actions::course_place;
use crate::actions::user_actions::Tool;
use crate::base::lab::Time;
use crate::base::words;
use crate::browser::tab_title;
use crate::state::lab_handle::opened_runs;
use crate::widgets::header::Header;
use faultline_concepts::{ConceptSummary, Level};
use gloo::utils::document;
use yew::prelude::*;

/// See [`super::view`].
pub(super) fn view(props: &PlaceProps<'_>) -> HtmlAroundRun {
    let top = html! { <OpensAtTop place={props.place.fragment()} /> };
    let header = html! { <Header send={props.send.clone()} /> };
    let opened = super::concept(props.place).and_then(|it| Some((it, fetch::page(&it.id)?)));
    let Some((concept, page)) = opened else {
        let region = fetch::region(props.place);
        tab_title::set(&region.map_or_else(|| words::plain("page-map"), |it| it.title.clone()));
        let map = match region {
            Some(region) => html! { <RegionGraph key={region.id.clone()} {region} /> },
            None => html! { <WholeMap /> },
        };
        return HtmlAroundRun {
            class: "with-map without-run",
            header,
            above_run: html! { <>{ top }{ map }</> },
            ..Default::default()
        };
    };
    if course_place::open().is_none() {
        tab_title::set(&concept.title);
    }
    let figure = fetch::atlas().and_then(|atlas| atlas.figure(&concept.id));
    let place = match &page.opening {
        None => FigurePlace::InsteadOfRun,
        Some(opening) if opening.caption.is_empty() => FigurePlace::BeforeRun,
        Some(_) => FigurePlace::InText,
    };
    let mut figure = figure.map(|it| view_figure(it, &page.drawing, place));
    let in_text = figure.take_if(|_| matches!(place, FigurePlace::InText));
    let opening = page.opening.as_ref().map(|opening| {
        let lab = props.lab.clone();
        html! {
            <Opening key={opened_runs()} scenario={concept.live.scenario.as_str()}
                moment={Time(opening.at_us)} caption={opening.caption.clone()}
                figure={figure.take()} view_version={lab.view_version(0)} {lab}
                send={props.send.clone()} />
        }
    });
    let (key, send) = (concept.id.clone(), props.send.clone());
    let requests = (props.tool == Some(Tool::Request)).then(|| {
        html! { <RequestChoice key={key.clone()} lab={props.lab.clone()} send={send.clone()} /> }
    });
    HtmlAroundRun {
        class: if concept.has_run() { "with-concept" } else { "with-concept without-run" },
        header,
        above_run: html! {
            <>
                { top }
                { view_head(concept) }
                <>{ for figure }</>
            </>
        },
        over_run: requests.unwrap_or_default(),
        below_run: html! {
            <>
                <div class="opening-area">{ for opening }</div>
                <ConceptText {key} {concept} page={PtrEqPage(page)} figure={in_text} {send} />
            </>
        },
        neighbours: view_neighbours(concept),
    }
}

#[derive(Properties, PartialEq)]
struct OpensAtTopProps {
    place: String,
}

/// Scrolls to the top when another place is shown.
#[component]
fn OpensAtTop(props: &OpensAtTopProps) -> Html {
    use_effect_with(props.place.clone(), |_| {
        // Which of the two scrolls depends on the width of the window.
        for scrolled in [".place", ".place > .column"] {
            if let Ok(Some(element)) = document().query_selector(scrolled) {
                element.set_scroll_top(0);
            }
        }
    });
    Html::default()
}

/// The region and the level of a concept, its title, and what it is.
fn view_head(concept: &ConceptSummary) -> Html {
    let region = fetch::atlas().and_then(|atlas| atlas.region_of(&concept.id));
    html! {
        <div class="concept-head">
            <div class="breadcrumb">
                if let Some(region) = region {
                    <a href={fetch::region_link(region)}>{ &region.title }</a>
                }
                <span>{ words::plain(level_word(concept.level)) }</span>
            </div>
            <h1>{ &concept.title }</h1>
            <p>{ &concept.sentence }</p>
        </div>
    }
}

fn level_word(level: Level) -> &'static str {
    match level {
        Level::Beginner => "page-level-beginner",
        Level::Intermediate => "page-level-intermediate",
        Level::Advanced => "page-level-advanced",
    }
}
