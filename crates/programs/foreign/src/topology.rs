//! The neighbours that the workload `broadcast` suggests to each node.

/// How the nodes are linked.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Topology {
    /// A square, filled row by row.
    #[default]
    Grid,
    /// A line.
    Line,
    /// A tree in which a node has two children.
    Tree2,
    /// The same with three.
    Tree3,
    /// The same with four.
    Tree4,
    /// Each node with every other.
    Total,
}

impl Topology {
    /// All of them. Scenarios store a place in this list, so it only grows at its end.
    pub const ALL: [Self; 6] =
        [Self::Grid, Self::Line, Self::Tree2, Self::Tree3, Self::Tree4, Self::Total];
    /// Their names, in the same order.
    pub const NAMES: [&str; 6] = ["grid", "line", "tree2", "tree3", "tree4", "total"];

    /// The one with this name; `tree` is `tree2`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let name = if name == "tree" { "tree2" } else { name };
        Some(Self::ALL[Self::NAMES.iter().position(|known| *known == name)?])
    }

    /// The neighbours of a node, where the nodes are numbered from 0 to `count - 1`.
    #[must_use]
    pub fn neighbours(self, node: usize, count: usize) -> Vec<usize> {
        let side = (1..).find(|side| side * side >= count).unwrap_or(1);
        let is_linked = |low: usize, high: usize| match self {
            Self::Grid => high - low == side || (high - low == 1 && !high.is_multiple_of(side)),
            Self::Line => high - low == 1,
            Self::Tree2 => (high - 1) / 2 == low,
            Self::Tree3 => (high - 1) / 3 == low,
            Self::Tree4 => (high - 1) / 4 == low,
            Self::Total => true,
        };
        let others = (0..count).filter(|other| *other != node);
        others.filter(|other| is_linked(node.min(*other), node.max(*other))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_nodes_have_these_neighbours() {
        let of = |name: &str, node| Topology::named(name).expect(name).neighbours(node, 5);
        let grid: Vec<_> = (0..5).map(|node| of("grid", node)).collect();
        assert_eq!(grid, [vec![1, 3], vec![0, 2, 4], vec![1], vec![0, 4], vec![1, 3]]);
        assert_eq!((of("line", 0), of("line", 3)), (vec![1], vec![2, 4]));
        assert_eq!((of("tree", 1), of("tree4", 1)), (vec![0, 3, 4], vec![0]));
        assert_eq!(of("total", 2), [0, 1, 3, 4]);
        assert!(Topology::Grid.neighbours(0, 1).is_empty());
    }
}
