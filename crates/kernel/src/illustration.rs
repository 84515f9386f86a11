//! What the picture of a protocol shows, as plain data. A protocol draws nothing: it says what each
//! node holds, and which figure explains the run.
//!
//! The types may gain fields and variants, so they are made by their functions.

use crate::{NodeId, NodeSpec, NodeStorage, Note, Protocol, StoredIn, Time, Value, VoteCount};
use alloc::vec::Vec;

/// A moment of a run, as [`Protocol::illustrate`] sees it.
#[non_exhaustive]
pub struct Illustrated<'a, P: Protocol> {
    /// The configuration.
    pub config: &'a P::Config,
    /// Every node.
    pub members: &'a [NodeSpec],
    /// Their memories and disks, in the order of members.
    pub storages: &'a [NodeStorage<P>],
    past: PastNotes<'a>,
}

/// Finds the notes of some kinds that were added so far, the oldest first; with `true`, only those
/// of [`Illustrated::notes_made_known`].
pub type PastNotes<'a> = &'a dyn Fn(&[u8], bool) -> Vec<PastNote>;

/// A note, with its time and the node that added it.
pub type PastNote = (Time, NodeId, Note);

impl<'a, P: Protocol> Illustrated<'a, P> {
    /// A moment with this past.
    #[must_use]
    pub fn new(
        config: &'a P::Config,
        members: &'a [NodeSpec],
        storages: &'a [NodeStorage<P>],
        past: PastNotes<'a>,
    ) -> Self {
        Self { config, members, storages, past }
    }

    /// The notes of these kinds, the oldest first; of very many, only the latest. They tell what no
    /// node remembers, such as who told whom.
    #[must_use]
    pub fn notes(&self, kinds: &[u8]) -> Vec<PastNote> {
        (self.past)(kinds, false)
    }

    /// Those of them whose handler has also sent a message that has left. So what it wrote before
    /// has reached the disk, and no crash has undone it.
    #[must_use]
    pub fn notes_made_known(&self, kinds: &[u8]) -> Vec<PastNote> {
        (self.past)(kinds, true)
    }
}

/// What the picture of a moment shows beside messages, clients and faults.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Illustration {
    /// A card for each node, in the order of members. Without any, [`crate::NodeView`] is shown.
    pub cards: Vec<Card>,
    /// Whether nodes are discs however much space there is, because their roles say it all.
    pub discs: bool,
    /// Arrows that stay, such as who told whom. With `Some`, they are drawn instead of the links.
    pub traces: Option<Vec<(NodeId, NodeId)>>,
    /// The field of messages whose number gives them their [`Tint::Hue`], such as the term.
    pub hue_field: Option<&'static str>,
    /// The figure beside the nodes.
    pub figure: Option<Figure>,
}

/// A few words: the message `picture-ID` of the protocol, with its arguments.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Phrase {
    /// Its id, or `None` for the first argument alone.
    pub id: Option<&'static str>,
    /// The arguments with their names.
    pub args: Vec<(&'static str, Value)>,
}

impl Phrase {
    /// The message with this id.
    #[must_use]
    pub fn new(id: &'static str) -> Self {
        Self { id: Some(id), args: Vec::new() }
    }

    /// A value without words around it.
    #[must_use]
    pub fn of(value: impl Into<Value>) -> Self {
        Self { id: None, args: Vec::new() }.with("", value)
    }

    /// The same with one more argument.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Value>) -> Self {
        self.args.push((name, value.into()));
        self
    }
}

/// What a colour stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum Tint {
    /// Nothing.
    #[default]
    Plain,
    /// A number, such as a term. Numbers that are close have different colours.
    Hue(u64),
    /// A value. One that is the name of a colour, such as `blue`, has that colour.
    Of(Value),
}

/// The sign of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Sign {
    /// A server.
    Server,
    /// A crown, for a leader and nothing else.
    Crown,
    /// A megaphone, for a node that proposes.
    Megaphone,
    /// A stamp, for a node that approves.
    Stamp,
    /// A book, for a node that learns.
    Book,
}

