//! “Can it break?” It runs the search for the chosen question, and keeps the answer when it closes.

use super::every_order::EveryOrder;
use super::method::{Change, Method};
use super::parts;
use super::random_runs::RandomRuns;
use super::slices::Slices;
use crate::actions::keyboard_shortcuts::focus;
use crate::answer::{AnswerCard, PaneProps};
use crate::base::words;
use faultline_analysis::random_question::has_settings_of;
use faultline_session::Session;
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

/// A reader who has opened one step of a counter-example comes back for the next.
#[derive(Default)]
struct Kept(Cell<Option<Searches>>);

/// The searches that a protocol offers.
#[derive(Default)]
struct Searches {
    methods: Vec<Box<dyn Method>>,
    chosen: usize,
}

impl Searches {
    fn about(session: &Session, kept: Option<Self>) -> Self {
        let mut searches = kept.unwrap_or_else(|| Self::new(session));
        // The questions remain about the reader's own run while its counter-example is open.
        let shows = |run| has_settings_of(session, run);
        if searches.methods.iter().filter_map(|method| method.found()).any(shows) {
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
        Self { methods, chosen: 0 }
    }
}

pub(super) struct BreakPane {
    searches: Searches,
    slices: Slices,
    /// Why the search could not start or go on.
    error: Option<String>,
    has_new_answer: bool,
    start_button: NodeRef,
    answer: NodeRef,
}

pub(super) enum Msg {
    /// The indices of a method and of one of its questions.
    Choose(usize, usize),
    Change(Change),
    Start,
    StartWithAllRules,
    Continue,
    Stop,
}

impl Component for BreakPane {
    type Message = Msg;
    type Properties = PaneProps;

    fn create(ctx: &Context<Self>) -> Self {
        let kept = ctx.props().answers.get::<Kept>().0.take();
        Self {
            searches: ctx.props().lab.read(|session| Searches::about(session, kept)),
            slices: Slices::default(),
            error: None,
            has_new_answer: false,
            start_button: NodeRef::default(),
            answer: NodeRef::default(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.slices.stop();
        self.error = None;
        let method = &mut *self.searches.methods[self.searches.chosen];
        match msg {
            Msg::Choose(index, question) => {
                method.stop();
                self.searches.chosen = index;
                self.searches.methods[index].change(Change::Question(question));
            }
            Msg::Change(change) => method.change(change),
            Msg::Start => match method.start() {
                Ok(()) => self.slices.schedule(ctx, Msg::Continue),
                Err(reason) => self.error = Some(reason),
            },
            Msg::StartWithAllRules => {
                // The button that was pressed goes away.
                focus(self.start_button.cast());
                method.change(Change::Rule(None));
                ctx.link().send_message(Msg::Start);
            }
            Msg::Continue => {
                let mut goes_on = Ok(true);
                let is_due = self.slices.work(ctx, Msg::Continue, || {
                    goes_on = method.work();
                    goes_on == Ok(true)
                });
                if goes_on != Ok(true) {
                    method.stop();
                    (self.error, self.has_new_answer) = (goes_on.err(), true);
                }
                return is_due;
            }
            Msg::Stop => {
                method.stop();
                self.has_new_answer = true;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, method) = (ctx.link(), &*self.searches.methods[self.searches.chosen]);
        let (change, rules) = (link.callback(Msg::Change), method.rules());
        let notices: Vec<&String> = rules.iter().filter_map(|rule| rule.notice.as_ref()).collect();
        let (label, onclick) = if self.slices.is_running() {
            ("page-break-stop", link.callback(|_| Msg::Stop))
        } else {
            (method.start_label(), link.callback(|_| Msg::Start))
        };
        let class = classes!(method.found().is_none().then_some("primary-button"));
        let error = |reason: &str| words::say("page-break-error", &[("reason", reason.into())]);
        html! {
            <div class="search">
                <h2>{ words::plain("page-break-title") }</h2>
                { self.view_questions(ctx) }
                <details class="search-folded">
                    <summary>{ words::plain("page-break-options") }</summary>
                    <div class="search-form">
                        { parts::rule_choice(&rules, &change) }
                        { method.view_bounds(&change) }
                    </div>
                </details>
                <div class="search-rules-off" hidden={notices.is_empty()}>
                    { for notices.iter().map(|notice| html! { <p>{ *notice }</p> }) }
                </div>
                <button type="button" {class} ref={&self.start_button} {onclick}>
                    { words::plain(label) }
                </button>
                <p class="search-error" role="alert" hidden={self.error.is_none()}>
                    { self.error.as_deref().map(error).unwrap_or_default() }
                </p>
                { self.view_answer(ctx, method, notices.len()) }
                <div class="search-details">{ method.view_details(&ctx.props().play) }</div>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.has_new_answer) {
            self.scroll_to_answer();
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.searches.methods.iter_mut().for_each(|method| method.stop());
        ctx.props().answers.get::<Kept>().0.set(Some(std::mem::take(&mut self.searches)));
    }
}

impl BreakPane {
    /// The questions of all methods, as one list.
    fn view_questions(&self, ctx: &Context<Self>) -> Html {
        let mut options = Vec::new();
        for (index, method) in self.searches.methods.iter().enumerate() {
            let (texts, chosen) = method.questions();
            if let ([_], [only]) = (&self.searches.methods[..], &texts[..]) {
                return html! { <p>{ only }</p> };
            }
            for (question, text) in texts.into_iter().enumerate() {
                let checked = index == self.searches.chosen && question == chosen;
                let onchange = ctx.link().callback(move |_| Msg::Choose(index, question));
                options.push(html! {
                    <label>
                        <input type="radio" name="search-question" {checked} {onchange} />
                        <span>{ text }</span>
                    </label>
                });
            }
        }
        html! {
            <div class="search-questions" role="radiogroup"
                aria-label={words::plain("page-break-question")}>{ for options }</div>
        }
    }

    fn view_answer(&self, ctx: &Context<Self>, method: &dyn Method, rules_off: usize) -> Html {
        let is_busy = self.slices.is_running();
        let searching = is_busy.then(|| words::plain("page-break-searching"));
        let Some(headline) = searching.or_else(|| method.answer()) else { return Html::default() };
        let restore = words::say("page-break-restore", &[("count", rules_off.into())]);
        let buttons = html! {
            <>
                { method.view_actions(&ctx.props().play) }
                if rules_off > 0 && method.found().is_some() {
                    { parts::button(restore, ctx.link().callback(|_| Msg::StartWithAllRules)) }
                }
            </>
        };
        html! { <div ref={&self.answer}><AnswerCard {headline} {buttons} {is_busy} /></div> }
    }

    /// On a small screen the answer would appear out of sight. An embedding page is not scrolled.
    fn scroll_to_answer(&self) -> Option<()> {
        let answer = self.answer.cast::<Element>()?;
        let pane = answer.closest(".ask-content").ok()??;
        let [own, seen] = [&answer, &pane].map(Element::get_bounding_client_rect);
        if own.bottom() > seen.bottom() || own.top() < seen.top() {
            pane.set_scroll_top(pane.scroll_top() + (own.top() - seen.top()) as i32 - 70);
        }
        Some(())
    }
}
