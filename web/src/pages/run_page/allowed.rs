//! What each screen allows in its picture.

use super::screen::Layout;
use super::{RunPage, reader_moves};
use crate::actions::allowed::{Allowed, Inspection, Permit, Scope};
use crate::base::lab::{Session, TaskState, TaskView};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use faultline_lab::captions::{ReaderState, Telling};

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
        if layout != Layout::Script
            && let Some(hint) = self.lab.read(reader_moves::hint)
        {
            let permits = Some(self.lab.read(reader_moves::permits));
            return Allowed { permits, inspection: Inspection::Nothing, is_invited: true, hint };
        }
        let is_invited = self.lab.read(Session::task).is_some_and(|task| task.is_in_script);
        let (permits, hint) = self.lab.read(|session| rules(session, layout, options)).unzip();
        Allowed {
            permits,
            inspection,
            is_invited,
            hint: hint.map(|id| words::for_pointer(&words::plain(id))).unwrap_or_default(),
        }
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
        (Layout::Tour, None) => match Telling::of(session).map(|telling| telling.state) {
            Some(ReaderState::Asks) => (Vec::new(), "page-allows-answer"),
            Some(ReaderState::Moving) => (Vec::new(), "page-task-watching"),
            Some(ReaderState::Task) => (Vec::new(), "page-allows-no-more"),
            _ => (Vec::new(), "page-allows-tour"),
        },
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
    if task.slider.is_some() {
        return Some((Vec::new(), "page-allows-slider"));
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
    let permit = |kind: &str| Permit { kind: Some(kind.to_owned()), scope, instead: None };
    kinds.split(' ').map(permit).collect()
}
