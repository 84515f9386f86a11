//! One problem: what is given on one side, and the question with its fields on the other.

use super::field::Field;
use super::given::{FigureView, view_table};
use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use crate::glossary::marked;
use crate::state::typed_texts::TypedTexts;
use faultline_teaching::problem::{Answer, Given, Part, Problem, Unreadable};
use gloo::utils::document;
use std::rc::Rc;
use yew::prelude::*;

/// How much a student is told about an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Feedback {
    /// Only that it was recorded.
    Hidden,
    /// Whether it is right, and if it is, why.
    Verdict,
    /// Also the right answer and its explanation, even before the student has answered.
    Solution,
}

/// What [`ProblemCard`] is given. Another problem needs another `key`.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// Its protocol is loaded.
    pub(crate) problem: Rc<Problem>,
    /// The answer that was submitted, if any.
    pub(crate) answer: Option<Answer>,
    pub(crate) feedback: Feedback,
    /// Help with that answer, which is shown with the verdict that it is wrong.
    #[prop_or_default]
    pub(crate) hint: Option<String>,
    /// Whether no further answer is taken.
    pub(crate) is_closed: bool,
    /// Called with each submitted answer that can be read.
    pub(crate) on_answer: Callback<Answer>,
    /// The name under which the fields are kept until they are submitted.
    #[prop_or_default]
    pub(crate) form: String,
    /// Buttons and remarks below the feedback.
    #[prop_or_default]
    pub(crate) children: Html,
}

pub(crate) struct ProblemCard {
    /// What is in the field of each part.
    typed: Vec<String>,
    /// The part that was used last, to which a click on the picture goes.
    active: usize,
    unreadable: Option<(usize, Unreadable)>,
    was_submitted: bool,
    outcome: NodeRef,
}

pub(crate) enum Msg {
    Type(usize, String),
    Focus(usize),
    /// The item with this id was clicked in the picture.
    Pick(String),
    Submit,
}

