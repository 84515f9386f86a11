//! The tabs below the guide: which are offered, and what the reader has opened of them.

use super::{Chrome, Guide, Options, RunFacts, RunKind, Side, SizeClass, offers_playground};
use crate::actions::user_actions::Tab;

/// The tabs of a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Tabs {
    /// For each of [`Tab::ALL`], whether it is offered.
    offered: [bool; 3],
    /// The one that is open until the reader chooses.
    first: Option<Tab>,
    /// Whether the open one can be closed, because the guide has a use for its space.
    pub(crate) can_close: bool,
    /// Whether *Events* can list more than the journal.
    pub(crate) has_all_events: bool,
    /// Whether *Setup* begins with the sliders of the playground, also in a story.
    pub(crate) has_sliders: bool,
    /// Whether it has more than those.
    pub(crate) has_all_settings: bool,
}

impl Tabs {
    /// `may_change` is whether the reader may change the run.
    pub(super) fn of(
        guide: Guide,
        side: Side,
        run: RunFacts,
        may_change: bool,
        (options, size): (Options<'_>, SizeClass),
    ) -> Self {
        let has_tabs = match guide {
            Guide::Story | Guide::Playground => true,
            // Its task allows only its own moves.
            Guide::Tour => side == Side::Column && !run.has_task,
            Guide::Silent | Guide::Welcome | Guide::Script | Guide::Caption | Guide::Document => {
                false
            }
        };
        if !has_tabs {
            return Self::default();
        }
        let (panels, is_playground) = (options.address.panels, guide == Guide::Playground);
        // An example in a text has all, whichever the address names.
        let has_all_events = panels.events || run.is_example;
        let has_all_settings = panels.has_column() || run.is_example;
        let offered = [
            has_all_events || is_playground,
            may_change && (has_all_settings || is_playground),
            panels.properties || run.is_example,
        ];
        let tells_story = guide == Guide::Tour || run.has_story && !is_playground;
        let is_named = options.address.details && !run.is_example;
        let is_wide = size == SizeClass::Wide && !run.is_example && side != Side::Editor;
        let opens = if tells_story && guide == Guide::Tour {
            is_named
        } else {
            is_named && (is_wide || tells_story || !is_playground)
                || (is_wide || run.kind == RunKind::Recording) && !tells_story
                || run.has_inboxes && (is_wide || !tells_story)
        };
        // What a recording is checked for is its result.
        let order = match run.kind {
            RunKind::Recording => [Tab::Guarantees, Tab::Events],
            _ => [Tab::Events, Tab::Guarantees],
        };
        let first = order.into_iter().find(|tab| opens && offered[*tab as usize]);
        Self {
            offered,
            first,
            can_close: !is_wide || tells_story,
            has_all_events,
            has_sliders: offers_playground(run.kind, options.address),
            has_all_settings,
        }
    }

    pub(crate) fn has(self, tab: Tab) -> bool {
        self.offered[tab as usize]
    }

    pub(crate) fn is_empty(self) -> bool {
        self.offered == [false; 3]
    }
}

/// What the reader has done with the tabs and the tools in a visit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Sheet {
    pub(crate) choice: TabChoice,
    /// Whether the reader of a story has asked for its tools.
    pub(crate) is_unfolded: bool,
    /// Whether a phone's sheet covers the stage, for a long list.
    pub(crate) is_pulled_up: bool,
    /// Whether *Events* lists every message and timer.
    pub(crate) shows_every_event: bool,
}

/// Which tab the reader wants.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum TabChoice {
    /// The one with which such a page opens, if any.
    #[default]
    Usual,
    Closed,
    Open(Tab),
}

impl Sheet {
    /// The tab that is open.
    pub(crate) fn tab(self, chrome: Chrome) -> Option<Tab> {
        match self.choice {
            TabChoice::Open(tab) if chrome.tabs.has(tab) => Some(tab),
            TabChoice::Closed if chrome.tabs.can_close => None,
            _ => chrome.tabs.first,
        }
    }
}
