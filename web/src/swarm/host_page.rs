//! What an embedding page can ask of a swarm, and what it is told.

use super::run::SwarmRun;
use faultline_kernel::Time;
use faultline_scenario::link;
use faultline_session::{Command, Tempo};
use faultline_wasm::host_message::{HostRequest, MessageToHost, State};
use faultline_wasm::host_message_handler;

impl SwarmRun {
    /// Carries out a request of the embedding page.
    pub(super) fn answer(&mut self, request: HostRequest) -> MessageToHost {
        if let Some(error) = host_message_handler::invalid_numbers(&request) {
            return error;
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
