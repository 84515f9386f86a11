//! The module in wasmi, an interpreter of WebAssembly.

use crate::abi::ARGUMENTS;
use std::sync::OnceLock;
use wasmi::{Config, Engine, Instance, Memory, Module, Store, TypedFunc};

/// More than the module allows itself, which must be what stops a program.
const FRAMES_MAX: usize = 20_000;
const STACK_BYTES_MAX: usize = 64 << 20;

/// The entry and its arguments.
type Arguments = (u32, u32, u32, u32, u32, u32, u32);

/// An instance of the module.
pub(crate) struct Machine {
    store: Store<()>,
    memory: Memory,
    run: TypedFunc<Arguments, u32>,
}

impl Machine {
    pub(crate) fn new() -> Result<Self, String> {
        static COMPILED: OnceLock<Result<Module, String>> = OnceLock::new();
        let module = COMPILED.get_or_init(compile).as_ref()?;
        let mut store = Store::new(module.engine(), ());
        let instance = Instance::new(&mut store, module, &[]).map_err(|it| it.to_string())?;
        let run = instance.get_typed_func(&store, "run").map_err(|it| it.to_string())?;
        let memory = instance.get_memory(&store, "memory").ok_or("the engine has no memory")?;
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

#[expect(unsafe_code, reason = "the module is known, and wasmi's validator takes long to compile")]
fn compile() -> Result<Module, String> {
    let mut config = Config::default();
    config.set_max_recursion_depth(FRAMES_MAX).set_max_stack_height(STACK_BYTES_MAX);
    let bytes = crate::module()?;
    // SAFETY: the module must be valid. The build accepts it only with one checksum, and the tests
    // have a browser validate the module that has this checksum.
    unsafe { Module::new_unchecked(&Engine::new(&config), bytes) }.map_err(|it| it.to_string())
}
