//! Puts a handout together.

use super::pause_if_due;
use crate::base::lab::Scenario;
use crate::base::words;
use crate::opening::local_files;
use faultline_lab::handout::Handout;
use std::rc::Rc;
use yew::AttrValue;

/// The handout that the user has asked for.
#[derive(Clone)]
pub(in crate::dialog) struct HandoutOrder {
    pub(in crate::dialog) title: String,
    pub(in crate::dialog) stories: Rc<Vec<Scenario>>,
    pub(in crate::dialog) with_answers: bool,
}

/// A finished handout.
pub(in crate::dialog) struct HandoutFile {
    pub(in crate::dialog) name: String,
    pub(in crate::dialog) html: String,
    /// Its content alone, for the preview and for printing.
    pub(in crate::dialog) body: AttrValue,
}

pub(super) async fn make(order: HandoutOrder) -> Result<HandoutFile, String> {
    let mut handout = Handout::new(&order.title).with_answers(order.with_answers);
    let mut paused_at = 0.0;
    for story in order.stories.iter() {
        let failed = |reason: faultline_lab::Error| {
            let about =
                [("title", story.title.as_str().into()), ("reason", reason.to_string().into())];
            words::say("page-handout-failed", &about)
        };
        handout.begin_story(story).map_err(failed)?;
        while handout.work().map_err(failed)? {
            pause_if_due(&mut paused_at).await;
        }
    }
    let ending = if order.with_answers { ".handout-with-answers.html" } else { ".handout.html" };
    let name = local_files::file_name(&order.title, ending);
    Ok(HandoutFile { name, html: handout.html(), body: handout.body().into() })
}
