//! The first screen: a cluster that the reader can break, and the list of tours.

use super::RunPage;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::opening::link_writing::link_writer;
use crate::pages::page::Page;
use crate::state::lab_handle::LabHandle;
use crate::state::tours::{self, LISTINGS, Listing};
use crate::widgets::header::short_title;
use crate::widgets::icons::{Icon, icon};
use faultline_explain::first_screen_news;
use faultline_kernel::Span;
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::link::library_link;
use faultline_session::{Command, Tempo};
use std::cell::Cell;
use yew::prelude::*;

/// The classes of the page.
pub(super) const CLASS: &str = "page first-screen";
/// The tour that is offered below the main buttons, instead of in the list.
const INTRODUCTION: &str = "introduction";
/// The speed, as a share of the usual one.
const SPEED: f64 = 0.8;
/// Without motion, a click leads this far ahead, where its result can be seen.
const RESULT_AFTER: Span = Span::millis(700);

thread_local! {
    /// Whether the run that opens next is that of this screen, with the reader's own actions.
    pub(super) static GOES_TO_PLAYGROUND: Cell<bool> = const { Cell::new(false) };
}

/// Lets the run play slowly, unless the reader prefers no motion.
pub(crate) fn start(lab: &LabHandle, options: &ViewOptions) -> Result<(), String> {
    lab.apply(Command::Tempo(Tempo::Scaled(SPEED)))?;
    if options.reduced_motion { Ok(()) } else { lab.apply(Command::Play) }
}

impl RunPage {
    /// Shows what comes of a click to a reader who prefers no motion.
    pub(super) fn skip_to_result(&mut self) {
        self.command(Command::RunTo(
            self.lab.read(|session| session.timeline().moment()).time + RESULT_AFTER,
        ));
    }

    pub(super) fn view_first_screen(&self, playing: bool) -> Html {
        let protocol = self.lab.read(|session| session.timeline().protocol());
        let address = |fragment: String| ["#", &fragment].concat();
        let tour = words::say("page-first-tour", &[("protocol", short_title(protocol).into())]);
        // A reader who has crashed a server takes this run along.
        let writer = link_writer::loaded().filter(|_| self.is_changed());
        let playground = match writer {
            Some(writer) => self.lab.read(writer.with_all_labels),
            None => library_link(protocol, start_scene(protocol)),
        };
        let (sign, word) =
            if playing { (Icon::Pause, "page-pause") } else { (Icon::Play, "page-play") };
        let (news, node, count) = self.lab.read(first_screen_news);
        let (name, all) =
            (self.lab.names().of(node), self.lab.read(|session| session.timeline().nodes()));
        let arguments = [("node", name.into()), ("count", count.into()), ("all", all.into())];
        let introduction = LISTINGS.iter().find(|tour| tour.id == INTRODUCTION);
        html! {
            <main class="welcome">
                <h1>{ words::plain("page-first-sentence") }</h1>
                <p role="status">{ words::say(&["page-first-", news].concat(), &arguments) }</p>
                <a class="button primary-button" href={address(tours::link(protocol))}>{ tour }</a>
                <a class="button" href={address(playground)}
                    onclick={|_| GOES_TO_PLAYGROUND.set(true)}>
                    { words::plain("page-playground-go") }
                </a>
                { introduction.map(|tour| view_tour(tour, "newcomer", [tour.group, ""])) }
                <button type="button" class="icon-button" aria-label={words::plain(word)}
                    onclick={self.common.send.reform(|_: MouseEvent| UserAction::PlayOrPause)}>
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
