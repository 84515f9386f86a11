//! The views of a session: the scene, the timeline, sentences, lists and inspectors.

use crate::base::panels_and_rows::{
    BranchRow, EventRow, MarkLevel, MessagePanel, NodePanel, PropertyRow, TimelineMark, Violation,
    drawn_as,
};
use crate::base::scene::{MessageId, Scene};
use crate::catalogue::words;
use crate::picture::{self, Figures, Picture, Point};
use crate::run::branch_run::BranchRun;
use crate::run::contradicting_entries::ContradictingEntries;
use crate::run::event_text::EventFormatter;
use crate::run::node_table::NodeTable;
use crate::run::{inspector, scene_builder, view_subject};
use crate::scenario::node_names::NodeNames;
use crate::session::Session;
use faultline_kernel::illustration::ViewSubject;
use faultline_kernel::{NodeId, Span, Time};
use faultline_picture::sequence::Sequence;
use faultline_sim::EventKind;
use std::ops::Range;

/// How many marks a timeline has at most. Of more, the least important ones are left out.
const MARKS_MAX: usize = 300;

/// How many causes the answer to *Why?* has at most.
const CAUSE_CHAIN_MAX: usize = 40;

/// How long before a step of a story the event can be of which it speaks.
const STORY_LOOKBACK: Span = Span(8_000);

/// How many events are searched for the sentence that is shown while time runs.
const SENTENCE_LOOKBACK: u32 = 400;

impl Session {
    /// The scene at this moment.
    #[must_use]
    pub fn scene(&self) -> Scene {
        let witnesses: Vec<NodeId> =
            self.broken().into_iter().flat_map(|(_, broken)| broken.witnesses).collect();
        scene_builder::scene(self.protocol.about, &self.branch_run().play, self.cursor, &witnesses)
    }

    /// The network at this moment. Unlike the scene, it need not be built.
    #[must_use]
    pub fn simulated_network(&self) -> &faultline_sim::Network {
        self.branch_run().play.network()
    }

    /// [`Scene::hidden_messages`], without the rest of the scene.
    #[must_use]
    pub fn hidden_messages(&self) -> u32 {
        scene_builder::hidden_messages(&self.branch_run().play)
    }

    /// The picture of this moment on a stage of this size.
    #[must_use]
    pub fn picture(&self, size: Point) -> Picture {
        self.picture_with(Figures::ALL, size)
    }

    /// The picture of this moment, with its figure if that is one of `figures`.
    #[must_use]
    pub fn picture_with(&self, figures: Figures, size: Point) -> Picture {
        let violations: Vec<u32> = self.broken().iter().map(|it| it.1.event).collect();
        let play = &self.branch_run().play;
        picture::lay_out(play, &self.scene(), &violations, size, self.direction(), figures)
    }

    /// The picture as a panel of a strip, which also has the messages after a time.
    pub(crate) fn panel_since(&self, time: Time, size: Point) -> Picture {
        let violations: Vec<u32> = self.broken().iter().map(|it| it.1.event).collect();
        let play = &self.branch_run().play;
        let direction = self.direction().with_recap(time);
        picture::lay_out(play, &self.scene(), &violations, size, direction, Figures::ALL)
    }

    /// The sequence diagram from a time up to this moment. `letters` has the times of its steps.
    pub(crate) fn sequence_of_story(&self, from: Time, letters: &[(Time, String)]) -> Sequence {
        let play = &self.branch_run().play;
        picture::sequence::of_story(play, &self.scene(), self.direction(), from, letters)
    }

    /// What the view is about at this moment.
    #[must_use]
    pub fn subject(&self) -> ViewSubject {
        let (_, hints) = self.direction().view_and_hints();
        view_subject::of(&self.branch_run().play, self.cursor.events, &hints)
    }

    /// Tells the views which node the reader has selected. The run stays as it is, and no link
    /// keeps the selection. A node that does not exist counts as none.
    pub fn select(&mut self, node: Option<NodeId>) {
        let node = node.filter(|node| node.index() < self.nodes());
        self.revision += u64::from(node != self.selected);
        self.selected = node;
    }

