//! Reads what follows `expect`, `wait until` or `if`.

use super::cast::{Cast, Who};
use super::data_tests::{DataTest, Qualifier};
pub(crate) use super::node_tests::NodeTest;
use super::node_tests::{self, whole_role};
use super::request_counts::{self, RequestCount};
use super::words::{Word, Words};
use crate::base::wording::{is_no, is_same_name};

/// Something that is true or false at a moment of the run.
pub(crate) struct Condition {
    pub(crate) claim: Claim,
    /// Whether the claim is to be true. About several nodes, `false` means of none of them.
    pub(crate) is_wanted: bool,
}

impl Condition {
    /// Whether it says that nodes have done something, which then stays true.
    pub(crate) fn is_about_event(&self) -> bool {
        let Claim::Nodes(_, NodeTest::Data(test)) = &self.claim else { return false };
        self.is_wanted
            && matches!(test, DataTest::Messages(_) | DataTest::Qualified(Qualifier::Ever, _))
    }
}

pub(crate) enum Claim {
    Nodes(Vec<Who>, NodeTest),
    /// Exactly so many nodes pass the test, or at least so many.
    Count {
        count: u64,
        is_exact: bool,
        test: NodeTest,
    },
    /// At least one node does not do what the condition wants of all.
    NotAll(NodeTest),
    /// Here and in the next two, `None` stands for any value.
    Committed(Option<String>),
    ChosenInSlot(Option<String>),
    Chosen(Option<String>),
    /// The entry at an index is committed or chosen, and has this command if it is named.
    AtIndex {
        index: u64,
        command: Option<String>,
        is_vote_enough: bool,
    },
    /// `None` stands for any property.
    Violation(Option<u8>),
    ClientWaits,
    /// One client has waited for this long. Only a goal has this claim and the next.
    ClientHasWaited(faultline_kernel::Span),
    /// At least so many running nodes have exactly this role.
    RunningInRole {
        role: u8,
        count: u64,
    },
    Requests(RequestCount),
    /// The answer to the latest request has this value, or is of this kind.
    Answer(Vec<Word>),
}

