//! The lines that a protocol takes in the words of its field, from the table `phrasebook` of its
//! file `script.toml`. The README explains each key, and the forms.
//!
//! These words count only where a line has no reading without them, so they never change a stored
//! script, and each of them can still be the name of a node.

/// Forms, each with the general words that it stands for.
type Forms = &'static [(&'static str, &'static str)];

/// What a protocol adds to the general words.
#[derive(Clone, Copy, Default)]
pub struct Phrasebook {
    /// The roles of the first line, in the order of their nodes within a class.
    pub roles: &'static [Role],
    /// What a node can do.
    pub actions: Forms,
    /// What a condition can say about a node.
    pub conditions: Forms,
    /// The same forms, each with the time that it is about.
    pub periods: &'static [(&'static str, Period)],
    /// The field of nodes and messages that says which request they are about.
    pub request: Option<&'static str>,
    /// The parts of a starting state, each with a part of the disk as JSON.
    pub states: Forms,
    /// Other names of messages, each with its ids.
    pub messages: &'static [(&'static str, &'static [&'static str])],
    /// The ids that also stand for other kinds, once a node has acted in a line of its own.
    pub message_includes: &'static [(&'static str, &'static [&'static str])],
    /// Other names of knobs, each with its id.
    pub settings: Forms,
    /// The verbs of requests, each with the role of the node that is asked if a line names none.
    pub asked: Forms,
    /// Fields that no panel shows, each with the forms of its values.
    pub fields: Forms,
    /// The field whose values are like `x=1`.
    pub data: Option<&'static str>,
    /// The fields with the last reading of the clock, and with how far it was set forward and back.
    pub clock: Option<[&'static str; 3]>,
    /// The field that ranks the nodes, and what to do if the numbers in their names disagree.
    pub rank: Option<[&'static str; 2]>,
    /// The same for a field whose exact value matters.
    pub position: Option<[&'static str; 2]>,
    /// What authors have to know, for the manual.
    pub notes: &'static [&'static str],
}

/// The time that a condition is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Period {
    /// The moment at which it is checked.
    Now,
    /// That moment and all earlier ones.
    SoFar,
    /// The request that the protocol has begun last.
    LatestRequest,
}

impl Period {
    /// What the manual calls it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Now => "now",
            Self::SoFar => "any time so far",
            Self::LatestRequest => "the latest request",
        }
    }
}

/// A role in the first line.
#[derive(Clone, Copy)]
pub struct Role {
    /// Its names, separated by `|`. Each also has a plural.
    pub names: &'static str,
    /// The class of its nodes.
    pub class: &'static str,
    /// Whether only one node has it.
    pub is_single: bool,
    /// The knobs that it sets, unless the script sets them.
    pub defaults: &'static [(&'static str, u64)],
}

impl Phrasebook {
    /// A form in its usual words, with its slots in capitals: `broadcasts TEXT`.
    #[must_use]
    pub fn shown(form: &str) -> String {
        let parts = form.split(" | ").next().unwrap_or_default().split(' ');
        let words = parts.filter_map(|part| part.trim_matches(['[', ']']).split('/').next());
        Vec::from_iter(words.map(|word| if word == "FIRST" { "NODE" } else { word })).join(" ")
    }
}
