//! What a scenario expects to come true. `faultline run` reports what does not, and so do the tests
//! of the library.

use crate::Error;
use crate::base::unknown_names::nearest_first;
use crate::catalogue::words;
use crate::scenario::input_validation::check_time;
use faultline_kernel::{NodeId, ProtocolInfo, Time};
use serde::{Deserialize, Serialize};

/// The field of an expectation that stands for the role of a node.
pub const ROLE: &str = "role";

/// Something that is expected to come true: that a field of a node has a value, that so many nodes
/// have a role, or that a property holds, or does not.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expectation {
    /// When.
    pub at_us: Time,
    /// The node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// The id of one of its fields, or `role`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub field: Option<String>,
    /// For fields that a node keeps for each other node: which one. Without it any may match.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub of: Option<NodeId>,
    /// The value: a number, a node, microseconds, the id of a word, or what the inspector shows.
    /// Of several fields with the same id any may match.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// Instead of a node and its field: the id of a role, which at least `nodes` nodes have.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// See `role`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u32>,
    /// Instead of all that: the id of a property.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub property: Option<String>,
    /// Whether the property holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub holds: Option<bool>,
}

/// The kinds of expectation.
pub enum Kind<'a> {
    /// A field of a node has a value.
    Field {
        /// The node.
        node: NodeId,
        /// The id of its field.
        field: &'a str,
        /// The value, as it is stored.
        value: &'a str,
    },
    /// So many nodes have a role.
    Role {
        /// The id of the role.
        role: &'a str,
        /// How many nodes have it.
        nodes: u32,
    },
    /// A property holds, or is violated.
    Property {
        /// The id of the property.
        property: &'a str,
        /// Whether it holds.
        holds: bool,
    },
}

impl Expectation {
    /// An expectation that names nothing yet.
    pub(crate) fn at(at_us: Time) -> Self {
        Self {
            at_us,
            node: None,
            field: None,
            of: None,
            value: None,
            role: None,
            nodes: None,
            property: None,
            holds: None,
        }
    }

    /// Which kind it is, by the keys that it has.
    pub fn kind(&self) -> Result<Kind<'_>, Error> {
        let Self { at_us: _, node, field, of, value, role, nodes, property, holds } = self;
        match ((node, field, value), (role, nodes), (property, holds)) {
            ((Some(node), Some(field), Some(value)), (None, None), (None, None)) => {
                Ok(Kind::Field { node: *node, field, value })
            }
            ((None, None, None), (Some(role), Some(nodes)), (None, None)) if of.is_none() => {
                Ok(Kind::Role { role, nodes: *nodes })
            }
            ((None, None, None), (None, None), (Some(property), Some(holds))) if of.is_none() => {
                Ok(Kind::Property { property, holds: *holds })
            }
            _ => Err(Error::new(
                "an expectation has either node, field and value, or role and nodes, or property \
                 and holds",
            )),
        }
    }

    /// Checks that there is everything it names.
    pub(crate) fn check(&self, about: &ProtocolInfo, members: usize) -> Result<(), Error> {
        check_time("at_us", Some(self.at_us))?;
        let check_name = |key: &str, thing: &str, name: &str, known: &[&str]| {
            if known.contains(&name) {
                return Ok(());
            }
            let (id, names) = (about.id, nearest_first(name, known));
            Err(Error::new(format!("{id} has no {thing} “{name}”; it has {names}")).within(key))
        };
        match self.kind()? {
            Kind::Property { property, .. } => {
                let known: Vec<&str> = about.properties.iter().map(|kind| kind.id).collect();
                check_name("property", "property", property, &known)
            }
            Kind::Role { role, .. } => check_name("role", "role", role, &role_ids(about)),
            Kind::Field { node, field, value } => {
                let nodes = [("node", Some(node)), ("of", self.of)];
                for (key, node) in nodes {
                    if let Some(node) = node.filter(|node| node.index() >= members) {
                        let message = format!("there is no {node}; the last node is n{members}");
                        return Err(Error::new(message).within(key));
                    }
                }
                check_name("field", "field", field, &field_ids(about))?;
                match field {
                    ROLE => check_name("value", "role", value, &role_ids(about)),
                    _ => Ok(()),
                }
            }
        }
    }

    /// The role, and how many nodes must have it, if that is what it says: all that the counts of a
    /// swarm can tell.
    pub fn as_role_count(&self) -> Option<(&str, u32)> {
        match self.kind() {
            Ok(Kind::Role { role, nodes }) => Some((role, nodes)),
            _ => None,
        }
    }
}

fn role_ids(about: &ProtocolInfo) -> Vec<&'static str> {
    about.roles.iter().map(|kind| kind.id).collect()
}

/// The ids of all fields that nodes of a protocol may have: those that have a name in the
/// catalogue.
pub(crate) fn field_ids(about: &ProtocolInfo) -> Vec<&'static str> {
    let prefix = format!("{}-field-", about.id);
    let named = words::ids_starting_with(&prefix).filter_map(|id| id.strip_prefix(&prefix));
    std::iter::once(ROLE).chain(named).collect()
}
