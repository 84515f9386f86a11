//! The bars on the lanes of nodes: those of the protocol's own lanes, or else the role and the
//! fields of each node, as they were after each of its handlers.

use super::Reading;
use super::pseudocode::has;
use super::texts::shortened;
use crate::run::event_text;
use faultline_kernel::{Field, NodeId, NodeView, RoleShape, Time, Value};
use faultline_picture::sequence::{self, At, Bar, FaultKind, Sequence};
use faultline_picture::{Colour, Hidden, Subject};
use faultline_scenario::words;
use faultline_sim::EventKind;

/// What stands for the role among the ids of fields.
const ROLE: &str = "role";
/// A longer text loses its middle.
const LETTERS_MAX: usize = 40;
/// The colours of states, in the order in which these first appear.
const COLOURS: [Colour; 4] = [Colour::Hue(1), Colour::Hue(2), Colour::Named(0), Colour::Hue(3)];

/// The words of a state, and whether it is more than a count.
type State = (String, bool);

impl Reading<'_> {
    pub(super) fn add_states(&self, sequence: &mut Sequence) {
        let has_leaders = self.past.about.roles.iter().any(|it| it.shape == RoleShape::Crowned);
        match &self.lanes {
            Some(lanes) if self.keys.state.is_none() && self.keys.takes("bars") => {
                if !(has_leaders && self.direction.hidden().has("roles")) {
                    self.add_lane_bars(sequence, lanes);
                }
            }
            // Its nodes never change their roles.
            _ if self.past.play.is_recording() => {}
            _ if self.keys.state.as_ref().is_some_and(Vec::is_empty) => {}
            _ => self.add_field_bars(sequence),
        }
    }

    fn add_field_bars(&self, sequence: &mut Sequence) {
        let (past, start) = (&self.past, self.traffic.events.start);
        // Each change, with its node, and the number of events after which the state is read.
        let mut changes: Vec<(At, NodeId, Option<u32>)> = Vec::new();
        let boots = past.log.count_until(Time::ZERO).min(past.end);
        let nodes = sequence.lanes.iter().filter_map(|lane| lane.node);
        changes.extend(
            nodes.map(|node| ((Time::ZERO, 0), node, Some(past.step_begin(start.max(boots))))),
        );
        for &handler in self.traffic.handlers.range(boots..).chain(&self.last_changes_in_gaps()) {
            let end = Some(past.log.step_end(handler));
            changes
                .extend(past.record(handler).node_id().map(|node| (past.at(handler), node, end)));
        }
        for fault in &sequence.faults {
            let FaultKind::Outage(lane) = fault.kind else { continue };
            let Some(node) = sequence.lanes[lane].node else { continue };
            changes.push((fault.start, node, None));
            changes.extend(fault.end.map(|at| (at, node, Some(past.log.step_end(at.1)))));
        }
        let is_down = |node, at: At| {
            let lane = sequence.lane_of(node);
            sequence.faults.iter().any(|it| {
                matches!(it.kind, FaultKind::Outage(own) if Some(own) == lane)
                    && at.1 < start
                    && it.start.1 < start
            })
        };
        changes.retain(|(at, node, _)| !is_down(*node, *at));
        changes.sort_by_key(|(at, ..)| *at);
        let mut known: Vec<(String, Colour)> = Vec::new();
        for (at, node, events) in changes {
            let view = events.and_then(|events| past.play.past_view(events, node));
            let Some(lane) = sequence.lane_of(node).filter(|_| view.is_some() == events.is_some())
            else {
                continue;
            };
            let hidden = self.direction.hidden_at(at.0.max(self.traffic.from));
            let (text, is_worded) =
                view.as_ref().map(|it| self.state(it, hidden)).unwrap_or_default();
            let open = sequence.bars.iter_mut().rfind(|it| it.lane == lane && it.end.is_none());
            if open.as_ref().map_or("", |bar| &bar.text) == text {
                continue;
            }
            open.into_iter().for_each(|bar| bar.end = Some(at));
            if at.1 >= boots && !past.is(at.1, EventKind::Input) {
                past.add_handler(sequence, at.1);
            }
            if text.is_empty() {
                continue;
            }
            let count = known.iter().filter(|(_, colour)| *colour != Colour::Quiet).count();
            let new =
                if is_worded && at.1 > 0 { COLOURS[count % COLOURS.len()] } else { Colour::Quiet };
            let colour = known.iter().find(|(own, _)| *own == text).map(|(_, colour)| *colour);
            known.extend(colour.is_none().then(|| (text.clone(), new)));
            // A role that belongs to a term or a ballot has the colour of that, as its messages do.
            let badge = view.and_then(|view| view.badge).filter(|_| is_worded && at.1 > 0);
            let own = badge.and_then(|badge| sequence::round_colour(self.run, badge.number));
            let (subject, colour) = (Subject::InFigure(node), own.or(colour).unwrap_or(new));
            sequence.bars.push(Bar {
                lane,
                subject,
                start: at,
                end: None,
                text,
                colour,
                outcome: None,
            });
        }
    }

    fn state(&self, view: &NodeView, hidden: Hidden<'_>) -> State {
        let (about, usual) = (self.past.about, [ROLE.to_owned()]);
        let (mut parts, mut is_worded) = (Vec::new(), false);
        for id in self.keys.state.as_deref().unwrap_or(&usual) {
            if id == ROLE {
                let role = about.roles.get(usize::from(view.role));
                let is_shown = about.roles.len() > 1 && !hidden.has("roles");
                let role = role.filter(|role| is_shown && !has(&self.keys.usual, role.id));
                is_worded |= role.is_some();
                parts.extend(role.map(|role| words::word(&[about.id, ROLE, role.id])));
            }
            for field in view.fields.iter().filter(|it| it.id == id && !hidden.has_field(id)) {
                // The badge of a node is its term or its ballot.
                let is_term = view.badge.is_some_and(|it| field.value == Value::Number(it.number));
                if is_term && hidden.has("terms") {
                    continue;
                }
                let words = self.field_words(field);
                is_worded |= words.is_some() && !matches!(field.value, Value::Number(_));
                parts.extend(words);
            }
        }
        (shortened(parts.join(", "), LETTERS_MAX), is_worded)
    }

    /// A value such as `x=1` needs no name, and one about another node has the name of that.
    fn field_words(&self, field: &Field) -> Option<String> {
        let (about, source) = (self.past.about, self.run.source);
        let is_usual = |id: &str| has(&self.keys.usual, id);
        match field.value {
            Value::Nothing => return None,
            Value::Number(number) if is_usual(&number.to_string()) => return None,
            Value::Word(id) if is_usual(id) => return None,
            Value::Label(text) if is_usual(text.as_str()) || text.as_str().is_empty() => {
                return None;
            }
            _ => {}
        }
        let value = source.show(field.value);
        let name = match field.of {
            _ if value.contains('=') => return Some(value),
            Some(node) => source.show(node.into()),
            None => event_text::label(about, self.past.play.names(), field.id, None),
        };
        source.say(&["picture-named-value"], &[("name", name.into()), ("value", value.into())])
    }
}
