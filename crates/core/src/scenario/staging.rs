//! How a scenario is presented: what its steps point at, the rules of its exercises, what its nodes
//! are called and where they stand, and the words by which stored results know it. Nothing of it
//! changes the run.

use crate::base::read_json::read;
use crate::catalogue::protocol_catalogue;
use crate::catalogue::protocol_entry::ProtocolEntry;
use crate::scenario::Scenario;
use crate::scenario::migrations::former_focuses;
use crate::scenario::story::Step;
use crate::scenario::story::pointer::Pointer;
use crate::scenario::story::task_rules::TaskRules;
use crate::{Error, Input};
use faultline_kernel::{Knob, NodeId, Time};
use faultline_picture::PLACE_MAX;
use faultline_sim::Override;
use serde_json::Value;
use std::collections::BTreeMap;

/// How many characters the name of a node or of a focus has at most.
pub(crate) const NAME_CHARS_MAX: usize = 24;
/// How many nodes a scenario can name as its subject.
pub(crate) const SUBJECT_MAX: usize = 8;
/// How many settings a premise names at most, and those that are no knobs.
pub(crate) const PREMISE_MAX: usize = 4;
pub(crate) const PREMISE_SETTINGS: [&str; 4] = ["latency", "links", "disk", "load"];
/// What a step can hide in any protocol.
pub(crate) const HIDDEN_PARTS: &str = "terms timers logs routine roles commits votes counts areas \
    chart key rules clients boxes links figure";

/// How a scenario is presented. Its files have the keys of this in the steps, in the tables
/// `names`, `places` and `moved_from`, and as `focus`, `subject`, `premise`, `known_as` and
/// `script`.
///
/// What belongs to a step is kept under the step's time, so steps can be added and removed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Staging {
    /// Only the steps that have anything.
    steps: Vec<(StepKey, StepStaging)>,
    /// All three by the ids of nodes. As values they share the code of the other tables.
    pub(crate) names: BTreeMap<String, Value>,
    pub(super) places: BTreeMap<String, Value>,
    /// For a node that was moved when all had a place, the one that it had before: an empty list if
    /// it had none.
    pub(crate) moved_from: BTreeMap<String, Value>,
    pub(crate) focus: String,
    /// The nodes that the view is about, the most important first.
    pub(crate) subject: Vec<NodeId>,
    pub(crate) premise: Vec<String>,
    /// The title by which courses know the story; empty if that is its own.
    pub(crate) known_as: String,
    /// The script that the scenario was made from, if any. It also checks the goals of tasks.
    pub(crate) script: String,
    /// Some of [`HIDDEN_PARTS`], which are left out where no step decides. Files do not have it.
    pub(crate) hide: Vec<String>,
    /// Whether a tour tells the story, whose steps show no past messages but those that they name.
    /// Files do not have it.
    pub is_in_tour: bool,
    /// Whether its steps come from a journal. Files do not have it.
    pub(crate) is_retold: bool,
}

/// The time of a step, and how many steps before it have that time too.
pub(crate) type StepKey = (Time, usize);

/// What a step has beside the fields of [`Step`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct StepStaging {
    pub(crate) point: Option<Pointer>,
    /// The id of its own view, which is empty for the usual one.
    pub(crate) focus: Option<String>,
    /// What its picture and the way to it leave out.
    pub(crate) hide: Vec<String>,
    /// What the button that goes on from it says, unless that is the usual word.
    pub(crate) button: Option<String>,
    /// The text that asks the reader to perform the next action of the script.
    pub(crate) your_move: Option<String>,
    /// See [`Scenario::story_begin`]. It counts only in the first step.
    pub(crate) begin_us: Option<Time>,
    pub(crate) task: TaskRules,
    /// The `known_as` of its question, and then that of each answer. Empty texts stand for those
    /// that have none, and the list is empty if all are.
    pub(crate) known_as: Vec<String>,
    /// What is said to those who choose a wrong answer, by the index of that answer.
    pub(crate) mistakes: Vec<(usize, String)>,
}

impl StepStaging {
    pub(crate) fn mistake(&self, answer: usize) -> Option<&str> {
        self.mistakes.iter().find(|(index, _)| *index == answer).map(|(_, text)| text.as_str())
    }

    /// Sets `known_as`, so that a step without any equals one that never had any.
    pub(crate) fn set_known_as(&mut self, all: Vec<String>) {
        self.known_as = if all.iter().all(String::is_empty) { Vec::new() } else { all };
    }

