//! The picture: the name servers as the zones are delegated, and the cache of each resolver. With a
//! stranger it has the guesses, and the focuses show one name or the queries over time, or
//! how many queries each client costs.

mod copies;
mod guesses;
mod queries;

use super::stranger::FORGED;
use super::{Address, Disk, DomainName, NameService, Node, Resolver, Zone};
use crate::shared::declare::service_cards::lettered;
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Structure,
    Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many addresses a card lists.
const ADDRESSES_MAX: usize = 2;
/// With more resolvers, the picture needs all of any stage.
const MAGNIFIED_RESOLVERS_MAX: u32 = 2;

type Moment<'a> = Illustrated<'a, NameService>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let is_timeline = matches!(moment.focus, "copies" | "queries");
    let addresses = match moment.focus {
        "costs" => 0,
        _ if config.stranger().is_some() => 1,
        _ => ADDRESSES_MAX,
    };
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let resolver = if let Some(Node::Resolver(it)) = node { Some(it) } else { None };
        let mut card = match config.zone_of(member.id) {
            Some(zone) => server_card(zone, disk, addresses),
            None if Some(member.id) == config.stranger() => stranger_card(),
            None => resolver_card(moment, member.rank, resolver, *clock),
        };
        if is_timeline {
            card.rows.clear();
        }
        if moment.focus == "copies" {
            let is_owner = config.zone_of(member.id).is_some();
            card.status = Some(Phrase::new(if is_owner { "has-original" } else { "has-copies" }));
        }
        picture.cards.push(card);
    }
    let servers = Zone::ALL.map(|zone| config.server_of(zone));
    let resolvers: Vec<NodeId> = config.resolver_nodes().collect();
    let mut traces = links(moment, servers);
    picture.stage_needed = (config.resolvers <= MAGNIFIED_RESOLVERS_MAX).then_some(TIMELINE_STAGE);
    if is_timeline {
        picture.figure = Some(Figure::Lanes(match moment.focus {
            "copies" => copies::lanes(moment),
            _ => queries::lanes(moment),
        }));
        picture.figure_place = FigurePlace::Alone;
        picture.has_quiet_clients = true;
    } else if moment.focus == "costs" {
        picture.figure = Some(Figure::Bars(queries::costs(moment)));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Below(28), Some([800, 480]));
    } else if let Some(stranger) = config.stranger() {
        let guesses = guesses::Guesses::of(moment, stranger);
        // Of the resolver's links, only those of the answers that compete are drawn.
        traces.retain(|it| it.is_arrow);
        traces.extend([guesses.trace()].into_iter().chain(guesses.true_answer()));
        picture.cards[config.server_of(Zone::Org).index()].is_idle = true;
        picture.cards[0].rows.insert(0, guesses.row());
        (picture.figure, picture.tally) =
            (Some(Figure::Grid(guesses.grid())), Some(guesses.tally()));
        (picture.figure_place, picture.has_quiet_clients) = (FigurePlace::Right(30), true);
        (picture.stage_needed, picture.has_much_traffic) = (Some([820, 490]), true);
    }
    picture.structure =
        Structure::Tiers(vec![config.stranger().into_iter().collect(), resolvers, servers.into()]);
    picture.traces = Some(traces);
    picture
}

/// Who delegates to whom, and a line from the first resolver to each server that it knows of.
fn links(moment: &Moment<'_>, servers: [NodeId; 3]) -> Vec<Trace> {
    let (config, first) = (moment.config, NodeId(0));
    let is_known = |zone: &Zone| match &moment.storages[first.index()].node {
        _ if *zone == Zone::Root => true,
        Some(Node::Resolver(it)) => it.zones.get(zone, moment.clocks[first.index()]).is_some(),
        Some(_) | None => false,
    };
    let known = Zone::ALL.into_iter().filter(is_known);
    let lines = known.map(|zone| Trace::line(first, config.server_of(zone)));
    let delegation = |two: &[NodeId]| {
        let mut arrow = Trace::arrow(two[0], two[1], Tint::Plain);
        arrow.words = config.stranger().is_none().then(|| Phrase::new("delegates"));
        arrow
    };
    servers.windows(2).map(delegation).chain(lines).collect()
}

/// The disk with the true addresses.
fn owner<'a>(moment: &Moment<'a>) -> &'a Disk {
    &moment.storages[moment.config.server_of(Zone::Example).index()].disk
}

