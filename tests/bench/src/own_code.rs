//! Nodes in JavaScript: a whole run, and the engine alone on the calls of that run.

use faultline_engine::case_player as player;
use faultline_foreign::host::{Call, Effect, Host, Instance};
use faultline_guests::code;
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_session::{Command, Session};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;

/// A broadcast with requests, timers, a disk and a picture, under a partition and a crash.
pub(crate) fn example() -> Scenario {
    let file = ScenarioFile::from_toml(include_str!("../../../examples/own-code.toml"));
    file.and_then(|it| it.scenario()).expect("the example is sound")
}

/// The calls of each instance.
type Calls = Rc<RefCell<Vec<Vec<Call>>>>;

/// A host, and then one of its instances with its place, that notes the calls.
struct Noting<T>(T, Calls);

impl Host for Noting<Rc<dyn Host>> {
    fn instance(&self) -> Result<Box<dyn Instance>, String> {
        let place = self.1.borrow().len();
        self.1.borrow_mut().push(Vec::new());
        Ok(Box::new(Noting((self.0.instance()?, place), Rc::clone(&self.1))))
    }
}

impl Instance for Noting<(Box<dyn Instance>, usize)> {
    fn call(&mut self, call: &Call) -> Vec<Effect> {
        let (instance, place) = &mut self.0;
        self.1.borrow_mut()[*place].push(call.clone());
        instance.call(call)
    }
}

/// A broadcast among five nodes at a hundred requests a second, and the cases of the engine.
#[wasm_bindgen]
pub struct Programs {
    host: Rc<dyn Host>,
    calls: Calls,
}

impl Default for Programs {
    fn default() -> Self {
        Self { host: faultline_engine::host(), calls: Calls::default() }
    }
}

#[wasm_bindgen]
impl Programs {
    /// With an engine of their own.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Plays the run, and notes its calls; how many they are.
    pub fn note_calls(&self) -> usize {
        play(Rc::new(Noting(Rc::clone(&self.host), Rc::clone(&self.calls))));
        self.calls.borrow().iter().map(Vec::len).sum()
    }

    /// Plays the run as the page does.
    pub fn whole_run(&self) {
        play(Rc::clone(&self.host));
    }

    /// Makes the noted calls, without the simulator.
    pub fn engine_alone(&self) {
        for calls in self.calls.borrow().iter() {
            let mut instance = self.host.instance().expect("the engine starts");
            calls.iter().for_each(|call| drop(instance.call(call)));
        }
    }

    /// Starts the first node of the run once more.
    pub fn start_node(&self) {
        let calls = self.calls.borrow();
        let start = calls.iter().flatten().next().expect("the calls were noted");
        self.host.instance().expect("the engine starts").call(start);
    }

    /// The part of `cases.golden` for the case with this place; `None` after the last.
    #[must_use]
    pub fn play_case(&self, place: usize) -> Option<String> {
        let (name, case) = player::cases().nth(place)?;
        let effects = player::play(&*self.host, case).unwrap_or_else(|error| error);
        Some(format!("=== {name}\n{effects}\n"))
    }
}

fn play(host: Rc<dyn Host>) {
    faultline_code::set_host_of_thread(host);
    let mut scenario = example();
    // Writing and showing all messages for each event would hide what the simulator costs.
    let is_light = |line: &&str| !line.contains("disk.set") && !line.contains("node.show");
    scenario.program = scenario.program.split_inclusive('\n').filter(is_light).collect();
    scenario.inputs.clear();
    scenario.config.extend([("nodes".to_owned(), 5), ("rate".to_owned(), 100)]);
    let mut session = Session::open(scenario).expect("a sound scenario");
    session.apply(Command::RunTo(code::end(&session))).expect("a run can be played");
    while session.work(100_000) {}
    let report = code::report(&session).expect("it has a program");
    assert!(report.validity == faultline_foreign::Validity::Valid, "{}", report.summary);
}
