//! The page of a concept: what it is, a run that shows it, and its text.

use super::fetch::{self, scenario_link};
use super::linked_text::paragraphs;
use super::neighbours::NeighbourMap;
use super::whole_map::WholeMap;
use super::{HtmlAroundRun, PlaceProps};
use crate::actions::concepts_page::{ConceptsPage, link};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{library, protocol_title};
use crate::base::words;
use crate::browser::browser_storage::{StorageKey, load_setting, save_setting};
use crate::browser::theme::Theme;
use crate::glossary;
use crate::widgets::header::{find_button, logo, theme_button};
use faultline_concepts::{ConceptSummary, Family, Level, Text};
use std::rc::Rc;
use yew::prelude::*;

/// See [`super::view`].
pub(super) fn view(props: &PlaceProps<'_>) -> HtmlAroundRun {
    let opened = match props.place {
        ConceptsPage::Map => None,
        ConceptsPage::Concept(id) => fetch::concept(id),
    };
    let header = view_header(opened.as_ref().map(|it| it.0), props.theme, props.send);
    let Some((concept, text)) = opened else {
        return HtmlAroundRun {
            beside: html! { <>{ header }<WholeMap /></> },
            ..Default::default()
        };
    };
    HtmlAroundRun {
        beside: html! { <>{ header }<NeighbourMap {concept} /></> },
        above_run: html! {
            <div class="concept-head">
                <small>{ words::plain(level_word(concept.level)) }</small>
                <h1>{ &concept.title }</h1>
                <p>{ &concept.sentence }</p>
            </div>
        },
        below_run: html! {
            <ConceptText key={concept.id.clone()} {concept} text={PtrEqText(text)}
                send={props.send.clone()} />
        },
    }
}

fn view_header(
    concept: Option<&ConceptSummary>,
    theme: Theme,
    send: &Callback<UserAction>,
) -> Html {
    let title = |concept: &ConceptSummary| {
        html! {
            <>
                <span class="family">{ words::plain(family_word(concept.family)) }</span>
                <b>{ &concept.title }</b>
            </>
        }
    };
    let open_lab = send.reform(|_: MouseEvent| UserAction::OpenLab);
    html! {
        <header class="header-bar">
            <a class="brand" href="#" aria-label={words::plain("page-brand")}>{ logo() }
                <span class="brand-name">{ words::plain("page-brand") }</span>
            </a>
            <div class="breadcrumb">
                <a href="#map">{ words::plain("page-map") }</a>{ for concept.map(title) }
            </div>
            { find_button(send) }
            <button type="button" class="primary-button" onclick={open_lab}>
                { words::plain("page-open-lab") }
            </button>
            { theme_button(theme, send) }
        </header>
    }
}

fn family_word(family: Family) -> &'static str {
    match family {
        Family::Foundations => "page-family-foundations",
        Family::Agreement => "page-family-agreement",
        Family::Gossip => "page-family-gossip",
        Family::Data => "page-family-data",
    }
}

fn level_word(level: Level) -> &'static str {
    match level {
        Level::Beginner => "page-level-beginner",
        Level::Intermediate => "page-level-intermediate",
        Level::Advanced => "page-level-advanced",
    }
}

/// A text that is fetched once: comparing its address is enough.
#[derive(Clone)]
struct PtrEqText(Rc<Text>);

impl PartialEq for PtrEqText {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    concept: &'static ConceptSummary,
    text: PtrEqText,
    send: Callback<UserAction>,
}

/// The depths of a text, with their names in the browser's storage.
const DEPTHS: [(&str, &str); 4] = [
    ("child", "page-depth-child"),
    ("intuition", "page-depth-intuition"),
    ("definition", "page-depth-definition"),
    ("deep", "page-depth-deep"),
];

