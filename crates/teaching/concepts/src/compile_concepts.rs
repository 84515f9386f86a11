//! Reads the files in `texts/`, and writes those that the page fetches.

mod atlas_file;
mod page_file;
mod region_lines;
mod search_file;

pub use page_file::pages;

use crate::{ConceptSummary, FIRST, Map, Text};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// All concepts with their texts.
pub struct Concepts {
    /// The concepts and their relations.
    pub map: Map,
    /// Their texts, in the same order.
    pub texts: Vec<Text>,
}

/// Reads all concepts.
///
/// # Errors
/// Which file is wrong, and why.
pub fn read() -> Result<Concepts> {
    let mut files = BTreeMap::new();
    for (id, file) in files_in(&folder().join("texts"))? {
        let concept = read_concept(&id, &file).with_context(|| format!("texts/{id}.toml"))?;
        files.insert(id, concept);
    }
    in_order(files)
}

/// The folder of this crate.
fn folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// The TOML files in a folder, by their names without the ending.
fn files_in(folder: &Path) -> Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.extension().is_some_and(|ending| ending == "toml") {
            let id = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            files.insert(id, fs::read_to_string(&path)?);
        }
    }
    Ok(files)
}

fn read_concept(id: &str, file: &str) -> Result<(ConceptSummary, Text)> {
    let mut concept: ConceptSummary = toml::from_str(file)?;
    let text: Text = toml::from_str(file)?;
    let mut unread: toml::Table = toml::from_str(file)?;
    let known = [toml::Table::try_from(&concept)?, toml::Table::try_from(&text)?];
    unread.retain(|key, _| !known.iter().any(|table| table.contains_key(key)));
    // It is read with the page.
    unread.remove("opening");
    unread.retain(|_, value| value.as_array().is_none_or(|list| !list.is_empty()));
    ensure!(unread.is_empty(), "no key is called {}", unread.keys().next().expect("not empty"));
    concept.id = id.to_owned();
    Ok((concept, text))
}

/// Puts the concepts in order: those of the course, from the first one to the next, and then each
/// of the others as soon as all that it needs is there.
fn in_order(mut files: BTreeMap<String, (ConceptSummary, Text)>) -> Result<Concepts> {
    let mut ordered = Concepts { map: Map::default(), texts: Vec::new() };
    let mut next = Some(FIRST.to_owned());
    while let Some(id) = next {
        let (concept, text) = files.remove(&id).with_context(|| {
            format!("{id} is next in the course, and has no file or was there before")
        })?;
        next = concept.next.clone();
        ordered.map.concepts.push(concept);
        ordered.texts.push(text);
    }
    while !files.is_empty() {
        let is_ready = |(concept, _): &&(ConceptSummary, Text)| {
            concept.first.iter().all(|first| !files.contains_key(first))
        };
        let ready = files.values().find(is_ready).map(|(concept, _)| concept.id.clone());
        let ready = ready.with_context(|| format!("{:?} need one another", files.keys()))?;
        let (concept, text) = files.remove(&ready).expect("it was found there");
        ensure!(concept.next.is_some(), "{ready} does not lead back to the course: it has no next");
        ordered.map.concepts.push(concept);
        ordered.texts.push(text);
    }
    Ok(ordered)
}

