//! Gives each client of a history a lane: a node of the recording, on which its operations follow
//! one another. A history may have far more processes than clients.

use super::timeline::{Call, Timeline};
use faultline_check::LineKind;
use faultline_foreign::recording::{Class, NAME_BYTES_MAX, NODES_MAX, Node, shortened};
use std::collections::{BTreeMap, BTreeSet};

/// Up to so many processes each have a lane of their own.
const OWN_LANES_MAX: usize = 16;

/// The clients of a history.
pub(super) struct Lanes {
    pub(super) nodes: Vec<Node>,
    /// For each call, its lane; `None` if there is no space for it.
    pub(super) of_calls: Vec<Option<u32>>,
    pub(super) remarks: Vec<String>,
}

/// When a process leaves its lane to another.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sharing {
    /// When its last operation has ended without a result. That is when Jepsen replaces it.
    WhenReplaced,
    /// After its last operation.
    WhenDone,
    /// After each operation.
    Always,
}

impl Lanes {
    pub(super) fn of(timeline: &Timeline<'_>) -> Self {
        if timeline.file.lacks_processes {
            return Self::shared(timeline, Sharing::Always);
        }
        let has_clients = timeline.calls.iter().all(|it| it.entry.details.client.is_some());
        if let Some(own) = Self::own(timeline, if has_clients { NODES_MAX } else { OWN_LANES_MAX })
        {
            return own;
        }
        let mut tried = [Sharing::WhenReplaced, Sharing::WhenDone].into_iter();
        let fits = |lanes: &Self| lanes.of_calls.iter().all(Option::is_some);
        tried
            .find_map(|sharing| Some(Self::shared(timeline, sharing)).filter(fits))
            .unwrap_or_else(|| Self::shared(timeline, Sharing::Always))
    }

    /// A lane for each client, unless there are too many or one has two operations open at once.
    fn own(timeline: &Timeline<'_>, count_max: usize) -> Option<Self> {
        // Shorter names come first, so that c2 stands before c10.
        let name = |call| Some(timeline.client(call)).map(|name| (name.len(), name));
        let names: Vec<(usize, String)> = timeline.calls.iter().filter_map(name).collect();
        let sorted: BTreeSet<&(usize, String)> = names.iter().collect();
        let places: BTreeMap<_, u32> = sorted.into_iter().zip(0..).collect();
        let mut busy_until = vec![0; places.len()];
        let is_free = |(call, name): (&Call<'_>, _)| {
            let until_us = call.end.map_or(u64::MAX, |end| end.at_us);
            std::mem::replace(&mut busy_until[places[name] as usize], until_us) < call.at_us
        };
        (places.len() <= count_max && timeline.calls.iter().zip(&names).all(is_free)).then(|| {
            Self {
                nodes: places.keys().map(|(_, name)| client(name)).collect(),
                of_calls: names.iter().map(|name| Some(places[name])).collect(),
                remarks: Vec::new(),
            }
        })
    }

    fn shared(timeline: &Timeline<'_>, sharing: Sharing) -> Self {
        let process = |call: &Call<'_>| call.entry.content.process;
        let last_calls: BTreeMap<u64, usize> =
            timeline.calls.iter().map(process).zip(0..).collect();
        let (mut lane_of, mut count, mut of_calls) = (BTreeMap::new(), 0, Vec::new());
        // The lanes that are left, each with the time from which it is free.
        let mut left = BTreeSet::<(u64, u32)>::new();
        for (place, call) in timeline.calls.iter().enumerate() {
            let mut lane = lane_of.remove(&process(call));
            if lane.is_none() && left.first().is_some_and(|(from_us, _)| *from_us < call.at_us) {
                lane = left.pop_first().map(|(_, lane)| lane);
            } else if lane.is_none() && (count as usize) < NODES_MAX {
                (lane, count) = (Some(count), count + 1);
            }
            of_calls.push(lane);
            let Some(lane) = lane else { continue };
            let is_last = last_calls[&process(call)] == place;
            let leaves = match sharing {
                Sharing::WhenReplaced => is_last && call.outcome() == Some(LineKind::Info),
                Sharing::WhenDone => is_last,
                Sharing::Always => true,
            };
            match call.end {
                Some(end) if leaves => drop(left.insert((end.at_us, lane))),
                Some(_) => drop(lane_of.insert(process(call), lane)),
                None => {}
            }
        }
        let undrawn = of_calls.iter().filter(|lane| lane.is_none()).count();
        let shares = match sharing {
            Sharing::WhenReplaced => "A process that replaces another is drawn as the same client.",
            _ => "Processes that are not at work at the same time are drawn as the same client.",
        };
        let shares = ((count as usize) < last_calls.len()).then(|| shares.to_owned());
        let undrawn = (undrawn > 0).then(|| {
            format!(
                "Operations that are checked but not drawn, because more than {NODES_MAX} are open \
                 at once: {undrawn}."
            )
        });
        let nodes = (0..count).map(|lane| client(&format!("client {lane}"))).collect();
        Self { nodes, of_calls, remarks: shares.into_iter().chain(undrawn).collect() }
    }
}

fn client(name: &str) -> Node {
    Node { name: shortened(name, NAME_BYTES_MAX), class: Class::Client }
}
