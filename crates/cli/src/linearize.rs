//! `faultline linearize`.

use crate::file_kind::{self, Kind};
use crate::history_file::{Doubt, FailedCas, HistoryFile, HistoryFormat, Interpretation};
use crate::option_values::{number, text};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, progress, unexpected};
use faultline_check::{CheckResult, History, Model, Verdict, check_with_progress};
use faultline_scenario::decode_text;
use lexopt::{Arg, Parser, ValueExt};
use serde_json::{Value, json};

const HELP: &str = "\
faultline linearize --model register|kv FILE

Checks whether a history is linearizable: whether each operation can have taken effect at one
instant between its call and its response, as if there were a single copy of the data. If not, it
prints how many lines of the history are enough to show that. FILE may be -, the standard input,
or the folder of a test. faultline import checks the histories of other workloads.

The file has a JSON object in each line, or all of them in one list:
  {\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"x\",\"value\":1}
  {\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"key\":\"x\",\"value\":1}
  process    a number; each process has one operation open at a time
  type       invoke, then ok, fail or info
  f          register: read, write, cas; kv: get, put, append, cas
  key        each key has its own value; a register needs no key
  value      the value written or, with ok, the value read; [expected, new] for cas
  error      with fail: why it failed
Other fields are ignored, and so are the lines of Jepsen's process \"nemesis\".

Jepsen's files are read as they are: history.edn, with maps one after the other or in a list or a
vector, and history.txt or a log, whose other lines are skipped:
  {:process 0, :type :invoke, :f :cas, :value [1 2]}
  INFO  jepsen.util - 0  :invoke  :cas  [1 2]

A register starts as null. A key of kv starts as the text \"\", which may also be written as null.
A read of null or nil means that it found this initial value; Knossos would accept it at any time.
An operation that ends with fail did not take effect. After info, or without a response, an
operation may take effect at any time after its call, or never.
A file without operations is bad input, except for EDN in which only the nemesis acts.

  --model register|kv
  --failed-cas mismatch|nothing
                      what it means when a cas fails without an error: that the value was not the
                      expected one (the default for JSON), or nothing (the default for Jepsen's
                      files). A cas that fails with an error never tells anything about the value
  --pairs keys|values whether a list of two is [key value], as in jepsen.independent, or one value;
                      if not given, keys where a read is called with [key null] or a cas with
                      [key [expected new]] or [key expected new]
  --initial VALUE     what each key holds at first, in JSON
  --steps N           give up after N steps; 500000000 if not given
  --json              print the verdict as one JSON object

If the verdict depends on --failed-cas, --pairs or --initial, a note goes to the standard error.

Exit code: 0 linearizable, 1 not linearizable, 2 bad input, 3 undecided.
";

/// How many bytes a history may have.
const HISTORY_BYTES_MAX: usize = 256 << 20;
/// How many steps are taken unless `--steps` says otherwise: some ten seconds.
const DEFAULT_STEPS: u64 = 500_000_000;
/// Into how many parts the steps are divided, each of at least so many steps. The command reports
/// its progress after each.
const PROGRESS_REPORTS: u64 = 10;
const PROGRESS_STEPS_MIN: u64 = 2 << 20;
/// The check of another interpretation may take so many times the steps of the first, and at least
/// so many steps.
const SECOND_CHECK_FACTOR: u64 = 4;
const SECOND_CHECK_STEPS_MIN: u64 = 4 << 20;

/// What the user chose about the meaning of the file.
#[derive(Default)]
struct Choices {
    failed_cas: Option<FailedCas>,
    pairs_have_keys: Option<bool>,
    initial: Option<Value>,
}

/// A file, and the verdict on it.
struct CheckedFile<'a> {
    file: &'a HistoryFile,
    meaning: Interpretation,
    operations: usize,
    result: CheckResult,
    steps_max: u64,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut model, mut steps, mut json) = (None, None, DEFAULT_STEPS, false);
    let mut choices = Choices::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("model") => model = Some(read_model(&text(parser)?)?),
            Arg::Long("failed-cas") => choices.failed_cas = Some(read_failed_cas(&text(parser)?)?),
            Arg::Long("pairs") => choices.pairs_have_keys = Some(read_pairs(&text(parser)?)?),
            Arg::Long("initial") => choices.initial = Some(read_initial(&text(parser)?)?),
            Arg::Long("steps") => steps = number(parser, "--steps")?,
            Arg::Long("json") => json = true,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let model = model.ok_or_else(|| {
        CliError::bad_input("the model is missing; write --model register or --model kv")
    })?;
    let name = name.ok_or_else(|| CliError::missing("a file", "linearize"))?;
    let name = file_kind::history_in_folder(&name).unwrap_or(name);
    let in_file = |what: String| CliError::bad_input(format!("{name}: {what}"));
    let read = |bytes: &[u8]| {
        HistoryFile::read(&decode_text(bytes)?).map_err(|it| CliError::bad_input(it.to_string()))
    };
    let file = file_kind::read(&name, HISTORY_BYTES_MAX, |kind| kind == Kind::History, read)?;
    let checked = CheckedFile::new(&file, model, &choices, steps).map_err(in_file)?;
    let doubts = checked.doubts(&choices).map_err(in_file)?;
    out.line(&match json {
        true => checked.as_json(&doubts).to_string(),
        false => checked.in_words(),
    })?;
    let exit = out.end(match checked.result.verdict {
        Verdict::Linearizable => ExitStatus::Success,
        Verdict::NotLinearizable { .. } => ExitStatus::Broken,
        Verdict::Unknown => ExitStatus::Undecided,
    })?;
    doubts.iter().for_each(|doubt| print_to_stderr(&doubt.text));
    Ok(exit)
}

