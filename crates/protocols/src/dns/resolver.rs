//! A resolver looks up names for its clients, and remembers what it learns.

use super::node_state::{ClientAnswer, Given, Lookup, Resolver, Timer};
use super::protocol_info::note;
use super::{Address, DomainName, Message, NameService, Reply, Zone};
use alloc::vec::Vec;
use faultline_kernel::{Cx, Note, RequestId, Span, Time};

/// A client wants to know the address of a name.
pub(super) fn on_find(
    resolver: &mut Resolver,
    id: RequestId,
    name: DomainName,
    cx: &mut impl Cx<NameService>,
) {
    if let Some(address) = resolver.addresses.get(&name, cx.now()).copied() {
        let kind = if address.is_some() { note::REMEMBERS } else { note::REMEMBERS_NONE };
        cx.note(|| Note::new(kind, &[name.into(), address.into()]));
        give(resolver, Given { name, address, from_cache: true }, &[id], cx);
    } else if let Some(lookup) = resolver.lookups.values_mut().find(|lookup| lookup.name == name) {
        cx.note(|| Note::new(note::JOINS, &[name.into()]));
        lookup.clients.push(id);
    } else {
        // The server of the smallest zone that the resolver knows is nearest to the answer.
        let is_known =
            |zone: &Zone| *zone == Zone::Root || resolver.zones.get(zone, cx.now()).is_some();
        let known = Zone::ALL.into_iter().filter(|zone| zone.contains(name) && is_known(zone));
        let zone = known.max().unwrap_or(Zone::Root);
        ask(resolver, Lookup { name, zone, clients: [id].into(), since: cx.now() }, cx);
    }
}

/// Asks the server of a zone. Each question has a new number that a stranger cannot guess. (In the
/// real protocol it has 16 bits, and the number of the port, which is random too, adds almost as
/// many.)
fn ask(resolver: &mut Resolver, lookup: Lookup, cx: &mut impl Cx<NameService>) {
    const SHORT_NUMBERS: u32 = 16;
    let bound = if cx.config().sabotage.short_numbers { SHORT_NUMBERS } else { u32::MAX };
    let drawn = cx.choose(bound);
    let mut numbers = (0..=u32::MAX).map(|step| drawn.wrapping_add(step));
    let number = numbers.find(|number| !resolver.lookups.contains_key(number));
    let Some(number) = number else { return };
    let Lookup { name, zone, .. } = lookup;
    let server = cx.config().server_of(zone);
    cx.note(|| Note::new(note::ASKS, &[server.into(), zone.word(), name.into()]));
    cx.send(server, Message::Question { number, name });
    resolver.lookups.insert(number, lookup);
    if resolver.lookups.len() == 1 && !cx.config().sabotage.ask_once {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}

/// A reply arrives. It counts only if its number is that of an open question: who has sent it
/// cannot be seen, because the address of a sender can be forged.
pub(super) fn on_reply(
    resolver: &mut Resolver,
    number: u32,
    reply: Reply,
    cx: &mut impl Cx<NameService>,
) {
    let Some(lookup) = resolver.lookups.remove(&number) else {
        cx.note(|| Note::new(note::IGNORES, &[]));
        return;
    };
    let Lookup { name, since, .. } = lookup;
    match reply {
        Reply::Referral { zone, ttl } => {
            let server = cx.config().server_of(zone);
            cx.note(|| Note::new(note::IS_REFERRED, &[server.into(), zone.word()]));
            resolver.zones.insert(zone, (), since + ttl);
            ask(resolver, Lookup { zone, since: cx.now(), ..lookup }, cx);
        }
        Reply::Address { address, ttl } => {
            let kind = if address.is_some() { note::LEARNS } else { note::LEARNS_NONE };
            let took = cx.now().since(since);
            let too_long = (took >= ttl).then_some(took).into();
            cx.note(|| Note::new(kind, &[name.into(), ttl.into(), address.into(), too_long]));
            remember(resolver, name, address, (since, ttl), cx);
            give(resolver, Given { name, address, from_cache: false }, &lookup.clients, cx);
        }
    }
    if resolver.lookups.is_empty() {
        cx.cancel_timer(Timer::Retry);
    }
    set_expiry_timer(resolver, cx);
}

fn remember(
    resolver: &mut Resolver,
    name: DomainName,
    address: Option<Address>,
    (since, ttl): (Time, Span),
    cx: &mut impl Cx<NameService>,
) {
    let expires = since + cx.config().kept_for(ttl);
    if expires > cx.now() {
        resolver.addresses.insert(name, address, expires);
    }
}

/// Gives clients an answer.
fn give(
    resolver: &mut Resolver,
    given: Given,
    clients: &[RequestId],
    cx: &mut impl Cx<NameService>,
) {
    resolver.answers = resolver.answers.saturating_add(clients.len() as u32);
    resolver.last_given = Some(given);
    for client in clients {
        let found = given.address.is_some();
        let answer = if found { ClientAnswer::Found } else { ClientAnswer::NoSuchName };
        cx.answer(*client, answer);
    }
}

fn set_expiry_timer(resolver: &Resolver, cx: &mut impl Cx<NameService>) {
    match resolver.addresses.next_expiry(cx.now()) {
        Some(left) => cx.set_timer(Timer::Expire, left),
        None => cx.cancel_timer(Timer::Expire),
    }
}

/// The time to live of an address is over.
pub(super) fn on_expire_timeout(resolver: &mut Resolver, cx: &mut impl Cx<NameService>) {
    for entry in resolver.addresses.remove_expired(cx.now()) {
        cx.note(|| Note::new(note::FORGETS, &[entry.key.into()]));
    }
    resolver.zones.remove_expired(cx.now());
    set_expiry_timer(resolver, cx);
}

/// Repeats the questions that were not answered for long.
pub(super) fn on_retry_timeout(resolver: &mut Resolver, cx: &mut impl Cx<NameService>) {
    let (now, retry) = (cx.now(), cx.config().retry);
    let late = |lookup: &Lookup| now.since(lookup.since) >= retry;
    let numbers: Vec<u32> =
        resolver.lookups.iter().filter(|(_, it)| late(it)).map(|(number, _)| *number).collect();
    for number in numbers {
        let Some(Lookup { name, zone, .. }) = resolver.lookups.get(&number) else { continue };
        let server = cx.config().server_of(*zone);
        cx.note(|| Note::new(note::ASKS_AGAIN, &[server.into(), (*name).into()]));
        cx.send(server, Message::Question { number, name: *name });
    }
    if !resolver.lookups.is_empty() {
        cx.set_timer(Timer::Retry, retry);
    }
}
