//! How a whole scenario is presented: its view, what its nodes are called and where they stand,
//! and the title by which stored results know it. Nothing of it changes the run.

mod former_place;

pub(crate) use former_place::FormerPlace;

use crate::catalogue::protocol_catalogue;
use crate::scenario::Scenario;
use crate::scenario::migrations::former_focuses;
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::{Error, Input};
use faultline_kernel::{Knob, NodeId};
use faultline_picture::PLACE_MAX;
use faultline_sim::Override;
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

/// How a scenario is presented. Its files have this in the tables `names`, `places` and
/// `moved_from`, and as `focus`, `subject`, `premise`, `known_as` and `script`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Staging {
    /// The three tables are keyed by the ids of nodes as they were written.
    pub names: BTreeMap<String, String>,
    pub(super) places: BTreeMap<String, [u16; 2]>,
    /// For a node that was moved when all had a place, the one that it had before.
    pub moved_from: BTreeMap<String, FormerPlace>,
    /// The view of the picture, as it is stored.
    pub focus: String,
    /// The nodes that the view is about, the most important first.
    pub subject: Vec<NodeId>,
    pub(crate) premise: Vec<String>,
    /// The title by which courses know the story; empty if that is its own.
    pub known_as: String,
    /// The script that the scenario was made from, if any. It also checks the goals of tasks.
    pub script: String,
    /// Some of `HIDDEN_PARTS`, which are left out where no step decides. Files do not have it.
    pub hide: Vec<String>,
    /// Whether a tour tells the story, whose steps show no past messages but those that they name.
    /// Files do not have it.
    pub is_in_tour: bool,
    /// Whether its steps come from a journal. Files do not have it.
    pub is_retold: bool,
}

impl Staging {
    /// Which of its protocol's pictures it is shown in; empty for the usual one.
    #[must_use]
    pub fn focus(&self) -> &str {
        &self.focus
    }

    /// The knobs and other settings that its picture states.
    #[must_use]
    pub fn premise(&self) -> &[String] {
        &self.premise
    }

    /// The name that the scenario gives a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> Option<&str> {
        self.names.get(&node.to_string()).map(String::as_str)
    }

    /// Where the centre of a node was put, in thousandths of the stage's width and height.
    #[must_use]
    pub fn place(&self, node: NodeId) -> Option<[u16; 2]> {
        // Each picture asks for every node, and writing a thousand ids takes time.
        if self.places.is_empty() {
            return None;
        }
        self.places.get(&node.to_string()).copied()
    }

    /// The places of so many nodes before any was moved, if each had one. The layout fits these
    /// into the stage as a whole.
    pub fn pattern(&self, members: usize) -> Option<Vec<[u16; 2]>> {
        let mut pattern = Vec::new();
        for node in (0..).map(NodeId).take(members) {
            pattern.push(self.first_place(node)?);
        }
        Some(pattern)
    }

    fn first_place(&self, node: NodeId) -> Option<[u16; 2]> {
        match self.moved_from.get(&node.to_string()) {
            Some(place) => place.0,
            None => self.place(node),
        }
    }

    /// Moves one of so many nodes. That neither makes a pattern nor changes one, because the other
    /// nodes would move with it.
    pub fn set_place(&mut self, node: NodeId, place: Option<[u16; 2]>, members: usize) {
        let on_stage = |place: [u16; 2]| place.map(|part| part.min(PLACE_MAX));
        let first = self.first_place(node);
        match place {
            Some(place) => self.places.insert(node.to_string(), on_stage(place)),
            None => self.places.remove(&node.to_string()),
        };
        match self.places.len() == members && place != first {
            true => self.moved_from.insert(node.to_string(), FormerPlace(first)),
            false => self.moved_from.remove(&node.to_string()),
        };
    }

    /// The same names and places for a run that has no story.
    pub fn without_script(&self) -> Self {
        Self { script: String::new(), ..self.clone() }
    }

    /// Puts the nodes where another staging has them.
    pub(crate) fn take_places(&mut self, other: &Self) {
        (self.places, self.moved_from) = (other.places.clone(), other.moved_from.clone());
    }

    /// Removes the names and places of nodes that do not exist any more.
    pub(super) fn drop_missing_nodes(&mut self, members: usize) {
        self.subject.retain(|node| node.index() < members);
        let exists = |id: &str| NodeId::parse(id).is_some_and(|node| node.index() < members);
        self.names.retain(|id, _| exists(id));
        self.places.retain(|id, _| exists(id));
        self.moved_from.retain(|id, _| exists(id));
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

    /// Checks it for a run with this many nodes.
    pub fn check(&self, members: usize) -> Result<(), Error> {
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
        let places = self.places.iter().map(|(id, place)| ("places", id, Some(*place)));
        let former = self.moved_from.iter().map(|(id, place)| ("moved_from", id, place.0));
        for (key, id, place) in places.chain(former) {
            let checked = check_id(id, members).and_then(|()| place.map_or(Ok(()), check_place));
            checked.map_err(|error| error.within(&**id).within(key))?;
        }
        Ok(())
    }
}

