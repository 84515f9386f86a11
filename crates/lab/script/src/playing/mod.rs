//! Plays the statements of a script in the simulator, and records them as a scenario.

mod acting;
mod actions;
mod actor_lines;
mod attempt;
mod ballots;
mod clocks;
mod direct;
mod effects;
pub(crate) mod emphasis;
mod gestures;
mod history;
mod instants;
mod judging;
mod mistakes;
mod moves;
mod past;
mod pointing;
mod reader_moves;
mod review;
mod roles;
mod selecting;
mod solving;
mod stage;
mod start;
mod story;
pub(crate) mod task_draft;
mod traffic;
mod underway;

use crate::base::lab::Lab;
use crate::base::plan::Plan;
use crate::base::report::{Line, Remark, RemarkKind};
use crate::base::wording::list;
use crate::reading::conditions::{Claim, Condition};
use crate::reading::statement::{Action, Statement};
use crate::reading::{self, ReadLine, Script, solutions};
pub use attempt::{Verdict, Watch, watch_goal};
use faultline_kernel::Time;
pub use judging::goal_keys;
pub use review::{Review, review};
use serde_json::{Value, json};
use stage::Stage;
pub(crate) use start::is_setup;
pub(crate) use story::FIRST_STEP;
use story::Story;
use underway::Underway;

/// What has become of a script.
pub struct Outcome {
    /// The scenario up to the first error; `None` if the run cannot even start.
    pub scenario: Option<Value>,
    /// The lines that were played, in their order.
    pub lines: Vec<Line>,
    /// What there is to say about lines, in their order.
    pub remarks: Vec<Remark>,
}

/// The outcome of a script that cannot even start.
pub(crate) fn refused(error: Remark) -> Outcome {
    Outcome { scenario: None, lines: Vec::new(), remarks: vec![error] }
}

/// What a script asks its reader to do; nothing if it cannot be played.
pub fn plan(lab: &dyn Lab, text: &str) -> Plan {
    let played = reading::read(lab, text).and_then(|script| {
        let (mut outcome, mut plan) = Player::play(&script, script.lines.len())?;
        check_task(&script, &mut outcome, &mut plan);
        Ok(plan)
    });
    played.unwrap_or_default()
}

/// Checks the open task of a script that was played to its end, if it has one.
fn check_task(script: &Script<'_>, outcome: &mut Outcome, plan: &mut Plan) {
    add_in_order(&mut outcome.remarks, solving::unsolved_tasks(script));
    let task = outcome.scenario.as_ref().and_then(|scenario| solving::Task::of(script, scenario));
    let Some(task) = task else {
        let stray = script.solutions.iter().map(|it| Remark::error(it.line, solutions::MISPLACED));
        return add_in_order(&mut outcome.remarks, stray.collect());
    };
    add_in_order(&mut outcome.remarks, task.check(plan));
    let examples = script.mistakes.iter().filter_map(|mistake| mistake.example.as_ref());
    let clues = script.mistakes.iter().flat_map(|mistake| &mistake.clues).map(|clue| clue.line);
    let keywords = script.solutions.iter().chain(examples).map(|it| it.line).chain(clues);
    for number in script.lines_of_attempts().map(|line| line.number).chain(keywords) {
        if let Err(index) = outcome.lines.binary_search_by_key(&number, |line| line.number) {
            outcome.lines.insert(index, Line { number, at: task.at });
        }
    }
}

fn add_in_order(remarks: &mut Vec<Remark>, more: Vec<Remark>) {
    for remark in more {
        remarks.insert(remarks.partition_point(|known| known.line <= remark.line), remark);
    }
}

