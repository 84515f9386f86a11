//! The pictures: each replica's copy, with the replicas of the last write and those of the last
//! read as areas that may overlap; clients and replicas on lanes; and how long clients wait.

mod copies;
mod history;
mod quorums;
mod siblings;

use super::node_state::{CoordinatedRequest, Disk, Node, RequestPhase};
use super::versions::Version;
use super::{Config, Leaderless};
use crate::shared::declare::service_lanes::band;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_requests::name;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Lanes, PastRequest,
    Phrase, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

type Moment<'a> = Illustrated<'a, Leaderless>;

/// How many versions a card lists; none has space for more.
const VERSIONS_MAX: usize = 6;
/// More cards than these have no space for their rows, and would leave none for the clients.
const CARDS_MAX: usize = 7;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let requests = moment.past.requests();
    let has_lanes = moment.focus == "history";
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(card(config, member.id, node, disk));
    }
    picture.discs = moment.members.len() > CARDS_MAX;
    // In a row, the areas of two quorums overlap as sets do in a diagram.
    let is_row = moment.members.len() == 3;
    let row =
        if config.siblings { [1, 0, 2] } else { [2, 0, 1] }.map(|node| Vec::from([NodeId(node)]));
    picture.structure = if is_row { Structure::Tiers(row.into()) } else { Structure::Ring };
    picture.hue_field = Some("copy value");
    picture.unpromised = quorums::weak_reads(config, &requests);
    picture.has_much_traffic = !has_lanes;
    picture.traces = Some(Vec::new());
    if ["waits", "copies", "choices"].contains(&moment.focus) {
        // There are no areas, and on a phone a column has no space for the rows.
        (picture.structure, picture.has_quiet_clients) = (Structure::Ring, true);
        copies::mark_round_trips(moment, &requests, &mut picture);
        if moment.focus != "waits" && !picture.discs {
            let count = config.replica_count() as usize;
            picture.cards.iter_mut().take(count).for_each(|it| it.status = None);
            mark_behind(&mut picture, moment, &requests);
            for card in &mut picture.cards {
                card.status.get_or_insert_with(|| Phrase::new("is-replica"));
            }
        }
    }
    let (figure, place, stage) = match moment.focus {
        "history" => {
            let lanes = history::lanes(moment, &requests, &picture.unpromised);
            picture.cards.iter_mut().for_each(|card| card.rows.clear());
            (Figure::Lanes(lanes), FigurePlace::Alone, [780, 480])
        }
        "choices" => {
            (Figure::Bars(copies::choices(moment, &requests)), FigurePlace::Below(38), [790, 450])
        }
        "waits" => {
            let mut bars = kv_picture::waits(moment, &requests);
            bars.level = Some((config.timeout.0 / 1_000, Phrase::new("timeout")));
            (Figure::Bars(bars), FigurePlace::Below(40), [750, 420])
        }
        "copies" => {
            let place = if is_row { FigurePlace::Below(42) } else { FigurePlace::Right(45) };
            (Figure::Bars(copies::waits(moment, &requests)), place, [790, 450])
        }
        _ if config.siblings => {
            (Figure::Tree(siblings::board(moment)), FigurePlace::Below(46), [840, 500])
        }
        _ => {
            picture.tally = Some((quorums::sizes(config, &requests), Tint::Plain));
            picture.regions = quorums::regions(moment, &requests);
            mark_overlap(&mut picture);
            mark_behind(&mut picture, moment, &requests);
            (Figure::Lanes(told(moment, &requests)), FigurePlace::Below(28), [790, 460])
        }
    };
    (picture.figure, picture.figure_place) = (Some(figure), place);
    picture.stage_needed = (moment.members.len() <= 4 || picture.discs).then_some(stage);
    picture
}

/// What the clients were told, over the time in which the replica of a read was out of date.
fn told(moment: &Moment<'_>, requests: &[PastRequest]) -> Lanes {
    let mut lanes = kv_picture::told();
    let read = requests.iter().rfind(|it| quorums::is_read(it));
    let behind = history::out_of_date(moment, requests).into_iter();
    let gaps = behind.filter(|it| read.is_some_and(|read| read.node == it.0));
    lanes.bands.extend(gaps.map(|(node, from, until)| {
        let time = Span::millis((until.unwrap_or(moment.now).since(from).0 + 500) / 1_000);
        band(from, until, Phrase::new("behind-for").with("node", node).with("time", time))
    }));
    lanes
}

