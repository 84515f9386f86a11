//! All the lines of pseudocode that one handler has applied.

use super::algorithm::{Algorithm, AppliedLine, algorithm_lines, applies, rule_around};
use faultline_session::Session;
use faultline_session::picture::sequence::past::Past;
use faultline_session::picture::sequence::pseudocode::Line;
use faultline_sim::EventKind;

/// The pseudocode with the lines that a handler has applied; `None` if there are none. `events`
/// are the handler and its effects, and `named` the ids of the lines that it has named itself.
/// `is_unchanged` says that it has left its node as it was.
pub(crate) fn applied_rules(
    session: &Session,
    past: &Past<'_>,
    events: &[u32],
    named: &[&str],
    is_unchanged: bool,
) -> Option<Algorithm> {
    let (lines, handler) = (&past.pseudocode?.lines[..], *events.first()?);
    let lines_of = |event| (0..lines.len()).filter(move |it| applies(past, &lines[*it], event));
    let (notes, others): (Vec<u32>, Vec<u32>) =
        events.iter().partition(|event| past.is(**event, EventKind::Note));

    // Each line with the event that has its values, the main one first.
    let mut found: Vec<(usize, u32)> = Vec::new();
    for note in past.main_note(handler).into_iter().chain(notes) {
        found.extend(lines_of(note).map(|line| (line, note)));
    }
    let named = named.iter().filter_map(|id| lines.iter().position(|line| line.id == *id));
    found.extend(named.map(|line| (line, handler)));
    let is_ignored = is_unchanged && events.len() == 1;
    for event in others {
        // Several rules may send or receive a kind of message, and a line that has notes is a
        // branch that only they prove.
        let is_in_applied_rule =
            |line: &usize| found.iter().any(|it| rule_around(lines, it.0).contains(line));
        // That a message has arrived does not prove a line within a rule if the node has ignored
        // it, or has noted something else.
        let is_doubtful = event == handler && (!found.is_empty() || is_ignored);
        let is_certain = |line: &Line| line.notes.is_empty() && (line.depth == 0 || !is_doubtful);
        let certain = lines_of(event).filter(|line| is_certain(&lines[*line]));
        let mut line = certain.clone().find(is_in_applied_rule);
        if line.is_none() && found.is_empty() {
            let heading = || Some(rule_around(lines, lines_of(event).next()?).start);
            line = certain.min().or_else(heading);
        }
        found.extend(line.map(|line| (line, event)));
    }
    if found.is_empty() && past.is(handler, EventKind::Deliver) {
        let rule = past.pseudocode?.receiver(past.message_kind(handler).id)?.rule.as_ref()?;
        found.push((lines.iter().position(|line| line.id == *rule)?, handler));
    }
    let conditions: Vec<_> = found.iter().flat_map(|it| outer_lines(lines, it.0)).collect();
    found.extend(conditions.into_iter().map(|line| (line, handler)));

    let mut applied: Vec<AppliedLine> = Vec::new();
    for (line, event) in found {
        if applied.iter().all(|known| known.line != line) {
            applied.extend(AppliedLine::new(past, lines, line, event));
        }
    }
    let mut applied = applied.into_iter();
    Some(Algorithm {
        applied: Some(applied.next()?),
        also_applied: applied.collect(),
        lines: algorithm_lines(session.timeline().opened_scenario()),
        is_extension: false,
    })
}

/// The lines under which a line is indented.
fn outer_lines(lines: &[Line], line: usize) -> impl Iterator<Item = usize> {
    let outer = |line: &usize| (0..*line).rfind(|other| lines[*other].depth < lines[*line].depth);
    std::iter::successors(outer(&line), outer)
}