/// A node with what it holds. It has the same number of rows at every moment, so nothing jumps.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Card {
    /// Its sign.
    pub sign: Option<Sign>,
    /// What it is called, if not by its id.
    pub name: Option<Phrase>,
    /// What it is doing, if its role does not say it.
    pub status: Option<Phrase>,
    /// A number with its word, such as the term. A node with a name has no space for it.
    pub chip: Option<(Phrase, Tint)>,
    /// The colour of its outline, if not that of its role.
    pub tint: Option<Tint>,
    /// What it holds.
    pub rows: Vec<Row>,
}

/// A line of a card.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Row {
    /// What it is about.
    pub label: Phrase,
    /// What there is.
    pub content: Content,
    /// Whether that survives a crash.
    pub stored_in: StoredIn,
}

impl Row {
    /// A row about the memory. While the node is down it is shown as lost.
    #[must_use]
    pub fn memory(label: &'static str, content: Content) -> Self {
        Self { label: Phrase::new(label), content, stored_in: StoredIn::Memory }
    }

    /// A row about the disk.
    #[must_use]
    pub fn disk(label: &'static str, content: Content) -> Self {
        Self { stored_in: StoredIn::Disk, ..Self::memory(label, content) }
    }
}

/// What a row shows.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum Content {
    /// That there is nothing.
    #[default]
    Nothing,
    /// A value.
    Words(Phrase, Tint),
    /// Votes, and how many are enough.
    Votes(VoteCount),
    /// The time that the node's first shown timer has left.
    Timer,
}

/// The figure that explains a protocol.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Figure {
    /// A row of cells for each of some nodes.
    Grid(Grid),
    /// A count over time.
    Chart(Chart),
}

/// Rows by columns. Where there is no space for all columns, the last ones are shown.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Grid {
    /// What it shows.
    pub title: Phrase,
    /// The node of each row.
    pub nodes: Vec<NodeId>,
    /// The columns.
    pub columns: Vec<Column>,
    /// A heading, and for each row what follows from its cells.
    pub results: Option<(Phrase, Vec<Vec<Phrase>>)>,
    /// What a filled cell means, and what a hollow one.
    pub key: [Phrase; 2],
}

impl Grid {
    /// A grid without columns.
    #[must_use]
    pub fn new(title: Phrase, nodes: Vec<NodeId>, key: [Phrase; 2]) -> Self {
        Self { title, nodes, columns: Vec::new(), results: None, key }
    }
}

/// A column of a grid.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Column {
    /// Its heading.
    pub heading: Phrase,
    /// Its cell in each row.
    pub cells: Vec<Option<Cell>>,
    /// The rows that form a quorum here, and what that means.
    pub quorum: Option<(Vec<usize>, Phrase)>,
}

impl Column {
    /// A column without a quorum.
    #[must_use]
    pub fn new(heading: Phrase, cells: Vec<Option<Cell>>) -> Self {
        Self { heading, cells, quorum: None }
    }
}

/// A cell of a grid.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Cell {
    /// Its text.
    pub text: Phrase,
    /// What its colour stands for, written above the text where there is space.
    pub above: Option<Phrase>,
    /// Its colour.
    pub tint: Tint,
    /// Whether it is filled: see [`Grid::key`].
    pub filled: bool,
}

impl Cell {
    /// A cell with one line.
    #[must_use]
    pub fn new(text: Phrase, tint: Tint, filled: bool) -> Self {
        Self { text, above: None, tint, filled }
    }
}

/// A count that changes in steps, up to the present moment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Chart {
    /// What it shows.
    pub title: Phrase,
    /// The count after each change; before the first it is 0.
    pub steps: Vec<(Time, u64)>,
    /// The highest count that is possible.
    pub whole: u64,
}

impl Chart {
    /// A chart of these steps.
    #[must_use]
    pub fn new(title: Phrase, steps: Vec<(Time, u64)>, whole: u64) -> Self {
        Self { title, steps, whole }
    }
}