    /// Leaves out what a step at this time cannot have in a run with so many nodes.
    pub(crate) fn fit(&mut self, at_us: Time, members: usize) {
        self.point = self.point.take().and_then(|point| point.among(members));
        self.begin_us.take_if(|begin| *begin > at_us);
        self.task.start_us.take_if(|start| *start > at_us);
        self.task.down = self.task.down.map(|down| down.min(members));
        self.task.up.retain(|node| node.index() < members);
        self.task.up.truncate(members);
    }
}

pub(crate) fn key_of(steps: &[Step], place: usize) -> Option<StepKey> {
    let time = steps.get(place)?.at_us;
    Some((time, steps[..place].iter().rev().take_while(|step| step.at_us == time).count()))
}

impl Staging {
    /// Which of its protocol's pictures it is shown in; empty for the usual one.
    #[must_use]
    pub fn focus(&self) -> &str {
        &self.focus
    }

    /// Whether it or one of its steps is shown in a view other than the usual one.
    #[must_use]
    pub fn has_focus(&self) -> bool {
        !self.focus.is_empty() || self.views_of_steps().any(|view| !view.is_empty())
    }

    pub(crate) fn views_of_steps(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|(_, step)| step.focus.as_deref())
    }

    /// The knobs and other settings that its picture states.
    #[must_use]
    pub fn premise(&self) -> &[String] {
        &self.premise
    }

    /// The name that the scenario gives a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> Option<&str> {
        self.names.get(&node.to_string())?.as_str()
    }

    /// Where the centre of a node was put, in thousandths of the stage's width and height.
    #[must_use]
    pub fn place(&self, node: NodeId) -> Option<[u16; 2]> {
        // Each picture asks for every node, and writing a thousand ids takes time.
        if self.places.is_empty() {
            return None;
        }
        read(self.places.get(&node.to_string())?).ok()
    }

    /// The places of so many nodes before any was moved, if each had one. The layout fits these
    /// into the stage as a whole.
    pub(crate) fn pattern(&self, members: usize) -> Option<Vec<[u16; 2]>> {
        let mut pattern = Vec::new();
        for node in (0..).map(NodeId).take(members) {
            pattern.push(self.first_place(node)?);
        }
        Some(pattern)
    }

    fn first_place(&self, node: NodeId) -> Option<[u16; 2]> {
        match self.moved_from.get(&node.to_string()) {
            Some(place) => read(place).ok(),
            None => self.place(node),
        }
    }

    /// Moves one of so many nodes. That neither makes a pattern nor changes one, because the other
    /// nodes would move with it.
    pub(crate) fn set_place(&mut self, node: NodeId, place: Option<[u16; 2]>, members: usize) {
        let written = |place: Option<[u16; 2]>| {
            let parts = place.map(|it| it.map(|part| Value::from(part.min(PLACE_MAX))));
            Value::Array(parts.map_or(Vec::new(), Vec::from))
        };
        let first = self.first_place(node);
        match place {
            Some(_) => self.places.insert(node.to_string(), written(place)),
            None => self.places.remove(&node.to_string()),
        };
        match self.places.len() == members && place != first {
            true => self.moved_from.insert(node.to_string(), written(first)),
            false => self.moved_from.remove(&node.to_string()),
        };
    }

    /// The same names and places for a run that has no story.
    pub(crate) fn without_steps(&self) -> Self {
        Self { steps: Vec::new(), script: String::new(), ..self.clone() }
    }

    /// Puts the nodes where another staging has them.
    pub(crate) fn take_places(&mut self, other: &Self) {
        (self.places, self.moved_from) = (other.places.clone(), other.moved_from.clone());
    }

    /// Removes what belongs to the steps from this time on.
    pub(crate) fn drop_steps_from(&mut self, time: Time) {
        self.steps.retain(|((at_us, _), _)| *at_us < time);
    }

    /// Removes `known_as` from all questions and answers.
    pub(crate) fn drop_known_as_of_steps(&mut self) {
        self.steps.retain_mut(|(_, step)| {
            step.known_as.clear();
            *step != StepStaging::default()
        });
    }

    /// Removes the names and places of nodes that do not exist any more.
    pub(super) fn drop_missing_nodes(&mut self, members: usize) {
        self.subject.retain(|node| node.index() < members);
        for table in [&mut self.names, &mut self.places, &mut self.moved_from] {
            table.retain(|id, _| NodeId::parse(id).is_some_and(|node| node.index() < members));
        }
    }

    pub(crate) fn check_premise(&self, protocol: &ProtocolEntry) -> Result<(), Error> {
        if self.premise.len() > PREMISE_MAX {
            return Err(Error::new(format!("at most {PREMISE_MAX} are allowed")));
        }
        let is_known = |id: &str| protocol.has_knob(id) || PREMISE_SETTINGS.contains(&id);
        match self.premise.iter().position(|id| !is_known(id)) {
            Some(place) => Err(protocol.unknown_knob(&self.premise[place]).within(place)),
            None => Ok(()),
        }
    }

    pub(crate) fn check(&self, members: usize) -> Result<(), Error> {
        if !self.focus.is_empty() {
            check_line(&self.focus, NAME_CHARS_MAX).map_err(|error| error.within("focus"))?;
        }
        if self.subject.len() > SUBJECT_MAX {
            return Err(Error::new(format!("at most {SUBJECT_MAX} are allowed")).within("subject"));
        }
        for (place, node) in self.subject.iter().enumerate() {
            check_exists(*node, members).map_err(|error| error.within(place).within("subject"))?;
        }
        let mut owners = BTreeMap::new();
        for (id, name) in &self.names {
            let checked = check_id(id, members).and_then(|()| check_name(id, name, &mut owners));
            checked.map_err(|error| error.within(&**id).within("names"))?;
        }
        let tables = [("places", &self.places, false), ("moved_from", &self.moved_from, true)];
        for (key, table, may_be_empty) in tables {
            for (id, place) in table {
                let mut checked = check_id(id, members);
                if !(may_be_empty && place.as_array().is_some_and(Vec::is_empty)) {
                    checked = checked.and_then(|()| check_place(place));
                }
                checked.map_err(|error| error.within(&**id).within(key))?;
            }
        }
        Ok(())
    }
}

