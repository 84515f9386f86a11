//! Reads the lines that tell the run: captions, views, questions and tasks.

use super::cast::{Cast, Who};
use super::lines::SourceLine;
use super::prose::{self, Prose};
use super::statement::{Statement, StoryLine};
use super::task_lines::{read_goal, read_limit, read_tools};
use super::words::{self, Words};
use super::{ReadLine, conditions, messages, outcomes, pointing, solutions};
use crate::base::wording::{list, quoted};

/// The outlines around what a caption names. A scenario hides them by not pointing.
pub(crate) const EMPHASIS: &str = "emphasis";

const EVERYTHING: &str = "everything|all";
/// The figure beside or below the nodes, which `hide everything` leaves.
const FIGURE: &str = "figure";
/// In a scenario, what comes before the id of a hidden label. Alone, it stands for all of them.
pub(crate) const LABEL: &str = "label:";
/// In a scenario, what comes before the id of a message or a field that is shown in detail.
pub(crate) const BRIEF: &str = "brief:";
/// In a scenario, what comes before the id of a node that keeps its lane.
pub(crate) const KEPT_LANE: &str = "only-lane:";

/// What `show` and `hide` take in every protocol: the words, and the name in a scenario.
pub(crate) const PARTS: [(&str, &str); 16] = [
    ("terms|term|ballots", "terms"),
    ("timers|timer", "timers"),
    ("logs|log", "logs"),
    ("routine messages|routine|heartbeats", "routine"),
    ("roles", "roles"),
    ("commits", "commits"),
    ("votes", "votes"),
    ("counts", "counts"),
    ("areas", "areas"),
    ("chart|the chart", "chart"),
    ("key|the key", "key"),
    ("rules", "rules"),
    ("clients", "clients"),
    ("boxes", "boxes"),
    ("links", "links"),
    (EMPHASIS, EMPHASIS),
];

type ReadWords = fn(&Cast<'_>, Words<'_>) -> Result<StoryLine, String>;

/// The keywords that words follow.
const COMMANDS: [(&str, ReadWords); 6] = [
    ("view", read_view),
    ("show", |cast, words| read_parts(cast, words, true)),
    ("hide", |cast, words| read_parts(cast, words, false)),
    ("goal", read_goal),
    ("using", read_tools),
    ("within", read_limit),
];

/// `None` if the line is about the run itself.
pub(super) fn read(cast: &Cast<'_>, line: &SourceLine) -> Option<Result<Statement, String>> {
    let begins_with_node = |kind: Prose| {
        kind.keyword().is_some_and(|it| it.split(' ').all(|word| cast.node(word).is_some()))
    };
    let command = |(keyword, read): (&str, ReadWords)| {
        Some(words::split(line.text_after(keyword)?).and_then(|words| read(cast, Words(&words))))
    };
    let read = match prose::read(&line.text) {
        Some((kind, text)) if !begins_with_node(kind) => read_prose(cast, kind, text),
        _ => COMMANDS.into_iter().find_map(command)?,
    };
    Some(read.map(Statement::Story))
}

/// Reads `begin` or `point at`; `None` if the line is neither.
pub(super) fn read_staging(
    cast: &Cast<'_>,
    line: &SourceLine,
) -> Option<Result<Statement, String>> {
    let read = match is_begin(line) {
        true => Ok(StoryLine::Begin),
        false if line.text_after(solutions::KEYWORD) == Some("") => {
            Err(solutions::MISPLACED.to_owned())
        }
        false => pointing::read(cast, pointing::text_of(line)?),
    };
    Some(read.map(Statement::Story))
}

fn is_begin(line: &SourceLine) -> bool {
    words::split(&line.text).is_ok_and(|words| Words(&words).are("begin"))
}

/// Whether a line tells the run, in whichever protocol.
pub(super) fn is_story_line(line: &SourceLine) -> bool {
    prose::read(&line.text).is_some()
        || is_begin(line)
        || line.text_after(solutions::KEYWORD).is_some()
        || pointing::text_of(line).is_some()
        || COMMANDS.iter().any(|(keyword, _)| line.text_after(keyword).is_some())
}

fn read_prose(cast: &Cast<'_>, kind: Prose, text: &str) -> Result<StoryLine, String> {
    let text = text.to_owned();
    Ok(match kind {
        Prose::Answer => read_answer(cast, &text)?,
        _ if text.is_empty() => return Err("the text is missing".to_owned()),
        Prose::Title => StoryLine::Title(text),
        Prose::Caption => StoryLine::Caption(text),
        Prose::Button => StoryLine::Button(text),
        Prose::Question => StoryLine::Question(text),
        Prose::Because => StoryLine::Because(text),
        Prose::Mistake => StoryLine::Mistake(text),
        Prose::Move => StoryLine::Move(text),
        Prose::Task => StoryLine::Task(text),
        Prose::Hint => StoryLine::TaskRule("hint", text.into()),
    })
}

fn read_view(cast: &Cast<'_>, mut words: Words<'_>) -> Result<StoryLine, String> {
    let (views, written) = (&cast.facts.views, words.text());
    let index = cast.take_one_of(&mut words, views);
    words
        .finish(StoryLine::View(views[index.ok_or_else(|| cast.unknown("view", &written, views))?]))
}

