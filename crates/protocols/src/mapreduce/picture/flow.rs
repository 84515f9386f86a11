//! The data of the last job: each piece of the text, its counts, and their sums. The focus
//! `word` follows a single word.

use super::{coordinator, task_name};
use crate::mapreduce::protocol_info::note;
use crate::mapreduce::{Config, Counts, MapReduce, Node, Task, TaskPhase, Worker, WorkerTask};
use crate::mapreduce::{Job, reduce_task, word_count};
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Illustrated, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, ShortText, Value};

/// How many sums stand in one line.
const WORDS_PER_LINE: usize = 2;

/// The counts of so few pieces have space for two lines each.
pub(super) const FEW_PIECES: u32 = 3;

/// What the nodes hold of the last job.
struct Progress<'a> {
    config: &'a Config,
    job: Option<&'a Job>,
    workers: Vec<(NodeId, &'a Worker)>,
    /// The numbers of the map tasks whose counts were added once more.
    doubled: Vec<Value>,
    /// The only word that is shown.
    word: Option<&'static str>,
}

pub(super) fn tree(moment: &Illustrated<'_, MapReduce>) -> Tree {
    let (config, job) = (moment.config, coordinator(moment).map(|it| &it.job));
    let workers = moment.nodes().filter_map(|(member, node, _)| match node? {
        Node::Worker(worker) => Some((member.id, worker)),
        Node::Coordinator(_) => None,
    });
    let mut workers: Vec<_> = workers.collect();
    let last =
        workers.iter().map(|(_, worker)| worker.job).chain(job.map(|job| job.began_at)).max();
    workers.retain(|(_, worker)| Some(worker.job) == last);
    let notes = moment.past.notes(&[note::BEGINS, note::COUNTS_COPY]);
    let copies = notes.iter().rev().take_while(|it| it.2.kind == note::COUNTS_COPY);
    let word = (moment.focus == "word").then(|| followed_word(config));
    let progress =
        Progress { config, job, workers, doubled: copies.map(|it| it.2.args[0]).collect(), word };
    let mut tree = Tree::new(word.map_or(Phrase::new("flow"), |word| {
        let count = word_count::count_alone(config).get(word).copied().unwrap_or(0);
        about_word("one-word", word, count)
    }));
    tree.levels = ["input", "map-phase", "reduce-phase"].map(Phrase::new).into();
    let mut maps = Vec::new();
    for piece in (0..config.map_tasks).filter(|piece| word.is_none_or(|it| has(*piece, it))) {
        let text = piece_text(piece);
        let place = tree.branches.len();
        tree.branches.push(Branch::new(Cell::new(text, Tint::Quiet, false), None));
        tree.branches.push(progress.map(piece, place));
        maps.push((piece, place + 1));
    }
    for partition in 0..config.reduce_tasks {
        let gets =
            |piece| word.is_none_or(|it| word_count::partition(it, piece, config) == partition);
        let parents: Vec<usize> = maps.iter().filter(|it| gets(it.0)).map(|it| it.1).collect();
        tree.branches.extend((!parents.is_empty()).then(|| progress.reduce(partition, &parents)));
    }
    tree
}

pub(super) fn piece_text(piece: u32) -> Phrase {
    Phrase::text(word_count::words(piece).collect::<Vec<_>>().join(" "))
}

fn has(piece: u32, word: &str) -> bool {
    word_count::words(piece).any(|it| it == word)
}

/// A word of few pieces where some may be added twice, and otherwise one of the first piece.
fn followed_word(config: &Config) -> &'static str {
    let is_rare = config.sabotage.count_copies && (0..config.map_tasks).any(|it| has(it, "he"));
    if is_rare { "he" } else { "wood" }
}

fn about_word(id: &'static str, word: &str, count: u32) -> Phrase {
    Phrase::new(id).with_phrase("word", Phrase::text(String::from(word))).with("count", count)
}

