//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use crate::{
    ClientEvent as Said, ClientRecord as Heard, ErasedValue as Sealed, FlightStatus as Flying,
    LossReason as Why, MarkLevel as Mark, MessageId as MessageName, ScheduledInput as Positioned,
    SimConfig as Setup, TimerView as CountdownView, Workload as Load,
};

pub(crate) mod in_swarm {
    pub use crate::swarm::{
        DynSwarm as AnySwarm, KINDS_MAX as KINDS_MOST, MemoryUse as Bytes, NODES_MAX as NODES_MOST,
        ROLES_MAX as ROLES_MOST, SLICES_MAX as SLICES_MOST, SliceCounts as Slice,
        StopReason as Reached, TimeModel as Pace, check_inputs as possible,
    };
}
