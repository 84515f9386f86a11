//! The form for the question of a step. What can decide a question is read from the run.

use super::fields::{Group, area, grouped_choice, line, text_button};
use super::step_form::StepForm;
use super::{LINE_CHARS_MAX, Msg};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, Session};
use crate::base::words;
use faultline_lab::authoring::{ConditionChoices, condition_choices, held_at};
use faultline_lab::{Expectation, Fact, PossibleOutcome, Question};
use yew::prelude::*;

/// How many answers the form offers: more do not fit below the diagram on a phone.
pub(super) const ANSWERS_MAX: usize = 5;

impl StepForm<'_> {
    /// The question: its text, its answers, and what makes each of them right.
    pub(super) fn view_question(&self, question: &Question) -> Html {
        let (link, step) = (self.ctx.link(), self.place);
        let choices = match self.is_shown() {
            true => self.lab().read(|session| condition_choices(session, self.step.at_us)),
            false => ConditionChoices::default(),
        };
        let answer = |(place, answer): (usize, &PossibleOutcome)| {
            let onclick = link.callback(move |_: MouseEvent| Msg::RemoveAnswer(step, place));
            let write = self.write(move |question| &mut question.answers[place].text);
            let remove = words::say("page-write-remove-answer", &[("number", (place + 1).into())]);
            let label = words::plain("page-write-answer");
            html! {
                <div class="answer-form">
                    { line(label, &answer.text, LINE_CHARS_MAX, &write) }
                    { self.view_condition(place, answer, &choices) }
                    <button type="button" class="text-button" {onclick}
                        hidden={question.answers.len() <= 2}>{ remove }</button>
                </div>
            }
        };
        html! {
            <fieldset>
                <legend>{ words::plain("page-write-asks") }</legend>
                { area("page-write-asked", &question.text, &self.write(|it| &mut it.text)) }
                { self.view_way_to_outcome() }
                <>{ for question.answers.iter().enumerate().map(answer) }</>
                <button type="button" class="text-button"
                    hidden={question.answers.len() >= ANSWERS_MAX}
                    onclick={link.callback(move |_: MouseEvent| Msg::AddAnswer(step))}>
                    { words::plain("page-write-add-answer") }
                </button>
                { area("page-write-because", &question.because, &self.write(|it| &mut it.because)) }
            </fieldset>
        }
    }

    /// Whether the run is between this step and the next, where its question must be decided.
    fn is_shown(&self) -> bool {
        self.step.at_us <= self.now && self.next_time().is_none_or(|next| self.now <= next)
    }

    fn write(
        &self,
        field: impl Fn(&mut Question) -> &mut String + Copy + 'static,
    ) -> Callback<String> {
        self.edit(move |draft, step, text| {
            if let Some(question) = &mut draft.steps[step].question {
                *field(question) = text;
            }
        })
    }

    /// Says what to do next, and leads to a moment at which the question can be decided.
    fn view_way_to_outcome(&self) -> Html {
        let can_decide = self.is_shown() && self.now > self.step.at_us;
        let advice = if can_decide { "page-write-decide-now" } else { "page-write-decide" };
        let (label, command) = match self.next_time() {
            Some(next) => ("page-write-to-next-step", Command::RunTo(next)),
            None => ("page-write-to-next-event", Command::NextMark),
        };
        let go = self.ctx.props().send.reform(move |_| UserAction::Do(command.clone()));
        html! {
            <>
                { text_button(label, go) }
                <p class="secondary-text">
                    { words::say(advice, &[("time", words::clock(self.now).into())]) }
                </p>
            </>
        }
    }

    /// What makes an answer right.
    fn view_condition(
        &self,
        place: usize,
        answer: &PossibleOutcome,
        choices: &ConditionChoices,
    ) -> Html {
        let group = |heading, facts: &[Fact], is_disabled| {
            let option = |fact: &Fact| (fact.text.clone(), Some(fact.condition.clone()));
            let options = facts.iter().map(option).collect();
            Group { heading: Some(heading), options, is_disabled }
        };
        let never = self.lab().read(Session::impossible_condition);
        let options = vec![
            (words::plain("page-write-if-no-other"), None),
            (words::plain("page-write-if-never"), Some(never)),
        ];
        let mut groups = [
            Group { heading: None, options, is_disabled: false },
            group("page-write-became-true", &choices.became_true, false),
            group("page-write-still-false", &choices.still_false, false),
            group("page-write-already-true", &choices.already_true, true),
        ];
        let mut offered = groups.iter().flat_map(|group| &group.options);
        let is_offered = offered.any(|(_, condition)| *condition == answer.condition);
        if let Some(earlier) = answer.condition.as_ref().filter(|_| !is_offered) {
            groups[0].options.insert(0, (self.with_time(earlier), Some(earlier.clone())));
        }
        let held = |it| self.lab().read(|session| held_at(session, it, self.step.at_us));
        let step = self.place;
        let set = self.ctx.link().callback(move |condition| Msg::Decide(step, place, condition));
        html! {
            <>
                { grouped_choice("page-write-if", &groups, &answer.condition, &set) }
                if self.is_shown() && answer.condition.as_ref().is_some_and(held) {
                    <p class="warning">{ words::plain("page-write-held") }</p>
                }
            </>
        }
    }

    fn with_time(&self, condition: &Expectation) -> String {
        let fact = self.lab().read(|session| session.condition_text(condition));
        let time = words::clock(condition.at_us);
        words::say("page-write-if-at", &[("fact", fact.into()), ("time", time.into())])
    }
}
