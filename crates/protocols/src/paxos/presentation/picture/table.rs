//! The acceptors between the proposers, beside the table of ballots.

use super::{Moment, graph, sources};
use crate::shared::consensus::ballot_deeds::Ballots;
use crate::shared::consensus::ballot_table::BallotTable;
use crate::shared::presentation::picture_parts::fix_places;
use faultline_kernel::NodeSpec;
use faultline_kernel::illustration::{
    Density, Figure, FigurePlace, Illustration, Phrase, Sign, Tint,
};

/// With more acceptors, the picture needs all of any stage.
const MAGNIFIED_ACCEPTORS_MAX: u32 = 5;
/// The table's share of the stage, in percent. With less, three columns could not be equally wide.
const TABLE_SHARE: u8 = 45;

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let (config, mut picture) = (moment.config, graph::quiet_nodes(moment, ballots));
    for acceptor in &ballots.acceptors {
        // The table has all its votes, of which the box could show only the last.
        let card = &mut picture.cards[acceptor.index()];
        card.rows.iter_mut().skip(1).for_each(|row| row.is_detail = true);
        card.box_lines = Some(1);
        card.tint = Some(Tint::Plain);
        card.is_filled = false;
    }
    if !config.roles.shared {
        picture.trails = Some(sources(ballots));
        let places = moment.members.iter().map(|member| place(moment, member));
        fix_places(&mut picture, places.collect());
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
