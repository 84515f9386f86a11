//! What a course knows about the library's stories without loading their protocols.

use super::outline::Outline;

/// For each story of the library its name, and the columns of a [`ListedStory`].
pub fn listed_stories() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = include_str!(concat!(env!("OUT_DIR"), "/points.txt")).lines();
    lines.filter_map(|line| line.split_once('\t'))
}

/// What the build script has listed of a story of the library, after its title.
pub struct ListedStory {
    /// The digests of its questions and tasks.
    pub outline: Outline,
    /// The digests of how releases have told it.
    pub editions: Vec<String>,
}

/// The story of the library with this key. Its protocol need not be loaded.
pub fn listed_story(key: &str) -> Option<ListedStory> {
    let (_, listed) = listed_stories().find(|(known, _)| *known == key)?;
    let mut lists = listed.split('\t').skip(1).map(str::split_ascii_whitespace);
    let task = |text: &str| {
        let (id, start_us) = text.split_once('@')?;
        Some((id.to_owned(), start_us.parse().ok()?))
    };
    let questions = lists.next()?.map(str::to_owned).collect();
    let outline = Outline { questions, tasks: lists.next()?.filter_map(task).collect() };
    Some(ListedStory { outline, editions: lists.next()?.map(str::to_owned).collect() })
}

impl Outline {
    /// That of the story of the library with this key.
    pub fn of_library(key: &str) -> Option<Self> {
        listed_story(key).map(|listed| listed.outline)
    }
}
