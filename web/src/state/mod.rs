//! What the parts of the page share: the open run with its diagram, and the drafts of stories.
//! It never knows a component that shows them.

pub(crate) mod lab_handle;
pub(crate) mod playable;
pub(crate) mod story_drafts;
