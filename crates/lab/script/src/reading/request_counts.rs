//! Reads the conditions that count the requests of clients: `at most 2 requests have failed`.

use super::cast::Cast;
use super::naming::take_node;
use super::values::take_bounds;
use super::words::{Word, Words};
use faultline_kernel::{NodeId, Span};
use std::ops::RangeInclusive;

/// So many of all requests of the run pass a test.
pub(crate) struct RequestCount {
    pub(crate) bounds: RangeInclusive<u64>,
    pub(crate) test: RequestTest,
}

pub(crate) enum RequestTest {
    Waits,
    Succeeded,
    /// It was refused, its node was down, or its client has given it up.
    Failed,
    /// It has waited longer than this, whether or not it is over.
    Waited(Span),
    /// Its answer has this value or kind, and came from this node if one is named.
    Answered(Vec<Word>, Option<NodeId>),
}

/// `None` if the words count no requests or answers.
pub(super) fn read(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<RequestCount, String>> {
    let bounds = if words.take("a|an") {
        1..=u64::MAX
    } else if words.take("no") {
        0..=0
    } else {
        take_bounds(&mut words).or_else(|| words.take_number().map(|count| count..=count))?
    };
    let test = if words.take("answers|answer") {
        read_answer(cast, words)
    } else {
        words.take("requests|request").then(|| read_fate(cast, words))?
    };
    Some(test.map(|test| RequestCount { bounds, test }))
}

fn read_answer(cast: &Cast<'_>, mut words: Words<'_>) -> Result<RequestTest, String> {
    let node = words.take("from").then(|| take_node(cast, &mut words)).transpose()?;
    if !words.take("is|are|was|were") || words.is_empty() {
        return Err("say which answers count, as in “2 answers are done”".to_owned());
    }
    Ok(RequestTest::Answered(words.0.to_vec(), node))
}

fn read_fate(cast: &Cast<'_>, mut words: Words<'_>) -> Result<RequestTest, String> {
    words.take("has|have|is|are");
    if words.are("wait|waits|waiting") {
        Ok(RequestTest::Waits)
    } else if words.are("succeeded") {
        Ok(RequestTest::Succeeded)
    } else if words.are("failed") {
        Ok(RequestTest::Failed)
    } else if words.take("waited more than|waited longer than") {
        cast.span(words).map(RequestTest::Waited)
    } else {
        Err("requests “wait”, “have succeeded”, “have failed” or “have waited more than 200ms”"
            .to_owned())
    }
}
