//! One delivery, played again to see its receiver just before and just after the handler.
//!
//! The worlds around its step would not do: a step also has the messages of a node to itself.

use crate::Run;
use crate::dyn_protocol::DynProtocol;
use crate::erased_cx::{ErasedCx, Recorder};
use crate::log::EventKind;
use crate::protocol_instance::ProtocolInstance;
use faultline_kernel::reasons::Delivery;
use faultline_kernel::{NodeId, NodeSpec, NodeView, Note, Protocol, Time};

/// The nodes on one side of the watched handler.
#[derive(Clone)]
pub(crate) struct Sighting {
    nodes: Box<dyn DynProtocol>,
    slot: u32,
    now: Time,
}

impl ErasedCx<'_, '_> {
    #[cold]
    pub(crate) fn keep_sighting(&mut self, nodes: &dyn DynProtocol, slot: u32) {
        let now = self.now();
        self.world.sightings.push(Sighting { nodes: nodes.copy(), slot, now });
    }
}

/// A delivery with the states around it.
pub struct WatchedDelivery {
    before: Sighting,
    after: Sighting,
    from: NodeId,
    receiver: NodeSpec,
    listed_members: Option<u32>,
    notes: Vec<Note>,
}

impl WatchedDelivery {
    /// Plays the step of an event again, from the snapshot before it; `None` if it is no delivery.
    #[must_use]
    pub fn of(run: &Run, event: u32) -> Option<Self> {
        let log = run.log();
        let record = log.get(event).filter(|record| record.kind() == EventKind::Deliver)?;
        let mut world = run.with_world_at(log.step_begin(event), u32::MAX, Clone::clone)?;
        world.state.watched = Some(event);
        let mut recorder = Recorder { log: None };
        while world.events() <= event && world.step(run.inputs(), Time(u64::MAX), &mut recorder) {}
        let (after, before) = (world.state.sightings.pop()?, world.state.sightings.pop()?);
        let step = log.iter_from(event + 1).take_while(|later| !later.begins_step());
        let notes = step.filter(|it| it.kind() == EventKind::Note && it.caused_by() == Some(event));
        Some(Self {
            before,
            after,
            from: NodeId(record.other),
            receiver: world.members().get(record.node_id()?.index())?.clone(),
            listed_members: world.state.listed_members,
            notes: notes.filter_map(|record| log.note(record).copied()).collect(),
        })
    }

    /// The receiver before and after its handler.
    #[must_use]
    pub fn receiver(&self) -> [NodeView; 2] {
        [&self.before, &self.after].map(|sighting| sighting.nodes.node_view(&self.receiver))
    }

    pub(crate) fn typed<P: Protocol>(&self) -> Option<Delivery<'_, P>> {
        let before: &ProtocolInstance<P> = self.before.nodes.any().downcast_ref()?;
        let after: &ProtocolInstance<P> = self.after.nodes.any().downcast_ref()?;
        let to = self.receiver.id;
        Some(Delivery {
            config: &*before.config,
            from: self.from,
            to,
            now: self.before.now,
            listed_members: self.listed_members,
            message: before.payloads.get(self.before.slot)?,
            before: before.storages[to.index()].node.as_ref()?,
            after: after.storages[to.index()].node.as_ref()?,
            notes: &self.notes,
        })
    }
}
