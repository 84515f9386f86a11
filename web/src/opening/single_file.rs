//! Saves the whole page as one HTML file that opens a scenario or a course.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::loader;
use crate::opening::local_files;
use faultline_lab::single_file::{Opens, fill};
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// A banner says that the file is on its way if it takes longer than this, in milliseconds.
const SLOW_MS: u32 = 1_000;

/// Offers the file for download, once it has arrived. A banner says if that is slow, or fails.
pub(crate) fn save(fragment: String, title: String, send: Callback<UserAction>) {
    let was_slow = Rc::new(Cell::new(false));
    let timer = {
        let (was_slow, send) = (was_slow.clone(), send.clone());
        Timeout::new(SLOW_MS, move || {
            was_slow.set(true);
            send.emit(UserAction::Banner(Some(words::plain("page-file-on-its-way"))));
        })
    };
    spawn_local(async move {
        let problem = download(&fragment, &title).await.err();
        drop(timer);
        if problem.is_some() || was_slow.get() {
            send.emit(UserAction::Banner(problem));
        }
    });
}

/// Fetches the file and offers it for download. Returns its name, or why it was not saved.
pub(crate) async fn download(fragment: &str, title: &str) -> Result<String, String> {
    let opens = Opens { fragment, title, ..Opens::default() };
    let page = loader::fetch_single_file().await.and_then(|page| fill(&page, &opens));
    let page = page.ok_or_else(|| words::plain("page-file-missing"))?;
    let name = local_files::file_name(title, ".html");
    local_files::save(&name, &page).ok_or_else(|| words::plain("page-cannot-save"))?;
    Ok(name)
}
