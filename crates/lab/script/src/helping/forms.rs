//! The forms of the lines that a protocol has: the general ones, and those from its vocabulary.
//!
//! A form has the placeholders `NODE`, `NODES`, `N`, `TEXT`, `TIME` and `KIND`. Forms only suggest;
//! the reader alone decides what is valid, so it is asked before a line is shown.

use crate::base::phrasebook::Phrasebook;
use crate::reading::cast::Cast;
use crate::reading::data_tests::data_field;
use crate::reading::lines::SourceLine;
use crate::reading::patterns::{self, as_word};
use crate::reading::statement::Statement;
use crate::reading::{self, messages};

const ACTIONS: &str = "NODE times out|crash NODE|restart NODE|pause NODE|resume NODE|\
    NODE loses its disk|cut off NODE|cut NODE from NODE|cut NODE to NODE|heal|heal NODE from NODE|\
    deliver|deliver KIND|deliver KIND to NODE|deliver KIND from NODE to NODE|deliver the last KIND|\
    deliver the first KIND|deliver the last KIND to NODE|wait TIME|disks take TIME|\
    the disk of NODE takes TIME";
const TIMED: &str = "at TIME|at TIME crash NODE|at TIME step N crash NODE";
const PARTITION: &str = "partition NODES | NODE";
const ROUNDS: &str = "round|N rounds|NODE picks NODE|NODE tells NODE|NODE asks NODE";
const SELECTIONS: &str = "KIND|KIND to NODE|KIND from NODE|KIND from NODE to NODE|everything|\
    everything to NODE|everything from NODE";
const FATES: &str = "is lost|is late|is duplicated|takes TIME";
const CLOCKS: &str = "clock TIME behind|clock TIME ahead";
const STORY: &str = "begin|point at NODE|point at KIND|point at KIND from NODE to NODE|\
    hide KIND|show KIND|point at the link from NODE to NODE|place NODE at 50% 50%";
const GENERAL_TESTS: &str = "has sent KIND|has sent KIND to NODE|has received KIND|\
    has received KIND from NODE|has clock TIME ahead|has clock TIME behind|has the right time";
const CLAIMS: &str = "no violation|a violation|a client waits|no client waits|the answer is N|\
    at least N requests wait|no request has failed|no request has waited more than TIME";
/// What may be missing at the end of a phrase, which does not say so itself.
const ENDINGS: [&str; 5] = ["", " N", " NODE", " TIME", " TEXT"];
/// What is tried for `TEXT`, because protocols differ in the texts that they take.
pub(super) const TEXTS: [&str; 3] = ["x", "a", "x=1"];

/// A part of a form that the author fills in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Slot {
    Node,
    Nodes,
    Number,
    Text,
    Time,
    Kind,
}

impl Slot {
    pub(super) fn of(word: &str) -> Option<Self> {
        Some(match word {
            "NODE" => Self::Node,
            "NODES" => Self::Nodes,
            "N" => Self::Number,
            "TEXT" => Self::Text,
            "TIME" => Self::Time,
            "KIND" => Self::Kind,
            _ => return None,
        })
    }

    /// A value for it. Slots for nodes get the node with this index.
    pub(super) fn sample(self, cast: &Cast<'_>, node: usize, text: &str) -> String {
        match self {
            Self::Node | Self::Nodes => as_word(&cast.names[node % cast.names.len()]),
            Self::Number => "1".to_owned(),
            Self::Text => text.to_owned(),
            Self::Time => "100ms".to_owned(),
            Self::Kind => messages::names(cast).first().map_or("everything", |it| it).to_owned(),
        }
    }
}

