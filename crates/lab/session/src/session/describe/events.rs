//! The branches, the events and the properties of a run, as rows.

use crate::run::branch_run::BranchRun;
use crate::run::contradicting_entries::ContradictingEntries;
use crate::run::event_text::EventFormatter;
use crate::session::timeline::Timeline;
use faultline_scenario::base::panels_and_rows::drawn_as;
use faultline_scenario::{BranchRow, EventRow, PropertyRow, TimelineMark, words};
use faultline_sim::MarkLevel;
use std::ops::Range;

/// How many marks a timeline has at most. Of more, the least important ones are left out.
const MARKS_MAX: usize = 300;

/// How many causes the answer to *Why?* has at most.
const CAUSE_CHAIN_MAX: usize = 40;

/// The branches, the trunk first.
#[must_use]
pub fn branches(timeline: &Timeline) -> Vec<BranchRow> {
    let row = |branch_run: &BranchRun| {
        let own =
            branch_run.marks().iter().filter(|(event, _)| *event >= branch_run.forked_at.events);
        let own = own
            .map(|(_, mark)| TimelineMark { kind: drawn_as(timeline.about(), mark.kind), ..*mark });
        BranchRow {
            id: branch_run.id,
            forked_at: (branch_run.id != 0)
                .then_some((branch_run.parent, branch_run.forked_at.time)),
            end: branch_run.end(),
            marks: thin_out(own.collect()),
            current: branch_run.id == timeline.branch_run().id,
        }
    };
    timeline.branch_runs().iter().map(row).collect()
}

/// What was done where a branch left its parent; `None` for the trunk.
#[must_use]
pub fn branch_name(timeline: &Timeline, branch: u32) -> Option<String> {
    let branch_run = timeline.branch_runs().iter().find(|it| it.id == branch && branch != 0)?;
    let is_own = |(event, mark): &&(u32, TimelineMark)| {
        mark.kind == MarkLevel::Intervention && *event >= branch_run.forked_at.events
    };
    let (event, _) = branch_run.marks().iter().find(is_own)?;
    let formatter = EventFormatter { about: timeline.about(), play: &branch_run.play };
    formatter.row(*event).map(|row| row.text)
}

/// A range of events.
#[must_use]
pub fn events(timeline: &Timeline, range: Range<u32>) -> Vec<EventRow> {
    let event_formatter = timeline.event_formatter();
    range.take(10_000).map_while(|event| event_formatter.row(event)).collect()
}

/// The same with empty texts, which takes a small part of the time: for choosing among many.
#[must_use]
pub fn events_without_text(timeline: &Timeline, range: Range<u32>) -> Vec<EventRow> {
    let event_formatter = timeline.event_formatter();
    range.take(10_000).map_while(|event| event_formatter.row_without_text(event)).collect()
}

/// The event, its cause, the cause of that, and so on.
#[must_use]
pub fn why(timeline: &Timeline, event: u32) -> Vec<EventRow> {
    let mut rows = timeline.event_formatter().why(event, CAUSE_CHAIN_MAX);
    let is_violation = |row: &&mut EventRow| row.mark == Some(MarkLevel::Broken);
    if let Some(violation) = rows.first_mut().filter(is_violation) {
        if let Some(found) = ContradictingEntries::at(&timeline.branch_run().play, event) {
            let [node, other] = found.nodes.map(|node| timeline.names().node(node));
            let [here, there] = found
                .entries
                .map(|entry| timeline.names().in_text(timeline.about().id, entry.as_str()).into());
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
        for rule in broken_rules(timeline) {
            violation.text.push(' ');
            violation.text.push_str(&words::say("why-broken-rule", &[("rule", rule.into())]));
        }
    }
    rows
}

/// The rules that are broken on purpose in this run.
pub fn broken_rules(timeline: &Timeline) -> impl Iterator<Item = String> {
    let is_on =
        |id: &str| timeline.opened_scenario().config.get(id).is_some_and(|value| *value > 0);
    let switches = timeline
        .protocol_entry()
        .knobs
        .iter()
        .filter(|knob| timeline.protocol_entry().alters_rule(knob));
    let switches = switches.filter(move |knob| is_on(knob.id));
    switches.map(|knob| words::word(&[timeline.about().id, "knob", knob.id]))
}

/// The properties, and whether they hold at this moment.
#[must_use]
pub fn properties(timeline: &Timeline) -> Vec<PropertyRow> {
    let protocol = timeline.about().id;
    let broken = timeline.broken();
    let row = |(subkind, kind): (u8, &faultline_kernel::PropertyKind)| PropertyRow {
        name: words::word(&[protocol, "property", kind.id]),
        statement: words::word(&[protocol, "property", kind.id, "says"]),
        source: kind.source,
        broken: broken.iter().find(|(of, _)| *of == subkind).map(|(_, broken)| broken.clone()),
    };
    (0..).zip(timeline.about().properties).map(row).collect()
}

/// Whether the property that broke in this event was promised there. It was not if a client
/// had asked for less, such as a read of one copy.
#[must_use]
pub fn was_promised(timeline: &Timeline, event: u32) -> bool {
    let play = &timeline.branch_run().play;
    play.run.log().get(event).is_none_or(|record| play.unpromised(record).is_none())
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
    use faultline_kernel::Time;
    use faultline_picture::Moment;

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
