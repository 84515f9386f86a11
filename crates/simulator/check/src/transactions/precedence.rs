//! A graph without cycles that gains and loses edges, with an order of its vertices that agrees
//! with all of them.
//!
//! A new edge moves only vertices that lie between its ends, as in Pearce and Kelly, "A dynamic
//! topological sort algorithm for directed acyclic graphs", 2006. Removing an edge moves none.

use std::collections::BinaryHeap;

/// That one vertex comes before another.
#[derive(Clone, Copy)]
pub(super) struct Constraint {
    pub(super) from: u32,
    pub(super) to: u32,
}

pub(super) struct Precedence {
    /// In the order in which they were added.
    constraints: Vec<Constraint>,
    /// For each vertex, the indices of the constraints that leave it, and of those that enter it.
    leaving: Vec<Vec<u32>>,
    entering: Vec<Vec<u32>>,
    positions: Vec<u32>,
    /// For each vertex that the walk under way has reached, the constraint that led there.
    reached_by: Vec<Option<u32>>,
    steps: u64,
}

impl Precedence {
    /// Orders the vertices by their deadlines, except that a vertex comes earlier if its successors
    /// need that. `None` if the constraints have a cycle.
    pub(super) fn new(deadlines: &[u64], constraints: Vec<Constraint>) -> Option<Self> {
        let len = deadlines.len();
        let (mut leaving, mut entering) = (vec![Vec::new(); len], vec![Vec::new(); len]);
        for (index, Constraint { from, to }) in (0..).zip(&constraints) {
            leaving[*from as usize].push(index);
            entering[*to as usize].push(index);
        }
        let mut successors_left: Vec<usize> = leaving.iter().map(Vec::len).collect();
        let last = (0..len).filter(|vertex| successors_left[*vertex] == 0);
        let mut ready: BinaryHeap<_> = last.map(|vertex| (deadlines[vertex], vertex)).collect();
        let mut positions = vec![0; len];
        for position in (0..len as u32).rev() {
            let (_, vertex) = ready.pop()?;
            positions[vertex] = position;
            for &index in &entering[vertex] {
                let from = constraints[index as usize].from as usize;
                successors_left[from] -= 1;
                if successors_left[from] == 0 {
                    ready.push((deadlines[from], from));
                }
            }
        }
        let reached_by = vec![None; len];
        Some(Self { constraints, leaving, entering, positions, reached_by, steps: 0 })
    }

    pub(super) fn position(&self, vertex: u32) -> u32 {
        self.positions[vertex as usize]
    }

    /// Whether the present order agrees with a constraint.
    pub(super) fn satisfies(&self, Constraint { from, to }: Constraint) -> bool {
        self.position(from) < self.position(to)
    }

    pub(super) fn constraints(&self) -> &[Constraint] {
        &self.constraints
    }

    /// How many vertices the additions have visited.
    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    /// Adds a constraint, and returns the vertices that had to move.
    ///
    /// # Errors
    ///
    /// The indices of the constraints with which it would form a cycle. Nothing has changed then.
    pub(super) fn add(&mut self, new: Constraint) -> Result<Vec<u32>, Vec<usize>> {
        let mut moved = Vec::new();
        if !self.satisfies(new) {
            let later = self.walk(new, Direction::Forward)?;
            moved = self.walk(new, Direction::Backward)?;
            moved.extend(later);
            let mut positions: Vec<u32> = moved.iter().map(|it| self.position(*it)).collect();
            positions.sort_unstable();
            for (vertex, position) in moved.iter().zip(positions) {
                self.positions[*vertex as usize] = position;
            }
        }
        let index = self.constraints.len() as u32;
        self.leaving[new.from as usize].push(index);
        self.entering[new.to as usize].push(index);
        self.constraints.push(new);
        Ok(moved)
    }

    /// Keeps only the first `len` constraints.
    pub(super) fn truncate(&mut self, len: usize) {
        for Constraint { from, to } in self.constraints.drain(len..) {
            self.leaving[from as usize].pop();
            self.entering[to as usize].pop();
        }
    }

    /// The vertices between the ends of a violated constraint that its head leads to, or that lead
    /// to its tail, in their order. The error is a shortest path from one end to the other.
    fn walk(&mut self, new: Constraint, direction: Direction) -> Result<Vec<u32>, Vec<usize>> {
        let between = self.position(new.to)..=self.position(new.from);
        let (goal, first) = direction.ends(new);
        let adjacent = match direction {
            Direction::Forward => &self.leaving,
            Direction::Backward => &self.entering,
        };
        let (mut reached, mut visited) = (vec![first], 0);
        while let Some(&vertex) = reached.get(visited)
            && self.reached_by[goal as usize].is_none()
        {
            for &index in &adjacent[vertex as usize] {
                let (_, next) = direction.ends(self.constraints[index as usize]);
                if between.contains(&self.positions[next as usize])
                    && self.reached_by[next as usize].is_none()
                {
                    self.reached_by[next as usize] = Some(index);
                    reached.push(next);
                }
            }
            visited += 1;
        }
        let before = |index: &u32| {
            self.reached_by[direction.ends(self.constraints[*index as usize]).0 as usize]
        };
        let path = std::iter::successors(self.reached_by[goal as usize], before);
        let path: Vec<usize> = path.map(|index| index as usize).collect();
        for vertex in &reached {
            self.reached_by[*vertex as usize] = None;
        }
        self.steps += reached.len() as u64;
        if !path.is_empty() {
            return Err(path);
        }
        reached.sort_unstable_by_key(|vertex| self.position(*vertex));
        Ok(reached)
    }
}

#[derive(Clone, Copy)]
enum Direction {
    Forward,
    Backward,
}

impl Direction {
    /// Where a walk enters a constraint, and where it leaves it.
    fn ends(self, Constraint { from, to }: Constraint) -> (u32, u32) {
        match self {
            Self::Forward => (from, to),
            Self::Backward => (to, from),
        }
    }
}