/// `owners` has the ids of the nodes before this one, by their names.
fn check_name<'a>(
    id: &'a str,
    name: &'a str,
    owners: &mut BTreeMap<&'a str, &'a str>,
) -> Result<(), Error> {
    check_line(name, NAME_CHARS_MAX)?;
    let bare = name.trim();
    if bare != id && NodeId::parse(bare).is_some() {
        return Err(Error::new("this is the id of another node"));
    }
    let number = bare.strip_prefix('c').filter(|digits| !digits.is_empty());
    if number.is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_digit())) {
        return Err(Error::new("this is the id of a client"));
    }
    match owners.insert(bare, id) {
        Some(first) => Err(Error::new(format!("{first} has this name"))),
        None => Ok(()),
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

fn check_place(place: [u16; 2]) -> Result<(), Error> {
    match place.iter().all(|part| *part <= PLACE_MAX) {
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
    /// Gives the run a reader's title, or with an empty one takes that away. Courses and short
    /// links still know it by its own.
    pub fn set_title(&mut self, title: &str) {
        let (title, known_as) = (title.trim(), &mut self.staging.known_as);
        if title.is_empty() && self.steps.is_empty() && !known_as.is_empty() {
            self.title = std::mem::take(known_as);
        } else if !title.is_empty() && title != self.title {
            let own = std::mem::replace(&mut self.title, title.to_owned());
            if known_as.is_empty() {
                *known_as = own;
            }
        }
    }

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
    pub fn view_and_subject(&self) -> (&str, Vec<NodeId>) {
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
    pub fn focus_for(&self, view: &str) -> String {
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
        self.view_and_subject().0.is_empty() && self.views_of_steps().all(is_usual)
    }

    /// Whether it or one of its steps is shown as a sequence diagram.
    #[must_use]
    pub fn has_sequence_view(&self) -> bool {
        let is_sequence = |view: &str| view == faultline_picture::sequence::VIEW;
        is_sequence(&self.staging.focus) || self.views_of_steps().any(is_sequence)
    }

    /// Whether it or one of its steps names a view.
    #[must_use]
    pub fn has_focus(&self) -> bool {
        !self.staging.focus.is_empty() || self.views_of_steps().any(|view| !view.is_empty())
    }

    /// The view in which each step is shown.
    pub fn views_of_steps(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| step.focus.as_deref())
    }

    fn has_pointers(&self) -> bool {
        self.steps.iter().any(|step| step.point.is_some())
    }

    /// Gives another view to a step that has its own.
    pub fn replace_view_of_step(&mut self, step: usize, view: &str) {
        if let Some(step) = self.steps.get_mut(step) {
            step.focus = Some(former_focuses::written_in_story(&self.protocol, view).to_owned());
        }
    }
}
