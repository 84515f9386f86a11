//! Opens the link to a what-if, which names its script instead of carrying it.

use super::contents::Tour;
use super::opening::load_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::browser::page_url;
use crate::opening::scenario_loading::{LoadOutcome, request_fragment};
use crate::state::tours::Listing;
use faultline_scenario::{Scenario, link};

/// Puts the run of such a link back into its tour. If that has changed, or cannot be loaded, the
/// run opens by itself. A frame shows the what-if as a story, without the rest of the tour.
pub(super) async fn open(request: &mut ScenarioRequest, run: Scenario) -> LoadOutcome {
    let found = in_its_story(&request_fragment(request), &run).await;
    let options = page_url::view_options();
    let run = found.map_or(run, |(place, what_if)| {
        request.tour = (!options.embed && !options.is_figure()).then_some(place);
        what_if
    });
    LoadOutcome::Scenario(Box::new(Ok(run)))
}

async fn in_its_story(fragment: &str, run: &Scenario) -> Option<(TourPlace, Scenario)> {
    let (name, script) = link::tour_of_what_if(fragment)?;
    let id = Listing::named(&name)?.id;
    let tour = super::scripts::load(id).await.then(|| Tour::with_id(id))?;
    tour.scripts.get(script)?;
    let place = TourPlace { id, protocol: tour.playground, script, step: 0, is_one_chapter: false };
    let mut what_if = link::as_what_if(run, &load_place(place).await?.ok()?)?;
    what_if.staging.is_in_tour = true;
    let left_at = what_if.branches.first()?.at.time;
    let step = what_if.steps.iter().rposition(|step| step.at_us <= left_at).unwrap_or(0);
    Some((TourPlace { step, ..place }, what_if))
}
