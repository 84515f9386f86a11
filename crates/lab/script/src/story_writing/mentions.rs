//! Replaces the name of a node within one line, and leaves the rest as the author has written it.

use crate::playing::emphasis::{mentions, node_mentions};
use crate::reading::cast::{Cast, Who};
use crate::reading::patterns::as_word;
use crate::reading::pointing::{self, Pointed};
use crate::reading::prose::{self, plain_letter};
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::words::{self, Words};
use crate::reading::{self, lines, mistakes, solutions};
use faultline_kernel::NodeId;
use std::mem::discriminant;
use std::ops::Range;

/// Of so many mentions in a line, every choice is tried.
const CHOICES_MAX: usize = 6;

pub(super) struct Renaming<'a> {
    pub(super) before: &'a Cast<'a>,
    pub(super) after: &'a Cast<'a>,
    pub(super) node: NodeId,
}

fn replaced(text: &str, places: &[Range<usize>], word: &str) -> String {
    let (mut new, mut end) = (String::new(), 0);
    for place in places {
        new.extend([&text[end..place.start.max(end)], word]);
        end = place.end;
    }
    new + &text[end..]
}

impl Renaming<'_> {
    /// A line with the new name.
    pub(super) fn line(&self, line: &str, statement: &Result<Statement, String>) -> String {
        let bare = line.trim();
        let indent = &line[..line.len() - line.trim_start().len()];
        let split = |rest: &str| bare.split_at(bare.len() - rest.len());
        let text = prose::read(bare).map(|(_, text)| text);
        let text = text.or_else(|| prose::text_after(bare, "summary"));
        let new = match (statement, text) {
            (
                Ok(
                    Statement::Setting
                    | Statement::Story(
                        StoryLine::KnownAs(_) | StoryLine::View(_) | StoryLine::Show(..),
                    ),
                ),
                _,
            ) => {
                return line.to_owned();
            }
            (
                Ok(Statement::Story(StoryLine::Answer(..) | StoryLine::TimedAnswer(..))),
                Some(it),
            ) => {
                let (start, condition) = split(prose::split_answer(it).1);
                let (sign, answer) = start.split_at(bare.len() - it.len());
                [sign, &self.prose(answer), &self.condition(start, condition, statement)].concat()
            }
            (Ok(Statement::Story(_)), Some(text)) => [split(text).0, &self.prose(text)].concat(),
            (Ok(Statement::Story(StoryLine::Point(..))), _) => {
                let (target, callout) = bare.split_at(pointing::split_callout(bare).0.len());
                self.words("", target, statement) + &self.prose(callout)
            }
            _ => {
                let keywords = mistakes::KEYWORDS.iter().map(|(keyword, _)| *keyword);
                let keywords = keywords.chain([mistakes::EXAMPLE]);
                let keywords = keywords.filter(|it| self.before.node(it).is_none());
                let mut keywords = keywords.chain([solutions::KEYWORD]);
                let (start, rest) =
                    split(keywords.find_map(|it| prose::text_after(bare, it)).unwrap_or(bare));
                [start, &self.words("", rest, statement)].concat()
            }
        };
        [indent, &new].concat()
    }

    /// The line with each of its mentions replaced alone, from the last to the first.
    pub(super) fn single_changes(&self, line: &str) -> Vec<String> {
        let word = as_word(self.after.name(self.node));
        let places = self.places(line).into_iter().rev().take(CHOICES_MAX);
        places.map(|place| replaced(line, &[place], &word)).collect()
    }

    fn prose(&self, text: &str) -> String {
        let names = self.before.names_in_prose(self.node).into_iter();
        let places = names.flat_map(|old| node_mentions(text, old).map(|at| at..at + old.len()));
        let mut places = Vec::from_iter(places.filter(|place| !self.is_in_other_name(text, place)));
        places.sort_by_key(|place| place.start);
        places.dedup_by(|later, earlier| later.start < earlier.end);
        replaced(text, &places, self.after.name(self.node))
    }

    /// In a timed condition, a quotation is no node, so a value may need the node's id instead.
    fn condition(&self, start: &str, text: &str, meant: &Result<Statement, String>) -> String {
        let new = self.words(start, text, meant);
        let with_id = |place| replaced(text, &[place], &self.node.to_string());
        let others = self.places(text).into_iter().take(CHOICES_MAX).map(with_id);
        let mut all =
            [new.clone()].into_iter().chain(others.map(|it| self.words(start, &it, meant)));
        all.find(|it| self.is_read_alike(&[start, it].concat(), meant)).unwrap_or(new)
    }

    /// Words of the grammar, which follow `start` in their line.
    ///
    /// A value or an article can look like the name, so the reader decides which words are the
    /// node. Usually these are all that are spelled exactly like it; otherwise, or if the name
    /// is a number or a requested value, as few as possible.
    fn words(&self, start: &str, text: &str, meant: &Result<Statement, String>) -> String {
        let text = &self.without_ranges(text);
        let (places, word) = (self.places(text), as_word(self.after.name(self.node)));
        let is_exact =
            |it: &&Range<usize>| text[(*it).clone()].contains(self.before.name(self.node));
        let exact = replaced(text, &Vec::from_iter(places.iter().filter(is_exact).cloned()), &word);
        let mut choices = Vec::from_iter(0..1_u32 << places.len().min(CHOICES_MAX));
        choices.sort_by_key(|choice| choice.count_ones());
        let chosen = |choice: u32| {
            let all = places.iter().zip(0..CHOICES_MAX).filter(|(_, bit)| (choice >> bit) & 1 == 1);
            replaced(text, &Vec::from_iter(all.map(|(place, _)| place.clone())), &word)
        };
        let old = self.before.name(self.node);
        let has_values =
            old.parse::<u64>().is_ok() || self.before.labels.iter().any(|it| it == old);
        let first = (!has_values).then(|| exact.clone());
        let mut all = first.into_iter().chain(choices.into_iter().map(chosen));
        all.find(|it| self.is_read_alike(&[start, it].concat(), meant)).unwrap_or(exact)
    }

    fn is_read_alike(&self, line: &str, meant: &Result<Statement, String>) -> bool {
        let read = lines::all(line).next().map(|line| reading::read_statement(self.after, &line));
        let (Some(Ok(read)), Ok(meant)) = (read, meant) else { return false };
        let (Statement::Story(read), Statement::Story(meant)) = (&read, meant) else { return true };
        match (read, meant) {
            (StoryLine::TimedAnswer(_, one), StoryLine::TimedAnswer(_, other)) => one == other,
            (
                StoryLine::Point(Pointed::Part(one), _),
                StoryLine::Point(Pointed::Part(other), _),
            ) => one == other,
            (StoryLine::Point(one, _), StoryLine::Point(other, _)) => {
                discriminant(one) == discriminant(other)
            }
            _ => discriminant(read) == discriminant(meant),
        }
    }

    /// Where a text has the old name in any capitals, with its quotation marks.
    fn places(&self, text: &str) -> Vec<Range<usize>> {
        let [small, old] = [text, self.before.name(self.node)].map(str::to_ascii_lowercase);
        let quote = |letter: Option<char>| {
            letter.filter(|it| "\"'".contains(plain_letter(*it))).map(char::len_utf8)
        };
        let place = |(before, after): (&str, &str)| {
            let quotes = quote(before.chars().last()).zip(quote(after.chars().next()));
            let (left, right) = quotes.unwrap_or_default();
            before.len() - left..text.len() - after.len() + right
        };
        mentions(&small, &old).map(place).filter(|it| !self.is_in_other_name(text, it)).collect()
    }

    /// Whether a mention is a part of another name, as "Cache" is of "Cache 2".
    fn is_in_other_name(&self, text: &str, place: &Range<usize>) -> bool {
        let others = self.before.nodes().filter(|node| *node != self.node);
        let names = others.flat_map(|node| self.before.names_in_prose(node));
        let mut found = names.flat_map(|name| text.match_indices(name));
        found.any(|(at, name)| at <= place.start && place.end <= at + name.len())
    }

    /// Spells out each range such as `S1-3` that begins or ends with the node.
    fn without_ranges(&self, text: &str) -> String {
        let spelled = |written: &str| {
            let range = written.trim_end_matches([':', ',', '.']);
            let words = words::split(range).ok().filter(|words| words.len() == 1)?;
            let nodes = self.before.only_nodes(Words(&words)).ok()?;
            let [first, .., last] = nodes[..] else { return None };
            let name = |who: &Who| match who {
                Who::Node(node) => Some(as_word(self.before.name(*node))),
                _ => None,
            };
            let names = Vec::from_iter(nodes.iter().filter_map(name)).join(" ");
            [first, last].contains(&Who::Node(self.node)).then(|| names + &written[range.len()..])
        };
        let all = text.split(' ').map(|word| spelled(word).unwrap_or_else(|| word.to_owned()));
        Vec::from_iter(all).join(" ")
    }
}
