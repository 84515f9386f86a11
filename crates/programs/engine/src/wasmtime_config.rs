//! The settings of Wasmtime that the build, which compiles the module, and the driver must share.

use crate::abi::{MEMORY_BYTES_MAX, PAGE_BYTES, RESCUE_PAGES};
use wasmtime::Config;

/// An access at a constant offset below this needs no check of its own: QuickJS's static data ends
/// well before it.
const GUARD_BYTES: u64 = 2 << 20;

/// The module's own limit on its depth must be what stops a program. That limit is 50 000 words.
/// The interpreter's frames take about 10 bytes for each, and the worst frame, on Arm, takes 29.
const STACK_BYTES_MAX: usize = 1536 << 10;

pub(crate) fn config() -> Config {
    let mut config = Config::new();
    config.max_wasm_stack(STACK_BYTES_MAX);
    // With the usual 4 GiB of addresses for each node no access would need a check, but a process
    // under `ulimit -v` could not start one.
    config.memory_reservation((MEMORY_BYTES_MAX + RESCUE_PAGES * PAGE_BYTES).into());
    config.memory_guard_size(GUARD_BYTES).guard_before_linear_memory(false).memory_may_move(false);
    // A node's memory is overwritten at once, and a filled table makes indirect calls quicker.
    config.memory_init_cow(false).table_lazy_init(false);
    // The module itself says why it has trapped.
    config.wasm_backtrace_max_frames(None).generate_address_map(false).debug_symbols(false);
    config
}
