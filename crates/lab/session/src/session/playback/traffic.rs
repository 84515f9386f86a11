//! What the speed depends on: the messages that the reader follows, and the next timeout.

use super::Playback;
use super::clock::{TempoContext, TrafficLevel};
use crate::run::scenario_run::mean_latency;
use crate::run::timeouts::Timeout;
use crate::session::story::Story;
use faultline_kernel::{ExchangeRole, Span, Time};
use faultline_sim::{FlightStatus, FlightView};

/// A what-if of a script does not slow down for a message that still has longer to go.
const AWAITED_MAX: Span = Span::seconds(1);

/// Among so many nodes, messages are dots: none docks, and only requests are followed.
pub(super) const SWARM: usize = 20;

impl Playback {
    pub(in crate::session) fn tempo_context(
        &self,
        story: Story<'_>,
        followed: Option<&[FlightView]>,
    ) -> TempoContext {
        let timeline = story.timeline();
        let play = &timeline.branch_run().play;
        let seconds = |us: u64| {
            #[expect(
                clippy::cast_precision_loss,
                reason = "a speed on the screen needs no more digits"
            )]
            let seconds = us as f64 / 1e6;
            seconds
        };
        // On a slow link, a message spends most of its time being transmitted.
        let loads = play.run.view().link_loads(timeline.now());
        let transmission = loads.iter().map(|load| load.transmission).max().unwrap_or_default();
        // At the pace of a data centre's own network, a message to another would take minutes.
        let distances = if story.is_followed() { Vec::new() } else { play.distances().settings };
        let halves = distances.iter().map(|(_, latency)| faultline_kernel::Span(latency.min.0 / 2));
        let latency = halves.fold(mean_latency(play.network()), Ord::max);
        TempoContext {
            latency: seconds((latency + transmission).0.clamp(500, 10_000_000)),
            traffic: match followed {
                None => TrafficLevel::Idle,
                Some([]) => TrafficLevel::Routine,
                Some(_) => TrafficLevel::Busy,
            },
            timeout: self.watched_timeout(story).map(|Timeout { from, until, .. }| {
                [seconds(from.0) - seconds(timeline.now().0), seconds(until.since(from).0)]
            }),
            next: timeline.next_event_at().map(|next| seconds(next.since(timeline.now()).0)),
        }
    }

    /// The last stretch of the timer that runs out next, if the reader can see its ring.
    fn watched_timeout(&self, story: Story<'_>) -> Option<Timeout> {
        let timeline = story.timeline();
        let (play, direction) = (&timeline.branch_run().play, story.direction());
        if timeline.nodes() >= SWARM
            || !self.clock.watches_timers()
            || direction.hidden().has("timers")
        {
            return None;
        }
        let planned = play.planned_timeout(direction.last_step_until(timeline.now()));
        planned
            .or_else(|| play.next_timeout())
            .filter(|it| it.from < it.until && timeline.now() < it.until)
    }
}

/// The messages in flight that the reader wants to follow; `None` if there are none at all.
pub(in crate::session) fn followed_messages(story: Story<'_>) -> Option<Vec<FlightView>> {
    let timeline = story.timeline();
    let play = &timeline.branch_run().play;
    play.run.view().flights().next()?;
    // A script may hold a message back for ever, which must not slow a what-if down.
    let is_off_script =
        timeline.opened_scenario().script().is_some() && story.what_if_start().is_some();
    let horizon = if is_off_script { timeline.now() + AWAITED_MAX } else { Time(u64::MAX) };
    let mut messages = play.messages();
    messages.retain(|message| message.arrives <= horizon);
    if messages.is_empty() {
        return None;
    }
    let (direction, is_swarm) = (story.direction(), timeline.nodes() >= SWARM);
    let (hides, news) = (direction.hides_message(play, timeline.now()), play.news());
    // What a script has shown on its way at a step is followed to its end, even if routine.
    let is_on_script = timeline.opened_scenario().script().is_some() && !is_off_script;
    let last_step = is_on_script.then(|| direction.last_step_until(timeline.now()));
    messages.retain(|message| {
        let was_seen = Some(message.name.sent_us) < last_step;
        let kind = &timeline.about().messages[usize::from(message.kind)];
        message.transit != FlightStatus::Held
            && (!kind.routine || was_seen || news.contains(&message.name))
            && !hides(message.name, kind)
            && (!is_swarm || kind.exchange_role == ExchangeRole::Request)
    });
    Some(messages)
}
