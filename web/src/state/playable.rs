//! What a run of events and a swarm have in common for the page that plays them.

use crate::base::words;
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_session::{Command, Session, Tempo};
use faultline_wasm::view_options::ViewOptions;

/// A session of either kind. The methods without a body are its own.
pub(crate) trait Playable {
    fn apply(&mut self, command: Command) -> Result<(), Error>;
    fn play_through(&mut self) -> Result<(), Error>;
    fn rest_at_step(&mut self);
    fn turn_page(&mut self, forward: bool) -> Result<bool, Error>;
    fn opening_command(&self) -> Option<Command>;
    fn playing_command(&self) -> Option<Command>;
    fn playing(&self) -> bool;
    fn plays_through(&self) -> bool;
    fn has_ended(&self) -> bool;
    fn protocol(&self) -> &'static str;
    fn title(&self) -> &str;
    fn time(&self) -> Time;
    /// That time as the page shows it.
    fn clock(&self) -> String;

    /// Goes on or back in the story, and returns whether it has anything in that direction. The run
    /// arrives `at_once` for a reader who wants no motion.
    fn turn(&mut self, forward: bool, at_once: bool) -> Result<bool, Error> {
        let is_used = self.turn_page(forward)?;
        if is_used && forward && self.playing() && at_once {
            self.turn_page(true)?;
        }
        Ok(is_used)
    }

    /// Sends a command. If it lets the run play, the story plays `through` or waits for its reader.
    fn go_on(&mut self, command: Command, through: bool) -> Result<(), String> {
        let plays_through = through && matches!(command, Command::Play);
        let outcome = if plays_through { self.play_through() } else { self.apply(command) };
        outcome.map_err(|error| error.to_string())
    }

    /// Does what the view options ask for when the page opens: the speed, the moment, and whether
    /// it plays.
    fn start(&mut self, options: &ViewOptions, through: bool) -> Result<(), String> {
        let plays = match options.autoplay {
            Some(true) => Some(Command::Play),
            Some(false) => None,
            None if through || options.is_figure() => Some(Command::Play),
            None => self.opening_command().filter(|_| options.at_ms.is_none()),
        };
        let commands = [
            options.speed.map(|speed| Command::Tempo(Tempo::Fixed(speed))),
            options.at_ms.map(|ms| Command::RunTo(Time(ms.saturating_mul(1_000)))),
            plays.filter(|_| !options.start_on_click),
        ];
        commands.into_iter().flatten().try_for_each(|command| self.go_on(command, through))?;
        if options.is_figure() {
            self.rest_at_step();
        }
        Ok(())
    }
}

impl Playable for Session {
    fn apply(&mut self, command: Command) -> Result<(), Error> {
        Session::apply(self, command)
    }

    fn play_through(&mut self) -> Result<(), Error> {
        Session::play_through(self)
    }

    fn opening_command(&self) -> Option<Command> {
        self.story().opening_command()
    }

    fn rest_at_step(&mut self) {
        Session::rest_at_step(self);
    }

    fn turn_page(&mut self, forward: bool) -> Result<bool, Error> {
        Session::turn_page(self, forward)
    }

    fn playing(&self) -> bool {
        self.playback().playing()
    }

    fn playing_command(&self) -> Option<Command> {
        self.story().playing_command()
    }

    fn plays_through(&self) -> bool {
        self.story().plays_through()
    }

    fn has_ended(&self) -> bool {
        self.story().run_has_ended()
    }

    fn protocol(&self) -> &'static str {
        self.timeline().protocol()
    }

    fn title(&self) -> &str {
        self.timeline().title()
    }

    fn time(&self) -> Time {
        self.timeline().moment().time
    }

    fn clock(&self) -> String {
        words::clock_of(self, self.timeline().moment().time)
    }
}

impl Playable for SwarmSession {
    fn apply(&mut self, command: Command) -> Result<(), Error> {
        SwarmSession::apply(self, command)
    }

    fn play_through(&mut self) -> Result<(), Error> {
        SwarmSession::play_through(self)
    }

    fn opening_command(&self) -> Option<Command> {
        SwarmSession::opening_command(self)
    }

    fn rest_at_step(&mut self) {
        SwarmSession::rest_at_step(self);
    }

    fn turn_page(&mut self, forward: bool) -> Result<bool, Error> {
        SwarmSession::turn_page(self, forward)
    }

    fn playing(&self) -> bool {
        SwarmSession::playing(self)
    }

    fn playing_command(&self) -> Option<Command> {
        SwarmSession::playing_command(self)
    }

    fn plays_through(&self) -> bool {
        SwarmSession::plays_through(self)
    }

    fn has_ended(&self) -> bool {
        self.ended()
    }

    fn protocol(&self) -> &'static str {
        SwarmSession::protocol(self)
    }

    fn title(&self) -> &str {
        SwarmSession::title(self)
    }

    fn time(&self) -> Time {
        SwarmSession::time(self)
    }

    fn clock(&self) -> String {
        words::clock(SwarmSession::time(self))
    }
}
