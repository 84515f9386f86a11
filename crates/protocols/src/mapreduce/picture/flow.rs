//! The data of the last job: each piece of the text, its counts, and their sums. The focus
//! `word` follows a single word.

use super::{coordinator, task_name};
use crate::mapreduce::protocol_info::{INFO, note};
use crate::mapreduce::{
    Config, Content, Counts, MapReduce, Node, Task, TaskPhase, Worker, WorkerTask,
};
use crate::mapreduce::{Job, reduce_task, word_count};
use crate::shared::declare::past_messages::arrived;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Illustrated, PastNote, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, ShortText};

/// How many answers with the same counts are shown.
const ANSWERS_MAX: usize = 3;

/// The counts of so few pieces have space for two lines each.
pub(super) const FEW_PIECES: u32 = 3;
const MAP: Tint = Tint::Plain;

/// What the nodes hold of the last job.
struct Progress<'a> {
    config: &'a Config,
    job: Option<&'a Job>,
    workers: Vec<(NodeId, &'a Worker)>,
    /// The notes of the tasks that were given out for it.
    assigned: Vec<PastNote>,
    /// The only word that is shown.
    word: Option<&'static str>,
}

/// What a reduce task reads from: a map task, or an answer with the counts of several.
#[derive(Clone, Copy)]
struct Source {
    /// Its first piece.
    piece: u32,
    /// Its place in the tree.
    place: usize,
    /// How often it has the followed word.
    count: u32,
    is_under_way: bool,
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
    let word = (moment.focus == "word").then(|| followed_word(config));
    let mut assigned = moment.past.notes(&[note::BEGINS, note::ASSIGNS]);
    assigned.drain(..assigned.iter().rposition(|it| it.2.kind == note::BEGINS).unwrap_or(0));
    let progress = Progress { config, job, workers, assigned, word };
    let mut tree = Tree::new(word.map_or(Phrase::new("flow"), |word| {
        let count = word_count::count_alone(config).get(word).copied().unwrap_or(0);
        about_word("one-word", word, count)
    }));
    (tree.is_flow, tree.stressed) = (true, Some(Phrase::text(followed_word(config).into())));
    let has_answers = word.is_some() && config.sabotage.count_copies;
    let reduces = if word.is_some() { "reduce-phase" } else { "shuffle-phase" };
    let levels = [("input", true), ("map-phase", true), ("answers", has_answers), (reduces, true)];
    let levels = levels.into_iter().chain([("result", word.is_some())]);
    tree.levels = levels.filter(|it| it.1).map(|it| Phrase::new(it.0)).collect();
    let mut sources = Vec::new();
    for piece in (0..config.map_tasks).filter(|piece| word.is_none_or(|it| has(*piece, it))) {
        let place = tree.branches.len();
        tree.branches.push(Branch::new(Cell::new(piece_text(piece), Tint::Quiet, false), None));
        tree.branches.push(progress.map(piece, place));
        let count = word_count::words(piece).filter(|it| Some(*it) == word).map(|_| 1).sum();
        sources.push(Source { piece, place: place + 1, count, is_under_way: false });
    }
    if has_answers {
        sources = progress.add_answers(moment, &mut tree, &sources);
    }
    let first = tree.branches.len();
    for partition in 0..config.reduce_tasks {
        let gets =
            |piece| word.is_none_or(|it| word_count::partition(it, piece, config) == partition);
        let own: Vec<_> = sources.iter().copied().filter(|it| gets(it.piece)).collect();
        tree.branches.extend((!own.is_empty()).then(|| progress.reduce(partition, &own)));
    }
    let reduces = (first..tree.branches.len()).collect();
    tree.branches.extend(word.map(|word| progress.result(word, reduces)));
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

