//! A released helper for sorting. New code uses `sort_by_key`.

/// The items in the order of `key`. Items with the same key keep their order.
pub fn sorted_by_key<T: Clone>(items: &[T], key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    let mut sorted = items.to_vec();
    sorted.sort_by_key(key);
    sorted
}
