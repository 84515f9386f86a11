//! What a protocol says on the card of a message agrees with its handlers.

use super::pseudocode::{at, ids, read};
use super::{END, Played, start, with_pseudocode};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::iterations;
use faultline_analysis::chaos::random_scenario;
use faultline_explain::cards::{self, Foresight};
use faultline_explain::why::algorithm_lines;
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_kernel::reasons::Reasons;
use faultline_kernel::{ExchangeRole, Value};
use faultline_protocols::{paxos::Paxos, raft::Raft, rumour::Rumour};
use faultline_scenario::{Scenario, library, library_scenario, protocols, words};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Narrator};
use std::collections::{BTreeMap, BTreeSet};

const WITH_REASONS: [(&str, Narrator); 3] = [
    ("raft", Narrator::of::<Raft>()),
    ("paxos", Narrator::of::<Paxos>()),
    ("rumour", Narrator::of::<Rumour>()),
];

/// How many deliveries of a run are checked among those with the same kinds of effects.
const ALIKE_MAX: usize = 3;

/// The arguments of each message in a protocol's `reasons.ftl`.
fn texts(protocol: &str) -> BTreeMap<String, Vec<String>> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/protocols/src");
    let file = std::fs::read_to_string(format!("{folder}/{protocol}/presentation/reasons.ftl"));
    let first_word = |text: &str| text.split(' ').next().unwrap_or_default().to_owned();
    let message =
        |text: &str| (first_word(text), text.split('$').skip(1).map(first_word).collect());
    file.expect("it has the file").split(&format!("\n{protocol}-")).skip(1).map(message).collect()
}

/// The stories, some random runs, and a random run with each other wording of a rule.
fn scenarios(protocol: &str) -> Vec<Scenario> {
    let random = |seed| random_scenario(&start(protocol), seed, END).expect("it has random runs");
    let rows = library().into_iter().filter(|row| row.protocol == protocol);
    let mut all: Vec<_> = rows.filter_map(|row| library_scenario(protocol, row.id).ok()).collect();
    all.extend((0..=iterations("FAULTLINE_REASON_RUNS", 30)).map(random));
    let wordings = algorithm_lines(&start(protocol)).into_iter().flat_map(|line| line.wordings);
    for (seed, wording) in (1..).zip(wordings) {
        let mut scenario = random(seed);
        scenario.config.extend(wording.knobs.iter().map(|(id, value)| ((*id).to_owned(), *value)));
        all.push(scenario);
    }
    all.retain(|scenario| !scenario.is_swarm() && scenario.check().is_ok());
    all
}

fn number(sentence: &Phrase, name: &str) -> Option<u64> {
    match sentence.args.iter().find(|(known, _)| *known == name)? {
        (_, Argument::Value(Value::Number(number))) => Some(*number),
        _ => None,
    }
}

/// The headline fits what the node sent, and the numbers fit the headline.
fn is_true(reasons: &Reasons, sent: &[ExchangeRole]) -> bool {
    let tallies =
        reasons.sentences.iter().filter_map(|it| number(it, "count").zip(number(it, "needed")));
    let has_enough =
        tallies.map(|(count, needed)| count >= needed).reduce(|one, other| one && other);
    let is_held_back = reasons.lines.contains(&"own-term");
    let fits_tally = has_enough.is_none_or(|has_enough| match reasons.act {
        "lead" | "stand" | "commit" | "propose" | "abandon" | "learn" => has_enough,
        _ => has_enough == is_held_back,
    });
    let fits_messages = match reasons.act {
        "refuse" | "reply-known" => sent.iter().all(|role| *role == ExchangeRole::Refusal),
        "ignore" | "note" | "count" | "count-vote" | "note-refusal" | "stay" | "drop-chunk" => {
            sent.is_empty()
        }
        _ => !sent.contains(&ExchangeRole::Refusal),
    };
    let is_ordered = |sentence: &Phrase| {
        let [low, high] = match sentence.id.unwrap_or_default() {
            "older-term" => ["term", "own"],
            "newer-term" | "deposed" | "outrun" | "protects-leader" => ["own", "term"],
            "learns-commit" | "matches-further" => ["own", "index"],
            "previous-missing" => ["last", "index"],
            "below-limit" => ["count", "k"],
            _ => return true,
        };
        number(sentence, low) < number(sentence, high)
    };
    fits_tally && fits_messages && reasons.sentences.iter().all(is_ordered)
}

/// Some deliveries of each sort, with the roles of the messages to other nodes that they caused.
fn deliveries(run: &HeadlessRun) -> Vec<(u32, Vec<ExchangeRole>)> {
    let mut effects = BTreeMap::new();
    for (event, record) in (0..).zip(run.log().iter_from(0)) {
        let sort = (record.kind(), record.subkind());
        if record.kind() == EventKind::Deliver {
            effects.insert(event, (BTreeSet::from([sort]), Vec::new()));
        } else if let Some((sorts, sent)) = effects.get_mut(&record.cause) {
            sorts.insert(sort);
            if record.kind() == EventKind::Send && record.other != record.node {
                sent.push(run.about().messages[usize::from(record.subkind())].exchange_role);
            }
        }
    }
    let mut seen = BTreeMap::new();
    effects.retain(|_, (sorts, _)| {
        *seen.entry(sorts.clone()).and_modify(|it| *it += 1).or_insert(1) <= ALIKE_MAX
    });
    effects.into_iter().map(|(event, (_, sent))| (event, sent)).collect()
}

