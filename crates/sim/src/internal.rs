//! What our other crates need beyond the public interface. None of it is stable.

pub use crate::intervention::{Choice, Intervention, MessageAction, Setting};
pub use crate::ordered_channels::Reception;
