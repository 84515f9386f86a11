//! Which screen the page of a run is, and how that screen is laid out.

use super::{RunPage, first_screen};
use crate::actions::concepts_page::ConceptsPage;
use crate::actions::scenario_request::{ScenarioRequest, Source};
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::COMPARE;
use crate::browser::page_url::ViewOptions;
use crate::figure;
use crate::own_diagram::diagram_editor;
use crate::pages::page::{page_class, playground_class};
use crate::playground::Extent;
use crate::state::column::Column;
use std::rc::Rc;

/// What the reader has opened. The run is kept behind every screen.
#[derive(Clone, PartialEq, Default)]
pub(crate) enum Screen {
    /// The run itself.
    #[default]
    Lab,
    /// What an empty address opens.
    First,
    /// The map, a concept or a page about courses, with the run in its text.
    Place(ConceptsPage),
    /// The tab *Ask*, or *Compare*.
    Ask {
        /// What follows `ask=` in the link.
        question: String,
        /// The screen from which the reader has opened the tab; `None` after a link.
        behind: Option<Box<Screen>>,
    },
    /// The editor of scripts, with the text with which it was opened.
    Script(Rc<str>),
    /// A tour, with the place at which its script was opened.
    Tour(TourPlace),
}

impl Screen {
    /// The screen that a request asks for, once it is loaded.
    pub(crate) fn of(request: &ScenarioRequest) -> Self {
        if let Some(place) = request.tour {
            Self::Tour(place)
        } else if let Some(text) = &request.script {
            Self::Script(text.clone())
        } else if let Some(place) = request.place() {
            Self::Place(place.clone())
        } else if let Some(question) = request.question() {
            Self::Ask { question, behind: None }
        } else if request.source == Source::FirstScreen {
            Self::First
        } else {
            Self::Lab
        }
    }

    /// A screen to which a request returns, with the question of that request in front of it.
    pub(crate) fn resumed(screen: Option<Self>, request: &ScenarioRequest) -> Self {
        match request.question() {
            Some(question) => Self::Ask { question, behind: screen.map(Box::new) },
            None => screen.unwrap_or_default(),
        }
    }

    /// The screen itself, or the one that its question hides.
    pub(super) fn behind_question(&self) -> Option<&Self> {
        if let Self::Ask { behind, .. } = self { behind.as_deref() } else { Some(self) }
    }

    /// The options with which its run starts. A tour waits for its reader, also in a frame.
    pub(crate) fn options_at_start(&self, options: &ViewOptions) -> ViewOptions {
        let autoplay = if matches!(self, Self::Tour(_)) { Some(false) } else { options.autoplay };
        ViewOptions { autoplay, ..options.clone() }
    }

    pub(super) fn place(&self) -> Option<&ConceptsPage> {
        if let Self::Place(place) = self { Some(place) } else { None }
    }

    pub(super) fn is_place(&self) -> bool {
        matches!(self, Self::Place(_))
    }

    pub(super) fn is_ask(&self) -> bool {
        matches!(self, Self::Ask { .. })
    }

    /// The question, if it is that of *Compare*.
    pub(super) fn comparison(&self) -> Option<&str> {
        match self {
            Self::Ask { question, .. } if question.starts_with(COMPARE) => Some(question),
            _ => None,
        }
    }

    pub(super) fn is_script(&self) -> bool {
        matches!(self, Self::Script(_))
    }
}

/// What fills the page. It follows from the screen and, in the lab, from the run and the options.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// The run beside one sentence and two links.
    First,
    /// The run beside its story, or else beside its details.
    Story,
    /// The run beside the playground.
    Playground,
    /// The run with one caption and one row of controls.
    Figure,
    /// The run beside the editor of scripts.
    Script,
    /// The run beside the column of a tour.
    Tour,
    /// The editor of a space-time diagram, in the place of the run.
    Diagram,
    /// The tab *Ask*, in the place of the run.
    Ask,
}

impl RunPage {
    /// Shows the screen of a scenario that has just been opened.
    pub(super) fn enter(&mut self, screen: Screen) {
        self.screen = screen.behind_question().cloned().unwrap_or_default();
        if let Screen::Ask { question, behind } = screen {
            self.ask_from_link(question, behind);
        }
    }

    /// The layout. An editor is presented as it is, and never becomes a figure.
    pub(super) fn layout(&self, options: &ViewOptions) -> Layout {
        let is_diagram = self.lab.read(|it| it.timeline().is_diagram() && !it.story().is_told());
        let is_figure = || {
            let has_editor = is_diagram || self.lab.has_program() && !options.is_figure();
            figure::figure_view::loaded().is_some() && figure::is_wanted(options) && !has_editor
        };
        let is_playground = matches!(self.playground(), Some((_, Extent::Whole)));
        match self.screen {
            Screen::First => Layout::First,
            Screen::Script(_) => Layout::Script,
            Screen::Tour(_) => Layout::Tour,
            Screen::Place(_) => Layout::Story,
            _ if is_diagram && diagram_editor::loaded().is_some() => Layout::Diagram,
            Screen::Ask { .. } if self.screen.comparison().is_none() => Layout::Ask,
            Screen::Lab if is_figure() => Layout::Figure,
            Screen::Lab | Screen::Ask { .. } if is_playground => Layout::Playground,
            Screen::Lab | Screen::Ask { .. } => Layout::Story,
        }
    }

    /// The classes from which the style sheets know the layout.
    pub(super) fn class(&self, layout: Layout, options: &ViewOptions) -> String {
        match layout {
            // The panel is in the text.
            Layout::Story if self.screen.is_place() => {
                let details = if self.shows_panel() { " with-details" } else { "" };
                page_class(options, Column::default(), self.lab.has_story()) + details
            }
            // The tabs and the column keep their places while the playground is loading.
            Layout::Story if self.own_run.extent.is_some() && !self.lab.has_story() => {
                playground_class(options, self.column())
            }
            Layout::Story => page_class(options, self.column(), self.lab.has_story()),
            Layout::Diagram => options.class(),
            Layout::First => first_screen::CLASS.to_owned(),
            Layout::Playground => playground_class(options, self.column()),
            Layout::Figure => figure::PAGE_CLASS.to_owned(),
            Layout::Script => options.class() + " with-script",
            Layout::Tour => options.class() + " with-story with-tour",
            Layout::Ask => playground_class(options, Column::default()) + " with-ask",
        }
    }
}
