//! The lines of `released-stories.txt` that are about the chapters of tours.

use super::released_digests::{Fact, RECORD, facts, record};
use crate::course::Item;
use crate::tour::Tour;
use faultline_script::substance;

/// The lines that a release of this tour adds to the record.
pub(super) fn lines_of(tour: Tour) -> Vec<String> {
    let mut lines = Vec::new();
    for (number, (_, scripts)) in (1..).zip(tour.chapters()) {
        let item = Item::of_tour(tour, Some(number)).expect("it has this chapter");
        let (key, outline) = (item.key(), item.outline());
        let read = || tour.scripts[scripts.clone()].iter().map(|text| substance(text));
        for (digest, asked) in outline.questions.iter().zip(read().flat_map(|it| it.questions)) {
            let answers = Vec::from_iter(asked.answers.into_iter().map(|it| it.0)).join(" | ");
            lines.push(format!("{key} question {digest} {} | {answers}", asked.words));
        }
        for ((digest, _), rules) in outline.tasks.iter().zip(read().flat_map(|it| it.tasks)) {
            lines.push(format!("{key} task {digest} {}", rules.join(" | ")));
        }
    }
    lines
}

/// What the author has to do for each question or task of the record that is not in these lines.
fn advice(record: &str, lines: &str) -> Vec<String> {
    let is_lost = |old: &Fact<'_>| {
        old.is_of_tour()
            && old.kind != "withdrawn"
            && !facts(lines).any(|new| (new.story, new.digest) == (old.story, old.digest))
    };
    let lost = facts(record).filter(is_lost).map(|Fact { story, kind, digest, details }| {
        format!(
            "{story}: students would lose their point for the {kind} {digest}: {details}\n  Keep \
             its settings, actions and conditions, and put a known_as with these words below a \
             reworded question or answer.\n  If its meaning has changed, replace “{kind}” by \
             “withdrawn” in its line of {RECORD}, and say so in the changelog."
        )
    });
    lost.collect()
}

#[test]
fn every_released_question_and_task_of_a_tour_keeps_its_digest() {
    let all = advice(&record(), &Vec::from_iter(Tour::all().flat_map(lines_of)).join("\n"));
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn an_author_who_rewords_a_tour_is_told_the_earlier_words() {
    let lines = |question: &str| {
        let text = format!("raft 3\nask {question}\n- Yes if a leader\n- No\nn1 times out");
        let scripts = vec![&*text.leak(), "raft 3"].leak();
        lines_of(Tour { scripts, ..Tour::with_id("raft").expect("it exists") }).join("\n")
    };
    let (released, reworded) = (lines("Does it win?"), lines("Will it lead?"));
    assert!(advice(&released, &reworded)[0].contains("Does it win? | Yes | No"));
    assert!(advice(&released, &lines("Will it lead?\nknown_as Does it win?")).is_empty());
    assert!(advice(&released.replace("question", "withdrawn"), &reworded).is_empty());
}
