//! The playground of a protocol, apart from its world.

use crate::World;
use crate::messages_in_flight::FlightView;
use crate::protocol_instance::ProtocolInstance;
use crate::watched_delivery::WatchedDelivery;
use faultline_kernel::illustration::{Past, Phrase, Surroundings};
use faultline_kernel::playground::{Circumstances, Playground, Sentence, Situation};
use faultline_kernel::reasons::Reasons;
use faultline_kernel::{NodeId, Protocol, Time};
use std::any::Any;

type Narrate<T> = fn(&dyn Any, Surroundings<'_>, &[FlightView], &Circumstances<'_>) -> Option<T>;

/// Asks a protocol for its playground. It is not part of a world, so the page can load it later.
#[derive(Clone, Copy, Debug)]
pub struct Narrator {
    playground: Narrate<Playground>,
    outcomes: Narrate<Vec<Sentence>>,
    reasons: fn(&WatchedDelivery) -> Option<Reasons>,
    message_rows: fn(&dyn Any, u32) -> Option<Vec<Phrase>>,
    is_unchanged: fn(&World, &World, NodeId) -> Option<bool>,
}

impl Narrator {
    /// That of a protocol.
    #[must_use]
    pub const fn of<P: Protocol>() -> Self {
        Self {
            playground: |instance, surroundings, flights, around| {
                let instance: &ProtocolInstance<P> = instance.downcast_ref()?;
                let moment = instance.illustrated(surroundings, flights);
                Some(P::playground(&Situation::new(moment, around)))
            },
            outcomes: |instance, surroundings, flights, around| {
                let instance: &ProtocolInstance<P> = instance.downcast_ref()?;
                P::outcomes(&Situation::new(instance.illustrated(surroundings, flights), around))
            },
            is_unchanged: |before, after, node| {
                let (before, after) = (before.storage::<P>(node)?, after.storage::<P>(node)?);
                Some(before.node == after.node && before.disk == after.disk)
            },
            reasons: |delivery| P::reasons(&delivery.typed()?),
            message_rows: |instance, slot| {
                let instance: &ProtocolInstance<P> = instance.downcast_ref()?;
                P::message_rows(&instance.config, instance.payloads.get(slot)?)
            },
        }
    }

    /// See [`Protocol::reasons`].
    #[must_use]
    pub fn reasons(self, delivery: &WatchedDelivery) -> Option<Reasons> {
        (self.reasons)(delivery)
    }

    /// See [`Protocol::message_rows`].
    #[must_use]
    pub fn message_rows(self, world: &World, flight: &FlightView) -> Option<Vec<Phrase>> {
        (self.message_rows)(world.protocol.any(), flight.slot)
    }

    /// Whether a node has the same memory and disk in two worlds of this protocol.
    #[must_use]
    pub fn is_unchanged(self, before: &World, after: &World, node: NodeId) -> bool {
        (self.is_unchanged)(before, after, node) == Some(true)
    }

    /// The playground at a moment; `None` if the world is of another protocol.
    #[must_use]
    pub fn playground(
        self,
        world: &World,
        now: Time,
        past: &dyn Past,
        around: &Circumstances<'_>,
    ) -> Option<Playground> {
        ask(self.playground, world, now, past, around)
    }

    /// See [`Protocol::outcomes`].
    #[must_use]
    pub fn outcomes(
        self,
        world: &World,
        past: &dyn Past,
        around: &Circumstances<'_>,
    ) -> Option<Vec<Sentence>> {
        ask(self.outcomes, world, world.now(), past, around)
    }
}

fn ask<T>(
    narrate: Narrate<T>,
    world: &World,
    now: Time,
    past: &dyn Past,
    around: &Circumstances<'_>,
) -> Option<T> {
    let now = now.max(world.now());
    let (clocks, flights) = (world.clocks_at(now), world.flights().collect::<Vec<_>>());
    narrate(world.protocol.any(), (world.members(), now, &clocks, past, ""), &flights, around)
}
