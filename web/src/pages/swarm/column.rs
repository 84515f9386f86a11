//! The column beside a swarm without a story: what was done to it, what its counts mean, its size.

use super::size_slider::SizeSlider;
use super::{Msg, SwarmPage};
use crate::actions::user_actions::{Tab, UserAction};
use crate::base::lab::{Command, Input};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::pages::page::Page;
use crate::playground::column::Column;
use crate::playground::controls::open_resized;
use crate::playground::journal::move_focus;
use crate::widgets::icons::{Icon, icon};
use faultline_lab::playground::{ControlRow, size_control, with_size};
use faultline_lab::swarm::SwarmJournalLine;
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
        html! {
            <Column {explanation} way_back={Html::default()} footer={self.view_footer(options)}>
                { self.view_journal() }
                if options.has_tools() {
                    { self.view_size_slider() }
                }
            </Column>
        }
    }

    pub(super) fn view_size_slider(&self) -> Html {
        let Some(control) = self.size_control().cloned() else { return Html::default() };
        html! { <SizeSlider {control} resize={self.link.callback(Msg::Resize)} /> }
    }

    pub(super) fn size_control(&self) -> Option<&ControlRow> {
        self.size_control.get_or_init(|| size_control(&self.swarm.scenario())).as_ref()
    }

    /// Opens the playground with this many nodes, from its start.
    pub(super) fn resize(&mut self, nodes: u64) {
        let Some(control) = self.size_control() else { return };
        match with_size(&self.swarm.scenario(), nodes) {
            Ok(scenario) => {
                self.common.send.emit(open_resized(control, &self.swarm.scenario_here(), &scenario))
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
        let (send, details) = (self.common.send.clone(), self.details);
        let toggle_details = move |_: MouseEvent| {
            send.emit(UserAction::ShowDetails(!details));
            send.emit(UserAction::OpenTab((!details).then_some(Tab::Inspector)));
        };
        html! {
            <>
                <button type="button" class="to-details" hidden={!options.panels.has_column()}
                    aria-expanded={details.to_string()} onclick={toggle_details}>
                    { words::plain("page-playground-details") }
                </button>
                <button type="button" hidden={!options.has_tools()}
                    onclick={self.link.callback(|_| Msg::StartAgain)}>
                    { words::plain("page-playground-again") }
                </button>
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
        Input::Request { .. } => Icon::Request,
        Input::Cut { .. } | Input::CutLink { .. } => Icon::Cut,
        Input::Crash { .. } | Input::CrashSome { .. } => Icon::Crash,
        Input::Heal | Input::HealLink { .. } | Input::Restart { .. } => Icon::Heal,
        _ => Icon::Warning,
    }
}
