//! `faultline ask`.

use crate::ask_change::{self, QUESTION as CHANGE};
use crate::file_ending::{self, Format};
use crate::file_kind::{self, Kind};
use crate::option_values::{number, text, time};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::scenario_source;
use faultline_ask::{Answer, Column, Inquiry, Place, Question, Reading, Row, Situation, Verdict};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{
    Scenario, decode_text, find_name, is_same_name, link, nearest_first, protocols, script,
};
use faultline_session::HeadlessRun;
use lexopt::{Arg, Parser, ValueExt};
use serde_json::{Value, json};

const HELP: &str = "\
faultline ask SCENARIO QUESTION [options]
faultline ask PROTOCOL change [ID] [--output FILE] [--json]

Answers a question about the disks with which a scenario starts. A term, vote or promise that they
leave out is unknown. SCENARIO may also be a text file with a line for each node, such as
S1: 1 1 2, or A1: promised 5.1, accepted 3.2 X. The answer begins with how that was understood.
A yes comes with a run, and a no with its reason.

QUESTION is
  leaders             Raft: which servers can win the next election?
  safe-entries        Raft: which entries can be lost, and which can still commit?
  values              Paxos: which of the accepted or requested values can still be chosen?
  possible            both: can a correct run lead to this situation?
  change [ID]         both: is the algorithm safe with this changed rule? Without ID, list them

  --node NAME         explain the answer for this node, its last entry or its value
  --index N           with --node: explain it for this entry
  --at 1.2s           ask about this moment of the run instead of its start
  --protocol NAME     read a text as raft or as paxos, if it could be either
  --output FILE       save the run as a scenario file; -o is the same
  --json              print the result as a JSON object, with the key answer

Exit code: 0 answered, with yes or no; 2 bad input, or a text with two readings; 3 undecided.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut question, mut output, mut json) = (None, None, None, false);
    let (mut node, mut index, mut at, mut change) = (None, None, None, None);
    let mut protocol = None;
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&[HELP, scenario_source::HELP].join("\n"));
            }
            Arg::Long("node") => node = Some(text(parser)?),
            Arg::Long("index") => index = Some(number(parser, "--index")?),
            Arg::Long("at") => at = Some(time(parser, "--at")?),
            Arg::Long("output") | Arg::Short('o') => output = Some(text(parser)?),
            Arg::Long("protocol") => protocol = Some(text(parser)?.to_lowercase()),
            Arg::Long("json") => json = true,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            Arg::Value(value) if question.is_none() => question = Some(value.string()?),
            Arg::Value(value) if question.as_deref() == Some(CHANGE) && change.is_none() => {
                change = Some(value.string()?);
            }
            other => return Err(unexpected(other, HELP)),
        }
    }
    let (name, question) =
        name.zip(question).ok_or_else(|| CliError::missing("a scenario and a question", "ask"))?;
    if question == CHANGE {
        if node.is_some() || index.is_some() || at.is_some() || protocol.is_some() {
            return Err(CliError::bad_input(
                "--node, --index, --at and --protocol do not apply to a change",
            ));
        }
        return ask_change::answer(&name, change.as_deref(), output, json, out);
    }
    out.files.protect_argument(&name);
    output.iter().try_for_each(|file| out.files.check(file))?;
    let question = find_question(&question)?;
    let situation = situation(&name, question, at, protocol.as_deref())?;
    if let Some(other) = protocol.filter(|it| it != situation.protocol()) {
        let own = situation.protocol();
        return Err(CliError::bad_input(format!(
            "--protocol: this is a run of {own}, not of {other}"
        )));
    }
    let rows: Vec<Row> = situation.table().groups.into_iter().flat_map(|it| it.rows).collect();
    let focus = focus(&rows, node.as_deref(), index)?;
    let answer = Inquiry::new(&situation, question, focus)?.finish();
    let objection = situation.objection().filter(|_| question != Question::Possible);
    if let Some(reason) = &objection {
        print_to_stderr(&format!("warning: This situation cannot occur. {reason}"));
    }
    save_run(output, answer.run.as_ref(), out)?;
    match json {
        true => {
            out.line(&to_json(&situation, question, &answer, objection.as_deref()).to_string())?
        }
        false => print(&situation, &rows, &answer, out)?,
    }
    Ok(match answer.verdict {
        Verdict::Yes | Verdict::No => ExitStatus::Success,
        Verdict::Undecided => ExitStatus::Undecided,
    })
}