/// Plays a script as far as it can be played.
pub(crate) fn play(script: &Script<'_>) -> Outcome {
    let (mut length, mut errors) = (script.lines.len(), Vec::new());
    // A line may fail halfway, so the lines before it are played once more.
    let (mut outcome, mut plan) = loop {
        match Player::play(script, length) {
            Ok(played) => break played,
            Err(error) if error.line <= script.first_line || length == 0 => return refused(error),
            Err(error) => {
                let before = script.lines.iter().take_while(|line| line.number < error.line);
                length = before.count().min(length - 1);
                errors.insert(0, error);
            }
        }
    };
    if errors.is_empty() {
        check_task(script, &mut outcome, &mut plan);
    }
    // Only the first error found is a cause. Others come from cutting the script short.
    let first = errors.pop();
    let later =
        script.lines.iter().filter(|line| Some(line.number) > first.as_ref().map(|it| it.line));
    let unreadable =
        later.filter_map(|line| Some(Remark::error(line.number, line.statement.as_ref().err()?)));
    let unreadable: Vec<Remark> = unreadable.collect();
    outcome.remarks.extend(first.into_iter().chain(unreadable));
    outcome
}

struct Player<'a> {
    script: &'a Script<'a>,
    stage: Stage<'a>,
    story: Story<'a>,
    lines: Vec<Line>,
    remarks: Vec<Remark>,
    /// The properties that broke and were not expected so far, each with the line that broke it.
    surprises: Vec<(usize, u8)>,
    /// How many of the stage's violations were given a line.
    known_violations: usize,
    pub plan: Plan,
    /// The last action, unless it has come to rest.
    underway: Option<Underway<'a>>,
    /// The line of the last action or time, and when it began. No `at` can be earlier.
    latest: (usize, Time),
}

impl<'a> Player<'a> {
    /// Plays so many lines after the first.
    fn play(script: &'a Script<'a>, length: usize) -> Result<(Outcome, Plan), Remark> {
        // A stored script waits until the nodes show a condition. If they never do, it can still
        // be true: a server that is shown as head and tail is the tail.
        Self::play_with(script, length, usize::MAX).or_else(|error| {
            let line = script.lines.iter().find(|line| line.number == error.line);
            match line.map(|line| &line.statement) {
                Some(Ok(Statement::Action(Action::WaitUntil(_)))) => {
                    Self::play_with(script, length, error.line)
                }
                _ => Err(error),
            }
        })
    }

    fn play_with(
        script: &'a Script<'a>,
        length: usize,
        plain_waits_from: usize,
    ) -> Result<(Outcome, Plan), Remark> {
        let mut lines = &script.lines[..length];
        let (mut scenario, mut stage) = start::start(script, lines)?;
        stage.plain_waits_from = plain_waits_from;
        let (story, remarks, surprises) = (Story::new(&script.cast), Vec::new(), Vec::new());
        let mut player = Self {
            script,
            stage,
            story,
            lines: Vec::new(),
            remarks,
            surprises,
            known_violations: 0,
            plan: Plan::default(),
            underway: None,
            latest: (script.first_line, Time::ZERO),
        };
        let first =
            ReadLine { number: script.first_line, indent: 0, statement: Ok(Statement::Setting) };
        let setup = lines.iter().take_while(|line| start::is_setup(line)).count();
        let rest = player.act(&first, None, &lines[setup..])?;
        if clocks::set(&mut player.stage, lines)? {
            let clock = lines.iter().find(|it| matches!(it.statement, Ok(Statement::Clock(..))));
            player.latest = (clock.unwrap_or(&first).number, player.stage.now);
            player.stage.horizon = instants::Horizon::of(rest, player.stage.now);
            player.story.end_setup(&player.stage);
        }
        let opens_at = player.stage.now;
        player.story.begin(&player.stage);
        lines[..setup].iter().try_for_each(|line| player.follow(line, &[]).map(drop))?;
        lines = rest;
        while let Some((line, rest)) = lines.split_first() {
            lines = player.follow(line, rest)?;
        }
        if let Some(task) = &mut player.story.task {
            task.has_solution = !script.solutions.is_empty();
        }
        let plan = std::mem::take(&mut player.plan);
        Ok((player.finish(&mut scenario, opens_at)?, plan))
    }

