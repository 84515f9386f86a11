//! Which nodes are down or cut off, from the remarks in their rows and from sentences.

use super::keys::{Key, is_small_word, plain};
use super::lines::Line;
use super::rows::Row;
use super::words::{is_unspaced, split};
use super::{about, in_line};
use crate::state::{Presence, cut_off_smaller_sides};
use crate::texts::{list, text};
use faultline_scenario::Error;

/// What ends a side of a partition.
const ENDS_OF_SIDES: [char; 5] = ['|', '/', ')', '}', ']'];

/// A sentence such as `S1 and S2 are partitioned from S3`.
struct Statement {
    fault: Key,
    /// The rows that it names, in the groups that its signs and its verb separate.
    groups: Vec<Vec<usize>>,
}

/// The presence of the node in each row.
pub(super) fn presences(rows: &[Row], statements: &[Line]) -> Result<Vec<Presence>, Error> {
    let is_news = |key: &Key| key.is_fault() || *key == Key::Up;
    let mut faults: Vec<Option<Key>> =
        rows.iter().map(|row| row.conditions.iter().copied().rfind(is_news)).collect();
    let mut sides = Vec::new();
    for (number, line) in statements {
        let unclear = || in_line(*number, &about("ask-read-statement", line));
        for clause in line.split(';').flat_map(|part| part.split(". ")) {
            let Statement { fault, groups } = Statement::read(clause, rows).ok_or_else(unclear)?;
            // Several nodes that are cut off may still reach each other.
            let is_group = fault == Key::CutOff && groups.concat().len() > 1;
            let fault = if is_group { Key::Partition } else { fault };
            if fault == Key::Down || groups.len() == 1 {
                for row in groups.concat() {
                    faults[row] = faults[row].filter(|it| *it == Key::Down).or(Some(fault));
                }
            } else if sides.is_empty() && is_partition(&groups, rows) {
                sides = groups;
            } else {
                return Err(unclear());
            }
        }
    }
    check_partitioned(rows, &faults)?;
    let presence = |fault: &Option<Key>| match fault {
        Some(Key::Down) => Presence::Down,
        Some(Key::CutOff | Key::Partition) => Presence::CutOff,
        _ => Presence::Up,
    };
    let mut presences: Vec<Presence> = faults.iter().map(presence).collect();
    cut_off_smaller_sides(&mut presences, &sides, |row| rows[row].votes());
    Ok(presences)
}

/// Whether each voter is in exactly one group. Anything else is about single links.
fn is_partition(groups: &[Vec<usize>], rows: &[Row]) -> bool {
    let named = groups.concat();
    let count = |row: usize| named.iter().filter(|it| **it == row).count();
    (0..rows.len()).all(|row| count(row) == 1 || count(row) == 0 && !rows[row].votes())
}

/// Whether partitioned nodes reach each other matters only if they are a majority.
fn check_partitioned(rows: &[Row], faults: &[Option<Key>]) -> Result<(), Error> {
    let voters = || rows.iter().zip(faults).filter(|(row, _)| row.votes());
    let apart = voters().filter(|(_, fault)| **fault == Some(Key::Partition));
    let names: Vec<&str> = apart.map(|(row, _)| row.name.as_str()).collect();
    if 2 * names.len() > voters().count() {
        return Err(Error::new(text!("ask-read-partitioned", nodes = list(names))));
    }
    Ok(())
}

impl Statement {
    /// `None` if the clause says anything more than that some nodes have one fault.
    fn read(clause: &str, rows: &[Row]) -> Option<Self> {
        let (mut fault, mut groups) = (None, Vec::<Vec<usize>>::new());
        let mut is_about_leader = false;
        for side in clause.split(ENDS_OF_SIDES) {
            groups.push(Vec::new());
            let (words, mut at) = (split(side), 0);
            while let Some(word) = words.get(at) {
                let named = named_row(&words[at..], rows);
                at += named.map_or(1, |(_, length)| length);
                match (named, Key::of(word)) {
                    (_, Some(Key::Leader)) if named.is_none_or(|it| it.1 == 1) => {
                        is_about_leader = true;
                    }
                    // In `a server has crashed`, the first word is no name.
                    (Some(_), _) if word.eq_ignore_ascii_case("a") && is_noun(words.get(at)) => {
                        return None;
                    }
                    (Some((row, _)), _) => groups.last_mut()?.push(row),
                    (_, Some(key)) if key.is_fault() && *fault.get_or_insert(key) == key => {
                        groups.push(Vec::new());
                    }
                    _ if is_small_word(word) => {}
                    _ => return None,
                }
            }
        }
        groups.retain(|group| !group.is_empty());
        if is_about_leader {
            // With a name beside it, `the leader` may be that node or another one.
            let mut leaders = (0..rows.len()).filter(|row| rows[*row].is_leader());
            let leader = leaders.next().filter(|_| leaders.next().is_none());
            match (&groups.concat()[..], leader) {
                ([], Some(leader)) => groups.push(vec![leader]),
                ([named], Some(leader)) if *named == leader => {}
                _ => return None,
            }
        }
        (!groups.is_empty()).then_some(Self { fault: fault?, groups })
    }
}

fn is_noun(word: Option<&String>) -> bool {
    matches!(word.and_then(|word| Key::of(word)), Some(Key::Node | Key::Leader))
}

/// The row whose name these words begin with, and how many words that takes.
fn named_row(words: &[String], rows: &[Row]) -> Option<(usize, usize)> {
    let first = words.first()?;
    let by_name = |(index, row): (usize, &Row)| {
        let name = split(&row.name);
        let written = words.get(..name.len()).filter(|it| !it.is_empty())?;
        // A single letter in the other case may be a word, such as the Spanish `y`.
        let is_same = |(one, other): (&String, &String)| {
            one == other || one.len() > 1 && plain(one) == plain(other)
        };
        name.iter().zip(written).all(is_same).then_some((index, name.len()))
    };
    // `server 2` and `节点S2` are S2.
    let bare = first.trim_start_matches(is_unspaced);
    let is_meant = |row: &Row| {
        row.name == bare || row.name.trim_start_matches(|it: char| !it.is_ascii_digit()) == bare
    };
    let mut meant = (0..rows.len()).filter(|it| !bare.is_empty() && is_meant(&rows[*it]));
    let by_number = meant.next().filter(|_| meant.next().is_none()).map(|row| (row, 1));
    rows.iter().enumerate().filter_map(by_name).max_by_key(|(_, length)| *length).or(by_number)
}
