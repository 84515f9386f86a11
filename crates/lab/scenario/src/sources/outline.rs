//! The digests under which answers and solutions are stored. Nothing here may ever change.
//!
//! It reads the JSON of a scenario and knows nothing else of the crate, because the build script
//! compiles it too: a course shows how it stands without the protocols of the library's stories.
//!
//! A question or an answer that has the key `known_as` is hashed with that in place of its text,
//! so it can be reworded or translated and keeps its digest.

use serde_json::Value;

/// The keys of a scenario that decide its run, beside its inputs. Its end is not among them.
const RUN_KEYS: [&str; 10] = [
    "protocol", "seed", "rng", "time", "slice_us", "config", "network", "load", "disks", "program",
];
/// The keys of a task that decide what solves it, beside its time.
const TASK_KEYS: [&str; 3] = ["goal", "using", "interventions_max"];

/// The questions and tasks of a story, in their order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Outline {
    /// A digest of the words, of the answers in any order, and of the run until it decides.
    pub questions: Vec<String>,
    /// A digest of the goal, the rules and the run; and from when on a reader may intervene.
    pub tasks: Vec<(String, u64)>,
}

impl Outline {
    /// The outline of a scenario that is given as JSON.
    pub fn of(scenario: &Value) -> Self {
        let mut outline = Self::default();
        for step in list(scenario, "steps") {
            if let Some(question) = step.get("question") {
                let conditions = list(question, "answers").iter().map(|it| time(&it["if"]));
                let run = of_run(scenario, conditions.max().unwrap_or(0));
                let answers = of_answers(question).into_iter().fold(0, u64::wrapping_add);
                outline.questions.push(short(&[run, of_words(question), answers]));
            }
            if let Some(task) = step.get("exercise") {
                let mut id = short(&[of_run(scenario, u64::MAX), of_keys(task, &TASK_KEYS)]);
                // A story may set the same task again.
                while outline.tasks.iter().any(|(known, _)| *known == id) {
                    id = short(&[of_text(&id)]);
                }
                outline.tasks.push((id, task["start_us"].as_u64().unwrap_or(time(step))));
            }
        }
        outline
    }
}

/// A digest of each answer to a question: of its words and its condition.
pub fn of_answers(question: &Value) -> Vec<u64> {
    let digest = |answer: &Value| of_all(&[of_words(answer), of_value(&answer["if"])]);
    list(question, "answers").iter().map(digest).collect()
}

/// A digest of what decides a run up to a time.
pub fn of_run(scenario: &Value, until_us: u64) -> u64 {
    let inputs = list(scenario, "inputs").iter().filter(|input| time(input) <= until_us);
    let inputs: Vec<u64> = inputs.map(of_value).collect();
    of_all(&[of_keys(scenario, &RUN_KEYS), of_all(&inputs)])
}

/// The elements of the array under a key, if there is one.
pub fn list<'a>(value: &'a Value, key: &str) -> &'a [Value] {
    value[key].as_array().map_or(&[], Vec::as_slice)
}

fn time(value: &Value) -> u64 {
    value["at_us"].as_u64().unwrap_or(0)
}

/// A digest of the words by which a question or an answer is known. Where their lines break makes
/// no difference.
pub fn of_words(value: &Value) -> u64 {
    let known_as = value["known_as"].as_str().filter(|words| !words.trim().is_empty());
    if let Some(digest) = known_as.and_then(written_digest) {
        return digest;
    }
    let text = known_as.or(value["text"].as_str()).unwrap_or("");
    let words: Vec<&str> = text.split_ascii_whitespace().collect();
    of_text(&words.join(" "))
}

/// `#` and sixteen hexadecimal digits stand for the words that have this digest.
fn written_digest(text: &str) -> Option<u64> {
    let digits = text.trim().strip_prefix('#').filter(|digits| digits.len() == 16)?;
    u64::from_str_radix(digits, 16).ok()
}

/// A digest of some entries of an object. A key can be added to the list: as long as a scenario
/// does not have it, its digests stay.
pub fn of_keys(object: &Value, keys: &[&str]) -> u64 {
    keys.iter().map(|key| of_entry(key, &object[key])).fold(0, u64::wrapping_add)
}

/// The order of keys makes no difference.
pub fn of_value(value: &Value) -> u64 {
    match value {
        Value::Array(items) => of_all(&items.iter().map(of_value).collect::<Vec<_>>()),
        Value::Object(entries) => {
            entries.iter().map(|(key, value)| of_entry(key, value)).fold(0, u64::wrapping_add)
        }
        _ => of_text(&value.to_string()),
    }
}

fn of_entry(key: &str, value: &Value) -> u64 {
    if value.is_null() { 0 } else { of_all(&[of_text(key), of_value(value)]) }
}

/// Eight hexadecimal digits. They need to differ only within a story.
pub fn short(digests: &[u64]) -> String {
    format!("{:08x}", of_all(digests) >> 32)
}

/// One digest of several, which depends on their order.
pub fn of_all(digests: &[u64]) -> u64 {
    digests.iter().fold(1, |state, digest| mixed(state, *digest))
}

/// The digest of a text.
pub fn of_text(text: &str) -> u64 {
    text.bytes().fold(2, |state, byte| mixed(state, byte.into()))
}

fn mixed(state: u64, word: u64) -> u64 {
    let round = |value: u64| {
        let product = value.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        product ^ (product >> 32)
    };
    round(round(state).wrapping_add(word))
}