pub(crate) fn read(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Condition, String> {
    let is_denied = words.take("not");
    let read = read_fixed(cast, words)
        .and_then(|fixed| fixed.map_or_else(|| read_about_nodes(cast, words), Ok));
    let read = read.or_else(|error| {
        let count = request_counts::read(cast, words).unwrap_or(Err(error));
        count.map(|count| (Claim::Requests(count), true))
    });
    let (claim, is_wanted) = read.or_else(|error| read_at_index(cast, words).ok_or(error))?;
    Ok(match claim {
        Claim::Nodes(nodes, test) if is_denied && nodes.contains(&Who::All) => {
            Condition { claim: Claim::NotAll(test), is_wanted }
        }
        claim => Condition { claim, is_wanted: is_wanted != is_denied },
    })
}

/// Reads the conditions that are not about nodes.
fn read_fixed(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Option<(Claim, bool)>, String> {
    let (id, vocabulary) = (cast.about().id, cast.vocabulary);
    // A value of Paxos can be called "answer".
    let is_value =
        words.are("answer is chosen|answer is not chosen") && vocabulary.ballots.is_some();
    if !is_value && words.take("the answer is|answer is") {
        // "Not leader" is itself an answer.
        let is_kind = cast.about().answers.iter().any(|kind| is_same_name(kind.id, &words.text()));
        let is_wanted = is_kind || !words.take("not");
        if words.is_empty() {
            return Err("the answer is missing".to_owned());
        }
        return Ok(Some((Claim::Answer(words.0.to_vec()), is_wanted)));
    }
    // Whether the words end in "is WORD" or "is not WORD".
    let mut ends_in = |word: &str| {
        let is_denied = words.take_end(&["is not ", word, "|are not ", word].concat());
        (is_denied || words.take_end(&["is ", word, "|are ", word].concat())).then_some(!is_denied)
    };
    let has_slots = cast.vocabulary.slot_quorum.is_some();
    let committed = vocabulary.has_logs.then(|| ends_in("committed")).flatten();
    let chosen = (has_slots || vocabulary.ballots.is_some()).then(|| ends_in("chosen")).flatten();
    let violated = ends_in("violated");
    let about_value = |claim: fn(Option<String>) -> Claim, is_wanted: bool| match words.0 {
        _ if words.are("nothing|no value") => Ok((claim(None), !is_wanted)),
        _ if words.are("something|a value") => Ok((claim(None), is_wanted)),
        [value] => Ok((claim(Some(value.text.clone())), is_wanted)),
        _ => Err("name one value, as in “x=1 is committed” or “foo is chosen”"),
    };
    Ok(Some(if let Some(is_wanted) = committed {
        about_value(Claim::Committed, is_wanted)?
    } else if let Some(is_wanted) = chosen {
        about_value(if has_slots { Claim::ChosenInSlot } else { Claim::Chosen }, is_wanted)?
    } else if let Some(is_wanted) = violated {
        (Claim::Violation(Some(read_property(cast, words)?)), is_wanted)
    } else if words.are("a violation|violation|no violation|no violations") {
        (Claim::Violation(None), !words.take("no"))
    } else if words.are("a client waits|no client waits") {
        (Claim::ClientWaits, !words.take("no"))
    } else if words.0.last().is_some_and(|last| last.is("chosen") || last.is("committed"))
        && cast.take_nodes(&mut { words }).is_empty()
        && read_count(cast, words).is_none()
    {
        let last = words.0.last().map_or("", |word| &word.text);
        return Err(format!(
            "{id} cannot tell that a value is {last}; check a field or the answer"
        ));
    } else {
        return Ok(None);
    }))
}

/// Reads `index 3 is committed` or `x=1 is chosen in slot 2`.
fn read_at_index(cast: &Cast<'_>, words: Words<'_>) -> Option<(Claim, bool)> {
    let (mut subject, mut rest) = words.split_at("is").filter(|_| cast.vocabulary.has_logs)?;
    let is_wanted = !rest.take("not");
    let is_vote_enough = cast.vocabulary.slot_quorum.is_some() && rest.take("chosen|decided");
    (is_vote_enough || rest.take("committed")).then_some(())?;
    let (index, command) = match subject.take("index|slot|entry") {
        true => (subject.take_number()?, None),
        false => {
            rest.take("at index|in slot|at slot|for slot").then_some(())?;
            (rest.take_number()?, Some(subject.next()?.text.clone()))
        }
    };
    let is_all = subject.is_empty() && rest.is_empty() && index > 0;
    is_all.then_some((Claim::AtIndex { index, command, is_vote_enough }, is_wanted))
}

pub(crate) fn read_property(cast: &Cast<'_>, mut words: Words<'_>) -> Result<u8, String> {
    let ids: Vec<&str> = cast.about().properties.iter().map(|property| property.id).collect();
    let written = words.text();
    let index = cast.take_one_of(&mut words, &ids).and_then(|index| u8::try_from(index).ok());
    index.filter(|_| words.is_empty()).ok_or_else(|| cast.unknown("property", &written, &ids))
}

fn read_about_nodes(cast: &Cast<'_>, words: Words<'_>) -> Result<(Claim, bool), String> {
    if let Some(count) = read_count(cast, words) {
        return count.map(|claim| (claim, true));
    }
    let mut rest = words;
    let nodes = cast.take_nodes(&mut rest);
    if nodes.is_empty() {
        return Err(match rest.split_at("is|are|has|have") {
            Some(_) => cast.no_node(rest),
            None => format!(
                "{}; write one such as “{} is down” or “no violation”",
                is_no(&words.text(), "condition"),
                cast.names[0]
            ),
        });
    }
    node_tests::read(cast, rest).map(|(test, is_wanted)| (Claim::Nodes(nodes, test), is_wanted))
}

/// Reads `no leader`, `a leader`, `2 leaders` or `at least 3 nodes know`.
pub(crate) fn read_count(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Claim, String>> {
    words.take("there is|there are");
    let is_node = words.first_text() == "A" && cast.names.iter().any(|name| name == "A");
    let (count, is_exact) = if !is_node && words.take("a|an") {
        (1, false)
    } else if words.take("no") {
        (0, true)
    } else {
        let is_exact = !words.take("at least");
        (words.take_number()?, is_exact)
    };
    if words.take("nodes|node|servers|server") && !words.is_empty() {
        return Some(node_tests::read(cast, words).and_then(|(test, is_wanted)| match is_wanted {
            true => Ok(Claim::Count { count, is_exact, test }),
            false => Err("count the nodes for which something is true".to_owned()),
        }));
    }
    // In "1 is leader", the number is the name of a node.
    if words.take("is|are|has|have") {
        return None;
    }
    let test = whole_role(cast, words)?;
    Some(Ok(Claim::Count { count, is_exact, test }))
}
