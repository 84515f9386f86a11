//! The rounds that were played since the rumour began. No site counts them, and no knob tells how
//! long they took.

use super::Moment;
use crate::rumour::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::Round;

const TIMER: &str = "round";

/// They are numbered from 1. What is known before the first belongs to round 0.
pub(super) struct Rounds(Vec<Round>);

impl Rounds {
    pub(super) fn of(moment: &Moment<'_>) -> Self {
        let heard = moment.notes(&[note::BEGINS, note::LEARNS]);
        let Some(first) = heard.first() else { return Self(Vec::new()) };
        let mut rounds = moment.past.rounds(TIMER);
        rounds.retain(|round| round.start > first.time);
        // With pull, a round may be under way when the rumour comes. It counts if it brings news.
        if let Some(news) = heard.iter().find(|noted| noted.kind == note::LEARNS)
            && rounds.first().is_none_or(|round| news.time < round.start)
        {
            rounds.insert(0, Round { start: news.time, is_forced: false });
        }
        Self(rounds)
    }

    /// The round that this time belongs to.
    pub(super) fn at(&self, time: Time) -> u64 {
        self.0.partition_point(|round| round.start <= time) as u64
    }

    /// The last round that a figure shows: that of the last news, or a later one that a script or
    /// the reader has played.
    pub(super) fn last_shown(&self, last_news: Option<Time>) -> u64 {
        let forced = self.0.iter().rfind(|round| round.is_forced).map(|round| round.start);
        forced.max(last_news).map_or(0, |time| self.at(time))
    }
}

/// Since when messages belong to the last round. While timers run freely, that is the time in
/// which every site has had a turn.
pub(super) fn last_round_start(moment: &Moment<'_>) -> Time {
    match moment.past.rounds(TIMER).last() {
        Some(round) if round.is_forced => round.start,
        Some(_) | None => moment.now - (moment.config.round + moment.config.jitter),
    }
}
