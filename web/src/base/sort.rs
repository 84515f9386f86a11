//! Stable sorting by numbers.

/// Sorts by `key`. Items with the same key keep their order.
///
/// The page uses only this function: every other type of items or keys would add another copy of
/// the sorting code to the program that each visitor loads.
pub(crate) fn sorted_by_key<T: Copy>(items: &[T], key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    let mut order: Vec<([u64; 3], usize)> = items.iter().map(key).zip(0..).collect();
    order.sort_unstable();
    order.into_iter().map(|(_, index)| items[index]).collect()
}

/// A sort key with the order of the floating-point numbers.
pub(crate) fn float_sort_key(number: f32) -> u64 {
    const SIGN: u32 = 1 << 31;
    let bits = number.to_bits();
    u64::from(if bits & SIGN == 0 { bits | SIGN } else { !bits })
}

#[cfg(test)]
mod tests {
    #[test]
    fn items_with_the_same_key_keep_their_order() {
        let sorted = super::sorted_by_key(&[31, 22, 12, 21, 11], |number| [number % 10, 0, 0]);
        assert_eq!(sorted, [31, 21, 11, 22, 12]);
    }

    #[test]
    fn the_keys_have_the_order_of_the_numbers() {
        let numbers = [f32::MIN, -2.0, -1.0, -7.6e-8, -3.8e-8, 0.0, 3.8e-8, 7.6e-8, 1.0, f32::MAX];
        assert!(numbers.map(super::float_sort_key).is_sorted_by(|one, next| one < next));
    }
}
