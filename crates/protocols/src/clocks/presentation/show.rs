//! How servers are drawn. The ids used here have their texts in `en.ftl`.

use crate::clocks::protocol_info::role;
use crate::clocks::{Config, Disk, Order, Post, Timestamps, post_order};
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{CellState, Field, NodeView, NumberBadge, Span, StripCell, Time};

/// The fields for the clocks, in the order of [`Timestamps::values`].
pub(crate) const CLOCKS: [&str; 4] = ["wall", "lamport", "vector", "hybrid"];

/// A server: the chat as it shows it.
pub(crate) fn node_view(config: &Config, disk: &Disk) -> NodeView {
    let latest = config.order.latest(&disk.posts);
    let cell = |post: &Post| StripCell {
        hue: u64::from(post.id.node.0) + 1,
        text: post.text.label(),
        state: if latest.contains(post) { CellState::Settled } else { CellState::Tentative },
    };
    NodeView {
        role: match latest.as_slice() {
            [] => role::EMPTY,
            _ if post_order::misplaced(&disk.posts).next().is_some() => role::WRONG_ORDER,
            [_] => role::IN_ORDER,
            [_, _, ..] => role::CONFLICT,
        },
        badge: badge(config, &disk.clocks),
        strip: disk.posts.iter().map(cell).collect(),
        fields: fields(config, disk, &latest),
        ..NodeView::default()
    }
}

/// The last posts can conflict while earlier ones are in the wrong order.
pub(crate) fn hidden_roles(config: &Config, disk: &Disk) -> Vec<u8> {
    Vec::from_iter((config.order.latest(&disk.posts).len() > 1).then_some(role::CONFLICT))
}

/// What the clock that decides showed at the last event. A vector is not one number.
pub(super) fn badge(config: &Config, clocks: &Timestamps) -> Option<NumberBadge> {
    let millis = |time: Time| (time.0 + 500) / 1_000;
    let number = match config.order {
        Order::WallClock => millis(clocks.wall),
        Order::Lamport => clocks.lamport,
        Order::Vector => return None,
        Order::Hybrid => millis(clocks.hybrid.time),
    };
    (clocks.lamport > 0).then_some(NumberBadge { number })
}

fn fields(config: &Config, disk: &Disk, latest: &[Post]) -> Vec<Field> {
    let clocks = CLOCKS.into_iter().zip(disk.clocks.values());
    let mut fields: Vec<Field> = clocks.map(|(id, value)| Field::disk(id, value)).collect();
    if config.sync_interval.is_some() {
        let correction = Span(disk.correction_us.unsigned_abs());
        let id = if disk.correction_us < 0 { "set-back" } else { "set-forward" };
        fields.push(Field::disk(id, correction));
    }
    fields.extend(latest.iter().map(|post| Field::disk("latest", post.text)));
    fields
}

pub(crate) fn whole_field(disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    match id {
        "vector" => Some([disk.clocks.vector.whole_value()].into()),
        "chat" => Some(disk.posts.iter().map(|post| WholeValue::new([post.text])).collect()),
        _ => None,
    }
}
