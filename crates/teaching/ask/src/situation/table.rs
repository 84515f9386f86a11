//! A situation as rows of cells, for an editor that knows no protocol.

use crate::answer::{Column, Place};
use crate::texts::text;
use faultline_kernel::NodeId;
use faultline_scenario::Error;

/// All that an editor shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// One for each kind of node.
    pub groups: Vec<Group>,
    /// The label of the button for pasting.
    pub paste_label: String,
    /// What can be pasted.
    pub paste_hint: String,
}

/// Nodes that have the same fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    /// Such as `Servers`.
    pub title: String,
    /// One for each field.
    pub headings: Vec<String>,
    /// Whether a log follows the fields.
    pub has_logs: bool,
    /// One for each node.
    pub rows: Vec<Row>,
    /// The label of [`Edit::AddNode`], unless the group is full.
    pub add_label: Option<String>,
}

/// The cells of a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// Its id.
    pub node: NodeId,
    /// What answers call it.
    pub name: String,
    /// One for each heading.
    pub fields: Vec<Cell>,
    /// One for each entry.
    pub log: Vec<Cell>,
    /// The label of [`Edit::Append`], if it has a log that is not full.
    pub append_label: Option<String>,
    /// The label of [`Edit::RemoveNode`], unless the node is needed.
    pub remove_label: Option<String>,
}

/// A field or an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// Where it is.
    pub place: Place,
    /// Empty if it is unknown.
    pub text: String,
    /// Its name for screen readers, such as `n1, entry 3`.
    pub label: String,
    /// The number that chooses its colour, as in pictures.
    pub hue: Option<u64>,
    /// Whether it takes only digits.
    pub is_numeric: bool,
}

/// A change to a situation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    /// Types a text into a cell, or into the one after the last entry. An empty text clears a
    /// field, and removes an entry.
    Set(Place, String),
    /// Appends a likely entry to the log of a node.
    Append(NodeId),
    /// Adds a node to the group with this index.
    AddNode(usize),
    /// Removes a node. Those after it move up.
    RemoveNode(NodeId),
}

impl Row {
    /// A row without a log, from the ids and the texts of its fields.
    pub(super) fn new<const N: usize>(
        node: NodeId,
        name: String,
        fields: [&'static str; N],
        texts: [String; N],
        is_removable: bool,
    ) -> Self {
        let cell = |(field, text)| Cell {
            place: Place { node, column: Column::Field(field) },
            text,
            label: text!("ask-table-field", node = &*name, field = heading(field)),
            hue: None,
            is_numeric: false,
        };
        Self {
            node,
            fields: fields.into_iter().zip(texts).map(cell).collect(),
            log: Vec::new(),
            append_label: None,
            remove_label: is_removable.then(|| text!("ask-table-remove", node = &*name)),
            name,
        }
    }
}

pub(super) fn heading(field: &str) -> String {
    text!(&format!("ask-table-{}", field.replace('_', "-")))
}

/// The error for an edit that the table does not offer.
pub(super) fn no_such_cell() -> Error {
    Error::new(text!("ask-table-no-such-cell"))
}
