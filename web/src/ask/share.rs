//! What *Share* offers for a question.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::dialog;
use crate::dialog::share::{Share, Subject, Target};
use yew::prelude::*;

pub(super) fn view(fragment: &str, title: &str, send: &Callback<UserAction>) -> Html {
    dialog::add_texts();
    let labels = ["page-ask-share-link", "page-ask-share-frame"];
    let target = Target::page(fragment.to_owned(), title.to_owned(), labels);
    let subject =
        Callback::from(move |()| Subject::of_page(words::plain("page-ask-share"), target.clone()));
    html! { <Share key={fragment} {subject} send={send.clone()} /> }
}
