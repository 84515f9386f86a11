//! “Is it safe with a changed rule?” The reader rewords a line, may predict the result, and asks.

use super::parts;
use super::slices::Slices;
use crate::actions::keyboard_shortcuts::focus;
use crate::answer::{AnswerCard, PaneProps, play_button};
use crate::base::words;
use crate::why::CodeLine;
use faultline_ask::changes::{self, Change, Finding, Inquiry, Verdict};
use faultline_explain::why::{AlgorithmLine, Wording, algorithm_lines};
use faultline_scenario::Scenario;
use std::cell::Cell;
use yew::prelude::*;

/// A reader who has played the run comes back to its answer.
#[derive(Default)]
struct Kept(Cell<Option<Asked>>);

/// A question that is being answered, or has been.
struct Asked {
    change: Change,
    prediction: Option<Verdict>,
    inquiry: Inquiry,
}

pub(super) struct ChangePane {
    /// The original algorithm, whatever the reader's run has changed.
    lines: Vec<AlgorithmLine>,
    change: Option<Change>,
    asked: Option<Asked>,
    error: Option<String>,
    slices: Slices,
    heading: NodeRef,
    card: NodeRef,
}

pub(super) enum Msg {
    Choose(Option<Wording>),
    Ask(Option<Verdict>),
    Continue,
    Stop,
}

impl Component for ChangePane {
    type Message = Msg;
    type Properties = PaneProps;

