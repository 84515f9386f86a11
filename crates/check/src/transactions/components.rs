//! Strongly connected components: Tarjan, "Depth-first search and linear graph algorithms", 1972,
//! with a stack of its own, because a path can be as long as the history.

/// For each vertex that lies on a cycle, a number that it shares with the vertices of its
/// component. No vertex may be its own successor.
pub(super) fn cyclic_components<I: Iterator<Item = usize>>(
    vertex_count: usize,
    successors: impl Fn(usize) -> I,
) -> Vec<Option<u32>> {
    let mut search = Search {
        vertices: vec![Vertex::default(); vertex_count],
        visited_count: 0,
        open: Vec::new(),
        components: vec![None; vertex_count],
    };
    let mut path = Vec::new();
    for root in 0..vertex_count {
        if search.enter(root) {
            path.push((root, successors(root)));
        }
        while let Some((vertex, remaining)) = path.last_mut() {
            let vertex = *vertex;
            match remaining.next() {
                Some(next) if search.enter(next) => path.push((next, successors(next))),
                Some(next) => search.reaches(vertex, next),
                None => {
                    search.leave(vertex);
                    path.pop();
                    if let Some((parent, _)) = path.last() {
                        search.reaches(*parent, vertex);
                    }
                }
            }
        }
    }
    search.components
}

struct Search {
    vertices: Vec<Vertex>,
    visited_count: u32,
    /// The visited vertices whose component is not complete.
    open: Vec<usize>,
    components: Vec<Option<u32>>,
}

#[derive(Clone, Copy, Default)]
struct Vertex {
    /// When it was visited, from 1.
    number: u32,
    /// The lowest number of an open vertex that it is known to reach.
    lowest: u32,
    is_open: bool,
}

impl Search {
    /// Visits a vertex, and says whether it is new.
    fn enter(&mut self, vertex: usize) -> bool {
        if self.vertices[vertex].number != 0 {
            return false;
        }
        self.visited_count += 1;
        let number = self.visited_count;
        self.vertices[vertex] = Vertex { number, lowest: number, is_open: true };
        self.open.push(vertex);
        true
    }

    fn reaches(&mut self, vertex: usize, next: usize) {
        let Vertex { lowest, is_open, .. } = self.vertices[next];
        if is_open {
            self.vertices[vertex].lowest = self.vertices[vertex].lowest.min(lowest);
        }
    }

    /// Completes the component of a vertex, if it was the first of it to be visited.
    fn leave(&mut self, vertex: usize) {
        let Vertex { number, lowest, .. } = self.vertices[vertex];
        if lowest != number {
            return;
        }
        let is_alone = self.open.last() == Some(&vertex);
        while let Some(member) = self.open.pop() {
            self.vertices[member].is_open = false;
            self.components[member] = (!is_alone).then_some(number);
            if member == vertex {
                break;
            }
        }
    }
}
