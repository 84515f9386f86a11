//! Adds a story of the user's own to a course: from a draft, the run that was open, a file or a
//! link.

use super::OPEN_RUN;
use super::adding::view_choice;
use crate::actions::scenario_request::ScenarioRequest;
use crate::base::words;
use crate::course::files::NamedFile;
use crate::course::parts::{button, card, file_button, typed};
use crate::glossary;
use crate::opening::drafts::{self, Content, Draft};
use crate::opening::scenario_loading::{LoadOutcome, load_and_read};
use faultline_scenario::{Scenario, protocol_title};
use faultline_teaching::course::{Item, KEY_EVENTS_MAX};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) add: Callback<Item>,
}

/// Where a story comes from.
#[derive(Clone)]
enum Origin {
    Draft(Draft),
    Run(Box<Scenario>),
    File(NamedFile),
    Link(String),
}

#[component]
pub(super) fn OwnStories(Props { add }: &Props) -> Html {
    let (link, problem) = (use_state(String::new), use_state(String::new));
    let take = {
        let (add, link, problem) = (add.clone(), link.setter(), problem.setter());
        Callback::from(move |origin: Origin| {
            let (add, link, problem) = (add.clone(), link.clone(), problem.clone());
            problem.set(String::new());
            spawn_local(async move {
                match origin.item().await {
                    Ok(item) => {
                        matches!(origin, Origin::Link(_)).then(|| link.set(String::new()));
                        add.emit(item);
                    }
                    Err(it) => {
                        problem.set(words::say("page-course-not-added", &[("reason", it.into())]))
                    }
                }
            });
        })
    };
    let choices = use_memo((), |()| choices());
    let choice = |(title, details, origin): &(String, String, Origin)| {
        let origin = origin.clone();
        view_choice(title, details, false, take.reform(move |()| origin.clone()))
    };
    let (text, set_text) = ((*link).clone(), link.setter());
    let add_link =
        take.filter_reform(move |()| (!text.trim().is_empty()).then(|| Origin::Link(text.clone())));
    let add_link = Callback::from(move |()| _ = add_link.emit(()));
    let on_enter = add_link.filter_reform(|it: KeyboardEvent| (it.key() == "Enter").then_some(()));
    let take_file = take.clone();
    let add_file = Callback::from(move |files: Vec<NamedFile>| {
        files.into_iter().for_each(|file| take_file.emit(Origin::File(file)));
    });
    let content = html! {
        <>
            <ul class="course-choices" hidden={choices.is_empty()}>
                { for choices.iter().map(choice) }
            </ul>
            <p class="secondary-text">{ words::plain("page-course-own-about") }</p>
            <label class="course-field">
                <span>{ words::plain("page-course-link") }</span>
                <input type="text" autocomplete="off" spellcheck="false" value={(*link).clone()}
                    oninput={move |event| set_text.set(typed(&event))}
                    onkeydown={move |event| _ = on_enter.emit(event)} />
            </label>
            <div class="course-buttons">
                { button("page-course-add-link", "", add_link) }
                { file_button("page-course-add-file", false, add_file) }
            </div>
            <p class="warning" role="alert">{ &*problem }</p>
        </>
    };
    card("page-course-add-own", content)
}

/// The drafts, and the run that was open, each with a title and details.
fn choices() -> Vec<(String, String, Origin)> {
    let is_story = |it: &Draft| matches!(it.content, Content::Script(_) | Content::Story(..));
    let drafts = drafts::all().into_iter().filter(is_story);
    let drafts =
        drafts.map(|it| (it.title(), words::plain("page-course-draft"), Origin::Draft(it)));
    let run = OPEN_RUN.with_borrow(Clone::clone).map(|run| {
        let title = match run.title.trim() {
            "" => words::plain("page-drafts-untitled"),
            title => title.to_owned(),
        };
        let details = [words::plain("page-course-open-run"), protocol_title(&run.protocol)];
        (title, details.join(" · "), Origin::Run(Box::new(run)))
    });
    drafts.chain(run).collect()
}

impl Origin {
    async fn item(&self) -> Result<Item, String> {
        let text = |error: faultline_scenario::Error| error.to_string();
        let scenario = match self {
            Self::Run(scenario) => (**scenario).clone(),
            Self::File(file) => read(&ScenarioRequest::file(file.read().await?)).await?,
            Self::Link(link) => {
                let request = ScenarioRequest::link(link.clone());
                if request.place().is_some() {
                    return concept_of(link);
                }
                read(&request).await?
            }
            Self::Draft(draft) => {
                let request = draft.request().await?;
                if let Some(reason) = request.warning {
                    return Err(words::say(
                        "page-course-check-draft",
                        &[("reason", reason.into())],
                    ));
                }
                read(&request).await?
            }
        };
        let (item, mut events_left) = (Item::story_or_own(scenario).map_err(text)?, KEY_EVENTS_MAX);
        if let Some(reason) = item.unanswered_questions(&mut events_left).map_err(text)?.pop() {
            return Err(reason);
        }
        // An item is stored and opened by its link, so what does not fit into one is refused now.
        Item::from_link(&item.link()).map_err(text)
    }
}

fn concept_of(link: &str) -> Result<Item, String> {
    let item = Item::from_link(link).map_err(|error| error.to_string())?;
    let id = item.concept_id().unwrap_or_default();
    match glossary::map().and_then(|map| map.get(id)) {
        Some(_) => Ok(item),
        None => Err(words::say("page-no-concept", &[("id", id.into())])),
    }
}

/// Loads what a scenario needs to be read, and reads it. A swarm is not shown here.
async fn read(request: &ScenarioRequest) -> Result<Scenario, String> {
    match load_and_read(request).await {
        LoadOutcome::Scenario(scenario) => *scenario,
        LoadOutcome::Unavailable | LoadOutcome::Superseded => {
            Err(words::plain("page-course-offline"))
        }
    }
}
