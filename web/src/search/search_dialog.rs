//! The dialog itself: it runs the chosen search in slices, and keeps the answers when it closes.

use super::every_order::EveryOrder;
use super::method::{Change, Method, Verdict};
use super::parts;
use super::random_runs::RandomRuns;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Session, load_protocol};
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::dialog::Modal;
use crate::state::lab_handle::LabHandle;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use web_sys::Element;
use yew::prelude::*;

/// How long the search works at a time, in milliseconds. In between, the browser handles input.
const WORK_MS: f64 = 20.0;
/// How often its progress is drawn.
const REDRAW_MS: f64 = 100.0;

thread_local! {
    /// A reader who has opened one step of a counter-example comes back for the next.
    static KEPT: RefCell<Option<Searches>> = const { RefCell::new(None) };
}

/// The searches that a protocol offers.
struct Searches {
    protocol: &'static str,
    methods: Vec<Box<dyn Method>>,
    chosen: usize,
}

impl Searches {
    fn about(session: &Session) -> Self {
        let kept = KEPT.take().filter(|kept| kept.protocol == session.protocol());
        let mut searches = kept.unwrap_or_else(|| Self::new(session));
        // The questions remain about the reader's own run while its counter-example is open.
        if searches.methods.iter().any(|method| method.has_found(session)) {
            return searches;
        }
        searches.methods.iter_mut().for_each(|method| method.follow(session));
        if !searches.methods[searches.chosen].suits_run() {
            searches.chosen = searches.methods.iter().position(|it| it.suits_run()).unwrap_or(0);
        }
        searches
    }

    fn new(session: &Session) -> Self {
        let mut methods: Vec<Box<dyn Method>> = vec![Box::new(RandomRuns::about(session))];
        if let Some(every_order) = EveryOrder::about(session) {
            methods.insert(0, Box::new(every_order));
        }
        Self { protocol: session.protocol(), methods, chosen: 0 }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) send: Callback<UserAction>,
}

#[derive(Default)]
pub(super) struct SearchDialog {
    /// `None` until all of the protocol is loaded.
    searches: Option<Searches>,
    /// The next slice of the search, while it runs. Dropping it cancels the slice.
    next_slice: Option<Timeout>,
    drawn_ms: f64,
    /// Why the search could not start or go on.
    error: Option<String>,
    has_new_answer: bool,
    start_button: NodeRef,
    answer: NodeRef,
}

pub(super) enum Msg {
    ProtocolLoaded(bool),
    Choose(usize),
    Change(Change),
    Start,
    StartWithAllRules,
    Continue,
    Stop,
}

