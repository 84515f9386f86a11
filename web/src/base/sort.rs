//! Stable sorting by numbers.

pub(crate) use faultline_lab::sorted_by_key;

/// A sort key with the order of the floating-point numbers.
pub(crate) fn float_sort_key(number: f32) -> u64 {
    const SIGN: u32 = 1 << 31;
    let bits = number.to_bits();
    u64::from(if bits & SIGN == 0 { bits | SIGN } else { !bits })
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_keys_have_the_order_of_the_numbers() {
        let numbers = [f32::MIN, -2.0, -1.0, -7.6e-8, -3.8e-8, 0.0, 3.8e-8, 7.6e-8, 1.0, f32::MAX];
        assert!(numbers.map(super::float_sort_key).is_sorted_by(|one, next| one < next));
    }
}
