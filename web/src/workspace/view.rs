//! Puts the parts of the page together, as its chrome says.

use super::Workspace;
use super::column::shown_column;
use super::first_screen::{self, view_tours};
use super::place::IN_A_TEXT;
use super::run::Run;
use super::visit::Visit;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::live_region::{Announcement, LiveRegion};
use crate::browser::page_url::ViewOptions;
use crate::chrome::{self, Chrome, Guide, RunKind, Staged, offers_playground};
use crate::figure;
use crate::reader::{announcer, story::Story};
use crate::stage::Stage;
use crate::stage::handling::stage_handling;
use crate::state::lab_handle::LabHandle;
use crate::state::tours;
use crate::swarm::{self, SwarmHandle};
use crate::widgets::header::Header;
use crate::widgets::playback_controls::PlaybackControls;
use crate::widgets::shared_widgets::start_button;
use faultline_session::captions::{self, ReaderState};
use faultline_session::describe;
use yew::prelude::*;

/// The classes from which the style sheets know the layout.
pub(super) fn page_class(visit: &Visit, chrome: Chrome, options: &ViewOptions) -> String {
    let column = shown_column(visit.column, chrome);
    let story = if visit.run.has_story() { " with-story" } else { "" };
    let class = match chrome.guide {
        Guide::Welcome => first_screen::CLASS.to_owned(),
        Guide::Caption => figure::PAGE_CLASS.to_owned(),
        // The panel is in the text.
        Guide::Story if chrome.is_in_text => {
            let details = if column.shown().is_some() { " with-details" } else { "" };
            ViewOptions::parse(IN_A_TEXT, false).class() + story + details
        }
        Guide::Story => options.class() + story + column.class(options),
        Guide::Playground => options.class() + " with-playground" + column.class(options),
        Guide::Script => options.class() + " with-script",
        Guide::Tour => options.class() + " with-story with-tour",
        Guide::Silent if chrome.stage == Staged::Question => {
            options.class() + " with-playground with-ask"
        }
        Guide::Silent => options.class(),
    };
    let compare = if chrome.stage == Staged::Comparison { " with-compare" } else { "" };
    class + compare + if visit.run.kind() == RunKind::Swarm { " swarm" } else { "" }
}

impl Workspace {
    /// The whole page.
    pub(super) fn view_page(&self) -> Html {
        let chrome = self.chrome();
        let (content, in_text) = match &self.visit().run {
            Run::Swarm(swarm) => (Some(self.view_swarm(swarm, chrome)), Html::default()),
            Run::Events(lab) => {
                let content = match chrome.stage {
                    Staged::DiagramEditor => self.view_diagram_editor(lab, chrome),
                    Staged::Question => self.view_question(lab, chrome),
                    Staged::Picture | Staged::Comparison => Some(self.view_run(lab, chrome)),
                };
                let in_text = html! {
                    if chrome.is_in_text {
                        { self.view_story(lab, chrome) }{ self.view_panel(lab, chrome) }
                    }
                };
                (content, in_text)
            }
        };
        let run = html! {
            <div class={page_class(self.visit(), chrome, &self.options)}>
                { self.view_header(chrome) }
                { content.unwrap_or_default() }
                <div class="overlays">{ self.view_overlays(chrome) }</div>
            </div>
        };
        self.view_place(chrome, run, in_text)
    }

    fn view_header(&self, chrome: Chrome) -> Html {
        let (visit, send) = (self.visit(), self.send.clone());
        match chrome.header {
            chrome::Header::Hidden => return Html::default(),
            chrome::Header::Home => return html! { <Header is_home=true {send} /> },
            chrome::Header::Run => {}
        }
        let is_question = chrome.stage == Staged::Question;
        let title = if is_question { words::plain("page-ask") } else { visit.run.title() };
        let script = visit.run.lab().filter(|_| chrome.may.edit_script).and_then(|lab| {
            lab.read(|session| session.timeline().opened_scenario().script().map(Into::into))
        });
        html! {
            <Header run={(visit.protocol(), title)} concept={visit.trail.concept.clone()}
                section={chrome.section} may_ask={chrome.may.ask} {script}
                has_finished_tour={tours::is_finished(visit.protocol())} {send} />
        }
    }

    fn view_swarm(&self, swarm: &SwarmHandle, chrome: Chrome) -> Html {
        let (swarm, column) = (swarm.borrow(), self.column());
        let props = swarm::Props {
            chrome,
            options: &self.options,
            column,
            carried_from: self.carried_from(),
            can_undo_visit: self.can_undo_visit(),
            glossary: self.glossary,
            send: &self.send,
        };
        html! { <>
            { self.view_panel_with(chrome, |panel| swarm.view_panel(panel, &props)) }
            { swarm.view(&props) }
            { start_button(&self.send, !self.waits_for_click) }
        </> }
    }

