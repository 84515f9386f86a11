//! The border between the simulator and an engine that runs a user's program.
//!
//! An instance is a pure function of the calls that it has had: the same calls give the same
//! effects, on every platform. So a run keeps a transcript of them, and steps back without it.

/// Starts instances of programs.
pub trait Host {
    /// A new instance, which has not yet read the program: the first call is [`Stimulus::Start`].
    ///
    /// # Errors
    /// Why the engine cannot run. That is no fault of the program, and no part of a run.
    fn instance(&self) -> Result<Box<dyn Instance>, String>;
}

/// The memory of one node, from its start to its crash.
pub trait Instance {
    /// Runs the program until it has nothing more to do, or its fuel ends. After an
    /// [`Effect::Fail`], which is the last effect, the instance must not be called again.
    fn call(&mut self, call: &Call) -> Vec<Effect>;

    /// The fuel that the last call has used. It only decides where a slice of work ends.
    fn fuel_used(&self) -> u64 {
        0
    }

    /// Why the engine itself failed in the last call, whose effects then mean nothing.
    fn engine_failure(&self) -> Option<&str> {
        None
    }
}

/// What happens to a node, and all that it can learn of the world meanwhile.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Call {
    /// The time on the node's own clock.
    pub now_us: u64,
    /// What happens.
    pub stimulus: Stimulus,
}

/// What happens to a node.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Stimulus {
    /// It starts, and evaluates its program.
    Start {
        /// The program's text.
        program: std::rc::Rc<str>,
        /// What its disk holds: keys, each with a value as JSON.
        disk: Vec<(String, String)>,
        /// The seed of `Math.random`.
        seed: u64,
    },
    /// A line arrives on its standard input: a [`crate::Message`] as JSON.
    Line(String),
    /// The timer with this number runs out.
    Timer(u32),
}

/// What a program does. A `line` counts from 1 in the program's text.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect {
    /// It writes a line to its standard output, which should be a [`crate::Message`].
    Output {
        /// What it writes, without the end of the line.
        text: String,
        /// Where it does that.
        line: Option<u32>,
    },
    /// It writes something for the reader.
    Log {
        /// What it writes.
        text: String,
        /// Where it does that.
        line: Option<u32>,
    },
    /// It sets a timer, which runs out once. An interval sets its timer again.
    SetTimer {
        /// The timer's number.
        timer: u32,
        /// How long it runs.
        after_us: u64,
    },
    /// It stops the timer with this number.
    CancelTimer(u32),
    /// It writes to its disk.
    Save {
        /// The key.
        key: String,
        /// The value as JSON; `None` removes the key.
        value: Option<String>,
    },
    /// It is to be drawn otherwise from now on: a JSON object.
    Show(String),
    /// It ends: by an error that nothing caught, or at a limit.
    Fail {
        /// Why, as a sentence or as the error's own text.
        reason: String,
        /// Where.
        line: Option<u32>,
    },
}