/// As in a line about fates, the names in pictures count only if the words need them.
fn read_parts(cast: &Cast<'_>, mut words: Words<'_>, is_shown: bool) -> Result<StoryLine, String> {
    if is_shown && words.take("only the lanes of|only the lane of") {
        let lane = |who| match who {
            Who::Node(node) => Ok(format!("{KEPT_LANE}{node}")),
            _ => Err("name the nodes that keep their lanes".to_owned()),
        };
        let lanes = cast.only_nodes(words)?.into_iter().map(lane).collect::<Result<_, _>>()?;
        return Ok(StoryLine::Show(lanes, false));
    }
    read_parts_with(cast, words, is_shown, messages::take_name)
        .or_else(|_| read_parts_with(cast, words, is_shown, messages::take_any_name))
}

fn read_parts_with(
    cast: &Cast<'_>,
    mut words: Words<'_>,
    is_shown: bool,
    take_name: messages::TakeName,
) -> Result<StoryLine, String> {
    let (mut parts, are_details) = (Vec::new(), words.take("details of"));
    while !words.is_empty() || parts.is_empty() {
        // `hide everything` leaves the messages and fields, but `show everything` brings them back.
        if is_shown && { words }.take(EVERYTHING) {
            parts.extend(cast.about().messages.iter().map(|kind| ["message:", kind.id].concat()));
            parts.extend(cast.facts.fields.iter().map(|id| ["field:", id].concat()));
            parts.extend([LABEL, FIGURE].map(str::to_owned));
        }
        parts.extend(take_part(cast, &mut words, take_name)?);
    }
    // To show the details is to hide the brief form.
    for part in parts.iter_mut().filter(|_| are_details) {
        let id = part.strip_prefix("message:").or_else(|| part.strip_prefix("field:"));
        let id = id.or((part.as_str() == "clients").then_some("clients"));
        *part = [BRIEF, id.ok_or("only clients, messages and fields have details")?].concat();
    }
    Ok(StoryLine::Show(parts, is_shown != are_details))
}

/// The names in a scenario of what the next words stand for.
fn take_part(
    cast: &Cast<'_>,
    words: &mut Words<'_>,
    take_name: messages::TakeName,
) -> Result<Vec<String>, String> {
    let fields = &cast.facts.fields;
    if words.take(EVERYTHING) {
        Ok(PARTS.iter().map(|(_, part)| (*part).to_owned()).collect())
    } else if words.take("the figure|figure") {
        Ok(vec![FIGURE.to_owned()])
    } else if words.take("the labels|the label") {
        let ids = Vec::from_iter(std::mem::take(&mut words.0).iter().map(|word| &*word.text));
        if ids.is_empty() || ids.contains(&"") {
            return Err("name a label by its id, which is on the page of the protocol".to_owned());
        }
        let known = cast.lab.labels(cast.about().id);
        if let Some(id) = ids.iter().find(|id| !known.iter().any(|it| it == *id)) {
            return Err(cast.unknown("label", id, &known));
        }
        Ok(ids.into_iter().map(|id| [LABEL, id].concat()).collect())
    } else if let Some((_, part)) = PARTS.iter().find(|(phrases, _)| words.take(phrases)) {
        Ok(vec![(*part).to_owned()])
    } else if let Some((_, kinds)) = take_name(cast, words) {
        let id = |kind: u8| cast.about().messages[usize::from(kind)].id;
        Ok(kinds.into_iter().map(|kind| ["message:", id(kind)].concat()).collect())
    } else if let Some(index) = cast.take_one_of(words, fields) {
        Ok(vec![["field:", fields[index]].concat()])
    } else {
        let names = Vec::from_iter(PARTS.iter().filter_map(|(it, _)| it.split('|').next()));
        let (word, names) = (quoted(words.first_text()), list(&names));
        Err(match words.is_empty() {
            true => format!("name a message, a field, or one of {names}"),
            false => format!("{word} is no message, no field, and none of {names}"),
        })
    }
}

/// Whether a part in a line `show` or `hide` stands for one that is hidden.
pub(crate) fn includes(part: &str, hidden: &str) -> bool {
    part == hidden || (part == LABEL && hidden.starts_with(LABEL))
}

/// Reads `Yes if x=1 is committed`.
fn read_answer(cast: &Cast<'_>, line: &str) -> Result<StoryLine, String> {
    let (text, rest) = prose::split_answer(line);
    let words = words::split(rest)?;
    let mut words = Words(&words);
    let (owned, exact) = (text.to_owned(), words::split_exactly(rest)?);
    let exact = Words(exact.get(1..).unwrap_or_default());
    let answer = match words.take("if").then(|| outcomes::read(cast, exact)) {
        None => words.finish(StoryLine::Answer(owned, None))?,
        Some(None) => StoryLine::Answer(owned, Some(conditions::read(cast, words)?)),
        Some(Some(Ok(keys))) => StoryLine::TimedAnswer(owned, keys),
        // A phrase of the protocol may end in a time too.
        Some(Some(Err(error))) => {
            StoryLine::Answer(owned, Some(conditions::read(cast, words).map_err(|_| error)?))
        }
    };
    if text.is_empty() { Err("the text of the answer is missing".to_owned()) } else { Ok(answer) }
}

/// Makes one caption of those that have only a `>` between them, as Markdown does.
pub(super) fn join_paragraphs(lines: &[SourceLine], read: &mut [ReadLine]) {
    for index in (2..read.len()).rev().filter(|index| lines[index - 1].caption() == Some("")) {
        if let [first, gap, second] = &mut read[index - 2..=index]
            && let Ok(Statement::Story(StoryLine::Caption(text))) = &mut first.statement
            && let Ok(Statement::Story(StoryLine::Caption(more))) = &second.statement
        {
            text.extend(["\n\n", more]);
            for line in [gap, second] {
                line.statement = Ok(Statement::Story(StoryLine::Paragraph));
            }
        }
    }
}
