//! Opens the scenario that the address asks for, with the view options of the address.

use super::arrival::Opener;
use super::first_paint;
use super::origin::Origin;
use super::run::Run;
use super::visit::Visit;
use super::visits::origin_of_address;
use crate::actions::course_place;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::base::words::{self, join_sentences};
use crate::browser::history;
use crate::browser::page_url::{self, ViewOptions};
use crate::browser::theme::Theme;
use crate::opening::scenario_loading::{LoadOutcome, Loaders, load_request, loading_sentence};
use crate::opening::warnings::invalid_options_text;
use crate::reader::story::story_reader;
use crate::{code, course, language, own_diagram, script_editor, swarm, tour};
use faultline_scenario::link;
use std::cell::Cell;
use yew::prelude::*;

static LOADERS: Loaders = Loaders {
    course: course::load,
    code: code::load,
    diagram: own_diagram::load,
    script: script_editor::load,
    tour: tour::load,
    story: || Box::pin(story_reader::load()),
    swarm: swarm::load,
};

/// What the page starts with.
#[derive(Properties)]
pub(crate) struct Start {
    /// The page takes it out.
    pub(super) visit: Cell<Option<Visit>>,
    pub(super) options: ViewOptions,
    /// The scenario in the address, if it could not be loaded.
    pub(super) opening: OpeningStatus,
    /// Whether the address names something that could not be opened, and stays as it is.
    pub(super) keeps_address: bool,
}

/// The page is given no other start.
impl PartialEq for Start {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Shows the scenario in the address. If that fails, shows the first one, and a message says why.
pub(crate) async fn open_initial_scenario() {
    LOADERS.register();
    history::resume();
    let mut options = page_url::view_options();
    Theme::initial(&options).apply();
    language::load(&mut options).await;
    let mut request = ScenarioRequest::address();
    let sentence = loading_sentence(&request);
    let when_slow = move || first_paint::show_sentence(&sentence);
    let (opened, opening) = match load_request(&mut request, when_slow).await {
        LoadOutcome::Scenario(scenario) => {
            let origin = origin_of_address(&request, history::entry().as_ref());
            let open =
                |scenario| Visit::open(&request, scenario, origin, &options, Opener::Address);
            (scenario.and_then(open).map_err(Some), OpeningStatus::Hidden)
        }
        LoadOutcome::Unavailable | LoadOutcome::Superseded => {
            (Err(None), OpeningStatus::Failed(request))
        }
    };
    let keeps_address = opened.is_err();
    let mut visit = opened.unwrap_or_else(|reason| first_scenario(reason, &options));
    let banner = &mut visit.attention.banner;
    *banner = join_sentences([banner.take(), invalid_options_text(&options)]);
    course_place::enter(visit.course.as_ref());
    match &visit.run {
        _ if keeps_address => {}
        Run::Events(lab) => course::resume_reading(lab, visit.mode.tour()).await,
        Run::Swarm(swarm) => swarm.borrow_mut().resume_reading(),
    }
    first_paint::draw(&mut visit, &options).await;
    let visit = Cell::new(Some(visit));
    yew::Renderer::<super::Workspace>::with_props(Start { visit, options, opening, keeps_address })
        .render();
}

/// The visit in the place of one that cannot be opened, for this reason if its link is invalid.
fn first_scenario(reason: Option<String>, options: &ViewOptions) -> Visit {
    let request = ScenarioRequest::link(String::new());
    let first = link::decode("").map_err(|error| error.to_string());
    let open = |first| Visit::open(&request, first, Origin::Own, options, Opener::Address);
    let mut visit = first.and_then(open).expect("the first scenario of the library opens");
    visit.attention.banner =
        reason.map(|reason| words::say("page-broken-link", &[("reason", reason.into())]));
    visit
}
