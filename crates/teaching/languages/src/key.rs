//! The keys and the form of a pack.
//!
//! A pack is a list of parts with a null character between them: the tag of the language, a digit
//! for the plural category of each number below [`PLURAL_NUMBERS`], and then the entries. An entry
//! is a key in hexadecimal and its translation, which is empty if the English text has none.

/// With 40 bits, two of 20 000 keys are alike in one pack of 5 000. Compiling refuses such a pack.
pub(crate) const KEY_DIGITS: usize = 10;
/// A larger number has the category of the number from 100 to 199 that ends like it.
pub(crate) const PLURAL_NUMBERS: u64 = 200;
/// The plural categories of Unicode's CLDR.
pub(crate) const CATEGORIES: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];

/// The key of a message with this id and compiled English pattern.
pub(crate) fn of_message(id: &str, english: &str) -> u64 {
    digest(id.bytes().chain([0]).chain(english.bytes()))
}

/// The key of any other English text.
pub(crate) fn of_text(english: &str) -> u64 {
    digest(english.trim().bytes().filter(|byte| *byte != b'\r'))
}

/// FNV-1a, mixed once more so that the last byte reaches the highest bits.
pub(crate) fn digest(bytes: impl Iterator<Item = u8>) -> u64 {
    let step = |state: u64, byte| (state ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    bytes.fold(0xcbf2_9ce4_8422_2325, step).wrapping_mul(0x9e37_79b9_7f4a_7c15)
        >> (64 - 4 * KEY_DIGITS)
}
