//! Ordered multicast: a hold-back queue with vector timestamps, and the ISIS algorithm.

use super::harness::check_kind;
use super::instance::{items, number, part, word};
use serde_json::Value;

/// How many messages of each sender the sender of this one had delivered, including this one.
fn timestamp(messages: &[Value], message: &Value) -> [usize; 2] {
    let mut vector = [0; 2];
    for other in messages {
        let seen = if other["sender"] == message["sender"] { "sent" } else { "reaches_peer" };
        assert!(other == message || other[seen] != message["sent"], "a tie at a sender");
        vector[number(&other["sender"])] +=
            usize::from(number(&other[seen]) <= number(&message["sent"]));
    }
    vector
}

fn deliver(instance: &Value, is_causal: bool) -> String {
    let messages = items(&instance["messages"]);
    for sender in 0..2 {
        let own = messages.iter().filter(|message| message["sender"] == sender);
        assert!(own.is_sorted_by_key(|it| number(&it["reaches_peer"])), "a sender holds back");
    }
    let mut arrivals: Vec<&Value> = messages.iter().collect();
    arrivals.sort_by_key(|message| number(&message["arrives"]));
    assert!(arrivals.windows(2).all(|pair| pair[0]["arrives"] != pair[1]["arrives"]));
    let (mut clock, mut order) = ([0; 2], Vec::new());
    for arrived in 1..=arrivals.len() {
        loop {
            let mut ready = arrivals[..arrived].iter().filter(|message| {
                let (sender, stamp) = (number(&message["sender"]), timestamp(messages, message));
                let has_causes = stamp[1 - sender] <= clock[1 - sender];
                stamp[sender] == clock[sender] + 1 && (has_causes || !is_causal)
            });
            let Some(&message) = ready.next() else { break };
            assert_eq!(ready.next(), None, "two orders are right for {instance}");
            clock[number(&message["sender"])] += 1;
            order.push(word(&message["name"]));
        }
    }
    assert_eq!(order.len(), messages.len());
    part(order)
}

/// The causal order, which FIFO order alone must not give.
fn deliver_causally(instance: &Value) -> String {
    let order = deliver(instance, true);
    assert_ne!(order, deliver(instance, false), "{instance}");
    order
}

fn agree(instance: &Value) -> String {
    let agreed = |name: &str| {
        let proposal = |order| 1 + items(order).iter().position(|it| word(it) == name).unwrap();
        items(&instance["arrivals"]).iter().map(proposal).zip(1_usize..).max().unwrap()
    };
    let mut names = ["a", "b", "c", "d"];
    let numbers = names.map(|name| agreed(name).0);
    names.sort_by_key(|name| agreed(name));
    [part(numbers), part(names)].join(";")
}

#[test]
fn fifo_order_waits_for_earlier_messages_of_the_sender() {
    check_kind("fifo-delivery", 1, |instance| deliver(instance, false));
}

#[test]
fn causal_order_waits_for_everything_that_the_sender_had_delivered() {
    check_kind("causal-delivery", 1, deliver_causally);
}

#[test]
fn total_order_follows_the_highest_proposals() {
    check_kind("total-order-delivery", 1, agree);
}
