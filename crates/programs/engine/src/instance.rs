//! Nodes: what a call does in the module, and how it ends at a limit.

use crate::abi::{Entry, MEMORY_BYTES_MAX, cause};
use crate::diagnosis::Diagnosis;
use crate::effects::Accounts;
use crate::image::Image;
use crate::limits::FUEL_MAX;
use crate::quickjs::{Goal, Outcome, QuickJs, Stop};
use faultline_foreign::host::{Call, Effect, Host, Instance, Stimulus};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// How many machines are kept for later nodes. A browser frees one only when it collects garbage.
const SPARES_MAX: usize = 64;

/// A machine whose memory has grown beyond this is not kept.
const SPARE_PAGES_MAX: u32 = 64;

/// The fuel and the stack with which the library says what a program did before it ended.
const RESCUE_FUEL: u32 = 1_000_000;
const RESCUE_STACK_BYTES: u32 = 900_000;

/// QuickJS knows where a function is only when that calls another.
const OUT_OF_FUEL: &str = "The program computed too long for one event: there may be an endless \
                           loop at or after the last call that it made.";

const BROKEN: &str = "the engine for JavaScript did not start: memory may be short";

#[derive(Default)]
pub(crate) struct Engine(OnceCell<Rc<Shared>>);

/// What the nodes of a thread have in common.
struct Shared {
    image: Image,
    spares: RefCell<Vec<QuickJs>>,
    /// The latest program.
    compiled: RefCell<Option<Rc<Compiled>>>,
}

struct Compiled {
    program: Rc<str>,
    bytecode: Vec<u8>,
    /// What its nodes begin as, if it needs more of the library than all programs get.
    image: Option<Image>,
}

impl Host for Engine {
    fn instance(&self) -> Result<Box<dyn Instance>, String> {
        let spare = self.0.get().and_then(|shared| shared.spares.borrow_mut().pop());
        let mut js = spare.map_or_else(QuickJs::new, Ok)?;
        let shared = match self.0.get() {
            Some(shared) => shared,
            None => {
                let image = Image::make(&mut js).map_err(|_| BROKEN)?;
                let (spares, compiled) = Default::default();
                self.0.get_or_init(|| Rc::new(Shared { image, spares, compiled }))
            }
        };
        shared.image.copy_to(&mut js).map_err(|_| BROKEN)?;
        let (shared, accounts) = (Rc::clone(shared), Accounts::default());
        Ok(Box::new(Node {
            js: Some(js),
            shared,
            accounts,
            diagnosis: None,
            fuel_used: 0,
            lacks_memory: false,
        }))
    }
}

struct Node {
    /// Until the node has failed.
    js: Option<QuickJs>,
    shared: Rc<Shared>,
    accounts: Accounts,
    /// From its start.
    diagnosis: Option<Diagnosis>,
    fuel_used: u32,
    lacks_memory: bool,
}

impl Instance for Node {
    fn call(&mut self, call: &Call) -> Vec<Effect> {
        let Some(js) = &mut self.js else { return Vec::new() };
        if let Stimulus::Start { program, .. } = &call.stimulus {
            self.diagnosis = Some(Diagnosis::new(program));
        }
        let outcome = self.shared.perform(js, call);
        let fuel = js.fuel();
        self.fuel_used = FUEL_MAX - fuel.unwrap_or(0);
        let has_ended = outcome.is_err();
        let limit = has_ended.then(|| limit_reached(js, fuel)).flatten();
        let records = outcome.unwrap_or_else(|stop| self.shared.rescue(js, stop, call.now_us));
        let mut effects = self.accounts.effects(call, &records);
        let is_unexplained = has_ended && limit.is_none() && records.is_empty();
        if js.machine.lacks_memory(|| is_unexplained || effects.iter().any(is_out_of_memory)) {
            (self.js, self.lacks_memory) = (None, true);
            return vec![Effect::Fail { reason: crate::NO_MEMORY.to_owned(), line: None }];
        }
        match effects.last_mut() {
            Some(Effect::Fail { reason, .. }) => {
                if let Some(limit) = limit {
                    *reason = limit;
                }
            }
            _ if has_ended => {
                let reason = limit.unwrap_or_else(|| "The program ended with an error.".to_owned());
                effects.push(Effect::Fail { reason, line: None });
            }
            _ => {}
        }
        if let Some(diagnosis) = &self.diagnosis {
            diagnosis.explain(&mut effects);
        }
        if matches!(effects.last(), Some(Effect::Fail { .. })) {
            self.release();
        }
        effects
    }

