//! The questions about the algorithm in the tab *Ask*. Each is answered by searching many runs.

mod break_pane;
mod change_pane;
mod depth_chart;
mod every_order;
mod method;
mod parts;
mod random_runs;
mod slices;
mod spread_chart;
mod spread_form;
mod spread_pane;

use crate::answer::Pane;
use crate::base::words;
use crate::browser::mount_page::add_styles;
use break_pane::BreakPane;
use change_pane::ChangePane;
use faultline_ask::{changes, spread};
use spread_pane::SpreadPane;
use yew::prelude::*;

/// The questions, in the order of the list.
pub(crate) static PANES: &[Pane] = &[
    Pane {
        id: "spread",
        title: "page-spread-title",
        is_offered: |session| spread::is_offered(session.timeline().protocol()),
        view: |props| html! { <SpreadPane ..props /> },
    },
    Pane {
        id: "break",
        title: "page-break-title",
        is_offered: |_| true,
        view: |props| html! { <BreakPane ..props /> },
    },
    Pane {
        id: "change",
        title: "page-change-title",
        is_offered: |session| changes::is_offered(session.timeline().protocol()),
        view: |props| html! { <ChangePane ..props /> },
    },
];

/// To be called once, before a title or a pane is shown.
pub(crate) fn add_styles_and_texts() {
    crate::why::add_styles_and_texts();
    // Without their styles the panes are ugly, and still work.
    let _ = add_styles(concat!(include_str!("search.css"), include_str!("spread.css")));
    words::add(include_str!(concat!(env!("OUT_DIR"), "/search.txt")));
}
