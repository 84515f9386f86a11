//! The views. A phrase `ID` has its text `picture-ID` in `en.ftl`.

use crate::echo::protocol_info::note;
use crate::echo::{Disk, Echo};
use crate::shared::presentation::chips::value;
use crate::shared::presentation::lane_bars::{end_at, latest, switch};
use crate::shared::presentation::travel::{carrying, travelling};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Content, Density, Figure, FigurePlace, Graph, Illustrated, Illustration,
    LaneEvent, Lanes, Noted, Phrase, Row, Sign, Structure, Tint, Token, Trail,
};
use faultline_kernel::{Choice, MessageView, NodeId};

/// How many nodes have a lane in the timeline.
const LANES_MAX: usize = 4;

/// The first is the usual view. Each other one has its name `picture-focus-ID` in `en.ftl`.
#[derive(Choice)]
pub(crate) enum View {
    /// How things are now: which node is waiting for which number.
    Graph,
    /// The graph, and below it the messages along the time.
    Overview,
    /// Only the messages along the time, between the nodes that matter.
    Timeline,
    /// How many replies each node has had.
    Replies,
}

pub(crate) fn illustrate(moment: &Illustrated<'_, Echo>) -> Illustration {
    // Every view is the graph with something added, so a node looks the same in all of them.
    let mut picture = graph(moment);
    let (figure, place) = match moment.view() {
        View::Graph => return with_traffic(picture),
        View::Overview => (Figure::Lanes(lanes(moment, moment.node_ids())), FigurePlace::Below(52)),
        View::Timeline => (Figure::Lanes(timeline(moment)), FigurePlace::Alone),
        View::Replies => (Figure::Bars(replies(moment)), FigurePlace::Beside),
    };
    picture.figure = Some(figure);
    picture.figure_place = place;
    picture.density = Some(Density::Medium);
    picture
}

/// Small boxes in a ring. The layout adds messages, clients, crashes and partitions.
fn graph(moment: &Illustrated<'_, Echo>) -> Illustration {
    let link = |id: NodeId| {
        let neighbour = NodeId((id.0 + 1) % moment.config.nodes);
        match moment.memory(id).and_then(|node| node.asking) {
            Some(_) => Trail::arrow(id, neighbour, Tint::Plain).saying(Phrase::new("awaits-reply")),
            None => Trail::arrow(id, neighbour, Tint::Quiet),
        }
    };
    Illustration {
        cards: moment.nodes().map(|(member, _, disk)| card(moment, member.id, disk)).collect(),
        trails: Some(moment.node_ids().into_iter().map(link).collect()),
        structure: Structure::Ring,
        graph: Some(Graph::of_boxes(2)),
        ..Illustration::default()
    }
}

/// Rows may come and go. `showing` highlights one when a sentence claims its field.
fn card(moment: &Illustrated<'_, Echo>, id: NodeId, disk: &Disk) -> Card {
    let notes = moment.notes(&[note::ASKS, note::ASKS_AGAIN, note::ECHOED]);
    let last = notes.iter().rfind(|noted| noted.node == id);
    // Without a name of its own, a node is called by its id.
    let mut card = Card::new(Sign::SERVER, None);
    if let Some(number) = disk.asking {
        let is_retry = last.is_some_and(|noted| noted.kind == note::ASKS_AGAIN);
        let (label, tint) =
            if is_retry { ("resent", Tint::Warning) } else { ("has-sent", Tint::Plain) };
        let sent = Content::Words(Phrase::new("number").with("number", number), tint);
        card.rows.push(Row::disk(label, sent).showing(&["promised"]));
        card.rows.push(Row::memory("retry", Content::Timer));
    } else if let Some(node) = moment.memory(id) {
        let reply = last.filter(|noted| noted.kind == note::ECHOED && node.echoes > 0);
        let status = reply.map(|it| Phrase::new("came-back").with("number", it.value("number")));
        card.tint = Some(if status.is_some() { Tint::Good } else { Tint::Quiet });
        card.status = Some(status.unwrap_or(Phrase::new("is-idle")));
        card.rows.push(Row::memory("reply-count", Content::plain(Phrase::of(node.echoes))));
    }
    card
}

/// The subject says which nodes matter: for instance one that the reader has crashed or selected.
fn timeline(moment: &Illustrated<'_, Echo>) -> Lanes {
    let mut lanes = lanes(moment, moment.subject.choose(&moment.node_ids(), LANES_MAX));
    lanes.sets_others_aside = true;
    lanes
}

/// The messages along the time, and a bar for each time in which a node waits for a reply.
fn lanes(moment: &Illustrated<'_, Echo>, nodes: Vec<NodeId>) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    // No node remembers when it has waited, but the notes of the run tell it.
    let notes = latest(moment.notes(&[note::ASKS, note::ASKS_AGAIN, note::ECHOED]));
    for Noted { time, node, kind, .. } in notes {
        let waits = Cell::new(Phrase::new("waits"), Tint::Plain, false);
        switch(&mut lanes.bars, node, time, (kind != note::ECHOED).then_some(waits));
        if kind == note::ASKS_AGAIN {
            let words = Some(Phrase::new("timeout"));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes.bars.iter_mut().for_each(|bar| bar.is_timed = bar.until.is_some());
    lanes
}

/// A node counts its replies in memory, so a crash takes its bar away.
fn replies(moment: &Illustrated<'_, Echo>) -> Bars {
    let bar = |id: NodeId| {
        let count = moment.memory(id).map_or(0, |node| u64::from(node.echoes));
        (Phrase::of(id), count, Tint::Good)
    };
    let all = moment.node_ids().into_iter().map(bar);
    Bars::new(Phrase::new("replies-of-each"), all.collect())
}

/// A number travels as a chip, which leaves the row with the same text.
fn with_traffic(picture: Illustration) -> Illustration {
    travelling(picture, token, &["has-sent", "resent"])
}

fn token(kind: &str, fields: &MessageView, _: &Card) -> Option<Token> {
    let text = Phrase::new("number").with("number", value(fields, "number"));
    (kind == "ask").then(|| carrying(text, Tint::Plain, true))
}
