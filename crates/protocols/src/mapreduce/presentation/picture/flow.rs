//! The data of the last job: each piece of the text, its counts, and their sums.

use super::{Moment, about_task, coordinator, worker};
use crate::mapreduce::{Config, Counts, Job, Task, TaskPhase, Worker, WorkerTask};
use crate::mapreduce::{reduce_task, word_count};
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, ShortText};

/// The counts of so few pieces have space for two lines each, with so many words.
pub(super) const FEW_PIECES: u32 = 3;
const WORDS_PER_LINE: usize = 3;

/// What the nodes hold of the last job.
pub(super) struct Progress<'a> {
    pub(super) config: &'a Config,
    job: Option<&'a Job>,
    workers: Vec<(NodeId, &'a Worker)>,
}

pub(super) fn tree(moment: &Moment<'_>) -> Tree {
    let (config, progress) = (moment.config, Progress::of(moment));
    let mut tree = progress.tree(Phrase::new("flow"), &["input", "map-phase", "shuffle-phase"]);
    let count = |(word, count): (&&str, &u32)| about_word("word-count", word, *count);
    let per_line = if config.map_tasks <= FEW_PIECES { WORDS_PER_LINE } else { usize::MAX };
    let mut maps = Vec::new();
    for piece in 0..config.map_tasks {
        let place = progress.add_map(&mut tree, piece);
        maps.push(place);
        let Some((_, counts)) = progress.output(piece) else { continue };
        let all: Vec<Phrase> = counts.iter().map(count).collect();
        let branch = &mut tree.branches[place];
        branch.lines = all.chunks(per_line).map(|line| Phrase::list(line.to_vec())).collect();
        // A count has the colour of its reduce task.
        let tints = counts.keys().map(|word| tint(word_count::partition(word, piece, config)));
        branch.chips =
            all.into_iter().zip(tints).map(|(it, tint)| Cell::new(it, tint, false)).collect();
    }
    for partition in 0..config.reduce_tasks {
        let unread = (0..).zip(&maps).filter(|(piece, _)| !progress.has_read(partition, *piece));
        let mut branch =
            progress.reduce(partition, maps.clone(), unread.map(|(_, it)| *it).collect());
        branch.lines = match branch.cell.filled {
            true => progress.sums(partition).iter().map(count).collect(),
            false => {
                Vec::from([assignee(moment, partition).map_or(Phrase::new("to-do"), Phrase::of)])
            }
        };
        tree.branches.push(branch);
    }
    tree
}

/// The word that is marked. Where counts may be added twice it is one of few pieces, because each
/// answer then needs a box.
pub(super) fn followed_word(config: &Config) -> &'static str {
    let mut words = (0..config.map_tasks).flat_map(word_count::words);
    if config.sabotage.count_copies && words.any(|word| word == "he") { "he" } else { "wood" }
}

pub(super) fn about_word(id: &'static str, word: &str, count: u32) -> Phrase {
    Phrase::new(id).with_phrase("word", Phrase::text(String::from(word))).with("count", count)
}

/// The worker that the coordinator has given a reduce task.
fn assignee(moment: &Moment<'_>, partition: u32) -> Option<NodeId> {
    coordinator(moment)?.assignments(Task::Reduce(partition)).next().map(|(id, _)| id)
}

fn tint(partition: u32) -> Tint {
    Tint::Hue(u64::from(partition) + 1)
}

impl<'a> Progress<'a> {
    pub(super) fn of(moment: &Moment<'a>) -> Self {
        let (config, job) = (moment.config, coordinator(moment).map(|memory| &memory.job));
        let running = config.workers().filter_map(|id| Some((id, worker(moment, id)?)));
        let mut workers: Vec<_> = running.collect();
        let last = workers.iter().map(|(_, it)| it.job).chain(job.map(|job| job.began_at)).max();
        workers.retain(|(_, worker)| Some(worker.job) == last);
        Self { config, job, workers }
    }

