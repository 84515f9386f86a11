//! A moment of a run as the layout reads it.

use super::clients::{Answer, Request};
use super::direction::Direction;
use super::scene::Scene;
use super::source::{Argument, Source};
use faultline_kernel::illustration::{Illustration, Phrase, Sign};
use faultline_kernel::{NodeId, ProtocolInfo, Span, Time, Value};
use faultline_sim::ClientId;

/// The signs that a protocol uses, by their names.
pub type Signs = &'static [(&'static str, &'static icondata_core::Icon)];

/// The nodes of a data centre, and the latency to the others if that is the same for all.
pub type Site = (Vec<NodeId>, Option<Span>);

/// All that a picture shows.
pub struct ShownRun<'a> {
    /// The kinds of roles and messages that the protocol has.
    pub protocol: &'static ProtocolInfo,
    /// The nodes, the messages and the network.
    pub scene: &'a Scene,
    /// What the protocol wants shown.
    pub illustration: Illustration,
    /// The signs of the illustration.
    pub signs: Signs,
    /// The last violation of what was promised.
    pub violation: Option<Violation>,
    /// The data centres.
    pub sites: &'a [Site],
    /// How long a message takes on average.
    pub latency: Span,
    /// What a story adds.
    pub direction: Direction<'a>,
    /// The texts, and what has happened lately.
    pub source: &'a dyn Source,
}

/// A property that broke.
#[derive(Clone, Copy)]
pub struct Violation {
    /// The id of the property.
    pub property: &'static str,
    /// When it broke.
    pub time: Time,
    /// The node at which it showed.
    pub node: Option<NodeId>,
}

impl ShownRun<'_> {
    /// Whether the properties were promised for what a node did at a time.
    #[must_use]
    pub fn is_promised(&self, time: Time, node: Option<NodeId>) -> bool {
        !node.is_some_and(|node| self.illustration.unpromised.contains(&(time, node)))
    }

    /// Whether there is a violation that no earlier step has shown.
    pub(crate) fn is_violation_new(&self) -> bool {
        let now = self.scene.moment.time;
        self.violation.is_some_and(|it| !self.direction.has_step_within(it.time..now))
    }

    /// Whether an earlier step of the story has shown what happened at a time.
    pub(crate) fn was_shown(&self, time: Time) -> bool {
        self.direction.has_story() && self.direction.has_step_within(time..self.scene.moment.time)
    }

    /// The elements of a sign.
    pub(crate) fn sign(&self, sign: Sign) -> &'static str {
        let own = self.signs.iter().find(|(name, _)| *name == sign.name());
        let shared = if sign == Sign::CROWN { icondata_lu::LuCrown } else { icondata_lu::LuServer };
        own.map_or(shared, |(_, icon)| icon).data
    }

    /// A phrase in words.
    pub(crate) fn say(&self, phrase: &Phrase) -> String {
        self.source.phrase(phrase)
    }

    /// A message that all protocols share.
    pub(crate) fn shared(&self, id: &str, arguments: &[(&'static str, Argument)]) -> String {
        self.source.say(&[id], arguments).unwrap_or_else(|| id.to_owned())
    }

    /// The same without arguments.
    pub(crate) fn plain(&self, id: &str) -> String {
        self.shared(id, &[])
    }

    /// The text whose id has these parts, if there is one.
    pub(crate) fn say_if_known(
        &self,
        id: &[&str],
        values: &[(&'static str, Value)],
    ) -> Option<String> {
        let arguments: Vec<_> =
            values.iter().map(|(name, value)| (*name, (*value).into())).collect();
        self.source.say(id, &arguments)
    }

    /// The name of one of the protocol's messages or properties; its id if it has none.
    pub(crate) fn name_of_kind(&self, group: &str, id: &str) -> String {
        self.source.say(&[self.protocol.id, group, id], &[]).unwrap_or_else(|| id.to_owned())
    }

    /// What a node is called.
    pub(crate) fn name(&self, node: NodeId) -> String {
        self.source.show(Value::Node(node))
    }

    /// A length of time with its unit.
    pub(crate) fn span(&self, span: Span) -> String {
        self.source.show(Value::Span(span))
    }

    /// What the protocol calls a client, if it has a word for them.
    pub(crate) fn own_client_name(&self, client: ClientId) -> Option<String> {
        let id = [self.protocol.id, "picture", "client"];
        self.source.say(&id, &[("client", client.to_string().into())])
    }

    /// What a client is called.
    pub(crate) fn client_name(&self, client: ClientId) -> String {
        let shared = || self.shared("picture-client", &[("client", client.to_string().into())]);
        self.own_client_name(client).unwrap_or_else(shared)
    }

    /// A request in a few words, if the protocol has them.
    pub(crate) fn request_words(&self, request: &Request) -> Option<String> {
        self.say_if_known(&[self.protocol.id, "request", request.kind.id, "short"], &request.values)
    }

    /// An answer in a few words, if the protocol has them.
    pub(crate) fn answer_words(&self, answer: &Answer) -> Option<String> {
        let values = [("value", answer.value), ("node", answer.node.into())];
        self.say_if_known(&[self.protocol.id, "answer", answer.kind.id, "short"], &values)
    }
}
