//! The protocol and the nodes of a script, and how its lines name them.

use super::amounts;
use super::origin::Origin;
use super::ranges::{Range, numbered};
use super::words::{Word, Words};
use crate::base::lab::{Lab, ProtocolFacts};
use crate::base::phrasebook::Role;
use crate::base::vocabulary::Vocabulary;
use crate::base::wording::{is_name_or_plural, is_no, list, quoted};
use faultline_kernel::{NodeId, ProtocolInfo, RoleShape, Span, SpanRange};

/// What the first line and the settings decide.
pub(crate) struct Cast<'a> {
    pub(crate) lab: &'a dyn Lab,
    pub(crate) facts: ProtocolFacts,
    pub(crate) vocabulary: &'static Vocabulary,
    /// The value of each knob, in their order.
    pub(crate) values: Vec<u64>,
    pub(crate) seed: u64,
    /// The name of each node. One that the script does not name has its id.
    pub(crate) names: Vec<String>,
    /// Whether the first line has roles that are classes of nodes.
    pub(crate) has_roles: bool,
    /// With such roles: the names of whole classes, each with its nodes.
    pub(crate) classes: Vec<(Role, Vec<NodeId>)>,
    /// Whether the actor has come first in one of the lines that were read.
    pub(crate) has_actor_lines: bool,
    /// The values that these lines request, by which later ones can name messages.
    pub(crate) labels: Vec<String>,
    /// How long writes to disk take at the start, unless `from` decides that.
    pub(crate) disk: SpanRange,
    /// What `from` has named.
    pub(crate) origin: Option<Origin>,
}

/// What stands for one node or more.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Who {
    Node(NodeId),
    /// The leader of the highest term at the moment when the line is played.
    Leader,
    All,
}