/// Everything below the run.
#[component]
fn ConceptText(props: &Props) -> Html {
    let saved = || {
        let depth = load_setting(StorageKey::Depth);
        DEPTHS.iter().position(|(name, _)| depth.as_deref() == Some(*name)).unwrap_or(1)
    };
    let depth = use_state(saved);
    let (concept, text) = (props.concept, &props.text.0);
    let tab = |(place, (name, word)): (usize, &(&'static str, &str))| {
        let (depth, name) = (depth.clone(), *name);
        let chosen = (*depth == place).to_string();
        let onclick = Callback::from(move |_: MouseEvent| {
            depth.set(place);
            // Without storage the choice lasts until another page is opened.
            let _ = save_setting(StorageKey::Depth, name);
        });
        html! {
            <button type="button" aria-pressed={chosen} {onclick}>{ words::plain(word) }</button>
        }
    };
    let shown = [&text.child, &text.intuition, &text.definition, &text.deep_dive][*depth];
    html! {
        <div class="concept-text">
            <p class="task"><b>{ words::plain("page-try") }</b>{ " " }{ &concept.live.task }</p>
            <div class="depths" role="group" aria-label={words::plain("page-depths")}>
                { for DEPTHS.iter().enumerate().map(tab) }
            </div>
            <div class="depth-text">{ paragraphs(shown, concept) }</div>
            { view_misconceptions(text) }
            { view_questions(text) }
            { view_scenarios(concept) }
            { view_systems(text) }
            { view_terms(concept) }
            { view_next(concept) }
            { view_sources(text) }
        </div>
    }
}

fn view_misconceptions(text: &Text) -> Html {
    let item = |it: &faultline_concepts::Misconception| {
        let see = it.scenario.as_deref().map(|scenario| {
            html! {
                <>{ " " }<a href={["#", &scenario_link(scenario)].concat()}>
                    { words::plain("page-see-it") }
                </a></>
            }
        });
        html! { <li><b>{ "“" }{ &it.claim }{ "”" }</b><p>{ &it.correction }{ for see }</p></li> }
    };
    html! {
        <section>
            <h2>{ words::plain("page-misconceptions") }</h2>
            <ul class="misconceptions">{ for text.misconceptions.iter().map(item) }</ul>
        </section>
    }
}

fn view_questions(text: &Text) -> Html {
    let item = |it: &faultline_concepts::Question| {
        html! { <details><summary>{ &it.question }</summary><p>{ &it.answer }</p></details> }
    };
    html! {
        <section>
            <h2>{ words::plain("page-questions") }</h2>
            { for text.questions.iter().map(item) }
        </section>
    }
}

/// Links to the scenarios that show the concept.
fn view_scenarios(concept: &ConceptSummary) -> Html {
    let rows = library();
    let link = |scenario: &String| {
        let (protocol, id) = scenario.split_once('/')?;
        let row = rows.iter().find(|row| row.protocol == protocol && row.id == id)?;
        Some(html! {
            <li><a href={["#", &scenario_link(scenario)].concat()}>
                <small>{ protocol_title(row.protocol) }</small><b>{ &row.title }</b>
            </a></li>
        })
    };
    html! {
        <section>
            <h2>{ words::plain("page-see-it-happen") }</h2>
            <ul class="scenario-cards">{ for concept.more.iter().filter_map(link) }</ul>
        </section>
    }
}

fn view_systems(text: &Text) -> Html {
    let item = |it: &faultline_concepts::System| {
        html! { <li><b>{ &it.name }</b>{ " " }{ &it.choice }</li> }
    };
    html! {
        <section>
            <h2>{ words::plain("page-in-the-world") }</h2>
            <ul class="systems">{ for text.systems.iter().map(item) }</ul>
        </section>
    }
}

fn view_terms(concept: &ConceptSummary) -> Html {
    if concept.terms.is_empty() {
        return Html::default();
    }
    let item = |it: &faultline_concepts::GlossaryTerm| {
        html! { <div><dt>{ &it.words[0] }</dt><dd>{ &it.sentence }</dd></div> }
    };
    html! {
        <section>
            <h2>{ words::plain("page-terms") }</h2>
            <dl class="terms">{ for concept.terms.iter().map(item) }</dl>
        </section>
    }
}

/// The concept to read next, with its place if it is in the course.
fn view_next(concept: &ConceptSummary) -> Html {
    let Some(map) = glossary::map() else { return Html::default() };
    let count = map.course().len();
    let next = concept.next.as_ref().and_then(|next| map.get(next)).map(|next| {
        let place = map.place(&next.id).filter(|place| *place < count);
        let title = place.map_or_else(
            || words::plain("page-next-beside"),
            |place| {
                let position = [("place", (place + 1).into()), ("count", count.into())];
                words::say("page-next-concept", &position)
            },
        );
        html! {
            <a class="next-concept" href={link(&next.id)}>
                <small>{ title }</small>
                <b>{ &next.title }</b>
                <span>{ &next.sentence }</span>
            </a>
        }
    });
    next.unwrap_or_default()
}

fn view_sources(text: &Text) -> Html {
    html! {
        <section class="sources">
            <h2>{ words::plain("page-sources") }</h2>
            <ul>{ for text.sources.iter().map(|source| html! { <li>{ source }</li> }) }</ul>
        </section>
    }
}