/// The forms of all lines after the first, apart from settings and texts. The usual ones come
/// first.
pub(crate) fn lines(cast: &Cast<'_>) -> Vec<String> {
    let conditions = conditions(cast);
    let mut all = actions(cast);
    for selection in SELECTIONS.split('|') {
        all.extend(FATES.split('|').map(|fate| [selection, " ", fate].concat()));
    }
    all.extend(owned("KIND only to NODES|the first KIND is lost|the duplicate is late"));
    all.extend(states(cast).iter().map(|state| ["NODE: ", state].concat()));
    for keyword in ["expect ", "wait until "] {
        all.extend(conditions.iter().map(|condition| [keyword, condition].concat()));
    }
    all.extend(cast.facts.views.iter().map(|view| ["view ", view].concat()));
    if cast.origin.is_some() {
        all.extend(owned(reading::direct::FORMS));
    }
    all.extend(owned(STORY).chain(owned(TIMED)));
    all
}

fn owned(forms: &str) -> impl Iterator<Item = String> {
    forms.split('|').map(str::to_owned)
}

fn actions(cast: &Cast<'_>) -> Vec<String> {
    let mut all = Vec::from_iter(own_actions(cast).iter().map(|it| ["NODE ", it].concat()));
    let requests = cast.vocabulary.requests.iter().map(|(pattern, _)| patterns::shown(pattern));
    all.extend(requests.map(|request| request + " at NODE"));
    all.extend(owned(ACTIONS).chain([PARTITION.to_owned()]));
    all.extend(cast.about().timers.iter().map(|timer| format!("NODE {} times out", timer.id)));
    if cast.vocabulary.has_partners {
        all.extend(owned(ROUNDS));
    }
    if cast.vocabulary.ballots.is_some() {
        all.push("NODE times out in ballot N".to_owned());
    }
    all
}

/// What a node can do in the words of the protocol.
pub(super) fn own_actions(cast: &Cast<'_>) -> Vec<String> {
    let mut all = Vec::from_iter(of_phrasebook(cast.vocabulary.phrasebook.actions));
    all.extend(phrases(cast, "NODE "));
    for (pattern, _) in cast.vocabulary.requests {
        let request = patterns::shown(pattern);
        let verb = request.split(' ').next().unwrap_or_default();
        let ending = if verb.ends_with(['s', 'x', 'h', 'o']) { "es" } else { "s" };
        all.push([verb, ending, &request[verb.len()..]].concat());
    }
    all
}

/// The spellings of a phrasebook's forms, with our placeholders.
fn of_phrasebook(forms: &'static [(&'static str, &'static str)]) -> impl Iterator<Item = String> {
    let slots = [("TEXTS", "TEXT"), ("KEY", "TEXT"), ("SLOT", "N"), ("BALLOT", "N")];
    let spellings = forms.iter().flat_map(|(form, _)| form.split(" | ")).map(Phrasebook::shown);
    spellings.map(move |form| slots.iter().fold(form, |form, (own, ours)| form.replace(own, ours)))
}

/// The phrases of the protocol that can follow these words, each with the ending that it needs.
fn phrases(cast: &Cast<'_>, start: &str) -> Vec<String> {
    let spellings = cast.vocabulary.phrases.iter().filter_map(|(it, _)| it.split('|').next());
    let completed = |phrase: &str| {
        let mut forms = ENDINGS.iter().map(|ending| [phrase, ending].concat());
        forms.find(|form| sample(cast, &[start, form].concat()).is_some())
    };
    spellings.filter_map(completed).collect()
}

/// The parts of a starting state.
pub(super) fn states(cast: &Cast<'_>) -> Vec<String> {
    let own = cast.vocabulary.states.iter().map(|pattern| patterns::shown(pattern));
    let own = own.map(|form| form.replace(" …", ""));
    own.chain(of_phrasebook(cast.vocabulary.phrasebook.states)).chain(owned(CLOCKS)).collect()
}

fn conditions(cast: &Cast<'_>) -> Vec<String> {
    let mut all = Vec::new();
    for test in node_tests(cast) {
        all.push(["NODE ", &test].concat());
        let denial = match test.split_once(' ') {
            Some(("is", rest)) => Some(["NODE is not ", rest].concat()),
            Some(("has", rest)) => Some(["NODE does not have ", rest].concat()),
            _ => None,
        };
        all.extend(denial);
    }
    all.extend(claims(cast));
    all
}