/// `owners` has the ids of the nodes before this one, by their names. As values they share the code
/// of the other tables.
fn check_name(id: &str, name: &Value, owners: &mut BTreeMap<String, Value>) -> Result<(), Error> {
    let text: String = read(name)?;
    check_line(&text, NAME_CHARS_MAX)?;
    let bare = text.trim();
    if bare != id && NodeId::parse(bare).is_some() {
        return Err(Error::new("this is the id of another node"));
    }
    let number = bare.strip_prefix('c').filter(|digits| !digits.is_empty());
    if number.is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_digit())) {
        return Err(Error::new("this is the id of a client"));
    }
    match owners.insert(bare.to_owned(), id.into()) {
        Some(Value::String(first)) => Err(Error::new(format!("{first} has this name"))),
        _ => Ok(()),
    }
}

fn check_id(id: &str, members: usize) -> Result<(), Error> {
    let node = NodeId::parse(id).filter(|node| node.to_string() == id);
    check_exists(
        node.ok_or_else(|| Error::new("this is not the id of a node, such as n1"))?,
        members,
    )
}

pub(super) fn check_exists(node: NodeId, members: usize) -> Result<(), Error> {
    match node.index() < members {
        true => Ok(()),
        false => Err(Error::new(format!("there is no {node}; the last node is n{members}"))),
    }
}

fn check_place(place: &Value) -> Result<(), Error> {
    match read::<[u16; 2]>(place)?.iter().all(|part| *part <= PLACE_MAX) {
        true => Ok(()),
        false => Err(Error::new(format!("both numbers must be from 0 to {PLACE_MAX}"))),
    }
}

