//! The pictures: values go from the proposers straight to the acceptors, and on to learners and
//! coordinators, beside the table of all rounds; or the same along the time.

mod cards;
mod rounds;

use super::FastPaxos;
use super::protocol_info::note;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds, ballot_of, first_choices};
use crate::shared::consensus::ballot_lanes::{BallotLanes, chosen_bands, stages};
use crate::shared::consensus::ballot_table::BallotTable;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneMessages, Lanes, Phrase,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Note, Span, Value};

type Moment<'a> = Illustrated<'a, FastPaxos>;

/// The least and the most time in which message delays are shown.
const WINDOW_US: [u64; 2] = [12_000, 400_000];
/// Of how many of the latest deeds the messages are drawn.
const SENDERS_MAX: usize = 64;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, roles) = (Illustration::default(), moment.config.roles);
    let (deeds, acceptors) = (deeds(moment), nodes(roles.acceptors()).collect::<Vec<_>>());
    let choices = deeds.choices(&|round| moment.config.quorum(round).enough);
    picture.cards = cards::all(moment);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture.structure = Structure::Tiers(Vec::from([
        nodes(roles.proposers()).collect(),
        acceptors.clone(),
        nodes(roles.coordinators()).chain(nodes(roles.learners())).collect(),
    ]));
    if matches!(moment.focus, "delays" | "timeline") {
        // The bars have the values.
        picture.cards.iter_mut().for_each(|card| card.is_filled = false);
        let lanes = timeline(moment, &deeds, &acceptors, &first_choices(choices));
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else {
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        picture.figure = Some(Figure::Grid(rounds::grid(moment, &table)));
        // Between several coordinators, the arrows of old votes would hide the present ones.
        let is_crowded = roles.coordinators().len() > 1;
        picture.figure_place = FigurePlace::Right(if is_crowded { 48 } else { 44 });
        let sources = acceptors.iter().filter(|_| !is_crowded).filter_map(|it| source(&deeds, *it));
        picture.traces = Some(sources.collect());
    }
    picture.stage_needed = Some([900, 520]);
    picture
}

fn deeds(moment: &Moment<'_>) -> Deeds {
    const SAVED: &[u8] =
        &[note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS, note::ACCEPTS_FAST];
    const OTHERS: &[u8] = &[
        note::PREPARES,
        note::PREPARES_FAST,
        note::OPENS,
        note::PROPOSES,
        note::ADOPTS,
        note::MUST_GUESS,
        note::ADOPTS_THE_ONLY,
        note::IGNORES,
        note::RECOVERS,
        note::IS_PREEMPTED,
        note::SENDS_TO_ALL,
        note::FORGETS_PROMISE,
        note::LEARNS,
        note::LEARNS_FAST,
    ];
    Deeds::of(moment, [SAVED, OTHERS], act, |disk| (disk.promised, disk.accepted))
}

fn act(told: &Note) -> (Value, Act) {
    let [first, second, third, fourth] = told.args;
    match told.kind {
        note::PREPARES | note::PREPARES_FAST => (first, Act::Starts),
        note::OPENS => (first, Act::Proposes(Value::Nothing)),
        note::RECOVERS => (second, Act::Proposes(third)),
        note::IS_PREEMPTED => (first, Act::Stops),
        note::SENDS_TO_ALL => (Value::Nothing, Act::Sends(first)),
        note::PROMISES => (second, Act::Promises(None)),
        note::PROMISES_AND_REPORTS => (second, Act::Promises(Some((ballot_of(fourth), third)))),
        note::ACCEPTS | note::ACCEPTS_FAST => (second, Act::Accepts(first)),
        note::FORGETS_PROMISE => (first, Act::Forgets),
        note::LEARNS | note::LEARNS_FAST => (Value::Nothing, Act::Learns(first)),
        _ => (first, Act::Proposes(second)),
    }
}

/// An arrow to an acceptor from the node whose value it has accepted last.
fn source(deeds: &Deeds, acceptor: NodeId) -> Option<Trace> {
    let is_vote = |deed: &&Deed| deed.node == acceptor && matches!(deed.act, Act::Accepts(_));
    let vote = deeds.0.iter().rfind(is_vote)?;
    let Act::Accepts(value) = vote.act else { return None };
    let proposal = deeds.in_ballot(vote.ballot).find(|deed| deed.act == Act::Proposes(value));
    let sent = || deeds.0.iter().find(|deed| deed.act == Act::Sends(value));
    Some(Trace::arrow(proposal.or_else(sent)?.node, acceptor, Tint::Of(value)))
}