impl Component for SearchDialog {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        // The first load has only a part of the first protocol.
        let protocol = ctx.props().lab.read(Session::protocol);
        let loaded = ctx.link().callback(Msg::ProtocolLoaded);
        wasm_bindgen_futures::spawn_local(
            async move { loaded.emit(load_protocol(protocol).await) },
        );
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        (self.next_slice, self.error) = (None, None);
        let Some(searches) = &mut self.searches else {
            match msg {
                Msg::ProtocolLoaded(true) => {
                    self.searches = Some(ctx.props().lab.read(Searches::about));
                }
                _ => self.error = Some(words::plain("page-break-not-loaded")),
            }
            return true;
        };
        let method = &mut *searches.methods[searches.chosen];
        let is_slice = matches!(msg, Msg::Continue);
        let goes_on = match msg {
            Msg::ProtocolLoaded(_) | Msg::Stop => Ok(false),
            Msg::Choose(index) => {
                method.stop();
                searches.chosen = index;
                return true;
            }
            Msg::Change(change) => {
                method.change(change);
                return true;
            }
            Msg::Start => method.start().map(|()| true),
            Msg::StartWithAllRules => {
                // The button that was pressed goes away.
                focus(self.start_button.cast::<Element>());
                method.change(Change::Rule(None));
                method.start().map(|()| true)
            }
            Msg::Continue => work_for_a_slice(method),
        };
        if goes_on == Ok(true) {
            let link = ctx.link().clone();
            self.next_slice = Some(Timeout::new(0, move || link.send_message(Msg::Continue)));
            return !is_slice || now_ms() - self.drawn_ms >= REDRAW_MS;
        }
        method.stop();
        let say = |reason: String| words::say("page-break-error", &[("reason", reason.into())]);
        self.error = goes_on.err().map(say);
        self.has_new_answer = true;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let send = &ctx.props().send;
        html! {
            <Modal title={words::plain("page-break-title")} send={send.clone()}>
                <div class="search">
                    if let Some(searches) = &self.searches {
                        { self.view_form(ctx, searches) }
                        { self.view_result(ctx, &*searches.methods[searches.chosen]) }
                    } else {
                        <p role="status">
                            { self.error.clone().unwrap_or(words::plain("page-loading-part")) }
                        </p>
                    }
                </div>
            </Modal>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.drawn_ms = now_ms();
        if std::mem::take(&mut self.has_new_answer) {
            self.scroll_to_answer();
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Some(mut searches) = self.searches.take() {
            searches.methods.iter_mut().for_each(|method| method.stop());
            KEPT.set(Some(searches));
        }
    }
}

impl SearchDialog {
    fn view_form(&self, ctx: &Context<Self>, searches: &Searches) -> Html {
        let (link, method) = (ctx.link(), &searches.methods[searches.chosen]);
        let (change, rules) = (link.callback(Msg::Change), method.rules());
        let [_, start, rule_off] = method.labels();
        let (label, onclick) = match self.next_slice {
            Some(_) => ("page-break-stop", link.callback(|_| Msg::Stop)),
            None => (start, link.callback(|_| Msg::Start)),
        };
        let tabs = searches.methods.iter().enumerate().map(|(index, method)| {
            html! {
                <button type="button" aria-pressed={(index == searches.chosen).to_string()}
                    onclick={link.callback(move |_| Msg::Choose(index))}>
                    { words::plain(method.labels()[0]) }
                </button>
            }
        });
        let off = rules.iter().filter(|(_, is_off)| *is_off);
        let off: Vec<String> =
            off.map(|(rule, _)| words::say(rule_off, &[("rule", rule.as_str().into())])).collect();
        html! {
            <div class="search-form">
                <div class="search-methods" role="group" hidden={searches.methods.len() < 2}
                    aria-label={words::plain("page-break-method")}>{ for tabs }</div>
                { method.view_question(&change) }
                { parts::rule_choice(&rules, &change) }
                <div class="search-rules-off" hidden={off.is_empty()}>
                    { for off.iter().map(|text| html! { <p>{ text }</p> }) }
                </div>
                <button type="button" class="primary-button" ref={&self.start_button} {onclick}>
                    { words::plain(label) }
                </button>
                <p class="warning" role="alert" hidden={self.error.is_none()}>
                    { self.error.as_deref().unwrap_or_default() }
                </p>
            </div>
        }
    }

    fn view_result(&self, ctx: &Context<Self>, method: &dyn Method) -> Html {
        let (link, answer) = (ctx.link(), method.answer());
        let rules_off = method.rules().iter().filter(|(_, is_off)| *is_off).count();
        let may_restore = rules_off > 0 && matches!(answer, Some((Verdict::Broken, _)));
        let restore = words::say("page-break-restore", &[("count", rules_off.into())]);
        html! {
            <div class="search-result">
                { parts::answer(answer, &self.answer) }
                <div class="search-actions">
                    { method.view_actions(&ctx.props().send) }
                    if may_restore {
                        { parts::button(restore, link.callback(|_| Msg::StartWithAllRules)) }
                    }
                </div>
                <div class="search-details">{ method.view_details(&ctx.props().send) }</div>
            </div>
        }
    }

    /// On a small screen the answer would appear out of sight.
    fn scroll_to_answer(&self) -> Option<()> {
        let answer = self.answer.cast::<Element>()?;
        let dialog = answer.closest("dialog").ok()??;
        let [own, seen] = [&answer, &dialog].map(Element::get_bounding_client_rect);
        if own.bottom() > seen.bottom() || own.top() < seen.top() {
            dialog.set_scroll_top(dialog.scroll_top() + (own.top() - seen.top()) as i32 - 70);
        }
        Some(())
    }
}

/// Returns whether there is more to do.
fn work_for_a_slice(method: &mut dyn Method) -> Result<bool, String> {
    let began = now_ms();
    while method.work()? {
        if now_ms() - began >= WORK_MS {
            return Ok(true);
        }
    }
    Ok(false)
}