/// Writes the file of `--output`.
pub(crate) fn save_run(
    output: Option<String>,
    run: Option<&Scenario>,
    out: &Out,
) -> Result<(), CliError> {
    match (output, run) {
        (Some(file), Some(run)) => {
            file_ending::warn_unless(Format::Json, "run", &file);
            out.files.write(&file, run.to_json() + "\n")?;
        }
        (Some(file), None) => {
            print_to_stderr(&format!("there is no run, so {file} is not written"))
        }
        (None, _) => {}
    }
    Ok(())
}

fn find_question(written: &str) -> Result<Question, CliError> {
    let all = || protocols().flat_map(|(about, _)| Question::of(about.id)).copied();
    let mut ids: Vec<&str> = all().map(Question::id).chain([CHANGE]).collect();
    ids.sort_unstable();
    ids.dedup();
    all().find(|question| Some(question.id()) == find_name(written, &ids)).ok_or_else(|| {
        let ids = nearest_first(written, &ids);
        CliError::bad_input(format!("there is no question “{written}”; there are {ids}"))
    })
}

fn situation(
    name: &str,
    question: Question,
    at: Option<Time>,
    protocol: Option<&str>,
) -> Result<Situation, CliError> {
    let protocol_of = |text: &str| match (protocol, Situation::protocols_of_text(text, question)) {
        _ if at.is_some() => {
            Err(CliError::bad_input("--at needs a scenario, and this situation has no run"))
        }
        (Some(protocol), _) | (None, &[protocol]) => Ok(protocol),
        (None, _) => Err(CliError::bad_input(
            "this text could be the logs of Raft's servers, or the ballots and values of Paxos's \
             acceptors; choose with --protocol raft or --protocol paxos",
        )),
    };
    let of_link = |link: &str, text: &str| -> Result<Situation, CliError> {
        match link::decode(link).ok().filter(|_| at.is_none()) {
            Some(run) if !Question::of(&run.protocol).is_empty() => {
                Ok(Situation::from_link_text(&run.protocol, text)?)
            }
            _ => Ok(Situation::from_link_text(protocol_of(text)?, text)?),
        }
    };
    if !scenario_source::is_file(name) {
        return match edited_in_link(name)? {
            Some(text) => of_link(name, &text),
            None => of_scenario(&scenario_source::scenario(name)?, at),
        };
    }
    file_kind::read_small(name, &[Kind::Scenario], |bytes| {
        let text = decode_text(bytes)?;
        let situation = || -> Result<Situation, CliError> {
            Ok(Situation::from_text(protocol_of(&text)?, &text)?)
        };
        // Logs below the heading `raft` are a situation, though they look like a wrong script.
        let is_script = || {
            script::is_script(&text)
                && (at.is_some() || situation().is_err() && script::play(&text).error().is_none())
        };
        match edited_in_link(&text)? {
            Some(edited) => of_link(&text, &edited),
            None if is_scenario(&text) || is_script() => {
                let scenario = scenario_source::from_bytes(bytes)?;
                of_scenario(&scenario_source::shown_branch(scenario)?, at)
            }
            None => situation(),
        }
    })
}

/// The text of the situation in a link to the page's tab *Ask*.
fn edited_in_link(text: &str) -> Result<Option<String>, CliError> {
    let packed = text.split_once("&a1=").and_then(|(_, rest)| rest.split_whitespace().next());
    Ok(packed.map(link::unpack).transpose()?)
}

/// Whether a text has the key `protocol`, or a link. The reader of scenario files cannot tell,
/// because it takes `S1: 1 1 2` for a diagram.
fn is_scenario(text: &str) -> bool {
    let has_value = |rest: &str| rest.trim_start_matches(['"', '\'', ' ']).starts_with(['=', ':']);
    // A line such as `s1=1 1 2` looks like the end of a link.
    let has_link = link::is_in(text) && (text.contains('#') || link::decode(text).is_ok());
    has_link || text.to_ascii_lowercase().split("protocol").skip(1).any(has_value)
}

