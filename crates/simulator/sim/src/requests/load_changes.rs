//! A load that starts, stops or changes its pace during a run.

use super::LOAD;
use crate::queue::{EntryKind, QueueEntry};
use crate::workload::Workload;
use crate::world::{Environment, World};
use faultline_kernel::{NodeId, Span, Time};

/// The load that an input starts in a run without one. Its client outwaits a long queue.
const PATIENT: Workload =
    Workload { timeout: Span::seconds(60), ..Workload::new(Span::ZERO, Time::ZERO, 0) };

impl World {
    /// Carries out [`crate::Input::Load`]. Requests that were made already stay open.
    #[cold]
    pub(crate) fn change_load(&mut self, every: Option<Span>, node: Option<NodeId>) {
        let state = &mut self.state;
        state.queue.remove_requests(LOAD);
        state.waiting_load = None;
        let mut load = Workload { count: 0, ..state.load().unwrap_or(PATIENT) };
        if let Some(every) = every {
            (load.every, load.count) = (every, u32::MAX);
            let next = state.now + every;
            state.queue.push(QueueEntry::new(EntryKind::Request, next, NodeId(0), 0, LOAD));
        }
        if node.is_some() {
            load.node = node;
            state.clients.forget_targets();
        }
        state.clients.changed_load = Some(load);
    }
}

impl Environment {
    pub(super) fn load(&self) -> Option<Workload> {
        self.clients.changed_load.or(self.setup.workload)
    }

    /// Whether the load has requests left to make.
    pub(crate) fn has_load(&self) -> bool {
        self.load().is_some_and(|load| self.clients.load_requests < load.count)
    }
}
