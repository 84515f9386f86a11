//! The frame around a run: header, buttons, playback controls, timeline, and what moves them.
//! A widget sends actions, and never knows the page that it is on.

pub(crate) mod branch_lanes;
pub(crate) mod left_branches;
pub(crate) mod tabs;
pub(crate) mod frame_loop;
pub(crate) mod header;
pub(crate) mod icons;
pub(crate) mod playback_controls;
pub(crate) mod run_data;
pub(crate) mod shared_widgets;
pub(crate) mod timeline;
