//! What an embedding page can ask of a swarm, and what it is told.

use super::SwarmPage;
use crate::actions::course_place;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::base::words::join_sentences;
use crate::browser::page_url::ViewOptions;
use crate::opening::host_page::requested_scenario;
use crate::opening::scenario_loading::{read_request, unknown_part};
use crate::pages::open_from_address::leave_page;
use crate::pages::page::Page;
use faultline_kernel::Time;
use faultline_scenario::link;
use faultline_session::{Command, Tempo};
use faultline_wasm::host_message::{HostRequest, MessageToHost, State};
use faultline_wasm::host_message_handler;

impl SwarmPage {
    /// Tells the embedding page which slice is shown.
    pub(super) fn report_progress(&mut self, now: f64) {
        let (slice, time_us) = (self.swarm.slice(), self.swarm.time().0);
        if let Some(host_page) = &mut self.common.host_page {
            host_page.report_slice(self.epoch, slice, time_us, now);
        }
    }

    /// Carries out a request of the embedding page.
    pub(super) fn answer(
        &mut self,
        request: HostRequest,
        view_options: &ViewOptions,
    ) -> MessageToHost {
        if let Some(error) = host_message_handler::invalid_numbers(&request) {
            return error;
        }
        if let Some(scenario) = requested_scenario(&request) {
            return self.load(&scenario, view_options);
        }
        let command = match request {
            HostRequest::Hello => return host_message_handler::ready(),
            HostRequest::GetState => return MessageToHost::State(self.state()),
            HostRequest::GetLink => {
                return MessageToHost::Link { link: link::encode(&self.swarm.scenario_here()) };
            }
            // One without a scenario has invalid numbers.
            HostRequest::Load { .. } => return MessageToHost::Reply,
            HostRequest::Play => Command::Play,
            HostRequest::Pause => Command::Pause,
            HostRequest::Step => Command::StepForward,
            HostRequest::StepBack => Command::StepBack,
            // A swarm counts no events, so only the time says where to go.
            HostRequest::Seek { time_us, .. } => {
                Command::RunTo(Time(time_us.unwrap_or(0.0).max(0.0) as u64))
            }
            HostRequest::SetSpeed { speed } => {
                Command::Tempo(speed.map_or(Tempo::Adaptive, Tempo::Fixed))
            }
        };
        // A host is no reader: no question stops it.
        let outcome = match command {
            Command::Play => self.swarm.play_through(),
            Command::StepForward => self.swarm.step_through(),
            command => self.swarm.apply(command),
        };
        match outcome {
            Ok(()) => MessageToHost::Reply,
            Err(error) => MessageToHost::Error { code: "command", message: error.to_string() },
        }
    }

    fn load(&mut self, request: &ScenarioRequest, view_options: &ViewOptions) -> MessageToHost {
        match read_request(request) {
            Ok(scenario) if scenario.is_swarm() => {
                self.replace(Ok(scenario), view_options);
                course_place::enter(None);
                self.common.opening = OpeningStatus::Hidden;
                self.common.banner =
                    join_sentences([self.common.banner.take(), unknown_part(request)]);
            }
            Ok(run) => leave_page(&self.common.send, run, view_options, request),
            Err(message) => return MessageToHost::Error { code: "scenario", message },
        }
        MessageToHost::Reply
    }

    /// The state without a list of nodes: the sentence contains their counts.
    fn state(&self) -> State {
        State {
            protocol: self.swarm.protocol().to_owned(),
            title: self.swarm.title().to_owned(),
            time_us: self.swarm.time().0,
            events: self.swarm.slice(),
            playing: self.swarm.playing(),
            sentence: self.swarm.summary(),
            nodes: Vec::new(),
        }
    }
}
