//! The logs, large: what has become of each entry, and the copies that leaders count. Once the
//! voters change, their lists are areas around the servers.

mod catching_up;
mod entries;
mod frames;
mod voters;

use super::super::{Config, Log, Node, Role};
use super::servers::{self, log_of, running};
use super::{DETAILED_SERVERS_MAX, Moment, cards, log_grid, past, share};
use alloc::{vec, vec::Vec};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Content, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Structure, Tint,
};

/// With at most so many entries in a message, a new server needs many of them to catch up.
const SMALL_BATCH: u32 = 2;
/// How many of the last indexes have space beside the areas of old and new servers.
const COLUMNS_BESIDE_AREAS: usize = 4;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let voters_change = voters::have_changed(moment);
    let mut picture = cards::picture(moment, &|me| vec![row(moment, me, voters_change)]);
    for server in running(moment) {
        let card = &mut picture.cards[server.id.index()];
        card.status = session(server.node).or(card.status.take());
    }
    if voters_change {
        voters::add_areas(moment, &mut picture);
    }
    let grid = catching_up::snapshot_parts(moment).unwrap_or_else(|| grid(moment, voters_change));
    picture.figure = Some(Figure::Grid(grid));
    picture.figure_place = figure_place(moment.config);
    if joins_slowly(moment.config) {
        picture.structure = voters_and_newcomers(moment);
    }
    picture.traces = Some(Vec::new());
    picture.has_quiet_clients = true;
    picture
}

/// Whether there are new servers, and it takes a while until they have the log.
fn joins_slowly(config: &Config) -> bool {
    config.group < config.servers && (config.catch_up || config.batch <= SMALL_BATCH)
}

/// A few logs, or one that is sent piece by piece, get the whole width. The areas of new servers
/// need space, and many servers are only discs.
fn figure_place(config: &Config) -> FigurePlace {
    if config.servers as usize > DETAILED_SERVERS_MAX {
        FigurePlace::Right(62)
    } else if joins_slowly(config) || (config.servers <= 3 && config.group == config.servers) {
        FigurePlace::Below(48)
    } else {
        FigurePlace::Right(if config.group < config.servers { 38 } else { 48 })
    }
}

/// The first server stands between the other voters and the new servers.
fn voters_and_newcomers(moment: &Moment<'_>) -> Structure {
    let mut first = moment.node_ids();
    let newcomers = first.split_off(moment.config.group as usize);
    let voters = first.split_off(1);
    Structure::Tiers([voters, first, newcomers].into_iter().filter(|it| !it.is_empty()).collect())
}

fn grid(moment: &Moment<'_>, voters_change: bool) -> Grid {
    // A commit outlasts the server that knew of it.
    let commits = past::notes(moment, &past::COMMITS);
    let noted = commits.iter().map(|commit| past::number(commit, "index"));
    let committed = noted.fold(servers::committed(moment), u64::max);
    let mut grid = log_grid::grid(moment, committed);
    if moment.members.len() > DETAILED_SERVERS_MAX {
        entries::compare_terms(moment, &mut grid);
    } else {
        grid.slots = 1;
        entries::mark_fates(moment, &mut grid);
        frames::add(moment, &mut grid, committed, voters_change);
        entries::mark_cut(moment, &mut grid);
        if moment.config.group < moment.config.servers && !joins_slowly(moment.config) {
            grid.columns.drain(..grid.columns.len().saturating_sub(COLUMNS_BESIDE_AREAS));
        }
    }
    if moment.config.catch_up {
        catching_up::add_rounds(moment, &mut grid);
    }
    grid
}

/// What decides the next step: how much of the log a server has, by which list it counts, how its
/// log ends while voters compare logs, or else what it has applied.
fn row(moment: &Moment<'_>, me: NodeId, voters_change: bool) -> Row {
    let log = log_of(moment, me);
    let has_candidate = running(moment).any(|it| matches!(it.node.role, Role::Candidate(_)));
    if joins_slowly(moment.config) || moment.config.chunk > 0 {
        let longest = servers::logs(moment).map(Log::last_index).max().unwrap_or(0);
        let words = Content::plain(share("share", log.last_index(), longest));
        Row::disk("entries", words).with_bar(log.last_index(), longest)
    } else if voters_change {
        let disk = &moment.storages[me.index()].disk;
        let saved = || disk.configurations(moment.config).last().map(|(_, list)| *list);
        let list = moment.memory(me).map(Node::configuration).or_else(saved);
        Row::disk("own-list", list.map(log_grid::list_name).map(Content::plain).unwrap_or_default())
    } else if has_candidate && log.last_term() > 0 {
        let term = log.last_term();
        Row::disk("last-entry", Content::Words(log_grid::term(term), Tint::Hue(term.into())))
    } else {
        cards::variables(moment, me, "applied")
    }
}

/// The last number that a server has applied for a client with a session.
fn session(node: &Node) -> Option<Phrase> {
    let (client, session) = node.machine.sessions.iter().rfind(|(_, it)| it.sequence > 0)?;
    Some(Phrase::new("session").with("client", client.get()).with("number", session.sequence))
}
