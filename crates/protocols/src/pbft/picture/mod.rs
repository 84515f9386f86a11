//! The picture is Figure 1 of the paper: a lane for each client and replica, in the phases of a
//! request. Each replica shows the certificate that it is filling, or else what it has executed.
//! Where quorums are too small, the picture shows those instead.

mod quorums;

use super::node_state::{Client, Node, Replica};
use super::protocol_info::note;
use super::{Config, Pbft, show};
use crate::shared::consensus::ballot_picture::name;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow,
    LaneEvent, Lanes, PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, Value};

/// How many executed requests a card lists; none has space for more.
const EXECUTED_MAX: u64 = 6;

/// The notes that lanes are made of.
const NOTES: [u8; 15] = [
    note::ASKS,
    note::ASKS_ALL,
    note::BELIEVES,
    note::BELIEVES_FIRST,
    note::PROPOSES,
    note::ACCEPTS,
    note::PREPARES,
    note::EXECUTES,
    note::SUSPECTS_PRIMARY,
    note::WAITS_FOR_VIEW,
    note::JOINS_VIEW_CHANGE,
    note::BEGINS_VIEW,
    note::LIES_ABOUT_NUMBER,
    note::CONFIRMS,
    note::LIES_TO_CLIENT,
];
/// How many of the latest ones; lanes have no space for more.
const NOTES_MAX: usize = 400;

pub(super) fn illustrate(moment: &Illustrated<'_, Pbft>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match node {
            Some(Node::Replica(replica)) => replica_card(config, member.id, replica, true),
            Some(Node::Client(client)) => client_card(config, member, client),
            None if config.is_replica(member.id) => {
                replica_card(config, member.id, &disk.replica.clone().unwrap_or_default(), false)
            }
            None => client_card(config, member, &Client::default()),
        });
    }
    if quorums::is_subject(config) {
        quorums::show(moment, &mut picture);
        return picture;
    }
    let mut nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    nodes.rotate_left(config.replicas() as usize);
    let mut lanes = Lanes::new(nodes);
    let notes = moment.past.notes(&NOTES);
    let notes = &notes[notes.len().saturating_sub(NOTES_MAX)..];
    lanes.bands = phases(notes);
    // Where replicas prepared is marked only for the last number: there is no space for more.
    let last = notes.iter().rfind(|it| it.2.kind == note::PREPARES).map(|it| it.2.args[2]);
    let is_shown =
        |(.., told): &&PastNote| told.kind != note::PREPARES || Some(told.args[2]) == last;
    lanes.events = notes.iter().filter(is_shown).filter_map(|note| event(config, note)).collect();
    lanes.arrows = notes.iter().filter_map(arrow).collect();
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

fn replica_card(config: &Config, me: NodeId, replica: &Replica, is_up: bool) -> Card {
    let is_primary = config.primary(replica.view) == me && !replica.changing;
    let is_traitor = config.is_traitor(me);
    let sign = match (is_traitor, is_primary) {
        (true, _) => Sign::new("VenetianMask"),
        (false, true) => Sign::CROWN,
        (false, false) => Sign::SERVER,
    };
    let mut card = Card::new(sign, None);
    card.chip = Some((Phrase::new("view").with("view", replica.view), Tint::Plain));
    card.tint = is_traitor.then_some(Tint::Warning);
    let votes = show::vote_count(config, replica).filter(|_| is_up && !is_traitor);
    let slot = replica.log.get(&(replica.executed + 1));
    card.status = match (&votes, slot.and_then(|slot| slot.proposal)) {
        (Some(votes), Some(command)) if !replica.changing => {
            let phrase = Phrase::new(if is_primary { "needs-votes" } else { "was-told" });
            let phrase = phrase.with("count", votes.enough).with("number", replica.executed + 1);
            Some(phrase.with_phrase("command", kv_picture::command(command, false).text))
        }
        _ => (is_traitor && is_primary).then(|| Phrase::new("lying-primary")),
    };
    let prepared = slot.and_then(|slot| slot.prepared);
    let label = match prepared {
        _ if replica.changing => "view-changes",
        Some(prepared) if prepared.view == replica.view => "commits",
        _ => "prepares",
    };
    card.rows.push(match votes {
        Some(votes) => Row::memory(label, Content::Votes(votes)),
        // What a traitor believes says nothing about what it does.
        None if is_traitor => Row::memory("may-lie", Content::Blank),
        None => Row::disk("executed", executed(replica)),
    });
    card
}

fn executed(replica: &Replica) -> Content {
    let slots = replica.log.range(replica.executed.saturating_sub(EXECUTED_MAX) + 1..);
    let commands = slots.filter_map(|(_, slot)| slot.executed);
    let cells: Vec<Cell> = commands.map(|command| kv_picture::command(command, true)).collect();
    let hidden = replica.executed.saturating_sub(cells.len() as u64);
    Content::Log(cells, hidden)
}

