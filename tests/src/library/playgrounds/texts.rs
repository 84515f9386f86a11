//! The messages of a playground, as its file has them.

use super::{check_each, file_of, in_crates};
use faultline_kernel::illustration::Phrase;
use std::collections::BTreeMap;

/// The source of each message with its attributes, by its id without that of the protocol.
pub(super) struct Texts(pub(super) BTreeMap<String, String>);

impl Texts {
    pub(super) fn of(protocol: &str) -> Self {
        let common = include_str!("../../../../crates/lab/explain/src/playground/en.ftl");
        let (own, prefix) =
            (file_of(protocol, "presentation/playground.ftl"), format!("{protocol}-"));
        let (mut messages, mut id) = (BTreeMap::<String, String>::new(), "");
        for line in common.lines().chain(own.lines()).filter(|line| !line.starts_with('#')) {
            if line.starts_with(char::is_alphabetic) {
                let whole = line.split(' ').next().unwrap_or_default();
                id = whole.strip_prefix(&prefix).unwrap_or(whole);
            }
            messages.entry(id.to_owned()).or_default().extend([line, "\n"]);
        }
        Self(messages)
    }

    /// What keeps a phrase from being put into words. An argument that is missing would be shown
    /// as its name.
    pub(super) fn problem_of(&self, kind: &str, phrase: &Phrase) -> Option<String> {
        let id = format!("{kind}-{}", phrase.id.unwrap_or_default());
        let Some(source) = self.0.get(&id) else { return Some(format!("{id} has no text")) };
        let mut names = source.split("{ $").skip(1).filter_map(|rest| rest.split(' ').next());
        let missing = names.find(|name| phrase.args.iter().all(|(given, _)| given != name))?;
        Some(format!("{id} lacks ${missing}"))
    }
}

#[test]
fn every_sentence_leads_to_a_concept_and_every_goal_has_a_hint_and_says_what_it_shows() {
    check_each(|start| {
        let problem = |(id, source): (String, String)| {
            let concept = source.lines().find_map(|line| line.trim().strip_prefix(".concept = "));
            let exists = |id| in_crates(&format!("teaching/concepts/texts/{id}.toml")).exists();
            let is_whole = match id.split('-').next() {
                Some("says") => concept.is_some_and(exists),
                Some("decision") => concept.is_none_or(exists),
                Some("goal") => source.contains(".hint = ") && source.contains(".shows = "),
                _ => true,
            };
            (!is_whole).then(|| format!("{id} lacks an attribute, or its concept does not exist"))
        };
        Texts::of(&start.protocol).0.into_iter().filter_map(problem).collect()
    });
}

#[test]
fn the_journal_says_what_was_done_where_an_answer_is_only_done() {
    for (about, _) in faultline_scenario::protocols() {
        for answer in about.answers {
            let is_bare = format!("{}-answer-{} = done", about.id, answer.id);
            if file_of(about.id, "en.ftl").lines().any(|line| line == is_bare) {
                let own = format!("journal-answer-{}", answer.id);
                assert!(Texts::of(about.id).0.contains_key(&own), "{}: {own}", about.id);
            }
        }
    }
}
