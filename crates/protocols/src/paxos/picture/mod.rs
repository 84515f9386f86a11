//! The pictures: the nodes beside the table of all ballots; promises, reports and votes on
//! the cards; the quorums as areas; timelines; the leaders; and proposals and decisions alone.

mod arrows;
mod cards;
mod decision;
mod leaders;
mod proposals;
mod quorums;
mod timeline;
mod votes;

use super::Paxos;
use super::protocol_info::note;
use crate::shared::consensus::ballot_deeds::{Act, Deeds, ballot_of, first_choices};
use crate::shared::consensus::ballot_table::{BallotTable, promise_cell};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use cards::Rows;
use faultline_kernel::illustration::{
    Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Structure, Tint,
};
use faultline_kernel::{Note, Value};
use timeline::Timeline;

type Moment<'a> = Illustrated<'a, Paxos>;

/// The most servers whose cards have a row for each role beside their lanes.
const ROLES_MAX: u32 = 3;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, roles) = (Illustration::default(), moment.config.roles);
    let (deeds, acceptors) = (deeds(moment), nodes(roles.acceptors()).collect::<Vec<_>>());
    let choices = deeds.choices(&|_| moment.config.phase2_quorum.enough);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    let times = |count: usize, each: u16| u16::try_from(count).unwrap_or(0).saturating_mul(each);
    if let Some(timeline) = Timeline::of(moment.focus) {
        picture.cards = cards::all(moment, Rows::None);
        for card in &mut picture.cards {
            // The bars have the values.
            card.is_filled = false;
            card.rows.truncate(if roles.acceptors <= ROLES_MAX { usize::MAX } else { 0 });
        }
        let lanes = timeline.lanes(moment, &deeds, &first_choices(choices));
        let width = if lanes.nodes.len() > 4 { 900 } else { 820 };
        let pitch = if roles.shared { 110 } else { 62 };
        picture.stage_needed = Some([width, times(lanes.nodes.len(), pitch).saturating_add(122)]);
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else if moment.focus == "decision" {
        picture.cards = cards::all(moment, Rows::None);
        for (card, (_, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
            let chosen = node.map(|node| node.chosen.map(|vote| vote.value));
            (card.rows, card.is_filled) = (Vec::new(), chosen.flatten().is_some());
            card.status = chosen.map(|value| Phrase::new("decided").with("value", value));
        }
        let lanes = decision::lanes(moment, &deeds, &first_choices(choices));
        picture.stage_needed = Some([700, times(lanes.nodes.len(), 62).saturating_add(100)]);
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else if matches!(moment.focus, "votes" | "reports") {
        votes::show(moment, &deeds, &first_choices(choices), &mut picture);
    } else if moment.focus == "proposals" {
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        proposals::show(moment, &table, &mut picture);
    } else if moment.focus == "leaders" {
        leaders::show(moment, &deeds, &first_choices(choices), &mut picture);
    } else if moment.focus == "quorums" {
        let (first, second) = (moment.config.phase1_quorum, moment.config.phase2_quorum);
        let needs =
            Phrase::new("needs").with("promises", first.enough).with("votes", second.enough);
        picture.tally = Some((needs.with("acceptors", roles.acceptors), Tint::Plain));
        picture.cards = cards::all(moment, Rows::All);
        picture.regions = quorums::regions(moment, &deeds, &first_choices(choices));
        (picture.traces, picture.structure) = (Some(Vec::new()), quorums::structure(moment));
        picture.stage_needed = Some([times(acceptors.len(), 200).max(750), 450]);
    } else {
        picture.cards = cards::all(moment, Rows::Few);
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        picture.figure = Some(Figure::Grid(ballots(moment, &table)));
        picture.figure_place = FigurePlace::Right(50);
        if !roles.shared {
            let others = [0..1, 1..roles.proposers, roles.learners()];
            let others = others.into_iter().flat_map(nodes).collect();
            picture.traces = Some(Vec::new());
            picture.structure = Structure::Tiers([others, acceptors.clone()].into());
        }
        picture.stage_needed = Some([900, times(acceptors.len(), 100).saturating_add(140)]);
    }
    picture
}

fn deeds(moment: &Moment<'_>) -> Deeds {
    const SAVED: &[u8] = &[note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS];
    const OTHERS: &[u8] = &[
        note::PREPARES,
        note::PROPOSES,
        note::ADOPTS,
        note::IGNORES,
        note::REFUSES_ACCEPT,
        note::IS_PREEMPTED,
        note::BACKS_OFF,
        note::DEFERS,
        note::HAS_ACCEPTED,
        note::FORGETS_PROMISE,
        note::LEARNS,
        note::IS_TOLD,
    ];
    Deeds::of(moment, [SAVED, OTHERS], act, |disk| (disk.promised, disk.accepted))
}

fn act(told: &Note) -> (Value, Act) {
    let [first, second, third, fourth] = told.args;
    match told.kind {
        note::PREPARES => (first, Act::Starts),
        note::PROPOSES | note::ADOPTS | note::IGNORES => (first, Act::Proposes(second)),
        note::PROMISES => (second, Act::Promises(None)),
        note::PROMISES_AND_REPORTS => (second, Act::Promises(Some((ballot_of(fourth), third)))),
        note::ACCEPTS => (first, Act::Accepts(second)),
        note::HAS_ACCEPTED => (third, Act::Accepts(second)),
        note::REFUSES_ACCEPT => (third, Act::Refuses(first)),
        note::FORGETS_PROMISE => (first, Act::Forgets),
        note::LEARNS => (Value::Nothing, Act::Learns(first)),
        note::IS_TOLD => (Value::Nothing, Act::Learns(second)),
        note::BACKS_OFF => (Value::Nothing, Act::Waits),
        note::DEFERS => (Value::Nothing, Act::Defers),
        _ => (first, Act::Stops),
    }
}

/// Two columns for each ballot.
fn ballots(moment: &Moment<'_>, table: &BallotTable<'_>) -> Grid {
    let mut grid = Grid::new(Phrase::new("ballots"), table.acceptors);
    grid.slots = 4;
    for ballot in table.ballots() {
        let proposed = table.deeds.proposals(ballot).next().map(|it| it.1);
        let heading = |id| Phrase::new(id).with("ballot", ballot);
        let is_ignored = moment.config.sabotage.ignore_accepted && proposed.is_some();
        let cell = |report: Option<_>| report.map(|it| promise_cell(it, is_ignored));
        let cells = table.reports(ballot).into_iter().map(cell).collect();
        let votes = table.votes(ballot, heading("accept"));
        grid.columns.extend([Column::new(heading("prepare"), cells), votes]);
    }
    grid
}