/// A replica that is in both areas is why the read finds the write.
fn mark_overlap(picture: &mut Illustration) {
    let [write, read] = &picture.regions[..] else { return };
    for node in write.nodes.iter().filter(|node| read.nodes.contains(node)) {
        let card = &mut picture.cards[node.index()];
        if card.status.is_none() {
            card.status = Some(Phrase::new("is-in-both"));
            card.tint = Some(Tint::Good);
        }
    }
}

/// Whether a read began within these times, and was not answered before the second.
fn is_repaired_by(read: &PastRequest, from: Time, end: Time) -> bool {
    (from..end).contains(&read.asked) && read.answer.is_none_or(|it| end <= it.0)
}

/// A replica that has missed the last write says so, also if the last read has repaired it.
fn mark_behind(picture: &mut Illustration, moment: &Moment<'_>, requests: &[PastRequest]) {
    let read = requests.iter().rfind(|it| quorums::is_read(it));
    for (node, from, until) in history::out_of_date(moment, requests) {
        let id = match until {
            None => "is-behind",
            Some(end) if read.is_some_and(|it| is_repaired_by(it, from, end)) => "was-behind",
            Some(_) => continue,
        };
        let card = &mut picture.cards[node.index()];
        if card.status.is_none() {
            (card.status, card.tint) = (Some(Phrase::new(id)), Some(Tint::Warning));
        }
    }
}

fn card(config: &Config, me: NodeId, node: Option<&Node>, disk: &Disk) -> Card {
    let mut card = match config.is_replica(me) {
        true => Card::new(Sign::new("Database"), None),
        false => Card::new(Sign::new("Handshake"), Some(Phrase::new("stand-in"))),
    };
    let all = || disk.copies.iter().flat_map(|(key, copy)| copy.iter().map(move |it| (*key, it)));
    let more = all().count().saturating_sub(VERSIONS_MAX) as u64;
    let values = all().take(VERSIONS_MAX).map(|(key, it)| kv_picture::variable(key, it.value));
    card.rows.push(Row::disk("copy", Content::Cells(values.collect(), more)));
    if config.relaxations.clock_versions {
        // A copy with which a run begins has no time.
        let stamped = all().take(VERSIONS_MAX).filter(|it| it.1.stamp.counter > 0);
        let stamps = stamped.map(|(_, it)| stamp(it)).collect();
        card.rows.push(Row::disk("time", Content::Cells(stamps, more)));
    }
    let mut operations = node.iter().flat_map(|node| node.operations.values());
    let stands_in = (!config.is_replica(me)).then(|| hint(node.map_or(disk, |it| &it.durable)));
    card.status = operations.find_map(|operation| status(config, operation)).or(stands_in);
    card.tint = Some(if config.is_replica(me) { Tint::Plain } else { Tint::Hue(3) });
    card
}

fn stamp(Version { stamp, value, .. }: &Version) -> Cell {
    Cell::new(Phrase::of(Span(stamp.counter)), Tint::Hue((*value).into()), false)
}

/// The replica for which the stand-in keeps a copy.
fn hint(disk: &Disk) -> Phrase {
    match disk.hints.keys().next() {
        Some((replica, _)) => Phrase::new("hint").with("replica", *replica),
        None => Phrase::new("is-no-replica"),
    }
}

fn status(config: &Config, operation: &CoordinatedRequest) -> Option<Phrase> {
    let CoordinatedRequest { request, phase, found, stored, .. } = operation;
    let (id, has) = match (phase, request.value) {
        (RequestPhase::Answered, _) => return None,
        (RequestPhase::Reading, None) => ("reading", found.len()),
        (RequestPhase::Reading, Some(_)) => ("asking", found.len()),
        (RequestPhase::Storing, None) => ("writing-back", stored.len()),
        (RequestPhase::Storing, Some(_)) => ("writing", stored.len()),
    };
    let phrase = Phrase::new(id).with("key", name(request.key));
    Some(phrase.with("has", has as u64).with("enough", operation.enough(config)))
}