#[test]
fn every_delivery_has_reasons_that_fit_what_its_handler_did() {
    for (protocol, narrator) in WITH_REASONS {
        let (texts, lines) = (texts(protocol), algorithm_lines(&start(protocol)));
        let acts = for_each_on_all_cores(&scenarios(protocol), |scenario| {
            let run = HeadlessRun::of(scenario, END).expect("it can be played");
            let check = |(event, sent): (u32, Vec<ExchangeRole>)| {
                let delivery = run.watched_delivery(event).expect("it is a delivery");
                let reasons = narrator.reasons(&delivery).expect("every delivery has reasons");
                let context = format!("event {event}, {:?}: {reasons:?}", scenario.config);
                assert!(!reasons.sentences.is_empty() && is_true(&reasons, &sent), "{context}");
                let [before, after] = delivery.receiver();
                assert!(reasons.act != "ignore" || before == after, "{context}");
                assert!(
                    reasons.lines.iter().all(|id| lines.iter().any(|it| it.id == *id)),
                    "{context}"
                );
                for sentence in &reasons.sentences {
                    let given = sentence.args.iter().map(|it| it.0).chain(["node", "from"]);
                    let used = texts.get(&format!("because-{}", sentence.id.unwrap_or_default()));
                    let is_given = |name: &String| given.clone().any(|it| it == name);
                    assert!(used.is_some_and(|used| used.iter().all(is_given)), "{context}");
                }
                format!("will-{}", reasons.act)
            };
            deliveries(&run).into_iter().map(check).collect::<Vec<_>>()
        });
        let acts = BTreeSet::from_iter(acts.concat());
        assert!(acts.len() > 5 && acts.iter().all(|act| texts.contains_key(act)), "{acts:?}");
    }
}

#[test]
fn every_other_kind_of_message_has_the_rule_of_its_receiver() {
    let mut wanted = with_pseudocode();
    wanted.retain(|id| WITH_REASONS.iter().all(|(other, _)| other != id));
    for (about, knobs) in protocols().filter(|(about, _)| wanted.contains(&about.id)) {
        let (code, mut texts) = (read(about.id), texts(about.id));
        texts.retain(|id, _| !id.starts_with("carries-"));
        let mut listed = ids(&code, &["receivers", "of"]);
        let mut kinds: Vec<&str> = about.messages.iter().map(|kind| kind.id).collect();
        listed.sort_unstable();
        kinds.sort_unstable();
        kinds.dedup();
        assert_eq!(listed, kinds, "{}", about.id);
        let text_id = |receiver| format!("on-{}", ids(receiver, &["of"])[0]);
        let named: BTreeSet<_> = at(&code, &["receivers"]).into_iter().map(text_id).collect();
        assert!(named.iter().eq(texts.keys()), "{} needs the texts {named:?}", about.id);
        for name in texts.values().flatten().filter(|it| !["node", "from"].contains(&it.as_str())) {
            assert!(knobs.iter().any(|knob| knob.id == name), "{}: {name}", about.id);
        }
        for id in ids(&code, &["receivers", "reads"]) {
            let label = words::id(&[about.id, "field", id.trim_end_matches("[from]")]);
            assert!(id == "role" || label.is_some(), "{}: {id}", about.id);
        }
        for id in ids(&code, &["receivers", "rule"]) {
            assert!(ids(&code, &["lines", "id"]).contains(&id), "{}: {id}", about.id);
        }
    }
}

#[test]
fn a_card_names_the_values_that_were_compared_and_a_changed_rule() {
    let examples = [
        (
            "raft",
            "figure-7",
            "refuses-conflict",
            "n6 refused. Its entry 7 is from term 4, but n1’s is from term 5.",
        ),
        (
            "raft",
            "unchecked-candidate",
            "votes",
            "A rule is changed in this run: “do not compare our logs”.",
        ),
        (
            "paxos",
            "stale-accept",
            "refuses-accept",
            "Acceptor 2 refused. It has promised ballot 2, and this is only ballot 1.",
        ),
    ];
    for (protocol, story, note, expected) in examples {
        let played = Played::story(protocol, story);
        let event = *played.notes(note).last().expect("the story has this note");
        let delivery = played.run.log().get(event).expect("it is in the log").cause;
        let card = cards::of_sending(&played.session, delivery, Foresight::Allowed);
        let verdict = card.and_then(|card| card.verdict).expect("the message has arrived");
        let text = [verdict.headline, verdict.reason].join(" ");
        assert!(text.contains(expected), "{text}");
    }
}
