//! The types and functions of the lab that the page uses in many places.

pub(crate) use faultline_lab::{
    ARROWS_MAX, Action, BranchRow, CellState, Command, Condition, EXPORTED_EVENTS_MAX, EventRow,
    FieldRow, Input, LibraryRow, MarkLevel, MessageId, MessageState, NodeId, PropertyRow,
    QuestionView, RequestRow, RequestState, RoleShape, Scenario, Scene, SceneMessage, SceneNode,
    Session, StepView, StoredIn, StoryPhase, StoryView, TaskState, TaskView, Tempo, Time, library,
    link, missing_protocol, protocol_title, read_json,
};

/// The id of the protocol that plays recordings.
pub(crate) const RECORDING: &str = faultline_lab::recording::PROTOCOL;
