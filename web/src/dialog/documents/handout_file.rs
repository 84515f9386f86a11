//! Puts a handout together.

use super::pause_if_due;
use crate::base::words;
use crate::opening::local_files;
use faultline_lab::handout::Handout;
use faultline_scenario::Scenario;
use std::rc::Rc;
use yew::AttrValue;

/// What a handout is made from.
#[derive(Clone)]
pub(crate) struct HandoutContent {
    pub(crate) title: String,
    /// The lists of a first page for the teacher, each with its heading.
    pub(crate) notes: Vec<(String, Vec<String>)>,
    /// Their protocols are loaded.
    pub(crate) stories: Rc<Vec<Scenario>>,
}

/// A finished handout.
pub(in crate::dialog) struct HandoutFile {
    pub(in crate::dialog) name: String,
    pub(in crate::dialog) html: String,
    /// Its content alone, for the preview and for printing.
    pub(in crate::dialog) body: AttrValue,
}

pub(super) async fn make(
    content: HandoutContent,
    with_answers: bool,
) -> Result<HandoutFile, String> {
    let mut handout = Handout::new(&content.title).with_answers(with_answers);
    handout.set_notes(&content.notes);
    let mut paused_at = 0.0;
    for story in content.stories.iter() {
        let failed = |reason: faultline_scenario::Error| {
            let about =
                [("title", story.title.as_str().into()), ("reason", reason.to_string().into())];
            words::say("page-handout-failed", &about)
        };
        handout.begin_story(story).map_err(failed)?;
        while handout.work().map_err(failed)? {
            pause_if_due(&mut paused_at).await;
        }
    }
    let ending = if with_answers { ".handout-with-answers.html" } else { ".handout.html" };
    let name = local_files::file_name(&content.title, ending);
    Ok(HandoutFile { name, html: handout.html(), body: handout.body().into() })
}
