//! The column beside a swarm without a story: its journal, its explanation and its sliders.

use super::slider::Slider;
use super::{Msg, SwarmPage};
use crate::actions::course_place::offers_solver;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::pages::left_runs;
use crate::pages::page::Page;
use crate::playground::column::{Column, panel_button};
use crate::playground::controls::open_resized;
use crate::playground::journal::move_focus;
use crate::playground::origin;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::open_playground;
use faultline_analysis::swarm::SwarmJournalLine;
use faultline_explain::playground::{ControlRow, knob_controls, size_control, with_size};
use faultline_scenario::{Input, link};
use faultline_session::Command;
use yew::prelude::*;

impl SwarmPage {
    pub(super) fn view_column(&self, options: &ViewOptions) -> Html {
        let explanation = html! {
            <div class="going-on">
                <section class="explanation" aria-label={words::plain("page-playground-going-on")}>
                    <p tabindex="0">{ self.view_explanation() }</p>
                </section>
            </div>
        };
        let explanation = html! { <>{ self.view_change(false) }{ explanation }</> };
        let (protocol, title) = (self.swarm.protocol(), self.swarm.title());
        let is_carried = left_runs::story(protocol).is_some()
            && words::translated(title) != words::plain("page-playground");
        let origin = is_carried.then(|| origin::view(protocol, title, &self.common.send));
        html! {
            <Column {explanation} {origin} way_back={Html::default()}
                footer={self.view_footer(options)}>
                { self.view_journal() }
                if options.has_tools() {
                    <div class="playground-controls">
                        <div>{ for self.controls().map(|it| self.view_control(it)) }</div>
                    </div>
                }
            </Column>
        }
    }

    pub(super) fn view_control(&self, control: &ControlRow) -> Html {
        let id = control.id;
        let change = self.link.callback(move |value| Msg::Slide(id, value));
        html! { <Slider control={control.clone()} {change} /> }
    }

    /// The controls that the playground has beside a graph.
    pub(super) fn controls(&self) -> impl Iterator<Item = &ControlRow> {
        let others = self.knob_controls.get_or_init(|| knob_controls(&self.swarm.scenario()));
        self.size_control().into_iter().chain(others)
    }

    fn size_control(&self) -> Option<&ControlRow> {
        self.size_control.get_or_init(|| size_control(&self.swarm.scenario())).as_ref()
    }

    /// Opens the playground with another value for a control, from its start.
    pub(super) fn slide(&mut self, id: &str, value: u64, options: &ViewOptions) {
        let Some(control) = self.controls().find(|it| it.id == id).cloned() else { return };
        let changed = if self.size_control() == Some(&control) {
            with_size(&self.swarm.scenario(), value)
        } else if options.is_figure() {
            // A figure has no *Undo*, and plays the change at once.
            return self.change_setting(&control.row, value, options);
        } else {
            self.swarm.with_setting(&control.row, value)
        };
        match changed {
            Ok(to) => {
                self.note_change(&control.row, value);
                let from = link::encode(&self.swarm.scenario_here());
                self.common.send.emit(open_resized(control.id, from, link::encode(&to)));
            }
            Err(reason) => self.warn(reason.to_string()),
        }
    }

    fn view_journal(&self) -> Html {
        let lines = self.swarm.journal();
        let line = |(index, line): (usize, &SwarmJournalLine<'_>)| {
            let time = line.time;
            let send = self.common.send.clone();
            let onclick = move |_: MouseEvent| {
                send.emit(UserAction::Do(Command::Pause));
                send.emit(UserAction::Do(Command::SeekTime(time)));
            };
            html! {
                <li>
                    <button type="button" {onclick} onkeydown={move_focus}
                        tabindex={if index + 1 == lines.len() { "0" } else { "-1" }}>
                        { icon(icon_of(line.input)) }<span>{ &line.text }</span>
                    </button>
                </li>
            }
        };
        html! {
            <section class="journal" aria-labelledby="journal-title">
                <h2 id="journal-title">{ words::plain("page-playground-journal") }</h2>
                <div><ol>{ for lines.iter().enumerate().map(line) }</ol></div>
            </section>
        }
    }

    fn view_footer(&self, options: &ViewOptions) -> Html {
        let send = &self.common.send;
        let protocol = self.swarm.protocol();
        let reset = send.reform(move |_: MouseEvent| open_playground(protocol));
        let search = send.reform(|_: MouseEvent| UserAction::ask_if_it_breaks());
        html! {
            <>
                { panel_button(options, send) }
                if options.has_tools() {
                    <span class="to-start">
                        <button type="button" onclick={self.link.callback(|_| Msg::StartAgain)}>
                            { words::plain("page-playground-again") }
                        </button>
                        <button type="button" onclick={reset}
                            title={words::plain("page-playground-reset-settings")}>
                            { words::plain("page-playground-reset") }
                        </button>
                    </span>
                    <button type="button" hidden={!offers_solver()} onclick={search}>
                        { words::plain("page-playground-search") }
                    </button>
                }
            </>
        }
    }

    /// Takes back what the reader has done, and plays the swarm from its start.
    pub(super) fn start_again(&mut self) {
        while self.swarm.can_undo() && self.swarm.apply(Command::Undo).is_ok() {}
        self.command(Command::Start);
        self.command(Command::Play);
    }
}

/// An input has the icon of its tool.
fn icon_of(input: &Input) -> Icon {
    match input {
        Input::Request { .. } => Icon::Pencil,
        Input::Cut { .. } | Input::CutLink { .. } => Icon::Cut,
        Input::Crash { .. } | Input::CrashSome { .. } => Icon::Crash,
        Input::Heal | Input::HealLink { .. } | Input::Restart { .. } => Icon::Heal,
        _ => Icon::Warning,
    }
}