    fn fuel_used(&self) -> u64 {
        self.fuel_used.into()
    }

    fn engine_failure(&self) -> Option<&str> {
        self.lacks_memory.then_some(crate::NO_MEMORY)
    }
}

impl Node {
    fn release(&mut self) {
        let mut spares = self.shared.spares.borrow_mut();
        if let Some(mut js) = self.js.take()
            && spares.len() < SPARES_MAX
            && js.run(Entry::Pages, &[]).is_ok_and(|pages| pages <= SPARE_PAGES_MAX)
        {
            spares.push(js);
        }
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.release();
    }
}

impl Shared {
    /// Gives the records of what the program did.
    fn perform(&self, js: &mut QuickJs, call: &Call) -> Outcome<Vec<u8>> {
        let library = &self.image.library;
        js.refuel(FUEL_MAX, call.now_us)?;
        match &call.stimulus {
            Stimulus::Start { program, disk, seed } => {
                let compiled = self.compiled(js, program)?;
                if let Some(image) = &compiled.image {
                    image.copy_to(js)?;
                }
                // A start uses the same fuel whether or not it had to compile.
                js.refuel(FUEL_MAX, call.now_us)?;
                let start = (*seed as u32, (seed >> 32) as u32, disk);
                let start = js.text(&serde_json::to_string(&start).unwrap_or_default())?;
                js.call(library.start, &[start])?;
                js.evaluate(&compiled.bytecode)?;
            }
            Stimulus::Line(line) => {
                let line = js.text(line)?;
                js.call(library.line, &[line])?;
            }
            Stimulus::Timer(timer) => {
                let timer = js.text(&timer.to_string())?;
                js.call(library.timer, &[timer])?;
            }
        }
        js.run_jobs()?;
        js.text_from(library.finish)
    }

    /// Compiles a program as a script or else as a module, and leaves the machine as it was.
    fn compiled(&self, js: &mut QuickJs, program: &Rc<str>) -> Outcome<Rc<Compiled>> {
        if let Some(known) = self.compiled.borrow().as_ref().filter(|it| it.program == *program) {
            return Ok(Rc::clone(known));
        }
        let source = program.trim_start_matches('\u{feff}');
        let image = self.image.extended(js, source)?;
        js.refuel(FUEL_MAX, 0)?;
        let bytecode = match js.compile(source, Goal::Script) {
            Err(Stop::Thrown(as_script)) => match js.compile(source, Goal::Module) {
                Err(Stop::Thrown(as_module)) => js
                    .call(self.image.library.unreadable, &[as_script, as_module])
                    .and(Err(Stop::Trap)),
                compiled => compiled,
            },
            compiled => compiled,
        }?;
        self.image.copy_to(js)?;
        let compiled = Rc::new(Compiled { program: Rc::clone(program), bytecode, image });
        *self.compiled.borrow_mut() = Some(Rc::clone(&compiled));
        Ok(compiled)
    }

    /// The records of a call that has not come to its end. A trap leaves QuickJS's frames on the
    /// stack, so the library sees where it was. It may also leave QuickJS unable to say anything.
    fn rescue(&self, js: &mut QuickJs, stop: Stop, now_us: u64) -> Vec<u8> {
        let library = &self.image.library;
        let _ = js.refuel(RESCUE_FUEL, now_us).and_then(|()| {
            js.run(Entry::SetStackSize, &[RESCUE_STACK_BYTES])?;
            match stop {
                Stop::Thrown(error) => js.call(library.thrown, &[error]),
                Stop::Trap => js.call(library.trapped, &[]),
            }
        });
        js.refuel(FUEL_MAX, now_us).and_then(|()| js.text_from(library.take)).unwrap_or_default()
    }
}

/// Whether an effect quotes the error that QuickJS throws when an allocation fails.
fn is_out_of_memory(effect: &Effect) -> bool {
    let (Effect::Fail { reason: text, .. } | Effect::Log { text, .. }) = effect else {
        return false;
    };
    text.contains("out of memory")
}

/// The limit of the module at which a call has ended, if it has.
fn limit_reached(js: &mut QuickJs, fuel: Option<u32>) -> Option<String> {
    match js.run(Entry::Cause, &[]).unwrap_or_default() {
        cause::HALT => None,
        cause::DEPTH => Some("RangeError: Maximum call stack size exceeded".to_owned()),
        cause::MEMORY => {
            Some(format!("The program needs more than {} MiB of memory.", MEMORY_BYTES_MAX >> 20))
        }
        _ => fuel.is_none().then(|| OUT_OF_FUEL.to_owned()),
    }
}
