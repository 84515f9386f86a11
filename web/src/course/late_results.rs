//! Notes the results that have waited for this chunk: see `waiting_results.rs`.

use super::waiting_results::{self, WaitingResult};
use super::{bookmarks, story_results, tour_results};
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::opening::scenario_loading::{LoadOutcome, load_and_read};
use crate::state::progress;
use crate::state::tours::{self, LISTINGS};
use crate::state::waiting_work::WaitingWork;
use crate::tour::{self, scripts};
use faultline_session::Session;
use faultline_session::results::achievements::Achievements;
use faultline_teaching::course::StoryResult;

/// Why a line of the storage was not noted.
enum Failure {
    /// Its story could not be loaded, so the line stays for the next time.
    Unavailable,
    /// It is damaged, or its story has changed.
    Unusable,
}

/// Notes them in their order, because the first answer counts: those of earlier visits and of other
/// tabs, then those of this visit, and then the run that is shown.
pub(super) async fn catch_up() {
    bookmarks::keep_when_left();
    for (line, _guard) in WaitingWork::RESULTS.lines() {
        if !waiting_results::has(&line)
            && !matches!(note_line(&line).await, Err(Failure::Unavailable))
        {
            WaitingWork::RESULTS.remove(&line);
        }
    }
    for waiting in waiting_results::end() {
        let WaitingResult { noted, revision, story, achievements, tour, ends_script, line, .. } =
            waiting;
        if let Some(result) = achievements.result(&story) {
            noted.tell_late(revision, &result);
            note(&result, tour, ends_script);
        }
        WaitingWork::RESULTS.remove(&line);
    }
    story_results::note_run();
}

async fn note_line(line: &str) -> Result<(), Failure> {
    let fields: Vec<&str> = line.split('\t').collect();
    let [origin, script, end, answers, solutions] = fields[..] else {
        return Err(Failure::Unusable);
    };
    let place = if script.is_empty() { None } else { Some(place_in_tour(origin, script).await?) };
    let outcome = if let Some(place) = place {
        let request = ScenarioRequest::link(tours::link(place.id));
        tour::load(&mut ScenarioRequest { tour: Some(place), ..request }, None).await
    } else {
        let request = ScenarioRequest::link(origin.to_owned());
        load_and_read(&request).await
    };
    let LoadOutcome::Scenario(read) = outcome else { return Err(Failure::Unavailable) };
    let session = read.ok().and_then(|story| Session::open(story).ok()).ok_or(Failure::Unusable)?;
    let story = session.timeline().opened_scenario();
    let result = Achievements::read(story, answers, solutions).and_then(|it| it.result(story));
    note(&result.ok_or(Failure::Unusable)?, place, !end.is_empty());
    Ok(())
}

async fn place_in_tour(id: &str, script: &str) -> Result<TourPlace, Failure> {
    let id = LISTINGS.iter().find(|tour| tour.id == id).ok_or(Failure::Unusable)?.id;
    scripts::load(id).await;
    let tour = scripts::loaded(id).ok_or(Failure::Unavailable)?;
    let script = script.parse().ok().filter(|script| *script < tour.scripts.len());
    let script = script.ok_or(Failure::Unusable)?;
    Ok(TourPlace { id, protocol: tour.playground, script, step: 0, is_one_chapter: false })
}

/// A course waits for this chunk before it opens, so none of these results was achieved in one.
fn note(result: &StoryResult, tour: Option<TourPlace>, ends_script: bool) {
    if let Some(place) = tour {
        tour_results::note_work(place, result, None);
        if ends_script {
            tour_results::note_end_of_script(place);
        }
    } else if story_results::is_listed(result) {
        progress::change(|progress| progress.note(result));
    }
}
