//! The pictures: each server's copy with an arrow from every primary to the backups that it counts
//! on, above what the clients were told; and clients and servers on lanes.

mod history;

use super::node_state::{Node, Server};
use super::protocol_info::{note, role};
use super::{Disk, PrimaryBackup, show};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_picture::{mark_dropped, server_card, servers, service_card};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, ShortText, Span};

type Moment<'a> = Illustrated<'a, PrimaryBackup>;

/// For how long a primary says that a request was a repeat.
const REPEAT_SHOWN: Span = Span(100_000);
/// How many of the last updates have a column.
const UPDATES_SHOWN: u64 = 2;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, mut traces) = (Illustration::default(), Vec::new());
    let (group, is_history) = (&moment.config.group, moment.focus == "history");
    let service = match &moment.storages[group.view_service().index()].node {
        Some(Node::ViewService(service)) => Some(service),
        Some(Node::Server(_)) | None => None,
    };
    let repeat = moment.past.notes(&[note::KNOWS_REQUEST]).pop();
    let repeat = repeat.filter(|it| moment.now.since(it.0) < REPEAT_SHOWN);
    for (member, node, disk) in moment.nodes() {
        if member.id == group.view_service() {
            picture.cards.push(service_card(Sign::new("Eye"), service, view_rows(disk)));
            continue;
        }
        let (server, mut card) = (server(moment, member.id), card(moment, member, node, disk));
        let is_old = mark_dropped(&mut card, member.id, server.map(|it| &it.replica), service);
        let tint = if is_old { Tint::Warning } else { Tint::Plain };
        let backups = server.iter().flat_map(|it| &it.primary).flat_map(|it| it.confirmed.keys());
        // Without words, the arrow gives way to a message.
        let leads = |backup: &NodeId| {
            let mut arrow = Trace::arrow(member.id, *backup, tint);
            let ends = [member.id, *backup];
            let is_used =
                moment.in_flight.iter().any(|it| ends.contains(&it.0) && ends.contains(&it.1));
            arrow.is_weak = is_old && !moment.config.relaxations.obey_old_views;
            let id = if arrow.is_weak { "thinks-it-leads" } else { "leads" };
            arrow.words = (!is_used).then(|| Phrase::new(id));
            arrow
        };
        traces.extend(backups.map(leads));
        if let Some((.., note)) =
            repeat.filter(|it| it.1 == member.id && server.is_some() && !is_history)
        {
            card.status = Some(Phrase::new("is-repeat").with("update", note.args[0]));
        }
        picture.cards.push(card);
    }
    picture.structure = Structure::Ring;
    picture.traces = Some(traces);
    picture.has_quiet_clients = true;
    picture.hue_field = Some("update");
    if is_history {
        picture.cards.iter_mut().for_each(|card| card.rows.clear());
    } else if moment.config.relaxations.obey_old_views {
        picture.tally = Some(primaries(moment));
        picture.cards[group.view_service().index()].rows.clear();
    }
    let (figure, place, stage) = match is_history {
        true => (Figure::Lanes(history::lanes(moment)), FigurePlace::Alone, [800, 470]),
        false if moment.config.relaxations.obey_old_views => {
            (Figure::Grid(logs(moment)), FigurePlace::Right(30), [900, 500])
        }
        false => (Figure::Lanes(kv_picture::told()), FigurePlace::Below(24), [800, 480]),
    };
    (picture.figure, picture.figure_place) = (Some(figure), place);
    picture.stage_needed = (group.servers <= 3).then_some(stage);
    picture
}

fn server<'a>(moment: &Moment<'a>, id: NodeId) -> Option<&'a Server> {
    if let Some(Node::Server(server)) = &moment.storages[id.index()].node {
        Some(server)
    } else {
        None
    }
}

/// How many servers act as the primary, and whether two of them have different data.
fn primaries(moment: &Moment<'_>) -> (Phrase, Tint) {
    let data = |id| {
        Some((id, server(moment, id).filter(|it| it.primary.is_some())?.replica.store.label()))
    };
    let all: Vec<_> = moment.config.group.servers().filter_map(data).collect();
    match all[..] {
        [(one, first), (other, second), ..] if first != second => {
            let words = Phrase::new("differ").with("one", one).with("first", first);
            (words.with("other", other).with("second", second), Tint::Warning)
        }
        _ => (Phrase::new("primaries").with("count", all.len() as u64), Tint::Plain),
    }
}

fn view_rows(disk: &Disk) -> Vec<Row> {
    let backups: Vec<NodeId> = disk.view.servers().skip(1).collect();
    let primary = Row::disk("primary", servers(disk.view.first().as_slice()));
    Vec::from([primary, Row::disk("backups", servers(&backups))])
}

fn card(moment: &Moment<'_>, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let (role, server) = (show::node_view(node, disk, member).role, server(moment, member.id));
    let sign = if role == role::LEADER { Sign::CROWN } else { Sign::SERVER };
    let mut card = server_card(sign, server.map(|server| &server.replica), disk);
    card.status = server.and_then(|server| match role {
        role::LEADER => awaited(server).map(|it| Phrase::new("waits-for").with("backups", it)),
        role::BACKUP => {
            Some(Phrase::new("obeys").with("primary", server.replica.durable.view.first()))
        }
        role::OUTSIDE => Some(Phrase::new("is-outside")),
        _ => None,
    });
    card
}

/// The backups that keep a primary from carrying out its next update.
fn awaited(Server { replica, primary }: &Server) -> Option<ShortText> {
    let confirmed = primary.as_ref().filter(|_| replica.waiting() > 0)?.confirmed.iter();
    let missing = confirmed.filter(|(_, upto)| **upto <= Some(replica.applied));
    let missing: Vec<NodeId> = missing.map(|(backup, _)| *backup).collect();
    names(&missing)
}

/// The last updates on the disk of each server, by their numbers. One that all share is pale.
fn logs(moment: &Moment<'_>) -> Grid {
    let servers: Vec<NodeId> = moment.config.group.servers().collect();
    let logs = || servers.iter().map(|it| &moment.storages[it.index()].disk.log);
    let last = logs().map(|log| log.len()).fold(UPDATES_SHOWN, u64::max);
    let mut grid = Grid::new(Phrase::new("logs"), &servers);
    for number in last + 1 - UPDATES_SHOWN..=last {
        let cells = logs().map(|log| Some(kv_picture::command(log.get(number)?.command, true)));
        let mut cells: Vec<_> = cells.collect();
        if cells.windows(2).all(|pair| pair[0] == pair[1]) {
            cells.iter_mut().flatten().for_each(|it| (it.tint, it.filled) = (Tint::Quiet, false));
        }
        grid.columns.push(Column::new(Phrase::new("update").with("number", number), cells));
    }
    grid
}
