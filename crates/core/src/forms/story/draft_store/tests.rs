//! Tabs that share a storage.

use super::*;
use crate::forms::story::editor::written_story;
use crate::session::story::tests::{STORY, apply, open};
use crate::{Command, Input};
use faultline_kernel::NodeId;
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

type Tab<'a> = DraftStore<&'a Browser>;

/// Gives the story of the run a title. Returns whether that has made a second draft.
fn write(tab: &mut Tab<'_>, session: &Session, number: u32, title: &str) -> bool {
    let draft = StoryDraft { title: title.to_owned(), ..written_story(session) };
    tab.keep(&draft, RunOfDraft { session, number })
}

fn titles(tab: &Tab<'_>) -> Vec<String> {
    tab.rows().into_iter().map(|row| row.draft.map_or("?".into(), |it| it.title)).collect()
}

#[test]
fn a_draft_is_opened_with_its_run_in_another_tab_and_both_can_write_on() {
    let (browser, session) = (Browser::default(), open(STORY));
    let (mut first, mut second) = (Tab::new(&browser), Tab::new(&browser));
    assert!(!write(&mut first, &session, 1, "O") && !write(&mut first, &session, 1, "One"));
    let run = RunOfDraft { session: &session, number: 1 };
    assert_eq!(second.about(run), None, "a tab has only the drafts that it has opened");
    let (draft, json) = second.open(&second.rows()[0].id, Some(1)).expect("it is there");
    assert_eq!(Scenario::from_json(&json.expect("it has a run")), Ok(session.scenario()));
    assert_eq!(second.about(run), Some(&draft));
    assert!(!write(&mut second, &session, 1, "Second"));
    assert!(write(&mut first, &session, 1, "First") && !write(&mut first, &session, 1, "First!"));
    assert_eq!(titles(&second), ["First!", "Second"]);
    second.delete(&second.rows()[0].id);
    assert_eq!(titles(&first), ["Second"]);
    write(&mut first, &session, 1, "Again");
    assert_eq!(titles(&second), ["Again", "Second"]);
}

#[test]
fn a_run_with_the_same_title_does_not_take_the_place_of_the_interventions() {
    let (browser, mut crashed) = (Browser::default(), open(STORY));
    let mut tab = Tab::new(&browser);
    write(&mut tab, &crashed, 1, "Before");
    apply(&mut crashed, Command::Intervene(Input::Crash { node: NodeId(0) }));
    assert!(!write(&mut tab, &crashed, 1, "A crash"));
    let reloaded = open(&crashed.scenario().to_json());
    assert!(!write(&mut tab, &reloaded, 2, "The crash"), "it is the same run");
    assert!(write(&mut tab, &open(STORY), 3, "No crash"));
    assert_eq!(titles(&tab), ["No crash", "The crash"]);
    tab.attach(RunOfDraft { session: &open(STORY), number: 4 });
    assert!(!write(&mut tab, &crashed, 4, "A later crash"), "the run has come from its own");
}

#[test]
fn an_entry_that_cannot_be_read_is_listed_and_stays_as_it_is() {
    let (browser, session) = (Browser::default(), open(STORY));
    let mut tab = Tab::new(&browser);
    write(&mut tab, &session, 1, "Mine");
    let id = tab.rows()[0].id.clone();
    let whole = tab.stored_text(&id).expect("it is there");
    let mut damaged: Vec<String> =
        (0..whole.len()).step_by(97).map(|it| whole[..it].into()).collect();
    damaged.extend(["null".into(), "[".repeat(100_000), whole.clone() + &" ".repeat(1 << 20)]);
    damaged.push(whole.replacen(r#""format":1"#, r#""format":2"#, 1));
    for text in damaged {
        browser.entries.borrow_mut().insert(id.clone(), text);
        let mut other = Tab::new(&browser);
        assert_eq!((titles(&other), other.open(&id, None)), (vec!["?".to_owned()], None));
    }
    let before = tab.stored_text(&id);
    assert!(write(&mut tab, &session, 1, "Still mine"));
    assert_eq!(
        (titles(&tab), tab.stored_text(&id)),
        (vec!["Still mine".into(), "?".into()], before)
    );
}

#[test]
fn a_draft_that_does_not_fit_stays_in_the_tab_and_displaces_none() {
    let (browser, session) = (Browser::default(), open(STORY));
    let run = RunOfDraft { session: &session, number: 1 };
    let mut tab = Tab::new(&browser);
    browser.is_full.set(true);
    write(&mut tab, &session, 1, "Mine");
    assert_eq!(
        (tab.problem(run), titles(&tab)),
        (Some(DraftProblem::Refused), vec!["Mine".into()])
    );
    browser.is_full.set(false);
    for _ in 0..Tab::DRAFTS_MAX {
        assert!(Tab::new(&browser).adopt(StoryDraft::default()));
    }
    write(&mut tab, &session, 1, "Mine");
    assert_eq!((tab.problem(run), tab.rows().len()), (Some(DraftProblem::TooMany), 51));
    assert!(tab.has_unsaved() && !tab.rows()[0].is_saved);
    tab.delete(&tab.rows()[1].id);
    assert!(!tab.has_unsaved());
    write(&mut tab, &session, 1, &"long".repeat(300_000));
    assert_eq!(tab.problem(run), Some(DraftProblem::TooLarge));
    assert_eq!(titles(&Tab::new(&browser))[0], "Mine");
}

#[test]
fn another_scenario_with_the_same_title_does_not_get_the_draft() {
    let (browser, session) = (Browser::default(), open(STORY));
    let mut tab = Tab::new(&browser);
    write(&mut tab, &session, 1, "Mine");
    let mut reworded = session.scenario();
    reworded.steps[0].text = "A colleague wrote this.".to_owned();
    for other in [reworded, Scenario { seed: 99, ..session.scenario() }] {
        assert_eq!(tab.about(RunOfDraft { session: &open(&other.to_json()), number: 2 }), None);
    }
    assert!(tab.about(RunOfDraft { session: &open(STORY), number: 3 }).is_some());
}