/// Whether a character is a control, breaks the line, or turns the direction of the text.
pub(crate) fn is_control(it: char) -> bool {
    it.is_control() || matches!(it, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Checks a text that stands in a picture or within a sentence.
pub(super) fn check_line(text: &str, chars_max: usize) -> Result<(), Error> {
    match text.chars().count() {
        count if count > chars_max => {
            Err(Error::new(format!("it has {count} characters; {chars_max} are allowed")))
        }
        _ if text.trim().is_empty() => Err(Error::new("it is empty")),
        _ if text.contains(is_control) => {
            Err(Error::new("it must be one line, without control characters"))
        }
        _ => Ok(()),
    }
}

impl Scenario {
    /// Whether its picture keeps a line for the premise: it names one, breaks a rule on purpose, or
    /// loses or duplicates messages.
    #[must_use]
    pub fn has_premise(&self) -> bool {
        let is_on = |knob: &&Knob| self.config.get(knob.id).is_some_and(|value| *value != 0);
        let is_fault = |input: &Input| match input {
            Input::Override(part) => matches!(part, Override::Loss(..) | Override::Duplication(..)),
            _ => matches!(input, Input::Loss { .. } | Input::Duplication { .. }),
        };
        let protocol = protocol_catalogue::protocol(&self.protocol);
        !self.staging.premise.is_empty()
            || protocol
                .is_ok_and(|it| it.knobs.iter().filter(is_on).any(|knob| it.alters_rule(knob)))
            || self.network.loss_ppm.max(self.network.duplicate_ppm) > 0
            || self.network.overrides.iter().any(|it| it.loss_ppm.or(it.duplicate_ppm).is_some())
            || self.inputs.iter().any(|scheduled| is_fault(&scheduled.input))
    }

    /// The id of the view that it is shown in, and the nodes that it names as its subject.
    pub(crate) fn view_and_subject(&self) -> (&str, Vec<NodeId>) {
        let Staging { focus, subject, .. } = &self.staging;
        match former_focuses::view_of(&self.protocol, focus) {
            Some((view, former_subject)) if subject.is_empty() => (view, former_subject),
            Some((view, _)) => (view, subject.clone()),
            None if self.has_pointers() => {
                (former_focuses::read_in_story(&self.protocol, focus), subject.clone())
            }
            None => (focus, subject.clone()),
        }
    }

    /// The focus with which it asks for a view.
    pub(crate) fn focus_for(&self, view: &str) -> String {
        let in_story = former_focuses::written_in_story(&self.protocol, view);
        if self.has_pointers() { in_story } else { view }.to_owned()
    }

    /// Removes a focus that only names the graph or the protocol's former usual view.
    pub fn remove_usual_focus(&mut self) {
        let view = former_focuses::read_in_story(&self.protocol, &self.staging.focus);
        if view.is_empty() || view == former_focuses::read_in_story(&self.protocol, "") {
            self.staging.focus.clear();
        }
    }

    /// Gives up its view and its places for the graph, which suits any number of nodes.
    pub(crate) fn show_in_graph(&mut self) {
        if !self.view_and_subject().0.is_empty() {
            self.staging.focus = self.focus_for("");
        }
        self.staging.places.clear();
        self.staging.moved_from.clear();
    }

    /// Whether it and all its steps are shown in the usual view of its protocol.
    #[must_use]
    pub fn has_only_usual_view(&self) -> bool {
        let is_usual = |focus| former_focuses::read_in_story(&self.protocol, focus).is_empty();
        self.view_and_subject().0.is_empty() && self.staging.views_of_steps().all(is_usual)
    }

    /// Whether it or one of its steps is shown as a sequence diagram.
    #[must_use]
    pub fn has_sequence_view(&self) -> bool {
        let is_sequence = |view: &str| view == faultline_picture::sequence::VIEW;
        is_sequence(&self.staging.focus) || self.staging.views_of_steps().any(is_sequence)
    }

    fn has_pointers(&self) -> bool {
        self.staging.steps.iter().any(|(_, step)| step.point.is_some())
    }

    /// When its story begins, if what happens before that is set-up, which pictures leave out.
    /// Unlike `open_us`, this stays the same in a link to a later moment.
    #[must_use]
    pub fn story_begin(&self) -> Option<Time> {
        self.staging_of(0)?.begin_us
    }

    /// What the step with this index points at.
    #[must_use]
    pub fn pointer(&self, step: usize) -> Option<&Pointer> {
        self.staging_of(step)?.point.as_ref()
    }

    pub(crate) fn staging_of(&self, step: usize) -> Option<&StepStaging> {
        let key = key_of(&self.steps, step)?;
        self.staging.steps.iter().find(|(known, _)| *known == key).map(|(_, staging)| staging)
    }

    /// Gives another view to a step that has its own.
    pub(crate) fn replace_view_of_step(&mut self, step: usize, view: &str) {
        let key = key_of(&self.steps, step);
        if let Some((_, staging)) = self.staging.steps.iter_mut().find(|it| Some(it.0) == key) {
            staging.focus = Some(former_focuses::written_in_story(&self.protocol, view).to_owned());
        }
    }

    /// Replaces what the steps have beside their fields, in their order.
    pub(crate) fn stage_steps(&mut self, stagings: Vec<StepStaging>) {
        self.staging.steps.clear();
        for (place, staging) in stagings.into_iter().enumerate() {
            if staging != StepStaging::default() {
                self.staging.steps.extend(key_of(&self.steps, place).map(|key| (key, staging)));
            }
        }
    }
}

#[cfg(test)]
mod tests;
