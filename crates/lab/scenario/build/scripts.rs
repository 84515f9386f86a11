//! Compiles the file `script.toml` of each protocol, and the examples in `examples/scripts/`.

use faultline_catalogue::words::rerun_if_changed;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// See `faultline_script::Vocabulary`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Vocabulary {
    example: String,
    size: Option<String>,
    groups: Vec<String>,
    timer: Option<String>,
    when_silent: Option<String>,
    when_not_picked: Option<String>,
    has_logs: bool,
    has_partners: bool,
    states: Vec<String>,
    highest_term: Option<[String; 2]>,
    defaults: BTreeMap<String, u64>,
    without_groups: BTreeMap<String, u64>,
    ballots: Option<Ballots>,
    requests: BTreeMap<String, Request>,
    messages: BTreeMap<String, Vec<String>>,
    phrases: BTreeMap<String, String>,
    counts: BTreeMap<String, String>,
    shared_ballots: Option<String>,
    needs: BTreeMap<String, String>,
    conditions: Conditions,
    shown: Shown,
    phrasebook: Phrasebook,
}

/// See `faultline_script::Phrasebook`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Phrasebook {
    roles: Vec<Role>,
    actions: BTreeMap<String, String>,
    conditions: BTreeMap<Period, BTreeMap<String, String>>,
    request: Option<String>,
    states: BTreeMap<String, serde_json::Value>,
    messages: BTreeMap<String, Vec<String>>,
    message_includes: BTreeMap<String, Vec<String>>,
    settings: BTreeMap<String, String>,
    asked: BTreeMap<String, String>,
    fields: BTreeMap<String, String>,
    data: Option<String>,
    clock: Option<[String; 3]>,
    rank: Option<[String; 2]>,
    position: Option<[String; 2]>,
    notes: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Role {
    names: String,
    class: String,
    is_single: bool,
    defaults: BTreeMap<String, u64>,
}

/// See `faultline_script::Period`.
#[derive(PartialEq, Eq, PartialOrd, Ord, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Period {
    Now,
    SoFar,
    LatestRequest,
}

/// What conditions can ask about a protocol.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Conditions {
    fields: BTreeMap<String, String>,
    peer_fields: BTreeMap<String, String>,
    answers: BTreeMap<String, String>,
    lasting_roles: Vec<String>,
    role_includes: BTreeMap<String, Vec<String>>,
    class_roles: BTreeMap<String, Vec<String>>,
    role_field: Option<String>,
    slot_quorum: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Shown {
    roles: BTreeMap<String, String>,
    values: BTreeMap<String, String>,
    messages: BTreeMap<String, Vec<String>>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "the fields are written through `Debug`")]
