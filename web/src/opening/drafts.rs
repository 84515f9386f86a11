//! The user's drafts as one list: scripts, diagrams, situations, and the stories that releases up
//! to 0.6 have stored. Such a story is opened or deleted, but never changed.

use super::scenario_loading::LoadOutcome;
use crate::actions::scenario_request::{SITUATION_PREFIX, ScenarioRequest};
use crate::base::words;
use crate::browser::browser_storage::{StorageKey, StoredDrafts, load_setting, remove_setting};
use crate::browser::crash_guard::has_crashed;
use crate::opening::scenario_loading::{load_and_read, missing_title};
use crate::state::diagram_drafts::{self, DiagramText};
use crate::state::drafts::{self, DraftKind};
use faultline_ask::Question;
use faultline_explain::authoring::{OpenedDraft, open_draft};
use faultline_scenario::{
    DraftContent, DraftStorage, StoryDraft, diagram, library, link, protocol_title, stored_drafts,
};
use std::rc::Rc;

/// How many characters of a title are shown.
const TITLE_CHARS_MAX: usize = 80;

/// An entry of the list.
#[derive(Clone)]
pub(crate) struct Draft {
    /// Empty for a story that only this tab has, because the shared storage has refused it.
    pub(crate) id: String,
    /// When it was last changed, in milliseconds since 1970.
    pub(crate) changed_at_ms: u64,
    pub(crate) content: Content,
}

/// What a draft is.
#[derive(Clone)]
pub(crate) enum Content {
    Script(Rc<str>),
    Diagram(Rc<DiagramText>),
    /// The id of a protocol, and the text of a situation.
    Situation(Rc<str>, Rc<str>),
    /// A story, and the JSON of its run, which release 0.1 has not kept.
    Story(Rc<StoryDraft>, Option<Rc<str>>),
    /// The text of an entry that is damaged, or that of a later release.
    Unreadable(Rc<str>),
}

/// The scripts, the diagrams, the situations and the stories, each with the latest first.
pub(crate) fn all() -> Vec<Draft> {
    let mut storage = StoredDrafts::STORIES;
    let of_tab =
        load_setting(StorageKey::StoryDraft).and_then(|it| StoryDraft::from_json(&it).ok());
    let has_own = of_tab.is_some();
    let rows = stored_drafts(&mut storage, of_tab);
    if has_own && rows.iter().all(|row| row.id.is_some()) {
        remove_setting(StorageKey::StoryDraft);
    }
    let stories = rows.into_iter().map(|row| {
        let content = match row.content {
            DraftContent::Story(story, run) => Content::Story(story.into(), run.map(Into::into)),
            DraftContent::Unreadable(text) => Content::Unreadable(text.into()),
        };
        Draft { id: row.id.unwrap_or_default(), changed_at_ms: row.changed_ms, content }
    });
    let scripts = DraftKind::Script.all().into_iter();
    let scripts = scripts.map(|it| Draft::new(&it, Content::Script(it.text.as_str().into())));
    let diagrams = diagram_drafts::all().into_iter();
    let diagrams = diagrams.map(|(it, text)| Draft::new(&it, Content::Diagram(text.into())));
    let situations = DraftKind::Situation.all().into_iter().filter_map(|it| {
        let (protocol, text) = it.text.split_once('\n')?;
        Some(Draft::new(&it, Content::Situation(protocol.into(), text.into())))
    });
    scripts.chain(diagrams).chain(situations).chain(stories).collect()
}

impl Draft {
    fn new(stored: &drafts::Draft, content: Content) -> Self {
        Self { id: stored.id.clone(), changed_at_ms: stored.changed_at_ms, content }
    }

    /// Whether only this tab has it, because the shared storage has refused it.
    pub(crate) fn is_unsaved(&self) -> bool {
        self.id.is_empty() || self.kind().is_some_and(|kind| kind.is_unsaved(&self.id))
    }

    pub(crate) fn title(&self) -> String {
        let title = match &self.content {
            Content::Script(text) => {
                faultline_script::title(text).or_else(|| faultline_script::first_line(text))
            }
            Content::Diagram(text) => Some(text.name()),
            Content::Situation(protocol, text) => {
                Some(format!("{} · {}", protocol_title(protocol), text.trim().replace('\n', " · ")))
            }
            Content::Story(story, _) => Some(story.title.clone()),
            Content::Unreadable(_) => Some(words::plain("page-drafts-damaged")),
        };
        match title.unwrap_or_default().trim() {
            "" => words::plain("page-drafts-untitled"),
            title => title.chars().take(TITLE_CHARS_MAX).collect(),
        }
    }

