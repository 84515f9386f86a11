//! Puts the parts of the page together, as its layout says.

use super::RunPage;
use super::first_screen::view_tours;
use super::screen::Layout;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::live_region::{Announcement, LiveRegion};
use crate::browser::page_url::ViewOptions;
use crate::playground;
use crate::reader::{announcer, story::Story};
use crate::stage::Stage;
use crate::stage::handling::stage_handling;
use crate::state::tours;
use crate::widgets::header::Header;
use crate::widgets::playback_controls::PlaybackControls;
use crate::widgets::shared_widgets::start_button;
use faultline_session::captions::{self, ReaderState};
use faultline_session::describe;
use std::mem::take;
use yew::prelude::*;

impl RunPage {
    /// The whole page.
    pub(super) fn view_page(&self, ctx: &Context<Self>) -> Html {
        let of_address = &ctx.props().view_options;
        let options = &self.options_of_run(of_address);
        let layout = self.layout(options);
        let playground = playground::offered(&self.lab, of_address);
        // The events of a story are under *Details*. The stage has to know before it is rendered.
        let has_events =
            layout == Layout::Playground || layout == Layout::Story && self.shows_panel();
        self.lab.show_only_captions(!has_events);
        let mut story = Html::default();
        if layout == Layout::Story {
            story = self.view_story(playground, options);
        }
        let in_text = html! {
            if self.screen.is_place() {
                { take(&mut story) }{ self.view_panel(options) }
            }
        };
        let content = match layout {
            Layout::Diagram => self.view_diagram_editor(of_address),
            Layout::Ask => self.view_question(options),
            _ => Some(self.view_run(layout, story, options)),
        };
        let editable = options.has_tools() && !matches!(layout, Layout::Script | Layout::Tour);
        let with_compare = self.screen.comparison().map_or("", |_| " with-compare");
        let run = html! {
            <div class={self.class(layout, options) + with_compare}>
                { self.view_header(layout, playground.is_some(), options) }
                { content.unwrap_or_default() }
                <div class="overlays">{ self.view_overlays(ctx, editable) }</div>
            </div>
        };
        self.view_place(run, in_text)
    }

    fn view_header(&self, layout: Layout, has_playground: bool, options: &ViewOptions) -> Html {
        let mut run =
            self.lab.read(|it| (it.timeline().protocol(), it.timeline().title().to_owned()));
        let tab = has_playground.then(|| self.tab());
        match layout {
            Layout::Figure => return Html::default(),
            Layout::First => {
                return html! { <Header is_home=true send={self.common.send.clone()} /> };
            }
            Layout::Tour => run.0 = self.tour().map_or(run.0, |(_, place)| place.protocol),
            Layout::Ask => run.1 = words::plain("page-ask"),
            Layout::Story | Layout::Playground | Layout::Script | Layout::Diagram => {}
        }
        let has_finished_tour = tours::is_finished(run.0);
        html! {
            <Header {run} concept={self.concept_link()} {tab} is_asking={layout == Layout::Ask}
                editable={options.has_tools()} script={self.script_to_edit(options)}
                {has_finished_tour} send={self.common.send.clone()} />
        }
    }

    fn view_story(&self, playground: Option<&'static str>, options: &ViewOptions) -> Html {
        let (lab, send) = (&self.lab, &self.common.send);
        let Some(telling) = lab.telling() else { return Html::default() };
        let story = Story {
            title: &lab.read(|session| session.timeline().title().to_owned()),
            telling,
            explanation: self.view_outcome(),
            names: lab.names(),
            details: self.column().shows_details(),
            offers_why: !options.embed,
            playground: playground.and(Some(UserAction::OpenPlayground)),
            glossary: self.glossary,
            send,
        };
        story.view()
    }

    /// The stage with what is around it. It is the same child in all layouts, so it is kept.
    fn view_run(&self, layout: Layout, story: Html, options: &ViewOptions) -> Html {
        let (lab, view_version, send) = (&self.lab, self.view_version, &self.common.send);
        let (playing, editable) = (
            lab.read(|session| session.playback().playing()),
            options.has_tools() && layout != Layout::Tour,
        );
        let in_text = self.screen.is_place();
        let (column, controls) = match layout {
            Layout::First => (Some(self.view_first_screen(playing)), Some(view_tours())),
            Layout::Script => (self.view_script_editor(playing), None),
            Layout::Tour => (self.view_tour(playing), self.view_presenter()),
            Layout::Figure => (None, self.view_figure(options)),
            _ => {
                let column = html! { <>
                    { self.view_code(story, options) }
                    { self.view_playground(options) }
                </> };
                let controls = html! { <>
                    { self.view_sentence(send) }
                    <PlaybackControls lab={lab.clone()} {view_version} {playing} {editable}
                        {in_text} playback_refs={self.playback_refs.clone()} send={send.clone()} />
                </> };
                (Some(column), Some(controls))
            }
        };
        let stage = || {
            html! { <>
                <Stage lab={lab.clone()} {view_version} selection={self.selection()}
                    tool={self.tool} menu={self.menu} allowed={self.allowed(layout, options)}
                    answer={self.answer.clone()} node_offers={self.node_offers()}
                    {playing} has_handling={stage_handling::loaded().is_some()}
                    is_main={!in_text && layout != Layout::First}
                    {editable} escape_count={self.escape_count} send={send.clone()}
                    actions={self.view_actions()} lower_view={self.lower_view} />
                { self.view_why(editable).unwrap_or_else(|| self.view_below_graph(playing)) }
                { start_button(send, !self.waits_for_click) }
                { controls.unwrap_or_default() }
                if !matches!(layout, Layout::First | Layout::Script) {
                    { self.view_live_regions(playing) }
                }
            </> }
        };
        let main = self.view_comparison(options).unwrap_or_else(stage);
        // It comes last, or the Tab key would pass every event on its way to the picture.
        let has_panel = matches!(layout, Layout::Story | Layout::Playground) && !in_text;
        let panel = if has_panel { self.view_panel(options) } else { Html::default() };
        html! { <>{ column.unwrap_or_default() }{ main }{ panel }</> }
    }

    fn view_live_regions(&self, playing: bool) -> Html {
        let telling = self.lab.telling();
        // A caption says what has happened at its step, and on the way there.
        let is_told = telling.as_ref().is_some_and(|telling| {
            let is_moving = telling.state == ReaderState::Moving;
            telling.is_current || is_moving && self.lab.read(captions::are_shown_alone)
        });
        let announcement = if is_told { None } else { self.announcement(playing) };
        html! {
            <>
                <LiveRegion {announcement} />
                { announcer::view(telling.as_ref()) }
            </>
        }
    }

    /// The text for screen readers: milestones while playing, every event while stepping.
    fn announcement(&self, playing: bool) -> Option<Announcement> {
        let row = self.lab.read(describe::sentence)?;
        // Events of different runs can have the same number.
        let number = u64::from(self.view_version.epoch) << 32 | u64::from(row.event);
        // The playground announces its own sentences.
        let is_news = row.mark.is_some() && self.playground().is_none();
        (!playing || is_news).then_some(Announcement { number, text: row.text })
    }
}
