//! Shortens texts that quote input of any length.

/// The text, without its middle if it has more than `max` characters.
#[must_use]
pub fn truncate_middle(text: String, max: usize) -> String {
    let count = text.chars().count();
    if count <= max {
        return text;
    }
    let (head, tail) = (max * 2 / 3, max - max * 2 / 3 - 1);
    let shown = |(place, letter)| match place {
        place if place < head || place >= count - tail => Some(letter),
        place if place == head => Some('…'),
        _ => None,
    };
    text.chars().enumerate().filter_map(shown).collect()
}
