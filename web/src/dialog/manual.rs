//! The link from *Help* to the page of the manual that explains what is open.
//!
//! `tests/page/manual-site.test.mjs` checks that the manual has every page that is named here.
//!
//! The manual is written after the page has been packed, so it is never in the first load, the
//! offline copy or the single file.

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::course_place;
use crate::base::words;
use crate::browser::{loader, page_url};
use crate::state::lab_handle::LabHandle;
use yew::prelude::*;

/// The page about swarms.
pub(crate) const SWARMS: &str = "manual/page.html#swarms";
/// The page about figures in Markdown.
pub(super) const MARKDOWN: &str = "manual/embedding.html#markdown-sites";
/// The page about scripts.
pub(crate) const SCRIPTS: &str = "manual/scripts.html";

/// The page about what is open.
pub(super) fn page_about(lab: &LabHandle, shows_run: bool) -> &'static str {
    let shows = |selector| matches!(gloo::utils::document().query_selector(selector), Ok(Some(_)));
    let course = course_place::fragment();
    if shows(".ask") {
        "manual/ask.html"
    } else if shows(".script") {
        SCRIPTS
    } else if shows_run && lab.read(|session| session.timeline().has_program()) {
        "manual/own-code.html"
    } else if course.as_deref().is_some_and(|it| it.starts_with(course_place::PRACTICE_LINK)) {
        "manual/problems.html"
    } else if course.is_some() {
        "manual/courses.html"
    } else if ConceptsPage::in_fragment(&page_url::fragment()).is_some() {
        "manual/page.html#the-map-and-its-concepts"
    } else if lab.read(|session| session.timeline().is_diagram()) {
        "manual/diagrams.html"
    } else if lab.read(|session| session.timeline().is_recording()) {
        "manual/traces.html"
    } else {
        "manual/page.html"
    }
}

/// Neither the single file nor the copy that `faultline figures` makes has the manual.
pub(crate) fn is_there() -> bool {
    let slim = gloo::utils::document().query_selector("meta[name=page-slim]");
    !loader::is_single_file() && matches!(slim, Ok(None))
}

/// The link opens another tab, so the run stays. A copy without the manual says where it is.
pub(super) fn link(href: &'static str) -> Html {
    if !is_there() {
        return html! { <p class="secondary-text">{ words::plain("page-help-no-manual") }</p> };
    }
    html! {
        <p class="file-row">
            <a class="button" {href} target="_blank" rel="noopener">
                { words::plain("page-help-manual") }
            </a>
        </p>
    }
}
