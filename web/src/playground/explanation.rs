//! The card with the subtitle. Beside a journal it has only the sentence about the situation.

use super::last_change::{ToldChange, use_until_read};
use crate::actions::concepts_page::link;
use crate::actions::user_actions::{Topic, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::glossary::{self, split_at_names};
use faultline_explain::playground::SentenceRow;
use faultline_kernel::NodeId;
use faultline_kernel::playground::Tone;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long a situation must last before a screen reader is told of it, in milliseconds.
const SETTLED_MS: u32 = 1_200;
/// A first sentence with more characters is too long to be set in bold.
const HEADLINE_CHARS_MAX: usize = 90;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// There is none while the run is on its way to another moment.
    pub(super) sentence: Option<SentenceRow>,
    pub(super) situation: Option<SentenceRow>,
    /// What a new value of a control changes, which is shown instead for a while.
    pub(super) change: Option<ToldChange>,
    /// The button for a setting that the sentence offers.
    pub(super) remedy: Option<Html>,
    pub(super) names: NodeNames,
    /// The numbers of the run and of its interventions, and the line of the journal at which it
    /// rests. They change when the reader acts.
    pub(super) actions: Actions,
    pub(super) send: Callback<UserAction>,
}

type Actions = (u32, usize, Option<u32>);

#[component]
pub(super) fn ExplanationCard(props: &Props) -> Html {
    let redraw = use_force_update();
    // The titles of concepts come with the glossary.
    use_effect_with((), |()| {
        spawn_local(async move {
            if glossary::fetch().await {
                redraw.force_update();
            }
        });
    });
    let change = use_until_read(props.change.clone());
    let sentence = change.as_ref().map(|change| &change.sentence).or(props.sentence.as_ref());
    let actions = (props.actions, change.as_ref().map(|change| change.number));
    let current = sentence.filter(|it| !it.is_outdated);
    let announced = use_announcement(current.map(|it| (it.id, it.text.clone())), actions);
    let situation = change.as_ref().map(|change| &change.sentence).or(props.situation.as_ref());
    let class = classes!(
        "explanation",
        situation.is_some_and(|it| it.tone == Tone::Broken).then_some("is-broken"),
        situation.is_some().then_some("has-situation"),
    );
    let paragraph = |sentence: Option<&SentenceRow>, place: Option<&'static str>| {
        let is_outdated = sentence.is_some_and(|it| it.is_outdated);
        html! {
            <p class={classes!(place, is_outdated.then_some("is-outdated"))}
                data-sentence={sentence.map(|sentence| sentence.id)} tabindex="0">
                { sentence.map(|it| view_text(it, &props.names)).unwrap_or_default() }
            </p>
        }
    };
    let is_line = sentence.map(|it| &it.text) != situation.map(|it| &it.text);
    let why = |sentence: Option<&SentenceRow>, place: Option<&'static str>| {
        let topic = sentence.map_or(Topic::Current, |it| Topic::Sentence(Rc::new(it.clone())));
        html! {
            <button type="button" class={classes!("explain-button", place)}
                hidden={change.is_some()}
                onclick={props.send.reform(move |_| UserAction::ExplainTopic(topic.clone()))}>
                { words::plain("page-why") }
            </button>
        }
    };
    let has_both = is_line && situation.is_some();
    html! {
        <div class="going-on">
            <section {class} aria-label={words::plain("page-playground-going-on")}>
                { paragraph(sentence, is_line.then_some("without-journal")) }
                if has_both {
                    { paragraph(situation, Some("beside-journal")) }
                }
                <div class="explanation-links">
                    // Yew loses its place if this appears directly before an empty component.
                    if has_both {
                        { why(situation, Some("beside-journal")) }
                    }
                    { why(sentence, has_both.then_some("without-journal")) }
                    { props.remedy.clone().filter(|_| change.is_none()) }
                    { view_concept(sentence, has_both.then_some("without-journal")) }
                    { view_concept(situation.filter(|_| has_both), Some("beside-journal")) }
                </div>
            </section>
            <p class="visually-hidden" aria-live="polite">{ announced }</p>
        </div>
    }
}

fn view_concept(sentence: Option<&SentenceRow>, class: Option<&'static str>) -> Html {
    let concept = sentence.and_then(|it| glossary::map()?.get(it.concept.as_deref()?));
    let Some(concept) = concept else { return Html::default() };
    let name = words::say("page-more-about", &[("concept", concept.title.as_str().into())]);
    html! { <a {class} href={link(&concept.id)} aria-label={name}>{ concept.title.clone() }</a> }
}

fn view_text(sentence: &SentenceRow, names: &NodeNames) -> Html {
    let (headline, reason) = sentence.headline_and_reason();
    if headline.chars().count() > HEADLINE_CHARS_MAX {
        return with_names(&sentence.text, names);
    }
    html! { <><strong>{ with_names(headline, names) }</strong>{ with_names(reason, names) }</> }
}

/// A text in which each name lights its node when the reader points at it.
fn with_names(text: &str, names: &NodeNames) -> Html {
    let part = |(text, node): (&str, Option<NodeId>)| match node {
        Some(node) => html! { <b class="node-name" data-node={node.to_string()}>{ text }</b> },
        None => glossary::unbroken(text),
    };
    split_at_names(text, names).into_iter().map(part).collect()
}

/// The text for screen readers. They get each kind of sentence once after each action of the
/// reader, and only if it lasts: a run that repeats itself stays quiet.
#[hook]
fn use_announcement(
    sentence: Option<(&'static str, String)>,
    actions: (Actions, Option<u32>),
) -> String {
    let announced = use_state_eq(String::new);
    let heard = use_memo(actions, |_| RefCell::new(Vec::<&'static str>::new()));
    let (id, text) = sentence.unwrap_or_default();
    let latest = use_mut_ref(String::new);
    latest.replace(text);
    let announce = announced.setter();
    use_effect_with((id, actions), move |_| {
        announce.set(String::new());
        let timer = Timeout::new(SETTLED_MS, move || {
            if !heard.borrow().contains(&id) {
                heard.borrow_mut().push(id);
                announce.set(latest.take());
            }
        });
        move || drop(timer)
    });
    (*announced).clone()
}
