//! The tabs of a swarm. It is too large to stay in memory, so a link leads back to it.

use super::SwarmPage;
use crate::actions::course_place;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::pages::left_runs::{self, LeftRun};
use crate::pages::open_from_address::RESUMED;
use crate::pages::page::Page;
use crate::pages::way_back;
use crate::widgets::shared_widgets::open_playground;
use faultline_scenario::Scenario;

impl SwarmPage {
    /// Shows what a request has loaded, and keeps the way back to the swarm.
    pub(super) fn open(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        options: &ViewOptions,
    ) {
        if scenario.is_ok() {
            self.set_aside(request);
        }
        let panel = self.common.column.opened().filter(|_| request.continues_playground());
        self.arrive(request, scenario, panel, options);
    }

    fn set_aside(&self, request: &ScenarioRequest) {
        RESUMED.set(left_runs::take(request));
        // Only the course's link leads back into it. A graded story must not open elsewhere.
        let needs_course =
            !self.is_changed() || course_place::is_graded() && self.swarm.has_story();
        let link = course_place::fragment().filter(|_| needs_course).or_else(|| self.fragment());
        let (swarm, link) = (&self.swarm, link.unwrap_or_default());
        let goes_on = request.route == Route::Along || request.continues_playground();
        let left = LeftRun {
            address: link.clone(),
            link,
            name: way_back::name(swarm.protocol(), swarm.title(), &words::clock(swarm.time())),
            story_of: if swarm.has_story() { swarm.protocol() } else { "" }.to_owned(),
            has_work: self.is_changed() && !goes_on,
            ..LeftRun::default()
        };
        left_runs::keep(left, request);
    }

    /// Returns to the story that was left, or else opens the library.
    pub(super) fn open_stories(&self) {
        self.common.send.emit(match left_runs::story(self.swarm.protocol()) {
            Some(request) if !self.swarm.has_story() => UserAction::Request(request),
            _ => UserAction::ShowDialog(Some(Dialog::Library)),
        });
    }

    /// Goes on from this moment without the story and its plan.
    pub(super) fn open_playground(&mut self) {
        let (mut run, now) = (self.swarm.scenario_here(), self.swarm.time());
        let Some(first) = run.steps.first() else { return };
        if now < first.at_us && !self.is_changed() || course_place::is_graded() {
            return self.common.send.emit(open_playground(self.swarm.protocol()));
        }
        (run.steps, run.staging, run.expect, run.summary, run.library_id) = Default::default();
        run.inputs.retain(|scheduled| scheduled.at <= now);
        self.request(ScenarioRequest::made(&run, Route::Along));
    }
}
