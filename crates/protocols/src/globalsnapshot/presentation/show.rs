//! How servers are drawn. The ids used here have their texts in `en.ftl`.

use crate::globalsnapshot::protocol_info::role;
use crate::globalsnapshot::{ChannelState, Config, Disk, LocalSnapshot};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{
    CellState, Field, NodeId, NodeView, NumberBadge, ShortText, StripCell, VoteCount,
};

/// A server, with what it has recorded last.
pub(crate) fn node_view(config: &Config, disk: &Disk, me: NodeId) -> NodeView {
    let local = disk.snapshots.last();
    let sum = disk.collected.as_ref().and_then(|collected| collected.sum(config.nodes));
    // The last recording may belong to the snapshot of another server.
    let is_own = local.is_some_and(|local| local.snapshot.initiator == me);
    let sum = sum.filter(|_| is_own);
    let mut strip = local.map(|local| recorded_parts(local, me)).unwrap_or_default();
    strip.extend(sum.map(|sum| StripCell {
        hue: 0,
        text: ShortText::format(format_args!("={sum}")),
        state: CellState::Settled,
    }));
    NodeView {
        role: match (local, sum) {
            (None, _) => role::AT_WORK,
            (_, Some(sum)) if sum == config.all_money() => role::RIGHT_SUM,
            (_, Some(_)) => role::WRONG_SUM,
            (Some(local), None) if local.is_complete() => role::RECORDED,
            (Some(_), None) => role::RECORDING,
        },
        badge: Some(NumberBadge { number: disk.balance.into() }),
        vote_count: local.and_then(|local| markers(local, me)),
        strip,
        fields: fields(local, disk, sum),
        ..NodeView::default()
    }
}

/// The recorded balance, and what was on its way, each in the colour of the server that had it.
fn recorded_parts(local: &LocalSnapshot, me: NodeId) -> Vec<StripCell> {
    let balance = StripCell {
        hue: u64::from(me.0) + 1,
        text: ShortText::format(format_args!("{}", local.balance)),
        state: CellState::Settled,
    };
    let on_the_way = channels(local).filter(|(_, channel)| channel.on_the_way > 0);
    let cell = |(from, channel): (NodeId, &ChannelState)| StripCell {
        hue: u64::from(from.0) + 1,
        text: ShortText::format(format_args!("+{}", channel.on_the_way)),
        state: if channel.is_open { CellState::Tentative } else { CellState::Settled },
    };
    core::iter::once(balance).chain(on_the_way.map(cell)).collect()
}

fn channels(local: &LocalSnapshot) -> impl Iterator<Item = (NodeId, &ChannelState)> {
    (0..).map(NodeId).zip(&local.channels)
}

/// From how many servers a marker has come.
pub(crate) fn markers(local: &LocalSnapshot, me: NodeId) -> Option<VoteCount> {
    let closed = channels(local).filter(|(from, channel)| *from != me && !channel.is_open);
    let yes: Vec<NodeId> = closed.map(|(from, _)| from).collect();
    let of = u32::try_from(local.channels.len()).unwrap_or(u32::MAX).saturating_sub(1);
    (!local.is_complete()).then_some(VoteCount { yes, no: Vec::new(), of, enough: of })
}

/// The last snapshot, and what it has for each channel. An open and empty one has no value yet.
pub(crate) fn whole_field(disk: &Disk, me: NodeId, id: &str) -> Option<Vec<WholeValue>> {
    if id == "last-snapshot" {
        let ids = disk.snapshots.last().into_iter().map(|local| local.snapshot);
        return Some(ids.map(|id| WholeValue::new([id.initiator.0, id.number])).collect());
    }
    let all = disk.snapshots.last().into_iter().flat_map(channels);
    let recorded = all.filter(|(from, it)| *from != me && (!it.is_open || it.on_the_way > 0));
    let values = recorded.map(|(from, it)| WholeValue::new([it.on_the_way]).about(from));
    (id == "channel").then(|| values.collect())
}

fn fields(local: Option<&LocalSnapshot>, disk: &Disk, sum: Option<u32>) -> Vec<Field> {
    let mut fields = vec![
        Field::disk("balance", disk.balance),
        Field::disk("recorded", local.map(|local| local.balance)),
        Field::disk("sum", sum),
    ];
    if let Some(local) = local {
        let on_the_way = |(from, channel): (NodeId, &ChannelState)| {
            Field::disk("on-the-way", channel.on_the_way).about(from)
        };
        fields.extend(channels(local).filter(|(_, it)| it.on_the_way > 0).map(on_the_way));
    }
    fields
}
