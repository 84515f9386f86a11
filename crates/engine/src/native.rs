//! The module as the machine code that the build has made of it, in Wasmtime's runtime.

use crate::abi::ARGUMENTS;
use crate::wasmtime_config;
use std::sync::OnceLock;
use wasmtime::{Engine, Instance, Memory, Module, Store, TypedFunc};

/// The entry and its arguments.
type Arguments = (u32, u32, u32, u32, u32, u32, u32);

/// An instance of the module. It runs on the stack of its thread, and takes less than 1 MiB of it.
pub(crate) struct Machine {
    store: Store<()>,
    memory: Memory,
    run: TypedFunc<Arguments, u32>,
}

impl Machine {
    pub(crate) fn new() -> Result<Self, String> {
        static LOADED: OnceLock<Result<Module, String>> = OnceLock::new();
        let module = LOADED.get_or_init(load).as_ref()?;
        let mut store = Store::new(module.engine(), ());
        let instance = Instance::new(&mut store, module, &[]).map_err(refusal)?;
        let run = instance.get_typed_func(&mut store, "run").map_err(refusal)?;
        let memory = instance.get_memory(&mut store, "memory").ok_or("the engine has no memory")?;
        Ok(Self { store, memory, run })
    }

    /// `None` after a trap.
    pub(crate) fn run(&mut self, entry: u32, [a, b, c, d, e, f]: [u32; ARGUMENTS]) -> Option<u32> {
        self.run.call(&mut self.store, (entry, a, b, c, d, e, f)).ok()
    }

    pub(crate) fn read(&mut self, address: u32, bytes: &mut [u8]) -> Option<()> {
        self.memory.read(&self.store, address as usize, bytes).ok()
    }

    pub(crate) fn write(&mut self, address: u32, bytes: &[u8]) -> Option<()> {
        self.memory.write(&mut self.store, address as usize, bytes).ok()
    }
}

#[expect(unsafe_code, reason = "machine code cannot be validated")]
fn load() -> Result<Module, String> {
    let code = crate::module()?;
    let engine = Engine::new(&wasmtime_config::config()).map_err(refusal)?;
    // SAFETY: the bytes must be what Wasmtime has compiled. They come from `build/machine_code.rs`,
    // and are a part of this program.
    unsafe { Module::deserialize(&engine, code) }.map_err(refusal)
}

fn refusal(error: wasmtime::Error) -> String {
    format!("the system did not start the engine for JavaScript: {error:#}")
}
