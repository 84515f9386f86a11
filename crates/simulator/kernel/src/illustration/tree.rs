//! The tree: things with parents, and who is where in it.

use super::{Cell, Phrase};
use crate::NodeId;
use alloc::vec::Vec;

/// One tree, or several side by side. Where there is no space for all levels, the last are shown.
#[derive(Clone, PartialEq, Eq, Debug)]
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
    /// Whether data flow through it: arrows lead to the children, and it takes the whole width.
    pub is_flow: bool,
    /// A word that is marked wherever it stands.
    pub stressed: Option<Phrase>,
    /// On a board: arrows from one thing to another, each with the words and the colour of a cell.
    /// That of a hollow cell is dashed, and that of a struck one ends in a cross.
    pub arrows: Vec<(usize, usize, Cell)>,
}

impl Tree {
    /// An empty tree that grows from left to right.
    #[must_use]
    pub fn new(title: Phrase) -> Self {
        let (levels, branches, key) = (Vec::new(), Vec::new(), Vec::new());
        let (is_flow, stressed) = (false, None);
        Self {
            title,
            grows_down: false,
            levels,
            branches,
            points_back: false,
            key,
            is_flow,
            stressed,
            arrows: Vec::new(),
        }
    }
}

/// A thing in a tree.
#[derive(Clone, PartialEq, Eq, Debug)]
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
    /// In a flow: the parents from which nothing has come yet. Their arrows are dashed, or left out
    /// if they are many. That of a hollow parent with a warning ends in a cross.
    pub awaited: Vec<usize>,
    /// On a board: the things in it, as large as they have space; a hollow one without a text is an
    /// empty slot. Elsewhere each colours its text where that stands in the lines.
    pub chips: Vec<Cell>,
    /// Its left and upper edge, its width and its height, in percent of the figure. If the first
    /// thing has an area, the tree is a board: it has no levels, and only [`Tree::arrows`].
    pub area: Option<[u8; 4]>,
    /// On a board: it is no box, but a column that fills so many percent of its area.
    pub column: Option<u8>,
}

impl Branch {
    /// A thing with only a heading.
    #[must_use]
    pub fn new(cell: Cell, parent: Option<usize>) -> Self {
        let parents = parent.into_iter().collect();
        Self {
            cell,
            parents,
            lines: Vec::new(),
            nodes: Vec::new(),
            remark: None,
            awaited: Vec::new(),
            chips: Vec::new(),
            area: None,
            column: None,
        }
    }
}
