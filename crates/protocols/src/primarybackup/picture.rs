//! The pictures: each server's copy with an arrow from every primary to the backups that it counts
//! on, above what the clients were told; and clients and servers on lanes.

use super::node_state::{Node, Server};
use super::protocol_info::{note, role};
use super::{Disk, PrimaryBackup, show};
use crate::shared::declare::service_lanes::{arrivals, band, bar, next_crash};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_lanes;
use crate::shared::replication::group_picture::{mark_dropped, server_card, servers, service_card};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Card, Cell, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    Lanes, PastNote, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Protocol, ShortText, Span, Time};

type Moment<'a> = Illustrated<'a, PrimaryBackup>;

/// For how long a primary says that a request was a repeat.
const REPEAT_SHOWN: Span = Span(100_000);
/// How many of the latest writes may have a bar for their wait.
const WAITS_MAX: usize = 4;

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
        traces.extend(backups.map(|backup| Trace::arrow(member.id, *backup, tint)));
        if let Some((.., note)) = repeat.filter(|it| it.1 == member.id && server.is_some()) {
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
    }
    let told = || group_lanes::told(&moment.past.notes(&[note::IS_SILENT]));
    let (lanes, place, stage) = match is_history {
        true => (history(moment), FigurePlace::Alone, [800, 470]),
        false => (told(), FigurePlace::Below(27), [800, 480]),
    };
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), place);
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

/// What became of each update, and when another server took over.
fn history(moment: &Moment<'_>) -> Lanes {
    let relaxations = moment.config.relaxations;
    // Confirmations matter only where the wait for them is the subject.
    let messages: &[&str] = match relaxations.asynchronous {
        true => &["update", "copy"],
        false if relaxations.local_reads => &["update", "copy"],
        false => &["update", "confirm", "new-view", "refuse"],
    };
    let mut lanes = kv_picture::history(moment.config.group.servers().collect(), messages);
    // With these, the view service is not what goes wrong.
    lanes.sets_others_aside = relaxations.local_reads || relaxations.asynchronous;
    // An update that is sent again adds nothing to the first attempt.
    let hidden = |node, time| LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
    let again = moment.past.notes(&[note::SENDS_AGAIN]).into_iter();
    lanes.arrows = again.map(|it| hidden(it.1, it.0)).collect();
    let silent = moment.past.notes(&[note::IS_SILENT]);
    let writes = moment.past.notes(&[note::WRITES, note::ANSWERS_EARLY]);
    let group = &moment.config.group;
    let stored = group_lanes::stored(moment, group, &writes, &moment.past.notes(&[note::REFUSES]));
    if lanes.sets_others_aside {
        lanes.bars = group_lanes::holdings(&stored, &moment.past.crashes());
        lanes.since = group_lanes::after_first(&moment.past.requests());
    } else {
        // Copies have no arrows, so their confirmations would come unasked.
        for node in group.servers() {
            let copies = arrivals(moment.past, &PrimaryBackup::INFO, node, &["copy"]).pop();
            lanes.arrows.extend(copies.map(|it| hidden(node, it.time)));
        }
        let silence = |it: Band| {
            bar(group.view_service(), it.from, it.until, Cell::new(it.words, it.tint, false))
        };
        lanes.bars.extend(group_lanes::silences(&silent).map(silence));
        let latest = &writes[writes.len().saturating_sub(WAITS_MAX)..];
        lanes.bars.extend(latest.iter().filter_map(|write| wait(moment, write, &silent)));
        lanes.times_operations = true;
    }
    let (mut primary, mut since) = (NodeId(0), Time::ZERO);
    let crashes = moment.past.crashes();
    let outage = |primary, since, until: Option<Time>| {
        let crash =
            next_crash(&crashes, primary, since).filter(|it| until.is_none_or(|end| *it < end))?;
        let time = Span::millis(until.unwrap_or(moment.now).since(crash).0 / 1_000);
        Some(band(crash, until, Phrase::new("no-primary").with("time", time)))
    };
    for (time, node, note) in moment.past.notes(&[note::DROPS_UPDATES, note::BECOMES_PRIMARY]) {
        let event = |words, tint| LaneEvent::new(node, time, Some(words), tint);
        if note.kind == note::DROPS_UPDATES {
            let words = Phrase::new("drops").with("count", note.args[0]);
            let last = stored.iter().rfind(|it| it.node == node && it.time < time);
            let last = last.filter(|_| note.args[0] == 1_u64.into());
            let words = last.map_or(words, |it| Phrase::new("drops-one").with("update", it.update));
            lanes.events.push(event(words, Tint::Warning).refusal());
            continue;
        }
        lanes.bands.extend(outage(primary, since, Some(time)));
        lanes
            .events
            .extend((node != primary).then(|| event(Phrase::new("takes-over"), Tint::Plain)));
        (primary, since) = (node, time);
    }
    lanes.bands.extend(outage(primary, since, None));
    lanes
}

/// The time for which a write has waited for a backup that is down, or was dropped meanwhile.
fn wait(moment: &Moment<'_>, &(from, node, note): &PastNote, silent: &[PastNote]) -> Option<Bar> {
    let confirmed = moment.past.notes(&[note::IS_CONFIRMED]);
    let is_it = |it: &&PastNote| it.0 >= from && it.1 == node && it.2.args[1] == note.args[1];
    let until = confirmed.iter().find(is_it).map(|it| it.0);
    let backups = match until {
        Some(until) => silent.iter().find(|it| (from..until).contains(&it.0))?.2.args[0],
        None => awaited(server(moment, node)?)?.into(),
    };
    let words = Phrase::new("waits").with("backups", backups);
    Some(bar(node, from, until, Cell::new(words, Tint::Warning, true)))
}