/// The proposers are above the acceptors, and those who count the votes below them.
fn timeline(moment: &Moment<'_>, deeds: &Deeds, acceptors: &[NodeId], choices: &[Choice]) -> Lanes {
    let roles = moment.config.roles;
    let order = [roles.proposers(), roles.acceptors(), roles.coordinators(), roles.learners()];
    let mut lanes = Lanes::new(order.into_iter().flat_map(nodes).collect());
    if moment.focus == "delays" {
        lanes.messages = LaneMessages::Described;
        lanes.bands = delays(deeds, moment.config.classic_quorum.enough);
        lanes.arrows = arrows(moment, deeds);
        let first = lanes.bands.first().map_or(moment.now, |band| band.from);
        let shown = moment.now.since(first).0 + WINDOW_US[0] / 4;
        lanes.window = Some(Span(shown.clamp(WINDOW_US[0], WINDOW_US[1])));
    } else {
        lanes.messages = LaneMessages::Only(&["report", "accept"]);
        lanes.bands = chosen_bands(choices);
    }
    // The promises for the first round come before any client, and matter to none.
    let is_shown =
        |deed: &Deed| deed.ballot.0 != 1 || !matches!(deed.act, Act::Starts | Act::Promises(None));
    let shown: Vec<Deed> = deeds.0.iter().copied().filter(is_shown).collect();
    BallotLanes::new(lanes, acceptors, &|_, _| Tint::Plain).with(&shown, &moment.past.crashes())
}

/// The messages that a node waits for: proposals to the acceptors, the votes of a collision to
/// the coordinators, and other votes to the learners. Votes need no words beside their bars.
fn arrows(moment: &Moment<'_>, deeds: &Deeds) -> Vec<LaneArrow> {
    let (roles, mut arrows) = (moment.config.roles, Vec::new());
    for deed in &deeds.0[deeds.0.len().saturating_sub(SENDERS_MAX)..] {
        let is_rival = |it: &Deed| matches!(it.act, Act::Accepts(_)) && it.act != deed.act;
        let (peers, words, value) = if let Act::Accepts(value) = deed.act {
            let collides = deeds.in_ballot(deed.ballot).any(is_rival);
            (if collides { roles.coordinators() } else { roles.learners() }, None, value)
        } else if let Act::Sends(value) = deed.act {
            (roles.acceptors(), Some(Phrase::of(value)), value)
        } else if let Act::Proposes(value) = deed.act {
            let id = if value == Value::Nothing { "accept-any" } else { "accept" };
            let words = Phrase::new(id).with("ballot", deed.ballot).with("value", value);
            (roles.acceptors(), Some(words), value)
        } else {
            continue;
        };
        let tint = if value == Value::Nothing { Tint::Plain } else { Tint::Of(value) };
        let arrow = LaneArrow::sent(deed.node, deed.time, words, tint);
        arrows.extend(nodes(peers).map(|peer| arrow.clone().with_peer(peer)));
    }
    arrows
}

/// A band for each message delay from the first proposal on, until a node knows the chosen value or
/// a timeout starts another round. One to the acceptors ends when a majority has voted.
fn delays(deeds: &Deeds, majority: u32) -> Vec<Band> {
    let (mut beginnings, mut end, mut votes) = (Vec::new(), None, 0);
    for deed in deeds.0.iter().skip_while(|deed| !matches!(deed.act, Act::Sends(_))) {
        votes += u32::from(matches!(deed.act, Act::Accepts(_)));
        let begins = match beginnings.len() {
            0 => true,
            2 => matches!(deed.act, Act::Proposes(_)),
            1 | 3 => votes >= majority,
            _ => false,
        };
        if matches!(deed.act, Act::Learns(_) | Act::Starts) {
            end = Some(deed.time);
            break;
        } else if begins {
            let number = beginnings.len() as u64 + 1;
            let tint = if number <= 2 { Tint::Good } else { Tint::Warning };
            beginnings.push((deed.time, Phrase::new("delay").with("number", number), tint));
            votes = 0;
        }
    }
    stages(beginnings, end)
}
