//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    CheckerState as Witness, ClientAnswer as Answer, SamplingWindow as Window, ThisProtocol as Room,
};
