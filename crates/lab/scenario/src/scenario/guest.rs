//! Protocols outside the catalogue, whose runs need more of a scenario than its knobs: a user's
//! program, a recording or a diagram. All their code is reached through these hooks, so it is in
//! their chunk.

use crate::catalogue::protocol_catalogue;
use crate::{Error, Scenario};
use faultline_foreign::TimeScale;
use faultline_kernel::Time;
use faultline_picture::Drawn;
use faultline_sim::{Record, Run, World};
use faultline_worlds::WorldConfig;
use serde_json::Value;
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// What the lab asks of such a protocol.
pub struct Guest {
    /// Checks what only it can read, and says how many members there are with these knobs.
    pub(crate) members: fn(&Scenario, &[u64]) -> Result<usize, Error>,
    /// The world of a scenario that was checked.
    pub(crate) world: fn(&Scenario, WorldConfig<'_>) -> Result<World, Error>,
    /// When the run ends by itself.
    pub(crate) end: fn(&Scenario) -> Option<Time>,
    /// Whether its times are seconds, or only give an order.
    pub time_scale: fn(&Scenario) -> TimeScale,
    /// Changes what the JSON of a scenario calls its nodes.
    pub(crate) respell: fn(&mut Value, Spelling) -> Result<(), Error>,
    /// The same scenario with this seed, and with random faults instead of its inputs.
    pub chaos: fn(&Scenario, u64) -> Result<Scenario, Error>,
    /// Its figure at a moment, if that is of a kind which protocols cannot describe.
    pub figure: fn(&Scenario, Time) -> Option<Box<dyn Drawn>>,
    /// The events that show a violation, if these are not its own causes.
    pub evidence: fn(&Run, &Record) -> Vec<u32>,
}

/// What nodes are to be called.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spelling {
    /// As the lab calls them.
    Ids,
    /// As files and links do.
    Names,
}

/// Data that a run needs and that is too large for the JSON of its scenario, such as a recording.
/// Two attachments are equal if they share their data.
#[derive(Clone, Default)]
pub struct Attachment(Option<Arc<dyn Any + Send + Sync>>);

impl Attachment {
    /// An attachment with this data.
    #[must_use]
    pub fn new(data: Arc<dyn Any + Send + Sync>) -> Self {
        Self(Some(data))
    }

    /// Its data, if it has some of this type.
    #[must_use]
    pub fn get<T: Any + Send + Sync>(&self) -> Option<Arc<T>> {
        self.0.clone()?.downcast().ok()
    }
}

impl PartialEq for Attachment {
    fn eq(&self, other: &Self) -> bool {
        let address = |it: &Self| it.0.as_ref().map(|data| Arc::as_ptr(data).cast::<()>());
        address(self) == address(other)
    }
}

impl fmt::Debug for Attachment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.0.is_some() { "attached" } else { "none" })
    }
}

/// The hooks of the protocol with this id, if it has some and is loaded.
pub fn hooks_of(protocol: &str) -> Option<&'static Guest> {
    protocol_catalogue::entry(protocol)?;
    protocol_catalogue::protocol(protocol).ok()?.guest
}
