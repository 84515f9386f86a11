//! Finds the timeout that decides how a run goes on.

use super::run_reader::RunReader;
use faultline_kernel::{ExchangeRole, NodeId, Span, Value};
use faultline_picture::internal::{Deadline, Sending, Source};
use faultline_sim::{Condition, TimerView};

/// After so many latencies, an answer is overdue.
const OVERDUE_LATENCIES: u64 = 6;
/// How many timers of a node are looked at.
const TIMERS_MAX: usize = 32;

impl RunReader<'_> {
    /// Of the timers whose texts have a `.deadline`, the next to run out at a node that is waiting
    /// in vain. `failed` are the messages that were or will be lost, and `nodes` the subject.
    pub(super) fn deadline(&self, failed: &[Sending], nodes: &[NodeId]) -> Option<Deadline> {
        let (about, mut next) = (self.about(), None::<((bool, Span), Deadline)>);
        for node in self.scene.nodes.iter().filter(|it| it.condition == Condition::Up) {
            let node = node.id;
            for timer in self.play.run.view().armed_timers(node).take(TIMERS_MAX) {
                let left = timer.deadline.since(self.scene.moment.time);
                let id = [about.id, "timer", about.timers[usize::from(timer.kind)].id, "deadline"];
                let is_overdue = nodes.contains(&timer.about.unwrap_or(node))
                    && !self.is_within(timer.set_at, OVERDUE_LATENCIES);
                // A timer that watches the subject comes first.
                let rank = (timer.about.is_none_or(|peer| !nodes.contains(&peer)), left);
                if next.as_ref().is_none_or(|(best, _)| rank < *best)
                    && (is_overdue || self.waits_in_vain(node, &timer, failed))
                    && let Some(label) =
                        self.say(&id, &[("about", Value::from(timer.about).into())])
                {
                    let whole = timer.deadline.since(timer.set_at);
                    next = Some((rank, Deadline { node, label, left, whole }));
                }
            }
        }
        next.map(|(_, deadline)| deadline)
    }

    /// Whether a timer watches a node that cannot be heard, or a message has failed since it was
    /// set. A countdown that a message has set watches the sender of that message.
    fn waits_in_vain(&self, node: NodeId, timer: &TimerView, failed: &[Sending]) -> bool {
        let is_silent = |peer| self.is_down(peer) || self.is_blocked(peer, node);
        if let Some(peer) = timer.about {
            return is_silent(peer);
        }
        let (log, index) = (self.log(), self.play.log_index());
        let arrivals = index.deliveries(node, self.scene.moment.events);
        let setter =
            arrivals.last().and_then(|it| log.get(*it)).filter(|it| it.time == timer.set_at);
        let mut own = failed.iter().filter(|it| {
            it.way.0 == node || (it.way.1 == node && it.kind.exchange_role != ExchangeRole::Request)
        });
        let is_shown = self.about().timers[usize::from(timer.kind)].shown;
        setter.filter(|_| is_shown).is_some_and(|arrival| is_silent(NodeId(arrival.other)))
            || own.any(|it| log.get(it.event).is_some_and(|sent| sent.time >= timer.set_at))
    }
}
