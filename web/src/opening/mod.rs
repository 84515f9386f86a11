//! How scenarios and requests reach the page: links, files, and the page that embeds this one.
//! It loads what they need and hands them on; it never knows the page that shows them.

pub(crate) mod banners;
pub(crate) mod drafts;
pub(crate) mod frame;
mod frame_sight;
pub(crate) mod host_messages;
pub(crate) mod host_page;
mod host_requests;
pub(crate) mod host_results;
mod host_steps;
pub(crate) mod link_writing;
pub(crate) mod local_files;
mod scenario_files;
pub(crate) mod scenario_loading;
pub(crate) mod script_player;
pub(crate) mod single_file;
pub(crate) mod warnings;
mod traces;