    /// The id and the name of each picture that the protocol has, the usual one first. Empty if it
    /// has only that.
    #[must_use]
    pub fn focuses(&self) -> Vec<(&'static str, String)> {
        let prefix = [self.protocol.about.id, "-picture-focus"].concat();
        let focus = |id: &'static str| {
            let focus = id.strip_prefix(&prefix)?;
            Some((focus.strip_prefix('-').or(focus.is_empty().then_some(""))?, words::plain(id)))
        };
        words::ids_starting_with(&prefix).filter_map(focus).collect()
    }

    /// Puts the centre of a node at this place, in thousandths of the stage's width and height, or
    /// with `None` back where the layout has it. The run stays as it is; links and files keep the
    /// place. A node that does not exist is ignored.
    pub fn place_node(&mut self, node: NodeId, place: Option<[u16; 2]>) {
        let members = self.nodes();
        if node.index() < members {
            self.scenario.staging.set_place(node, place, members);
            self.revision += 1;
        }
    }

    /// Where a node was put, if it does not stand where the layout has it.
    #[must_use]
    pub fn node_place(&self, node: NodeId) -> Option<[u16; 2]> {
        self.scenario.staging.place(node)
    }

    /// Where a node is put back to: its place in a story that has one for every node, or else with
    /// `None` where the layout has it.
    #[must_use]
    pub fn home_place(&self, node: NodeId) -> Option<[u16; 2]> {
        let pattern = self.opened_staging.pattern(self.nodes())?;
        pattern.get(node.index()).copied().filter(|_| !self.scenario.steps.is_empty())
    }

    /// What the nodes are called in pictures and sentences, in the order of their ids.
    #[must_use]
    pub fn node_names(&self) -> Vec<String> {
        self.names().all().to_vec()
    }

    /// The id of a node, or its name in a run that has no use for the ids of the lab: a user's
    /// program counts its nodes from `n0`.
    #[must_use]
    pub fn short_name(&self, node: NodeId) -> String {
        self.branch_run().play.short_name(node)
    }

    pub(crate) fn names(&self) -> &NodeNames {
        self.branch_run().play.names()
    }

    /// The figure of this moment as a table, whose first row has the headings: its text for screen
    /// readers. Empty if the picture has no figure.
    #[must_use]
    pub fn figure_table(&self, figures: Figures) -> Vec<Vec<String>> {
        picture::figure_table(&self.branch_run().play, &self.scene(), self.direction(), figures)
    }

    /// The logs of all nodes, or their fields, in at most so many columns.
    #[must_use]
    pub fn node_table(&self, columns_max: usize) -> NodeTable {
        NodeTable::of(self.protocol.about, &self.branch_run().play, columns_max)
    }

    /// The branches, the trunk first.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchRow> {
        let row = |(place, branch_run): (usize, &BranchRun)| {
            let own = branch_run
                .marks()
                .iter()
                .filter(|(event, _)| *event >= branch_run.forked_at.events);
            let own = own.map(|(_, mark)| TimelineMark {
                kind: drawn_as(self.protocol.about, mark.kind),
                ..*mark
            });
            BranchRow {
                id: branch_run.id,
                forked_at: (branch_run.id != 0)
                    .then_some((branch_run.parent, branch_run.forked_at.time)),
                end: branch_run.end(),
                marks: thin_out(own.collect()),
                current: place == self.current,
            }
        };
        self.branch_runs.iter().enumerate().map(row).collect()
    }

    /// What was done where a branch left its parent; `None` for the trunk.
    #[must_use]
    pub fn branch_name(&self, branch: u32) -> Option<String> {
        let branch_run = self.branch_runs.iter().find(|it| it.id == branch && branch != 0)?;
        let is_own = |(event, mark): &&(u32, TimelineMark)| {
            mark.kind == MarkLevel::Intervention && *event >= branch_run.forked_at.events
        };
        let (event, _) = branch_run.marks().iter().find(is_own)?;
        let formatter = EventFormatter { about: self.protocol.about, play: &branch_run.play };
        formatter.row(*event).map(|row| row.text)
    }

    /// What just happened: while time runs the last marked event, else the last step. Where a story
    /// waits, it is the most important event of which its text can speak.
    #[must_use]
    pub fn sentence(&self) -> Option<EventRow> {
        let log = self.branch_run().play.run.log();
        let last = self.cursor.events.checked_sub(1)?;
        let event_formatter = self.event_formatter();
        let step = log.step_begin(last);
        let note = (step..=last).filter(|event| {
            log.get(*event).is_some_and(|record| {
                matches!(record.kind(), EventKind::Note | EventKind::Broken | EventKind::Lost)
            })
        });
        let mark = |event: &u32| log.get(*event).map(faultline_sim::Record::mark);
        let of_step = note.max_by_key(mark).unwrap_or(step);
        let first = last.saturating_sub(SENTENCE_LOOKBACK);
        let is_marked = |event: &u32| log.get(*event).is_some_and(|record| record.mark().is_some());
        if !self.playing {
            let is_recent = |event: &u32| {
                let time = log.get(*event).map_or(Time::ZERO, |record| record.time);
                self.cursor.time.since(time) <= STORY_LOOKBACK
            };
            let told = (first..=last).filter(|event| self.is_at_step() && is_recent(event));
            let told = told.filter(is_marked).max_by_key(mark);
            return event_formatter.row(told.unwrap_or(self.refusal_or(of_step)));
        }
        let marked = (first..=last).rev().find(is_marked);
        event_formatter.row(self.refusal_or(marked.unwrap_or(of_step)))
    }

    /// How many events have happened.
    #[must_use]
    pub fn event_count(&self) -> u32 {
        self.cursor.events
    }

    /// A range of events.
    #[must_use]
    pub fn events(&self, range: Range<u32>) -> Vec<EventRow> {
        let event_formatter = self.event_formatter();
        range.take(10_000).map_while(|event| event_formatter.row(event)).collect()
    }

    /// The same with empty texts, which takes a small part of the time: for choosing among many.
    #[must_use]
    pub fn events_without_text(&self, range: Range<u32>) -> Vec<EventRow> {
        let event_formatter = self.event_formatter();
        range.take(10_000).map_while(|event| event_formatter.row_without_text(event)).collect()
    }

    /// The event, its cause, the cause of that, and so on.
    #[must_use]
    pub fn why(&self, event: u32) -> Vec<EventRow> {
        let mut rows = self.event_formatter().why(event, CAUSE_CHAIN_MAX);
        let is_violation = |row: &&mut EventRow| row.mark == Some(MarkLevel::Broken);
        if let Some(violation) = rows.first_mut().filter(is_violation) {
            if let Some(found) = ContradictingEntries::at(&self.branch_run().play, event) {
                let [node, other] = found.nodes.map(|node| self.names().node(node));
                let [here, there] = found
                    .entries
                    .map(|entry| self.names().in_text(self.about().id, entry.as_str()).into());
                let arguments = [
                    ("index", found.index.into()),
                    ("node", node),
                    ("here", here),
                    ("other", other),
                    ("there", there),
                ];
                violation.text.push(' ');
                violation.text.push_str(&words::say("why-entries", &arguments));
            }
            for rule in self.broken_rules() {
                violation.text.push(' ');
                violation.text.push_str(&words::say("why-broken-rule", &[("rule", rule.into())]));
            }
        }
        rows
    }

    /// The rules that are broken on purpose in this run.
    pub fn broken_rules(&self) -> impl Iterator<Item = String> {
        let is_on = |id: &str| self.scenario.config.get(id).is_some_and(|value| *value > 0);
        let switches = self.protocol.knobs.iter().filter(|knob| self.protocol.alters_rule(knob));
        let switches = switches.filter(move |knob| is_on(knob.id));
        switches.map(|knob| words::word(&[self.protocol.about.id, "knob", knob.id]))
    }

    /// The inspector of a node.
    #[must_use]
    pub fn node_panel(&self, node: NodeId) -> Option<NodePanel> {
        let known = node.index() < self.nodes();
        known.then(|| {
            inspector::node(self.protocol.about, &self.branch_run().play, self.cursor, node)
        })
    }

    /// The inspector of a message in flight.
    #[must_use]
    pub fn message_panel(&self, name: &MessageId) -> Option<MessagePanel> {
        inspector::message(self.protocol.about, &self.branch_run().play, name)
    }

    /// The `last_event` of a node's inspector, without the code that makes the rest of it.
    #[must_use]
    pub fn last_event_at(&self, node: NodeId) -> Option<u32> {
        inspector::last_event(&self.branch_run().play, self.cursor, node)
    }

    /// The event that sent a message, while the message is in flight.
    #[must_use]
    pub fn sending_of(&self, name: &MessageId) -> Option<u32> {
        let mut flights = self.branch_run().play.run.view().flights();
        flights.find(|flight| flight.name == *name).map(|flight| flight.sent_by)
    }

    /// The properties, and whether they hold at this moment.
    #[must_use]
    pub fn properties(&self) -> Vec<PropertyRow> {
        let protocol = self.protocol.about.id;
        let broken = self.broken();
        let row = |(subkind, kind): (u8, &faultline_kernel::PropertyKind)| PropertyRow {
            name: words::word(&[protocol, "property", kind.id]),
            statement: words::word(&[protocol, "property", kind.id, "says"]),
            source: kind.source,
            broken: broken.iter().find(|(of, _)| *of == subkind).map(|(_, broken)| broken.clone()),
        };
        (0..).zip(self.protocol.about.properties).map(row).collect()
    }

    /// Whether the property that broke in this event was promised there. It was not if a client
    /// had asked for less, such as a read of one copy.
    #[must_use]
    pub fn was_promised(&self, event: u32) -> bool {
        let play = &self.branch_run().play;
        play.run.log().get(event).is_none_or(|record| play.unpromised(record).is_none())
    }

    /// The kinds of the properties that do not hold at this moment.
    pub(crate) fn properties_broken(&self) -> impl Iterator<Item = u8> {
        self.broken().into_iter().map(|(kind, _)| kind)
    }

    /// The properties that do not hold at this moment.
    pub(super) fn broken(&self) -> Vec<(u8, Violation)> {
        let branch_run = self.branch_run();
        let log = branch_run.play.run.log();
        let happened = branch_run.broken().iter().filter(|(event, _)| *event < self.cursor.events);
        let broken = |(event, mark): &(u32, TimelineMark)| {
            let record = log.get(*event)?;
            let broken = Violation {
                event: *event,
                moment: mark.moment,
                witnesses: self.event_formatter().witnesses(record),
                text: self.event_formatter().row(*event)?.text,
            };
            Some((record.subkind(), broken))
        };
        happened.filter_map(broken).collect()
    }
}

