//! One bit, or a few bits, for each node.

use faultline_kernel::NodeId;

/// A set of nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct BitSet(pub(super) Vec<u64>);

impl BitSet {
    pub(super) fn new(nodes: u32) -> Self {
        Self(vec![0; (nodes as usize).div_ceil(64)])
    }

    #[inline]
    pub(super) fn has(&self, node: NodeId) -> bool {
        self.0[node.index() / 64] >> (node.0 % 64) & 1 == 1
    }

    #[inline]
    pub(super) fn insert(&mut self, node: NodeId) {
        self.0[node.index() / 64] |= 1 << (node.0 % 64);
    }

    #[inline]
    pub(super) fn remove(&mut self, node: NodeId) {
        self.0[node.index() / 64] &= !(1 << (node.0 % 64));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.iter().all(|word| *word == 0)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.0.capacity() * size_of::<u64>()
    }
}

/// A small number for each node, in two or four bits: a million of them fit in the processor's
/// cache.
#[derive(Clone, Debug)]
pub(super) struct PackedInts(Vec<u8>);

/// How many bits hold each number below `end`: two or four.
pub(super) const fn bits_needed(end: usize) -> u32 {
    assert!(end <= 16, "four bits hold numbers below 16");
    if end <= 4 { 2 } else { 4 }
}

impl PackedInts {
    pub(super) fn new(nodes: u32, bits: u32) -> Self {
        Self(vec![0; (nodes as usize).div_ceil((8 / bits) as usize)])
    }

    #[inline(always)]
    pub(super) fn get(&self, node: NodeId, bits: u32) -> u8 {
        let (index, shift) = Self::position(node, bits);
        self.0[index] >> shift & Self::mask(bits)
    }

    #[inline(always)]
    pub(super) fn set(&mut self, node: NodeId, bits: u32, number: u8) {
        let (index, shift) = Self::position(node, bits);
        let numbers = &mut self.0[index];
        *numbers = *numbers & !(Self::mask(bits) << shift) | number << shift;
    }

    #[inline(always)]
    fn position(node: NodeId, bits: u32) -> (usize, u32) {
        let per_byte = 8 / bits;
        ((node.0 / per_byte) as usize, node.0 % per_byte * bits)
    }

    #[inline(always)]
    fn mask(bits: u32) -> u8 {
        (1 << bits) - 1
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.0.capacity()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn setting_a_number_changes_no_other() {
        for bits in [2, 4] {
            let end = 1 << bits;
            let mut numbers = PackedInts::new(9, bits);
            for round in 0..u32::from(end) {
                let number = |node: u32| u8::try_from((node + round) % 16).unwrap_or(0) % end;
                (0..9).for_each(|node| numbers.set(NodeId(node), bits, number(node)));
                let seen: Vec<u8> = (0..9).map(|node| numbers.get(NodeId(node), bits)).collect();
                assert_eq!(seen, (0..9).map(number).collect::<Vec<u8>>(), "{bits} bits");
            }
        }
        assert_eq!([3, 4, 5, 8, 16].map(bits_needed), [2, 2, 4, 4, 4]);
    }
}
