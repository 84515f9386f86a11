//! The playground: what is going on, and what the reader can set, do and try.

use crate::partitioning::config::ROUTER;
use crate::partitioning::protocol_info::INFO;
use crate::partitioning::protocol_info::{note, property};
use crate::partitioning::{Disk, Node, Partitioning, Request, Router, Rule};
use crate::shared::presentation::sentences::{
    Outage, Reason, naming, newest_first, those, violations, with_knob,
};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Claim, Control, Playground, Sentence, Situation};

type Now<'a> = Situation<'a, Partitioning>;

const REASONS: &[Reason] = &[
    ("deleted-early", property::NEVER_LOST, note::DELETES_EARLY),
    ("kept-copies", property::ONE_OWNER, note::KEEPS_COPIES),
    ("not-found", property::FOUND, note::MISSES),
];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (nodes, config) = (now.node_ids(), now.config);
    let router = match now.memory(ROUTER) {
        Some(Node::Router(router)) if now.around.is_running(ROUTER) => Some(router),
        _ => None,
    };
    let of_request = router.map(|router| [read(now, router), change(now, router)]);
    let of_request = of_request.into_iter().flatten().flatten().collect();
    let outages = Outage::seen_from(ROUTER, now.around, &nodes);
    let of_outages = outages.iter().map(|outage| unavailable(now, outage)).collect();
    let mut sentences = newest_first(now.around, &nodes, of_request, of_outages);
    sentences.extend(violations(now, REASONS));
    let positions = config.ring.len() as u32 / config.servers;
    let rule = Sentence::normal(match config.rule {
        Rule::Modulo => "by-remainder",
        Rule::Ring => "by-ring",
        Rule::Rendezvous => "by-bids",
    });
    let rule = with_knob(with_knob(rule, "rule", config.rule as u32), "keys", config.keys);
    sentences.push(with_knob(rule, "virtual_nodes", positions));
    let mut controls = vec![Control::knob("rule"), Control::slider("keys", 6..=24)];
    controls.extend((config.rule == Rule::Ring).then(|| Control::slider("virtual_nodes", 1..=20)));
    let changes = now.notes(&[note::CHANGED]);
    let moved = || changes.iter().filter_map(|change| change.number("moved"));
    let mut asked = router.iter().flat_map(|it| it.open.values()).filter_map(|open| open.server);
    let goals = [
        ("move-few", moved().any(|moved| 3 * moved <= u64::from(config.keys))),
        ("move-most", moved().any(|moved| 2 * moved > u64::from(config.keys))),
        ("block-read", asked.any(|server| !now.around.connected(ROUTER, server))),
    ];
    Playground::new(sentences, controls, buttons(now), &goals)
}

fn disk<'a>(now: &Now<'a>, node: NodeId) -> &'a Disk {
    &now.storages[node.index()].disk
}

fn buttons(now: &Now<'_>) -> Vec<Button> {
    let button = |label, request| Button::request::<Partitioning>(label, ROUTER, request);
    let of_interest = now.around.selected.or(now.around.down.first().copied());
    let key = of_interest.and_then(|server| disk(now, server).keys.first().copied());
    let key = key.unwrap_or(now.past.requests().len() as u32 % now.config.keys + 1);
    let mut buttons =
        vec![button(Phrase::new("read").with("key", key), Request::Read { read: key })];
    let list = &disk(now, ROUTER).list;
    if list.servers.len() > 1 {
        let remove = now.around.target_among(&list.servers);
        buttons
            .push(button(Phrase::new("remove").with("server", remove), Request::Remove { remove }));
    }
    // It goes once all servers are in use, and no other button must slide under the pointer.
    let unused = those(&now.node_ids(), &|node| node != ROUTER && !list.contains(node));
    if !unused.is_empty() {
        let add = now.around.target_among(&unused);
        buttons.push(button(Phrase::new("add").with("server", add), Request::Add { add }));
    }
    buttons
}

/// Which keys an outage takes out of service.
fn unavailable(now: &Now<'_>, outage: &Outage) -> Sentence {
    if let Some(router) = outage.only(&|node| node == ROUTER) {
        return router.sentence("no-router");
    }
    let keys = |server| disk(now, server).keys.len() as u64;
    let is_there = |key: &u32| outage.nodes.iter().any(|it| disk(now, *it).keys.contains(key));
    let count = (1..=now.config.keys).filter(is_there).count();
    let sentence = outage.sentence(if count == 0 { "holds-nothing" } else { "keys-unavailable" });
    with_knob(sentence.with_count("count", count), "keys", now.config.keys)
        .claim_each(&outage.nodes, &|server| Claim::Badge(server, keys(server)))
}

/// What has become of the last request, unless it has begun a change of the list.
fn read(now: &Now<'_>, router: &Router) -> Option<Sentence> {
    let request = now.around.last_request?;
    let Some((time, answer, _)) = request.answer else {
        let open = router.open.values().next_back().filter(|_| router.has_list())?;
        let sentence = match open.server {
            None => Sentence::trouble("read-is-held"),
            Some(server) if now.around.connected(ROUTER, server) => Sentence::normal("reading")
                .with("server", server)
                .claim(Claim::Connected(ROUTER, server)),
            Some(server) => Sentence::trouble("read-is-stuck")
                .about(server)
                .claim(Claim::Disconnected(ROUTER, server)),
        };
        let claim = Claim::Field(ROUTER, "open", (router.open.len() as u64).into());
        return Some(sentence.with("key", open.key).claim(claim));
    };
    let sentence = match INFO.answers[usize::from(answer)].id {
        _ if time < now.around.last_fault_at() => return None,
        "found" => {
            let passed =
                now.last_note(&[note::PASSES]).filter(|it| it.value("key") == request.args[0])?;
            let sentence = Sentence::normal("was-read").with("key", passed.value("key"));
            sentence.with("server", passed.value("server")).claim(Claim::Noted(passed))
        }
        "refused" => Sentence::trouble("refused"),
        "ask-router" => Sentence::trouble("ask-router").about(request.node),
        _ => return None,
    };
    Some(sentence.claim(Claim::Request(request)))
}

/// How far the last change of the list has come.
fn change(now: &Now<'_>, router: &Router) -> Option<Sentence> {
    let begun = now.last_note(&[note::ADDS, note::REMOVES, note::ASKS_FOR_LISTS])?;
    if begun.kind == note::ASKS_FOR_LISTS {
        return (!router.has_list()).then(|| Sentence::trouble("lost-list").reporting(begun));
    }
    let is_awaited =
        |it| router.change.unfinished.contains(&it) && !now.around.connected(ROUTER, it);
    let awaited = those(&now.node_ids(), &is_awaited);
    let sentence = if router.durable.next.is_none() {
        let done = now.note_since_fault(&[note::CHANGED]).filter(|done| done.time > begun.time)?;
        let id = match now.config.rule {
            Rule::Modulo => "moved-by-remainder",
            Rule::Ring | Rule::Rendezvous if now.config.sabotage.hash_places => "moved-by-places",
            Rule::Ring | Rule::Rendezvous => "moved-own-keys",
        };
        Sentence::normal(id).with("moved", done.value("moved")).claim(Claim::Noted(done))
    } else if awaited.is_empty() {
        Sentence::normal("changing")
    } else {
        naming(Sentence::trouble("change-is-stuck"), &awaited, &|it| {
            Claim::Disconnected(ROUTER, it)
        })
    };
    let sentence = sentence.with("server", begun.value("server")).with("keys", now.config.keys);
    Some(sentence.with("joins", u32::from(begun.kind == note::ADDS)).claim(Claim::Noted(begun)))
}
