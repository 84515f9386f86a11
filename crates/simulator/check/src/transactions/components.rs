//! Strongly connected components: Tarjan, "Depth-first search and linear graph algorithms", 1972,
//! with a stack of its own, because a path can be as long as the history.

use std::num::NonZeroU32;

/// A number that the vertices of one component share.
pub(super) type Component = NonZeroU32;

/// The component of each vertex that lies on a cycle. No vertex may be its own successor.
pub(super) fn cyclic_components<I: Iterator<Item = usize>>(
    vertex_count: usize,
    successors: impl Fn(usize) -> I,
) -> Vec<Option<Component>> {
    let mut search = Search {
        lowest: vec![UNVISITED; vertex_count],
        visited_count: 0,
        open: Vec::new(),
        components: vec![None; vertex_count],
    };
    let mut path = Vec::new();
    for root in 0..vertex_count {
        path.extend(search.enter(root).map(|visit| (visit, successors(root))));
        while let Some((visit, remaining)) = path.last_mut() {
            let visit = *visit;
            if let Some(next) = remaining.next() {
                match search.enter(next) {
                    Some(new) => path.push((new, successors(next))),
                    None => search.reaches(visit.vertex, next as u32),
                }
            } else {
                search.leave(visit);
                path.pop();
                if let Some((parent, _)) = path.last() {
                    search.reaches(parent.vertex, visit.vertex);
                }
            }
        }
    }
    search.components
}

const UNVISITED: u32 = 0;
/// Marks a vertex whose component is complete. It is higher than the number of any visit.
const CLOSED: u32 = u32::MAX;

struct Search {
    /// For each open vertex, the lowest number of an open vertex that it is known to reach. Every
    /// edge reads this at another place, so it is kept small enough for the caches.
    lowest: Vec<u32>,
    visited_count: u32,
    /// The visited vertices whose component is not complete.
    open: Vec<u32>,
    components: Vec<Option<Component>>,
}

#[derive(Clone, Copy)]
struct Visit {
    vertex: u32,
    /// When it was visited, from 1.
    number: u32,
}

impl Search {
    /// Visits a vertex if it is new.
    fn enter(&mut self, vertex: usize) -> Option<Visit> {
        if self.lowest[vertex] != UNVISITED {
            return None;
        }
        self.visited_count += 1;
        self.lowest[vertex] = self.visited_count;
        self.open.push(vertex as u32);
        Some(Visit { vertex: vertex as u32, number: self.visited_count })
    }

    fn reaches(&mut self, vertex: u32, next: u32) {
        let reached = self.lowest[next as usize];
        let lowest = &mut self.lowest[vertex as usize];
        *lowest = reached.min(*lowest);
    }

    /// Completes the component of a vertex, if it was the first of it to be visited.
    fn leave(&mut self, Visit { vertex, number }: Visit) {
        if self.lowest[vertex as usize] != number {
            return;
        }
        let is_alone = self.open.last() == Some(&vertex);
        while let Some(member) = self.open.pop() {
            self.lowest[member as usize] = CLOSED;
            if !is_alone {
                self.components[member as usize] = Component::new(number);
            }
            if member == vertex {
                break;
            }
        }
    }
}
