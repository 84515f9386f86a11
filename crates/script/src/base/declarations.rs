//! What the conditions of a script can ask about a protocol, and the names that its pictures show.
//! Both are tables of its file `script.toml`, whose keys the README explains.

use super::phrasebook::Phrasebook;

/// Pairs of a key and its value.
type Table<T> = &'static [(&'static str, T)];
type Ids = &'static [&'static str];

/// The parts of a protocol's file that the released [`crate::Vocabulary`] has no fields for.
#[derive(Clone, Copy, Default)]
pub struct Declarations {
    /// The fields of its nodes, each with the forms of its values.
    pub fields: Table<&'static str>,
    /// The fields that have a value for each of several other nodes.
    pub peer_fields: Table<&'static str>,
    /// The kinds of answers that return a value, each with its forms.
    pub answers: Table<&'static str>,
    /// The roles that a crash does not end.
    pub lasting_roles: Ids,
    /// Roles, each with the more specific ones in which a node still has it.
    pub role_includes: Table<Ids>,
    /// Classes of nodes, each with the roles that its nodes always have.
    pub class_roles: Table<Ids>,
    /// A field whose value is also a role of its node.
    pub role_field: Option<&'static str>,
    /// The knob with the number of votes that choose a slot of the log; 0 stands for a majority.
    pub slot_quorum: Option<&'static str>,
    /// The switch with which several proposers use the same ballots.
    pub shared_ballots: Option<&'static str>,
    /// Knobs, each with what it needs to make any difference.
    pub needs: Table<&'static str>,
    /// Other names of roles, each with its id.
    pub shown_roles: Table<&'static str>,
    /// Other names of values, each with its id.
    pub shown_values: Table<&'static str>,
    /// Other names of messages, each with its ids.
    pub shown_messages: Table<Ids>,
    /// The likely reason why a node does not pick the partner that a line names.
    pub when_not_picked: Option<&'static str>,
    /// The lines in the words of its field.
    pub phrasebook: Phrasebook,
}

impl Declarations {
    pub(crate) fn field_ids(&self) -> Vec<&'static str> {
        self.fields.iter().chain(self.peer_fields).map(|(id, _)| *id).collect()
    }
}

/// The value of a key.
pub(crate) fn look_up<T: Copy>(table: Table<T>, key: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == key).map(|(_, value)| *value)
}
