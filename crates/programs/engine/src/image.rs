//! The memory of QuickJS with the library in it, of which every node begins as a copy.

use crate::abi::{CALLBACKS, Entry};
use crate::limits::{EFFECT_BYTES_MAX, EFFECTS_MAX, TIMERS_MAX};
use crate::optional::Needs;
use crate::quickjs::{Outcome, QuickJs, Value};

/// With more of its stack QuickJS throws an error that a program can catch. A plain recursion
/// comes here a little before the module traps.
const STACK_BYTES: u32 = 168_000;

/// Far more than the library needs to start.
const FUEL: u32 = 1 << 30;

/// Each after those that it imports.
const LIBRARY: [(&str, &str); 8] = [
    ("library/inspect.js", include_str!("../library/inspect.js")),
    ("library/effects.js", include_str!("../library/effects.js")),
    ("library/timers.js", include_str!("../library/timers.js")),
    ("library/random.js", include_str!("../library/random.js")),
    ("library/streams.js", include_str!("../library/streams.js")),
    ("library/node.js", include_str!("../library/node.js")),
    ("library/globals.js", include_str!("../library/globals.js")),
    ("library/main.js", include_str!("../library/main.js")),
];

/// The functions of `library/main.js`, which says what they do.
#[derive(Clone, Copy)]
pub(crate) struct Library {
    modules: Value,
    pub(crate) start: Value,
    pub(crate) line: Value,
    pub(crate) timer: Value,
    pub(crate) finish: Value,
    pub(crate) take: Value,
    pub(crate) thrown: Value,
    pub(crate) unreadable: Value,
    pub(crate) trapped: Value,
}

pub(crate) struct Image {
    memory: Vec<u8>,
    undefined: Value,
    pub(crate) library: Library,
}

impl Image {
    /// Starts QuickJS in a new machine.
    pub(crate) fn make(js: &mut QuickJs) -> Outcome<Self> {
        js.refuel(FUEL, 0)?;
        js.run(Entry::Initialize, &[])?;
        js.run(Entry::NewRuntime, &[])?;
        js.undefined = Value(js.run(Entry::Undefined, &[])?);
        for (name, source) in LIBRARY {
            // A checkout on Windows must give the same memory.
            js.define_module(name, &source.replace('\r', ""))?;
        }
        let global = Value(js.run(Entry::Global, &[])?);
        let entries = js.property(global, "entries")?;
        let mut entry = |name| js.property(entries, name);
        let library = Library {
            modules: entry("modules")?,
            start: entry("start")?,
            line: entry("line")?,
            timer: entry("timer")?,
            finish: entry("finish")?,
            take: entry("take")?,
            thrown: entry("thrown")?,
            unreadable: entry("unreadable")?,
            trapped: entry("trapped")?,
        };
        let (rejected, handled) = (entry("rejected")?, entry("handled")?);
        let configure = entry("configure")?;
        let limits = format!("[{EFFECTS_MAX},{EFFECT_BYTES_MAX},{TIMERS_MAX}]");
        let arguments = [js.halt()?, js.text(&limits)?];
        js.call(configure, &arguments)?;
        js.run_jobs()?;
        js.write_values(CALLBACKS, &[js.undefined, rejected, handled])?;
        js.run(Entry::WatchRejections, &[1])?;
        js.run(Entry::SetStackSize, &[STACK_BYTES])?;
        Ok(Self { memory: js.save()?, undefined: js.undefined, library })
    }

    /// A copy with what a program needs besides, unless that is nothing. The machine must be a
    /// fresh copy of this image.
    pub(crate) fn extended(&self, js: &mut QuickJs, program: &str) -> Outcome<Option<Self>> {
        let needs = Needs::of(program);
        if needs.is_empty() {
            return Ok(None);
        }
        js.refuel(FUEL, 0)?;
        for (name, source) in needs.parts() {
            js.define_module(&name, &source.replace('\r', ""))?;
        }
        // `import` finds a module that has been evaluated under its name, and no other.
        let modules = js.text_from(self.library.modules)?;
        let modules = String::from_utf8_lossy(&modules);
        for (name, source) in modules.lines().filter_map(|line| line.split_once(' ')) {
            if needs.may_import(name) {
                js.define_module(name, source)?;
            }
        }
        js.run_jobs()?;
        Ok(Some(Self { memory: js.save()?, undefined: self.undefined, library: self.library }))
    }

    /// Makes a machine what the first one was, whatever it has run.
    pub(crate) fn copy_to(&self, js: &mut QuickJs) -> Outcome<()> {
        js.undefined = self.undefined;
        js.restore(&self.memory)
    }
}
