//! `faultline problem`: lists the kinds of problem, shows a variant, and checks an answer.

use crate::course::counted;
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, unexpected};
use faultline_scenario::{link, markup};
use faultline_teaching::problem::{
    Answer, Given, Item, Kind, Part, Problem, Table, kinds, practice_number,
};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::{Value, json};

const HELP: &str = "\
faultline problem [KIND [NUMBER]] [options]

Lists the kinds of problem, or shows a practice variant of one. NUMBER is the number that the page
shows, from 1 (the default) to 999999. KIND@VERSION asks for a particular version of a kind.

  --answer TEXT       check an answer; give it once for each part of the problem
  --solution          also print the right answer and its explanation
  --link              print only the link to the worked solution, for faultline open, story or draw
  --json              print JSON

Exit code: 0 success; 1 the answer is wrong; 2 bad input, or an answer that cannot be read.
";

/// The version of the JSON.
const FORMAT: u32 = 1;

#[derive(Default)]
struct Options {
    answers: Vec<String>,
    with_solution: bool,
    as_link: bool,
    as_json: bool,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut kind, mut number, mut options) = (None, None, Options::default());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("answer") => options.answers.push(text(parser)?),
            Arg::Long("solution") => options.with_solution = true,
            Arg::Long("link") => options.as_link = true,
            Arg::Long("json") => options.as_json = true,
            Arg::Value(name) if kind.is_none() => kind = Some(Kind::named(&name.string()?)?),
            Arg::Value(it) if number.is_none() => number = Some(practice_number(&it.string()?)?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let asks_for_more = options.with_solution || !options.answers.is_empty();
    match kind {
        _ if options.as_link && (asks_for_more || options.as_json) => {
            Err(CliError::bad_input("--link cannot be combined with another option"))
        }
        Some(kind) => show(kind, number.unwrap_or(1), &options, out),
        None if asks_for_more || options.as_link => Err(CliError::missing("a kind", "problem")),
        None => list(options.as_json, out).map(|()| ExitStatus::Success),
    }
}

fn list(as_json: bool, out: &mut Out) -> Result<(), CliError> {
    if as_json {
        let kinds: Vec<Value> = kinds().map(kind_json).collect();
        return out.line(&json!({ "format": FORMAT, "kinds": kinds }).to_string());
    }
    print_columns(&Vec::from_iter(kinds().map(|it| vec![it.id.to_owned(), it.summary()])), out)
}

fn show(
    kind: &Kind,
    number: u32,
    options: &Options,
    out: &mut Out,
) -> Result<ExitStatus, CliError> {
    let problem = kind.problem(number.into())?;
    let answer = read_answer(&problem, &options.answers)?;
    let is_right = answer.as_ref().map(|answer| problem.is_right(answer));
    let hint = answer.and_then(|answer| kind.hint(&problem, &answer)).map(|it| markup::plain(&it));
    if options.as_link {
        out.line(&format!("#{}", link::encode(&problem.solution)))?;
    } else if options.as_json {
        let mut json = problem_json(kind, number, &problem, options.with_solution);
        json["is_right"] = is_right.into();
        json["hint"] = hint.into();
        out.line(&json.to_string())?;
    } else {
        match is_right {
            Some(true) => out.line("That is right.")?,
            Some(false) => out.line("That is not right.")?,
            None => print_problem(kind, number, &problem, out)?,
        }
        if options.with_solution {
            out.line(&format!("\nAnswer: {}", problem.show(&problem.right_answer())))?;
            out.line(&markup::plain(&problem.explanation))?;
        } else if let Some(hint) = hint {
            out.line(&hint)?;
        }
    }
    Ok(if is_right == Some(false) { ExitStatus::Broken } else { ExitStatus::Success })
}

/// The answer, if one was given.
fn read_answer(problem: &Problem, answers: &[String]) -> Result<Option<Answer>, CliError> {
    if answers.is_empty() {
        return Ok(None);
    }
    if answers.len() != problem.parts.len() {
        let parts = counted(problem.parts.len(), "part");
        return Err(CliError::bad_input(format!(
            "this problem has {parts}; give --answer once for each part"
        )));
    }
    match problem.read(answers) {
        Ok(answer) => Ok(Some(answer)),
        Err((index, reason)) => Err(CliError::bad_input(format!("answer {}: {reason}", index + 1))),
    }
}

fn print_problem(
    kind: &Kind,
    number: u32,
    problem: &Problem,
    out: &mut Out,
) -> Result<(), CliError> {
    out.line(&format!("{}, variant {number}\n", kind.title()))?;
    out.line(&markup::plain(&problem.statement))?;
    for given in &problem.given {
        match given {
            Given::Figure(figure) => out.line(&format!("\n{}", figure.description))?,
            Given::Table(table) => {
                out.line(&format!("\n{}", table.caption))?;
                print_columns(&[vec![table.columns.clone()], rows(table)].concat(), out)?;
            }
        }
    }
    out.line(&format!("\n{}", markup::plain(&problem.question)))?;
    let row = |Part { label, shape, .. }: &Part| {
        let items: Vec<&str> = shape.items().iter().map(|item| item.label.as_str()).collect();
        vec![label.clone(), shape.hint(), items.join(" | ")]
    };
    print_columns(&Vec::from_iter(problem.parts.iter().map(row)), out)
}

fn rows(table: &Table) -> Vec<Vec<String>> {
    table.rows.iter().map(|row| row.iter().map(|cell| cell.text.clone()).collect()).collect()
}

fn print_columns(rows: &[Vec<String>], out: &mut Out) -> Result<(), CliError> {
    let padded = |(column, text): (usize, &String)| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        let width = cells.map(|cell| cell.chars().count()).max().unwrap_or(0);
        format!("{text:width$}")
    };
    for row in rows {
        out.line(Vec::from_iter(row.iter().enumerate().map(padded)).join("  ").trim_end())?;
    }
    Ok(())
}

fn kind_json(kind: &Kind) -> Value {
    json!({
        "id": kind.id, "version": kind.version, "title": kind.title(), "summary": kind.summary(),
        "protocol": kind.protocol, "concepts": kind.concepts,
    })
}

fn problem_json(kind: &Kind, number: u32, problem: &Problem, with_solution: bool) -> Value {
    let given = |given: &Given| match given {
        Given::Figure(figure) => json!({ "type": "figure", "description": figure.description }),
        Given::Table(table) => {
            let Table { caption, columns, .. } = table;
            json!({ "type": "table", "caption": caption, "columns": columns, "rows": rows(table) })
        }
    };
    let item = |item: &Item| json!({ "id": item.id, "label": item.label });
    let part = |Part { label, shape, .. }: &Part| {
        let items: Value = shape.items().iter().map(item).collect();
        json!({ "label": label, "shape": shape.id(), "hint": shape.hint(), "items": items })
    };
    let solution = with_solution.then(|| {
        json!({
            "answer": problem.right_answer(),
            "text": problem.show(&problem.right_answer()),
            "explanation": markup::plain(&problem.explanation),
            "link": format!("#{}", link::encode(&problem.solution)),
        })
    });
    json!({
        "format": FORMAT,
        "kind": kind_json(kind),
        "variant": number,
        "statement": markup::plain(&problem.statement),
        "given": problem.given.iter().map(given).collect::<Value>(),
        "question": markup::plain(&problem.question),
        "parts": problem.parts.iter().map(part).collect::<Value>(),
        "instance": problem.instance,
        "solution": solution,
    })
}
