//! Stable sorting by numbers, with one copy of the standard library's sort.

/// The items in the order of `key`. Items with the same key keep their order.
///
/// Code in the page's first load sorts with this function: `sort_by_key` is compiled anew for each
/// call, at about a kilobyte or more.
pub fn sorted_by_key<T: Clone>(items: &[T], key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    let mut order: Vec<([u64; 3], usize)> = items.iter().map(key).zip(0..).collect();
    sort(&mut order);
    order.into_iter().map(|(_, index)| items[index].clone()).collect()
}

/// Not generic, so that other crates call this copy.
#[inline(never)]
fn sort(order: &mut [([u64; 3], usize)]) {
    order.sort_unstable();
}

#[cfg(test)]
mod tests {
    #[test]
    fn items_with_the_same_key_keep_their_order() {
        let sorted = super::sorted_by_key(&[31, 22, 12, 21, 11], |number| [number % 10, 0, 0]);
        assert_eq!(sorted, [31, 21, 11, 22, 12]);
    }
}
