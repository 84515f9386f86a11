//! One practice variant, with feedback at once and as many tries as the student likes.

use super::{Page, Variant, attempts, kind_link};
use crate::actions::concepts_page::ConceptsPage;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::course::parts::{button, link_button, link_to};
use crate::glossary;
use crate::problem::{Feedback, ProblemCard};
use faultline_lab::problem::Answer;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) variant: Variant,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Practice(Props { variant, send }: &Props) -> Html {
    let (redraw, noted) = (use_force_update(), variant.clone());
    let note = Callback::from(move |answer: Option<Answer>| {
        attempts::note(&noted, answer);
        redraw.force_update();
    });
    let Variant { kind, number, problem } = variant;
    let (answer, is_closed) =
        attempts::of(variant).map_or((None, false), |it| (it.answer, it.is_over));
    let feedback = if is_closed { Feedback::Solution } else { Feedback::Verdict };
    let solution = Page::Solution(variant.clone()).fragment();
    let another = words::plain("page-practice-another");
    let class = if is_closed { "button primary-button" } else { "button" };
    let concept = |id: &&str| {
        let link = ConceptsPage::Concept((*id).to_owned()).fragment();
        Some(link_to(&link, "", &glossary::map()?.get(id)?.title, send))
    };
    html! {
        <>
            <div class="course-head">
                <h1 tabindex="-1">{ kind.title() }</h1>
                <p>{ words::say("page-practice-variant", &[("number", (*number).into())]) }</p>
                if let Some(tally) = attempts::tally(kind) {
                    <span class="practice-tally">{ tally }</span>
                }
            </div>
            <ProblemCard problem={problem.clone()} {answer} {feedback} {is_closed}
                on_answer={note.reform(Some)} form={format!("{} {number}", kind.name())}>
                <div class="course-buttons practice-buttons">
                    if is_closed {
                        { link_button(&solution, "page-practice-solution", send) }
                    } else {
                        { button("page-practice-reveal", "", note.reform(|()| None)) }
                    }
                    { link_to(&kind_link(kind), class, another, send) }
                </div>
            </ProblemCard>
            <p class="practice-concepts">
                { words::plain("page-practice-concepts") }
                <>{ for kind.concepts.iter().filter_map(concept) }</>
            </p>
        </>
    }
}
