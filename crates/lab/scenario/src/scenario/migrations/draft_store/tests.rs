//! A storage that tabs share.

use super::*;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

#[derive(Default)]
struct Browser {
    entries: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
    clock: Cell<u64>,
}

impl DraftStorage for &Browser {
    fn ids(&self) -> Vec<String> {
        self.entries.borrow().keys().cloned().collect()
    }

    fn read(&self, id: &str) -> Option<String> {
        self.entries.borrow().get(id).cloned()
    }

    fn write(&mut self, id: &str, text: &str) -> bool {
        if !self.is_full.get() {
            self.entries.borrow_mut().insert(id.to_owned(), text.to_owned());
        }
        !self.is_full.get()
    }

    fn remove(&mut self, id: &str) {
        self.entries.borrow_mut().remove(id);
    }

    fn new_id(&mut self) -> String {
        self.now_ms().to_string()
    }

    fn now_ms(&self) -> u64 {
        self.clock.replace(self.clock.get() + 1) + 1
    }
}

fn draft(title: &str) -> Option<StoryDraft> {
    let text =
        format!(r#"{{"protocol":"raft","run":"R","title":"{title}","summary":"","steps":[]}}"#);
    Some(StoryDraft::from_json(&text).expect("it is a draft"))
}

/// The title of each row, or the text that cannot be read, and whether it is in the storage.
fn listed(mut browser: &Browser, of_tab: Option<StoryDraft>) -> Vec<(String, bool)> {
    let summary = |row: DraftRow| match row.content {
        DraftContent::Story(draft, _) => (draft.title, row.id.is_some()),
        DraftContent::Unreadable(text) => (text, row.id.is_some()),
    };
    stored_drafts(&mut browser, of_tab).into_iter().map(summary).collect()
}

#[test]
fn an_entry_that_cannot_be_read_is_listed_and_stays_as_it_is() {
    let browser = Browser::default();
    assert_eq!(listed(&browser, draft("Mine")), [("Mine".to_owned(), true)]);
    let (id, whole) = browser.entries.borrow_mut().pop_first().expect("it is there");
    let mut damaged: Vec<String> =
        (0..whole.len()).step_by(7).map(|it| whole[..it].into()).collect();
    damaged.extend(["null".into(), "[".repeat(100_000), whole.clone() + &" ".repeat(1 << 20)]);
    damaged.push(whole.replacen(r#""format":1"#, r#""format":2"#, 1));
    for text in damaged {
        browser.entries.replace([(id.clone(), text.clone())].into());
        assert_eq!(listed(&browser, draft("New")), [("New".to_owned(), true), (text, true)]);
    }
}

#[test]
fn a_draft_that_does_not_fit_stays_in_the_tab_and_displaces_none() {
    let browser = Browser::default();
    browser.is_full.set(true);
    assert_eq!(listed(&browser, draft("Mine")), [("Mine".to_owned(), false)]);
    browser.is_full.set(false);
    assert!(!listed(&browser, draft(&"long".repeat(300_000)))[0].1);
    for _ in 0..DRAFTS_MAX {
        assert!(listed(&browser, draft("Other"))[0].1);
    }
    let rows = listed(&browser, draft("Mine"));
    assert_eq!((&rows[0], rows.len()), (&("Mine".to_owned(), false), DRAFTS_MAX + 1));
}

#[test]
fn a_draft_without_points_has_no_further_keys() {
    let kept = concat!(
        r#"{"protocol":"raft","run":"R","title":"T","summary":"","steps":[{"at_us":1,"#,
        r#""text":"A","exercise":{"text":"B","goal":{"role":"leader"}}}],"settings":"1"}"#
    );
    assert_eq!(StoryDraft::from_json(kept).expect("it is a draft").to_json(), kept);
}
