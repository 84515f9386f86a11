//! Arranges the branches of a run on the timeline: the current one is on the first lane with its
//! whole past, and the others branch off below.

use faultline_kernel::Time;
use faultline_scenario::BranchRow;
use faultline_sim::MarkLevel;

/// One line on the timeline.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct BranchLane {
    /// The lane that it branches off from; `None` for the first.
    pub(crate) from: Option<usize>,
    /// Where it begins.
    pub(crate) start: Time,
    /// Where it ends.
    pub(crate) end: Time,
    /// The milestones on it. Only the first lane has any.
    pub(crate) marks: Vec<(MarkLevel, Time)>,
    /// The id of its branch.
    pub(crate) branch: u32,
}

/// Arranges the branches: first the current one with its past, then all others.
pub(crate) fn branch_lanes(rows: &[BranchRow]) -> Vec<BranchLane> {
    let Some(current) = rows.iter().position(|row| row.current) else { return vec![] };
    let ancestry = ancestry(rows, current);
    let marks: Vec<(MarkLevel, Time)> =
        ancestry.iter().rev().flat_map(|&(at, until)| marks(&rows[at], until)).collect();
    let (branch, end) = (rows[current].id, rows[current].end.time);
    let mut lanes = vec![BranchLane { from: None, start: Time::ZERO, end, marks, branch }];
    for (at, row) in rows.iter().enumerate() {
        let on_path = ancestry.iter().find(|(known, _)| *known == at);
        let start = match (on_path, row.forked_at) {
            // The part of an ancestor after the current branch had left it.
            (Some((_, until)), _) if *until < row.end.time => *until,
            (None, Some((_, forked_at))) => forked_at,
            (Some(_), _) | (None, None) => continue,
        };
        let from = match (on_path, row.forked_at) {
            (None, Some((parent, forked_at))) => {
                parent_lane(&lanes, rows, &ancestry, parent, forked_at)
            }
            (Some(_), _) | (None, None) => 0,
        };
        lanes.push(BranchLane {
            from: Some(from),
            start,
            end: row.end.time,
            marks: Vec::new(),
            branch: row.id,
        });
    }
    lanes
}

/// The current branch and its ancestors, each with the time until which the current branch shares
/// it.
fn ancestry(rows: &[BranchRow], current: usize) -> Vec<(usize, Time)> {
    let mut ancestry = vec![(current, Time(u64::MAX))];
    let mut at = current;
    while let Some((parent, forked_at)) = rows[at].forked_at {
        let Some(next) = rows.iter().position(|row| row.id == parent) else { break };
        // A branch can fork before the time at which its parent forked. Then it shares nothing of
        // the parent.
        let until = ancestry.last().map_or(forked_at, |(_, until)| forked_at.min(*until));
        ancestry.push((next, until));
        at = next;
        if ancestry.len() > rows.len() {
            break;
        }
    }
    ancestry
}

/// The lane on which the parent of a branch is where the branch leaves it.
fn parent_lane(
    lanes: &[BranchLane],
    rows: &[BranchRow],
    ancestry: &[(usize, Time)],
    parent: u32,
    forked_at: Time,
) -> usize {
    let shared = ancestry.iter().any(|&(at, until)| rows[at].id == parent && forked_at <= until);
    let own = lanes.iter().skip(1).position(|lane| lane.branch == parent);
    if shared { 0 } else { own.map_or(0, |place| place + 1) }
}

fn marks(row: &BranchRow, until: Time) -> Vec<(MarkLevel, Time)> {
    let times = row.marks.iter().map(|mark| (mark.kind, mark.moment.time));
    times.filter(|(_, time)| *time <= until).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_picture::Moment;
    use faultline_scenario::TimelineMark;

    fn branch(id: u32, forked_at: Option<(u32, u64)>, end: u64, marks: &[u64]) -> BranchRow {
        let moment = |time| Moment { events: 0, time: Time(time) };
        let mark =
            |&time: &u64| TimelineMark { kind: MarkLevel::Intervention, moment: moment(time) };
        BranchRow {
            id,
            forked_at: forked_at.map(|(parent, time)| (parent, Time(time))),
            end: moment(end),
            marks: marks.iter().map(mark).collect(),
            current: false,
        }
    }

    #[test]
    fn the_current_branch_is_on_the_first_lane_with_its_whole_past() {
        let mut rows = vec![branch(0, None, 100, &[10, 60]), branch(1, Some((0, 50)), 90, &[50])];
        rows[1].current = true;
        let lanes = branch_lanes(&rows);
        let times =
            |lane: &BranchLane| lane.marks.iter().map(|(_, time)| time.0).collect::<Vec<_>>();
        assert_eq!((lanes[0].branch, lanes[0].end.0, times(&lanes[0])), (1, 90, vec![10, 50]));
        assert_eq!((lanes[1].branch, lanes[1].start.0, times(&lanes[1])), (0, 50, vec![]));
        assert_eq!(lanes[1].from, Some(0));
    }

    #[test]
    fn a_branch_of_a_branch_starts_at_the_lane_of_its_parent() {
        let mut rows = vec![
            branch(0, None, 100, &[]),
            branch(1, Some((0, 50)), 90, &[]),
            branch(2, Some((1, 70)), 95, &[]),
        ];
        rows[0].current = true;
        let lanes = branch_lanes(&rows);
        let from: Vec<_> = lanes.iter().map(|lane| lane.from).collect();
        assert_eq!(from, [None, Some(0), Some(1)]);
    }
}
