//! Reads the conditions of a phrasebook, such as `has delivered m1 m2`, each with the time that it
//! is about.

use super::cast::Cast;
use super::data_tests::{self, DataTest, Qualifier, combined};
use super::forms::{self, Slots};
use super::node_tests::{self, NodeTest};
use super::values::{ListTest, Wanted};
use super::words::{self, Words};
use crate::base::phrasebook::Period;
use crate::base::vocabulary::look_up;

/// Reads words without a denial; `None` if they are no phrase of the protocol.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>, is_denied: bool) -> Option<NodeTest> {
    let phrasebook = cast.vocabulary.phrasebook;
    let tests = phrasebook.conditions.iter().filter_map(|(form, meaning)| {
        let slots = forms::read_all(cast, form, words)?;
        let test = Phrase { cast, slots, is_denied }.test(meaning)?;
        let is_latest = look_up(phrasebook.periods, form) == Some(Period::LatestRequest);
        Some(if is_latest { test.qualified(Qualifier::LatestRequest) } else { test })
    });
    tests.min_by_key(|test| matches!(test, NodeTest::Senseless(_)))
}

/// A form that a line has matched.
struct Phrase<'a> {
    cast: &'a Cast<'a>,
    slots: Slots,
    is_denied: bool,
}

impl Phrase<'_> {
    fn test(&self, meaning: &'static str) -> Option<NodeTest> {
        if let Some((fact, awaited)) = meaning.split_once(", in a wait also ") {
            let parts = vec![self.test(fact)?, self.test(awaited)?.qualified(Qualifier::InWait)];
            return Some(NodeTest::Data(DataTest::All(parts)));
        }
        if let Some(rest) = meaning.strip_prefix("ever ") {
            let test = self.test(rest)?;
            return Some(if is_about_absence(&test) {
                test
            } else {
                test.qualified(Qualifier::Ever)
            });
        }
        let all = |parts: &'static str| {
            combined(parts.split("; ").map(|it| self.part(it)), DataTest::All)
        };
        combined(meaning.split(" or ").map(all), DataTest::Any)
    }

    fn part(&self, part: &'static str) -> Option<NodeTest> {
        if let Some(field) = part.strip_prefix("is listed in ") {
            return Some(NodeTest::Data(DataTest::ListedIn(field)));
        }
        if let Some(rest) = part.strip_prefix("has it ") {
            let (count, field) = rest.split_once(" times in ")?;
            return Some(NodeTest::Data(DataTest::Times(
                field,
                self.slots.fill(count).parse().ok()?,
            )));
        }
        let words = words::split(&self.slots.fill(part)).ok()?;
        data_tests::read_general(self.cast, Words(&words), self.is_denied)
            .or_else(|| node_tests::read_general(self.cast, Words(&words)).ok())
    }
}

/// Every node once had nothing, or only its first values, so `none` and `only` are about now.
fn is_about_absence(test: &NodeTest) -> bool {
    let excludes = |wanted: &Wanted| match wanted {
        Wanted::Nothing | Wanted::List(_, ListTest::Is) => true,
        Wanted::List(items, _) => items.is_empty(),
        _ => false,
    };
    matches!(test, NodeTest::Field(field) if field.readings.iter().any(excludes))
}
