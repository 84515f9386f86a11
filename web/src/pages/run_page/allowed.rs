//! What each screen allows in its picture.

use super::RunPage;
use super::screen::Layout;
use crate::actions::allowed::{Allowed, Inspection, Permit, Scope};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Session, TaskState, TaskView};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use faultline_lab::captions;

const CRASHES: &str = "crash restart";
const NETWORK_FAULTS: &str = "cut heal cut-link heal-link drop delay deliver duplicate";

/// The permits of a screen, and the id of its hint.
type Rules = (Vec<Permit>, &'static str);

impl RunPage {
    pub(super) fn allowed(&self, layout: Layout, options: &ViewOptions) -> Allowed {
        let inspection = match layout {
            Layout::First | Layout::Tour => Inspection::Nothing,
            Layout::Figure | Layout::Script => Inspection::Causes,
            _ if !options.panels.has_column() => Inspection::Causes,
            _ if self.shows_panels() => Inspection::Open,
            _ => Inspection::State,
        };
        let (permits, hint) = self.lab.read(|session| rules(session, layout, options)).unzip();
        Allowed { permits, inspection, hint: hint.map(words::plain).unwrap_or_default() }
    }
}

/// `None` if everything is allowed.
fn rules(session: &Session, layout: Layout, options: &ViewOptions) -> Option<Rules> {
    let is_open = |task: &TaskView| !matches!(task.state, TaskState::Done | TaskState::Failed);
    let crashes = || permits(CRASHES, Scope::Anywhere);
    Some(match (layout, session.task().filter(is_open)) {
        (Layout::Tour, Some(task)) if task.interventions_left == Some(0) => {
            (Vec::new(), "page-allows-no-more")
        }
        (Layout::Tour, Some(task)) => return of_task(&task),
        (Layout::Tour, None) => (next_move(session), "page-allows-tour"),
        _ if session.is_recording() => (Vec::new(), "recording-cannot-branch"),
        _ if !options.has_tools() => (Vec::new(), "page-only-shows"),
        (Layout::First, _) => (crashes(), "page-hint-crash"),
        (Layout::Figure, None) if session.task().is_none() => {
            let mut all = crashes();
            all.append(&mut permits(NETWORK_FAULTS, Scope::Network));
            (all, "page-hint-crash")
        }
        (Layout::Script, _) | (_, None) => return None,
        (_, Some(task)) => return of_task(&task),
    })
}

fn of_task(task: &TaskView) -> Option<Rules> {
    let hint = match task.using.first()?.as_str() {
        "crash" => "page-allows-crash",
        "cut" => "page-allows-stroke",
        "cut-link" | "heal-link" => "page-allows-link",
        "drop" | "delay" | "deliver" | "duplicate" => "page-allows-message",
        _ => "page-allows-other",
    };
    Some((permits(&task.using.join(" "), Scope::Anywhere), hint))
}

/// A click on the node that the story's button is about presses that button.
fn next_move(session: &Session) -> Vec<Permit> {
    if captions::button(session).is_none() {
        return Vec::new();
    }
    let instead = Some(UserAction::TurnPage(true));
    let nodes = session.scene().nodes.into_iter().map(|node| node.id);
    let permit = |node| Permit { kind: None, scope: Scope::Node(node), instead: instead.clone() };
    nodes.filter(|node| captions::acts_next_on(session, *node)).map(permit).collect()
}

fn permits(kinds: &str, scope: Scope) -> Vec<Permit> {
    let permit = |kind: &str| Permit { kind: Some(kind.to_owned()), scope, instead: None };
    kinds.split(' ').map(permit).collect()
}