impl<'a> CheckedFile<'a> {
    fn new(
        file: &'a HistoryFile,
        model: Model,
        choices: &Choices,
        steps_max: u64,
    ) -> Result<Self, String> {
        let usual = file.interpretation(model);
        let meaning = Interpretation {
            model,
            failed_cas: choices.failed_cas.unwrap_or(usual.failed_cas),
            pairs_have_keys: choices.pairs_have_keys.unwrap_or(usual.pairs_have_keys),
            initial: choices.initial.clone(),
        };
        let history = file.history(&meaning).map_err(|error| {
            let whole = Interpretation { pairs_have_keys: false, ..meaning.clone() };
            match file.history(&whole) {
                Ok(_) => format!("{error}; or let --pairs values read every value whole"),
                Err(_) => error.to_string(),
            }
        })?;
        let operations = history.operations();
        // Jepsen splits a test into a history for each key, and an unused key gets one like this.
        if file.has_only_nemesis() && file.format() == HistoryFormat::Edn {
            print_to_stderr("only the nemesis acts in this history, so the verdict shows nothing");
        } else if operations == 0 {
            return Err("the history has no operations of clients, so there is no verdict".into());
        }
        let result = check_and_report(&history, steps_max);
        Ok(Self { file, meaning, operations, result, steps_max })
    }

    /// Why the verdict might be another one. The error says that the file is too ambiguous for a
    /// verdict.
    fn doubts(&self, choices: &Choices) -> Result<Vec<Doubt>, String> {
        let steps = self.result.steps.saturating_mul(SECOND_CHECK_FACTOR);
        let steps = steps.max(SECOND_CHECK_STEPS_MIN).min(self.steps_max);
        let pairs = choices.pairs_have_keys.map(|_| "--pairs");
        let chosen =
            Vec::from_iter(pairs.into_iter().chain(choices.initial.as_ref().map(|_| "--initial")));
        let doubts = self.file.doubts(&self.meaning, &self.result.verdict, steps, &chosen);
        match self.file.ambiguity(&doubts) {
            Some(doubt) => Err(doubt.text.clone()),
            None => Ok(doubts),
        }
    }

