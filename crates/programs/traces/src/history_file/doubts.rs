//! Says where a verdict rests on how a history is read, and where Jepsen would give another one.
//! Every command and the page give these same explanations.

use super::{FailedCas, HistoryFile, Interpretation, PairEvidence};
use faultline_check::{LineKind, Model, OpFunction, Verdict, check};
use serde_json::{Value, json};
use std::mem::discriminant;

/// A reason why another reader of a history may come to another verdict.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Doubt {
    /// The option of `faultline linearize` that chooses the other reading, if there is one.
    pub option: Option<&'static str>,
    /// The reason, as a sentence without its capital and its full stop.
    pub text: String,
}

/// A verdict that is being questioned.
struct Questioned<'a> {
    file: &'a HistoryFile,
    meaning: &'a Interpretation,
    verdict: &'a Verdict,
    steps_max: u64,
}

impl HistoryFile {
    /// The doubts about the verdict that the file has under an interpretation. The check of each
    /// other interpretation may take so many steps. `chosen` names the options that the user has
    /// given, of which `--pairs` and `--initial` are then not questioned.
    #[must_use]
    pub fn doubts(
        &self,
        meaning: &Interpretation,
        verdict: &Verdict,
        steps_max: u64,
        chosen: &[&str],
    ) -> Vec<Doubt> {
        let questioned = Questioned { file: self, meaning, verdict, steps_max };
        let mut doubts = Vec::new();
        let mut add = |option: Option<&'static str>, text: Option<String>| {
            doubts.extend(text.map(|text| Doubt { option, text }));
        };
        add(Some("--failed-cas"), questioned.failed_cas());
        match verdict {
            Verdict::NotLinearizable { lines, .. } => {
                if !chosen.contains(&"--pairs") {
                    add(Some("--pairs"), questioned.pairs());
                }
                if !chosen.contains(&"--initial") {
                    add(Some("--initial"), questioned.initial());
                }
                add(None, questioned.read_of_nil(*lines));
            }
            Verdict::Linearizable => add(None, questioned.errors_of_maelstrom()),
            Verdict::Unknown => {}
        }
        doubts
    }

    /// The doubt that rules out any verdict, because the file supports both readings equally.
    #[must_use]
    pub fn ambiguity<'d>(&self, doubts: &'d [Doubt]) -> Option<&'d Doubt> {
        let about_pairs = doubts.iter().find(|doubt| doubt.option == Some("--pairs"));
        about_pairs.filter(|_| self.pair_evidence() == PairEvidence::Ambiguous)
    }
}

impl Questioned<'_> {
    fn failed_cas(&self) -> Option<String> {
        // A mismatch only adds conditions, so no other verdict can change.
        let (failed_cas, rule, option, opposite) = match (self.meaning.failed_cas, self.verdict) {
            (FailedCas::Mismatch, Verdict::NotLinearizable { .. }) => {
                (FailedCas::Nothing, "to have found another value", "nothing", "")
            }
            (FailedCas::Nothing, Verdict::Linearizable) => {
                (FailedCas::Mismatch, "to say nothing about the value", "mismatch", "not ")
            }
            _ => return None,
        };
        if !self.file.has_failed_cas() {
            return None;
        }
        let is = match self.verdict_under(&Interpretation { failed_cas, ..self.meaning.clone() })? {
            Verdict::Unknown => format!("may {opposite}be"),
            other if discriminant(&other) == discriminant(self.verdict) => return None,
            _ => format!("is {opposite}").trim_end().to_owned(),
        };
        Some(format!(
            "this verdict takes a failed cas {rule}; with --failed-cas {option} the history {is} \
             linearizable"
        ))
    }

    fn pairs(&self) -> Option<String> {
        if self.meaning.pairs_have_keys || self.file.pair_evidence() == PairEvidence::None {
            return None;
        }
        let other = Interpretation { pairs_have_keys: true, ..self.meaning.clone() };
        let is = match self.verdict_under(&other)? {
            Verdict::Linearizable => "is",
            Verdict::Unknown => "may be",
            Verdict::NotLinearizable { .. } => return None,
        };
        Some(format!(
            "every value is a list of two: as one value each (--pairs values) the history is not \
             linearizable, as pairs [key value] (--pairs keys) it {is}"
        ))
    }

    /// Many tests of Jepsen set their register to 0 before the history begins.
    fn initial(&self) -> Option<String> {
        let other = Interpretation { initial: Some(json!(0)), ..self.meaning.clone() };
        let is_right = self.meaning.model == Model::Register
            && self.verdict_under(&other) == Some(Verdict::Linearizable);
        let text = "this verdict takes a register to hold nil at first; with --initial 0 the \
                    history is linearizable";
        is_right.then(|| text.to_owned())
    }

    fn read_of_nil(&self, last_entry: u32) -> Option<String> {
        self.file.reads_null_at(last_entry, self.meaning).then(|| {
            format!(
                "line {} reads nil, which Knossos would accept at any time, so Jepsen may call \
                 this history valid; here such a read means that the register had no value",
                self.file.lines_of(last_entry).0
            )
        })
    }

    /// Maelstrom writes these two replies as failures, and its checker then ignores them.
    fn errors_of_maelstrom(&self) -> Option<String> {
        let (mut other, mut has_changed) = (self.file.clone(), false);
        for (call, end) in super::completions(&other.entries) {
            let call = other.entries[call].content.clone();
            let end = &mut other.entries[end];
            let says = |name: &str| end.details.error.as_ref().is_some_and(|it| it.contains(name));
            let (is_missing, is_other) = (says("key-does-not-exist"), says("precondition-failed"));
            match (call.function, end.content.kind) {
                (Some(OpFunction::Read), LineKind::Fail) if is_missing => {
                    end.content.kind = LineKind::Ok;
                    end.content.value = call.value.or(Some(Value::Null));
                }
                (Some(OpFunction::Cas), LineKind::Fail) if is_missing || is_other => {
                    (end.content.error, end.details.is_mismatch) = (None, true);
                }
                _ => continue,
            }
            has_changed = true;
        }
        let history = has_changed.then(|| other.history(self.meaning).ok())??;
        let Verdict::NotLinearizable { lines, .. } = check(&history, self.steps_max).verdict else {
            return None;
        };
        Some(format!(
            "like Maelstrom, this verdict ignores the errors key-does-not-exist and \
             precondition-failed; faultline test takes them as replies, and then the history is \
             not linearizable from line {} on",
            self.file.lines_of(lines).0
        ))
    }

    /// The verdict under another interpretation; `None` if the file does not allow that one.
    fn verdict_under(&self, meaning: &Interpretation) -> Option<Verdict> {
        Some(check(&self.file.history(meaning).ok()?, self.steps_max).verdict)
    }
}
