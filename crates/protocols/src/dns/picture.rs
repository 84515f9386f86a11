//! The picture: the name servers as the zones are delegated, the cache of each resolver, and the
//! route of its latest lookup.

use super::protocol_info::note;
use super::stranger::FORGED;
use super::{Address, Config, Disk, DomainName, NameService, Node, Resolver, Zone};
use crate::shared::declare::service_cards::lettered;
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Illustrated, Illustration, PastNote, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many addresses a card lists.
const ADDRESSES_MAX: usize = 3;
/// With more resolvers, their routes would hide each other.
const TRACED_RESOLVERS_MAX: u32 = 3;

pub(super) fn illustrate(moment: &Illustrated<'_, NameService>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let servers = Zone::ALL.map(|zone| config.server_of(zone));
    let owner = &moment.storages[config.server_of(Zone::Example).index()].disk;
    let delegation =
        |two: &[NodeId]| Trace::arrow(two[0], two[1], Tint::Plain).saying(Phrase::new("delegates"));
    let mut traces: Vec<Trace> = servers.windows(2).map(delegation).collect();
    let kinds = [note::ASKS, note::IS_REFERRED, note::LEARNS, note::LEARNS_NONE];
    let notes = moment.past.notes(&[&kinds[..], &[note::REMEMBERS, note::REMEMBERS_NONE]].concat());
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let resolver = if let Some(Node::Resolver(it)) = node { Some(it) } else { None };
        picture.cards.push(match config.zone_of(member.id) {
            Some(zone) => server_card(zone, disk),
            None if Some(member.id) == config.stranger() => stranger_card(),
            None => resolver_card(config, member.rank, resolver, owner, *clock),
        });
        if member.id.0 < config.resolvers && config.resolvers <= TRACED_RESOLVERS_MAX {
            // The route is forgotten in a crash, with all that it led to.
            let has_route = resolver.is_some_and(|it| it.answers > 0 || !it.lookups.is_empty());
            let own: Vec<_> = notes.iter().filter(|it| has_route && it.1 == member.id).collect();
            traces.extend(route(config, member.id, &own, owner));
        }
    }
    picture.traces = Some(traces);
    picture.structure = match (config.resolvers, config.stranger()) {
        // The forged answers need a way that is long enough for their words.
        (1, Some(_)) => Structure::Places(vec![[0, 0], [1, 0], [1, 1], [1, 2], [0, 2]]),
        (_, stranger) => {
            let left = config.resolver_nodes().chain(stranger).collect();
            Structure::Tiers(vec![left, servers.into()])
        }
    };
    picture
}

fn address_phrase(address: Option<Address>) -> Phrase {
    address.map_or_else(|| Phrase::new("no-such-name"), Phrase::of)
}

fn server_card(zone: Zone, disk: &Disk) -> Card {
    let (sign, name, status) = match zone {
        Zone::Root => (Sign::new("Globe"), "root", "knows-org"),
        Zone::Org => (Sign::SERVER, "org", "knows-example"),
        Zone::Example => (Sign::SERVER, "example", "has-addresses"),
    };
    let mut card = Card::new(sign, Some(Phrase::new(name)));
    card.status = Some(Phrase::new(status));
    if zone == Zone::Example {
        // The names that were set in this run come first.
        let first = ["www", "ftp"].map(DomainName::in_example);
        let mut seen = BTreeSet::new();
        let names = disk.addresses.keys().copied().chain(first).filter(|name| seen.insert(*name));
        let row = |name: DomainName| {
            let address = Content::plain(address_phrase(disk.address(name)));
            Row::new(Phrase::of(name.in_zone_file()), address).on_disk()
        };
        card.rows = names.take(ADDRESSES_MAX).map(row).collect();
        card.rows.resize_with(ADDRESSES_MAX, Row::blank);
    }
    card
}

fn stranger_card() -> Card {
    let mut card = Card::new(Sign::new("VenetianMask"), Some(Phrase::new("stranger")));
    (card.status, card.tint) = (Some(Phrase::new("guesses")), Some(Tint::Warning));
    card
}

