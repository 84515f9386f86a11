//! Versions that clients write, and versions from other sites (§1.1, §2).

use super::item::{Item, Key, Timestamp};
use super::node_state::{ClientAnswer, Disk, DiskWrite, Node};
use super::protocol_info::note;
use super::{AntiEntropy, death_certificates};
use crate::shared::consensus::ballot::Decree;
use faultline_kernel::{Cx, NodeId, NodeStorage, Note, RequestId, Time};

/// Starts a site with the database on its disk; when the run begins, with the versions that the
/// knobs ask for. A site that has lost its disk later starts with nothing.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<AntiEntropy>) -> Node {
    let mut node = Node { items: disk.items.clone(), ..Node::default() };
    let (preset, ahead) = (cx.config().preset, cx.config().ahead);
    let preset = if disk.revision == 0 && cx.now() == Time::ZERO { preset } else { 0 };
    for key in (0..preset).map(Key).filter(|key| !disk.items.contains_key(key)) {
        // The quotient rises `ahead` times, evenly spread over the `preset` keys.
        let quotient = |key: u16| u32::from(key) * u32::from(ahead) / u32::from(preset);
        let later = cx.me() == NodeId(0) && quotient(key.0 + 1) > quotient(key.0);
        let time = Time(1 + u64::from(later));
        let timestamp = Timestamp { time, by: NodeId(0), activated_at: Time::ZERO };
        let value = Decree::new(if later { "new" } else { "old" });
        store_item(&mut node, key, Item { timestamp, value }, cx);
    }
    node
}

/// A client writes a value. Its timestamp is later than all that this site knows for the key.
pub(super) fn put(
    node: &mut Node,
    id: RequestId,
    key: Key,
    value: Decree,
    cx: &mut impl Cx<AntiEntropy>,
) {
    if key.0 >= cx.config().keys {
        cx.answer(id, ClientAnswer::NoKey);
        return;
    }
    let timestamp = next_timestamp(node, key, cx);
    // At time zero every timestamp is a microsecond ahead, to differ from `Timestamp::NONE`.
    let ahead = (timestamp.time > cx.now().max(Time(1))).then(|| timestamp.time.since(cx.now()));
    cx.note(|| Note::new(note::WRITES, &[key.into(), value.into(), ahead.into()]));
    store_item(node, key, Item { timestamp, value: Some(value) }, cx);
    cx.answer(id, ClientAnswer::Written);
}

/// A client deletes an item: a death certificate takes its place. Such certificates "carry
/// timestamps and spread like ordinary data" (§2).
pub(super) fn delete(node: &mut Node, id: RequestId, key: Key, cx: &mut impl Cx<AntiEntropy>) {
    if key.0 >= cx.config().keys {
        cx.answer(id, ClientAnswer::NoKey);
        return;
    }
    if cx.config().sabotage.no_certificates {
        cx.note(|| Note::new(note::DELETES_WITHOUT_CERTIFICATE, &[key.into()]));
        drop_item(node, key, cx);
    } else {
        cx.note(|| Note::new(note::DELETES, &[key.into()]));
        let timestamp = next_timestamp(node, key, cx);
        store_item(node, key, Item { timestamp, value: None }, cx);
    }
    cx.answer(id, ClientAnswer::Deleted);
}

/// The time of the own clock, or a microsecond after the version that is replaced: the clock of the
/// site that wrote that one may be ahead.
fn next_timestamp(node: &Node, key: Key, cx: &impl Cx<AntiEntropy>) -> Timestamp {
    let known = node.dormant.get(&key).map_or(Timestamp::NONE, |item| item.timestamp);
    let known = timestamp(node, key).max(known).time;
    Timestamp { time: cx.now().max(Time(known.0 + 1)), by: cx.me(), activated_at: Time::ZERO }
}

/// The timestamp of the version that the site has for a key.
pub(super) fn timestamp(node: &Node, key: Key) -> Timestamp {
    node.items.get(&key).map_or(Timestamp::NONE, |item| item.timestamp)
}

/// Whether the latest version of some key is a value that the site does not have. That version may
/// be only on the disk of a site that is down.
pub(super) fn lacks_latest_value(node: &Node, all: &[NodeStorage<AntiEntropy>]) -> bool {
    let stores = || all.iter().map(|it| it.node.as_ref().map_or(&it.disk.items, |it| &it.items));
    let is_latest = |key: &Key, item: &Item| {
        stores().filter_map(|store| store.get(key)).all(|other| other.timestamp <= item.timestamp)
    };
    stores().flatten().any(|(key, item)| {
        !item.is_certificate() && timestamp(node, *key) < item.timestamp && is_latest(key, item)
    })
}

