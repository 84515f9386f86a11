//! Compiles the module for the target's processor, so that the program needs no compiler, and does
//! not wait for one when it starts.

use crate::{Result, wasmtime_config};
use std::env;
use wasmtime::Engine;

/// The processors for which Cranelift makes machine code.
const COMPILED: [&str; 4] = ["x86_64", "aarch64", "riscv64", "s390x"];

/// What `src/native.rs` loads.
pub(crate) fn of(module: &[u8]) -> Result<Vec<u8>> {
    let target = target()?;
    let mut config = wasmtime_config::config();
    // Once a target is named, the code uses only instructions that all its processors have, and not
    // those of the builder's.
    config.target(&target)?;
    // Only Windows needs these tables. Elsewhere they would be registered at every start.
    config.native_unwind_info(env::var("CARGO_CFG_TARGET_OS")? == "windows");
    check_bounds_by_branches(&mut config);
    let engine = Engine::new(&config).map_err(|error| {
        format!(
            "the engine for JavaScript cannot be compiled for {target} ({error}). Build with \
             --features faultline-engine/any-processor"
        )
    })?;
    Ok(engine.precompile_module(module)?)
}

/// Other processors get the bytecode of Pulley, Wasmtime's interpreter.
fn target() -> Result<String> {
    if COMPILED.contains(&env::var("CARGO_CFG_TARGET_ARCH")?.as_str()) {
        return Ok(env::var("TARGET")?);
    }
    let bits = env::var("CARGO_CFG_TARGET_POINTER_WIDTH")?;
    let order = if env::var("CARGO_CFG_TARGET_ENDIAN")? == "big" { "be" } else { "" };
    Ok(format!("pulley{bits}{order}"))
}

/// Cranelift's usual check also stops speculative reads, and is slower. A program cannot learn
/// anything from such a read: the only clock that it has is the simulated one.
#[expect(unsafe_code, reason = "Wasmtime has no safe function for this setting")]
fn check_bounds_by_branches(config: &mut wasmtime::Config) {
    // SAFETY: every access is still checked, and traps if it is out of bounds.
    unsafe { config.cranelift_flag_set("enable_heap_access_spectre_mitigation", "false") };
}
