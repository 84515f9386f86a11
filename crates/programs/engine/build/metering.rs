//! Makes a function count its fuel and its depth.
//!
//! QuickJS's own interrupt is not asked inside of functions such as `indexOf`, and its check of the
//! stack does not see the stack of the browser, whose end differs from host to host.

use crate::Result;
use crate::abi::cause;
use crate::glue::{global, trap};
use wasm_encoder::{BlockType, Function, ValType};
use wasmparser::{FuncType, FunctionBody, Operator};

/// Copying or filling 2⁴ bytes takes a unit of fuel, as a call and a turn of a loop do.
const BYTES_PER_UNIT_LOG2: i32 = 4;

/// A frame is taken to have so many words besides its variables.
const FRAME_WORDS: u32 = 10;

/// How many words the frames may have together: well within the stack of any browser.
const DEPTH_WORDS_MAX: i32 = 50_000;

/// The function with its counters. `grow` is the function that stands for `memory.grow`.
pub(crate) fn metered(
    body: &FunctionBody<'_>,
    signature: &FuncType,
    grow: u32,
) -> Result<Function> {
    let mut locals = Vec::new();
    for group in body.get_locals_reader()? {
        let (count, of_type) = group?;
        locals.push((count, value_type(of_type)?));
    }
    let variables = signature.params().len() as u32 + locals.iter().map(|it| it.0).sum::<u32>();
    let (scratch, outer_depth) = (variables, variables + 1);
    locals.push((2, ValType::I32));
    let mut operators = operators(body)?;
    mend_hash_of_numbers(&mut operators);
    let is_call =
        |it: &Operator| matches!(it, Operator::Call { .. } | Operator::CallIndirect { .. });
    let calls = operators.iter().any(|(operator, _)| is_call(operator));

    let mut function = Function::new(locals);
    take_one(&mut function, scratch);
    if calls {
        descend(&mut function, FRAME_WORDS + variables, scratch, outer_depth);
        // A branch to the end of the function now leads to the end of this block.
        function.instructions().block(match signature.results() {
            [] => BlockType::Empty,
            [result] => BlockType::Result(value_type(*result)?),
            _ => return Err("a function of QuickJS has several results".into()),
        });
    }
    for (operator, bytes) in operators {
        match operator {
            Operator::MemorySize { .. } => _ = function.instructions().global_get(global::PAGES),
            Operator::MemoryGrow { .. } => _ = function.instructions().call(grow),
            Operator::Loop { .. } => take_one(function.raw(bytes.iter().copied()), scratch),
            Operator::Return if calls => {
                function.instructions().local_get(outer_depth).global_set(global::DEPTH).return_();
            }
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } => {
                take_for_length(&mut function, scratch);
                function.raw(bytes.iter().copied());
            }
            _ => _ = function.raw(bytes.iter().copied()),
        }
    }
    if calls {
        function.instructions().local_get(outer_depth).global_set(global::DEPTH).end();
    }
    Ok(function)
}

/// Each operator with its encoding.
fn operators<'a>(body: &FunctionBody<'a>) -> Result<Vec<(Operator<'a>, &'a [u8])>> {
    let (mut reader, mut operators) = (body.get_operators_reader()?, Vec::new());
    let place = |position: u64| (position - body.range().start) as usize;
    while !reader.eof() {
        let (operator, start) = reader.read_with_offset()?;
        let bytes = &body.as_bytes()[place(start)..place(reader.original_position())];
        operators.push((operator, bytes));
    }
    Ok(operators)
}

/// QuickJS hashes a number in a `Set` or `Map` by the low bits of its float, times 3163. Those of
/// small integers are all zero, so a set of a thousand integers would be one list.
fn mend_hash_of_numbers(operators: &mut [(Operator<'_>, &[u8])]) {
    use Operator::{I32Const, I32Mul, I32WrapI64, I64Xor};
    /// `i32.const 0x9e3779b1`; `i32.mul`, `i32.const 16`, `i32.rotl`.
    const MIXING: [&[u8]; 2] = [&[0x41, 0xb1, 0xf3, 0xdd, 0xf1, 0x79], &[0x6c, 0x41, 0x10, 0x77]];
    for start in 0..operators.len() {
        if let [(I64Xor, _), (I32WrapI64, _), rest @ ..] = &mut operators[start..]
            && let [(I32Const { value: 3163 }, factor), (I32Mul, product), ..] = rest
        {
            [*factor, *product] = MIXING;
        }
    }
}

fn take_one(function: &mut Function, scratch: u32) {
    let mut code = function.instructions();
    code.global_get(global::FUEL).i32_const(1).i32_sub();
    code.local_tee(scratch).global_set(global::FUEL);
    code.local_get(scratch).i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
}

/// The length is on top of the stack, and stays there.
fn take_for_length(function: &mut Function, scratch: u32) {
    let mut code = function.instructions();
    code.local_tee(scratch).global_get(global::FUEL);
    code.local_get(scratch).i32_const(BYTES_PER_UNIT_LOG2).i32_shr_u().i32_sub();
    code.local_tee(scratch).global_set(global::FUEL);
    code.local_get(scratch).i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
}

fn descend(function: &mut Function, words: u32, scratch: u32, outer_depth: u32) {
    let mut code = function.instructions();
    code.global_get(global::DEPTH).local_tee(outer_depth).i32_const(words as i32).i32_add();
    code.local_tee(scratch).global_set(global::DEPTH);
    code.local_get(scratch).i32_const(DEPTH_WORDS_MAX).i32_gt_u().if_(BlockType::Empty);
    trap(&mut code, cause::DEPTH);
    code.end();
}

fn value_type(of_type: wasmparser::ValType) -> Result<ValType> {
    match of_type {
        wasmparser::ValType::I32 => Ok(ValType::I32),
        wasmparser::ValType::I64 => Ok(ValType::I64),
        wasmparser::ValType::F32 => Ok(ValType::F32),
        wasmparser::ValType::F64 => Ok(ValType::F64),
        _ => Err("QuickJS has a variable that is no number".into()),
    }
}
