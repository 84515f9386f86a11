//! The playground of a protocol, apart from its world.

use crate::World;
use crate::messages_in_flight::FlightView;
use crate::protocol_instance::ProtocolInstance;
use faultline_kernel::illustration::{Past, Surroundings};
use faultline_kernel::playground::{Circumstances, Playground, Sentence, Situation};
use faultline_kernel::{Protocol, Time};
use std::any::Any;

type Narrate<T> = fn(&dyn Any, Surroundings<'_>, &[FlightView], &Circumstances<'_>) -> Option<T>;

/// Asks a protocol for its playground. It is not part of a world, so the page can load it later.
#[derive(Clone, Copy, Debug)]
pub struct Narrator {
    playground: Narrate<Playground>,
    outcomes: Narrate<Vec<Sentence>>,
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
        }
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
