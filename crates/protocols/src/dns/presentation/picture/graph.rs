//! The graph: what each resolver has cached and whom it asks, beside the true addresses.

use super::{ADDRESSES_MAX, Moment, memory, owner};
use crate::dns::protocol_info::note;
use crate::dns::stranger::FORGED;
use crate::dns::{Address, DomainName, Zone};
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::service_cards::{counted, lettered};
use crate::shared::presentation::service_graph::{last_deed, linked, set_status, words};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, NodeSpec, Span};

const DEEDS: &[(u8, &str, Tint)] = &[
    (note::LEARNS, "looked-up", Tint::Plain),
    (note::LEARNS_NONE, "looked-up", Tint::Plain),
    (note::REMEMBERS, "had-cached", Tint::Good),
    (note::REMEMBERS_NONE, "had-cached", Tint::Good),
    (note::FORGETS, "has-expired", Tint::Plain),
];

/// An address in the cache of a resolver.
struct Cached {
    name: DomainName,
    address: Option<Address>,
    /// How long it may still be used.
    left: Span,
    /// Whether it is the owner's, and if not, whether it is the stranger's.
    is_true: bool,
    is_forged: bool,
}

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let config = moment.config;
    let resolvers: Vec<NodeId> = config.resolver_nodes().collect();
    let cards = moment.members.iter().map(|member| card(moment, member)).collect();
    let mut links = delegations(moment);
    links.extend(resolvers.iter().map(|node| link(moment, *node)));
    let mut graph = Graph::of_boxes(3);
    graph.has_wide_boxes = true;
    // Several resolvers may need different servers, so no heading would be true for all of them.
    if let [resolver] = resolvers[..] {
        let zones = &Zone::ALL[first_zone(moment, resolver) as usize..];
        let servers = zones.iter().map(|zone| config.server_of(*zone));
        graph = graph.needing(zones.len() + 1, servers.chain([resolver]).collect());
    }
    let servers = Zone::ALL.map(|zone| config.server_of(zone));
    let mut tiers = vec![resolvers, servers.into()];
    if let Some(stranger) = config.stranger() {
        tiers.insert(0, vec![stranger]);
    }
    linked(cards, links, Structure::Tiers(tiers), graph)
}

pub(super) fn delegations(moment: &Moment<'_>) -> Vec<Trail> {
    let config = moment.config;
    let delegation = |zones: &[Zone]| {
        let arrow =
            Trail::arrow(config.server_of(zones[0]), config.server_of(zones[1]), Tint::Plain);
        arrow.saying(Phrase::new("delegates"))
    };
    Zone::ALL.windows(2).map(delegation).collect()
}

/// The zone at which a resolver would begin a lookup in example.org.
fn first_zone(moment: &Moment<'_>, node: NodeId) -> Zone {
    let (resolver, now) = (memory(moment, node), moment.clocks[node.index()]);
    let is_known = |zone: &Zone| resolver.is_some_and(|it| it.zones.get(zone, now).is_some());
    Zone::ALL.into_iter().rfind(is_known).unwrap_or(Zone::Root)
}

/// The server that a resolver is waiting for, or else the one that it would ask first.
fn link(moment: &Moment<'_>, node: NodeId) -> Trail {
    let lookups = memory(moment, node).into_iter().flat_map(|it| it.lookups.values());
    if let Some(lookup) = lookups.min_by_key(|lookup| lookup.since) {
        let arrow = Trail::arrow(node, moment.config.server_of(lookup.zone), Tint::Plain);
        return arrow.saying(Phrase::new("awaits-reply"));
    }
    Trail::line(node, moment.config.server_of(first_zone(moment, node)))
}

fn card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let (sign, name, status, tint) = match moment.config.zone_of(member.id) {
        Some(Zone::Root) => (Sign::new("Globe"), "root", "knows-org", Tint::Plain),
        Some(Zone::Org) => (Sign::SERVER, "org", "knows-example", Tint::Plain),
        Some(Zone::Example) => return owner_card(moment),
        None if Some(member.id) == moment.config.stranger() => {
            (Sign::new("VenetianMask"), "stranger", "forges", Tint::Warning)
        }
        None => return resolver_card(moment, member),
    };
    let mut card = named(sign, Phrase::new(name), Phrase::new(status), Some(tint));
    card.is_filled = tint == Tint::Warning;
    card.box_lines = Some(1);
    card
}

