//! The counts of one word, from the pieces that have it to the result.

use super::flow::{Progress, about_word, followed_word};
use super::{Moment, about_task};
use crate::mapreduce::protocol_info::INFO;
use crate::mapreduce::{Content, Task, word_count};
use crate::shared::presentation::past_messages::arrived;
use alloc::string::ToString;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tint, Tree};

/// How many answers with the same counts are shown.
const ANSWERS_MAX: usize = 3;

/// What a reduce task reads from: a map task, or an answer with the counts of several.
#[derive(Clone, Copy)]
struct Source {
    /// Its first piece, and the reduce task that it is for.
    piece: u32,
    partition: u32,
    /// Its place in the tree.
    place: usize,
    /// How often it has the word.
    count: u32,
    is_read: bool,
}

pub(super) fn tree(moment: &Moment<'_>) -> Tree {
    let config = moment.config;
    let progress = Progress::of(moment);
    let word = followed_word(config);
    let right = word_count::count_alone(config).get(word).copied().unwrap_or(0);
    let levels = ["input", "map-phase", "reduce-phase", "result"];
    let mut tree = progress.tree(about_word("one-word", word, right), &levels);
    let mut sources = Vec::new();
    for piece in 0..config.map_tasks {
        let Some(&count) = word_count::map(piece).get(word) else { continue };
        let place = progress.add_map(&mut tree, piece);
        let partition = word_count::partition(word, piece, config);
        let branch = &mut tree.branches[place];
        if progress.output(piece).is_some() {
            branch.cell.filled = true;
            branch.lines = Vec::from([about_word("times", word, count)]);
        }
        if config.sabotage.scatter_words {
            branch.lines.push(about_task("goes-to", Task::Reduce(partition)));
        }
        let is_read = progress.has_read(partition, piece);
        sources.push(Source { piece, partition, place, count, is_read });
    }
    // Where an answer may be added twice, the answers are what has to be seen.
    if config.sabotage.count_copies {
        tree.levels.insert(2, Phrase::new("answers"));
        sources = add_answers(moment, &progress, &mut tree, &sources);
    }
    let first = tree.branches.len();
    for partition in 0..config.reduce_tasks {
        let own: Vec<&Source> = sources.iter().filter(|it| it.partition == partition).collect();
        tree.branches.extend((!own.is_empty()).then(|| sum(&progress, partition, &own)));
    }
    tree.branches.push(result(&progress, right, (first..tree.branches.len()).collect()));
    tree
}

/// A box for each answer, which has the counts of all map tasks of one worker.
fn add_answers(
    moment: &Moment<'_>,
    progress: &Progress<'_>,
    tree: &mut Tree,
    maps: &[Source],
) -> Vec<Source> {
    let holder = |map: &Source| progress.output(map.piece).map(|(id, _)| id);
    let mut sources = Vec::new();
    for maps in
        maps.chunk_by(|one, next| holder(one) == holder(next) && one.partition == next.partition)
    {
        let (first, count) = (maps[0], maps.iter().map(|map| map.count).sum());
        let reader = progress.reader(first.partition);
        let parts = reader.iter().flat_map(|(_, task)| &task.parts);
        let added = parts.filter(|(piece, _)| *piece == first.piece).count();
        let reader = reader.map(|(id, _)| id);
        let under_way = moment.in_flight.iter().filter(|(_, to, message)| {
            let Content::Output { parts, .. } = &message.content else { return false };
            reader == Some(*to) && parts.iter().any(|(piece, _)| *piece == first.piece)
        });
        let reads = holder(&first).map(|holder| arrived(moment.past, &INFO, holder, "read"));
        let asked = reads.iter().flatten().filter(|read| Some(read.from) == reader).count();
        let answers = added + under_way.count();
        for index in 0..answers.clamp(1, ANSWERS_MAX) {
            let (id, tint) = match index {
                _ if answers == 0 => ("no-result", Tint::Quiet),
                _ if index >= added => ("answer-under-way", Tint::Plain),
                0 => ("answer", Tint::Plain),
                _ => ("answer", Tint::Warning),
            };
            let name = Phrase::new(id).with("number", index as u64 + 1);
            let mut branch = Branch::new(Cell::new(name, tint, index < added), None);
            branch.parents = maps.iter().map(|map| map.place).collect();
            if answers > 0 {
                branch.lines.push(about_word("times", followed_word(moment.config), count));
            }
            if (1..asked).contains(&index) {
                branch.lines.push(Phrase::new("asked-again").with("worker", reader));
            }
            let place = tree.branches.len();
            sources.push(Source { place, count, is_read: index < added, ..first });
            tree.branches.push(branch);
        }
    }
    sources
}

/// A reduce task with its sum, in which a count that it has not read is a question mark.
fn sum(progress: &Progress<'_>, partition: u32, sources: &[&Source]) -> Branch {
    let parents = sources.iter().map(|source| source.place).collect();
    let awaited = sources.iter().filter(|it| !it.is_read).map(|source| source.place).collect();
    let mut branch = progress.reduce(partition, parents, awaited);
    let term = |it: &&Source| if it.is_read { it.count.to_string() } else { '?'.to_string() };
    let terms = Phrase::text(sources.iter().map(term).collect::<Vec<_>>().join(" + "));
    let total = progress.sums(partition).get(followed_word(progress.config)).copied().unwrap_or(0);
    let equation = Phrase::new("sum").with_phrase("terms", terms.clone()).with("count", total);
    branch.lines.push(if branch.cell.filled { equation } else { terms });
    let reader = progress.reader(partition);
    branch.lines.extend(reader.map(|(id, _)| Phrase::new("on-worker").with("worker", id)));
    branch
}

/// What the coordinator has got for the word. It warns unless that is the one right count.
fn result(progress: &Progress<'_>, right: u32, reduces: Vec<usize>) -> Branch {
    let word = followed_word(progress.config);
    let all = (0..progress.config.reduce_tasks).filter_map(|partition| progress.result(partition));
    let counts: Vec<u32> = all.filter_map(|sums| sums.get(word).copied()).collect();
    let mut branch = Branch::new(Cell::new(Phrase::new("no-result"), Tint::Quiet, false), None);
    if counts.len() < reduces.len() {
        branch.awaited.clone_from(&reduces);
    } else {
        let entries = Phrase::list(counts.iter().map(|count| about_word("times", word, *count)));
        let is_right = counts == [right];
        branch.cell = Cell::new(entries, if is_right { Tint::Good } else { Tint::Warning }, true);
        branch.lines.extend((!is_right).then(|| about_word("should-be", word, right)));
    }
    branch.parents = reduces;
    branch
}