fn address_phrase(address: Option<Address>) -> Phrase {
    Phrase::new("address").with("value", Value::from(address))
}

fn server_card(zone: Zone, disk: &Disk, addresses: usize) -> Card {
    let (sign, name, status) = match zone {
        Zone::Root => (Sign::new("Globe"), "root", "knows-org"),
        Zone::Org => (Sign::SERVER, "org", "knows-example"),
        Zone::Example => (Sign::SERVER, "example", "has-addresses"),
    };
    let mut card = Card::new(sign, Some(Phrase::new(name)));
    card.status = Some(Phrase::new(status));
    if zone == Zone::Example {
        // The names that were set in this run come first.
        let first = DomainName::at_first();
        let mut seen = BTreeSet::new();
        let names = disk.addresses.keys().copied().chain(first).filter(|name| seen.insert(*name));
        let row = |name: DomainName| {
            let address = Content::plain(address_phrase(disk.address(name)));
            Row::new(Phrase::of(name.in_zone_file()), address).on_disk()
        };
        card.rows = names.take(addresses).map(row).collect();
    }
    card
}

fn stranger_card() -> Card {
    let mut card = Card::new(Sign::new("VenetianMask"), Some(Phrase::new("stranger")));
    (card.status, card.tint) = (Some(Phrase::new("forges")), Some(Tint::Warning));
    card.is_filled = true;
    card
}

fn resolver_card(moment: &Moment<'_>, rank: u32, resolver: Option<&Resolver>, now: Time) -> Card {
    let config = moment.config;
    let name = lettered("resolver", rank, config.resolvers);
    let mut card = Card::new(Sign::new("Search"), Some(name));
    card.tint = Some(Tint::Hue(1));
    card.rows = resolver.map(|it| cache_rows(moment, it, now)).unwrap_or_default();
    if card.rows.is_empty() {
        card.rows.push(Row::memory("cache", Content::Words(Phrase::new("is-empty"), Tint::Quiet)));
    }
    // Beside the addresses there are the two zones below the root.
    let rows = if config.stranger().is_some() { 1 } else { ADDRESSES_MAX + Zone::ALL.len() - 1 };
    card.rows.resize_with(rows, Row::blank);
    let is_false = |row: &Row| matches!(row.content, Content::Words(_, Tint::Warning));
    if config.stranger().is_some() && card.rows.iter().any(is_false) {
        (card.tint, card.is_filled) = (Some(Tint::Warning), true);
    }
    card.status = resolver.and_then(|resolver| {
        if let Some(lookup) = resolver.lookups.values().min_by_key(|lookup| lookup.since) {
            return Some(Phrase::new("asks").with("server", config.server_of(lookup.zone)));
        }
        let given = resolver.last_given?;
        let id = if given.from_cache { "gave-cached" } else { "gave" };
        Some(Phrase::new(id).with_phrase("address", address_phrase(given.address)))
    });
    card
}

/// What a resolver may still use. An address that is not the owner's stands out.
fn cache_rows(moment: &Moment<'_>, resolver: &Resolver, now: Time) -> Vec<Row> {
    let config = moment.config;
    let with_ttl = |row: Row, expires: Time, ttl: Span| row.with_bar(expires.since(now).0, ttl.0);
    let addresses = resolver.addresses.entries().iter().rev().filter(|it| now < it.expires);
    let addresses = addresses.take(ADDRESSES_MAX).map(|entry| {
        let is_true = owner(moment).address(entry.key) == entry.value;
        let tint = if is_true { Tint::Good } else { Tint::Warning };
        let name = match config.stranger() {
            Some(_) => Phrase::of(entry.key.in_zone_file()),
            None => Phrase::of(entry.key),
        };
        let mut words = address_phrase(entry.value);
        if !is_true && config.stranger().is_some() && entry.value == Some(FORGED) {
            words.id = Some("forged");
        }
        let row = Row::new(name, Content::Words(words, tint));
        let ttl = if entry.value.is_some() { config.ttl } else { config.negative_ttl };
        with_ttl(row, entry.expires, config.kept_for(ttl))
    });
    let zones = resolver.zones.entries().iter().rev().filter(|it| now < it.expires).map(|entry| {
        let server = Content::plain(Phrase::new("its-server"));
        with_ttl(
            Row::new(Phrase::text(entry.key.name().into()), server),
            entry.expires,
            config.zone_ttl,
        )
    });
    addresses.chain(zones).collect()
}