impl Progress<'_> {
    fn lines(&self, counts: &Counts, words_per_line: usize) -> Vec<Phrase> {
        if let Some(word) = self.word {
            return [about_word("times", word, counts.get(word).copied().unwrap_or(0))].into();
        }
        let counts: Vec<_> = counts.iter().map(|it| about_word("count", it.0, *it.1)).collect();
        counts.chunks(words_per_line).map(|line| Phrase::list(line.iter().cloned())).collect()
    }

    /// The workers whose last task is this one.
    fn at(&self, task: Task) -> impl Iterator<Item = (NodeId, &WorkerTask)> {
        let tasks =
            self.workers.iter().filter_map(|(id, worker)| Some((*id, worker.task.as_ref()?)));
        tasks.filter(move |(_, own)| own.task == task)
    }

    /// A map task is filled while a worker has its output, and if something is wrong with it.
    fn map(&self, piece: u32, input: usize) -> Branch {
        let task = Task::Map(piece);
        let known = self.job.and_then(|job| *job.map_output.get(piece as usize)?);
        let outputs =
            self.workers.iter().filter_map(|(id, it)| Some((*id, it.map_output.get(&piece)?)));
        let outputs: Vec<(NodeId, &Counts)> = outputs.collect();
        let working = self.at(task).filter(|(_, own)| own.phase != TaskPhase::Finished);
        let mut nodes: Vec<NodeId> =
            outputs.iter().map(|it| it.0).chain(working.map(|it| it.0)).collect();
        nodes.dedup();
        let output = outputs.iter().max_by_key(|(id, _)| Some(*id) == known);
        let per_line = if self.config.map_tasks <= FEW_PIECES { 3 } else { usize::MAX };
        let (tint, lines) = match (output, nodes.first(), known) {
            (Some((id, counts)), ..) => (Tint::node(*id), self.lines(counts, per_line)),
            (_, Some(id), _) => (Tint::node(*id), [Phrase::new("counting")].into()),
            (.., Some(id)) => (Tint::Warning, [Phrase::new("lost").with("worker", id)].into()),
            (None, None, None) => (Tint::Quiet, [Phrase::new("waiting")].into()),
        };
        let partition_of = |piece| word_count::partition("a", piece, self.config);
        let flaws = [
            (self.doubled.contains(&task.named()[1]), "added-twice"),
            (partition_of(piece) != partition_of(0), "other-rule"),
            (tint == Tint::Warning, "is-lost"),
        ];
        let (name, tint) = match flaws.iter().find(|it| it.0) {
            Some((_, id)) => (Phrase::new(id).with_phrase("task", task_name(task)), Tint::Warning),
            // Amber is left to the flaw.
            None if self.config.sabotage.scatter_words || self.config.sabotage.count_copies => {
                (task_name(task), if output.is_some() { Tint::Plain } else { tint })
            }
            None => (task_name(task), tint),
        };
        let is_filled = output.is_some() || tint == Tint::Warning;
        let mut branch = Branch::new(Cell::new(name, tint, is_filled), Some(input));
        (branch.lines, branch.nodes) = (lines, nodes);
        branch
    }

    /// A reduce task is filled once it has read something.
    fn reduce(&self, partition: u32, maps: &[usize]) -> Branch {
        let task = Task::Reduce(partition);
        let result = self.job.and_then(|job| job.results.get(partition as usize)?.as_ref());
        let first = self.at(task).max_by_key(|(_, own)| own.pieces_read());
        let sums =
            result.cloned().or(first.map(|(_, own)| reduce_task::result(own))).unwrap_or_default();
        let tint = result.map(|_| Tint::Good).or(first.map(|(id, _)| Tint::node(id)));
        let wrong = self.word.filter(|_| result.is_some()).and_then(|word| {
            let right = *word_count::count_alone(self.config).get(word)?;
            (sums.get(word) != Some(&right)).then(|| about_word("should-be", word, right))
        });
        let tint = wrong.as_ref().map(|_| Tint::Warning).or(tint);
        let cell =
            Cell::new(self.heading(partition), tint.unwrap_or(Tint::Quiet), !sums.is_empty());
        let mut branch = Branch::new(cell, None);
        branch.parents = maps.into();
        branch.lines = self.lines(&sums, WORDS_PER_LINE);
        branch.lines.extend(wrong);
        if result.is_none() {
            let read = |own: &WorkerTask| {
                Phrase::new("has-read")
                    .with("done", own.pieces_read())
                    .with("all", self.config.map_tasks)
            };
            branch.lines.push(first.map_or(Phrase::new("waiting"), |(_, own)| read(own)));
            branch.nodes = self.at(task).map(|(id, _)| id).collect();
        }
        branch
    }

    /// The task, with the first letters of its words if all map tasks agree on these.
    fn heading(&self, partition: u32) -> Phrase {
        let letters = ('a'..='z').map(|letter| ShortText::format(format_args!("{letter}")));
        let mut own =
            letters.filter(|it| word_count::partition(it.as_str(), 0, self.config) == partition);
        let name = task_name(Task::Reduce(partition));
        match self.config.sabotage.scatter_words {
            true => name,
            false => Phrase::new("letters")
                .with_phrase("task", name)
                .with("first", own.next())
                .with("last", own.next_back()),
        }
    }
}
