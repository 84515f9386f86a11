//! The sequence number of each message among those that its sender sends to the same receiver at
//! one instant. It is part of the random key, so that the fates of equal messages differ.

use faultline_kernel::NodeId;

/// The receivers to which a node has sent something at this instant, each with the last sequence
/// number.
#[derive(Clone, Default)]
pub(super) struct ReceiverOrdinals(Vec<(NodeId, u16)>);

/// Up to how many receivers a linear search is used.
const LINEAR_SEARCH_MAX: usize = 8;

/// Whether these are few messages to different receivers. Then every sequence number is 0.
#[inline(always)]
pub(super) fn all_differ<M>(outgoing: &[(NodeId, M)]) -> bool {
    outgoing.len() <= LINEAR_SEARCH_MAX
        && (1..outgoing.len()).all(|index| {
            let (to, _) = &outgoing[index];
            outgoing[..index].iter().all(|(before, _)| before != to)
        })
}

impl ReceiverOrdinals {
    #[inline]
    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    /// The sequence number of the next message to `to`, from 0.
    #[inline]
    pub(super) fn next(&mut self, to: NodeId) -> u16 {
        if self.0.len() > LINEAR_SEARCH_MAX {
            return self.next_among_many(to);
        }
        match self.0.iter().position(|(node, _)| *node == to) {
            Some(index) => self.count_again(index),
            None => {
                self.0.push((to, 0));
                0
            }
        }
    }

    /// The same with so many receivers that they are kept sorted.
    #[inline(never)]
    fn next_among_many(&mut self, to: NodeId) -> u16 {
        if self.0.len() == LINEAR_SEARCH_MAX + 1 {
            self.0.sort_unstable();
        }
        // A broadcast goes through the members in order, so this is the usual case.
        if self.0.last().is_some_and(|(last, _)| *last < to) {
            self.0.push((to, 0));
            return 0;
        }
        match self.0.binary_search_by_key(&to, |(node, _)| *node) {
            Ok(index) => self.count_again(index),
            Err(index) => {
                self.0.insert(index, (to, 0));
                0
            }
        }
    }

    fn count_again(&mut self, index: usize) -> u16 {
        self.0[index].1 = self.0[index].1.saturating_add(1);
        self.0[index].1
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn messages_are_numbered_by_receiver_for_few_and_for_many() {
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        let mut send_ordinals = ReceiverOrdinals::default();
        for receivers in [1, 3, 8, 9, 10, 40] {
            send_ordinals.clear();
            let mut counts = vec![0; receivers];
            for _ in 0..receivers * 3 {
                let to = usize::try_from(rng.below(receivers as u64))
                    .expect("it is below the number of receivers");
                let node = NodeId(u32::try_from(to).expect("a test has few receivers"));
                assert_eq!(send_ordinals.next(node), counts[to], "{to} of {receivers}");
                counts[to] += 1;
            }
        }
    }
}
