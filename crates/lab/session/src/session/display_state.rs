//! What is only displayed. It belongs to the page or the film that shows a session, which passes it
//! to the functions that describe that session.

use crate::picture::Remark;
use crate::session::timeline::Timeline;
use faultline_kernel::NodeId;

/// How a session is presented to its reader. None of it changes the run, and no link keeps it.
#[derive(Default)]
pub struct DisplayState {
    /// The node that the reader has selected. One that does not exist counts as none.
    pub selected: Option<NodeId>,
    /// Whether someone else has made the run that the session opened with.
    pub is_received: bool,
    /// In such a run, the events with which the reader's actions begin that it opened with. The
    /// reader has made them before a reload.
    pub earlier_own_events: Vec<u32>,
    /// The events that the view *Sequence* marks as causes, the earliest first.
    pub causes: Vec<u32>,
    /// What the playground points at, and the moment at which it does.
    remark: Option<(RemarkedMoment, Remark)>,
}

/// A moment of a run. The checksum of its events tells it from the same moment of a later attempt,
/// which gets the same branch.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RemarkedMoment {
    branch: u32,
    events: u32,
    digest: u64,
}

impl DisplayState {
    /// Notes that a timeline was opened from another person's link. That changes nothing for an
    /// untouched story, or for a run of the library.
    pub fn mark_received(&mut self, timeline: &Timeline) {
        let run = timeline.opened_scenario();
        let has_actions = run.branch != 0 || run.inputs.iter().any(|input| input.after.is_some());
        let is_made = run.steps.is_empty() && run.moment.is_some() && run.library_id.is_empty();
        self.is_received = has_actions || is_made;
    }

    /// In a received run, the events with which the reader's own actions begin.
    pub fn readers_events(&self, timeline: &Timeline) -> Option<Vec<u32>> {
        let undoable = timeline.undoable_moments().map(|moment| moment.events);
        self.is_received.then(|| self.earlier_own_events.iter().copied().chain(undoable).collect())
    }

    /// The selected node, if the run has it.
    pub(crate) fn selected_in(&self, timeline: &Timeline) -> Option<NodeId> {
        self.selected.filter(|node| node.index() < timeline.nodes())
    }

    /// Makes the picture of the shown moment point, unless a story does.
    pub fn set_remark(&mut self, timeline: &Timeline, remark: Option<Remark>) {
        let before = self.remark.take().map(|(_, remark)| remark);
        self.remark = remark.map(|remark| (RemarkedMoment::of(timeline), remark.after(before)));
    }

    /// What the picture points at. A remark about another moment may be false, and is not shown.
    pub(super) fn remark(&self, timeline: &Timeline) -> Option<&Remark> {
        let (moment, remark) = self.remark.as_ref()?;
        (*moment == RemarkedMoment::of(timeline)).then_some(remark)
    }
}

impl RemarkedMoment {
    fn of(timeline: &Timeline) -> Self {
        let (branch_run, events) = (timeline.branch_run(), timeline.event_count());
        Self { branch: branch_run.id, events, digest: branch_run.play.run.log().digest(events) }
    }
}
