//! The list of all kinds of problem.

use super::variant::tally;
use super::{Page, kind_link};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::course::parts::{link_button, link_to};
use crate::glossary;
use faultline_teaching::problem::{Kind, kinds};
use yew::prelude::*;

const FIRST_EXERCISE_LINK: &str = "p=code&scene=exercise-echo";

pub(super) fn view(send: &Callback<UserAction>) -> Html {
    let card = |kind: &Kind| {
        let concept = kind.concepts.first().and_then(|id| glossary::map()?.get(id));
        html! {
            <li>
                <b>{ for concept.map(|concept| concept.title.clone()) }</b>
                { link_to(&kind_link(kind), "course-item-title", kind.title(), send) }
                <p>{ kind.summary() }</p>
                if let Some(tally) = tally(kind) {
                    <span class="practice-tally">{ tally }</span>
                }
            </li>
        }
    };
    html! {
        <>
            <div class="course-head">
                <h1 tabindex="-1">{ words::plain("page-practice") }</h1>
                <p>
                    { words::plain("page-practice-introduction") }{ " " }
                    { link_to(FIRST_EXERCISE_LINK, "", words::plain("page-practice-code"), send) }
                </p>
                { link_button(&Page::Exam(Vec::new()).fragment(), "page-exam-make", send) }
            </div>
            <ul class="practice-kinds">{ for kinds().map(card) }</ul>
        </>
    }
}
