//! Random scripts with `from` and `at`. The corpus of the fuzzer has this file too.

use super::random_script::Writer;
use faultline_scenario::{link, protocols, script};

const ATTEMPTS: usize = 20;

/// `@` stands for a time at or shortly after that of the last line.
const FORMS: [&str; 14] = [
    "at @",
    "at @\n> NODE is named here.",
    "at @ ACTION",
    "at @ OWN",
    "at @ step N ACTION",
    "at @ step N REQUEST at NODE",
    "at @ NODE times out",
    "at @ REQUEST at NODE\n  everything to NODE is lost",
    "at @ REQUEST at NODE\n  everything is late",
    "at @ deliver",
    "REQUEST at NODE\n  everything takes TIME",
    "wait 30ms",
    "ACTION",
    "CHECK",
];

/// A script that begins with a playground's name, a link or a protocol, and has only lines that
/// can happen.
pub(crate) fn random_timed_script(number: usize) -> String {
    let ids = Vec::from_iter(protocols().map(|(about, _)| about.id));
    let named = format!("from {}/sandbox\n", ids[number % ids.len()]);
    let mut text = match number % 3 {
        0 => named,
        1 => {
            let start = script::play(&named).into_scenario().expect("it is a playground");
            format!("from {}\n", link::encode_json(&start.to_json()))
        }
        _ => format!("{}\n", ids[number % ids.len()]),
    };
    let (mut writer, mut now) = (Writer::new(&text, number as u64), 0);
    for _ in 0..ATTEMPTS {
        let time = now + [0, 0, 1, 10_000, 37_500][writer.below(5)];
        let form = FORMS[writer.below(FORMS.len())].replace('@', &format!("{time}us"));
        let longer = format!("{text}{}\n", writer.fill(&form));
        let played = script::play(&longer);
        if played.error().is_none() {
            (text, now) = (longer, played.lines.last().map_or(0, |line| line.at.0));
        }
    }
    text
}
