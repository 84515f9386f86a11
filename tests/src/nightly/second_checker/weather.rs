//! How hard the network, the disks and the faults of a run are.

use super::harsh_runs::Dice;
use faultline_kernel::{Span, SpanRange};
use faultline_sim::NetworkConfig;

/// What happens next in a run.
#[derive(Clone, Copy)]
pub(super) enum Move {
    /// A request, or a timeout if there is no leader.
    Hurry,
    Request,
    Timeout,
    Crash,
    CrashAndRestart,
    PowerCut,
    Partition,
    Pause,
    Heal,
    Revive,
}

const MOVES: [Move; 10] = [
    Move::Hurry,
    Move::Request,
    Move::Timeout,
    Move::Crash,
    Move::CrashAndRestart,
    Move::PowerCut,
    Move::Partition,
    Move::Pause,
    Move::Heal,
    Move::Revive,
];

/// The longest latency in milliseconds, the percentages of lost and of duplicated messages, the
/// longest write and the longest time between moves; and the weight of each of the [`MOVES`].
type Settings = ([u32; 5], [u32; 10]);

/// Some rules do harm only in a rare order of events. These settings make it more likely.
fn for_rare_harm(rule: &str) -> Option<Settings> {
    Some(match rule {
        "commit_older_terms" => ([8, 25, 0, 0, 25], [8, 10, 10, 0, 0, 2, 8, 0, 3, 2]),
        "early_change" => ([3, 10, 20, 15, 25], [3, 10, 10, 0, 0, 2, 8, 2, 1, 5]),
        "save_vote_first" => ([40, 0, 50, 15, 6], [8, 10, 10, 0, 20, 0, 0, 0, 1, 2]),
        "use_old_replies" => ([40, 25, 20, 0, 6], [3, 1, 20, 0, 0, 0, 0, 0, 1, 2]),
        "snapshot_clears_log" => ([20, 0, 50, 0, 12], [8, 10, 1, 0, 3, 2, 0, 2, 1, 2]),
        "accept_keeps_promise" => ([40, 10, 50, 0, 12], [0, 8, 1, 0, 3, 0, 0, 0, 1, 2]),
        "restart_ballots" => ([40, 10, 50, 0, 6], [3, 10, 1, 0, 20, 0, 0, 2, 1, 2]),
        _ => return None,
    })
}

/// The conditions of one run.
pub(super) struct Weather {
    pub(super) network: NetworkConfig,
    /// The longest time between two moves, in milliseconds.
    pub(super) pace: u32,
    /// Each move as often as its weight says.
    pub(super) moves: Vec<Move>,
}

impl Weather {
    pub(super) fn new(rule: &str, dice: &mut Dice) -> Self {
        let choices: [&[u32]; 4] = [&[3, 8, 8, 40], &[0, 0, 5, 20], &[0, 0, 20], &[0, 0, 3, 15]];
        let [latency, loss, copies, disk] = choices.map(|choices| dice.pick(choices));
        let usual = ([latency, loss, copies, disk, 12], [4, 18, 3, 1, 3, 1, 3, 1, 2, 4]);
        let ([latency, loss, copies, disk, pace], weights) = for_rare_harm(rule).unwrap_or(usual);
        let network = NetworkConfig {
            latency: SpanRange::new(Span::millis(1), Span::millis(latency.into())),
            loss_ppm: loss * 10_000,
            duplicate_ppm: copies * 10_000,
            disk: SpanRange::new(Span::ZERO, Span::millis(disk.into())),
        };
        let moves =
            MOVES.into_iter().zip(weights).flat_map(|(it, weight)| vec![it; weight as usize]);
        Self { network, pace, moves: moves.collect() }
    }
}
