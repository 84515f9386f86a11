//! QuickJS's functions, for a machine.

use crate::abi::{ARGUMENTS, CALLBACKS, Entry, MEMORY_BYTES_MAX, PAGE_BYTES};
use crate::machine::Machine;

/// Where the arguments of a call and the length of a result are passed.
const SCRATCH: u32 = CALLBACKS + 32;

/// The name of a program's file in stack traces. `library/effects.js` looks for it.
const PROGRAM_FILE: &str = "program.js";

/// A value of JavaScript: its address in the module.
#[derive(Clone, Copy)]
pub(crate) struct Value(pub(crate) u32);

/// How a source is read.
#[derive(Clone, Copy)]
pub(crate) enum Goal {
    Script = 0,
    Module = 1,
}

/// Why something has not come to its end.
#[derive(Clone, Copy)]
pub(crate) enum Stop {
    /// JavaScript has thrown this.
    Thrown(Value),
    /// The module has trapped.
    Trap,
}

pub(crate) type Outcome<T> = Result<T, Stop>;

/// QuickJS in a machine. Only what each call of a node makes is freed again.
pub(crate) struct QuickJs {
    pub(crate) machine: Machine,
    /// `this` of all calls.
    pub(crate) undefined: Value,
}

impl QuickJs {
    pub(crate) fn new() -> Result<Self, String> {
        Ok(Self { machine: Machine::new()?, undefined: Value(0) })
    }

    pub(crate) fn run(&mut self, entry: Entry, arguments: &[u32]) -> Outcome<u32> {
        let mut all = [0; ARGUMENTS];
        all[..arguments.len()].copy_from_slice(arguments);
        self.machine.run(entry as u32, all).ok_or(Stop::Trap)
    }

    pub(crate) fn refuel(&mut self, fuel: u32, now_us: u64) -> Outcome<()> {
        let arguments = [fuel, now_us as u32, (now_us >> 32) as u32];
        self.run(Entry::Refuel, &arguments).map(drop)
    }

    /// What is left of the fuel; `None` if more than all was used.
    pub(crate) fn fuel(&mut self) -> Option<u32> {
        u32::try_from(self.run(Entry::Fuel, &[]).ok()?.cast_signed()).ok()
    }

    /// All of the memory in use. Between calls it is the whole state.
    pub(crate) fn save(&mut self) -> Outcome<Vec<u8>> {
        let pages = self.run(Entry::Pages, &[])?;
        self.read(0, pages * PAGE_BYTES)
    }

    pub(crate) fn restore(&mut self, memory: &[u8]) -> Outcome<()> {
        self.run(Entry::Reset, &[memory.len() as u32 / PAGE_BYTES])?;
        self.machine.write(0, memory).ok_or(Stop::Trap)
    }

    /// Evaluates one of our own modules. What it throws shows when it is used.
    pub(crate) fn define_module(&mut self, name: &str, source: &str) -> Outcome<()> {
        let (text, name) = (self.copy_in(source.as_bytes())?, self.copy_in(name.as_bytes())?);
        let arguments = [text, source.len() as u32, name, Goal::Module as u32];
        self.value_of(Entry::Evaluate, &arguments)?;
        self.run(Entry::Free, &[text]).map(drop)
    }

    /// The bytecode of a program.
    pub(crate) fn compile(&mut self, source: &str, goal: Goal) -> Outcome<Vec<u8>> {
        let text = self.copy_in(source.as_bytes())?;
        let name = self.copy_in(PROGRAM_FILE.as_bytes())?;
        let arguments = [text, source.len() as u32, name, goal as u32, 0, SCRATCH];
        let bytecode = self.run(Entry::Compile, &arguments)?;
        self.result_at(bytecode)
    }

    pub(crate) fn evaluate(&mut self, bytecode: &[u8]) -> Outcome<()> {
        let address = self.copy_in(bytecode)?;
        self.value_of(Entry::EvaluateCompiled, &[address, bytecode.len() as u32])?;
        self.run(Entry::Free, &[address]).map(drop)
    }

