//! The usual view: each server with its term, vote and timer, and all logs. Below them stand the
//! copies of each entry that may be committed next.

use super::super::{Configuration, show};
use super::servers::{self, is_majority, running};
use super::{DETAILED_SERVERS_MAX, Moment, SERVERS_MAX, log_grid, share};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Sign, Tint,
};

pub(in super::super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = without_figure(moment);
    picture.figure_place = figure_place(moment);
    if moment.members.len() <= SERVERS_MAX {
        picture.figure = Some(Figure::Grid(grid(moment)));
    }
    picture
}

pub(super) fn figure_place(moment: &Moment<'_>) -> FigurePlace {
    if moment.members.len() <= 3 { FigurePlace::Right(40) } else { FigurePlace::Beside }
}

/// The servers with their usual cards.
pub(super) fn without_figure(moment: &Moment<'_>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.members.iter().map(|member| card(moment, member.id)).collect();
    picture.hue_field = Some("term");
    picture.density = match moment.members.len() {
        ..=3 => Some(Density::Medium),
        4..=DETAILED_SERVERS_MAX => Some(Density::Dense),
        _ => None,
    };
    picture
}

/// A server's vote or its votes, and its timer or what it has committed as the leader.
fn card(moment: &Moment<'_>, me: NodeId) -> Card {
    let node = moment.memory(me);
    let disk = &moment.storages[me.index()].disk;
    let view = show::node_view(moment.config, node, disk, me);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let leader = node.filter(|node| node.leader_state().is_some());
    let mut card = Card::new(if leader.is_some() { Sign::CROWN } else { Sign::SERVER }, None);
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
    grid.slots = 4;
    if moment.members.len() <= DETAILED_SERVERS_MAX {
        let names = if moment.config.joint { &["old-list", "new-list"][..] } else { &["copies"] };
        grid.rows.extend(names.iter().map(|name| (Phrase::new(name), None)));
        for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
            column.cells.extend(copies(moment, index, committed).unwrap_or_default());
            column.cells.truncate(grid.rows.len());
        }
    }
    let mut values = alloc::vec![Vec::new(); grid.rows.len()];
    for server in running(moment) {
        values[server.id.index()] = log_grid::values_of(&server.node.machine);
    }
    if values.iter().any(|variables| !variables.is_empty()) {
        grid.results = Some((Phrase::new("values"), values));
    }
    grid
}

/// The copies of the entry that a server has committed at an index, or else of the leader's, among
/// the voters of that server: in its one list, or in the old and the new one.
fn copies(moment: &Moment<'_>, index: u64, committed: u64) -> Option<[Option<Cell>; 2]> {
    let sure = running(moment).filter(|server| server.node.commit_index >= index);
    let server = sure.max_by_key(|server| server.leads()).or(servers::leader(moment))?;
    let entry = server.node.log.entry(index).filter(|_| index >= committed)?;
    let (list_since, Configuration { old, voters, .. }) = *server.node.configurations.last()?;
    let is_committed = server.node.commit_index >= index;
    let counted = server.counted(moment, index);
    // Of what waits behind the next entry, and of what others have committed, nothing is said.
    let is_earlier = if is_committed { index < list_since } else { index <= committed };
    let is_later = index > committed + 1 && counted.count() <= 1;
    if is_earlier || is_later {
        return None;
    }
    let is_counting = server.leads() && server.is_of_own_term(index);
    let lists = if moment.config.joint && list_since > 0 { [old, voters] } else { [voters, old] };
    Some(lists.map(|list| {
        let is_enough = is_majority(list, counted);
        let id = match (is_counting, is_committed) {
            (true, _) if is_enough || !is_committed => "confirmed",
            (_, true) if entry.command.written_key().is_some() => "write-on-disk",
            (_, true) => "on-disk",
            (_, false) => "old-term",
        };
        let is_safe = is_enough && (is_counting || is_committed);
        let count = share("share", list.intersection(counted).count(), list.count());
        let mut cell = Cell::new(count, if is_safe { Tint::Good } else { Tint::Warning }, false);
        let text = log_grid::text(&server.node.log, index, entry);
        cell.above = Some(Phrase::new(id).with_phrase("entry", text));
        (!list.is_empty()).then_some(cell)
    }))
}
