//! What a swarm keeps instead of an event log: counts for each slice of time.

use faultline_kernel::{Span, Time};
use std::cmp::Ordering;

/// How many slices are kept. A run that would need more ends there
/// ([`super::StopReason::SliceLimit`]).
pub const SLICES_MAX: usize = 100_000;
/// How many roles are counted.
pub(crate) const ROLES_MAX: usize = 8;
/// How many kinds of messages are counted.
pub const KINDS_MAX: usize = 32;

/// What happened in a slice of time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SliceCounts {
    /// Messages that nodes sent.
    pub sends: u32,
    /// Messages that the network duplicated.
    pub copies: u32,
    /// Messages that arrived.
    pub deliveries: u32,
    /// Messages that were lost: by chance, at a cut, or because their receiver was down.
    pub losses: u32,
    /// Timers that fired.
    pub timers: u32,
    /// By role: how many nodes that are up have it at the end of the slice.
    pub roles: [u32; ROLES_MAX],
    /// By role: how often a node that ran changed to it during the slice.
    pub roles_entered: [u32; ROLES_MAX],
}

/// The counts of all slices of a run.
#[derive(Clone, Debug)]
pub(super) struct SwarmCounts {
    slice_length: Span,
    /// The slice that is being counted.
    pub(super) current: SliceCounts,
    /// Its index in `slices`.
    current_index: usize,
    /// The slices before the current one. Entries from it on hold only losses that were counted
    /// ahead of time; they are added when the slice is reached.
    slices: Vec<SliceCounts>,
    /// How often each kind of message was sent in the whole run. The sends of a slice are the
    /// difference, so that a send costs one addition.
    pub(super) sends_by_kind: [u64; KINDS_MAX],
    /// The sum of `sends_by_kind` when the current slice began.
    sends_before: u64,
}

impl SwarmCounts {
    pub(super) fn new(slice_length: Span) -> Self {
        let slice_length = Span(slice_length.0.max(1));
        let (slices, sends_by_kind) = (Vec::new(), [0; KINDS_MAX]);
        Self {
            slice_length,
            current: SliceCounts::default(),
            current_index: 0,
            slices,
            sends_by_kind,
            sends_before: 0,
        }
    }

    /// The slice to which a time belongs: a slice includes its end, but not its beginning.
    fn slice_index(&self, time: Time) -> usize {
        let index = time.0.saturating_sub(1) / self.slice_length.0;
        usize::try_from(index).unwrap_or(usize::MAX)
    }

    /// Makes the slice of `now` the current one. `false` if that would be more than [`SLICES_MAX`].
    #[inline]
    pub(super) fn advance_to(&mut self, now: Time) -> bool {
        let index = self.slice_index(now);
        index == self.current_index || self.begin_slice(index)
    }

    #[cold]
    fn begin_slice(&mut self, index: usize) -> bool {
        if index >= SLICES_MAX {
            return false;
        }
        self.ensure_slice(index);
        let (current, roles) =
            (SliceCounts { sends: self.sends(), ..self.current }, self.current.roles);
        self.sends_before += u64::from(current.sends);
        let slice = &mut self.slices[self.current_index];
        *slice = SliceCounts { losses: slice.losses + current.losses, ..current };
        for skipped in &mut self.slices[self.current_index + 1..index] {
            skipped.roles = roles;
        }
        self.current = SliceCounts { roles, ..SliceCounts::default() };
        self.current_index = index;
        true
    }

    /// How many messages were sent in the current slice.
    fn sends(&self) -> u32 {
        let sends = self.sends_by_kind.iter().sum::<u64>() - self.sends_before;
        u32::try_from(sends).unwrap_or(u32::MAX)
    }

    fn ensure_slice(&mut self, index: usize) {
        if self.slices.len() <= index {
            self.slices.resize(index + 1, SliceCounts::default());
        }
    }

    /// Counts a message that will be lost at a later time.
    pub(super) fn count_loss_at(&mut self, time: Time) {
        let index = self.slice_index(time);
        if index == self.current_index {
            self.current.losses += 1;
        } else if index < SLICES_MAX {
            self.ensure_slice(index);
            self.slices[index].losses += 1;
        }
    }

    /// All slices up to the current one.
    pub(super) fn slices(&self) -> Vec<SliceCounts> {
        (0..=self.current_index).map(|index| self.slice(index)).collect()
    }

    /// A slice by its index. One that is still to come has the present roles and no events, except
    /// losses that are already known.
    pub(super) fn slice(&self, index: usize) -> SliceCounts {
        let counted = self.slices.get(index).copied().unwrap_or_default();
        match index.cmp(&self.current_index) {
            Ordering::Less => counted,
            Ordering::Equal => {
                let losses = self.current.losses + counted.losses;
                SliceCounts { sends: self.sends(), losses, ..self.current }
            }
            Ordering::Greater => SliceCounts { roles: self.current.roles, ..counted },
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.slices.capacity() * size_of::<SliceCounts>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_counts_as_lost_in_the_slice_in_which_it_is_lost() {
        let mut swarm_counts = SwarmCounts::new(Span(10));
        swarm_counts.sends_by_kind[1] = 3;
        swarm_counts.count_loss_at(Time(10));
        swarm_counts.count_loss_at(Time(25));
        assert_eq!(swarm_counts.slices().len(), 1);
        assert!(swarm_counts.advance_to(Time(10)), "a slice includes its end");
        assert_eq!(swarm_counts.slices().len(), 1);
        assert!(swarm_counts.advance_to(Time(21)));
        swarm_counts.current.losses += 1;
        let slices = swarm_counts.slices();
        let counts: Vec<_> = slices.iter().map(|slice| (slice.sends, slice.losses)).collect();
        assert_eq!(counts, [(3, 1), (0, 0), (0, 2)]);
        assert!(!swarm_counts.advance_to(Time(u64::MAX)));
    }
}
