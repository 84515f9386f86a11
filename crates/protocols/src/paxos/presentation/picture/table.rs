//! The acceptors between the proposers, beside the table of ballots.

use super::{Moment, cards, sources};
use crate::shared::consensus::ballot_deeds::Ballots;
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::consensus::ballot_table::BallotTable;
use faultline_kernel::illustration::{
    Content, Density, Figure, FigurePlace, Illustration, Phrase, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, NodeSpec};

/// With more acceptors, the picture needs all of any stage.
const MAGNIFIED_ACCEPTORS_MAX: u32 = 5;
/// The table's share of the stage, in percent. With less, three columns could not be equally wide.
const TABLE_SHARE: u8 = 45;

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    picture.cards = cards::in_graph(moment);
    for (card, member) in picture.cards.iter_mut().zip(moment.members) {
        if member.class == "acceptor" {
            // The table has its votes, of which the card could show only the last.
            card.tint = Some(Tint::Plain);
            card.is_filled = false;
        } else if member.class == "proposer" {
            card.rows.push(last_ballot(ballots, member.id));
        }
    }
    if !config.roles.shared {
        picture.traces = Some(sources(ballots));
        let places = moment.members.iter().map(|member| place(moment, member));
        picture.structure = Structure::Places(places.collect());
    }
    let table = BallotTable {
        ballots,
        ignores_reports: config.sabotage.ignore_accepted,
        lock: Sign::new("Lock"),
        open_lock: Sign::new("LockOpen"),
    };
    picture.figure = Some(Figure::Grid(table.grid(Phrase::new("table-title"))));
    picture.figure_place = FigurePlace::Right(TABLE_SHARE);
    picture.density = (config.roles.acceptors <= MAGNIFIED_ACCEPTORS_MAX).then_some(Density::Dense);
    picture
}

/// The last ballot of a proposer. It is a warning if another one has used it too.
pub(super) fn last_ballot(ballots: &Ballots, proposer: NodeId) -> Row {
    let content = ballots.starts().rfind(|start| start.node == proposer).map(|start| {
        let is_shared = ballots.owners(start.ballot).len() > 1;
        let tint = if is_shared { Tint::Warning } else { Tint::Plain };
        Content::Words(ballot_phrase(start.ballot), tint)
    });
    Row::disk("uses", content.unwrap_or_default())
}

/// Three centred rows: the first proposer, the acceptors, and the other proposers, which the
/// learners follow. Neighbours are two columns apart.
fn place(moment: &Moment<'_>, member: &NodeSpec) -> [u8; 2] {
    let roles = moment.config.roles;
    let rivals = roles.proposers - 1;
    let (row, length, rank) = match member.class {
        "proposer" if member.rank == 0 => (0, 1, 0),
        "proposer" => (2, rivals, member.rank - 1),
        "acceptor" => (1, roles.acceptors, member.rank),
        _ => (2, rivals.max(1), rivals + member.rank),
    };
    let column = roles.acceptors.max(rivals) - length + 2 * rank;
    [u8::try_from(column).unwrap_or(u8::MAX), row]
}
