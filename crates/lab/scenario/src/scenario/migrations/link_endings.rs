//! Earlier releases wrote records that end in `_` or `-`, which GitHub and others leave out of a
//! link. Only a whole group of four characters can end so, which tells how many are missing.

/// What a record may have been before it lost its ending.
pub(crate) fn completions(record: &str) -> impl Iterator<Item = String> {
    let endings = ["_", "-", "__", "___"].into_iter();
    endings
        .filter(|ending| (record.len() + ending.len()).is_multiple_of(4))
        .map(move |ending| [record, ending].concat())
}
