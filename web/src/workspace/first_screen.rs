//! The first screen: a cluster that the reader can break, and the list of tours.

use super::Workspace;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::opening::link_writing::link_writer;
use crate::opening::scenario_loading::request_fragment;
use crate::state::lab_handle::LabHandle;
use crate::state::tours::{self, LISTINGS, Listing};
use crate::widgets::header::{in_this_tab, short_title};
use crate::widgets::icons::{Icon, icon};
use faultline_explain::first_screen_news;
use faultline_kernel::Span;
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_session::Command;
use yew::prelude::*;

/// The classes of the page.
pub(super) const CLASS: &str = "page first-screen";
/// The tour that is offered below the main buttons, instead of in the list.
const INTRODUCTION: &str = "introduction";
/// Without motion, a click leads this far ahead, where its result can be seen.
const RESULT_AFTER: Span = Span::millis(700);

impl Workspace {
    /// Shows what comes of a click to a reader who prefers no motion.
    pub(super) fn skip_to_result(&mut self, lab: &LabHandle) {
        let now = lab.read(|session| session.timeline().moment()).time;
        self.command(lab, Command::RunTo(now + RESULT_AFTER));
    }

    /// The request for the playground. A reader who has crashed a server takes this run along.
    pub(super) fn playground_of_first_screen(&self) -> ScenarioRequest {
        let run = &self.visit().run;
        let fresh = ScenarioRequest::library(run.protocol(), start_scene(run.protocol()));
        let changed = link_writer::loaded().zip(run.lab()).filter(|_| run.is_changed());
        changed.map_or(fresh, |(writer, lab)| {
            let link = ScenarioRequest::link(lab.read(writer.with_all_labels));
            ScenarioRequest { route: Route::Along, ..link }
        })
    }

    pub(super) fn view_first_screen(&self, lab: &LabHandle, playing: bool) -> Html {
        let protocol = lab.read(|session| session.timeline().protocol());
        let address = |fragment: String| ["#", &fragment].concat();
        let tour = words::say("page-first-tour", &[("protocol", short_title(protocol).into())]);
        let playground = request_fragment(&self.playground_of_first_screen());
        // Until there is anything to take along, the link needs no other chunk.
        let takes_along = self.visit().run.is_changed();
        let onclick = takes_along.then(|| in_this_tab(&self.send, UserAction::OpenPlayground));
        let (sign, word) =
            if playing { (Icon::Pause, "page-pause") } else { (Icon::Play, "page-play") };
        let (news, node, count) = lab.read(first_screen_news);
        let (name, all) = (lab.names().of(node), lab.read(|session| session.timeline().nodes()));
        let arguments = [("node", name.into()), ("count", count.into()), ("all", all.into())];
        let introduction = LISTINGS.iter().find(|tour| tour.id == INTRODUCTION);
        html! {
            <main class="welcome">
                <h1>{ words::plain("page-first-sentence") }</h1>
                <p role="status">{ words::say(&["page-first-", news].concat(), &arguments) }</p>
                <a class="button primary-button" href={address(tours::link(protocol))}>{ tour }</a>
                <a class="button" href={address(playground)} {onclick}>
                    { words::plain("page-playground-go") }
                </a>
                { introduction.map(|tour| view_tour(tour, "newcomer", [tour.group, ""])) }
                <button type="button" class="icon-button" aria-label={words::plain(word)}
                    onclick={self.send.reform(|_: MouseEvent| UserAction::PlayOrPause)}>
                    { icon(sign) }
                </button>
            </main>
        }
    }
}

/// The tours in their groups.
pub(super) fn view_tours() -> Html {
    let mut groups = Vec::new();
    for group in LISTINGS.chunk_by(|one, next| one.group == next.group) {
        if group[0].id == INTRODUCTION {
            continue;
        }
        let mut rows = vec![html! { <h2>{ words::translated(group[0].group) }</h2> }];
        for tour in group {
            rows.push(view_tour(tour, "", ["", tour.subtitle]));
        }
        groups.push(html! { <div>{ rows }</div> });
    }
    html! { <nav class="tour-list" aria-label={words::plain("page-tours")}>{ groups }</nav> }
}

/// The link to a tour, with its title between two texts, and a mark if it is finished.
fn view_tour(tour: &Listing, class: &'static str, [before, after]: [&'static str; 2]) -> Html {
    let is_finished = tours::is_finished(tour.id);
    html! {
        <a {class} href={["#", &tours::link(tour.id)].concat()}>
            { words::translated(before) }
            <b>{ words::translated(tour.title) }</b>{ words::translated(after) }
            <i role="img" aria-label={words::plain("page-tour-finished")} hidden={!is_finished}></i>
        </a>
    }
}
