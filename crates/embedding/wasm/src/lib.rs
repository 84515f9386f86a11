//! The messages between the lab and a page that embeds it, the host.
//!
//! Every message is one flat object `{ app: "faultline", v: 1, id?, type, … }`. Messages are values
//! of JavaScript, from `postMessage` or directly from a script. They are hostile until
//! [`host_message_handler::read`] has checked them. No message can make the page navigate, store or
//! fetch anything. Only this crate and the page know values of JavaScript.

#![forbid(unsafe_code)]

pub mod frame_message;
pub mod host_message_handler;
pub mod host_message;
#[cfg(feature = "module")]
mod lab_class;
pub mod result_message;
pub mod view_options;

#[cfg(feature = "module")]
pub use lab_class::Lab;
