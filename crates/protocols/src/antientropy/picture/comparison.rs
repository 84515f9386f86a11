//! The two sites of the last exchange side by side: their Merkle trees, or their keys.

use crate::antientropy::item::{Key, Store};
use crate::antientropy::protocol_info::{INFO, note};
use crate::antientropy::{AntiEntropy, Message, merkle_tree};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Branch, Cell, Column, Content, Grid, Illustrated, Phrase, Row, Tint, Tree,
};
use faultline_kernel::{NodeId, ShortText, Value};

/// The table has a block for each site, with so many rows of so many keys.
const ROWS: u16 = 8;
const COLUMNS: u16 = 8;
/// Up to so many messages with versions are looked up, to tell their bytes from those of lists.
const LOOKUPS_MAX: usize = 4;
/// The bars of bytes have space for at least so many.
const BYTES_MIN: u64 = 7_200;

fn pair(moment: &Illustrated<'_, AntiEntropy>) -> [NodeId; 2] {
    match moment.past.notes(&[note::COMPARES]).pop().map(|(_, site, note)| (site, note.args[0])) {
        Some((site, Value::Node(partner))) => [site.min(partner), site.max(partner)],
        Some(_) | None => [NodeId(0), NodeId(1)],
    }
}

/// The bytes that a site has sent for comparing, and for values; after many values, only the sum.
pub(super) fn costs(moment: &Illustrated<'_, AntiEntropy>, site: NodeId) -> Vec<Row> {
    let (all, values) = bytes_sent(moment, site);
    let row = |label, count: u64| {
        let words = Content::plain(Phrase::new("bytes").with("count", count));
        Row::memory(label, words).with_bar(count, all.max(BYTES_MIN))
    };
    match values {
        Some(values) => Vec::from([row("comparing", all - values), row("values", values)]),
        None => Vec::from([row("sent", all), Row::blank()]),
    }
}

/// The same for all sites together.
pub(super) fn total_costs(moment: &Illustrated<'_, AntiEntropy>) -> Bars {
    let sent: Vec<_> = moment.members.iter().map(|it| bytes_sent(moment, it.id)).collect();
    let all = sent.iter().map(|it| it.0).sum();
    let bar = |id, count, tint| (Phrase::new(id), count, tint);
    let bars = match sent.iter().map(|it| it.1).sum::<Option<u64>>() {
        Some(values) => Vec::from([
            bar("comparing", all - values, Tint::Warning),
            bar("values", values, Tint::Good),
        ]),
        None => Vec::from([bar("sent", all, Tint::Warning)]),
    };
    let mut bars = Bars::new(Phrase::new("total-costs"), bars);
    (bars.unit, bars.axis_min) = (Some("bytes"), 2 * BYTES_MIN);
    bars
}

/// All bytes that a site has sent, and those for values if they can be told.
fn bytes_sent(moment: &Illustrated<'_, AntiEntropy>, site: NodeId) -> (u64, Option<u64>) {
    let all = moment.storages[site.index()].node.as_ref().map_or(0, |node| node.bytes_sent);
    let mut arrived = Vec::new();
    for to in moment.members.iter().map(|it| it.id) {
        let own = moment.past.arrivals(to).into_iter().filter(|it| it.from == site);
        let values = own.filter(|it| !INFO.messages[usize::from(it.kind)].routine);
        arrived.extend(values.map(|it| (to, it.time)));
    }
    if arrived.len() > LOOKUPS_MAX || moment.past.crashes().iter().any(|it| it.1 == site) {
        return (all, None);
    }
    let fields = arrived.into_iter().flat_map(|(to, time)| moment.past.carried(to, time));
    let bytes = fields.filter_map(|field| match field {
        ("bytes", Value::Number(bytes)) => Some(bytes),
        _ => None,
    });
    let coming =
        moment.in_flight.iter().filter(|it| it.0 == site && matches!(it.2, Message::Items { .. }));
    let values = bytes.chain(coming.map(|it| it.2.bytes())).sum::<u64>().min(all);
    (all, Some(values))
}

fn legend() -> Vec<Cell> {
    let looks = [
        ("equal", Tint::Good, false),
        ("differs", Tint::Warning, false),
        ("being-sent", Tint::Good, true),
    ];
    looks.map(|(id, tint, filled)| Cell::new(Phrase::new(id), tint, filled)).into()
}