/// What a condition can say about a node.
pub(super) fn node_tests(cast: &Cast<'_>) -> Vec<String> {
    let vocabulary = cast.vocabulary;
    let phrasebook = vocabulary.phrasebook;
    let mut all = Vec::from_iter(of_phrasebook(phrasebook.conditions));
    all.extend(phrases(cast, "expect NODE "));
    all.extend(data_field(cast).map(|_| "has TEXT=N".to_owned()));
    all.extend(cast.about().roles.iter().map(|role| ["is ", role.id].concat()));
    all.extend(owned("is down|is up|is paused"));
    all.extend(cast.vocabulary.has_logs.then(|| "has log N".to_owned()));
    for (fields, ending) in
        [(vocabulary.fields, ""), (phrasebook.fields, ""), (vocabulary.peer_fields, " for NODE")]
    {
        for (id, forms) in fields {
            let (name, values) = (id.replace('-', " "), forms.split(" or ").map(value_form));
            all.extend(values.map(|value| format!("has {name} {value}{ending}")));
        }
    }
    all.extend(owned(GENERAL_TESTS));
    all
}

/// The conditions that do not begin with a node.
pub(super) fn claims(cast: &Cast<'_>) -> Vec<String> {
    let (about, vocabulary) = (cast.about(), cast.vocabulary);
    let mut all = Vec::from_iter(owned(CLAIMS));
    if vocabulary.has_logs {
        all.extend(owned("TEXT=N is committed|TEXT=N is not committed|index N is committed"));
    }
    if vocabulary.ballots.is_some() || cast.vocabulary.slot_quorum.is_some() {
        all.extend(owned("TEXT is chosen|TEXT is not chosen|nothing is chosen"));
    }
    all.extend(about.answers.iter().map(|answer| ["the answer is ", answer.id].concat()));
    all.extend(about.roles.iter().map(|role| ["no ", role.id].concat()));
    all.extend(about.properties.iter().map(|property| [property.id, " is violated"].concat()));
    all
}

/// A form of a field's values, such as `{number} of {number}`, with our placeholders.
fn value_form(declared: &str) -> String {
    let mut parts = declared.split(['{', '}']);
    let mut form = parts.next().unwrap_or_default().to_owned();
    while let (Some(slot), Some(literal)) = (parts.next(), parts.next()) {
        form += match slot {
            "number" | "numbers" | "count" => "N",
            "node" => "NODE",
            "nodes" | "chain" => "NODES",
            "duration" => "TIME",
            "text" | "letters" | "letter" => "TEXT",
            "variables" => "TEXT=N",
            words => words.split('|').next().unwrap_or(words),
        };
        form += literal;
    }
    form
}

/// A form whose slots are filled in their order.
pub(super) fn filled(form: &str, mut fill: impl FnMut(Slot) -> String) -> String {
    let mut line = String::new();
    for part in form.split_inclusive(|letter: char| !letter.is_alphanumeric()) {
        let word = part.trim_end_matches(|letter: char| !letter.is_alphanumeric());
        line += &Slot::of(word).map_or_else(|| word.to_owned(), &mut fill);
        line += &part[word.len()..];
    }
    line
}

/// A valid line of this form, if there is one with the usual values.
pub(crate) fn sample(cast: &Cast<'_>, form: &str) -> Option<String> {
    let with_text = |text: &&str| {
        let mut nodes = 0;
        filled(form, |slot| {
            let node = nodes;
            nodes += usize::from(matches!(slot, Slot::Node | Slot::Nodes));
            slot.sample(cast, node, text)
        })
    };
    let count = if form.contains("TEXT") { TEXTS.len() } else { 1 };
    TEXTS[..count].iter().map(with_text).find(|line| is_valid(cast, line))
}

/// Whether a line can be read, and is no condition that nothing could ever meet.
pub(super) fn is_valid(cast: &Cast<'_>, text: &str) -> bool {
    let line = SourceLine { number: 0, indent: 0, text: text.to_owned() };
    let read = reading::read_statement(cast, &line);
    // Settings are checked only with the first line.
    reading::makes_sense(&read) && !matches!(read, Ok(Statement::Setting))
}
