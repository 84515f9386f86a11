//! The functions that the module gains: one for each import, one that grows the memory, and `run`.

use crate::Result;
use crate::abi::{CALLBACKS, Entry, MEMORY_BYTES_MAX, PAGE_BYTES, cause};
use crate::rewrite::Original;
use wasm_encoder::{BlockType, Function, InstructionSink, MemArg, MemArgTarget, ValType};

/// The indices of the module's variables. The first is QuickJS's own.
pub(crate) mod global {
    pub(crate) const STACK: u32 = 0;
    pub(crate) const FUEL: u32 = 1;
    pub(crate) const DEPTH: u32 = 2;
    pub(crate) const CAUSE: u32 = 3;
    /// The size of the memory as QuickJS sees it. The real one cannot shrink for the next node.
    pub(crate) const PAGES: u32 = 4;
    pub(crate) const NOW_US: u32 = 5;
}

/// QuickJS's stack grows from here towards 0.
pub(crate) const STACK_TOP: i32 = 1 << 20;

/// The date at the time 0. A program that takes 0 for "long ago" is right.
const EPOCH_US: i64 = 1_000_000_000_000_000;

/// WASI's error for a file that does not exist.
const BAD_FILE: i32 = 8;

const WORD: MemArg =
    MemArg { offset: 0, align: 2, target: MemArgTarget::Memory(0), ordering: None };

const EXPORTS: [(Entry, &str); 22] = [
    (Entry::Initialize, "_initialize"),
    (Entry::NewRuntime, "qjs_init"),
    (Entry::WatchRejections, "qjs_set_promise_rejection_handler"),
    (Entry::SetStackSize, "qjs_set_max_stack_size"),
    (Entry::Allocate, "wasm_malloc"),
    (Entry::Free, "wasm_free"),
    (Entry::Evaluate, "qjs_eval"),
    (Entry::Compile, "qjs_compile"),
    (Entry::EvaluateCompiled, "qjs_eval_bytecode"),
    (Entry::NewText, "qjs_new_string"),
    (Entry::NewHalt, "qjs_new_host_function"),
    (Entry::Bytes, "qjs_get_string_len"),
    (Entry::FreeBytes, "qjs_free_cstring"),
    (Entry::FreeValue, "qjs_free_value"),
    (Entry::Undefined, "qjs_get_undefined"),
    (Entry::Property, "qjs_get_prop_string"),
    (Entry::Global, "qjs_get_global"),
    (Entry::Call, "qjs_call"),
    (Entry::IsException, "qjs_is_exception"),
    (Entry::Exception, "qjs_get_exception"),
    (Entry::HasJob, "qjs_is_job_pending"),
    (Entry::RunJob, "qjs_execute_pending_job"),
];

pub(crate) fn trap(code: &mut InstructionSink<'_>, cause: u32) {
    code.i32_const(cause as i32).global_set(global::CAUSE).unreachable();
}

/// What QuickJS calls where it would call its host.
pub(crate) fn instead_of_import(name: &str, original: &Original<'_>) -> Result<Function> {
    let mut function = Function::new([]);
    let mut code = function.instructions();
    match name {
        // The library's `halt` is the only function of the host.
        "host_call" => trap(&mut code, cause::HALT),
        "host_promise_rejection" => report_rejection(&mut code, original)?,
        // (clock, precision, address); the clock 0 has the date.
        "clock_time_get" => {
            code.local_get(2).i64_const(0).i64_const(EPOCH_US).local_get(0).select();
            code.global_get(global::NOW_US).i64_add().i64_const(1000).i64_mul();
            code.i64_store(WORD).i32_const(0);
        }
        "host_get_timezone_offset"
        | "host_interrupt"
        | "host_module_normalize"
        | "host_module_load" => {
            code.i32_const(0);
        }
        "fd_close" | "fd_fdstat_get" | "fd_seek" | "fd_write" | "random_get" => {
            code.i32_const(BAD_FILE);
        }
        _ => return Err(format!("QuickJS imports {name}").into()),
    }
    code.end();
    Ok(function)
}