    /// Plays a line, and returns the lines that follow it and do not belong to it.
    fn follow(
        &mut self,
        line: &'a ReadLine,
        rest: &'a [ReadLine],
    ) -> Result<&'a [ReadLine], Remark> {
        let refuse = |text: &str| Err(Remark::error(line.number, text));
        let mut at = self.story.moment(&self.stage);
        match &line.statement {
            Err(text) => return refuse(text),
            Ok(Statement::Action(action)) => return self.act(line, Some(action), rest),
            Ok(Statement::Setting | Statement::State(..) | Statement::Clock(..))
                if self.story.has_moved() =>
            {
                return refuse(
                    "this is about the start, so it has to come before the first action",
                );
            }
            Ok(Statement::Setting | Statement::State(..) | Statement::Clock(..)) => {}
            Ok(Statement::Fate(_)) => {
                return refuse("this has to come directly after the line that sends the messages");
            }
            Ok(Statement::Expect(condition)) => self.expect(line.number, condition)?,
            Ok(Statement::Story(told)) => {
                self.story.tell(line.number, told, &mut self.stage)?;
                at = self.story.moment(&self.stage);
            }
        }
        self.lines.push(Line { number: line.number, at });
        Ok(rest)
    }

    fn expect(&mut self, line: usize, condition: &Condition) -> Result<(), Remark> {
        self.remarks.push(judging::expect(&mut self.stage, line, condition)?);
        self.excuse_violations(condition);
        Ok(())
    }

    /// Violations so far are no surprise if a condition asks for them.
    fn excuse_violations(&mut self, condition: &Condition) {
        if let Condition { claim: Claim::Violation(wanted), is_wanted: true } = condition {
            self.surprises.retain(|(_, property)| wanted.is_some_and(|it| it != *property));
        }
    }

    /// A request that is refused without any message is usually a mistake, unless the answer is
    /// checked.
    fn warn_of_refusal(&mut self, line: usize, since: u32, rest: &[ReadLine]) {
        let Some((node, answer)) = judging::refused(&self.stage, since) else { return };
        let statements = rest.iter().filter_map(|line| line.statement.as_ref().ok());
        let is_checked = statements
            .take_while(|it| !matches!(it, Statement::Action(_)))
            .any(|it| matches!(it, Statement::Expect(Condition { claim: Claim::Answer(_), .. })));
        if !is_checked {
            let text = format!(
                "{node} refuses this; if that is meant, add “expect the answer is {answer}”"
            );
            self.remarks.push(Remark::new(line, RemarkKind::Warning, text));
        }
    }

    fn finish(mut self, scenario: &mut Value, opens_at: Time) -> Result<Outcome, Remark> {
        let last_line = self.lines.iter().map(|line| line.number).max().unwrap_or(1);
        self.story.finish(&mut self.stage, scenario)?;
        self.end_last_action()?;
        self.report_surprises();
        add_in_order(&mut self.remarks, std::mem::take(&mut self.stage.verdicts));
        let (inputs, end) = self.stage.finish();
        scenario["inputs"] = serde_json::to_value(inputs).expect("an input has a form in JSON");
        scenario["script"] = self.script.text.as_str().into();
        scenario["golden_us"] = end.0.into();
        let opens_at = self.story.begins_at().unwrap_or(opens_at);
        if opens_at > Time::ZERO {
            scenario["open_us"] = json!(opens_at.0);
        }
        let has_end = self.latest.0 != self.script.first_line;
        add_in_order(&mut self.remarks, start::inherit(self.script, scenario, has_end));
        let checked = self.script.cast.lab.start(scenario);
        checked.map_err(|text| Remark::error(last_line, text))?;
        self.lines.sort_unstable_by_key(|line| line.number);
        Ok(Outcome { scenario: Some(scenario.take()), lines: self.lines, remarks: self.remarks })
    }

    /// Says at which line properties broke that no line expects to.
    fn report_surprises(&mut self) {
        for group in self.surprises.chunk_by(|one, other| one.0 == other.0) {
            let properties = self.script.cast.about().properties;
            let ids = Vec::from_iter(group.iter().map(|(_, it)| properties[usize::from(*it)].id));
            let text = format!(
                "this violates {}; if that is meant, add the line “expect a violation”",
                list(&ids)
            );
            let index = self.remarks.partition_point(|remark| remark.line <= group[0].0);
            self.remarks.insert(index, Remark::new(group[0].0, RemarkKind::Fails, text));
        }
    }
}
