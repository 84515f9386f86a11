//! The title of the browser's tab.

use crate::base::words;
use faultline_scenario::protocol_title;
use faultline_scenario::words::in_english;

/// Names the tab after a scenario, or after its protocol if it has no title.
pub(crate) fn name_run(protocol: &str, title: &str) {
    // All playgrounds have the same title, which would not tell their tabs apart.
    let is_general = title.is_empty() || title == in_english(|| words::plain("page-playground"));
    set(&if is_general { protocol_title(protocol) } else { title.to_owned() });
}

/// Names the tab after what it shows.
pub(crate) fn set(shown: &str) {
    let (document, title) =
        (gloo::utils::document(), [words::translated(shown), " · Faultline"].concat());
    if document.title() != title {
        document.set_title(&title);
    }
}