/// Removes marks if there are too many, the least important ones first.
fn thin_out(mut marks: Vec<TimelineMark>) -> Vec<TimelineMark> {
    let kinds = [
        MarkLevel::Decision,
        MarkLevel::Disturbance,
        MarkLevel::Intervention,
        MarkLevel::Leadership,
        MarkLevel::Broken,
    ];
    for kind in kinds {
        let of_kind = marks.iter().filter(|mark| mark.kind == kind).count();
        let left = MARKS_MAX.saturating_sub(marks.len() - of_kind);
        if of_kind <= left {
            continue;
        }
        // Those that stay are spread evenly over the timeline.
        let mut count = 0;
        marks.retain(|mark| {
            let before = count * left / of_kind;
            count += usize::from(mark.kind == kind);
            mark.kind != kind || count * left / of_kind > before
        });
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::scene::Moment;
    use faultline_kernel::Time;

    #[test]
    fn a_timeline_has_a_limited_number_of_marks() {
        let kinds = [
            MarkLevel::Leadership,
            MarkLevel::Decision,
            MarkLevel::Intervention,
            MarkLevel::Disturbance,
        ];
        let mark = |place: u32| TimelineMark {
            kind: kinds[place as usize % 4],
            moment: Moment { events: place, time: Time(0) },
        };
        for count in [10, MARKS_MAX, MARKS_MAX + 1, 1_000, 5_000] {
            let marks: Vec<_> = (0..).map(mark).take(count).collect();
            let thinned = thin_out(marks.clone());
            assert_eq!(thinned.len(), count.min(MARKS_MAX));
            assert!(thinned.is_sorted_by_key(|mark| mark.moment.events));
            let leads = |marks: &[TimelineMark]| {
                marks.iter().filter(|mark| mark.kind == MarkLevel::Leadership).count()
            };
            assert_eq!(leads(&thinned), leads(&marks).min(MARKS_MAX));
        }
    }
}
