//! What happens when a run that is playing comes to its end, or to the moment at which the address
//! says that it stops.

use faultline_kernel::Time;
use faultline_session::Command;
use faultline_wasm::view_options::ViewOptions;

/// The commands for a run that was playing until `now`: none as long as it goes on.
///
/// `ended` is whether nothing more can happen in it. With the option `loop` the run plays again
/// from `start`, the moment at which the page opened it, unless that is `now`.
pub(crate) fn commands_at_end(
    options: &ViewOptions,
    start: Time,
    was_playing: bool,
    ended: bool,
    now: Time,
) -> Vec<Command> {
    let stops_here = options.until_ms.is_some_and(|ms| now >= Time(ms.saturating_mul(1_000)));
    if !was_playing || !(stops_here || ended) {
        vec![]
    } else if options.looped && start < now {
        vec![Command::SeekTime(start), Command::Play]
    } else if stops_here {
        vec![Command::Pause]
    } else {
        // A run that has ended pauses by itself.
        vec![]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAY_AGAIN: [Command; 2] = [Command::SeekTime(Time(10_000)), Command::Play];

    /// The commands for a run that was opened at 10 ms.
    fn commands(query: &str, was_playing: bool, ended: bool, now_ms: u64) -> Vec<Command> {
        let options = ViewOptions::parse(query, false);
        commands_at_end(&options, Time(10_000), was_playing, ended, Time(now_ms * 1_000))
    }

    #[test]
    fn a_playing_run_pauses_at_the_moment_in_the_address_or_starts_again() {
        assert_eq!(commands("until=50&loop=1", true, false, 49), []);
        assert_eq!(commands("until=50", true, false, 50), [Command::Pause]);
        assert_eq!(commands("until=50&loop=1", true, false, 50), PLAY_AGAIN);
        assert_eq!(commands("until=50&loop=1", true, true, 30), PLAY_AGAIN);
        assert_eq!(commands("", true, true, 30), []);
    }

    #[test]
    fn a_paused_run_stays_as_it_is_and_a_loop_without_length_does_not_start() {
        assert_eq!(commands("loop=1", false, true, 90), []);
        assert_eq!(commands("until=50&loop=1", false, false, 90), []);
        assert_eq!(commands("until=10&loop=1", true, false, 10), [Command::Pause]);
        assert_eq!(commands("loop=1", true, true, 10), []);
    }
}
