//! The words of one protocol, from its file `script.toml`. The README explains each key.
//!
//! Scripts are stored, so a word keeps its meaning once it is released.

use super::phrasebook::Phrasebook;

/// Pairs of a key and its value.
type Table<T> = &'static [(&'static str, T)];
type Ids = &'static [&'static str];

/// What a protocol adds to the grammar, what conditions can ask about it, and the names that its
/// pictures show.
pub struct Vocabulary {
    /// The id of the protocol.
    pub protocol: &'static str,
    /// The knob that the number of nodes decides, if not the first.
    pub size: Option<&'static str>,
    /// The knobs that count groups of nodes, in the order of the members.
    pub groups: Ids,
    /// The timer that `times out` means, if not the first.
    pub timer: Option<&'static str>,
    /// The likely reason why a request sends no message, for an error.
    pub when_silent: Option<&'static str>,
    /// Whether the strip of a node is a log, whose entries are committed.
    pub has_logs: bool,
    /// Whether nodes pick random partners in rounds.
    pub has_partners: bool,
    /// The patterns of the parts of a starting state.
    pub states: Ids,
    /// The keys of a disk's term and of its log. Without a term, it gets the highest of any log.
    pub highest_term: Option<[&'static str; 2]>,
    /// Where it keeps its ballots, if it chooses a single value.
    pub ballots: Option<Ballots>,
    /// The knobs whose defaults differ in scripts.
    pub defaults: Table<u64>,
    /// The knobs that are set if the first line names no groups.
    pub without_groups: Table<u64>,
    /// Each pattern with its request.
    pub requests: Table<Request>,
    /// The names of messages beside their ids, each with the ids that it stands for.
    pub messages: Table<Ids>,
    /// What can follow a node, each with the general words that it stands for.
    pub phrases: Table<&'static str>,
    /// Roles in which a node collects replies, each with the word for these.
    pub counts: Table<&'static str>,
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

impl Vocabulary {
    pub(crate) fn field_ids(&self) -> Vec<&'static str> {
        self.fields.iter().chain(self.peer_fields).map(|(id, _)| *id).collect()
    }
}

/// The value of a key.
pub(crate) fn look_up<T: Copy>(table: Table<T>, key: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == key).map(|(_, value)| *value)
}

/// Where a protocol with a single decree keeps its ballots.
pub struct Ballots {
    /// The field with the last ballot that a node has started.
    pub started: &'static str,
    /// The field with the ballot of an acceptor's last vote.
    pub accepted_ballot: &'static str,
    /// The field with the value of that vote.
    pub accepted_value: &'static str,
    /// The field with the value that a node knows to be chosen.
    pub learned: &'static str,
    /// The knob with the number of votes that choose a value; 0 stands for a majority.
    pub quorum: &'static str,
}

/// A request as a scenario writes it.
pub enum Request {
    /// A request that is a single word.
    Word(&'static str),
    /// A table with these fields, and with those that its pattern reads.
    Fields(&'static [(&'static str, &'static str)]),
}