impl Component for ProblemCard {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (typed, outcome) = (first_texts(ctx.props()), NodeRef::default());
        Self { typed, active: 0, unreadable: None, was_submitted: false, outcome }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        let closes = props.is_closed && !old.is_closed;
        if props.form != old.form || props.problem != old.problem {
            (self.typed, self.active, self.unreadable) = (first_texts(props), 0, None);
        } else if closes || props.answer != old.answer {
            if closes {
                TypedTexts::InBrowser.forget(&props.form);
            }
            (self.typed, self.active, self.unreadable) = (submitted_texts(props), 0, None);
            self.was_submitted |= closes;
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { problem, is_closed, on_answer, form, .. } = ctx.props();
        match msg {
            _ if *is_closed => return false,
            Msg::Focus(index) => self.active = index,
            Msg::Type(index, text) => {
                (self.typed[index], self.active, self.unreadable) = (text, index, None);
                TypedTexts::InBrowser.keep(form, &self.typed);
            }
            Msg::Pick(id) => {
                let typed = &mut self.typed[self.active];
                *typed = problem.parts[self.active].shape.toggled(typed, &id);
                self.unreadable = None;
                TypedTexts::InBrowser.keep(form, &self.typed);
            }
            Msg::Submit => {
                self.was_submitted = true;
                match problem.read(&self.typed) {
                    Ok(answer) => {
                        // The answer fills the fields from now on, in any language.
                        TypedTexts::InBrowser.forget(form);
                        on_answer.emit(answer);
                    }
                    Err(unreadable) => self.unreadable = Some(unreadable),
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { problem, answer, feedback, is_closed, children, .. } = ctx.props();
        // A sandboxed frame may not submit a form, but Enter still clicks its button.
        let onclick = ctx.link().callback(|event: MouseEvent| {
            event.prevent_default();
            Msg::Submit
        });
        let is_hidden = *feedback == Feedback::Hidden;
        let submit = if is_hidden { "page-problem-submit" } else { "page-problem-check" };
        // A verdict is about the fields as they were submitted.
        let is_current = is_hidden || *is_closed || problem.read(&self.typed).ok() == *answer;
        let outcome = view_outcome(ctx.props(), answer.as_ref().filter(|_| is_current));
        html! {
            <div class="problem-card">
                <div class="problem-given">
                    <p>{ marked(&problem.statement) }</p>
                    <>{ for problem.given.iter().map(|given| self.view_given(ctx, given)) }</>
                </div>
                <div class="problem-answer">
                    <h2 id="problem-question">{ marked(&problem.question) }</h2>
                    <form hidden={*is_closed && answer.is_none()}>
                        { for (0..problem.parts.len()).map(|index| self.view_field(ctx, index)) }
                        <button type="submit" class="primary-button" hidden={*is_closed} {onclick}>
                            { words::plain(submit) }
                        </button>
                    </form>
                    <div class="problem-outcome" role="status" tabindex="-1" ref={&self.outcome}>
                        { outcome }
                    </div>
                    { children.clone() }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if !std::mem::take(&mut self.was_submitted) {
            return;
        }
        if self.unreadable.is_some() {
            focus(document().query_selector(".problem-field.unreadable input").ok().flatten());
        } else if ctx.props().is_closed {
            // The button that had the focus is gone.
            focus(self.outcome.cast());
        }
    }
}

impl ProblemCard {
    fn view_given(&self, ctx: &Context<Self>, given: &Given) -> Html {
        let figure = match given {
            Given::Table(table) => return view_table(table),
            Given::Figure(figure) => figure.clone(),
        };
        let shape = &ctx.props().problem.parts[self.active].shape;
        let chosen = shape.read(&self.typed[self.active]).unwrap_or_default();
        let on_pick = (!ctx.props().is_closed).then(|| ctx.link().callback(Msg::Pick));
        html! { <FigureView {figure} items={shape.items().to_vec()} {chosen} {on_pick} /> }
    }

    fn view_field(&self, ctx: &Context<Self>, index: usize) -> Html {
        let Props { problem, answer, feedback, is_closed, .. } = ctx.props();
        let (part, typed) = (&problem.parts[index], &self.typed[index]);
        let submitted = answer.as_ref().map(|answer| answer.part(index));
        let has_verdict =
            *feedback != Feedback::Hidden && part.shape.read(typed).ok().as_deref() == submitted;
        let field = Field {
            index,
            part,
            typed,
            is_closed: *is_closed,
            is_right: submitted.filter(|_| has_verdict).map(|it| it == part.right),
            unreadable: self.unreadable.as_ref().filter(|it| it.0 == index).map(|it| &it.1),
            on_type: ctx.link().callback(move |text| Msg::Type(index, text)),
            on_focus: ctx.link().callback(move |_| Msg::Focus(index)),
        };
        field.view()
    }
}

/// What the student has typed before, as long as it can still be submitted.
fn first_texts(props: &Props) -> Vec<String> {
    let typed = TypedTexts::InBrowser.load(&props.form);
    let applies = !props.is_closed && typed.len() == props.problem.parts.len();
    if applies { typed } else { submitted_texts(props) }
}

/// The submitted answer as it was understood, with one text for each field.
fn submitted_texts(Props { problem, answer, .. }: &Props) -> Vec<String> {
    let text = |(index, part): (usize, &Part)| {
        answer.as_ref().map(|answer| part.shape.show(answer.part(index))).unwrap_or_default()
    };
    problem.parts.iter().enumerate().map(text).collect()
}

fn view_outcome(Props { problem, feedback, hint, .. }: &Props, answer: Option<&Answer>) -> Html {
    let with_answer = |id: &str, answer: &Answer| {
        let line = |(index, part): (usize, &Part)| ["\n", &part.show(answer.part(index))].concat();
        let lines: String = problem.parts.iter().enumerate().map(line).collect();
        words::say(id, &[("answer", lines.into())])
    };
    let right_answer = problem.right_answer();
    let (explanation, hint) = (Some(&problem.explanation), hint.as_ref());
    let (class, heading, text) = match (answer, feedback) {
        // The hint stays while the student corrects the answer.
        (None, Feedback::Verdict) if hint.is_some() => {
            ("", words::plain("page-problem-hint"), hint)
        }
        (None, Feedback::Hidden | Feedback::Verdict) => return Html::default(),
        (None, Feedback::Solution) => {
            ("", with_answer("page-problem-answer", &right_answer), explanation)
        }
        (Some(answer), Feedback::Hidden) => {
            ("", with_answer("page-problem-recorded", answer), None)
        }
        (Some(answer), _) if problem.is_right(answer) => {
            ("is-right", words::plain("page-problem-right"), explanation)
        }
        (Some(_), Feedback::Verdict) => ("is-wrong", words::plain("page-problem-wrong"), hint),
        (Some(_), Feedback::Solution) => {
            ("is-wrong", with_answer("page-problem-corrected", &right_answer), explanation)
        }
    };
    html! {
        <div {class}>
            <b>{ heading }</b>
            if let Some(text) = text {
                <p>{ marked(text) }</p>
            }
        </div>
    }
}
