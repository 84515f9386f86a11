//! Finds the inputs that are together one action on data centres, and so one line of the journal.

use super::journal::JournalIcon;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_picture::Site;
use faultline_session::run::input_sentences::range;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{ErasedValue, Input, MessageScope, Override, ScheduledInput};
use std::ops::Range;

type Inputs = [ScheduledInput<ErasedValue>];

pub(super) struct CentreAction {
    /// The indexes of its inputs.
    pub(super) inputs: Range<usize>,
    pub(super) icon: JournalIcon,
    /// The messages `you-ID` and `told-ID`.
    pub(super) phrase: Phrase,
}

/// All such actions of a run, in order.
pub(super) fn of(play: &ScenarioRun) -> Vec<CentreAction> {
    let (inputs, mut distances) = (play.run.inputs(), (*play.first_distances).clone());
    let (mut sites, mut is_down) = (distances.sites(play.members()), vec![false; play.members()]);
    let (mut actions, mut start, absent) =
        (Vec::new(), 0, std::cell::LazyCell::new(|| play.absent_at_end()));
    for mut rest in inputs.chunk_by(|one, next| one.at == next.at) {
        while !rest.is_empty() {
            let changes = length_of_change(rest, sites.is_empty());
            let own;
            (own, rest) = rest.split_at(changes.max(length_of_switch(rest, &sites)).max(1));
            for (node, goes_down) in own.iter().filter_map(switched) {
                is_down[node.index()] = goes_down;
            }
            let found = if changes > 0 {
                own.iter().for_each(|scheduled| distances.apply(&scheduled.input));
                let before = std::mem::replace(&mut sites, distances.sites(play.members()));
                change(&before, &sites, &absent).map(|phrase| (JournalIcon::Hand, phrase))
            } else {
                own.get(1).and_then(switched).and_then(|it| switch(it, &sites, &is_down, &absent))
            };
            let inputs = start..start + own.len();
            start = inputs.end;
            actions.extend(found.map(|(icon, phrase)| CentreAction { inputs, icon, phrase }));
        }
    }
    actions
}

/// How many of the first inputs remove distances, set others, and with the first or the last data
/// centre set the latency of the whole network.
fn length_of_change(inputs: &Inputs, had_none: bool) -> usize {
    let count = |inputs: &Inputs, is_set: bool| {
        let is_wanted = |it: &&ScheduledInput<_>| match &it.input {
            Input::Override(Override::Latency(MessageScope::Groups(_), latency)) => {
                latency.is_some() == is_set
            }
            _ => false,
        };
        inputs.iter().take_while(is_wanted).count()
    };
    let removed = count(inputs, false);
    let all = removed + count(&inputs[removed..], true);
    let has_latency = inputs.get(all).is_some_and(|it| matches!(it.input, Input::Latency { .. }));
    all + usize::from(all > 0 && has_latency && (had_none || all == removed))
}

/// The node that an input crashes or restarts, and whether it crashes.
fn switched(scheduled: &ScheduledInput<ErasedValue>) -> Option<(NodeId, bool)> {
    match scheduled.input {
        Input::Crash { node } => Some((node, true)),
        Input::Restart { node } => Some((node, false)),
        _ => None,
    }
}

fn site_of(sites: &[Site], node: NodeId) -> Option<&Site> {
    sites.iter().find(|site| site.nodes.contains(&node))
}

/// How many of the first inputs crash nodes of one data centre, or restart them.
fn length_of_switch(inputs: &Inputs, sites: &[Site]) -> usize {
    let kind =
        |it| switched(it).and_then(|(node, down)| Some((site_of(sites, node)?.number, down)));
    inputs.iter().take_while(|it| kind(it).is_some() && kind(it) == kind(&inputs[0])).count()
}

/// The crash or the restart of a node, if its whole data centre is now like it.
fn switch(
    (node, goes_down): (NodeId, bool),
    sites: &[Site],
    is_down: &[bool],
    absent: &[NodeId],
) -> Option<(JournalIcon, Phrase)> {
    let site = site_of(sites, node)?;
    let is_whole =
        site.nodes.iter().all(|it| is_down[it.index()] == goes_down || absent.contains(it));
    let (icon, id) = if goes_down {
        (JournalIcon::Crash, "crashed-centre")
    } else {
        (JournalIcon::Repair, "restarted-centre")
    };
    is_whole.then(|| (icon, Phrase::new(id).with("centre", site.number as u64)))
}

fn change(before: &[Site], after: &[Site], absent: &[NodeId]) -> Option<Phrase> {
    if after.is_empty() {
        return (!before.is_empty()).then(|| Phrase::new("removed-centres"));
    }
    let groups = |sites: &[Site], without: Option<NodeId>| {
        let is_kept = |node: &NodeId| !absent.contains(node) && Some(*node) != without;
        let kept = |site: &Site| Vec::from_iter(site.nodes.iter().copied().filter(is_kept));
        Vec::from_iter(sites.iter().map(kept).filter(|nodes| !nodes.is_empty()))
    };
    if groups(before, None) == groups(after, None) {
        return Some(new_distance(before, after));
    }
    // Without the node that has moved, all is as it was.
    let has_moved = |node: &&NodeId| match &groups(after, Some(**node))[..] {
        [_] if before.is_empty() => true,
        others => others == groups(before, Some(**node)),
    };
    let moved =
        after.iter().rev().find_map(|site| Some((site, site.nodes.iter().find(has_moved)?)));
    Some(match moved {
        Some((site, node)) => {
            Phrase::new("moved-to-centre").with("node", *node).with("centre", site.number as u64)
        }
        None => Phrase::new("made-centres").with("centres", after.len() as u64),
    })
}

fn new_distance(before: &[Site], after: &[Site]) -> Phrase {
    let mut changed = Vec::new();
    for (old, one) in before.iter().zip(after) {
        let others = after[one.number..].iter();
        let others = others.filter(|other| old.distance_to(other) != one.distance_to(other));
        changed.extend(others.map(|other| (one.number, other.number, one.distance_to(other))));
    }
    let [(one, other, Some(time))] = changed[..] else { return Phrase::new("set-distances") };
    let phrase = Phrase::new("set-distance").with("one", one as u64).with("other", other as u64);
    phrase.with_phrase("time", Phrase::text(range(time.min, time.max)))
}
