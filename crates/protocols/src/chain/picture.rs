//! The pictures: the servers in a row with their copies and an arrow from each to the one that it
//! takes to be next, above what the clients were told; and clients and servers on lanes.

use super::node_state::{Node, Server};
use super::protocol_info::{note, role};
use super::{Chain, Disk, show};
use crate::shared::declare::service_lanes::{arrivals, bar};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_lanes::{self, Stored};
use crate::shared::replication::group_picture::{
    mark_dropped, server_card, servers, service_card, silence,
};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow,
    LaneMessages, Lanes, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Protocol, Span, Time, Value};

/// Among how many acknowledgements after an update its own is looked for.
const ACKS_MAX: usize = 3;
/// How long before the last write a timeline of reads begins.
const LEAD: Span = Span(4_000);

pub(super) fn illustrate(moment: &Illustrated<'_, Chain>) -> Illustration {
    let (mut picture, mut traces) = (Illustration::default(), Vec::new());
    let (group, is_history) = (&moment.config.group, moment.focus == "history");
    let has_views = !(moment.focus == "servers" || is_history && is_about_reads(moment));
    let service = match &moment.storages[group.view_service().index()].node {
        Some(Node::ViewService(service)) => Some(service),
        Some(Node::Server(_)) | None => None,
    };
    for (member, node, disk) in moment.nodes() {
        if member.id == group.view_service() {
            let chain: Vec<NodeId> = disk.view.servers().collect();
            let row = has_views.then(|| Row::disk("chain", servers(&chain)));
            let mut card = service_card(Sign::new("Eye"), service, Vec::from_iter(row));
            card.is_idle = moment.focus == "servers";
            picture.cards.push(card);
            continue;
        }
        let server = if let Some(Node::Server(server)) = node { Some(server) } else { None };
        let next = server.filter(|it| it.is_in_chain()).and_then(|it| it.neighbours()[1]);
        traces.extend(next.map(|next| Trace::arrow(member.id, next, Tint::Plain)));
        let mut card = card(member, node, server, disk, moment.config.read_anywhere);
        card.chip = card.chip.filter(|_| has_views);
        let is_old = mark_dropped(&mut card, member.id, server.map(|it| &it.replica), service);
        if is_old && card.is_filled {
            card.status = Some(Phrase::new("is-old-tail"));
        }
        if is_history && !has_views {
            card.rows.clear();
        }
        picture.cards.push(card);
    }
    let column = |half_steps: u32| u8::try_from(half_steps).unwrap_or(u8::MAX);
    let row = group.servers().map(|server| [column(2 * server.0), 1]);
    picture.structure = Structure::Places(row.chain([[column(group.servers - 1), 0]]).collect());
    picture.traces = Some(traces);
    picture.has_much_traffic = !is_history;
    picture.hue_field = Some("update");
    let (lanes, place, stage) = match (is_history, group.servers) {
        (true, _) => (history(moment), FigurePlace::Alone, [800, 470]),
        (false, ..=3) => (told(moment), FigurePlace::Below(28), [760, 440]),
        (false, _) => (told(moment), FigurePlace::Below(31), [860, 470]),
    };
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), place);
    picture.stage_needed = (group.servers <= 4).then_some(stage);
    picture
}

/// What the clients were told. Once a crash has been noticed, it begins with that silence.
fn told(moment: &Illustrated<'_, Chain>) -> Lanes {
    let mut lanes = group_lanes::told(&moment.past.notes(&[note::IS_SILENT]));
    let silence = lanes.bands.first().filter(|_| !moment.past.crashes().is_empty());
    lanes.since = silence.map(|it| Time(it.from.0.saturating_sub(LEAD.0)));
    lanes
}

fn card(
    member: &NodeSpec,
    node: Option<&Node>,
    server: Option<&Server>,
    disk: &Disk,
    reads_anywhere: bool,
) -> Card {
    let role = show::node_view(node, disk, member).role;
    let (sign, status) = match role {
        role::HEAD if reads_anywhere => (Sign::new("LogIn"), Some("is-reading-head")),
        role::MIDDLE if reads_anywhere => (Sign::SERVER, Some("is-reading")),
        role::HEAD => (Sign::new("LogIn"), Some("is-head")),
        role::TAIL => (Sign::new("LogOut"), Some("is-tail")),
        role::OUTSIDE => (Sign::SERVER, Some("is-outside")),
        _ => (Sign::SERVER, None),
    };
    let mut card = server_card(sign, server.map(|server| &server.replica), disk);
    let mut pending = Content::Nothing;
    if let Some(Row { content: Content::Cells(cells, earlier), .. }) = card.rows.first_mut() {
        let updates = cells.split_off(cells.partition_point(|it| it.filled));
        pending = Content::Cells(updates, core::mem::take(earlier));
    }
    card.rows.push(if server.is_some() { Row::memory("pending", pending) } else { Row::blank() });
    card.status = status.map(Phrase::new);
    card.is_filled = [role::TAIL, role::ALONE].contains(&role);
    card
}

