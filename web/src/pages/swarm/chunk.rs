//! The border between the program and the chunk with the page of swarms: only these functions are
//! called from outside.

use super::PageStart;

#[cfg(feature = "chunks")]
mod split {
    use super::PageStart;
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    /// Loads the chunk, and renders the page.
    #[wasm_split(swarms, fallible, preload(load))]
    pub(in crate::pages::swarm) fn render(
        start: Box<PageStart>,
    ) -> Result<Result<(), String>, SplitLoaderError> {
        Ok(crate::pages::swarm::render(*start))
    }
}

#[cfg(feature = "chunks")]
pub(super) use split::{load, render};

/// In a program without chunks nothing has to be loaded.
#[cfg(not(feature = "chunks"))]
pub(super) async fn load() -> Result<(), std::convert::Infallible> {
    Ok(())
}

#[cfg(not(feature = "chunks"))]
pub(super) async fn render(
    start: Box<PageStart>,
) -> Result<Result<(), String>, std::convert::Infallible> {
    Ok(super::render(*start))
}
