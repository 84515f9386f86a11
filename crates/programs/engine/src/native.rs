//! The module as the machine code that the build has made of it, in Wasmtime's runtime.

use crate::abi::ARGUMENTS;
use crate::wasmtime_config;
use std::hint::black_box;
use std::sync::OnceLock;
use wasmtime::{Engine, Instance, Memory, Module, ResourceLimiter, Store, TypedFunc};

/// How much memory a new instance must leave for the simulator, which would abort without it.
const HEADROOM_BYTES: usize = 48 << 20;

/// The entry and its arguments.
type Arguments = (u32, u32, u32, u32, u32, u32, u32);

/// An instance of the module. It runs on the stack of its thread, and takes less than 1 MiB of it.
pub(crate) struct Machine {
    store: Store<Growth>,
    memory: Memory,
    run: TypedFunc<Arguments, u32>,
}

impl Machine {
    pub(crate) fn new() -> Result<Self, String> {
        static LOADED: OnceLock<Result<Module, String>> = OnceLock::new();
        let module = LOADED.get_or_init(load).as_ref()?;
        let mut store = Store::new(module.engine(), Growth::default());
        store.limiter(|growth| growth);
        let instance = Instance::new(&mut store, module, &[]).map_err(lack_of_memory)?;
        black_box(&mut Vec::<u8>::new()).try_reserve(HEADROOM_BYTES).map_err(lack_of_memory)?;
        let run = instance.get_typed_func(&mut store, "run").map_err(refusal)?;
        let memory = instance.get_memory(&mut store, "memory").ok_or("the engine has no memory")?;
        Ok(Self { store, memory, run })
    }

    /// Whether the system has refused memory that the module's own limit allows.
    pub(crate) fn lacks_memory(&mut self, _is_suspected: impl FnOnce() -> bool) -> bool {
        self.store.data().was_refused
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

/// Watches the memory grow. To QuickJS a refusal is an ordinary error, which a program may catch.
#[derive(Default)]
struct Growth {
    was_refused: bool,
}

impl ResourceLimiter for Growth {
    fn memory_growing(
        &mut self,
        _: usize,
        wanted: usize,
        max: Option<usize>,
    ) -> wasmtime::Result<bool> {
        Ok(max.is_none_or(|max| wanted <= max))
    }

    fn memory_grow_failed(&mut self, _: wasmtime::Error) -> wasmtime::Result<()> {
        self.was_refused = true;
        Ok(())
    }

    fn table_growing(&mut self, _: usize, _: usize, _: Option<usize>) -> wasmtime::Result<bool> {
        Ok(true)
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

fn lack_of_memory(error: impl std::fmt::Display) -> String {
    format!("{} ({error:#})", crate::NO_MEMORY)
}

fn refusal(error: wasmtime::Error) -> String {
    format!("the system did not start the engine for JavaScript: {error:#}")
}
