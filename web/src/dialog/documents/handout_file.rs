//! Puts a handout together, and prints or saves it.

use super::pause_if_due;
use crate::base::lab::Scenario;
use crate::base::words;
use crate::browser::printing::print;
use crate::opening::local_files;
use faultline_lab::handout::Handout;
use std::rc::Rc;

/// The handout that the user has asked for.
pub(in crate::dialog) struct HandoutOrder {
    pub(in crate::dialog) title: String,
    pub(in crate::dialog) stories: Rc<Vec<Scenario>>,
    pub(in crate::dialog) with_answers: bool,
    /// Otherwise it is saved.
    pub(in crate::dialog) is_printed: bool,
}

pub(super) async fn make(order: HandoutOrder) -> Result<String, String> {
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
    if order.is_printed {
        print(&handout.body()).map_err(|_| words::plain("page-handout-cannot-print"))?;
    } else {
        let ending =
            if order.with_answers { ".handout-with-answers.html" } else { ".handout.html" };
        local_files::save(&local_files::file_name(&order.title, ending), &handout.html())
            .ok_or_else(|| words::plain("page-cannot-save"))?;
    }
    Ok(String::new())
}
