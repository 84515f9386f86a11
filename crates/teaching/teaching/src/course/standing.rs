//! How much of an item or a course a student has done, and the score.

use super::assignment::RunPoints;
use super::record::StoredSolution;
use super::{Course, Item, Progress};
use faultline_guests::code::Exercise;

/// How a course stands.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Standing {
    /// How many items are done.
    pub done: usize,
    /// How many items there are.
    pub count: usize,
    /// One point for each right first answer and each solved task.
    pub score: usize,
    /// The highest score.
    pub max: usize,
    /// The index of the item to go on with: the first one that was not read to its end, or else
    /// the first that is not done.
    pub next: Option<usize>,
    /// Each item.
    pub items: Vec<ItemStanding>,
}

/// How an item stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ItemStanding {
    /// Whether anything was done in it.
    pub is_begun: bool,
    /// Whether it was read to its end.
    pub has_ended: bool,
    /// Whether it was read to its end, with every question answered and every task solved. An
    /// answer need not be right for this.
    pub is_done: bool,
    /// How many questions it has.
    pub questions: usize,
    /// How many of them were answered.
    pub answered: usize,
    /// How many first answers were right. Where a tour asks for a guess, every answer is.
    pub right: usize,
    /// How many tasks it has.
    pub tasks: usize,
    /// How many of them were solved.
    pub solved: usize,
    /// How many more were solved, but their solutions could not be kept. They have to be solved
    /// again for a receipt.
    pub lost: usize,
    /// The points of an assignment, which replace the one point of its task.
    pub(super) run_points: Option<RunPoints>,
}

impl Standing {
    /// How many items are done, and the score, with the tasks whose solutions are
    /// [lost](ItemStanding::lost). A platform must not take back points for want of space.
    #[must_use]
    pub fn with_lost_solutions(&self) -> (usize, usize) {
        let was_done = |it: &&ItemStanding| {
            it.has_ended && it.answered == it.questions && it.solved + it.lost == it.tasks
        };
        let lost = |item: &ItemStanding| item.run_points.map_or(item.lost, |points| points.lost);
        let lost: usize = self.items.iter().map(lost).sum();
        (self.items.iter().filter(was_done).count(), self.score + lost)
    }
}

impl ItemStanding {
    /// One point for each right first answer and each solved task.
    #[must_use]
    pub fn score(&self) -> usize {
        self.run_points.map_or(self.right + self.solved, |points| points.score)
    }

    /// The highest score.
    #[must_use]
    pub fn max(&self) -> usize {
        self.run_points.map_or(self.questions + self.tasks, |points| points.max)
    }
}

impl Progress {
    /// How an item stands.
    #[must_use]
    pub fn standing(&self, item: &Item) -> ItemStanding {
        if let Some(assignment) = item.assignment() {
            return self.assignment_standing(assignment);
        }
        if item.problem.is_some() {
            return self.problem_standing(item);
        }
        let (questions, tasks) = (item.questions(), item.tasks());
        let records = self.records_of(item);
        let Some(record) = item.record_in(&records) else {
            return ItemStanding { questions, tasks, ..ItemStanding::default() };
        };
        let outline = item.outline();
        let answers = outline.questions.iter().filter_map(|id| record.answers.get(id));
        let (mut solved, mut lost) = (0, 0);
        for (id, start_us) in &outline.tasks {
            match record.solutions.get(id).map(StoredSolution::begins_us) {
                // The task may have been moved past its solution.
                Some(Some(begins_us)) => solved += usize::from(*start_us <= begins_us),
                Some(None) => lost += 1,
                None => {}
            }
        }
        let version = item.exercise().map(Exercise::version);
        match record.program.as_ref().filter(|program| Some(program.version) == version) {
            Some(program) if program.text.is_empty() => lost += 1,
            Some(_) => solved += 1,
            None => {}
        }
        match item.goal_id().and(record.goal.as_ref()) {
            Some(goal) if goal.is_kept() => solved += 1,
            Some(_) => lost += 1,
            None => {}
        }
        let answered = answers.count();
        let right = outline.questions.iter().filter(|id| {
            let answer = record.answers.get(id.as_str());
            answer.is_some_and(|it| it.right == Some(it.chosen) || item.is_guess(id))
        });
        ItemStanding {
            is_begun: true,
            has_ended: record.ended,
            is_done: record.ended && answered == questions && solved == tasks,
            right: right.count(),
            questions,
            answered,
            tasks,
            solved,
            lost,
            run_points: None,
        }
    }

    /// How a story of the library stands. Of one that was not begun, all numbers are 0.
    #[must_use]
    pub fn library_standing(&self, protocol: &str, id: &str) -> ItemStanding {
        let key = [protocol, "/", id].concat();
        let item = self.results.contains_key(&key).then(|| Item::story(&key).ok()).flatten();
        item.map(|item| self.standing(&item)).unwrap_or_default()
    }
}

impl Course {
    /// What is done, the score, and where to go on.
    #[must_use]
    pub fn standing(&self, progress: &Progress) -> Standing {
        let items: Vec<ItemStanding> = self.items.iter().map(|it| progress.standing(it)).collect();
        let unread = items.iter().position(|item| !item.has_ended);
        Standing {
            done: items.iter().filter(|item| item.is_done).count(),
            count: items.len(),
            score: items.iter().map(ItemStanding::score).sum(),
            max: items.iter().map(ItemStanding::max).sum(),
            next: unread.or_else(|| items.iter().position(|item| !item.is_done)),
            items,
        }
    }
}
