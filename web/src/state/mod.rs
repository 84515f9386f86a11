//! What the parts of the page share: the open run with its diagram, the drafts of scripts, and the
//! reader's progress. It never knows a component that shows them.

pub(crate) mod column;
pub(crate) mod lab_handle;
pub(crate) mod playable;
pub(crate) mod progress;
pub(crate) mod script_drafts;
pub(crate) mod shown_run;
pub(crate) mod time_scale;
pub(crate) mod tours;
pub(crate) mod typed_texts;
pub(crate) mod waiting_work;
