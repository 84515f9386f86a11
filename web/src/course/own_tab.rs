//! A course in a frame whose storage ends when the browser quits. Unless the host keeps the
//! progress, the course is followed in a tab of its own, where the storage lasts.

use super::parts::{button, card};
use super::screen::Screen;
use super::shelf::OpenCourse;
use crate::base::words;
use crate::browser::page_url;
use crate::dialog::share::CopyField;
use crate::state::progress;
use yew::prelude::*;

/// What such a frame shows in place of an item.
pub(super) fn redirect(screen: &Screen) -> Option<Screen> {
    match screen {
        Screen::Item(open, _) if progress::needs_own_tab() => Some(Screen::Overview(open.clone())),
        _ => None,
    }
}

/// The card that leads to the tab. A sandbox may forbid tabs, so the link can also be copied.
pub(super) fn view(open: &OpenCourse) -> Html {
    let url = page_url::share_url(open.shared_link(), "");
    let stay = Callback::from(|()| progress::stay_in_frame());
    let content = html! {
        <>
            <p>{ words::plain("page-own-tab-about") }</p>
            <div class="course-buttons">
                <a class="button primary-button" href={url.clone()} target="_blank">
                    { words::plain("page-own-tab-open") }
                </a>
                { button("page-own-tab-stay", "", stay) }
            </div>
            <CopyField label={words::plain("page-course-share-link")} text={url} rows=2 />
        </>
    };
    card("page-own-tab", content)
}
