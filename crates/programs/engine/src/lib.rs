//! Runs a user's JavaScript as a node: QuickJS as a WebAssembly module, and our library in it.
//!
//! The module imports nothing, so a program can reach nothing. It counts its own fuel, depth and
//! memory, so a program ends at the same instruction in a browser and in the terminal, where it is
//! machine code. Only `machine` differs between the two.
//!
//! The module, the library and the limits decide what a stored run shows: `tests/cases.golden`
//! pins their effects and their fuel.

mod abi;
pub mod case_player;
mod diagnosis;
mod effects;
mod image;
mod instance;
mod limits;
#[cfg_attr(target_family = "wasm", path = "browser.rs")]
#[cfg_attr(not(target_family = "wasm"), path = "native.rs")]
mod machine;
mod optional;
mod quickjs;
#[cfg(not(target_family = "wasm"))]
mod wasmtime_config;

use faultline_foreign::host::Host;
use std::rc::Rc;

/// In the form that `machine` loads. Empty if the build could not get QuickJS.
static MODULE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/engine.bin"));

const NO_MEMORY: &str = "the system has too little memory for the JavaScript engine";

/// A host for this thread. It starts QuickJS with its first instance; the others are copies.
///
/// Programs run on the stack of the thread, which must have 1 MiB to spare.
#[must_use]
pub fn host() -> Rc<dyn Host> {
    Rc::new(instance::Engine::default())
}

/// The module, unless the build could not get QuickJS.
fn module() -> Result<&'static [u8], String> {
    const MISSING: &str = if cfg!(any(feature = "native", target_family = "wasm")) {
        concat!("this build has no engine for JavaScript. ", env!("QUICKJS_ADVICE"))
    } else {
        "this build has no engine for JavaScript. Build faultline-engine with its feature “native”."
    };
    if MODULE.is_empty() { Err(MISSING.to_owned()) } else { Ok(MODULE) }
}