fn of_scenario(scenario: &Scenario, at: Option<Time>) -> Result<Situation, CliError> {
    let Some(time) = at else {
        let situation = Situation::from_scenario(scenario)?;
        if scenario.disks.is_empty() {
            print_to_stderr(
                "this scenario starts with empty disks; --at asks about a later moment",
            );
        }
        return Ok(situation);
    };
    scenario_source::not_a_swarm(scenario)?;
    let mut run = HeadlessRun::begin(scenario, false)?;
    if !run.play_until(time) {
        return Err(CliError::bad_input("--at: the run reaches its maximum length before that"));
    }
    Ok(Situation::from_world(scenario, run.world())?)
}

fn focus(rows: &[Row], node: Option<&str>, index: Option<u64>) -> Result<Option<Place>, CliError> {
    let Some(node) = node else {
        return index.map_or(Ok(None), |_| Err(CliError::bad_input("--index needs --node")));
    };
    let named = rows.iter().find(|row| is_same_name(&row.name, node));
    let Some(row) = named.or_else(|| rows.iter().find(|row| row.node.to_string() == node)) else {
        let names = nearest_first(node, &Vec::from_iter(rows.iter().map(|row| row.name.as_str())));
        return Err(CliError::bad_input(format!(
            "--node: there is no “{node}”; there are {names}"
        )));
    };
    let Some(index) = index else {
        return Ok(row.log.last().or(row.fields.last()).map(|cell| cell.place));
    };
    match usize::try_from(index).ok().filter(|index| (1..=row.log.len()).contains(index)) {
        Some(index) => Ok(Some(Place { node: row.node, column: Column::Entry(index) })),
        None => Err(CliError::bad_input(format!("--index: {node} has no entry {index}"))),
    }
}

fn link_to(run: &Scenario) -> String {
    format!("#{}", link::encode(run))
}

fn reading_json(situation: &Situation) -> Value {
    let Reading { sentences, lines, voters, quorums, down, cut_off, .. } = situation.reading();
    let ids = |nodes: Vec<NodeId>| Vec::from_iter(nodes.iter().map(NodeId::to_string));
    json!({
        "protocol": situation.protocol(), "text": sentences.join(" "), "lines": lines,
        "voters": voters, "quorums": quorums, "down": ids(down), "cut_off": ids(cut_off),
    })
}

fn to_json(
    situation: &Situation,
    question: Question,
    answer: &Answer,
    objection: Option<&str>,
) -> Value {
    let mut object = json!({
        "question": question.id(),
        "understood": reading_json(situation),
        "text": answer.headline,
        "steps": answer.steps,
        "reasons": answer.reasons,
        "assumptions": answer.assumptions,
        "warning": objection,
        "link": answer.run.as_ref().map(link_to),
    });
    for (key, value) in &answer.facts {
        object[key] = value.clone();
    }
    object
}

/// Begins with the situation as it was understood.
fn print(
    situation: &Situation,
    rows: &[Row],
    answer: &Answer,
    out: &mut Out,
) -> Result<(), CliError> {
    let Reading { sentences, lines, .. } = situation.reading();
    out.line(&sentences.join(" "))?;
    lines.iter().try_for_each(|line| out.line(&format!("  {line}")))?;
    out.line(&format!("{}\n\n{}", answer.assumptions, answer.headline))?;
    for (number, step) in (1..).zip(&answer.steps) {
        out.line(&format!("{number:>3}. {step}"))?;
    }
    answer.reasons.iter().try_for_each(|reason| out.line(reason))?;
    if !answer.remarks.is_empty() {
        out.line(&format!("\n{}", answer.remarks_heading))?;
    }
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0);
    for row in rows {
        if let Some(remark) = answer.remarks.iter().find(|remark| remark.node == row.node) {
            out.line(&format!("  {:width$}  {}", row.name, remark.text))?;
        }
    }
    answer.run.iter().try_for_each(|run| out.line(&format!("\n{}", link_to(run))))
}