    pub(super) fn tree(&self, title: Phrase, levels: &[&'static str]) -> Tree {
        let mut tree = Tree::new(title);
        tree.levels = levels.iter().copied().map(Phrase::new).collect();
        tree.stressed = Some(Phrase::text(followed_word(self.config).into()));
        tree.is_flow = true;
        tree
    }

    /// The workers whose last task is this one.
    fn at(&self, task: Task) -> impl Iterator<Item = (NodeId, &WorkerTask)> {
        let tasks = self.workers.iter().filter_map(|(id, it)| Some((*id, it.task.as_ref()?)));
        tasks.filter(move |(_, own)| own.task == task)
    }

    /// The worker that the coordinator takes to have the counts of a piece.
    fn listed(&self, piece: u32) -> Option<NodeId> {
        *self.job?.map_output.get(piece as usize)?
    }

    pub(super) fn output(&self, piece: u32) -> Option<(NodeId, &Counts)> {
        let all =
            self.workers.iter().filter_map(|(id, it)| Some((*id, it.map_output.get(&piece)?)));
        all.max_by_key(|(id, _)| Some(*id) == self.listed(piece))
    }

    /// The worker that has read most for a reduce task.
    pub(super) fn reader(&self, partition: u32) -> Option<(NodeId, &WorkerTask)> {
        self.at(Task::Reduce(partition)).max_by_key(|(_, own)| own.pieces_read())
    }

    pub(super) fn result(&self, partition: u32) -> Option<&Counts> {
        self.job?.results.get(partition as usize)?.as_ref()
    }

    pub(super) fn sums(&self, partition: u32) -> Counts {
        let so_far = || self.reader(partition).map(|(_, own)| reduce_task::result(own));
        self.result(partition).cloned().or_else(so_far).unwrap_or_default()
    }

    pub(super) fn has_read(&self, partition: u32, piece: u32) -> bool {
        let mut parts = self.reader(partition).into_iter().flat_map(|(_, own)| &own.parts);
        self.result(partition).is_some() || parts.any(|(read, _)| *read == piece)
    }

    /// Adds a piece and its map task, without the counts. Returns the place of the task.
    pub(super) fn add_map(&self, tree: &mut Tree, piece: u32) -> usize {
        let text = Phrase::text(word_count::words(piece).collect::<Vec<_>>().join(" "));
        tree.branches.push(Branch::new(Cell::new(text, Tint::Quiet, false), None));
        let task = Task::Map(piece);
        let holder = self.output(piece).map(|(id, _)| id);
        let counter =
            self.at(task).find(|(_, own)| own.phase != TaskPhase::Finished).map(|(id, _)| id);
        let rule = |piece| word_count::partition("a", piece, self.config);
        let (id, tint, lines): (_, _, &[_]) = match (holder, counter, self.listed(piece)) {
            (None, None, Some(_)) => ("task-lost", Tint::Warning, &["lost-with", "still-listed"]),
            (None, None, None) => ("task", Tint::Quiet, &["to-do"]),
            _ if rule(piece) != rule(0) => ("other-rule", Tint::Warning, &["counting"]),
            _ => ("map-at", Tint::Plain, &["counting"]),
        };
        let worker = holder.or(counter).or(self.listed(piece));
        let phrase = |id| about_task(id, task).with("worker", worker);
        let mut branch =
            Branch::new(Cell::new(phrase(id), tint, false), Some(tree.branches.len() - 1));
        branch.lines = lines.iter().copied().map(phrase).collect();
        tree.branches.push(branch);
        tree.branches.len() - 1
    }

    /// A reduce task, with the first letters of its words if all map tasks agree on these. It is
    /// filled once it has read everything.
    pub(super) fn reduce(
        &self,
        partition: u32,
        parents: Vec<usize>,
        awaited: Vec<usize>,
    ) -> Branch {
        let letters = ('a'..='z').map(|letter| ShortText::format(format_args!("{letter}")));
        let mut own =
            letters.filter(|it| word_count::partition(it.as_str(), 0, self.config) == partition);
        let id = if self.config.sabotage.scatter_words { "task" } else { "reduce-letters" };
        let name = about_task(id, Task::Reduce(partition));
        let name = name.with("first", own.next()).with("last", own.next_back());
        let mut branch = Branch::new(Cell::new(name, tint(partition), awaited.is_empty()), None);
        branch.parents = parents;
        branch.awaited = awaited;
        branch
    }
}
