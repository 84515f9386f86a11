//! Writes a run down as a script that gives the same events.
//!
//! ```
//! use faultline_kernel::{NodeId, Time};
//! use faultline_lab::writing;
//! use faultline_scenario::{Input, library_scenario};
//! use faultline_session::{Command, Session};
//!
//! let mut session = Session::open(library_scenario("raft", "sandbox")?)?;
//! session.apply(Command::RunTo(Time(200_000)))?;
//! while session.work(100_000) {}
//! session.apply(Command::Intervene(Input::Crash { node: NodeId(0) }))?;
//! assert!(writing::write_down(&session)?.text.contains("at 200ms crash n1"));
//! # Ok::<(), faultline_scenario::Error>(())
//! ```

mod acts;
mod comparing;
mod lines;
mod openings;
mod short_times;
mod source;
mod story;

use comparing::first_difference;
use faultline_kernel::Time;
use faultline_scenario::{Error, Input, Scenario, script, words};
use faultline_session::Session;
use openings::Opening;
use source::Source;

/// A run as a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WrittenDown {
    /// The script.
    pub text: String,
    /// What the run's story has and the script has not, each as a sentence.
    pub lacks: Vec<String>,
    /// The moment that the session shows, at the time that the script has rounded it to.
    pub shown: Time,
}

/// The branch that a session shows, as far as it was played, with its steps as captions. The script
/// has been played, and has given the same events of the protocol.
///
/// # Errors
/// Why no script can give this run, in words for the reader.
pub fn write_down(session: &Session) -> Result<WrittenDown, Error> {
    check_kind(session.timeline().opened_scenario())?;
    let source = Source::of(session)?;
    let mut plain = Vec::new();
    if let Some(text) = &source.script {
        let played = script::play(text);
        if let Some(own) = &played.scenario
            && first_difference(source.run.log(), own, source.end)?.is_none()
        {
            return Ok(WrittenDown {
                text: text.clone(),
                lacks: Vec::new(),
                shown: source.shown_at,
            });
        }
        plain = openings::of_script(&source, text, &played)?;
    }
    plain.extend(openings::named(&source));
    let found = plain.into_iter().find_map(|opening| checked(&source, opening).ok());
    let found = found.map_or_else(|| checked(&source, openings::carried(&source)?), Ok);
    let (mut written, played) = found.map_err(|error| refusal(error.message()))?;
    if source.is_whole_story
        && let Some(lost) = story::lost_results(&source.told, &played)
    {
        // Results in courses also depend on how a file has spelled its inputs.
        match checked(&source, openings::with_all_inputs(&source)) {
            Ok((exact, played)) if story::lost_results(&source.told, &played).is_none() => {
                return Ok(exact);
            }
            _ => written.lacks.push(lost),
        }
    }
    Ok(written)
}

/// Checks that a scenario is of a kind that scripts can have.
///
/// # Errors
/// Why a swarm, a trace, a diagram or a program cannot be written down.
pub fn check_kind(scenario: &Scenario) -> Result<(), Error> {
    let reason = match scenario.protocol.as_str() {
        _ if scenario.is_swarm() => "lab-unwritten-swarm",
        faultline_scenario::guests::code::PROTOCOL => "lab-unwritten-program",
        faultline_scenario::guests::recording::PROTOCOL | faultline_scenario::diagram::PROTOCOL => {
            "lab-unwritten-trace"
        }
        _ => return Ok(()),
    };
    Err(refusal(&words::plain(reason)))
}

/// What follows `at TIME` in a script with this text, for an input at the moment that is shown.
#[must_use]
pub fn action_words(session: &Session, text: &str, input: &Input) -> Option<String> {
    script::speller(text).ok()?.action(session.timeline().branch_run().play.run.view(), input)
}

/// The script with this opening and its scenario, if that gives the same events.
fn checked(source: &Source, opening: Opening) -> Result<(WrittenDown, Scenario), Error> {
    let written = lines::script_from(source, opening)?;
    let played = script::play_plainly(&written.text);
    if let Some(error) = played.error() {
        return Err(Error::new(&error.text));
    }
    let scenario = played.into_scenario()?;
    match first_difference(source.run.log(), &scenario, source.end)? {
        Some(time) => Err(Error::new(difference(time))),
        None => Ok((written, scenario)),
    }
}

fn difference(time: Time) -> String {
    words::say("lab-unwritten-differs", &[("time", faultline_script::time_text(time).into())])
}

fn refusal(reason: &str) -> Error {
    Error::new(words::say("lab-unwritten", &[("reason", reason.to_owned().into())]))
}