fn client_card(config: &Config, member: &NodeSpec, client: &Client) -> Card {
    let name = name("client-node", member).with("count", config.clients);
    let mut card = Card::new(Sign::new("Laptop"), Some(name));
    card.status = Some(match (client.queue.front(), client.believed) {
        (Some(_), _) => Phrase::new("needs-replies").with("count", config.replies() as u64),
        (None, Some((_, outcome))) => Phrase::new("believes").with("result", show::result(outcome)),
        (None, None) => Phrase::new("is-idle"),
    });
    let reply = |(from, (outcome, _)): (&NodeId, &(_, u64))| {
        let text = Phrase::new("reply").with("result", show::result(*outcome));
        Cell::new(text, if config.is_traitor(*from) { Tint::Warning } else { Tint::Good }, false)
    };
    card.rows.push(Row::memory(
        "replies",
        Content::Cells(client.replies.iter().map(reply).collect(), 0),
    ));
    card
}

/// The phases of the paper, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Idle,
    Request,
    PrePrepare,
    Prepare,
    Commit,
    Reply,
    ViewChange,
}

/// A phase begins when the first node enters it. It lasts until the next one, or until a client has
/// its result; a new view begins the phases again.
fn phases(notes: &[PastNote]) -> Vec<Band> {
    let (mut bands, mut present) = (Vec::<Band>::new(), Phase::Idle);
    for (time, _, told) in notes {
        let (phase, id) = match told.kind {
            note::ASKS => (Phase::Request, "request"),
            note::PROPOSES | note::LIES_ABOUT_NUMBER => (Phase::PrePrepare, "pre-prepare"),
            note::ACCEPTS => (Phase::Prepare, "prepare"),
            note::PREPARES => (Phase::Commit, "commit"),
            note::EXECUTES => (Phase::Reply, "reply-phase"),
            note::SUSPECTS_PRIMARY => (Phase::ViewChange, "view-change"),
            note::BEGINS_VIEW => (Phase::PrePrepare, "new-view"),
            note::BELIEVES | note::BELIEVES_FIRST => (Phase::Idle, ""),
            _ => continue,
        };
        let goes_back = told.kind == note::BEGINS_VIEW || phase == Phase::Idle;
        // A replica that lags behind a finished request begins nothing.
        let is_late = present == Phase::Idle && [Phase::Commit, Phase::Reply].contains(&phase);
        if goes_back || (phase > present && !is_late) {
            present = phase;
            if let Some(last) = bands.last_mut() {
                last.until.get_or_insert(*time);
            }
            if phase != Phase::Idle {
                let tint = if phase == Phase::ViewChange { Tint::Warning } else { Tint::Plain };
                bands.push(Band::new(*time, Phrase::new(id), tint));
            }
        }
    }
    bands
}

/// A note has only the text of a command. A write of one digit gets the colour of its value.
fn tint_of(command: Value) -> Tint {
    let Value::Label(text) = command else { return Tint::Plain };
    let digit = text.as_str().chars().next_back().and_then(|last| last.to_digit(10));
    digit.map_or(Tint::Plain, |digit| Tint::Hue(digit.into()))
}

fn numbered(command: Value, number: Value) -> Phrase {
    Phrase::new("numbered").with("number", number).with("command", command)
}

/// A number that a primary has given, or a traitor has told a replica, is hollow. What a replica
/// has executed is filled.
fn event(config: &Config, (time, node, told): &PastNote) -> Option<LaneEvent> {
    let [first, second, third, _] = told.args;
    let is_from_traitor = matches!(first, Value::Node(primary) if config.is_traitor(primary));
    let (command, words, stamp) = match told.kind {
        note::ACCEPTS if is_from_traitor => (second, None, Some((third, false))),
        note::PROPOSES => (first, None, Some((second, false))),
        note::PREPARES => (second, Some("prepared"), None),
        note::EXECUTES => (first, Some("executes"), Some((second, true))),
        _ => return None,
    };
    let tint = tint_of(command);
    let mut event = LaneEvent::new(*node, *time, words.map(Phrase::new), tint);
    let cell = |(number, filled)| Cell::new(numbered(command, number), tint, filled);
    event.stamp.extend(stamp.map(cell));
    Some(event)
}

/// Messages have the colour of their request. The phase says what they are, so only requests and
/// what a traitor says have words.
fn arrow((time, node, told): &PastNote) -> Option<LaneArrow> {
    let [first, second, third, _] = told.args;
    let (words, tint) = match told.kind {
        note::ASKS => (Some(Phrase::of(first)), tint_of(first)),
        note::PROPOSES | note::EXECUTES => (None, tint_of(first)),
        note::ASKS_ALL | note::ACCEPTS | note::PREPARES | note::CONFIRMS => (None, tint_of(second)),
        note::LIES_ABOUT_NUMBER => (Some(numbered(second, third)), tint_of(second)),
        note::LIES_TO_CLIENT => (Some(Phrase::new("lie").with("value", second)), Tint::Warning),
        note::SUSPECTS_PRIMARY | note::WAITS_FOR_VIEW | note::JOINS_VIEW_CHANGE => {
            (None, Tint::Warning)
        }
        note::BEGINS_VIEW => (None, Tint::Plain),
        _ => return None,
    };
    let arrow = LaneArrow::sent(*node, *time, words, tint);
    // A traitor says something else to each node, which its note names first.
    let Value::Node(peer) = first else { return Some(arrow) };
    Some(if told.kind == note::ACCEPTS { arrow } else { arrow.with_peer(peer) })
}
