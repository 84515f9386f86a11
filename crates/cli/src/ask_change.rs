//! `faultline ask PROTOCOL change`.

use crate::out::{CliError, ExitStatus, Out};
use faultline_ask::changes::{self, Change, Finding, Inquiry};
use faultline_scenario::sources::library::with_protocol_id;
use faultline_scenario::{Scenario, link};
use serde_json::{Value, json};

/// The name of the question.
pub(crate) const QUESTION: &str = "change";

/// Says what a change does, or without an id lists the changes.
pub(crate) fn answer(
    protocol: &str,
    id: Option<&str>,
    output: Option<String>,
    json: bool,
    out: &mut Out,
) -> Result<ExitStatus, CliError> {
    let protocol = with_protocol_id(protocol);
    if id.is_none() && changes::is_offered(&protocol) {
        crate::ask::save_run(output, None, out)?;
        return list(&changes::changes(&protocol), json, out).map(|()| ExitStatus::Success);
    }
    let change = changes::change(&protocol, id.unwrap_or_default())?;
    let finding = Inquiry::start(&change)?.finish();
    crate::ask::save_run(output, finding.run.as_ref(), out)?;
    match json {
        true => out.line(&finding_json(&change, &finding).to_string())?,
        false => print(&change, &finding, out)?,
    }
    Ok(ExitStatus::Success)
}

fn plain(line: &str) -> String {
    line.replace("**", "")
}

fn link_to(run: Option<&Scenario>) -> Option<String> {
    run.map(|run| format!("#{}", link::encode(run)))
}

fn list(changes: &[Change], json: bool, out: &mut Out) -> Result<(), CliError> {
    if json {
        let changes: Value = changes.iter().map(change_json).collect();
        return out.line(&json!({ "changes": changes }).to_string());
    }
    for of_line in changes.chunk_by(|one, other| one.line == other.line) {
        let Change { rule, original, .. } = &of_line[0];
        let line = if rule == original { rule.clone() } else { format!("{rule} {original}") };
        out.line(&plain(&line))?;
        for change in of_line {
            out.line(&format!("  {:<21} {}", change.id, plain(&change.text)))?;
        }
    }
    Ok(())
}

fn print(change: &Change, finding: &Finding, out: &mut Out) -> Result<(), CliError> {
    out.line(&change.summary())?;
    out.line(&finding.cluster.join(" "))?;
    out.line(&finding.sentence)?;
    finding.remark.iter().try_for_each(|remark| out.line(remark))?;
    for (number, step) in (1..).zip(&finding.steps) {
        out.line(&format!("{number:>3}. {step}"))?;
    }
    let link = link_to(finding.run.as_ref());
    finding.scope.iter().chain(&link).try_for_each(|line| out.line(line))
}

fn change_json(change: &Change) -> Value {
    json!({
        "id": change.id, "line": change.line, "original": plain(&change.original),
        "text": plain(&change.text), "knobs": change.knobs.iter().copied().collect::<Value>(),
    })
}

fn finding_json(change: &Change, finding: &Finding) -> Value {
    json!({
        "question": QUESTION, "change": change_json(change), "answer": finding.verdict.id(),
        "text": finding.sentence, "property": finding.property, "steps": finding.steps,
        "cluster": finding.cluster.join(" "), "remark": finding.remark,
        "scope": finding.scope, "link": link_to(finding.run.as_ref()),
        "original_link": link_to(finding.original.as_ref()),
        "puzzle_link": link_to(finding.puzzle.as_ref()),
    })
}
