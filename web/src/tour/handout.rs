//! What a tour's handout has: a page for the teacher, and all its scripts.

use super::contents::Tour;
use crate::base::words;
use crate::browser::clock::end_of_task;
use crate::browser::run_chunks::load_protocol;
use crate::dialog::share::HandoutContent;
use crate::opening::scenario_loading::load_views;
use faultline_scenario::script;
use std::rc::Rc;

/// Plays the scripts. Returns nothing if a part of the program could not be loaded.
pub(super) async fn content(tour: Tour) -> Option<HandoutContent> {
    let mut stories = Vec::new();
    for (index, text) in tour.scripts.iter().enumerate() {
        if let Some(protocol) = script::missing_protocol(text)
            && !load_protocol(protocol).await
        {
            return None;
        }
        let story = tour.play(index).ok()?;
        if !load_views(&story).await {
            return None;
        }
        stories.push(story);
        end_of_task().await;
    }
    Some(HandoutContent { title: tour.title(), notes: notes(tour), stories: Rc::new(stories) })
}

fn notes(tour: Tour) -> Vec<(String, Vec<String>)> {
    let owned = |texts: &[&str]| Vec::from_iter(texts.iter().map(|text| (*text).to_owned()));
    let chapters = tour.chapters().into_iter().map(|(title, _)| title).collect();
    vec![
        (words::plain("page-tour-goals"), owned(tour.goals)),
        (words::plain("page-tour-chapters"), chapters),
        (words::plain("page-tour-simplified"), owned(tour.simplified)),
        (words::plain("page-tour-reading"), owned(tour.reading)),
    ]
}