    fn create(ctx: &Context<Self>) -> Self {
        let original =
            Scenario::plain(ctx.props().lab.read(|session| session.timeline().protocol()), 1);
        let mut pane = Self {
            lines: original.as_ref().map(algorithm_lines).unwrap_or_default(),
            change: None,
            asked: None,
            error: None,
            slices: Slices::default(),
            heading: NodeRef::default(),
            card: NodeRef::default(),
        };
        pane.choose(ctx, &ctx.props().detail);
        let kept = ctx.props().answers.get::<Kept>().0.take();
        pane.asked = kept.filter(|kept| Some(&kept.change) == pane.change.as_ref());
        pane
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        // Each of the buttons goes away when it is pressed, so the focus has to move.
        match msg {
            Msg::Choose(wording) => {
                let id = wording.map_or("", |wording| wording.id);
                self.choose(ctx, id);
                ctx.props().on_detail.emit(id.to_owned());
                focus(self.heading.cast());
            }
            Msg::Ask(prediction) => {
                let Some(change) = self.change.clone() else { return false };
                match Inquiry::start(&change) {
                    Ok(inquiry) => self.asked = Some(Asked { change, prediction, inquiry }),
                    Err(error) => self.error = Some(error.to_string()),
                }
                self.slices.schedule(ctx, Msg::Continue);
                focus(self.card.cast());
            }
            Msg::Continue => {
                let step = || self.asked.as_mut().is_some_and(|asked| asked.inquiry.work());
                return self.slices.work(ctx, Msg::Continue, step);
            }
            Msg::Stop => {
                self.asked = None;
                focus(self.card.cast());
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &PaneProps) -> bool {
        if ctx.props().detail != before.detail {
            self.choose(ctx, &ctx.props().detail);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let choose = ctx.link().callback(Msg::Choose);
        // Once a line is changed, only its rule is shown.
        let is_shown = |rule: &&[AlgorithmLine]| {
            let change = self.change.as_ref();
            change.is_none_or(|change| rule.iter().any(|line| line.id == change.line))
        };
        let lines = self.lines.chunk_by(|_, next| next.depth > 0).filter(is_shown).flatten();
        let line = |line: &AlgorithmLine| {
            html! { <CodeLine key={line.id} line={line.clone()} choose={Some(choose.clone())} /> }
        };
        html! {
            <div class="search">
                <h2 tabindex="-1" ref={&self.heading}>{ words::plain("page-change-title") }</h2>
                <p class="search-error" role="alert" hidden={self.error.is_none()}>
                    { self.error.as_deref().unwrap_or_default() }
                </p>
                <p class="secondary-text" hidden={self.change.is_some()}>
                    { words::plain("page-change-hint") }
                </p>
                <ol class="pseudocode">{ for lines.map(line) }</ol>
                if self.change.is_some() {
                    <button type="button" class="text-button" onclick={choose.reform(|_| None)}>
                        { words::plain("page-change-another") }
                    </button>
                    <div tabindex="-1" ref={&self.card}>{ self.view_card(ctx) }</div>
                }
            </div>
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        let answered = self.asked.take().filter(|asked| asked.inquiry.finding().is_some());
        ctx.props().answers.get::<Kept>().0.set(answered);
    }
}

impl ChangePane {
    /// Makes the change with this id the only one. With an empty id there is none.
    fn choose(&mut self, ctx: &Context<Self>, id: &str) {
        self.asked = None;
        self.change =
            changes::change(ctx.props().lab.read(|session| session.timeline().protocol()), id).ok();
        let is_unknown = self.change.is_none() && !id.is_empty();
        self.error = is_unknown.then(|| words::plain("page-change-unknown"));
        for wording in self.lines.iter_mut().flat_map(|line| &mut line.wordings) {
            wording.is_chosen = wording.id == id;
        }
    }

    fn view_card(&self, ctx: &Context<Self>) -> Html {
        let Some(Asked { prediction, inquiry, .. }) = &self.asked else {
            return view_predictions(&ctx.link().callback(Msg::Ask));
        };
        if let Some(finding) = inquiry.finding() {
            return view_finding(finding, *prediction, &ctx.props().play);
        }
        let stop = ctx.link().callback(|_| Msg::Stop);
        html! {
            <AnswerCard headline={inquiry.status()} is_busy=true
                buttons={parts::button(words::plain("page-break-stop"), stop)}>
                <progress max="100" value={inquiry.percent().to_string()}
                    aria-label={inquiry.status()} />
            </AnswerCard>
        }
    }
}

fn view_predictions(ask: &Callback<Option<Verdict>>) -> Html {
    let predict =
        |verdict: Verdict| parts::button(verdict.label(), ask.reform(move |_| Some(verdict)));
    let buttons = html! {
        <>
            { for Verdict::ALL.map(predict) }
            <button type="button" class="text-button" onclick={ask.reform(|_| None)}>
                { words::plain("page-change-ask") }
            </button>
        </>
    };
    html! { <AnswerCard headline={words::plain("page-change-predict")} {buttons} /> }
}

fn view_finding(finding: &Finding, prediction: Option<Verdict>, play: &Callback<Scenario>) -> Html {
    let button = |label: &str, run: Option<&Scenario>| {
        run.map(|run| parts::button(words::plain(label), parts::opens(run, play)))
    };
    let buttons = html! {
        <>
            <>{ for finding.run.as_ref().map(|run| play_button(parts::opens(run, play))) }</>
            <>{ for button("page-change-original", finding.original.as_ref()) }</>
            <>{ for button("page-break-puzzle", finding.puzzle.as_ref()) }</>
        </>
    };
    let feedback = prediction.map(|predicted| {
        let agrees = predicted == finding.verdict;
        let text = if agrees { "page-change-agrees" } else { "page-change-differs" };
        html! { <p>{ words::say(text, &[("prediction", predicted.label().into())]) }</p> }
    });
    html! {
        <AnswerCard opening={finding.cluster.join(" ")} headline={finding.sentence.clone()}
            {buttons} note={finding.scope.join(" ")}>
            <p hidden={finding.remark.is_none()}>
                { finding.remark.as_deref().unwrap_or_default() }
            </p>
            { feedback.unwrap_or_default() }
            // Open, the steps would push the buttons out of sight and give the puzzle away.
            <details class="search-folded" hidden={finding.steps.is_empty()}>
                <summary>{ words::plain("page-change-steps") }</summary>
                <ol class="search-steps">
                    { for finding.steps.iter().map(|step| html! { <li>{ step }</li> }) }
                </ol>
            </details>
        </AnswerCard>
    }
}