/// Takes a promise, its reason, and whether it has got a handler; the first two are to be freed.
fn report_rejection(code: &mut InstructionSink<'_>, original: &Original<'_>) -> Result<()> {
    let (call, free) = (original.export("qjs_call")?, original.export("qjs_free_value")?);
    let [undefined, rejected, handled, first, second] =
        [0, 4, 8, 12, 16].map(|offset| CALLBACKS as i32 + offset);
    code.i32_const(first).local_get(0).i32_store(WORD);
    code.i32_const(second).local_get(1).i32_store(WORD);
    code.i32_const(handled).i32_const(rejected).local_get(2).select().i32_load(WORD);
    code.i32_const(undefined).i32_load(WORD).i32_const(2).i32_const(first).call(call);
    code.call(free).local_get(0).call(free).local_get(1).call(free);
    Ok(())
}

/// Stands for `memory.grow`. It traps at the limit: a program could catch an error.
pub(crate) fn grow() -> Function {
    let (added, wanted) = (0, 1);
    let page = PAGE_BYTES as i32;
    let mut function = Function::new([(1, ValType::I32)]);
    let mut code = function.instructions();
    code.global_get(global::PAGES).local_get(added).i32_add().local_tee(wanted);
    code.i32_const((MEMORY_BYTES_MAX / PAGE_BYTES) as i32).i32_gt_u();
    code.global_get(global::CAUSE).i32_eqz().i32_and().if_(BlockType::Empty);
    trap(&mut code, cause::MEMORY);
    code.end();
    provide(&mut code, wanted);
    // An earlier node may have used these pages.
    code.global_get(global::PAGES).i32_const(page).i32_mul().i32_const(0);
    code.local_get(added).i32_const(page).i32_mul().memory_fill(0);
    code.global_get(global::PAGES).local_get(wanted).global_set(global::PAGES).end();
    function
}

/// Gives the real memory at least as many pages as this variable says, or returns -1.
fn provide(code: &mut InstructionSink<'_>, pages: u32) {
    code.local_get(pages).memory_size(0).i32_gt_u().if_(BlockType::Empty);
    code.local_get(pages).memory_size(0).i32_sub().memory_grow(0);
    code.i32_const(-1).i32_eq().if_(BlockType::Empty).i32_const(-1).return_().end().end();
}

/// The module's one export.
pub(crate) fn run(original: &Original<'_>) -> Result<Function> {
    let mut function = Function::new([]);
    let mut code = function.instructions();
    let case = |code: &mut InstructionSink<'_>, entry: Entry| {
        code.local_get(0).i32_const(entry as i32).i32_eq().if_(BlockType::Empty);
    };
    // A trap leaves it where it was.
    code.i32_const(0).global_set(global::DEPTH);
    for (entry, variable) in
        [(Entry::Fuel, global::FUEL), (Entry::Cause, global::CAUSE), (Entry::Pages, global::PAGES)]
    {
        case(&mut code, entry);
        code.global_get(variable).return_().end();
    }
    case(&mut code, Entry::Refuel);
    code.local_get(1).global_set(global::FUEL).local_get(2).i64_extend_i32_u();
    code.local_get(3).i64_extend_i32_u().i64_const(32).i64_shl().i64_or();
    code.global_set(global::NOW_US).i32_const(0).return_().end();
    case(&mut code, Entry::Reset);
    provide(&mut code, 1);
    code.i32_const(STACK_TOP).global_set(global::STACK).i32_const(0).global_set(global::CAUSE);
    code.local_get(1).global_set(global::PAGES).i32_const(0).return_().end();
    for (entry, name) in EXPORTS {
        let index = original.export(name)?;
        let signature = original.signature(index);
        case(&mut code, entry);
        for argument in 1..=signature.params().len() as u32 {
            code.local_get(argument);
        }
        code.call(index);
        if signature.results().is_empty() {
            code.i32_const(0);
        }
        code.return_().end();
    }
    code.unreachable().end();
    Ok(function)
}
