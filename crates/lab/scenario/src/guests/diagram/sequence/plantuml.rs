//! The lines of a sequence diagram of PlantUML. Its preprocessor is not run.

use super::{
    Arrow, Block, Builder, Delivery, Line, Participant, Statement, first_word, is_among,
    other_kinds, unknown,
};
use crate::guests::diagram::reading::{about, at};
use crate::guests::diagram::{Diagram, TextError};

const PARTICIPANTS: &str = "participant actor boundary control entity database collections queue";
const GROUPS: &str = "alt opt loop par par2 critical group partition break";
const NOTES: &str = "note hnote rnote ref";
const STYLES: &str = "autonumber hide show skin scale ignore box endbox !theme !pragma";
const CAPTIONS: &str = "header footer caption legend mainframe";
/// The marks at the right end of an arrow, and those at its left end.
const RIGHT_HEADS: [char; 3] = ['>', '\\', '/'];
const LEFT_HEADS: [char; 3] = ['<', '\\', '/'];

type Ends<'a> = [Option<Participant<'a>>; 2];

#[derive(Default)]
struct Reader<'a, 'lines> {
    lines: std::slice::Iter<'lines, Line<'a>>,
    /// The messages that have activated their receivers. `return` answers the last of them.
    calls: Vec<Ends<'a>>,
    last_message: Option<Ends<'a>>,
    activates_always: bool,
    /// For each open block, whether `else` begins a part of it that runs in parallel.
    blocks: Vec<bool>,
    /// Whether a text of several lines has no end.
    lacks_end: bool,
    /// Whether the latest message destroys its receiver.
    destroys: bool,
}

