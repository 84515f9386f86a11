//! The results of a test, for people and for programs.

use crate::clock::seconds;
use crate::edn::{in_order, to_edn};
use faultline_foreign::{TimeScale, Validity, Verdict};
use serde_json::{Value, json};
use std::path::PathBuf;

/// How many findings the text has; the files have all that a verdict keeps.
const FINDINGS_PRINTED: usize = 5;

/// The results of a test.
#[derive(Clone, Debug)]
pub struct Report {
    /// Whether the nodes did what is demanded, what went wrong, and Maelstrom's figures.
    pub verdict: Verdict,
    /// What does not decide the verdict, and what the files lack.
    pub remarks: Vec<String>,
    /// What has chosen the requests and the faults.
    pub seed: u64,
    /// Where its files are.
    pub folder: PathBuf,
}

impl Report {
    /// Whether the test has passed. One whose result is unknown has not.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        self.verdict.validity == Validity::Valid
    }

    /// All of it, with the figures under Maelstrom's names.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let mut all = Value::Object(self.verdict.figures.clone());
        all["valid?"] = self.verdict.validity.to_json();
        (all["findings"], all["remarks"]) = (json!(self.verdict.findings), json!(self.remarks));
        (all["seed"], all["folder"]) = (self.seed.into(), self.folder.to_string_lossy().into());
        all
    }

    /// For a terminal. It may contain whatever characters the nodes have written.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut lines = Vec::new();
        for (name, figures) in in_order(&self.verdict.figures) {
            describe(name, figures, &mut lines);
        }
        lines.push(String::new());
        let indented = |text: &str| text.replace('\n', "\n  ");
        let findings = &self.verdict.findings;
        for finding in findings.iter().take(FINDINGS_PRINTED) {
            lines.push(format!("At {}: {}", seconds(finding.at_us), indented(&finding.text)));
            if let Some(evidence) = self.verdict.evidence_of(finding) {
                lines.push(format!("  {}\n", indented(&evidence.to_text(TimeScale::Seconds))));
            }
        }
        if findings.len() > FINDINGS_PRINTED {
            lines.push("More findings are in results.edn.".to_owned());
        }
        lines.extend(self.remarks.iter().map(|remark| format!("Note: {}", indented(remark))));
        let (seed, folder) = (self.seed, self.folder.display());
        lines.push(format!("The seed was {seed}. To see the run: faultline open {folder}"));
        lines.push(format!("valid? {}\n", plain(&self.verdict.validity.to_json())));
        lines.join("\n")
    }
}

/// A line for the plain figures of a map, and then the same for the maps in it.
fn describe(name: &str, figures: &Value, lines: &mut Vec<String>) {
    let fields = figures.as_object().map(in_order).unwrap_or_default();
    let (maps, others): (Vec<_>, Vec<_>) = fields.into_iter().partition(|it| it.1.is_object());
    let mut line = format!("{name:<19}");
    let mut is_empty = true;
    for (key, value) in others {
        let figure = format!(" {key} {}", plain(value));
        if !is_empty {
            line.push(',');
            if line.len() + figure.len() >= 100 {
                lines.push(std::mem::replace(&mut line, " ".repeat(19)));
            }
        }
        line.push_str(&figure);
        is_empty = false;
    }
    lines.extend((!is_empty).then_some(line));
    for (key, map) in maps {
        match to_edn(map, 0) {
            quantiles if key == "stable-latencies" => {
                lines.push(format!("  {key:<17} {quantiles}"))
            }
            _ => describe(&format!("  {key}"), map, lines),
        }
    }
}

fn plain(value: &Value) -> String {
    match (value, value.as_f64()) {
        (Value::String(text), _) => text.clone(),
        (_, Some(number)) if value.is_f64() => format!("{}", (number * 1e4).round() / 1e4),
        _ => faultline_foreign::excerpt(&to_edn(value, 0)),
    }
}