    fn in_words(&self) -> String {
        match &self.result.verdict {
            Verdict::Linearizable => format!("linearizable: {} operations", self.operations),
            Verdict::NotLinearizable { lines: entries, shortest, key } => {
                let which = if *shortest { "the first" } else { "at most the first" };
                let prefix = match self.file.lines_of(*entries) {
                    (lines, false) => format!("{lines} lines"),
                    (line, true) => format!("{entries} entries (up to line {line})"),
                };
                let key = self.as_written(key);
                let key = if key.is_empty() { key } else { format!(", by key {key}") };
                format!("not linearizable: {which} {prefix} are already wrong{key}")
            }
            Verdict::Unknown => format!("undecided after {} steps", self.result.steps),
        }
    }

    fn as_json(&self, doubts: &[Doubt]) -> Value {
        let mut told = match &self.result.verdict {
            Verdict::Linearizable => json!({ "verdict": "linearizable" }),
            Verdict::NotLinearizable { lines: entries, shortest, key } => {
                let mut told = json!({
                    "verdict": "not-linearizable", "prefix_lines": self.file.lines_of(*entries).0,
                    "shortest": shortest, "key": self.as_written(key),
                });
                if self.file.format() != HistoryFormat::JsonLines {
                    told["prefix_entries"] = json!(entries);
                }
                told
            }
            Verdict::Unknown => json!({ "verdict": "undecided" }),
        };
        told["operations"] = self.operations.into();
        told["steps"] = self.result.steps.into();
        let options: Vec<&str> = doubts.iter().filter_map(|doubt| doubt.option).collect();
        if !options.is_empty() {
            told["depends_on"] = options.into();
        }
        told
    }

    /// A key as JSON, or a keyword of EDN as `:x`.
    fn as_written(&self, key: &str) -> String {
        let value: Value = serde_json::from_str(key).unwrap_or_default();
        match value["keyword"].as_str() {
            Some(name) if self.file.format().is_from_jepsen() => format!(":{name}"),
            _ => key.to_owned(),
        }
    }
}

fn check_and_report(history: &History, steps: u64) -> CheckResult {
    let part = steps.div_ceil(PROGRESS_REPORTS).max(PROGRESS_STEPS_MIN);
    let mut told = 0;
    let result = check_with_progress(history, steps, &mut |taken| {
        if taken / part > told {
            told = taken / part;
            progress(Some(&format!("{taken} of at most {steps} steps")));
        }
    });
    progress(None);
    result
}

fn read_model(text: &str) -> Result<Model, CliError> {
    match text {
        "register" => Ok(Model::Register),
        "kv" => Ok(Model::KeyValue),
        _ => Err(CliError::bad_input(format!("--model: “{text}” is neither register nor kv"))),
    }
}

fn read_failed_cas(text: &str) -> Result<FailedCas, CliError> {
    match text {
        "mismatch" => Ok(FailedCas::Mismatch),
        "nothing" => Ok(FailedCas::Nothing),
        _ => Err(CliError::bad_input(format!(
            "--failed-cas: “{text}” is neither mismatch nor nothing"
        ))),
    }
}

fn read_pairs(text: &str) -> Result<bool, CliError> {
    match text {
        "keys" => Ok(true),
        "values" => Ok(false),
        _ => Err(CliError::bad_input(format!("--pairs: “{text}” is neither keys nor values"))),
    }
}

fn read_initial(text: &str) -> Result<Value, CliError> {
    let bad = |what: String| CliError::bad_input(format!("--initial: {what}"));
    let value: Value = serde_json::from_str(text)
        .map_err(|_| bad(format!("“{text}” is not JSON such as 0, null or \"text\"")))?;
    History::with_initial(Model::Register, value.clone()).map_err(|error| bad(error.what))?;
    Ok(value)
}
