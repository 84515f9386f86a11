//! Writes the files about concepts that the page fetches, into the folder `concepts` of the page.
//! The folder of the page is the first argument; Trunk names it in a variable.

use anyhow::{Context, Result};
use std::path::PathBuf;

fn main() -> Result<()> {
    let page = std::env::args_os().nth(1).or_else(|| std::env::var_os("TRUNK_STAGING_DIR"));
    let page = PathBuf::from(page.context("no folder is given")?);
    let concepts = faultline_concepts::compile_concepts::read()?;
    faultline_concepts::compile_concepts::write(&concepts, &page.join("concepts"))
}