    /// A map task has its counts in the colours of their reduce tasks. With one word, it is filled
    /// while a worker has its output.
    fn map(&self, piece: u32, input: usize) -> Branch {
        let task = Task::Map(piece);
        let known = self.job.and_then(|job| *job.map_output.get(piece as usize)?);
        let outputs =
            self.workers.iter().filter_map(|(id, it)| Some((*id, it.map_output.get(&piece)?)));
        let output = outputs.max_by_key(|(id, _)| Some(*id) == known);
        let working = self.at(task).find(|(_, own)| own.phase != TaskPhase::Finished);
        let per_line = if self.config.map_tasks <= FEW_PIECES { 3 } else { usize::MAX };
        let (tint, lines) = match (output, working, known) {
            (Some((_, counts)), ..) => (MAP, self.lines(counts, per_line)),
            (_, Some(_), _) => (MAP, [Phrase::new("counting")].into()),
            (.., Some(id)) => (
                Tint::Warning,
                [Phrase::new("lost").with("worker", id), Phrase::new("listed")].into(),
            ),
            (None, None, None) => (Tint::Quiet, [Phrase::new("waiting")].into()),
        };
        let partition_of = |piece| word_count::partition("a", piece, self.config);
        let worker = output.map(|it| it.0).or(working.map(|it| it.0));
        let (id, tint) = match worker {
            _ if tint == Tint::Warning => ("is-lost", tint),
            _ if partition_of(piece) != partition_of(0) => ("other-rule", Tint::Warning),
            Some(_) => ("at", tint),
            None => ("alone", tint),
        };
        let is_filled = output.is_some() && self.word.is_some();
        let name = Phrase::new(id).with_phrase("task", task_name(task)).with("worker", worker);
        let mut branch = Branch::new(Cell::new(name, tint, is_filled), Some(input));
        branch.lines = lines;
        if let Some(word) = self.word.filter(|_| self.config.sabotage.scatter_words) {
            let reduce = Task::Reduce(word_count::partition(word, piece, self.config));
            branch.lines.push(Phrase::new("goes-to").with_phrase("task", task_name(reduce)));
        }
        let chip = |(word, count): (&&str, &u32)| {
            let tint = Tint::Hue(u64::from(word_count::partition(word, piece, self.config)) + 1);
            Cell::new(about_word("count", word, *count), tint, false)
        };
        let counts = output.filter(|_| self.word.is_none()).into_iter().flat_map(|it| it.1);
        branch.chips = counts.map(chip).collect();
        branch
    }

    /// The worker that has read most for a reduce task.
    fn reader(&self, partition: u32) -> Option<(NodeId, &WorkerTask)> {
        self.at(Task::Reduce(partition)).max_by_key(|(_, own)| own.pieces_read())
    }

    /// The worker that has the output of a map task, and the one that reads the followed word.
    fn way(&self, piece: u32) -> [Option<NodeId>; 2] {
        let partition = word_count::partition(self.word.unwrap_or_default(), piece, self.config);
        let holder = self.workers.iter().find(|it| it.1.map_output.contains_key(&piece));
        [holder.map(|it| it.0), self.reader(partition).map(|it| it.0)]
    }

    /// For each answer with the counts of a piece, whether it has been added or is on its way.
    fn answers(&self, moment: &Illustrated<'_, MapReduce>, piece: u32) -> Vec<bool> {
        let partition = word_count::partition(self.word.unwrap_or_default(), piece, self.config);
        let reader = self.reader(partition);
        let added = reader.iter().flat_map(|it| &it.1.parts).map(|it| (it.0, true));
        let sent = moment.in_flight.iter().filter_map(|(_, to, message)| {
            let Content::Output { parts, .. } = &message.content else { return None };
            reader.is_some_and(|it| it.0 == *to).then_some(parts)
        });
        let all = added.chain(sent.flatten().map(|it| (it.0, false)));
        all.filter(|it| it.0 == piece).map(|it| it.1).take(ANSWERS_MAX).collect()
    }

