//! The sides of a partition, each with its counts.

use super::SwarmSession;
use super::past_node_roles::role_of;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::words::say;
use faultline_sim::Party;
use faultline_sim::swarm::DOWN;
use std::ops::Range;

/// The nodes on one side of a partition, or all nodes if there is none.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SwarmSide {
    /// How many nodes it has.
    pub count: u32,
    /// How many of them are up and have left the first role, in which nothing has reached a node.
    pub reached: u32,
    /// Both numbers in the protocol's words, such as "31 of 50 know".
    pub label: String,
    /// How many of its nodes have each role, as in [`SwarmSession::summary`].
    pub summary: String,
    nodes: Vec<Range<usize>>,
}

/// Enlarged cells cover at most one in so many cells, and are at most one in so many columns wide.
const ENLARGED_AREA_DIVISOR: u32 = 100;
const ENLARGED_WIDTH_DIVISOR: u32 = 150;

/// A number for each value of a cell.
type CellCounts = [u32; DOWN as usize + 1];

impl SwarmSession {
    /// The input that splits the swarm into two halves.
    #[must_use]
    pub fn split_in_half(&self) -> Input {
        let half = (0..self.count() / 2).map(|node| Party::Node(NodeId(node)));
        Input::Cut { groups: vec![half.collect()] }
    }

    /// The sides in the slice that is shown. Without a partition there is one, and no node is read.
    #[must_use]
    pub fn sides(&self) -> Vec<SwarmSide> {
        let mut counts = CellCounts::default();
        let Some(sides) = self.partition() else {
            self.role_counts().iter().for_each(|role| counts[usize::from(role.cell)] = role.count);
            let all = 0..self.count() as usize;
            return vec![self.side(vec![all], &counts)];
        };
        let counted = |nodes: Vec<Range<usize>>| {
            counts.fill(0);
            self.cells_in(&nodes).for_each(|cell| counts[usize::from(cell)] += 1);
            self.side(nodes, &counts)
        };
        sides.into_iter().map(counted).collect()
    }

    /// Those of [`SwarmSession::cells`] that are on a side.
    pub fn cells_of(&self, side: &SwarmSide) -> impl Iterator<Item = u8> {
        self.cells_in(&side.nodes)
    }

    /// What to paint over the cells of a side, in a grid with so many columns, while nearly all
    /// nodes are alike: a square for each of the others, as positions in the grid with their cells.
    /// Without these, the first nodes that know a rumour would be lost among a million.
    #[must_use]
    pub fn enlarged_cells(&self, side: &SwarmSide, columns: u32) -> Vec<(usize, u8)> {
        let usual_count = self.role_counts().iter().map(|role| role.count).max().unwrap_or(0);
        let unusual_count = self.count().saturating_sub(usual_count);
        let area = (self.count() / ENLARGED_AREA_DIVISOR).checked_div(unusual_count).unwrap_or(0);
        let width = area.isqrt().min(columns / ENLARGED_WIDTH_DIVISOR) as usize;
        if width < 2 {
            return Vec::new();
        }
        let (columns, count, mut squares) = (columns as usize, side.count as usize, Vec::new());
        for (position, cell) in self.unusual_cells(side) {
            let left = (position % columns).min(columns - width);
            let top = (position / columns).min((count / columns).saturating_sub(width));
            let starts = (top..top + width).map(|row| row * columns + left);
            let square = starts.flat_map(|start| start..start + width);
            squares.extend(square.filter(|it| *it < count).map(|it| (it, cell)));
        }
        squares
    }

    /// The cells of a side that are not those of the most common role, each with its position.
    pub fn unusual_cells(&self, side: &SwarmSide) -> impl Iterator<Item = (usize, u8)> {
        let usual = self.role_counts().iter().max_by_key(|role| role.count).map(|role| role.cell);
        self.cells_of(side).enumerate().filter(move |(_, cell)| Some(*cell) != usual)
    }

    fn cells_in(&self, nodes: &[Range<usize>]) -> impl Iterator<Item = u8> {
        let packed_roles = self.shown.as_deref().unwrap_or_default();
        nodes.iter().cloned().flatten().filter_map(|node| role_of(packed_roles, node))
    }

    fn side(&self, nodes: Vec<Range<usize>>, counts: &CellCounts) -> SwarmSide {
        let count = nodes.iter().map(ExactSizeIterator::len).sum::<usize>();
        let count = u32::try_from(count).expect("there are at most a million nodes");
        let reached: u32 = counts[1..usize::from(DOWN)].iter().sum();
        let arguments = [("reached", reached), ("all", count)]
            .map(|(name, number)| (name, group_digits(number.into()).into()));
        let label = say(&[self.protocol(), "-swarm-side"].concat(), &arguments);
        let mut roles = self.role_counts();
        roles.iter_mut().for_each(|role| role.count = counts[usize::from(role.cell)]);
        SwarmSide { count, reached, label, summary: self.summary_of(&roles), nodes }
    }

    /// The nodes on each side of the partition that holds.
    fn partition(&self) -> Option<Vec<Vec<Range<usize>>>> {
        let latest = self.inputs_so_far().iter().rev().map(|scheduled| &scheduled.input);
        latest.take_while(|input| !matches!(input, Input::Heal)).find_map(|input| match input {
            Input::Cut { groups } => split(groups, self.count()),
            _ => None,
        })
    }
}

/// The nodes in each group, and then the others. `None` if all would be on one side, because the
/// network ignores such a partition.
fn split(groups: &[Vec<Party>], count: u32) -> Option<Vec<Vec<Range<usize>>>> {
    if groups.iter().all(Vec::is_empty) {
        return None;
    }
    let others = u8::try_from(groups.len()).expect("a partition has at most 63 groups");
    let mut side_of_node = vec![others; count as usize];
    for (side, group) in (0..others).zip(groups) {
        for party in group {
            if let Party::Node(node) = party {
                side_of_node[node.index()] = side;
            }
        }
    }
    let mut sides = vec![Vec::new(); groups.len() + 1];
    let mut first = 0;
    for together in side_of_node.chunk_by(|one, next| one == next) {
        sides[usize::from(together[0])].push(first..first + together.len());
        first += together.len();
    }
    sides.retain(|side| !side.is_empty());
    (sides.len() > 1).then_some(sides)
}

#[cfg(test)]
mod tests {
    use super::SwarmSession;
    use faultline_kernel::Time;
    use faultline_scenario::library_scenario;
    use faultline_session::Command;

    #[test]
    fn the_first_few_of_a_million_nodes_are_enlarged_within_their_grid() {
        let scenario = library_scenario("rumour", "a-million-alone").expect("it is there");
        let mut swarm = SwarmSession::open(scenario).expect("it is valid");
        swarm.apply(Command::RunTo(Time(1_000_000))).expect("it can be played");
        while swarm.work(1_000_000) {}
        let sides = swarm.sides();
        let cells = swarm.enlarged_cells(&sides[0], 1_500);
        assert_eq!((sides[0].reached, cells.len()), (65, 65 * 10 * 10));
        assert!(cells.iter().all(|(position, _)| *position < 1_000_000));
        assert_eq!(swarm.enlarged_cells(&sides[0], 200), [], "such cells are large already");
    }
}
