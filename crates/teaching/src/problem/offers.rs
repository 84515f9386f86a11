//! Which kinds the page of a concept offers. That page loads neither the generators nor their
//! texts, so what it needs is copied from them at compile time.

use super::kinds::KINDS;
use faultline_core::words::{say_from, table};

static CONCEPTS_OF_KINDS: [(&str, &[&str]); KINDS.len()] = {
    let mut all: [(&str, &[&str]); KINDS.len()] = [("", &[]); KINDS.len()];
    let mut index = 0;
    while index < all.len() {
        all[index] = (KINDS[index].id, KINDS[index].concepts);
        index += 1;
    }
    all
};

/// The id and the title of each kind that practises a concept.
#[must_use]
pub fn kinds_for_concept(concept: &str) -> Vec<(&'static str, String)> {
    let titles = table(include_str!(concat!(env!("OUT_DIR"), "/problem_titles.txt")));
    let mut offers: Vec<(&'static str, String)> = Vec::new();
    for (id, concepts) in &CONCEPTS_OF_KINDS {
        if concepts.contains(&concept) && offers.iter().all(|(offered, _)| offered != id) {
            let title = say_from(&titles, &format!("problem-{id}-title"), &[]);
            offers.push((id, title.unwrap_or_default()));
        }
    }
    offers
}