impl Cast<'_> {
    pub(crate) fn about(&self) -> &'static ProtocolInfo {
        self.facts.about
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..).map(NodeId).take(self.names.len())
    }

    pub(crate) fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }

    /// What captions call a node. After `from`, one without a name also has that of the picture.
    pub(crate) fn names_in_prose(&self, node: NodeId) -> Vec<&str> {
        let mut names = vec![self.name(node)];
        if let Some(origin) = self.origin.as_ref().filter(|_| names[0] == node.to_string()) {
            let shown = origin.shown_names.get_or_init(|| self.lab.shown_names(&origin.scenario));
            names.extend(shown.get(node.index()).into_iter().flatten().map(String::as_str));
        }
        names.dedup();
        names
    }

    pub(crate) fn names_of(&self, nodes: &[NodeId]) -> Vec<&str> {
        nodes.iter().map(|node| self.name(*node)).collect()
    }

    /// The value of a knob; 0 if there is no such knob.
    pub(crate) fn value_of(&self, knob: &str) -> u64 {
        let index = self.facts.knobs.iter().position(|known| known.id == knob);
        index.map_or(0, |index| self.values[index])
    }

    /// A scenario with the protocol, the seed and the knobs, and nothing else.
    pub(crate) fn bare_scenario(&self) -> serde_json::Value {
        let knobs = self.facts.knobs.iter().zip(&self.values);
        let changed = knobs.filter(|(knob, value)| knob.default != **value);
        let mut config = serde_json::Map::new();
        config.extend(changed.map(|(knob, value)| (knob.id.to_owned(), (*value).into())));
        serde_json::json!({
            "format": 1,
            "protocol": self.about().id,
            "version": self.about().version,
            "seed": self.seed,
            "config": config,
        })
    }

    /// The view until a line chooses another.
    pub(crate) fn first_view(&self) -> &str {
        self.origin.as_ref().and_then(|it| it.scenario["focus"].as_str()).unwrap_or("graph")
    }

    pub(crate) fn has_leaders(&self) -> bool {
        self.about().roles.iter().any(|role| role.shape == RoleShape::Crowned)
    }

    /// The timer that a plain `times out` means.
    pub(crate) fn usual_timer(&self) -> Option<&'static str> {
        self.vocabulary.timer.or(self.about().timers.first().map(|timer| timer.id))
    }

    /// The node with this name. Capitals matter only if two names differ in nothing else. After
    /// `from` its id works too, because a scenario may have names that no line can spell.
    pub(crate) fn node(&self, name: &str) -> Option<NodeId> {
        let exact = self.nodes().find(|node| self.name(*node) == name);
        let by_id = || {
            self.origin.as_ref()?;
            NodeId::parse(name).filter(|node| node.index() < self.names.len())
        };
        exact
            .or_else(by_id)
            .or_else(|| self.nodes().find(|node| self.name(*node).eq_ignore_ascii_case(name)))
    }

    /// Like [`Self::node`], but `S1` also means `S01`.
    pub(super) fn node_without_zeros(&self, name: &str) -> Option<NodeId> {
        self.node(name).or_else(|| {
            let (stem, number) = numbered(name).filter(|(stem, _)| !stem.is_empty())?;
            let is_same =
                |other: (&str, u32)| other.0.eq_ignore_ascii_case(stem) && other.1 == number;
            self.nodes().find(|node| numbered(self.name(*node)).is_some_and(is_same))
        })
    }

    /// Reads one node or a range such as `S1-S3`, and returns the first and the last node.
    fn take_range(&self, words: &mut Words<'_>) -> Option<[NodeId; 2]> {
        let ends = |range: Range| {
            let first = self.node_without_zeros(&range.first)?;
            let last = self.node_without_zeros(&range.last)?;
            let are_names = words.0[..range.length].iter().all(|it| self.node(&it.text).is_some());
            (first < last && !are_names).then_some(([first, last], range.length))
        };
        let single = || Some(([self.node_without_zeros(&words.0.first()?.text)?; 2], 1));
        let (ends, length) = Range::at_start(words.0).and_then(ends).or_else(single)?;
        words.0 = &words.0[length..];
        Some(ends)
    }

    /// Reads `the coordinator` or `all participants`.
    fn take_class(&self, words: &mut Words<'_>) -> Option<&[NodeId]> {
        let mut rest = *words;
        (!self.classes.is_empty() && rest.take("all the|all|both|the")).then_some(())?;
        let roles = Vec::from_iter(self.classes.iter().map(|(role, _)| *role));
        let index = super::role_line::take_role(&roles, &mut rest)?;
        *words = rest;
        Some(&self.classes[index].1)
    }

    /// Reads `the leader`, or `the primary` unless a node is called that.
    fn take_leader(&self, words: &mut Words<'_>) -> bool {
        self.has_leaders()
            && (words.take("the leader|leader")
                || words.0.first().is_some_and(|first| first.is("the"))
                    && self.node("primary").is_none()
                    && words.take("the primary"))
    }

    /// Reads the nodes that come next, if there are any.
    pub(crate) fn take_nodes(&self, words: &mut Words<'_>) -> Vec<Who> {
        let mut nodes = Vec::new();
        loop {
            if let Some([first, last]) = self.take_range(words) {
                nodes.extend((first.0..=last.0).map(|index| Who::Node(NodeId(index))));
            } else if let Some(class) = self.take_class(words) {
                nodes.extend(class.iter().copied().map(Who::Node));
            } else if self.take_leader(words) {
                nodes.push(Who::Leader);
            } else if words.take("all nodes|all servers|all|everyone") {
                nodes.push(Who::All);
            } else {
                return nodes;
            }
        }
    }

    /// Reads one node or more, and nothing else.
    pub(crate) fn only_nodes(&self, mut words: Words<'_>) -> Result<Vec<Who>, String> {
        let nodes = self.take_nodes(&mut words);
        match words.is_empty() && !nodes.is_empty() {
            true => Ok(nodes),
            false => Err(self.no_node(words)),
        }
    }

    /// The error for words that should have begun with a node.
    pub(crate) fn no_node(&self, words: Words<'_>) -> String {
        // A line cannot use the picture's name, which may be reworded or translated.
        let nodes =
            list(&Vec::from_iter(self.nodes().map(|node| match self.names_in_prose(node)[..] {
                [id, shown, ..] => format!("{id} ({shown})"),
                _ => self.name(node).to_owned(),
            })));
        match words.first_text() {
            "" => format!("a node is missing; the nodes are {nodes}"),
            _ if words.are("the leader|leader") => format!("{} has no leader", self.about().id),
            name => format!("there is no node {}; the nodes are {nodes}", quoted(name)),
        }
    }

    /// Reads one of these names, or its plural, and returns its index.
    pub(crate) fn take_one_of(&self, words: &mut Words<'_>, names: &[&str]) -> Option<usize> {
        words.take_name(|written| {
            let exact = names.iter().position(|name| name.eq_ignore_ascii_case(written));
            exact.or_else(|| names.iter().position(|name| is_name_or_plural(written, name)))
        })
    }

    /// The error for a name that the protocol does not have.
    pub(crate) fn unknown(&self, kind: &str, written: &str, known: &[&str]) -> String {
        let (id, name) = (self.about().id, quoted(written));
        if known.is_empty() {
            return format!("{id} has no {kind}");
        }
        let known = self.lab.nearest_first(written, known);
        match written {
            "" => format!("the {kind} is missing; {id} has {known}"),
            _ => format!("{id} has no {kind} {name}; it has {known}"),
        }
    }

    /// Reads a duration, and nothing else.
    pub(crate) fn span(&self, words: Words<'_>) -> Result<Span, String> {
        let text = words.written();
        let error =
            || amounts::ambiguity(&text).unwrap_or(is_no(&text, "duration such as 200ms or 2s"));
        amounts::span(&text).ok_or_else(error)
    }

    /// Reads a range of durations, or a single one as both ends.
    pub(crate) fn spans(&self, words: Words<'_>) -> Result<[Span; 2], String> {
        let text = words.written();
        let error = || is_no(&text, "duration or range such as 10ms or 10ms to 15ms");
        amounts::spans(&text).ok_or_else(|| amounts::ambiguity(&text).unwrap_or_else(error))
    }

    /// What follows a node, with a phrase of the protocol replaced by the words that it stands for.
    /// The name of a field that is longer than the phrase stays as it is.
    pub(crate) fn rephrased(&self, words: Words<'_>) -> Option<Vec<Word>> {
        let mut after_field = words;
        let has_field = after_field.take("has|have")
            && self.take_one_of(&mut after_field, &self.facts.fields).is_some();
        self.vocabulary.phrases.iter().find_map(|(phrases, meaning)| {
            let mut rest = words;
            let applies = rest.take(phrases) && !(has_field && after_field.0.len() < rest.0.len());
            Some([&super::words::split(applies.then_some(meaning)?).ok()?[..], rest.0].concat())
        })
    }

    /// The phrase of the protocol that stands for exactly these words, or else the words.
    pub(crate) fn phrase_for<'w>(&self, words: &'w str) -> &'w str {
        let found = self.vocabulary.phrases.iter().find(|(_, meaning)| *meaning == words);
        found.and_then(|(phrases, _)| phrases.split('|').next()).unwrap_or(words)
    }
}