    /// A box for each answer, which has the counts of all map tasks of one worker.
    fn add_answers(
        &self,
        moment: &Illustrated<'_, MapReduce>,
        tree: &mut Tree,
        maps: &[Source],
    ) -> Vec<Source> {
        let (word, mut sources) = (self.word.unwrap_or_default(), Vec::new());
        let fate = |it: &Source| (self.way(it.piece), self.answers(moment, it.piece));
        for maps in maps.chunk_by(|one, other| fate(one) == fate(other)) {
            let ([holder, reader], answers) = fate(&maps[0]);
            let reads = holder.map(|it| arrived(moment.past, &INFO, it, "read"));
            let asked = reads.iter().flatten().filter(|it| Some(it.from) == reader).count();
            let count = maps.iter().map(|it| it.count).sum();
            for place in 0..answers.len().max(1) {
                let is_added = answers.get(place) == Some(&true);
                let (id, tint) = match answers.get(place) {
                    None => ("not-yet", Tint::Quiet),
                    Some(false) => ("under-way", MAP),
                    Some(true) => ("answer", if place > 0 { Tint::Warning } else { MAP }),
                };
                let name = Phrase::new(id).with("number", place as u64 + 1);
                let mut branch = Branch::new(Cell::new(name, tint, is_added), None);
                branch.parents = maps.iter().map(|it| it.place).collect();
                branch.lines.extend(answers.first().map(|_| about_word("times", word, count)));
                if (1..asked).contains(&place) {
                    branch.lines.push(Phrase::new("asked-again").with("worker", reader));
                }
                let place = tree.branches.len();
                sources.push(Source { place, count, is_under_way: !is_added, ..maps[0] });
                tree.branches.push(branch);
            }
        }
        sources
    }

    fn sums(&self, partition: u32) -> Option<&Counts> {
        self.job?.results.get(partition as usize)?.as_ref()
    }

    /// A reduce task is filled once it has read everything.
    fn reduce(&self, partition: u32, sources: &[Source]) -> Branch {
        let result = self.sums(partition);
        let own = self.reader(partition).map(|it| it.1);
        let has_read = |&Source { piece, is_under_way, .. }: &Source| {
            !is_under_way
                && (result.is_some()
                    || own.is_some_and(|it| it.parts.iter().any(|it| it.0 == piece)))
        };
        let is_whole = sources.iter().all(has_read);
        let tint = Tint::Hue(u64::from(partition) + 1);
        let mut branch = Branch::new(Cell::new(self.heading(partition), tint, is_whole), None);
        branch.parents = sources.iter().map(|it| it.place).collect();
        branch.awaited = sources.iter().filter(|it| !has_read(it)).map(|it| it.place).collect();
        let sums = result.cloned().or(own.map(reduce_task::result)).unwrap_or_default();
        if let Some(word) = self.word {
            let term = |it: &Source| match has_read(it) {
                true => format!("{}", it.count),
                false => String::from("?"),
            };
            let terms = Phrase::text(sources.iter().map(term).collect::<Vec<_>>().join(" + "));
            let sum = about_word("sum", word, sums.get(word).copied().unwrap_or(0));
            branch.lines = [if is_whole { sum.with_phrase("terms", terms) } else { terms }].into();
            let reader = self.reader(partition).filter(|_| self.config.sabotage.count_copies);
            branch.lines.extend(reader.map(|it| Phrase::new("by").with("worker", it.0)));
        } else if is_whole {
            branch.lines = self.lines(&sums, 1);
        } else {
            let given = |it: &&PastNote| it.2.args[..2] == Task::Reduce(partition).named();
            let worker = self.assigned.iter().rfind(given).filter(|_| self.job.is_some());
            branch.lines =
                [worker.map_or(Phrase::new("waiting"), |it| Phrase::of(it.2.args[2]))].into();
        }
        branch
    }

    /// What the coordinator has got for a word. It warns unless that is the one right count.
    fn result(&self, word: &'static str, reduces: Vec<usize>) -> Branch {
        let all = (0..self.config.reduce_tasks).filter_map(|it| self.sums(it));
        let counts: Vec<u32> = all.clone().filter_map(|it| it.get(word).copied()).collect();
        let alone = word_count::count_alone(self.config);
        let right = alone.get(word).copied().unwrap_or(0);
        let mut branch = Branch::new(Cell::new(Phrase::new("not-yet"), Tint::Quiet, false), None);
        if counts.len() < reduces.len() {
            branch.awaited.clone_from(&reduces);
        } else {
            let entries = counts.iter().map(|it| about_word("times", word, *it));
            let is_right = counts == [right];
            let tint = if is_right { Tint::Good } else { Tint::Warning };
            branch.cell = Cell::new(Phrase::list(entries), tint, true);
            branch.lines.extend((!is_right).then(|| about_word("should-be", word, right)));
            let entries = all.map(|it| it.len() as u64).sum::<u64>();
            let words =
                Phrase::new("entries").with("count", entries).with("words", alone.len() as u64);
            branch.lines.extend((entries > alone.len() as u64).then_some(words));
        }
        branch.parents = reduces;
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
