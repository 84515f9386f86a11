//! What the build, which makes the module, and the driver, which calls it, agree on.
//!
//! The module imports nothing. It exports `memory`, and a function `run` that takes the number of
//! an [`Entry`] and its arguments.

/// How many arguments `run` takes after the entry.
pub(crate) const ARGUMENTS: usize = 6;

/// The unit in which memory grows.
pub(crate) const PAGE_BYTES: u32 = 1 << 16;

/// How much memory a node may have, with the megabyte of its stack.
pub(crate) const MEMORY_BYTES_MAX: u32 = 16 << 20;

/// Memory beyond the limit, in which the library can still say where a program was.
#[cfg(not(target_family = "wasm"))]
pub(crate) const RESCUE_PAGES: u32 = 128;

/// The address of three values: `undefined`, the function that is told of a rejected promise, and
/// the one that is told when such a promise gets a handler. The stack ends far above it.
pub(crate) const CALLBACKS: u32 = 1024;

/// Why the module has trapped, unless its fuel has ended.
pub(crate) mod cause {
    /// The library has ended the program.
    pub(crate) const HALT: u32 = 1;
    /// Calls were nested too deeply.
    pub(crate) const DEPTH: u32 = 2;
    /// The memory may not grow further.
    pub(crate) const MEMORY: u32 = 3;
}

/// What `run` does. The first five are ours; `build/glue.rs` names QuickJS's function for the rest.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Entry {
    /// Sets the fuel, and the time in microseconds: its low and its high half.
    Refuel,
    /// Gives the fuel, as a signed number.
    Fuel,
    /// Gives the [`cause`], or 0.
    Cause,
    /// Gives the size of the memory in use.
    Pages,
    /// Forgets a trap, and sets the size of the memory in use.
    Reset,
    Initialize,
    NewRuntime,
    WatchRejections,
    SetStackSize,
    Allocate,
    Free,
    Evaluate,
    Compile,
    EvaluateCompiled,
    NewText,
    NewHalt,
    Bytes,
    FreeBytes,
    FreeValue,
    Undefined,
    Property,
    Global,
    Call,
    IsException,
    Exception,
    HasJob,
    RunJob,
}
