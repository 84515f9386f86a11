//! Each tour's scripts are a chunk of their own, such as `tour_raft`.

use crate::browser::chunk::chunk;
use faultline_teaching::tour::Tour;

/// The tour with this id, once it is loaded.
pub(crate) fn loaded(id: &str) -> Option<Tour> {
    compiled(id).map(Tour::with_edits)
}

macro_rules! tour_chunks {
    ($(($id:literal, $chunk:ident, $tour:path))*) => {
        $(chunk!($chunk, $tour, faultline_teaching::tour::Tour);)*

        /// Like [`loaded`], without the edits that `cargo xtask serve` has sent.
        pub(super) fn compiled(id: &str) -> Option<Tour> {
            match id {
                $($id => $chunk::loaded().copied(),)*
                _ => None,
            }
        }

        /// Loads the tour with this id; `false` if that fails.
        pub(crate) async fn load(id: &str) -> bool {
            match id {
                $($id => $chunk::load().await,)*
                _ => false,
            }
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/tour_chunks.rs"));
