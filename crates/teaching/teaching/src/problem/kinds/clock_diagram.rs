//! What the problems about clocks share: a random space-time diagram, its figure and its run.

use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Layout};
use faultline_kernel::Value;
use faultline_picture::{Point, Rect};
use faultline_scenario::Error;
use faultline_scenario::diagram::{self, Diagram, Event};
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const PROCESSES: usize = 3;
pub(super) const EVENTS_PER_PROCESS: usize = 4;
/// There is no `l`, which looks like `I` or `1`, and no `m`, which stands for a message.
const EVENTS: [[&str; EVENTS_PER_PROCESS]; PROCESSES] =
    [["a", "b", "c", "d"], ["e", "f", "g", "h"], ["i", "j", "k", "n"]];
const MESSAGES: usize = 4;
const HEIGHT: f32 = 330.0;
/// In a narrower figure, the labels would lie on the arrows.
const COLUMN_WIDTH_MIN: f32 = 36.0;

/// A computation as the student sees it.
#[derive(Serialize)]
pub(super) struct Computation {
    /// The events of each process.
    pub(super) processes: Vec<Vec<String>>,
    /// The events that send and receive each message.
    messages: Vec<[String; 2]>,
}

impl Computation {
    /// Every process takes part in a message, and no event takes part in two.
    pub(super) fn draw(random: &mut Random) -> Option<Self> {
        let processes: Vec<Vec<String>> =
            EVENTS.map(|names| names.map(String::from).to_vec()).into();
        // Messages go forwards in one interleaving of the processes, so they form no cycle.
        let turns = random.shuffled((0..PROCESSES * EVENTS_PER_PROCESS).map(|it| it % PROCESSES));
        let name = |turn: usize| {
            let earlier = turns[..turn].iter().filter(|process| **process == turns[turn]);
            processes[turns[turn]][earlier.count()].clone()
        };
        let ends = &random.shuffled(0..turns.len())[..2 * MESSAGES];
        let mut pairs: Vec<_> =
            ends.chunks(2).map(|it| [it[0].min(it[1]), it[0].max(it[1])]).collect();
        pairs.sort_unstable();
        let is_sound = pairs.iter().all(|[from, to]| turns[*from] != turns[*to])
            && (0..PROCESSES).all(|process| ends.iter().any(|end| turns[*end] == process));
        let messages = pairs.into_iter().map(|pair| pair.map(name)).collect();
        is_sound.then_some(Self { processes, messages })
    }

    /// Its diagram, without timestamps.
    pub(super) fn diagram(&self) -> Result<Diagram, Error> {
        let mut text = "show: none\n".to_owned();
        for (number, events) in (1..).zip(&self.processes) {
            text += &format!("p{number}: {}\n", events.join(" "));
        }
        for [from, to] in &self.messages {
            text += &format!("{from} -> {to}\n");
        }
        Ok(Diagram::read(&text)?)
    }
}

/// The figure as it is before the run has stamped anything. Its events can be clicked.
pub(super) fn given(diagram: &Diagram) -> Given {
    let mut sentences = Vec::new();
    for (process, name) in diagram.processes.iter().enumerate() {
        let events = list(diagram.events_of(process).map(|event| &event.name));
        sentences.push(text!("problem-clocks-process", process = name.as_str(), events = events));
    }
    for message in diagram.messages.iter().cloned() {
        let id = match message.label.is_empty() {
            true => "problem-clocks-message",
            false => "problem-clocks-named-message",
        };
        sentences.push(text!(id, name = message.label, from = message.from, to = message.to));
    }
    sentences
        .extend(diagram.cut.as_ref().map(|cut| text!("problem-clocks-cut", events = list(cut))));
    let bare = diagram.clone();
    Given::figure(sentences.join(" "), move |width| {
        let mut figure = bare.figure_at(Some(Diagram::START));
        // Question marks could hide an arrow, and the event already has a ring.
        figure.events.iter_mut().for_each(|event| event.stamp.clear());
        let width = width.max((figure.columns + 1) as f32 * COLUMN_WIDTH_MIN);
        let (picture, frame) = figure.lay_out(Point::new(width, HEIGHT));
        let spot = |event: &Event| {
            let dot = frame.point(event.process, event.column as f32);
            (event.name.clone(), Rect::around(dot, Point::new(26.0, 26.0)))
        };
        Ok(Layout { picture, spots: bare.as_drawn().events.iter().map(spot).collect() })
    })
}

/// The run of a diagram, and the worked solution that is being written for it.
pub(super) struct Solution<'a> {
    diagram: &'a Diagram,
    pub(super) script: Script,
    pub(super) run: HeadlessRun,
}

impl<'a> Solution<'a> {
    /// Plays the diagram. The solution begins with this rule.
    pub(super) fn new(diagram: &'a Diagram, rule: String) -> Result<Self, Error> {
        let mut script = Script::new(diagram::PROTOCOL, json!({}))?;
        script.set("network", json!({}));
        script.set("program", diagram.text());
        let run = script.play(diagram.end().0 / 1_000)?;
        script.step(Diagram::START.0 / 1_000, rule, [""; 0], String::new());
        Ok(Self { diagram, script, run })
    }

    /// The numbers in the fields with this id that a process has just after one of its events.
    pub(super) fn numbers(&self, event: &Event, id: &str) -> Vec<u64> {
        let position = self.run.log().count_until(self.diagram.time_of(&event.name));
        let fields = self.run.node_view(position, event.node()).fields;
        let values = fields.iter().filter(|field| field.id == id).map(|field| field.value);
        values
            .filter_map(|it| if let Value::Number(number) = it { Some(number) } else { None })
            .collect()
    }

    /// Adds a step at an event, which points at it.
    pub(super) fn step_at(&mut self, event: &Event, text: String, words: String) {
        let at_ms = self.diagram.time_of(&event.name).0 / 1_000;
        self.script.step(at_ms, text, [target(event)], words);
    }

    /// Adds a step after the last event.
    pub(super) fn conclude(&mut self, text: String, events: &[&Event], words: String) {
        self.script.step(
            self.diagram.end().0 / 1_000,
            text,
            events.iter().copied().map(target),
            words,
        );
    }
}

fn target(event: &Event) -> String {
    format!("figure.{}#{}", event.node(), event.name)
}
