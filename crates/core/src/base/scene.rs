//! The scene of a moment, which the layout defines.

pub use faultline_picture::{
    Countdown, CutLink, LinkKind, MessageState, Moment, Scene, SceneMessage, SceneNode,
};
pub use faultline_sim::{Condition, MessageId};
