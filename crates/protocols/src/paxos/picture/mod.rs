//! The pictures: the nodes beside the table of all ballots; the quorums as areas; timelines
//! with more or fewer messages; and proposals and decisions alone.

mod cards;
mod decision;
mod timeline;

use super::Paxos;
use super::protocol_info::note;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deeds, ballot_of, first_choices};
use crate::shared::consensus::ballot_table::{BallotTable, promise_cell};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Region, Structure, Tint,
};
use faultline_kernel::{NodeId, Note, Value};
use timeline::Timeline;

type Moment<'a> = Illustrated<'a, Paxos>;

/// The most acceptors that stand in a zigzag.
const ZIGZAG_MAX: u32 = 7;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, roles) = (Illustration::default(), moment.config.roles);
    let (deeds, acceptors) = (deeds(moment), nodes(roles.acceptors()).collect::<Vec<_>>());
    let choices = deeds.choices(&|_| moment.config.phase2_quorum.enough);
    picture.cards = cards::all(moment);
    picture.has_much_traffic = true;
    let times = |count: usize, each: u16| u16::try_from(count).unwrap_or(0).saturating_mul(each);
    if let Some(timeline) = Timeline::of(moment.focus) {
        // The bars have the values.
        for card in &mut picture.cards {
            (card.rows, card.is_filled) = (Vec::new(), false);
        }
        picture.has_quiet_clients = true;
        let lanes = timeline.lanes(moment, &deeds, &first_choices(choices));
        let width = if timeline == Timeline::Requests { 900 } else { 820 };
        picture.stage_needed = Some([width, times(lanes.nodes.len(), 62).saturating_add(122)]);
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else if moment.focus == "decision" {
        // The bars say it all.
        for (card, (_, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
            (card.rows, card.is_filled, card.tint) = (Vec::new(), false, Some(Tint::Plain));
            if node.is_some_and(|node| node.chosen.is_none()) {
                card.status = Some(Phrase::new("undecided"));
            }
        }
        picture.has_quiet_clients = true;
        let lanes = decision::lanes(moment, &deeds, &first_choices(choices));
        picture.stage_needed = Some([700, times(lanes.nodes.len(), 62).saturating_add(100)]);
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    } else if moment.focus == "quorums" {
        let (first, second) = (moment.config.phase1_quorum, moment.config.phase2_quorum);
        let needs =
            Phrase::new("needs").with("promises", first.enough).with("votes", second.enough);
        picture.tally = Some((needs.with("acceptors", roles.acceptors), Tint::Plain));
        picture.regions = quorums(moment, &deeds, &first_choices(choices));
        // The status of an acceptor has its promise.
        picture
            .cards
            .iter_mut()
            .for_each(|card| card.rows.retain(|row| row.label != Phrase::new("promised")));
        picture.traces = Some(Vec::new());
        if !roles.shared && roles.acceptors <= ZIGZAG_MAX {
            picture.structure = zigzag(moment);
        }
        picture.stage_needed = Some([times(acceptors.len(), 200).max(750), 450]);
    } else {
        let table = BallotTable { deeds: &deeds, acceptors: &acceptors, choices: &choices };
        picture.figure = Some(Figure::Grid(ballots(moment, &table)));
        picture.figure_place = FigurePlace::Right(52);
        if !roles.shared {
            let others = [0..1, roles.learners(), 1..roles.proposers];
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

/// Two columns for each ballot. A row that has the outlines of two quorums is where they intersect.
fn ballots(moment: &Moment<'_>, table: &BallotTable<'_>) -> Grid {
    let mut grid = Grid::new(Phrase::new("ballots"), table.acceptors).with_key("voted", "promised");
    grid.slots = 4;
    for ballot in table.ballots() {
        let heading = |id| Phrase::new(id).with("ballot", ballot);
        let cells = table.reports(ballot).into_iter().map(|it| it.map(promise_cell)).collect();
        let mut promises = Column::new(heading("prepare"), cells);
        let (counted, has_proposed) = table.deeds.counted(moment, ballot);
        let is_known = has_proposed && !counted.is_empty();
        promises.quorum = is_known.then(|| (table.rows(&counted), Phrase::new("quorum")));
        grid.columns.extend([promises, table.votes(ballot, heading("accept"))]);
    }
    grid
}

/// The acceptors that chose a value, and those that have promised the highest later ballot.
fn quorums(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice]) -> Vec<Region> {
    let chose = |choice: &Choice| {
        let name = Phrase::new("chose").with("value", choice.value).with("ballot", choice.ballot);
        Region::new(name, choice.acceptors.clone(), Tint::Of(choice.value)).tight()
    };
    let mut regions: Vec<Region> = choices.iter().map(chose).collect();
    let promises = deeds.0.iter().filter(|deed| matches!(deed.act, Act::Promises(_)));
    let highest = promises.clone().map(|deed| deed.ballot).max().unwrap_or(Ballot::NONE);
    // Before any choice, the quorums of the last two ballots may be the ones that miss each other.
    let before = promises.clone().map(|deed| deed.ballot).filter(|it| *it < highest).max();
    let may_miss = moment.config.sabotage.quorums_may_miss;
    for ballot in before.filter(|_| may_miss).into_iter().chain([highest]) {
        let mut members: Vec<NodeId> = Vec::new();
        for deed in promises.clone().filter(|deed| deed.ballot == ballot) {
            members.extend((!members.contains(&deed.node)).then_some(deed.node));
        }
        if choices.iter().all(|choice| choice.ballot < ballot) {
            let (counted, has_proposed) = deeds.counted(moment, ballot);
            let members = if has_proposed && !counted.is_empty() { counted } else { members };
            let is_enough = members.len() >= moment.config.phase1_quorum.enough as usize;
            let (id, tint) =
                if is_enough { ("promisers", Tint::Good) } else { ("too-few", Tint::Warning) };
            regions
                .push(Region::new(Phrase::new(id).with("ballot", ballot), members, tint).tight());
        }
    }
    regions
}

/// The acceptors stand in a zigzag below the others, so that an area around any two of three
/// avoids the third.
fn zigzag(moment: &Moment<'_>) -> Structure {
    let roles = moment.config.roles;
    let others = roles.proposers + roles.learners;
    let width = (roles.acceptors - 1).max(1) * (others - 1).max(1);
    let place = |node: u32| match node.checked_sub(roles.proposers) {
        Some(rank) if rank < roles.acceptors => {
            [rank * width / (roles.acceptors - 1).max(1), 5 + 3 * (rank % 2)]
        }
        // The learners stand between the first proposer and the others.
        Some(rank) => [(rank - roles.acceptors + 1) * width / (others - 1).max(1), 0],
        None if node == 0 => [0, 0],
        None => [(node + roles.learners) * width / (others - 1).max(1), 0],
    };
    let places = moment.members.iter().map(|member| place(member.id.0));
    Structure::Places(places.map(|it| it.map(|it| u8::try_from(it).unwrap_or(u8::MAX))).collect())
}