    /// The request for a story's run if that has several branches, since a story tells only one.
    pub(crate) fn all_branches(&self) -> Option<ScenarioRequest> {
        let Content::Story(_, Some(run)) = &self.content else { return None };
        run.contains("\"branches\":").then(|| ScenarioRequest::file(run.as_bytes()))
    }

    /// The request that opens it, a script as its story, or why there is none.
    pub(crate) async fn request(&self) -> Result<ScenarioRequest, String> {
        let (story, run) = match &self.content {
            Content::Script(text) => return Ok(ScenarioRequest::file(text.as_bytes())),
            Content::Diagram(text) => return request_for_diagram(&text.drawn),
            Content::Situation(protocol, text) => {
                let situation = link::pack(SITUATION_PREFIX, text);
                let question = Question::of(protocol).first().map_or("", |first| first.id());
                let link = format!("p={protocol}&ask={question}{situation}");
                return Ok(ScenarioRequest::link(link));
            }
            Content::Story(story, Some(run)) => (story, ScenarioRequest::file(run.as_bytes())),
            Content::Story(story, None) => (story, run_in_library(story)),
            Content::Unreadable(_) => return Err(words::plain("page-drafts-damaged-about")),
        };
        let LoadOutcome::Scenario(read) = load_and_read(&run).await else {
            return Err(words::say("page-not-loaded", &[("protocol", missing_title(&run).into())]));
        };
        let opened = open_draft((*read)?, story).map_err(|error| error.to_string())?;
        let request = ScenarioRequest::file(opened.scenario.to_json());
        Ok(ScenarioRequest { warning: warning(&opened), ..request })
    }

    /// Its text as the browser has it.
    pub(crate) fn stored_text(&self) -> String {
        match &self.content {
            Content::Script(text) | Content::Situation(_, text) | Content::Unreadable(text) => {
                text.to_string()
            }
            Content::Diagram(text) => text.typed.clone(),
            Content::Story(story, _) => {
                StoredDrafts::STORIES.read(&self.id).unwrap_or_else(|| story.to_json())
            }
        }
    }

    pub(crate) fn delete(&self) {
        let mut stories = StoredDrafts::STORIES;
        match self.kind() {
            Some(kind) => kind.remove(&self.id),
            None if self.id.is_empty() => _ = remove_setting(StorageKey::StoryDraft),
            None => stories.remove(&self.id),
        }
    }

    /// A story has none.
    fn kind(&self) -> Option<DraftKind> {
        match self.content {
            Content::Script(_) => Some(DraftKind::Script),
            Content::Diagram(_) => Some(DraftKind::Diagram),
            Content::Situation(..) => Some(DraftKind::Situation),
            Content::Story(..) | Content::Unreadable(_) => None,
        }
    }
}

/// The editor finds the draft by the text that is drawn.
fn request_for_diagram(text: &str) -> Result<ScenarioRequest, String> {
    if has_crashed(text) {
        return Err(words::plain("page-drafts-crashed"));
    }
    Ok(ScenarioRequest::file(diagram::file(text)))
}

/// The run for a story that has only the title of its run.
fn run_in_library(story: &StoryDraft) -> ScenarioRequest {
    let mut rows = library().into_iter();
    let row = rows.find(|row| row.protocol == story.protocol && row.title == story.run);
    ScenarioRequest::library(&story.protocol, row.map_or(link::NO_SCENE, |row| row.id))
}

fn warning(opened: &OpenedDraft) -> Option<String> {
    let unfinished = opened.unfinished.as_ref().map(|why| [("reason", why.to_string().into())]);
    let other_branch = opened.step_of_other_branch.map(|step| [("step", (step + 1).into())]);
    words::join_sentences([
        unfinished.map(|reason| words::say("page-drafts-unfinished", &reason)),
        opened.has_other_settings.then(|| words::plain("page-drafts-other-settings")),
        other_branch.map(|step| words::say("page-drafts-other-branch", &step)),
    ])
}