fn resolver_card(
    config: &Config,
    rank: u32,
    resolver: Option<&Resolver>,
    owner: &Disk,
    now: Time,
) -> Card {
    let mut card =
        Card::new(Sign::new("Search"), Some(lettered("resolver", rank, config.resolvers)));
    let cache = resolver.map(|it| cache_rows(config, it, owner, now)).unwrap_or_default();
    let remark = Phrase::new(if cache.is_empty() { "is-empty" } else { "time-to-live" });
    card.rows = [vec![Row::memory("cache", Content::Words(remark, Tint::Quiet))], cache].concat();
    // The heading, the addresses, and the two zones below the root.
    card.rows.resize_with(ADDRESSES_MAX + Zone::ALL.len(), Row::blank);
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
fn cache_rows(config: &Config, resolver: &Resolver, owner: &Disk, now: Time) -> Vec<Row> {
    let with_ttl = |row: Row, expires: Time, ttl: Span| row.with_bar(expires.since(now).0, ttl.0);
    let addresses = resolver.addresses.entries().iter().rev().filter(|it| now < it.expires);
    let addresses = addresses.take(ADDRESSES_MAX).map(|entry| {
        let tint = if owner.address(entry.key) == entry.value { Tint::Good } else { Tint::Warning };
        let row =
            Row::new(Phrase::of(entry.key), Content::Words(address_phrase(entry.value), tint));
        let ttl = if entry.value.is_some() { config.ttl } else { config.negative_ttl };
        with_ttl(row, entry.expires, config.kept_for(ttl))
    });
    let zones = resolver.zones.entries().iter().rev().filter(|it| now < it.expires).map(|entry| {
        let zone = Content::plain(Phrase::text(entry.key.name().into()));
        with_ttl(Row::memory("server-for", zone), entry.expires, config.zone_ttl)
    });
    addresses.chain(zones).collect()
}

/// The servers that a resolver has asked about the name that it last asked about, in their order,
/// and the result if it has come. There are none if its cache has given an answer since.
fn latest_lookup(notes: &[&PastNote]) -> (Vec<NodeId>, Option<(Value, Value)>) {
    let kinds = [note::ASKS, note::REMEMBERS, note::REMEMBERS_NONE];
    let last = notes.iter().rposition(|it| kinds.contains(&it.2.kind));
    let Some(last) = last.filter(|last| notes[*last].2.kind == note::ASKS) else {
        return (Vec::new(), None);
    };
    let (name, mut asked) = (notes[last].2.args[2], Vec::new());
    for place in (0..=last).rev() {
        let told = notes[place].2;
        if let (note::ASKS, [Value::Node(server), _, about, _]) = (told.kind, told.args)
            && about == name
        {
            asked.insert(0, server);
            if notes[..place].last().is_none_or(|it| it.2.kind != note::IS_REFERRED) {
                break;
            }
        }
    }
    let result = notes[last + 1..].iter().find(|it| it.2.args[0] == name);
    (asked, result.map(|it| (name, it.2.args[2])))
}

/// A line to each name server. Those that have replied in the latest lookup say what, by number.
fn route(config: &Config, resolver: NodeId, notes: &[&PastNote], owner: &Disk) -> Vec<Trace> {
    let (mut asked, result) = latest_lookup(notes);
    let mut replies: Vec<Phrase> =
        asked.iter().skip(1).map(|next| Phrase::new("refers").with("server", *next)).collect();
    let mut tint = Tint::Hue(1);
    if let Some((name, address)) = result {
        let is_set = |(key, set): (&DomainName, &Address)| name == (*key).into() && *set == FORGED;
        let is_forged = address == FORGED.into() && !owner.addresses.iter().any(is_set);
        if let Some((stranger, last)) = config.stranger().zip(asked.last_mut())
            && is_forged
        {
            (*last, tint) = (stranger, Tint::Warning);
        }
        let is_none = address == Value::Nothing;
        replies.push(if is_none { Phrase::new("no-such-name") } else { Phrase::of(address) });
    }
    let others = Zone::ALL.map(|zone| config.server_of(zone)).into_iter().chain(config.stranger());
    let trace = |other: NodeId| {
        let place = asked.iter().position(|it| *it == other);
        let Some((place, reply)) = place.and_then(|it| Some((it, replies.get(it)?))) else {
            return Trace::line(resolver, other).weak();
        };
        let words = Phrase::new("hop").with("hop", place as u64 + 1);
        Trace::arrow(other, resolver, tint).weak().saying(words.with_phrase("reply", reply.clone()))
    };
    others.map(trace).collect()
}