struct Ballots {
    started: String,
    accepted_ballot: String,
    accepted_value: String,
    learned: String,
    quorum: String,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Request {
    Word(String),
    Fields(BTreeMap<String, String>),
}

pub(crate) fn write(ids: &[String], here: &Path, write: impl Fn(&str, String)) {
    let (mut vocabularies, mut examples) = (Vec::new(), examples(here));
    for id in ids {
        let file = here.join("../../protocols/src").join(id).join("script.toml");
        let vocabulary: Vocabulary =
            toml::from_str(&read(&file)).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        vocabularies.push(source(id, &vocabulary));
        examples.push((id.clone(), vocabulary.example));
    }
    write("vocabularies.rs", format!("&[{}]", vocabularies.join(",\n")));
    write("script_examples.rs", format!("&{examples:?}"));
}

fn read(file: &Path) -> String {
    rerun_if_changed(file);
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{file:?}: {error}"))
}

/// Each example after its name, such as `raft/split-vote`, in the order of the index.
fn examples(here: &Path) -> Vec<(String, String)> {
    let folder = here.join("../../../examples/scripts");
    let index = read(&folder.join("README.md"));
    let links = index.split("](").skip(1).filter_map(|rest| rest.split_once(".txt)"));
    let example = |name: &str| (name.to_owned(), read(&folder.join(format!("{name}.txt"))));
    links.map(|(name, _)| name).filter(|name| !name.contains(')')).map(example).collect()
}

fn source(id: &str, vocabulary: &Vocabulary) -> String {
    let Vocabulary { size, groups, timer, has_logs, has_partners, states, .. } = vocabulary;
    let Vocabulary { when_silent, highest_term, ballots, .. } = vocabulary;
    let request = |request: &Request| match request {
        Request::Word(word) => format!("faultline_script::Request::Word({word:?})"),
        Request::Fields(fields) => {
            format!("faultline_script::Request::Fields(&{:?})", Vec::from_iter(fields))
        }
    };
    let ballots = ballots.as_ref().map(|ballots| format!("Some(faultline_script::{ballots:?})"));
    let ballots = ballots.as_deref().unwrap_or("None");
    format!(
        "Vocabulary {{ protocol: {id:?}, size: {size:?}, groups: &{groups:?}, timer: {timer:?}, \
         when_silent: {when_silent:?}, has_logs: {has_logs}, \
         has_partners: {has_partners}, states: &{states:?}, \
         highest_term: {highest_term:?}, ballots: {ballots}, defaults: {}, without_groups: {}, \
         requests: {}, messages: {}, phrases: {}, counts: {}, {} }}",
        pairs(&vocabulary.defaults, u64::to_string),
        pairs(&vocabulary.without_groups, u64::to_string),
        pairs(&vocabulary.requests, request),
        pairs(&vocabulary.messages, |kinds| format!("&{kinds:?}")),
        pairs(&vocabulary.phrases, |meaning| format!("{meaning:?}")),
        pairs(&vocabulary.counts, |noun| format!("{noun:?}")),
        conditions_source(vocabulary),
    )
}

fn phrasebook_source(phrasebook: &Phrasebook) -> String {
    let Phrasebook { data, clock, rank, position, notes, request, .. } = phrasebook;
    let (mut conditions, mut periods) = (BTreeMap::new(), BTreeMap::new());
    for (period, forms) in &phrasebook.conditions {
        conditions.extend(forms.clone());
        periods.extend(forms.keys().map(|form| (form.clone(), period)));
    }
    let texts = |table| pairs(table, |text: &String| format!("{text:?}"));
    let lists = |table| pairs(table, |list: &Vec<String>| format!("&{list:?}"));
    let role = |Role { names, class, is_single, defaults }: &Role| {
        format!(
            "faultline_script::Role {{ names: {names:?}, class: {class:?}, \
             is_single: {is_single}, defaults: {} }}",
            pairs(defaults, u64::to_string)
        )
    };
    format!(
        "faultline_script::Phrasebook {{ data: {data:?}, clock: {clock:?}, notes: &{notes:?}, \
         rank: {rank:?}, position: {position:?}, \
         roles: &[{}], actions: {}, conditions: {}, periods: {}, states: {}, messages: {}, \
         message_includes: {}, settings: {}, asked: {}, fields: {}, request: {request:?} }}",
        Vec::from_iter(phrasebook.roles.iter().map(role)).join(", "),
        texts(&phrasebook.actions),
        texts(&conditions),
        pairs(&periods, |period| format!("faultline_script::Period::{period:?}")),
        pairs(&phrasebook.states, |disk| format!("{:?}", disk.to_string())),
        lists(&phrasebook.messages),
        lists(&phrasebook.message_includes),
        texts(&phrasebook.settings),
        texts(&phrasebook.asked),
        texts(&phrasebook.fields),
    )
}

/// The fields of a vocabulary that come from its conditions, shown names and phrasebook.
fn conditions_source(vocabulary: &Vocabulary) -> String {
    let Vocabulary { conditions, shown, shared_ballots, phrasebook, when_not_picked, .. } =
        vocabulary;
    let phrases = phrasebook_source(phrasebook);
    // The names of the phrasebook are read where those of the pictures are.
    let mut messages = shown.messages.clone();
    for (names, ids) in &phrasebook.messages {
        messages.extend(names.split('|').map(|name| (name.to_owned(), ids.clone())));
    }
    let Conditions { lasting_roles, role_field, slot_quorum, .. } = conditions;
    let texts = |table| pairs(table, |text: &String| format!("{text:?}"));
    let lists = |table| pairs(table, |list: &Vec<String>| format!("&{list:?}"));
    format!(
        "phrasebook: {phrases}, when_not_picked: {when_not_picked:?}, \
         lasting_roles: &{lasting_roles:?}, role_field: {role_field:?}, \
         slot_quorum: {slot_quorum:?}, fields: {}, peer_fields: {}, answers: {}, \
         role_includes: {}, class_roles: {}, shown_roles: {}, shown_values: {}, \
         shown_messages: {}, needs: {}, shared_ballots: {shared_ballots:?}",
        texts(&conditions.fields),
        texts(&conditions.peer_fields),
        texts(&conditions.answers),
        lists(&conditions.role_includes),
        lists(&conditions.class_roles),
        texts(&shown.roles),
        texts(&shown.values),
        lists(&messages),
        texts(&vocabulary.needs),
    )
}

fn pairs<T>(table: &BTreeMap<String, T>, value: impl Fn(&T) -> String) -> String {
    let pairs = table.iter().map(|(key, item)| format!("({key:?}, {})", value(item)));
    format!("&[{}]", pairs.collect::<Vec<_>>().join(", "))
}
