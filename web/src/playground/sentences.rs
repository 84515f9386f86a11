//! *What is going on*: the latest faults, and the sentences about the situation.

use crate::actions::concepts_page::link;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, EventRow, NodeId};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::glossary::{self, split_at_names};
use faultline_lab::playground::{Narration, SentenceRow, Tone};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long a situation must last before a screen reader is told of it, in milliseconds.
const SETTLED_MS: u32 = 1_200;
/// How many of the latest faults and requests are listed.
const INPUTS_MAX: usize = 2;

#[derive(Clone, Properties, PartialEq)]
pub(super) struct Props {
    pub(super) narration: Rc<Narration>,
    pub(super) names: NodeNames,
    /// The number of the run and of its interventions, which change when the reader acts.
    pub(super) actions: (u32, usize),
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Sentences(props: &Props) -> Html {
    let redraw = use_force_update();
    // The titles of concepts come with the glossary.
    use_effect_with((), |()| {
        spawn_local(async move {
            if glossary::fetch().await {
                redraw.force_update();
            }
        });
    });
    let announced = use_announcement(props.narration.clone(), props.actions);
    let Narration { faults, request, sentences, .. } = &*props.narration;
    let inputs: Vec<&EventRow> = faults.iter().chain(request).collect();
    let inputs = &inputs[inputs.len().saturating_sub(INPUTS_MAX)..];
    let tone = match sentences.iter().map(|sentence| sentence.tone).max() {
        Some(Tone::Broken) => "is-broken",
        Some(Tone::Trouble) => "is-trouble",
        _ => "is-normal",
    };
    let fault = |fault: &EventRow| {
        let text = with_names(&fault.text, &props.names);
        html! { <li><time>{ words::clock(fault.time) }</time>{ " " }{ text }</li> }
    };
    let concept = sentences.iter().find_map(|it| glossary::map()?.get(it.concept.as_deref()?));
    let concept = concept.map(|concept| {
        let text = words::say("page-more-about", &[("concept", concept.title.as_str().into())]);
        html! { <a href={link(&concept.id)}>{ text }</a> }
    });
    html! {
        <div class="going-on">
            <h2 id="going-on-title">{ words::plain("page-playground-going-on") }</h2>
            <section class={classes!("situation", tone)} aria-labelledby="going-on-title"
                tabindex="0">
                <ul class="latest-faults" hidden={inputs.is_empty()}>
                    { for inputs.iter().copied().map(fault) }
                </ul>
                <div class="situation-text">
                    { for sentences.iter().map(|it| view_sentence(props, it)) }
                </div>
                { concept.unwrap_or_default() }
            </section>
            <p class="visually-hidden" aria-live="polite">{ announced }</p>
        </div>
    }
}

fn view_sentence(props: &Props, sentence: &SentenceRow) -> Html {
    let (send, event) = (props.send.clone(), sentence.event);
    let onclick = move |_: MouseEvent| {
        send.emit(UserAction::Do(Command::Pause));
        send.emit(UserAction::Explain(event));
    };
    html! {
        <p data-sentence={sentence.id}>
            { with_names(&sentence.text, &props.names) }{ " " }
            <button type="button" class="explain-button" hidden={event.is_none()} {onclick}>
                { words::plain("page-why") }
            </button>
        </p>
    }
}

/// A text in which each name lights its node when the reader points at it.
fn with_names(text: &str, names: &NodeNames) -> Html {
    let part = |(text, node): (&str, Option<NodeId>)| match node {
        Some(node) => html! { <b class="node-name" data-node={node.to_string()}>{ text }</b> },
        None => html! { text },
    };
    split_at_names(text, names).into_iter().map(part).collect()
}

/// The text for screen readers. They get each kind of sentence once after each action of the
/// reader, and only if it lasts: a run that repeats itself stays quiet.
#[hook]
fn use_announcement(narration: Rc<Narration>, actions: (u32, usize)) -> String {
    let announced = use_state_eq(String::new);
    let heard = use_memo(actions, |_| std::cell::RefCell::new(Vec::<&'static str>::new()));
    let latest = use_mut_ref(|| narration.clone());
    let ids: Vec<&'static str> = narration.sentences.iter().map(|sentence| sentence.id).collect();
    latest.replace(narration);
    let announce = announced.setter();
    use_effect_with((ids, actions), move |_| {
        announce.set(String::new());
        let timer = Timeout::new(SETTLED_MS, move || {
            let mut news = Narration::clone(&latest.borrow());
            news.sentences.retain(|sentence| !heard.borrow().contains(&sentence.id));
            heard.borrow_mut().extend(news.sentences.iter().map(|sentence| sentence.id));
            announce.set(news.text());
        });
        move || drop(timer)
    });
    (*announced).clone()
}
