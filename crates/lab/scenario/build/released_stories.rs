//! Reads from `released-stories.txt` how releases have told the stories of the library.

/// How a release has told a story.
pub(crate) struct Edition {
    pub(crate) digest: &'static str,
    pub(crate) title: &'static str,
}

/// The released editions of a story.
pub(crate) fn editions(protocol: &str, id: &str) -> Vec<Edition> {
    let start = format!("{protocol}/{id} edition ");
    let edition = |line: &'static str| {
        let (digest, title) = line.strip_prefix(&start)?.split_once(' ')?;
        Some(Edition { digest, title })
    };
    include_str!("../released-stories.txt").lines().filter_map(edition).collect()
}