/// The true addresses. The names that were set in this run come first.
fn owner_card(moment: &Moment<'_>) -> Card {
    let (mut card, disk) = (Card::new(Sign::SERVER, Some(Phrase::new("example"))), owner(moment));
    let unchanged = DomainName::at_first().filter(|name| !disk.addresses.contains_key(name));
    for name in disk.addresses.keys().copied().chain(unchanged).take(ADDRESSES_MAX) {
        let address = Content::plain(Phrase::new("address").with("value", disk.address(name)));
        card.rows.push(Row::new(Phrase::of(name.in_zone_file()), address).on_disk());
    }
    card.box_lines = Some(2);
    card
}

fn resolver_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let name = lettered("resolver", member.rank, moment.config.resolvers);
    let mut card = Card::new(Sign::new("Search"), Some(name));
    card.rows = cache_rows(moment, member.id);
    let Some(resolver) = memory(moment, member.id) else { return card };
    if let Some(wrong) = cached(moment, member.id).first().filter(|first| !first.is_true) {
        warn(&mut card, Phrase::new(if wrong.is_forged { "is-poisoned" } else { "is-outdated" }));
        // A narrow box leaves out the label of a row, so the name gets a line of its own.
        card.rows[0].label = Phrase::default();
        card.rows[0].fields = &["address"];
        card.rows.insert(0, Row::new(Phrase::of(wrong.name), Content::Blank).showing(&["name"]));
    } else if let Some(lookup) = resolver.lookups.values().min_by_key(|lookup| lookup.since) {
        set_status(
            &mut card,
            Phrase::new("looks-up").with("name", lookup.name.in_zone_file()),
            Tint::Plain,
        );
    } else {
        let otherwise = (Phrase::new("is-idle"), Tint::Quiet);
        let (status, tint) = last_deed(moment, member.id, DEEDS, "name").unwrap_or(otherwise);
        set_status(&mut card, status, tint);
    }
    card.rows.iter_mut().skip(2).for_each(|row| row.is_detail = true);
    card
}

/// Says on each resolver's box how many entries of its cache have no line there.
pub(super) fn count_omitted(picture: &mut Illustration, moment: &Moment<'_>) {
    for node in moment.config.resolver_nodes() {
        let card = &mut picture.cards[node.index()];
        let without_row = cached(moment, node).len().saturating_sub(ADDRESSES_MAX);
        let count = without_row + card.rows.iter().filter(|row| row.is_detail).count();
        card.chip = (count > 0).then(|| (counted("more", count), Tint::Plain));
    }
}

/// The addresses that a resolver may still use: wrong ones first, then the one that it gave last.
fn cached(moment: &Moment<'_>, node: NodeId) -> Vec<Cached> {
    let Some(resolver) = memory(moment, node) else { return Vec::new() };
    let (config, now, mut all) = (moment.config, moment.clocks[node.index()], Vec::new());
    for entry in resolver.addresses.entries().iter().rev().filter(|entry| now < entry.expires) {
        let (name, address) = (entry.key, entry.value);
        let is_true = owner(moment).address(name) == address;
        let is_forged = !is_true && config.stranger().is_some() && address == Some(FORGED);
        all.push(Cached { name, address, left: entry.expires.since(now), is_true, is_forged });
    }
    let given = resolver.last_given.map(|given| given.name);
    all.sort_by_key(|it| (it.is_true, it.is_forged, Some(it.name) != given));
    all
}

/// A row for each address in the cache, and then for each server that the resolver knows.
pub(super) fn cache_rows(moment: &Moment<'_>, node: NodeId) -> Vec<Row> {
    let (config, now, mut rows) = (moment.config, moment.clocks[node.index()], Vec::new());
    for Cached { name, address, left, is_true, is_forged } in
        cached(moment, node).into_iter().take(ADDRESSES_MAX)
    {
        let (label, id) = if is_forged {
            (Phrase::of(name.in_zone_file()), "forged")
        } else {
            (Phrase::of(name), "address")
        };
        let tint = if is_true { Tint::Good } else { Tint::Warning };
        let row = Row::new(label, Content::Words(Phrase::new(id).with("value", address), tint));
        let ttl = if address.is_some() { config.ttl } else { config.negative_ttl };
        rows.push(row.with_bar(left.0, config.kept_for(ttl).0));
    }
    let zones = memory(moment, node).into_iter().flat_map(|resolver| resolver.zones.entries());
    for entry in zones.rev().filter(|entry| now < entry.expires) {
        let server = Content::plain(Phrase::new("server-known"));
        let mut row = Row::new(Phrase::text(entry.key.name().into()), server);
        if entry.key == first_zone(moment, node) {
            row = row.showing(&["zone"]);
        }
        rows.push(row.with_bar(entry.expires.since(now).0, config.zone_ttl.0));
    }
    if rows.is_empty() {
        rows.push(Row::memory("cache", words("is-empty", Tint::Quiet)));
    }
    rows
}
