//! The edits with which an editor names and places a node. Each gives the whole new text.

use super::mentions::Renaming;
use crate::base::lab::Lab;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::quoted;
use crate::playing::{self, is_setup};
use crate::reading::cast::Cast;
use crate::reading::naming::{PLACE_MAX, check_name};
use crate::reading::patterns::as_word;
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::{self, ReadLine, Script, lines};
use faultline_kernel::NodeId;

pub(super) fn name_line(cast: &Cast<'_>, node: NodeId, name: &str) -> Result<String, String> {
    check_name(cast, node, name)?;
    let line = format!("name {} {}", as_word(cast.name(node)), as_word(name));
    match super::read(cast, &line) {
        Some(StoryLine::Name(_, read)) if read == name => Ok(line),
        _ => Err(format!("a script cannot spell {}; leave out its punctuation", quoted(name))),
    }
}

pub(super) fn place_line(cast: &Cast<'_>, node: NodeId, place: [u16; 2]) -> String {
    let [left, top] = place.map(|part| part.min(PLACE_MAX)).map(|part| match part % 10 {
        0 => format!("{}%", part / 10),
        tenths => format!("{}.{tenths}%", part / 10),
    });
    format!("place {} at {left} {top}", as_word(cast.name(node)))
}

/// A script that has this node, and its lines as they are written.
fn open<'a>(
    lab: &'a dyn Lab,
    text: &str,
    node: NodeId,
) -> Result<(Script<'a>, Vec<String>), String> {
    let script = reading::read(lab, text).map_err(|error| error.to_string())?;
    if node.index() >= script.cast.names.len() {
        return Err(format!("{node} is not there at the start, so no line can name or place it"));
    }
    Ok((script, lines::verbatim(text).map(str::to_owned).collect()))
}

/// The number of the last line of the story that passes a test.
fn last_line(script: &Script<'_>, test: impl Fn(&StoryLine) -> bool) -> Option<usize> {
    let passes = |line: &&ReadLine| matches!(&line.statement, Ok(Statement::Story(it)) if test(it));
    script.lines.iter().rfind(passes).map(|line| line.number)
}

fn naming_line(script: &Script<'_>, node: NodeId) -> Option<usize> {
    last_line(script, |line| matches!(line, StoryLine::Name(named, _) if *named == node))
}

/// The script with a node at this place, in thousandths of the picture's width and height.
/// Without a place, its `place` lines are removed.
///
/// # Errors
/// If the first line is wrong, or there is no such node.
pub fn place_node(
    lab: &dyn Lab,
    text: &str,
    node: NodeId,
    place: Option<[u16; 2]>,
) -> Result<String, String> {
    let (script, mut lines) = open(lab, text, node)?;
    let is_own = |it: &StoryLine| matches!(it, StoryLine::Place(placed, _) if *placed == node);
    let Some(place) = place else {
        for line in script.lines.iter().rev() {
            if matches!(&line.statement, Ok(Statement::Story(told)) if is_own(told)) {
                lines.remove(line.number - 1);
            }
        }
        return Ok(lines.join("\n"));
    };
    let (line, named) = (place_line(&script.cast, node, place), naming_line(&script, node));
    let own = last_line(&script, is_own);
    if let Some(number) = own.filter(|_| own > named) {
        let comment = lines[number - 1].find(" #").map_or("", |at| &lines[number - 1][at..]);
        lines[number - 1] = line + comment;
    } else {
        let setup = script.lines.iter().take_while(|it| is_setup(it)).map(|it| it.number);
        lines.insert(setup.chain(named).fold(script.first_line, usize::max), line);
    }
    Ok(lines.join("\n"))
}

/// The script with another name for a node, wherever it is mentioned. An empty name is its id.
///
/// # Errors
/// If the node cannot be called so, or a line would change its meaning.
pub fn name_node(lab: &dyn Lab, text: &str, node: NodeId, name: &str) -> Result<String, String> {
    let name = if name.trim().is_empty() { node.to_string() } else { super::one_line(name) };
    let (script, mut lines) = open(lab, text, node)?;
    if script.cast.name(node) == name {
        return Ok(text.to_owned());
    }
    let new_line = name_line(&script.cast, node, &name)?;
    let (mut renamed, _) = open(lab, text, node)?;
    renamed.cast.names[node.index()].clone_from(&name);
    // After `from`, the old name would still be read if it is the id.
    renamed.cast.origin = None;
    let renaming = Renaming { before: &script.cast, after: &renamed.cast, node };
    let given_at = naming_line(&script, node).unwrap_or(script.first_line);
    let all = script.lines.iter().chain(script.lines_of_attempts());
    for line in all.filter(|line| line.number != given_at) {
        lines[line.number - 1] = renaming.line(&lines[line.number - 1], &line.statement);
    }
    // The line that gave the old name gives the new one if it can. A count or a range cannot.
    let giver = lines[given_at - 1].clone();
    let mut givers = Vec::from_iter((given_at != script.first_line).then(Vec::new));
    givers.extend(renaming.single_changes(&giver).into_iter().map(|line| vec![line]));
    givers.push(vec![giver, new_line]);
    let mut scripts = givers.iter().filter_map(|giver| {
        let all = [&lines[..given_at - 1], &giver[..], &lines[given_at..]].concat();
        reading::read(lab, &all.join("\n")).ok()
    });
    let changed = scripts.find(|changed| changed.cast.names == renamed.cast.names);
    match changed.filter(|changed| plays_alike(&script, changed)) {
        Some(changed) => Ok(changed.text),
        None => Err(format!("with the name {}, a line would change its meaning", quoted(&name))),
    }
}

fn plays_alike(one: &Script<'_>, other: &Script<'_>) -> bool {
    let [one, other] = [one, other].map(|script| {
        let outcome = playing::play(script);
        let is_flaw = |it: &&Remark| matches!(it.kind, RemarkKind::Error | RemarkKind::Fails);
        let flaws = outcome.remarks.iter().filter(is_flaw).count();
        (outcome.scenario.map(|mut scenario| scenario["inputs"].take()), flaws)
    });
    one.0 == other.0 && other.1 <= one.1
}
