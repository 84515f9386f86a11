//! What the rules do, one handler at a time.

use super::node_state::{Disk, Request, Resolver};
use super::{Address, ClientAnswer, DomainName, Message, NameService, Node, Reply, Zone};
use crate::shared::test_helpers::config_with;
use faultline_kernel::{NodeId, Protocol, RequestId, Span, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<NameService>;

const RESOLVER: NodeId = NodeId(0);

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    RecordingCx::with(me, config_with(knobs).expect("they fit together"))
}

fn find(node: &mut Node, id: u32, host: &str, cx: &mut RecordingCx) {
    let find = DomainName::in_example(host);
    NameService::on_request(node, RequestId(id), Request::Find { find }, cx);
}

/// What the server of a zone says about a name.
fn reply_of(zone: Zone, host: &str) -> Reply {
    let mut cx = cx(1, &[]);
    let mut server = Node::NameServer(zone, Disk::default());
    let question = Message::Question { number: 5, name: DomainName::in_example(host) };
    NameService::on_message(&mut server, RESOLVER, question, &mut cx);
    match cx.sent[..] {
        [(RESOLVER, Message::Reply { number: 5, reply })] => reply,
        _ => panic!("{:?}", cx.sent),
    }
}

#[test]
fn each_server_knows_the_next_one_and_the_last_has_the_address() {
    let (ttl, zone_ttl) = (Span::seconds(2), Span::seconds(60));
    let referral = |zone| Reply::Referral { zone, ttl: zone_ttl };
    assert_eq!(reply_of(Zone::Root, "www"), referral(Zone::Org));
    assert_eq!(reply_of(Zone::Org, "www"), referral(Zone::Example));
    let address = Some(Address(7));
    assert_eq!(reply_of(Zone::Example, "www"), Reply::Address { address, ttl });
    let none = Reply::Address { address: None, ttl: Span::seconds(1) };
    assert_eq!(reply_of(Zone::Example, "new"), none);
}

#[test]
fn a_resolver_asks_from_the_root_down_and_then_remembers() {
    let mut cx = cx(0, &[]);
    let mut node = Node::Resolver(Resolver::default());
    find(&mut node, 0, "www", &mut cx);
    for zone in Zone::ALL {
        let Some((to, Message::Question { number, name })) = cx.sent.last().copied() else {
            panic!("it asks the server of {zone:?}")
        };
        assert_eq!(to, cx.config.server_of(zone));
        let reply = reply_of(zone, "www");
        assert_eq!(name, DomainName::in_example("www"));
        NameService::on_message(&mut node, to, Message::Reply { number, reply }, &mut cx);
    }
    assert_eq!(cx.answered, [(RequestId(0), ClientAnswer::Found)]);
    cx.now = Time(1_999_999);
    find(&mut node, 1, "www", &mut cx);
    assert_eq!((cx.sent.len(), cx.answered.len()), (3, 2), "it is still in the cache");
    find(&mut node, 2, "ftp", &mut cx);
    assert_eq!(cx.sent.last().map(|(to, _)| *to), Some(cx.config.server_of(Zone::Example)));
    cx.now = Time(2_000_000);
    find(&mut node, 3, "www", &mut cx);
    assert_eq!((cx.sent.len(), cx.answered.len()), (5, 2), "its time to live is over");
}

#[test]
fn a_reply_with_a_wrong_number_is_ignored() {
    let mut cx = cx(0, &[]);
    cx.choices = [70_000].into();
    let mut node = Node::Resolver(Resolver::default());
    find(&mut node, 0, "www", &mut cx);
    let reply = Reply::Address { address: Some(Address(66)), ttl: Span::seconds(2) };
    let owner = cx.config.server_of(Zone::Example);
    for number in 0..16 {
        NameService::on_message(&mut node, owner, Message::Reply { number, reply }, &mut cx);
    }
    assert!(cx.answered.is_empty());
    NameService::on_message(
        &mut node,
        NodeId(9),
        Message::Reply { number: 70_000, reply },
        &mut cx,
    );
    assert_eq!(cx.answered.len(), 1, "who has sent it cannot be seen");
}
