//! The rule that code and texts use the words of the field.

use super::RepoFile;

/// Words that were used here and that a newcomer would not understand, or that hide who acts, and
/// what to write instead.
const AVOIDED: [(&str, &str); 14] = [
    ("room", "protocol, or space"),
    ("rooms", "protocols"),
    ("furniture", "files"),
    ("lesson", "scenario, or story"),
    ("lessons", "scenarios, or stories"),
    ("crowd", "swarm"),
    ("crowds", "swarms"),
    ("judge", "checker, or check"),
    ("judges", "checkers, or checks"),
    ("judged", "checked"),
    ("manieth", "number"),
    ("somebody", "the client, the user, the caller, …"),
    ("whoever", "the client, the user, the caller, …"),
    ("everybody", "all nodes, all users, …"),
];
/// Names that stay, because links have them or programs read them.
const KEPT_NAMES: [&str; 4] = ["cmi.core.lesson_", "reaches-everybody", "\"rooms\"", "`rooms`"];
const TEXT_EXTENSIONS: [&str; 8] = [".rs", ".md", ".ftl", ".mjs", ".js", ".css", ".html", ".toml"];

/// Every avoided word; parts of names count, as in `room_version`.
pub(super) fn avoided_words(sources: &[RepoFile]) -> Vec<String> {
    let others = sources.iter().filter(|source| {
        source.ends_with_one_of(&TEXT_EXTENSIONS)
            && !source.path.ends_with("tidy/wording.rs")
            // Quoted from the papers.
            && !source.path.starts_with("tests/papers/")
    });
    others.flat_map(in_source).collect()
}

fn in_source(source: &RepoFile) -> Vec<String> {
    let mut violations = Vec::new();
    let text = KEPT_NAMES.iter().fold(source.text.clone(), |text, name| text.replace(name, ""));
    // Splitting into words is slow, and most files need none of it.
    let lowercase = text.to_ascii_lowercase();
    if AVOIDED.iter().all(|(avoided, _)| !lowercase.contains(avoided)) {
        return violations;
    }
    for (index, line) in text.lines().enumerate() {
        for word in line.split(|letter: char| !letter.is_alphabetic()) {
            let found = AVOIDED.iter().find(|(avoided, _)| word.eq_ignore_ascii_case(avoided));
            if let Some((avoided, better)) = found {
                violations.push(format!(
                    "{}:{}: {avoided}: write {better}",
                    source.path,
                    index + 1
                ));
            }
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_counts_in_names_and_not_inside_other_words() {
        let found = |text: &str| {
            let source = RepoFile { path: "a.rs".to_owned(), text: text.to_owned() };
            avoided_words(&[source]).len()
        };
        assert_eq!(found("let room_version = 1; // Somebody asks."), 2);
        assert_eq!(found("mushrooms and judgement"), 0);
    }
}
