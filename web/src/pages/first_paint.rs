//! The first frames: the cluster is visible and moving before the rest of the page is built.
//!
//! `index.html` contains an empty shell with the layout of the page. The diagram is drawn into the
//! shell at once; building all buttons and lists takes as long as several frames and comes later.
//!
//! So the dimensions stand twice, in the shell and in the page; `tests/page/page-load.test.mjs`
//! compares them.

use crate::browser::clock::{end_of_task, next_frame, now_ms};
use crate::browser::mount_page;
use crate::diagram::painter::Painter;
use crate::diagram::svg_element::set;
use crate::figure::figure_view;
use crate::pages::open_from_address::RunPageProps;
use crate::pages::page::{page_class, playground_class};
use crate::pages::run_page::RunPage;
use crate::playground::{self, Extent};
use crate::state::column::Column;
use crate::widgets::frame_loop;

/// How many frames are drawn before the page is built: enough to show that the run is moving.
const FIRST_FRAMES: u32 = 2;

/// Draws the first frames, then builds the page around the diagram.
pub(crate) async fn render(start: RunPageProps) {
    let class = class_of_shell(&start).await;
    // A figure must not wait for frames: it gets none while it is out of view.
    if start.view_options.is_figure() && figure_view::load().await {
        return mount_page::replace::<RunPage>(start);
    }
    let mut last_frame_ms = now_ms();
    if attach_painter(&start, &class).is_some() {
        start.lab.draw();
        for _ in 0..FIRST_FRAMES {
            // Only the page knows where a run pauses.
            if !start.lab.read(|session| session.playback().playing())
                || start.view_options.until_ms.is_some()
            {
                break;
            }
            next_frame().await;
            let now = now_ms();
            start.lab.advance(now - last_frame_ms);
            start.lab.draw();
            frame_loop::mark_first_message(&start.lab);
            last_frame_ms = now;
        }
        // The last of these frames is painted before the page is built.
        end_of_task().await;
    }
    mount_page::replace::<RunPage>(start);
}

/// Shows a sentence in the shell, below the empty diagram.
pub(crate) fn show_sentence(text: &str) {
    let place = gloo::utils::document().query_selector(".shell .sentence").ok().flatten();
    if let Some(place) = place {
        place.set_text_content(Some(text));
    }
}

/// The classes with which the stage has the same size in the shell as in the page.
async fn class_of_shell(start: &RunPageProps) -> String {
    let (lab, options) = (&start.lab, &start.view_options);
    if playground::extent(lab, options, false) == Some(Extent::Whole)
        // Its styles come with it.
        && playground::load(lab).await
    {
        playground_class(options, Column::at_start(options)) + " shell"
    } else {
        let is_alone = !lab.has_story() && !lab.has_program();
        page_class(options, Column::at_start(options).with_details(is_alone), lab.has_story())
    }
}

/// Adds the diagram to the shell; `None` if the page has no shell.
fn attach_painter(start: &RunPageProps, class: &str) -> Option<()> {
    let find = |selector: &str| gloo::utils::document().query_selector(selector).ok().flatten();
    set(&find(".page")?, "class", class);
    if !start.view_options.has_tools() {
        find(".tools-area")?.remove();
    }
    start.lab.set_painter(Some(Painter::new(&find(".picture")?)));
    Some(())
}