pub(super) fn read(lines: &[Line<'_>]) -> Result<Diagram, TextError> {
    let joined = join_continued(lines);
    let (lines, mut builder) = (without_comments(&joined), Builder::default());
    let mut reader = Reader { lines: lines.iter(), ..Reader::default() };
    while let Some(&line) = reader.lines.next() {
        let (number, text) = line;
        let is_parallel = text.starts_with('&');
        if is_parallel {
            builder.add(line, Statement::Parallel)?;
        }
        // These marks align a line with the previous one, or give it a name.
        let text = text.trim_start_matches(['&', '/', ' ', '\t']);
        let text = after_brackets(text, "{", "}").unwrap_or(text).trim();
        let head = text.split(':').next().unwrap_or(text);
        let statement = match reader.message(text).filter(|_| !head.ends_with("[*]")) {
            // A hidden arrow only makes space.
            Some(_) if head.contains("[hidden]") => Statement::Style,
            Some((left, arrow)) => {
                // Participants appear in the order in which they are written.
                left.map_or(Ok(()), |left| builder.add(line, Statement::Declare(left)))?;
                let next = reader.lines.as_slice().first();
                if arrow.slant > 0 && !is_parallel && next.is_none_or(|it| !it.1.starts_with('&')) {
                    builder.add(line, Statement::Remark("diagram-remark-delay"))?;
                }
                if reader.destroys {
                    builder.add(line, Statement::Remark("diagram-remark-destroyed"))?;
                }
                Statement::Message(arrow)
            }
            None => match other_kinds::error((number, text)) {
                Some(error) => return Err(error),
                None => reader.statement(text).ok_or_else(|| unknown(line))?,
            },
        };
        if reader.lacks_end {
            return Err(at(Some(number))(about("diagram-error-no-end", text)));
        }
        builder.add(line, statement)?;
    }
    builder.finish()
}

/// Whether a word begins a line of a sequence diagram that can have any text.
pub(super) fn is_keyword(word: &str) -> bool {
    let others = "title else also end return create newpage skinparam sprite left right center";
    [PARTICIPANTS, GROUPS, NOTES, STYLES, CAPTIONS, others].iter().any(|list| is_among(word, list))
}

/// A line that ends with a single backslash goes on in the next one.
fn join_continued(lines: &[Line<'_>]) -> Vec<(usize, String)> {
    let mut joined: Vec<(usize, String)> = Vec::new();
    let mut continued_at = None;
    for &(number, text) in lines {
        let start = text.strip_suffix('\\').filter(|start| !start.ends_with('\\'));
        match joined.last_mut() {
            Some((_, last)) if continued_at == Some(number) => last.push_str(start.unwrap_or(text)),
            _ => joined.push((number, start.unwrap_or(text).to_owned())),
        }
        continued_at = start.map(|_| number + 1);
    }
    joined
}

fn without_comments(lines: &[(usize, String)]) -> Vec<Line<'_>> {
    let (mut kept, mut is_in_comment) = (Vec::new(), false);
    for (number, text) in lines {
        let mut text = text.as_str();
        if is_in_comment || text.starts_with("/'") {
            let rest = text.split_once("'/").map(|(_, rest)| rest.trim());
            (is_in_comment, text) = (rest.is_none(), rest.unwrap_or_default());
        } else if text.ends_with("'/") {
            text = text.rsplit_once("/'").map_or(text, |(before, _)| before.trim());
        }
        if !text.is_empty() && !["'", "```", "@start"].iter().any(|it| text.starts_with(it)) {
            kept.push((*number, text));
        }
    }
    kept
}

impl<'a> Reader<'a, '_> {
    fn statement(&mut self, text: &'a str) -> Option<Statement<'a>> {
        let (word, rest) = first_word(text);
        let (second, after_second) = first_word(rest);
        Some(match word.as_str() {
            "create" if is_among(&second, PARTICIPANTS) => self.declaration(after_second)?,
            word if word == "create" || is_among(word, PARTICIPANTS) => self.declaration(rest)?,
            "title" if rest.is_empty() => Statement::Title(self.text_until(&["endtitle"])),
            "title" => Statement::Title(rest.trim_start_matches(':').into()),
            word if is_among(word, NOTES) => match self.note(rest)? {
                // A reference stands for messages that are not written here.
                Statement::Heading(..) if word == "ref" => Statement::LeftOut,
                note => note,
            },
            word if is_among(word, GROUPS) => {
                let block = match word {
                    "par" | "par2" => Block::Parallel,
                    "break" => Block::Exception,
                    _ => Block::Once,
                };
                self.blocks.push(block == Block::Parallel);
                Statement::Open(block)
            }
            "else" | "also" if self.blocks.last() == Some(&true) => Statement::Style,
            "else" => Statement::Else,
            "end" if second == "box" => Statement::Style,
            "end" => self.blocks.pop().map(|_| Statement::End)?,
            "return" => {
                let [caller, callee] = self.calls.pop().or(self.last_message)?;
                let (ends, delivery) = ([callee, caller], Delivery::Arrives);
                Statement::Message(Arrow { ends, label: rest, delivery, slant: 0 })
            }
            "activate" => {
                let (callee, _) = participant(rest)?;
                let caller = self.last_message.and_then(|[caller, _]| caller);
                self.calls.push([caller, Some(callee)]);
                Statement::Declare(callee)
            }
            "deactivate" | "destroy" => {
                self.deactivate(participant(rest).map(|(callee, _)| callee));
                match word.as_str() {
                    "destroy" => Statement::Remark("diagram-remark-destroyed"),
                    _ => Statement::Style,
                }
            }
            "autoactivate" => {
                self.activates_always = second != "off";
                Statement::Style
            }
            "left" | "right" | "center" if is_among(&second, CAPTIONS) => self.decoration(rest)?,
            _ => self.decoration(text)?,
        })
    }

    /// A line that has no events, with the further lines that belong to it.
    fn decoration(&mut self, text: &str) -> Option<Statement<'a>> {
        let (word, rest) = first_word(text.trim_start_matches("!unquoted "));
        let is_place = |word: &str| is_among(word, "left right top bottom center");
        let (end, statement) = match word.as_str() {
            "skinparam" | "sprite" => (rest.ends_with('{').then_some("}".into()), Statement::Style),
            "<style>" => (Some("</style>".to_owned()), Statement::Style),
            "!procedure" | "!function" | "!definelong" if !rest.contains("!return") => {
                (Some(word.replace('!', "!end")), Statement::LeftOut)
            }
            word if is_among(word, CAPTIONS) => {
                let goes_on = rest.split_whitespace().all(is_place);
                (goes_on.then(|| ["end", word].concat()), Statement::LeftOut)
            }
            word if is_among(word, STYLES) || text.starts_with("||") => (None, Statement::Style),
            "newpage" => (None, Statement::Heading(Vec::new(), rest.into())),
            _ if ["==", "...", "…"].iter().any(|start| text.starts_with(start)) => {
                (None, Statement::Heading(Vec::new(), text.trim_matches(['.', '…', '=']).into()))
            }
            _ if text.trim_matches(['.', '=']).is_empty() => (None, Statement::Style),
            _ if text.starts_with('!') || text.starts_with("<->") => (None, Statement::LeftOut),
            _ => return None,
        };
        if let Some(end) = end {
            self.text_until(&[&end]);
        }
        Some(statement)
    }

    /// Takes the lines up to one of these, in which spaces and capitals make no difference.
    fn text_until(&mut self, ends: &[&str]) -> String {
        let mut text = Vec::new();
        for (_, line) in self.lines.by_ref() {
            if ends.contains(&line.to_lowercase().replace(char::is_whitespace, "").as_str()) {
                return text.join(" ");
            }
            text.push(*line);
        }
        self.lacks_end = true;
        String::new()
    }

    fn declaration(&mut self, text: &'a str) -> Option<Statement<'a>> {
        let (participant, rest) = participant(text)?;
        if rest.ends_with('[') {
            self.text_until(&["]"]);
        }
        // A brace begins the body of an entity in another kind of diagram.
        (!rest.ends_with('{')).then_some(Statement::Declare(participant))
    }

    fn note(&mut self, text: &'a str) -> Option<Statement<'a>> {
        let (side, rest) = first_word(without_style(text));
        let (word, after_word) = first_word(rest);
        let place = if word == "of" { after_word } else { rest };
        let (owner, rest) = participant(place).map_or((None, place), |(it, rest)| (Some(it), rest));
        let text = match rest.split_once(':') {
            _ if !is_among(&side, "left right over across top bottom") => return None,
            Some((_, text)) => text.to_owned(),
            None => self.text_until(&["endnote", "endhnote", "endrnote", "endref"]),
        };
        Some(match owner {
            _ if side == "across" => Statement::Heading(Vec::new(), text),
            _ if rest.starts_with(',') => Statement::Heading(participants(place), text),
            Some(owner) => Statement::Note(owner, text),
            None => Statement::NoteAtMessage { is_left: side == "left", text },
        })
    }

    /// The message of a line, after the participant that is written first.
    fn message(&mut self, text: &'a str) -> Option<(Option<Participant<'a>>, Arrow<'a>)> {
        let (left, rest) = arrow_end(text, ['[', '?']);
        let (shaft, slant, rest) = shaft(rest)?;
        let (right, rest) = arrow_end(rest, [']', '?']);
        let (marks, label) = rest.split_once(':').unwrap_or((rest, ""));
        let is_mark = |letter: char| letter.is_whitespace() || "+-*!".contains(letter);
        if !without_style(marks.trim_start_matches(is_mark)).is_empty() {
            return None;
        }
        let bare = shaft.trim_matches(['o', 'x']);
        let arrival = |is_lost| if is_lost { Delivery::Lost } else { Delivery::Arrives };
        let (ends, delivery) = match (bare.starts_with(LEFT_HEADS), bare.ends_with(RIGHT_HEADS)) {
            (true, true) => ([left, right], Delivery::BothWays),
            (false, true) => ([left, right], arrival(shaft.ends_with('x'))),
            (true, false) => ([right, left], arrival(shaft.starts_with('x'))),
            (false, false) => return None,
        };
        let is_reply = shaft.contains("--");
        let is_automatic = self.activates_always && !marks.contains(['+', '-', '*', '!']);
        if marks.contains("--") || is_automatic && is_reply {
            self.deactivate(ends[0]);
        }
        if marks.contains("++") || is_automatic && !is_reply {
            self.calls.push(ends);
        }
        self.last_message = Some(ends);
        self.destroys = marks.contains("!!");
        Some((left, Arrow { ends, label, delivery, slant }))
    }

    /// Ends the last call to this participant, or to any if none is named.
    fn deactivate(&mut self, named: Option<Participant<'a>>) {
        let is_meant = |[_, callee]: &Ends<'a>| {
            named.is_none_or(|named| callee.is_some_and(|callee| callee.id == named.id))
        };
        if let Some(index) = self.calls.iter().rposition(is_meant) {
            self.calls.remove(index);
        }
    }
}

/// A participant, or else the edge of the diagram, and the rest of the text.
fn arrow_end(text: &str, edges: [char; 2]) -> (Option<Participant<'_>>, &str) {
    match participant(text) {
        Some((participant, rest)) => (Some(participant), rest),
        None => (None, text.trim_start_matches(edges).trim_start()),
    }
}

/// The arrow at the start of a text, without its colour; its slant; and the rest.
fn shaft(text: &str) -> Option<(String, u32, &str)> {
    let (mut shaft, mut slant, mut rest) = (String::new(), 0, text);
    while let Some(letter) = rest.chars().next() {
        let after = &rest[letter.len_utf8()..];
        // A cross or a circle stands apart from the name, which may begin with the same letter.
        let is_apart = after.starts_with([' ', '\t', ']', '?'])
            && !after.trim_start().starts_with([':', '+', '-']);
        let is_tip = "ox".contains(letter) && (shaft.is_empty() || is_apart);
        let is_slant = after.starts_with(|next: char| next.is_ascii_digit());
        if is_tip || "-<>\\/".contains(letter) {
            shaft.push(letter);
            rest = after;
        } else if !shaft.is_empty()
            && let Some(after) = after_brackets(rest, "[", "]")
        {
            rest = after;
        } else if is_slant && let Some(after) = after_brackets(rest, "(", ")") {
            slant = rest[1..rest.len() - after.len() - 1].trim().parse().unwrap_or(u32::MAX);
            rest = after;
        } else {
            break;
        }
    }
    shaft.contains('-').then_some((shaft, slant, rest.trim_start()))
}

/// `A`, `"A long name"`, `Alice as A`, `"A long name" as A` or `A as "A long name"`, and the rest.
fn participant(text: &str) -> Option<(Participant<'_>, &str)> {
    let (first, rest) = name(text)?;
    let (word, alias) = first_word(rest);
    if word != "as" {
        return Some((Participant::new(first), rest));
    }
    let (second, rest) = name(alias)?;
    let is_name_last = alias.starts_with('"') && !text.starts_with('"');
    let (id, name) = if is_name_last { (first, second) } else { (second, first) };
    Some((Participant { id, name: Some(name) }, rest))
}

/// The participants of a list such as `A, B`.
fn participants(text: &str) -> Vec<Participant<'_>> {
    let all = std::iter::successors(participant(text), |(_, rest)| {
        participant(rest.strip_prefix(',')?.trim_start())
    });
    all.map(|(participant, _)| participant).collect()
}

fn name(text: &str) -> Option<(&str, &str)> {
    let is_end = |letter: char| {
        letter.is_whitespace() || letter.is_ascii_punctuation() && !"_.@".contains(letter)
    };
    let (name, rest) = match text.strip_prefix(['"', '“']) {
        Some(quoted) => quoted.split_once(['"', '”'])?,
        None => text.split_at(text.find(is_end).unwrap_or(text.len())),
    };
    (!name.is_empty()).then_some((name, rest.trim_start()))
}

/// Without a stereotype and a colour at its start.
fn without_style(text: &str) -> &str {
    let text = after_brackets(text, "<<", ">>").unwrap_or(text).trim_start();
    let colour = text.strip_prefix('#');
    colour.map_or(text, |rest| rest.trim_start_matches(char::is_alphanumeric).trim_start())
}

fn after_brackets<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    Some(text.strip_prefix(open)?.split_once(close)?.1)
}
