//! Writing a run into a link, with JSON and compression. A chunk of the program: the first picture
//! needs no link. It is loaded soon after the page is built, and before another scenario opens.

use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::tour_place::TourPlace;
use crate::browser::chunk::chunk;
use faultline_explain::playground::carried;
use faultline_scenario::{Scenario, link};
use faultline_session::results::achievements::Achievements;
use faultline_session::{Session, saved};

/// The fragments of links.
pub(crate) struct LinkWriterChunk {
    pub(crate) session: fn(&Session) -> String,
    /// The same for a run that has left the script of a tour. It names that script if it can.
    pub(crate) what_if: fn(&Session, TourPlace) -> String,
    /// The same for a run that goes on from this moment, and whose picture hides nothing.
    pub(crate) with_all_labels: fn(&Session) -> String,
    /// The request that takes a run into the playground, under this title.
    pub(crate) carry: fn(&Session, String) -> ScenarioRequest,
    pub(crate) scenario: fn(&Scenario) -> String,
    pub(crate) json: fn(&str) -> String,
    /// The JSON of solutions, for results that wait for their chunk.
    pub(crate) solutions: fn(&Achievements) -> String,
}

static LINK_WRITER: LinkWriterChunk = LinkWriterChunk {
    session: |session| saved::fragment(session.timeline()),
    what_if: |session, place| {
        let short =
            link::of_what_if(&saved::scenario_for_link(session.timeline()), place.id, place.script);
        short.unwrap_or_else(|| saved::fragment(session.timeline()))
    },
    with_all_labels: |session| {
        let mut scenario = saved::scenario_until_now(session.timeline());
        scenario.staging = faultline_scenario::Staging::default();
        link::encode(&scenario)
    },
    carry: |session, title| {
        ScenarioRequest::made(&Scenario { title, ..carried(session) }, Route::Along)
    },
    scenario: link::encode,
    json: link::encode_json,
    solutions: Achievements::write_solutions,
};

chunk!(
    link_writer,
    crate::opening::link_writing::LINK_WRITER,
    crate::opening::link_writing::LinkWriterChunk
);

/// The fragment of a link to the moment of a session, once the chunk is loaded.
pub(crate) fn fragment_of(session: &Session) -> Option<String> {
    link_writer::loaded().map(|writer| (writer.session)(session))
}