/// Both trees, opened along the way to the first key that differs, or else to `latest`. What a site
/// is sending is filled.
pub(super) fn trees(moment: &Illustrated<'_, AntiEntropy>, stores: &[&Store], latest: Key) -> Tree {
    let (keys, sites) = (moment.config.keys, pair(moment));
    let [one, other] = sites.map(|site| stores[site.index()]);
    let stamp = |store: &Store, key: &Key| store.get(key).map(|item| item.timestamp);
    let differs = |key: &Key| stamp(one, key) != stamp(other, key);
    let goal = (0..keys).map(Key).find(differs).unwrap_or(latest);
    let mut tree = Tree::new(Phrase::new("trees"));
    tree.grows_down = true;
    tree.key = legend();
    for site in sites {
        let (mut positions, mut parent) = (Vec::from([0]), None);
        for level in 0..=merkle_tree::leaf_level(keys) {
            let above = parent;
            for position in core::mem::take(&mut positions) {
                let range = merkle_tree::key_range(keys, level, position);
                if range.contains(&goal) {
                    parent = Some(tree.branches.len());
                    positions = merkle_tree::children(keys, level, position).collect();
                }
                let is_equal = !(range.start.0..range.end.0).map(Key).any(|key| differs(&key));
                let tint = if is_equal { Tint::Good } else { Tint::Warning };
                let (heading, line) = words(site, stores[site.index()], keys, (level, position));
                let cell = Cell::new(heading, tint, is_sent(moment, site, (level, position)));
                let mut branch = Branch::new(cell, above);
                branch.lines.push(line);
                tree.branches.push(branch);
            }
        }
    }
    tree
}

/// The last digits of a digest and its keys, or a key and its value.
fn words(
    site: NodeId,
    store: &Store,
    keys: u16,
    (level, position): (u32, u32),
) -> (Phrase, Phrase) {
    let range = merkle_tree::key_range(keys, level, position);
    if level == merkle_tree::leaf_level(keys) {
        let value = store.get(&range.start).map_or_else(|| Phrase::new("absent"), super::value);
        return (Phrase::of(range.start), value);
    }
    let line = Phrase::new("range").with("first", range.start).with("last", Key(range.end.0 - 1));
    let digest =
        ShortText::format(format_args!("{:04x}", merkle_tree::digest(store, range) & 0xffff));
    match level {
        0 => (Phrase::new("root").with("site", site).with("digest", digest), Phrase::new("all")),
        _ => (Phrase::of(digest), line),
    }
}

fn is_sent(
    moment: &Illustrated<'_, AntiEntropy>,
    site: NodeId,
    (level, position): (u32, u32),
) -> bool {
    let is_leaf = level == merkle_tree::leaf_level(moment.config.keys);
    let is_key = |key: &Key| is_leaf && u32::from(key.0) == position;
    let mut sent = moment.in_flight.iter().filter(|(from, ..)| *from == site);
    sent.any(|(.., message)| match message {
        Message::Digests { level: sent, digests, .. } => {
            *sent == level && digests.iter().any(|(sent, _)| *sent == position)
        }
        Message::Timestamps { timestamps, .. } => timestamps.iter().any(|(key, _)| is_key(key)),
        Message::Items { items, .. } => items.iter().any(|(key, _)| is_key(key)),
    })
}

/// A box for each key of both sites; of many keys, those around the first one that differs, or else
/// around `latest`. What a site is sending is filled.
pub(super) fn table(moment: &Illustrated<'_, AntiEntropy>, stores: &[&Store], latest: Key) -> Grid {
    let (keys, sites) = (moment.config.keys, pair(moment));
    let items = |key: Key| sites.map(|site| stores[site.index()].get(&key));
    let differs = |key: &Key| items(*key)[0] != items(*key)[1];
    let goal = (0..keys).map(Key).find(differs).unwrap_or(latest);
    let first = goal.0 - goal.0 % (ROWS * COLUMNS);
    let shown = (keys - first).min(ROWS * COLUMNS);
    let title = Phrase::new("table").with("shown", u32::from(shown));
    let mut grid = Grid::with_rows(title, (0..ROWS).map(|_| (Phrase::default(), None)).collect());
    grid.key = legend();
    let leaves = merkle_tree::leaf_level(keys);
    for (site, column) in sites.into_iter().flat_map(|it| (0..COLUMNS).map(move |at| (it, at))) {
        let cell = |row: u16| {
            let key = Key(first + column * ROWS + row);
            let item = stores[site.index()].get(&key)?;
            let tint = if differs(&key) { Tint::Warning } else { Tint::Good };
            let is_named = key == goal && (differs(&key) || goal != Key(0));
            let text = if is_named { super::value(item) } else { Phrase::default() };
            Some(Cell::new(text, tint, is_sent(moment, site, (leaves, key.0.into()))))
        };
        let heading = if column == COLUMNS / 2 { Phrase::of(site) } else { Phrase::default() };
        let mut boxes = Column::new(heading, (0..ROWS).map(cell).collect());
        boxes.line_after = (site == sites[0] && column + 1 == COLUMNS).then(Phrase::default);
        grid.columns.push(boxes);
    }
    grid
}
