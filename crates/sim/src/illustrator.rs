//! All pictures of a protocol, apart from its world.

use crate::messages_in_flight::FlightView;
use crate::protocol_instance::ProtocolInstance;
use faultline_kernel::Protocol;
use faultline_kernel::illustration::{Illustration, Surroundings};
use std::any::Any;

type Illustrate = fn(&dyn Any, Surroundings<'_>, &[FlightView]) -> Option<Illustration>;

/// Draws a protocol with any focus. With the feature `usual-view` a world itself has only the usual
/// picture, so that the page can load the others later.
#[derive(Clone, Copy, Debug)]
pub struct Illustrator(pub(crate) Illustrate);

impl Illustrator {
    /// That of a protocol.
    #[must_use]
    pub const fn of<P: Protocol>() -> Self {
        Self(|instance, around, flights| {
            let instance: &ProtocolInstance<P> = instance.downcast_ref()?;
            Some(P::illustrate(&instance.illustrated(around, flights)))
        })
    }
}
