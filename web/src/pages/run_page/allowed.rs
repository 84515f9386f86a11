//! What each screen allows. No other place gives an action another meaning.

use super::RunPage;
use super::screen::{Layout, Screen};
use crate::actions::allowed::{Allowed, Inspection, Permit, Scope};
use crate::actions::setting_change::Effect;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::glossary::unmarked;
use faultline_session::moves::{self, Reaction};
use faultline_session::{Command, Session, TaskState, TaskView};

const CRASHES: &str = "crash restart";
const NETWORK_FAULTS: &str = "cut heal cut-link heal-link drop delay deliver duplicate";

/// The permits of a screen, and the id of its hint.
type Rules = (Vec<Permit>, &'static str);

impl RunPage {
    /// What the stage may offer.
    pub(super) fn allowed(&self, layout: Layout, options: &ViewOptions) -> Allowed {
        let (permits, hint) = self.lab.read(|session| rules(session, layout, options)).unzip();
        let awaited =
            if layout == Layout::Script { Vec::new() } else { self.lab.read(moves::gestures) };
        let is_only_move = !awaited.is_empty() && !options.has_tools();
        let inspection = match layout {
            _ if is_only_move => Inspection::Nothing,
            Layout::First => Inspection::Nothing,
            Layout::Tour if permits.is_some() => Inspection::Nothing,
            Layout::Tour | Layout::Figure | Layout::Script => Inspection::Causes,
            _ if !options.panels.has_column() => Inspection::Causes,
            _ if self.shows_panel() => Inspection::Open,
            _ => Inspection::State,
        };
        let hint = if is_only_move {
            self.wrong_move()
        } else {
            words::for_pointer(&words::plain(hint.unwrap_or("page-allows-any")))
        };
        let invites = |task: TaskView| task.is_in_script && task.state != TaskState::Done;
        Allowed {
            permits,
            inspection,
            is_invited: self.lab.read(|session| session.story().task()).is_some_and(invites),
            is_what_if: self.lab.is_what_if(),
            can_seek: awaited.is_empty() && !matches!(layout, Layout::First | Layout::Tour),
            awaited,
            hint,
        }
    }

    /// What this screen makes of an action, whether it comes from a gesture, a button or a key.
    pub(super) fn admit(&self, action: UserAction, options: &ViewOptions) -> UserAction {
        // A script gets a line for it, and has no other run to compare with.
        if let UserAction::Change(change) = &action
            && let Effect::FromNowOn(inputs) = &change.effect
            && self.screen.is_script()
        {
            return self.admit(UserAction::DoAll(inputs.clone()), options);
        }
        let inputs = if self.screen.is_script() { None } else { action.inputs() };
        match inputs.and_then(|inputs| self.lab.perform(inputs)) {
            // The action of a `your move` is already in the run.
            Some(Reaction::Complete) => return UserAction::TurnStory(true),
            Some(Reaction::Partial) => return UserAction::Say(words::plain("page-move-partial")),
            Some(_) if !options.has_tools() => return UserAction::Say(self.wrong_move()),
            _ => {}
        }
        let is_tour = matches!(self.screen, Screen::Tour(_));
        // The tasks of a tour can be solved whatever the options say.
        let is_for_task =
            is_tour && inputs.is_some() && self.lab.read(|session| session.story().sets_task());
        let refuse = |id| UserAction::Banner(Some(words::plain(id)));
        match action {
            _ if !is_for_task && !action.is_allowed(options) => refuse("page-only-shows"),
            _ if action.changes_run()
                && self.lab.read(|session| session.timeline().is_recording()) =>
            {
                refuse("recording-cannot-branch")
            }
            UserAction::Escape if self.screen.comparison().is_some() => UserAction::Ask(None),
            // The first screen has no place for the answer.
            UserAction::ExplainCurrent if self.screen == Screen::First => UserAction::Redraw,
            UserAction::PlayOrPause if self.lab.is_what_if() => action,
            _ if is_tour => without_timeline(action),
            _ => action,
        }
    }

    /// The answer to a wrong gesture, where nothing but the story's move is allowed.
    fn wrong_move(&self) -> String {
        let text = self.lab.read(|session| unmarked(moves::awaited(session).unwrap_or_default()));
        words::say("page-move-wrong", &[("move", words::for_pointer(&text).into())])
    }
}

/// Where there is no timeline, its keys turn the pages, as they do in slides.
fn without_timeline(action: UserAction) -> UserAction {
    match action {
        UserAction::PlayOrPause | UserAction::Do(Command::StepForward | Command::NextMark) => {
            UserAction::TurnPage(true)
        }
        UserAction::Do(Command::StepBack | Command::PreviousMark) => UserAction::TurnPage(false),
        UserAction::Do(Command::Start | Command::End) => UserAction::Redraw,
        other => other,
    }
}

/// `None` if everything is allowed.
fn rules(session: &Session, layout: Layout, options: &ViewOptions) -> Option<Rules> {
    let is_open = |task: &TaskView| !matches!(task.state, TaskState::Done | TaskState::Failed);
    let crashes = || permits(CRASHES, Scope::Anywhere);
    Some(match (layout, session.story().task().filter(is_open)) {
        (Layout::Tour, Some(task)) if task.interventions_left == Some(0) => {
            (Vec::new(), "page-allows-no-more")
        }
        (Layout::Tour, Some(task)) => return of_task(&task),
        (Layout::Tour, None) if session.story().sets_task() => (Vec::new(), "page-allows-no-more"),
        _ if session.timeline().is_recording() => (Vec::new(), "recording-cannot-branch"),
        _ if !options.has_tools() => (Vec::new(), "page-only-shows"),
        (Layout::First, _) => (crashes(), "page-hint-crash"),
        (Layout::Figure, None) if session.story().task().is_none() => {
            let mut all = crashes();
            all.append(&mut permits(NETWORK_FAULTS, Scope::Network));
            (all, "page-hint-crash")
        }
        (Layout::Script, _) | (_, None) => return None,
        (_, Some(task)) => return of_task(&task),
    })
}

fn of_task(task: &TaskView) -> Option<Rules> {
    if let Some(slider) = &task.slider {
        let hint =
            if slider.buttons.is_empty() { "page-allows-slider" } else { "page-allows-value" };
        return Some((Vec::new(), hint));
    }
    let is_in_menu = |kind: &String| matches!(kind.as_str(), "request" | "fire" | "pause");
    let hint = match task.using.first()?.as_str() {
        "crash" if !task.using.iter().any(is_in_menu) => "page-allows-crash",
        "crash" | "request" | "fire" | "restart" | "pause" => "page-allows-node",
        "cut" => "page-allows-stroke",
        "cut-link" | "heal-link" => "page-allows-link",
        "drop" | "delay" | "deliver" | "duplicate" => "page-allows-message",
        _ => "page-allows-other",
    };
    Some((permits(&task.using.join(" "), Scope::Anywhere), hint))
}

fn permits(kinds: &str, scope: Scope) -> Vec<Permit> {
    let permit = |kind: &str| Permit { kind: kind.to_owned(), scope };
    kinds.split(' ').map(permit).collect()
}
