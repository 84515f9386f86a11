//! The usual view: each server with its term, vote and timer, and all logs. Below them stand the
//! copies of each entry that may be committed next.

use super::super::{show, spare};
use super::servers::{self, running};
use super::{DETAILED_SERVERS_MAX, Moment, SERVERS_MAX, has_details, log_grid, present, share};
use alloc::{vec, vec::Vec};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Sign, Tint,
};

pub(crate) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = without_figure(moment);
    picture.figure_place = FigurePlace::Right(42);
    if moment.members.len() <= SERVERS_MAX {
        picture.figure = Some(Figure::Grid(grid(moment)));
    }
    picture
}

/// The servers with their usual cards.
pub(super) fn without_figure(moment: &Moment<'_>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.members.iter().map(|member| card(moment, member.id)).collect();
    picture.hue_field = Some("term");
    picture.groups_by_side = true;
    picture.density = match present(moment).len() {
        ..=3 => Some(Density::Medium),
        4..=DETAILED_SERVERS_MAX => Some(Density::Dense),
        _ => None,
    };
    picture
}

/// A server's vote or its votes, and its timer or what it has committed as the leader.
pub(super) fn card(moment: &Moment<'_>, me: NodeId) -> Card {
    let node = moment.memory(me);
    let disk = &moment.storages[me.index()].disk;
    let view = show::node_view(moment.config, node, disk, me);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let leader = node.filter(|node| node.leader_state().is_some());
    let mut card = Card::new(if leader.is_some() { Sign::CROWN } else { Sign::SERVER }, None);
    card.is_absent = spare::is_absent(moment, me);
    card.status =
        view.marks.iter().find_map(|mark| Some(Phrase::new(mark.id).with("server", mark.about?)));
    card.chip = Some((log_grid::term(term), Tint::Hue(term.into())));

    // A vote counts once it is on disk, and only while the server knows of it.
    let is_known = node.is_none_or(|node| node.voted_for == disk.voted_for);
    let vote = disk.voted_for.filter(|_| disk.current_term == term && is_known).map(Phrase::of);
    let election = match view.vote_count {
        Some(votes) => Row::memory("votes", Content::Votes(votes)),
        None => Row::disk("voted-for", vote.map(Content::plain).unwrap_or_default()),
    };
    let duty = match leader.map(|node| node.commit_index) {
        None => Row::memory("timeout", Content::Timer),
        Some(0) => Row::memory("commit", Content::Nothing),
        Some(index) => {
            Row::memory("commit", Content::plain(Phrase::new("index").with("index", index)))
        }
    };
    card.rows = Vec::from([election, duty]);
    card
}

fn grid(moment: &Moment<'_>) -> Grid {
    let committed = servers::committed(moment);
    let mut grid = log_grid::grid(moment, committed);
    if grid.columns.is_empty() {
        // The blank rows keep their space, so that no server moves when the first entry comes.
        let rows =
            vec![Default::default(); present(moment).len() + usize::from(has_details(moment))];
        return Grid::with_rows(Phrase::new("no-entries"), rows);
    }
    grid.slots = 2;
    if has_details(moment) {
        grid.rows.push((Phrase::new("copies"), None));
        for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
            column.cells.push(copies(moment, index, committed));
        }
    }
    let mut values = vec![Vec::new(); grid.rows.len()];
    for server in running(moment) {
        values[server.id.index()] = log_grid::values_of(&server.node.machine);
    }
    if values.iter().any(|variables| !variables.is_empty()) {
        grid.results = Some((Phrase::new("values"), values));
    }
    grid
}

/// The copies that the leader counts of the last committed entry, and of those after it.
fn copies(moment: &Moment<'_>, index: u64, committed: u64) -> Option<Cell> {
    let leader = servers::leader(moment).filter(|_| index >= committed)?;
    leader.node.log.entry(index)?;
    let list = leader.node.configuration();
    let counted = leader.counted(moment, index).intersection(list.all_voters());
    let is_committed = index <= committed;
    let id = match leader.is_of_own_term(index) {
        true => "confirmed",
        false if is_committed => "on-disk",
        false => "old-term",
    };
    let count = share("share", counted.count(), list.all_voters().count());
    let mut cell = Cell::new(count, if is_committed { Tint::Good } else { Tint::Warning }, false);
    cell.above = Some(Phrase::new(id).with("committed", u64::from(is_committed)));
    // Of what waits behind the next entry, nothing is said.
    (index <= committed + 1 || counted.count() > 1).then_some(cell)
}
