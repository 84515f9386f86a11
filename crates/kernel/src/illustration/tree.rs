//! The tree: things with parents, and who is where in it.

use super::{Cell, Phrase};
use crate::NodeId;
use alloc::vec::Vec;

/// One tree, or several side by side. Where there is no space for all levels, the last are shown.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Tree {
    /// What it shows.
    pub title: Phrase,
    /// Whether it grows downwards. Otherwise it grows from left to right.
    pub grows_down: bool,
    /// A heading for each level, if they have some.
    pub levels: Vec<Phrase>,
    /// The things, each after its parents.
    pub branches: Vec<Branch>,
    /// Whether each thing points at its parents, as a block does with a hash.
    pub points_back: bool,
    /// What the looks of things mean: each as a cell whose text is its meaning.
    pub key: Vec<Cell>,
}

impl Tree {
    /// An empty tree that grows from left to right.
    #[must_use]
    pub fn new(title: Phrase) -> Self {
        let (levels, branches, key) = (Vec::new(), Vec::new(), Vec::new());
        Self { title, grows_down: false, levels, branches, points_back: false, key }
    }
}

/// A thing in a tree.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Branch {
    /// Its heading and its look.
    pub cell: Cell,
    /// The places of its parents in [`Tree::branches`]. It stands by the first one.
    pub parents: Vec<usize>,
    /// What it holds.
    pub lines: Vec<Phrase>,
    /// The nodes that are at it.
    pub nodes: Vec<NodeId>,
    /// A few words beside it.
    pub remark: Option<Phrase>,
}

impl Branch {
    /// A thing with only a heading.
    #[must_use]
    pub fn new(cell: Cell, parent: Option<usize>) -> Self {
        let parents = parent.into_iter().collect();
        Self { cell, parents, lines: Vec::new(), nodes: Vec::new(), remark: None }
    }
}