    fn view_story(&self, lab: &LabHandle, chrome: Chrome) -> Html {
        let telling = lab.telling().filter(|_| chrome.guide == Guide::Story);
        let Some(telling) = telling else { return Html::default() };
        let has_playground = offers_playground(lab.kind(), &self.options);
        let story = Story {
            title: &self.visit().run.title(),
            telling,
            explanation: self.view_outcome(lab),
            names: lab.names(),
            details: self.column().shows_details(),
            offers_why: !self.options.embed && !chrome.is_in_text,
            playground: has_playground.then_some(UserAction::OpenPlayground),
            glossary: self.glossary,
            send: &self.send,
        };
        story.view()
    }

    /// The stage with what is around it. It is the same child in all layouts, so it is kept.
    fn view_run(&self, lab: &LabHandle, chrome: Chrome) -> Html {
        let (visit, view_version, send) = (self.visit(), self.view_version, &self.send);
        let (playing, in_text) = (visit.run.is_playing(), chrome.is_in_text);
        let (column, controls) = match chrome.guide {
            Guide::Welcome => (Some(self.view_first_screen(lab, playing)), Some(view_tours())),
            Guide::Script => (self.view_script_editor(lab, playing), None),
            Guide::Tour => (self.view_tour(lab, playing), self.view_presenter(lab)),
            Guide::Caption => (None, self.view_figure(lab)),
            Guide::Story | Guide::Playground | Guide::Silent => {
                let story = if in_text { Html::default() } else { self.view_story(lab, chrome) };
                let column = html! { <>
                    { self.view_code(lab, story, chrome) }
                    { self.view_playground(lab, chrome) }
                </> };
                let controls = html! { <>
                    { self.view_sentence(lab) }
                    <PlaybackControls lab={lab.clone()} {view_version} {playing} {in_text}
                        editable={chrome.has_toolbar} can_undo_visit={self.can_undo_visit()}
                        playback_refs={self.playback_refs.clone()} send={send.clone()} />
                </> };
                (Some(column), Some(controls))
            }
        };
        let stage = || {
            let attention = &visit.attention;
            html! { <>
                <Stage lab={lab.clone()} {view_version} selection={self.selection()} {chrome}
                    tool={visit.tool} menu={attention.menu} allowed={self.allowed(lab, chrome)}
                    answer={attention.answer.clone()} node_offers={self.node_offers(lab)}
                    {playing} has_handling={stage_handling::loaded().is_some()}
                    escape_count={self.escape_count} send={send.clone()}
                    actions={self.view_actions(lab)} lower_view={visit.view} />
                { self.view_why(lab, chrome).unwrap_or_else(|| self.view_below_graph(lab, playing)) }
                { start_button(send, !self.waits_for_click) }
                { controls.unwrap_or_default() }
                if !matches!(chrome.guide, Guide::Welcome | Guide::Script) {
                    { self.view_live_regions(lab, playing) }
                }
            </> }
        };
        let main = self.view_comparison(lab, chrome).unwrap_or_else(stage);
        // It comes last, or the Tab key would pass every event on its way to the picture.
        let panel = if in_text { Html::default() } else { self.view_panel(lab, chrome) };
        html! { <>{ column.unwrap_or_default() }{ main }{ panel }</> }
    }

    fn view_live_regions(&self, lab: &LabHandle, playing: bool) -> Html {
        let telling = lab.telling();
        // A caption says what has happened at its step, and on the way there.
        let is_told = telling.as_ref().is_some_and(|telling| {
            let is_moving = telling.state == ReaderState::Moving;
            telling.is_current || is_moving && lab.read(captions::are_shown_alone)
        });
        let announcement = if is_told { None } else { self.announcement(lab, playing) };
        html! {
            <>
                <LiveRegion {announcement} />
                { announcer::view(telling.as_ref()) }
            </>
        }
    }

    /// The text for screen readers: milestones while playing, every event while stepping.
    fn announcement(&self, lab: &LabHandle, playing: bool) -> Option<Announcement> {
        let row = lab.read(describe::sentence)?;
        // Events of different runs can have the same number.
        let number = u64::from(self.view_version.epoch) << 32 | u64::from(row.event);
        // The playground announces its own sentences.
        let is_news = row.mark.is_some() && self.playground().is_none();
        (!playing || is_news).then_some(Announcement { number, text: row.text })
    }
}
