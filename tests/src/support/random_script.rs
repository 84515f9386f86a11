//! Random scripts. The comparison of WebAssembly with native code and the corpus of the fuzzer have
//! this file too.

use faultline_kernel::{KeyedRng, RngPurpose};
use faultline_scenario::script;

/// How many starting states are tried, and how many other lines.
const STATES: usize = 2;
const ATTEMPTS: usize = 24;

/// `ACTION` and `CHECK` stand for any such line of the protocol, and `OWN` for one of its verbs.
const FORMS: [&str; 25] = [
    "REQUEST at NODE",
    "REQUEST at NODE\n  KIND is late",
    "REQUEST at NODE\n  everything is duplicated",
    "NODE times out",
    "NODE times out\n  KIND to NODE is lost",
    "NODE times out\n  everything to NODE takes TIME",
    "NODE picks NODE",
    "crash NODE",
    "restart NODE",
    "partition NODE | NODE",
    "cut NODE to NODE",
    "heal",
    "deliver",
    "deliver the last message",
    "wait 120ms",
    "wait 60ms\n  everything from NODE is late",
    "> NODE is named here.",
    "> Look here.\n  point at NODE: TEXT",
    "begin",
    "OWN",
    "OWN\n  everything takes TIME",
    "OWN\n  the first message is duplicated\n  the duplicate is late",
    "OWN\n  everything is late\ndeliver the first message",
    "ACTION",
    "CHECK",
];

/// A script that begins with the first line of an example, and has only lines that can happen.
pub(crate) fn random_script(number: u64) -> String {
    let examples = script::examples();
    let (_, example) = examples[usize::try_from(number).unwrap_or_default() % examples.len()];
    let mut text = format!("{}\nseed {number}\n", example.lines().next().unwrap_or_default());
    let mut writer = Writer::new(&text, number);
    for attempt in 0..STATES + ATTEMPTS {
        let form = if attempt < STATES { "STATE" } else { FORMS[writer.below(FORMS.len())] };
        let longer = format!("{text}{}\n", writer.fill(form));
        if script::play(&longer).error().is_none() {
            text = longer;
        }
    }
    text
}

/// Fills forms with the words of one protocol.
pub(crate) struct Writer {
    rng: KeyedRng,
    /// Each placeholder with what it stands for, which may have placeholders again.
    choices: Vec<(&'static str, Vec<String>)>,
}

impl Writer {
    /// For a script that begins like this.
    pub(crate) fn new(start: &str, seed: u64) -> Self {
        let glossary = script::glossary(start).expect("an example begins well");
        let scenario = script::play(start).into_scenario().expect("an example begins well");
        let run = faultline_session::HeadlessRun::begin(&scenario, false).expect("it was accepted");
        let name = |node| scenario.staging.name(node).map_or(node.to_string(), str::to_owned);
        let names: Vec<String> = run.members().iter().map(|member| name(member.id)).collect();
        let forms = script::line_forms(start);
        let those = |is_wanted: &dyn Fn(&str) -> bool| {
            Vec::from_iter(forms.iter().filter(|form| is_wanted(form)).cloned())
        };
        let is_action = |form: &str| {
            let starts =
                ["NODE: ", "expect ", "wait until ", "KIND", "everything", "the ", "point", "at "];
            !starts.iter().any(|start| form.starts_with(start))
        };
        let is_own = |form: &str| form.starts_with("NODE ") && !form.contains(" times out");
        let words = |all: &str| all.split(' ').map(str::to_owned).collect();
        let choices = vec![
            ("STATE", those(&|form| form.starts_with("NODE: "))),
            ("CHECK", those(&|form| form.starts_with("expect "))),
            ("ACTION", those(&is_action)),
            ("OWN", those(&is_own)),
            ("REQUEST", glossary.requests),
            ("KIND", glossary.messages.iter().map(|(name, _)| (*name).to_owned()).collect()),
            ("NODE", names.clone()),
            ("NODES", names),
            ("TEXT", words("x y a")),
            ("N", words("1 2 3")),
            ("TIME", words("4ms 30ms 250ms")),
        ];
        Self { rng: KeyedRng::new(seed, RngPurpose::Chaos, &[]), choices }
    }

    pub(crate) fn below(&mut self, count: usize) -> usize {
        usize::try_from(self.rng.below(count as u64)).unwrap_or_default()
    }

    pub(crate) fn fill(&mut self, form: &str) -> String {
        let mut line = String::new();
        for part in form.split_inclusive(|letter: char| !letter.is_alphanumeric()) {
            let word = part.trim_end_matches(|letter: char| !letter.is_alphanumeric());
            let slot = self.choices.iter().position(|(placeholder, _)| *placeholder == word);
            match slot {
                Some(slot) => {
                    let index = self.below(self.choices[slot].1.len());
                    let chosen = self.choices[slot].1[index].clone();
                    // A node may be called `N`.
                    let is_word = matches!(word, "NODE" | "NODES" | "KIND");
                    line += &if is_word { chosen } else { self.fill(&chosen) };
                }
                None => line += word,
            }
            line += &part[word.len()..];
        }
        line
    }
}
