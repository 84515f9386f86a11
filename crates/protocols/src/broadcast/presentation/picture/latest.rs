//! The latest broadcast: who has it, and over which links it came.

use super::{Moment, View, joins, links};
use crate::broadcast::protocol_info::note;
use crate::shared::presentation::picture_parts::{disc, key_of_discs};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Noted, Phrase, Row, SideCount, Tint, Trail,
};

/// Among how many of its last deliveries a node is searched for the latest broadcast.
const RECENT_MAX: usize = 32;

pub(super) struct Latest<'a> {
    pub(super) moment: &'a Moment<'a>,
    /// The note of its origin, if there has been a broadcast.
    pub(super) begun: Option<Noted>,
    /// The copies that have arrived since, each delivered or answered with PRUNE.
    pub(super) copies: Vec<Noted>,
}

impl<'a> Latest<'a> {
    pub(super) fn of(moment: &'a Moment<'a>) -> Self {
        let mut notes = moment.notes(&[note::BEGINS_BROADCAST, note::DELIVERS, note::PRUNES]);
        let begin = notes.iter().rposition(|noted| noted.kind == note::BEGINS_BROADCAST);
        let copies = begin.map(|begin| notes.split_off(begin + 1)).unwrap_or_default();
        Self { moment, begun: begin.map(|begin| notes[begin]), copies }
    }

    fn is(&self, origin: Option<NodeId>, number: Option<u64>) -> bool {
        self.begun.is_some_and(|it| Some(it.node) == origin && it.number("number") == number)
    }

    /// How often a node has delivered it.
    pub(super) fn times_delivered(&self, node: NodeId) -> u64 {
        let Some(node) = self.moment.memory(node) else { return 0 };
        let recent = node.delivered.iter_from(node.delivered.len().saturating_sub(RECENT_MAX));
        recent.filter(|id| self.is(Some(id.origin), Some(id.sequence.into()))).count() as u64
    }

    /// Who has brought it to whom, the earliest first.
    pub(super) fn deliveries(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let own =
            self.copies.iter().filter(|it| self.is(it.node_id("origin"), it.number("number")));
        own.filter_map(|delivery| Some((delivery.node_id("from")?, delivery.node)))
    }

    /// The graph from which every view starts: who has it, and the links.
    /// An eager one is an arrow if it has brought the broadcast.
    pub(super) fn graph(&self) -> Illustration {
        let mut links = links(self.moment);
        for link in links.iter_mut().filter(|link| !link.is_weak && self.begun.is_some()) {
            link.tint = Tint::Good;
            if let Some((from, to)) = self.deliveries().find(|(from, to)| joins(link, *from, *to)) {
                *link = Trail::arrow(from, to, Tint::Good);
            }
        }
        let (mut picture, mut graph) = (Illustration::default(), Graph::default());
        let members = self.moment.members.iter().map(|member| member.id);
        picture.cards = members.clone().map(|node| self.card(node)).collect();
        graph.key = key_of_discs(&picture.cards);
        graph.routine = Some(Phrase::new("routine"));
        // A count that came with the first broadcast would move the nodes of a story.
        let is_counted =
            matches!(self.moment.view(), View::Graph) || !self.moment.subject.cut_off.is_empty();
        if self.begun.is_some() && is_counted {
            graph.count =
                SideCount::Nodes(members.map(|it| self.times_delivered(it) > 0).collect());
        }
        picture.graph = Some(graph);
        picture.trails = Some(links);
        picture.has_much_traffic = true;
        picture
    }

    fn card(&self, node: NodeId) -> Card {
        let Some(memory) = self.moment.memory(node) else { return Card::default() };
        let (status, tint, is_filled) = match self.times_delivered(node) {
            0 if !memory.missing.is_empty() => ("announced", Tint::Warning, false),
            0 if self.begun.is_none() => ("node", Tint::Plain, false),
            0 => ("lacks-message", Tint::Plain, false),
            1 => ("has-message", Tint::Good, true),
            _ => ("repeated", Tint::Warning, true),
        };
        let mut card = disc(Phrase::new(status), tint, is_filled);
        let count = Content::plain(Phrase::of(memory.delivered.len() as u64));
        card.rows.push(Row::memory("delivered", count).showing(&["delivered"]).detail());
        card
    }
}
