//! The facts on the open card: loads their code, keeps them up to date, and draws them.
//!
//! The run waits while a card is open, so the facts stay true without being read in every frame.

use super::{Handling, Msg};
use crate::actions::allowed::Inspection;
use crate::actions::user_actions::{Selection, Topic, UserAction};
use crate::base::words;
use crate::browser::run_chunks::load_protocol;
use crate::stage::Props;
use crate::stage::facts::card_facts;
use crate::state::lab_handle::ViewVersion;
use faultline_explain::cards::{Card, Field, Verdict};
use faultline_explain::playground::KnobOffer;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Default)]
pub(super) struct ShownFacts {
    /// The protocol whose code was asked for, and once that is known, whether it has arrived.
    protocol: &'static str,
    is_loaded: Option<bool>,
    /// What the facts are about. Reading them plays a copy of the run, so it is done once.
    read_for: Option<(Selection, ViewVersion)>,
    pub(super) card: Option<Card>,
    pub(super) knobs: Vec<KnobOffer>,
}

impl ShownFacts {
    /// Loads the chunk, and that of the protocol, which has its reasons.
    pub(super) fn load(&mut self, ctx: &Context<Handling>) {
        let protocol = ctx.props().stage.lab.read(|session| session.timeline().protocol());
        if std::mem::replace(&mut self.protocol, protocol) != protocol {
            self.is_loaded = None;
            let report = ctx.link().callback(move |it| Msg::FactsLoaded(protocol, it));
            spawn_local(async move {
                report.emit(card_facts::load().await && load_protocol(protocol).await);
            });
        }
    }

    pub(super) fn finish_loading(&mut self, protocol: &str, is_loaded: bool) {
        if protocol == self.protocol {
            self.is_loaded = Some(is_loaded);
        }
    }

    /// Lets the next card try again.
    pub(super) fn forget_failure(&mut self) {
        if self.is_loaded == Some(false) {
            self.protocol = "";
        }
    }

    pub(super) fn is_loading(&self) -> bool {
        self.is_loaded.is_none()
    }

    /// Reads the facts if the card has another subject, or the run has changed.
    pub(super) fn follow(&mut self, ctx: &Context<Handling>) {
        let Props { lab, menu, .. } = &ctx.props().stage;
        if menu.is_some() {
            self.load(ctx);
        }
        let subject = if self.is_loaded == Some(true) { *menu } else { None };
        let wanted = subject.map(|subject| (subject, lab.view_version()));
        if std::mem::replace(&mut self.read_for, wanted) == wanted {
            return;
        }
        (self.card, self.knobs) = (None, Vec::new());
        if let Some((chunk, subject)) = card_facts::loaded().zip(subject) {
            self.card =
                lab.read_displayed(|session, display| (chunk.card)(session, display, subject));
            if let Selection::Node(node) = subject {
                self.knobs = lab.read(|session| (chunk.knobs_at)(session, node));
            }
        }
    }

    pub(super) fn view(&self, stage: &Props) -> Html {
        if self.is_loaded == Some(false) {
            return html! { <p>{ words::plain("page-card-not-loaded") }</p> };
        }
        let Some(card) = &self.card else { return Html::default() };
        let field = |field: &Field| {
            html! { <div><dt>{ &field.label }</dt><dd>{ &field.value }</dd></div> }
        };
        html! { <>
            if !card.fields.is_empty() {
                <dl class="card-fields">{ for card.fields.iter().map(field) }</dl>
            } else if matches!(stage.menu, Some(Selection::Message(_) | Selection::Sent(_))) {
                <p>{ words::plain("page-card-no-fields") }</p>
            }
            { card.verdict.as_ref().map(|verdict| view_verdict(stage, verdict)) }
        </> }
    }
}

fn view_verdict(stage: &Props, verdict: &Verdict) -> Html {
    let event = verdict.event;
    let topic = stage.menu.map_or(Topic::Current, |card| Topic::Verdict(card, event));
    let onclick = stage.send.reform(move |_| UserAction::ExplainTopic(topic.clone()));
    html! {
        <p class="card-verdict">
            <b>{ &verdict.headline }</b>{ [" ", &verdict.reason, " "].concat() }
            if verdict.rule.is_some() && stage.allowed.inspection >= Inspection::Causes {
                <button type="button" {onclick}>{ words::plain("page-card-rule") }</button>
            }
        </p>
    }
}