/// With these settings, the view service is not what a timeline is about.
fn is_about_reads(moment: &Illustrated<'_, Chain>) -> bool {
    moment.config.read_anywhere || moment.config.sabotage.answer_early
}

fn history(moment: &Illustrated<'_, Chain>) -> Lanes {
    const MESSAGES: &[&str] = &["update", "acknowledge", "ask-tail", "version", "new-view", "copy"];
    let mut lanes = kv_picture::history(moment.config.group.servers().collect(), MESSAGES);
    if moment.config.sabotage.answer_early {
        // No client waits for the acknowledgements.
        lanes.messages = LaneMessages::Only(&["update", "copy"]);
    }
    // Any server may be asked, so both clients stand on the same side.
    (lanes.clients_above, lanes.clients_below) = (2, 0);
    lanes.sets_others_aside = is_about_reads(moment);
    lanes.events = moment.past.notes(&[note::IS_SILENT]).iter().map(silence).collect();
    let writes = moment.past.notes(&[note::PASSES_ON, note::ANSWERS_EARLY]);
    let stored = group_lanes::stored(moment, &moment.config.group, &writes, &[]);
    lanes.bars = group_lanes::holdings(&stored, &moment.past.crashes());
    if is_about_reads(moment) {
        lanes.since = group_lanes::after_first(&moment.past.requests());
    }
    if moment.config.read_anywhere {
        // The last write is what reads have to mind, from its beginning to its acknowledgement.
        lanes.since = moment
            .past
            .requests()
            .iter()
            .rfind(|it| Chain::INFO.requests[usize::from(it.kind)].id != "read")
            .map(|it| Time(it.asked.0.saturating_sub(LEAD.0)));
        lanes.bars = lanes.bars.into_iter().flat_map(|it| pending(moment, &stored, it)).collect();
        // Questions to the tail cross the lanes in the middle, which matter only if they are asked.
        let (requests, servers) = (moment.past.requests(), moment.config.group.servers);
        let is_end = |node: NodeId| node.0 == 0 || node.0 + 1 == servers;
        let is_whole = moment.past.notes(&[note::IS_SILENT]).is_empty();
        let is_asked = |node| requests.iter().any(|it| it.node == node);
        lanes.bars.retain(|it| !is_whole || is_end(it.node) || is_asked(it.node));
        lanes.arrows = stored.iter().flat_map(|it| versions(moment, &stored, it.node)).collect();
    }
    lanes
}

/// The bar of an update that its server has passed on: pending until its acknowledgement comes.
fn pending(moment: &Illustrated<'_, Chain>, stored: &[Stored], mut whole: Bar) -> Vec<Bar> {
    let (node, from) = (whole.node, whole.from);
    let is_passed_on = moment.past.notes(&[note::PASSES_ON]).iter().any(|it| it.0 == from);
    let own = stored.iter().find(|it| (it.node, it.time) == (node, from) && is_passed_on);
    let Some(&Stored { number: Value::Number(number), update, .. }) = own else {
        return Vec::from([whole]);
    };
    let acks = arrivals(moment.past, &Chain::INFO, node, &["acknowledge"]);
    let later = acks.iter().map(|it| it.time).filter(|time| *time > from);
    let acknowledged = later.take(ACKS_MAX).find(|time| {
        let upto = kv_picture::field(&moment.past.carried(node, *time), "acknowledged");
        matches!(upto, Value::Number(upto) if upto >= number)
    });
    let acknowledged = acknowledged.filter(|time| whole.until.is_none_or(|until| *time < until));
    let words = Phrase::new("is-pending").with("update", update);
    let words = match stored.iter().rfind(|it| it.node == node && it.time < from) {
        Some(old) => Phrase::new("has-both").with("old", old.update).with_phrase("new", words),
        None => words,
    };
    let cell = Cell::new(words, Tint::Warning, false);
    let pending = bar(node, from, acknowledged.or(whole.until), cell);
    let Some(time) = acknowledged else { return Vec::from([pending]) };
    whole.from = time;
    Vec::from([pending, whole])
}

/// The last answer of the tail to a server, with the update that it names by its number.
fn versions(moment: &Illustrated<'_, Chain>, stored: &[Stored], node: NodeId) -> Option<LaneArrow> {
    let last = arrivals(moment.past, &Chain::INFO, node, &["version"]).pop()?;
    let number = kv_picture::field(&moment.past.carried(node, last.time), "acknowledged");
    let update = stored.iter().rfind(|it| (it.node, it.number) == (last.from, number))?.update;
    let words = Phrase::new("tail-has").with("update", update);
    Some(LaneArrow::received(node, last.time, Some(words), kv_picture::hue_of(update)))
}
