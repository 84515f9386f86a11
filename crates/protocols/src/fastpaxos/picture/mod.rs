//! The pictures: the table of all rounds, beside the nodes or alone, the rounds along the time, or
//! the way of a value through them.

mod cards;
mod delays;
mod handover;
mod rounds;

use super::FastPaxos;
use super::protocol_info::note;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds, ballot_of, first_choices};
use crate::shared::consensus::ballot_lanes::{BallotLanes, Style, chosen_bands};
use crate::shared::consensus::ballot_table::BallotTable;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, LaneMessages, Lanes, Phrase, Structure, Tint,
    Trace,
};
use faultline_kernel::{NodeId, Note, Value};

type Moment<'a> = Illustrated<'a, FastPaxos>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, roles) = (Illustration::default(), moment.config.roles);
    let (deeds, acceptors) = (deeds(moment), nodes(roles.acceptors()).collect::<Vec<_>>());
    let choices = deeds.choices(&|round| moment.config.quorum(round).enough);
    picture.cards = cards::all(moment);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    if matches!(moment.focus, "delays" | "fast-path" | "timeline") {
        // The lanes have the values.
        picture.cards.iter_mut().for_each(|card| card.is_filled = false);
        let lanes = match moment.focus {
            "timeline" => timeline(moment, &deeds, &acceptors, &first_choices(choices)),
            _ => delays::lanes(moment, &deeds),
        };
        // What a coordinator learns on the side has no arrow, and would have no cause.
        for (card, (member, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
            let knows = node.is_some_and(|node| node.chosen.is_some());
            if knows && roles.coordinators().contains(&member.id.0) {
                (card.status, card.tint) = (Some(Phrase::new("stands-by")), Some(Tint::Plain));
            }
        }
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else if matches!(moment.focus, "history" | "handover") {
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        picture.figure = Some(match moment.focus {
            "history" => Figure::Grid(rounds::grid(moment, &table)),
            _ => Figure::Tree(handover::board(moment, &table)),
        });
        picture.figure_place = FigurePlace::Alone;
        picture.stage_needed =
            Some(if moment.focus == "history" { [700, 420] } else { [900, 520] });
        return picture;
    } else {
        // All others talk to the acceptors, which stand beside their rows.
        let first = roles.proposers().start;
        let others = [first..first + 1, roles.coordinators(), first + 1..roles.proposers().end];
        let others: Vec<NodeId> = others.into_iter().flat_map(nodes).collect();
        let is_full = others.len() >= acceptors.len();
        let mut tiers = Vec::from([others, acceptors.clone()]);
        match is_full {
            true => {
                tiers[0] = nodes(roles.proposers()).collect();
                tiers.push(nodes(roles.coordinators()).chain(nodes(roles.learners())).collect());
            }
            false => tiers[0].extend(nodes(roles.learners())),
        }
        picture.structure = Structure::Tiers(tiers);
        // Among several coordinators, the learners are beside the point.
        for learner in nodes(roles.learners()).filter(|_| roles.coordinators().len() > 1) {
            picture.cards[learner.index()].is_idle = true;
        }
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        picture.figure = Some(Figure::Grid(rounds::grid(moment, &table)));
        picture.figure_place = FigurePlace::Right(48);
        // Once a value is chosen, the table has all that matters of where it came from.
        let has_sources = !is_full && choices.is_empty() && moment.focus != "promises";
        let sources = acceptors.iter().filter(|_| has_sources).filter_map(|it| source(&deeds, *it));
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

/// An arrow to an acceptor from the node whose value it has accepted, until the next round begins.
fn source(deeds: &Deeds, acceptor: NodeId) -> Option<Trace> {
    let is_vote = |deed: &&Deed| deed.node == acceptor && matches!(deed.act, Act::Accepts(_));
    let vote = deeds.0.iter().rfind(is_vote)?;
    let Act::Accepts(value) = vote.act else { return None };
    let begins = |it: &&Deed| matches!(it.act, Act::Starts | Act::Proposes(_));
    deeds.0.iter().rfind(begins).filter(|it| it.ballot == vote.ballot && it.time <= vote.time)?;
    let proposal = deeds.in_ballot(vote.ballot).find(|deed| deed.act == Act::Proposes(value));
    let sent = || deeds.0.iter().find(|deed| deed.act == Act::Sends(value));
    Some(Trace::arrow(proposal.or_else(sent)?.node, acceptor, Tint::Of(value)))
}

/// The proposers are above the acceptors, and those who count the votes below them.
fn timeline(moment: &Moment<'_>, deeds: &Deeds, acceptors: &[NodeId], choices: &[Choice]) -> Lanes {
    let roles = moment.config.roles;
    let order = [roles.proposers(), roles.acceptors(), roles.coordinators(), roles.learners()];
    let mut lanes = Lanes::new(order.into_iter().flat_map(nodes).collect());
    lanes.messages = LaneMessages::Only(&["report", "accept"]);
    lanes.bands = chosen_bands(choices);
    // The promises for the first round come before any client, and matter to none.
    let is_shown =
        |deed: &Deed| deed.ballot.0 != 1 || !matches!(deed.act, Act::Starts | Act::Promises(None));
    let shown: Vec<Deed> = deeds.0.iter().copied().filter(is_shown).collect();
    let drawn = BallotLanes::new(lanes, Style::Votes, acceptors, &|_, _| Value::Nothing);
    drawn.with(&shown, &moment.past.crashes())
}
