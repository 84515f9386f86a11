//! Chooses the faults: each kind begins and ends in turn, on a schedule of its own.

use crate::options::Options;
use faultline_kernel::{KeyedRng, RngPurpose};

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FaultKind {
    Partition,
    Kill,
    Pause,
}

/// What is to happen now.
#[derive(PartialEq, Eq, Debug)]
pub(crate) enum Change {
    /// Only these links are cut, each with its lower node first.
    Cut(Vec<[usize; 2]>),
    Kill(Vec<usize>),
    Restart,
    Pause(Vec<usize>),
    Resume,
}

/// The faults to come.
pub(crate) struct Nemesis {
    schedules: Vec<Schedule>,
    node_count: usize,
    interval_us: u64,
}

struct Schedule {
    kind: FaultKind,
    rng: KeyedRng,
    next_us: u64,
    is_active: bool,
}

impl Nemesis {
    pub(crate) fn new(options: &Options, now_us: u64) -> Self {
        let interval_us = options.fault_interval_us;
        let schedule = |kind: &FaultKind| {
            let mut rng = KeyedRng::new(options.seed, RngPurpose::Choose, &[2, *kind as u64]);
            // A short test must not pass only because its first fault would have come later.
            let next_us = now_us + rng.below(interval_us.min(options.time_limit_us / 2) + 1);
            Schedule { kind: *kind, rng, next_us, is_active: false }
        };
        let schedules = options.faults.iter().map(schedule).collect();
        Self { schedules, node_count: options.node_names.len(), interval_us }
    }

    pub(crate) fn next_us(&self) -> u64 {
        self.schedules.iter().map(|it| it.next_us).min().unwrap_or(u64::MAX)
    }

    /// A change whose time has come.
    pub(crate) fn due(&mut self, now_us: u64) -> Option<Change> {
        let schedule = self.schedules.iter_mut().find(|it| it.next_us <= now_us)?;
        schedule.next_us = now_us + 1 + schedule.rng.below(2 * self.interval_us);
        schedule.is_active = !schedule.is_active;
        Some(if schedule.is_active { schedule.begin(self.node_count) } else { schedule.end() })
    }

    /// The changes that end all faults.
    pub(crate) fn finish(self) -> Vec<Change> {
        self.schedules.iter().filter(|it| it.is_active).map(Schedule::end).collect()
    }
}

impl Schedule {
    fn begin(&mut self, count: usize) -> Change {
        let mut nodes: Vec<usize> = (0..count).collect();
        for last in (1..count).rev() {
            nodes.swap(last, self.rng.below(last as u64 + 1) as usize);
        }
        if self.kind == FaultKind::Partition {
            return Change::Cut(cut(&nodes, self.rng.below(3)));
        }
        let sizes = [1, (count - 1) / 2, count / 2 + 1, count];
        nodes.truncate(sizes[self.rng.below(4) as usize].max(1));
        nodes.sort_unstable();
        if self.kind == FaultKind::Kill { Change::Kill(nodes) } else { Change::Pause(nodes) }
    }

    fn end(&self) -> Change {
        match self.kind {
            FaultKind::Partition => Change::Cut(Vec::new()),
            FaultKind::Kill => Change::Restart,
            FaultKind::Pause => Change::Resume,
        }
    }
}

/// Cuts off the first node, or the first half, or makes a ring in which each sees a majority.
fn cut(nodes: &[usize], shape: u64) -> Vec<[usize; 2]> {
    let count = nodes.len();
    let reach = (count / 2).div_ceil(2);
    let is_cut = |low: usize, high: usize| match shape {
        0 => low == 0,
        1 if count > 3 => (high - low).min(count + low - high) > reach,
        _ => low < count / 2 && high >= count / 2,
    };
    let pairs = (0..count).flat_map(|high| (0..high).map(move |low| (low, high)));
    let link = |(a, b): (usize, usize)| [nodes[a].min(nodes[b]), nodes[a].max(nodes[b])];
    let mut links: Vec<_> = pairs.filter(|(low, high)| is_cut(*low, *high)).map(link).collect();
    links.sort_unstable();
    links
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shape_cuts_something_and_in_a_ring_each_node_sees_a_majority() {
        for count in 2..12 {
            let nodes: Vec<usize> = (0..count).rev().collect();
            assert!((0..3).all(|shape| !cut(&nodes, shape).is_empty()), "{count}");
            let lost = |node| cut(&nodes, 1).iter().filter(|link| link.contains(&node)).count();
            assert!(count < 4 || (0..count).all(|node| count - lost(node) > count / 2), "{count}");
        }
        assert_eq!(cut(&[2, 0, 1], 0), [[0, 2], [1, 2]]);
    }

    #[test]
    fn the_first_fault_comes_in_the_first_half_and_the_last_one_is_ended() {
        let mut options = Options::default();
        (options.faults, options.time_limit_us) = (vec![FaultKind::Kill], 2_000_000);
        for seed in 0..20 {
            options.seed = seed;
            let mut nemesis = Nemesis::new(&options, 0);
            assert!(matches!(nemesis.due(1_000_000), Some(Change::Kill(it)) if !it.is_empty()));
            assert_eq!(nemesis.finish(), [Change::Restart]);
        }
    }
}
