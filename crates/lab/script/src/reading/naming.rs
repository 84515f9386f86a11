//! Reads `name`, `place`, `premise`, `summary` and `known_as`. These words are not reserved, so a
//! line is read here only if it has no other meaning.

use super::cast::Cast;
use super::lines::SourceLine;
use super::ranges::numbered;
use super::statement::StoryLine;
use super::words::{self, Words};
use super::{amounts, first_line};
use crate::base::wording::quoted;
use faultline_kernel::NodeId;

/// A scenario has places in thousandths of the picture.
pub(crate) const PLACE_MAX: u16 = 1_000;
/// How many settings the premise of a scenario can name.
const PREMISE_MAX: usize = 4;

type Read = fn(&Cast<'_>, &str) -> Result<StoryLine, String>;

const LINES: [(&str, Read); 6] = [
    ("name", read_name),
    ("place", read_place),
    ("premise", read_premise),
    ("summary", |_, text| whole(text).map(StoryLine::Summary)),
    ("known_as", |_, text| whole(text).map(StoryLine::KnownAs)),
    ("known as", |_, text| whole(text).map(StoryLine::KnownAs)),
];

/// The keyword of such a line, its reader, and the rest. Keys of TOML and arrows are no such lines.
fn split(line: &SourceLine) -> Option<(&'static str, Read, &str)> {
    let found = LINES.into_iter().find_map(|(it, read)| Some((it, read, line.text_after(it)?)));
    found.filter(|(.., rest)| !["=", "->", "-->", "→"].iter().any(|mark| rest.starts_with(mark)))
}

/// The keyword, if a line begins like one of these in whichever protocol.
pub(super) fn keyword(line: &SourceLine) -> Option<&'static str> {
    split(line).map(|(keyword, ..)| keyword)
}

/// Whether its keyword is followed by a text, and not by words of the grammar.
pub(super) fn has_text(line: &SourceLine) -> bool {
    keyword(line).is_some_and(|keyword| !matches!(keyword, "name" | "place" | "premise"))
}

/// `None` if the line is none of these.
pub(super) fn read(cast: &Cast<'_>, line: &SourceLine) -> Option<Result<StoryLine, String>> {
    let (keyword, read, rest) = split(line)?;
    let is_taken = cast.node(keyword).is_some() || first_line::check_name(cast, keyword).is_err();
    // A wrong line about a node or a request of this name keeps its own error.
    Some(read(cast, rest)).filter(|read| !is_taken || read.is_ok() && !has_text(line))
}

fn whole(text: &str) -> Result<String, String> {
    if text.is_empty() { Err("the text is missing".to_owned()) } else { Ok(text.to_owned()) }
}

/// Reads exactly one node.
pub(super) fn take_node(cast: &Cast<'_>, words: &mut Words<'_>) -> Result<NodeId, String> {
    let node = cast.node(words.first_text()).ok_or_else(|| cast.no_node(*words))?;
    words.next();
    Ok(node)
}

fn read_name(cast: &Cast<'_>, text: &str) -> Result<StoryLine, String> {
    let words = words::split(text)?;
    let mut words = Words(&words);
    let node = take_node(cast, &mut words)?;
    let [name] = words.0 else {
        return Err("write one name after the node, in quotation marks if it has a space".into());
    };
    check_name(cast, node, &name.text)?;
    Ok(StoryLine::Name(node, name.text.clone()))
}

/// Checks a new name for a node.
pub(crate) fn check_name(cast: &Cast<'_>, node: NodeId, name: &str) -> Result<(), String> {
    first_line::check_name(cast, name)?;
    let problem = if name.trim().is_empty() {
        "it is empty"
    } else if cast.nodes().any(|other| other != node && cast.name(other) == name) {
        "another node has this name"
    } else if NodeId::parse(name).is_some_and(|other| other != node) {
        "it is the id of another node"
    } else if matches!(numbered(name), Some(("c", _))) {
        "it is the id of a client"
    } else {
        return Ok(());
    };
    Err(format!("a node cannot be called {}: {problem}", quoted(name)))
}

fn read_place(cast: &Cast<'_>, text: &str) -> Result<StoryLine, String> {
    const ADVICE: &str = "write how far the node is from the left and from the top, each from 0% \
                          to 100%, as in “at 20% 35.5%”";
    let words = words::split(text)?;
    let mut words = Words(&words);
    let node = take_node(cast, &mut words)?;
    words.take("at");
    let shares = words.written().replace("percent", "%");
    let [left, top] = Vec::from_iter(shares.split_inclusive('%'))[..] else {
        return Err(ADVICE.to_owned());
    };
    let (left, top) = thousandths(left).zip(thousandths(top)).ok_or(ADVICE)?;
    Ok(StoryLine::Place(node, [left, top]))
}

/// Reads the settings that the line above the picture states.
fn read_premise(cast: &Cast<'_>, text: &str) -> Result<StoryLine, String> {
    let knobs = cast.facts.knobs.iter().map(|knob| knob.id);
    let known = Vec::from_iter(knobs.chain(["latency", "links", "disk", "load"]));
    let words = words::split(text)?;
    let (mut words, mut ids) = (Words(&words), Vec::new());
    while !words.is_empty() {
        let index = cast.take_one_of(&mut words, &known);
        ids.push(known[index.ok_or_else(|| cast.unknown("setting", words.first_text(), &known))?]);
    }
    if !(1..=PREMISE_MAX).contains(&ids.len()) {
        return Err(format!("a premise names 1 to {PREMISE_MAX} settings"));
    }
    Ok(StoryLine::Premise(ids))
}

/// Reads `35.5%`.
fn thousandths(text: &str) -> Option<u16> {
    let ppm = amounts::share(text.trim_start().trim_start_matches("and "))?;
    u16::try_from(ppm / 1_000).ok().filter(|it| ppm.is_multiple_of(1_000) && *it <= PLACE_MAX)
}
