//! Collects the lines of a task into the table that its scenario has.
//!
//! The script checks all of its goals. Where a scenario has keys for one, they are written too,
//! because progress is stored under their digest, and a story without its script needs them.

use crate::base::limits::MISTAKES_MAX;
use crate::base::report::Remark;
use crate::reading::statement::StoryLine;
use crate::reading::task_lines::Goal;
use faultline_kernel::Span;
use serde_json::{Value, json};

/// How long an open task is watched beyond the time that its goal has to last, by default and at
/// least.
const WATCHED: Span = Span::seconds(1);
const WATCHED_MIN: Span = Span::millis(1);
/// The default for a goal that has keys, as in any story.
const WATCHED_WITH_KEYS: Span = Span::seconds(3);
const REPEATED: &str = "the task has such a line already";

pub(crate) struct TaskDraft {
    line: usize,
    table: Value,
    /// Whether the scenario's own keys cannot express it.
    is_open: bool,
    pub(super) has_solution: bool,
    /// The longest time for which a part of its goal has to hold; `None` without a goal.
    lasts: Option<Span>,
}

impl TaskDraft {
    pub(crate) fn new(line: usize, text: &str) -> Self {
        Self {
            line,
            table: json!({ "text": text }),
            is_open: false,
            has_solution: false,
            lasts: None,
        }
    }

    pub(crate) fn add(&mut self, line: &StoryLine) -> Result<(), &'static str> {
        match line {
            StoryLine::Because(text) => self.table["shows"] = json!(text),
            StoryLine::Mistake(text) => match self.table["mistakes"].as_array_mut() {
                Some(all) if all.len() >= MISTAKES_MAX => {
                    return Err("a task has at most eight mistakes");
                }
                Some(all) => all.push(json!(text)),
                None => self.table["mistakes"] = json!([text]),
            },
            StoryLine::Goal(goal) => self.add_goal(goal),
            StoryLine::Slider(_) => {
                self.is_open = true;
                self.set("using", json!([]))?;
            }
            StoryLine::TaskRule(key, value) => self.set(key, value.clone())?,
            _ => {}
        }
        Ok(())
    }

    fn set(&mut self, key: &str, value: Value) -> Result<(), &'static str> {
        if std::mem::replace(&mut self.table[key], value).is_null() {
            Ok(())
        } else {
            Err(REPEATED)
        }
    }

    fn add_goal(&mut self, goal: &Goal) {
        self.lasts = self.lasts.max(Some(goal.duration()));
        self.is_open |= goal.keys.is_none();
        // `at most` has a key only beside a lower bound for the same role.
        let is_upper_bound = |keys: &&Value| keys["nodes"].is_null() && keys["nodes_max"].is_u64();
        if let Some(keys) = goal.keys.as_ref().filter(is_upper_bound) {
            self.is_open |= self.table["goal"]["role"].take() != keys["role"];
        }
        for (key, value) in goal.keys.iter().filter_map(Value::as_object).flatten() {
            let earlier = std::mem::replace(&mut self.table["goal"][key], value.clone());
            self.is_open |= !earlier.is_null();
        }
    }

    fn has_keys(&self) -> bool {
        let has_key = |key: &str| !self.table["goal"][key].is_null();
        !self.is_open && ["broken", "role", "waiting_us"].into_iter().any(has_key)
    }

    /// For how long after the last move its goal counts. With a solution, a run that fails is shown
    /// for a shorter time, which must not change the verdict.
    pub(super) fn horizon(&self) -> Span {
        let lasts = self.lasts.unwrap_or(Span::ZERO);
        match self.table["within_us"].as_u64() {
            Some(us) => Span(us).max(lasts + WATCHED_MIN),
            None if self.has_keys() => lasts + WATCHED_WITH_KEYS,
            None => lasts + WATCHED,
        }
    }

    pub(crate) fn finish(mut self, ends_script: bool) -> Result<Value, Remark> {
        let refuse = |text: &str| Err(Remark::error(self.line, text));
        let Some(lasts) = self.lasts else {
            return refuse("a task needs a goal below it, as in “goal 2 leaders”");
        };
        if !self.has_solution && self.table["mistakes"].is_array() {
            return refuse("a task with a “mistake” needs a “solution”, and has to end the script");
        }
        let given = self.table["within_us"].as_u64().map(|us| Span(us).max(lasts + WATCHED_MIN));
        if self.has_keys() && !self.has_solution {
            if let Some(watched) = given.filter(|_| self.table["goal"]["settle_us"].is_null()) {
                self.table["within_us"] = watched.0.into();
            }
            return Ok(self.table);
        }
        if !self.table["start_us"].is_null() {
            return refuse("with this goal, or with a solution, the reader cannot go back in time");
        }
        if !ends_script {
            return refuse(
                "the run goes on from the reader's moves, so this task has to come last",
            );
        }
        self.table["within_us"] = given.unwrap_or(lasts + WATCHED).0.into();
        self.table["goal"] = json!({ "in_script": true });
        Ok(self.table)
    }
}
