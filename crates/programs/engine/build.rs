//! Makes the engine's module of the QuickJS of a pinned package, and writes it to `engine.bin`: as
//! WebAssembly for a browser, and as machine code for any other target.
//!
//! Where the package cannot be had the module is empty, and the engine says so when it is used.

#[path = "src/abi.rs"]
mod abi;
#[path = "build/glue.rs"]
mod glue;
#[cfg(feature = "native")]
#[path = "build/machine_code.rs"]
mod machine_code;
#[path = "build/metering.rs"]
mod metering;
#[path = "build/package.rs"]
mod package;
#[path = "build/rewrite.rs"]
mod rewrite;
#[cfg(feature = "native")]
#[path = "src/wasmtime_config.rs"]
mod wasmtime_config;

use sha2::{Digest, Sha256};
use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// Of the module that is made. Another module may use other fuel, and so change stored runs.
const MODULE_SHA256: &str = "33e0fba4fed1ad1863e9c8d0326ed33bdd1cd85d4222b230dc0adf7719417097";

fn main() -> ExitCode {
    println!("cargo::rerun-if-changed=build.rs");
    match write_module() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn write_module() -> Result<()> {
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("cargo sets OUT_DIR")?);
    let module = match package::quickjs(&out)? {
        Some(quickjs) => rewrite::sealed(&quickjs)?,
        None => Vec::new(),
    };
    let found = sha256(&module);
    if !module.is_empty() && found != MODULE_SHA256 {
        return Err(format!("the engine's module has changed: its SHA-256 is {found}").into());
    }
    Ok(fs::write(out.join("engine.bin"), for_target(module)?)?)
}

fn for_target(module: Vec<u8>) -> Result<Vec<u8>> {
    let is_browser = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|it| it.contains("wasm"));
    if is_browser || module.is_empty() {
        return Ok(module);
    }
    // `cargo clippy` links no program, so it need not wait for the compiler. `cfg!(clippy)` would
    // also hold in the build of the tests, which clippy compiles.
    println!("cargo::rerun-if-env-changed=CLIPPY_ARGS");
    if env::var_os("CLIPPY_ARGS").is_some() {
        return Ok(Vec::new());
    }
    #[cfg(feature = "native")]
    return machine_code::of(&module);
    #[cfg(not(feature = "native"))]
    Ok(Vec::new())
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}