/// Writes `map.json`, `atlas.json`, `search.json`, and a file for the page of each concept.
///
/// # Errors
/// What is wrong with the regions, an opening or a figure, or why a file cannot be written.
pub fn write(concepts: &Concepts, folder: &Path) -> Result<()> {
    fs::create_dir_all(folder)?;
    fs::write(folder.join("map.json"), serde_json::to_string(&concepts.map)?)?;
    let atlas = atlas_file::read(&concepts.map)?;
    fs::write(folder.join("atlas.json"), serde_json::to_string(&atlas)?)?;
    fs::write(folder.join("search.json"), serde_json::to_string(&search_file::texts(concepts))?)?;
    for (concept, page) in concepts.map.concepts.iter().zip(pages(concepts)?) {
        let file = folder.join(&concept.id).with_extension("json");
        fs::write(file, serde_json::to_string(&page)?)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn concepts() -> Concepts {
        read().expect("all files are right")
    }

    #[test]
    fn a_wrong_file_is_named() {
        let quorum = include_str!("../texts/quorum.toml");
        let error = |file: String| format!("{:#}", read_concept("quorum", &file).unwrap_err());
        assert!(error(quorum.replace("more =", "moer =")).contains("moer"));
        assert!(error(quorum.replace("claim =", "clam =")).contains("clam"));
        assert!(error(quorum.replace("title =", "name =")).contains("title"));
    }

    #[test]
    fn every_relation_has_two_ends_and_stands_in_one_file() {
        let map = concepts().map;
        let mut pairs = BTreeSet::new();
        for concept in &map.concepts {
            for other in concept.first.iter().chain(&concept.parts).chain(&concept.related) {
                assert!(map.get(other).is_some(), "{} names {other}", concept.id);
                let pair = (concept.id.as_str().min(other), concept.id.as_str().max(other));
                assert!(pair.0 != pair.1 && pairs.insert(pair), "{pair:?} is there twice");
            }
        }
    }

    #[test]
    fn every_concept_can_be_reached_from_the_middle_and_after_what_it_needs() {
        let map = concepts().map;
        let mut reached = vec![map.get(FIRST).expect("it is the first")];
        let mut place = 0;
        while let Some(concept) = reached.get(place).copied() {
            let around = map.neighbours(concept);
            let others = around.before.iter().chain(&around.after).map(|(_, other)| *other);
            for other in others.chain(around.related) {
                if !reached.contains(&other) {
                    reached.push(other);
                }
            }
            place += 1;
        }
        assert_eq!(reached.len(), map.concepts.len());
        let course = map.course().len();
        for (place, concept) in map.concepts.iter().enumerate() {
            for first in &concept.first {
                // What is beside the course is read when it is needed.
                let beside = place < course && map.place(first) >= Some(course);
                let before = map.place(first) < Some(place);
                assert!(before || beside, "{} comes before {first}", concept.id);
            }
        }
    }

    #[test]
    fn the_course_has_about_forty_concepts_and_every_other_one_leads_back_to_it() {
        let map = concepts().map;
        let course = map.course().len();
        assert!((30..=55).contains(&course), "{course}: put some of them beside the course");
        for aside in &map.concepts[course..] {
            let mut concept = aside;
            for _ in &map.concepts {
                let next = concept.next.as_ref().and_then(|next| map.get(next));
                concept = next.unwrap_or_else(|| panic!("{} leads to nowhere", concept.id));
                if map.place(&concept.id) < Some(course) {
                    break;
                }
            }
            assert!(map.place(&concept.id) < Some(course), "{} leads round in a circle", aside.id);
        }
    }

    #[test]
    fn the_first_concept_has_the_neighbours_that_a_newcomer_looks_for() {
        let map = concepts().map;
        let around = map.neighbours(map.get(FIRST).expect("it is the first"));
        let before: Vec<&str> = around.before.iter().map(|(_, it)| &*it.id).collect();
        assert_eq!(before, ["concurrency", "operating-systems"]);
        assert!(around.after.iter().any(|(_, it)| it.id == "microservices"));
        for related in ["cloud-computing", "blockchain", "load-balancing"] {
            assert!(around.related.iter().any(|it| it.id == related), "{related}");
        }
    }

    #[test]
    fn every_concept_builds_on_the_first_one_and_has_an_id_that_means_nothing_else() {
        let map = concepts().map;
        // These are also about a single computer.
        let earlier = ["concurrency", "operating-systems", "race-condition", "transactions"];
        for ConceptSummary { id, .. } in &map.concepts {
            let builds_on_first = map.foundations(id).iter().any(|it| it.id == FIRST);
            assert_eq!(builds_on_first, !earlier.contains(&&**id), "{id}");
            // These are other files, and the addresses of regions.
            assert!(!["map", "atlas", "search"].contains(&&**id) && !id.starts_with("map-"));
        }
        let lease: Vec<&str> = map.foundations("lease").iter().map(|it| &*it.id).collect();
        assert!(lease.contains(&"quorum") && !lease.contains(&"distributed-lock"), "{lease:?}");
    }

    #[test]
    fn no_word_has_two_meanings() {
        let map = concepts().map;
        let mut words = BTreeSet::new();
        for concept in &map.concepts {
            for word in concept.words.iter().chain(concept.terms.iter().flat_map(|it| &it.words)) {
                assert!(words.insert(word.to_lowercase()), "{}: {word} is there twice", concept.id);
            }
        }
    }

    #[test]
    fn texts_are_complete_and_short() {
        let Concepts { map, texts } = concepts();
        for (concept, text) in map.concepts.iter().zip(&texts) {
            let id = &concept.id;
            assert!(concept.sentence.chars().count() <= 110, "{id}");
            for part in [&text.child, &text.intuition, &text.definition, &text.deep_dive] {
                let words = part.split_whitespace().count();
                assert!((40..=200).contains(&words), "{id}: {words} words in {part:?}");
                assert_eq!(part.matches("**").count() % 2, 0, "{id}: {part:?}");
            }
            assert!(!text.misconceptions.is_empty() && text.systems.len() >= 2, "{id}");
            assert_eq!(text.questions.len(), 3, "{id}");
            assert!(!text.sources.is_empty() && concept.more.len() >= 2, "{id}");
        }
    }
}