/// Whether one version replaces another: the one with the later timestamp, unless that rule is
/// broken.
pub(super) fn replaces(new: Timestamp, old: Timestamp, cx: &impl Cx<AntiEntropy>) -> bool {
    new > old || (cx.config().sabotage.ignore_stamps && new != old && new != Timestamp::NONE)
}

/// A version has come from another site. The larger timestamp wins (§1.1).
pub(super) fn merge_item(
    node: &mut Node,
    from: NodeId,
    key: Key,
    item: Item,
    cx: &mut impl Cx<AntiEntropy>,
) {
    death_certificates::awaken(node, key, item.timestamp, cx);
    let mine = timestamp(node, key);
    if !replaces(item.timestamp, mine, cx) {
        cx.note(|| Note::new(note::KEEPS, &[key.into(), from.into()]));
        return;
    }
    if mine == Timestamp::NONE && death_certificates::is_expired(&item, cx) {
        return;
    }
    cx.note(|| match item.value {
        _ if item.timestamp < mine => Note::new(note::TAKES_EARLIER, &[key.into(), from.into()]),
        Some(value) => Note::new(note::TAKES, &[key.into(), value.into(), from.into()]),
        None => Note::new(note::TAKES_CERTIFICATE, &[key.into(), from.into()]),
    });
    store_item(node, key, item, cx);
}

pub(super) fn store_item(node: &mut Node, key: Key, item: Item, cx: &mut impl Cx<AntiEntropy>) {
    node.items.insert(key, item);
    node.dormant.remove(&key);
    cx.save(DiskWrite { key, item: Some(item) });
}

pub(super) fn drop_item(node: &mut Node, key: Key, cx: &mut impl Cx<AntiEntropy>) {
    if node.items.remove(&key).is_some() {
        cx.save(DiskWrite { key, item: None });
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, certificate, item, site};
    use super::*;

    const KEY: Key = Key(1);

    fn decree(value: &str) -> Decree {
        Decree::new(value).expect("values of tests are short")
    }

    #[test]
    fn a_write_gets_a_later_timestamp_than_the_version_it_replaces_even_if_the_clock_is_behind() {
        let mut cx = RecordingCx::new(3);
        let mut node = site(&[(KEY, item(90, 5, "red"))]);
        cx.now = Time(50);
        put(&mut node, RequestId(0), KEY, decree("blue"), &mut cx);
        assert_eq!(node.items[&KEY], item(91, 3, "blue"));
        cx.now = Time(200);
        delete(&mut node, RequestId(1), KEY, &mut cx);
        assert_eq!(node.items[&KEY], certificate(200, 3));
        assert_eq!(cx.saved.len(), 2);
        node.dormant.insert(Key(2), certificate(300, 0));
        put(&mut node, RequestId(2), Key(2), decree("red"), &mut cx);
        assert_eq!((node.items[&Key(2)], node.dormant.len()), (item(301, 3, "red"), 0));
        put(&mut node, RequestId(3), Key(16), decree("red"), &mut cx);
        assert_eq!(cx.answered.last(), Some(&(RequestId(3), ClientAnswer::NoKey)));
    }

    #[test]
    fn only_later_versions_are_taken_and_no_expired_death_certificate_for_an_unknown_key() {
        let mut cx = RecordingCx::new(3);
        let mut node = site(&[(KEY, item(90, 5, "red"))]);
        for old in [item(90, 4, "blue"), item(90, 5, "red"), certificate(80, 6)] {
            merge_item(&mut node, NodeId(1), KEY, old, &mut cx);
            assert_eq!((node.items[&KEY], cx.saved.len()), (item(90, 5, "red"), 0));
        }
        cx.now = Time(100_000_000);
        merge_item(&mut node, NodeId(1), Key(2), certificate(95, 1), &mut cx);
        assert!(
            !node.items.contains_key(&Key(2)),
            "the lifetime is over, and there is nothing to delete"
        );
        merge_item(&mut node, NodeId(1), KEY, certificate(95, 1), &mut cx);
        assert_eq!(node.items[&KEY], certificate(95, 1), "here it deletes a value");
    }

    #[test]
    fn preset_keys_are_written_at_the_first_start_and_some_are_later_at_the_first_site() {
        let newer = |me: u32, disk: &Disk| {
            let mut cx = RecordingCx::new(me);
            (cx.config.preset, cx.config.ahead) = (10, 3);
            let node = boot(disk, &mut cx);
            let newer = node.items.values().filter(|item| item.timestamp.time == Time(2)).count();
            (node.items.len(), newer, cx.saved.len())
        };
        assert_eq!([0, 1].map(|me| newer(me, &Disk::default())), [(10, 3, 10), (10, 0, 10)]);
        let written = Disk { revision: 1, ..Disk::default() };
        assert_eq!(newer(0, &written), (0, 0, 0));
    }
}
