//! The playground of a protocol, apart from its world.

use crate::World;
use crate::messages_in_flight::FlightView;
use crate::protocol_instance::ProtocolInstance;
use faultline_kernel::illustration::{Past, Surroundings};
use faultline_kernel::playground::{Circumstances, Playground, Situation};
use faultline_kernel::{Protocol, Time};
use std::any::Any;

type Narrate =
    fn(&dyn Any, Surroundings<'_>, &[FlightView], &Circumstances<'_>) -> Option<Playground>;

/// Asks a protocol for its playground. It is not part of a world, so the page can load it later.
#[derive(Clone, Copy, Debug)]
pub struct Narrator(Narrate);

impl Narrator {
    /// That of a protocol.
    #[must_use]
    pub const fn of<P: Protocol>() -> Self {
        Self(|instance, surroundings, flights, around| {
            let instance: &ProtocolInstance<P> = instance.downcast_ref()?;
            let moment = instance.illustrated(surroundings, flights);
            Some(P::playground(&Situation::new(moment, around)))
        })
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
        let now = now.max(world.now());
        let (clocks, flights) = (world.clocks_at(now), world.flights().collect::<Vec<_>>());
        self.0(world.protocol.any(), (world.members(), now, &clocks, past, ""), &flights, around)
    }
}