    /// Runs the reactions of promises, until there are none.
    pub(crate) fn run_jobs(&mut self) -> Outcome<()> {
        while self.run(Entry::HasJob, &[])? != 0 {
            if self.run(Entry::RunJob, &[])?.cast_signed() < 0 {
                return self.exception();
            }
        }
        Ok(())
    }

    pub(crate) fn text(&mut self, text: &str) -> Outcome<Value> {
        let address = self.copy_in(text.as_bytes())?;
        let value = self.value_of(Entry::NewText, &[address, text.len() as u32])?;
        self.run(Entry::Free, &[address])?;
        Ok(value)
    }

    /// A function that traps.
    pub(crate) fn halt(&mut self) -> Outcome<Value> {
        let name = self.copy_in(b"halt")?;
        self.value_of(Entry::NewHalt, &[name, 4, 0])
    }

    pub(crate) fn property(&mut self, object: Value, name: &str) -> Outcome<Value> {
        let name = self.copy_in(name.as_bytes())?;
        self.value_of(Entry::Property, &[object.0, name])
    }

    /// Calls a function for its effect; frees the arguments.
    pub(crate) fn call(&mut self, function: Value, arguments: &[Value]) -> Outcome<()> {
        let result = self.result_of(function, arguments)?;
        for value in arguments.iter().chain([&result]) {
            self.run(Entry::FreeValue, &[value.0])?;
        }
        Ok(())
    }

    /// Calls a function that gives a text. Half of a surrogate pair is encoded like a character.
    pub(crate) fn text_from(&mut self, function: Value) -> Outcome<Vec<u8>> {
        let result = self.result_of(function, &[])?;
        let address = self.run(Entry::Bytes, &[result.0, SCRATCH])?;
        let bytes = self.result_at(address)?;
        self.run(Entry::FreeBytes, &[address])?;
        self.run(Entry::FreeValue, &[result.0])?;
        Ok(bytes)
    }

    pub(crate) fn write_values(&mut self, address: u32, values: &[Value]) -> Outcome<()> {
        for (value, place) in values.iter().zip(0..) {
            self.machine.write(address + 4 * place, &value.0.to_le_bytes()).ok_or(Stop::Trap)?;
        }
        Ok(())
    }

    fn result_of(&mut self, function: Value, arguments: &[Value]) -> Outcome<Value> {
        self.write_values(SCRATCH, arguments)?;
        self.value_of(Entry::Call, &[function.0, self.undefined.0, arguments.len() as u32, SCRATCH])
    }

    fn value_of(&mut self, entry: Entry, arguments: &[u32]) -> Outcome<Value> {
        let value = self.run(entry, arguments)?;
        match self.run(Entry::IsException, &[value])? {
            0 => Ok(Value(value)),
            _ => self.exception(),
        }
    }

    fn exception<T>(&mut self) -> Outcome<T> {
        Err(Stop::Thrown(Value(self.run(Entry::Exception, &[])?)))
    }

    /// Bytes whose length a function has left in [`SCRATCH`]. The address 0 means an exception.
    fn result_at(&mut self, address: u32) -> Outcome<Vec<u8>> {
        if address == 0 {
            return self.exception();
        }
        let mut length = [0; 4];
        self.machine.read(SCRATCH, &mut length).ok_or(Stop::Trap)?;
        self.read(address, u32::from_le_bytes(length).min(MEMORY_BYTES_MAX))
    }

    fn read(&mut self, address: u32, length: u32) -> Outcome<Vec<u8>> {
        let mut bytes = vec![0; length as usize];
        self.machine.read(address, &mut bytes).ok_or(Stop::Trap)?;
        Ok(bytes)
    }

    /// Allocates a copy that ends with a zero; gives its address.
    fn copy_in(&mut self, bytes: &[u8]) -> Outcome<u32> {
        let terminated = [bytes, &[0]].concat();
        let length = u32::try_from(terminated.len()).map_err(|_| Stop::Trap)?;
        let address = self.run(Entry::Allocate, &[length])?;
        if address == 0 {
            return Err(Stop::Trap);
        }
        self.machine.write(address, &terminated).ok_or(Stop::Trap)?;
        Ok(address)
    }
}
