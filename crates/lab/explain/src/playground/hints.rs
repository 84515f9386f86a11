//! Once the reader has begun to follow the hint of a goal, it asks only for the steps that remain.

use super::guidance::{self, Target};
use super::narration::{ButtonRow, Narration, run_at};
use super::remedies::advice_for;
use super::wording::{message, say};
use faultline_kernel::illustration::Phrase;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Input;
use faultline_session::Session;
use faultline_sim::{MarkLevel, Party};
use serde_json::Value;

/// How many of the latest inputs are compared with a hint.
const ACTIONS_MAX: usize = 8;
/// How many of the latest milestones are searched for the leader.
const SEARCHED_MAX: usize = 256;
/// The inputs with which a playground starts come no later than this.
const START_END: Time = Time(3_000);
/// The step that needs no action.
const WAIT: &str = "wait";

/// Shortens the hints of the goals that are still open.
pub(super) fn shorten(session: &Session, narration: &mut Narration) {
    let run = run_at(session);
    let done = &run.play.run.inputs()[..run.world.inputs_done()];
    let latest = done[done.len().saturating_sub(ACTIONS_MAX)..].iter();
    let own = latest.filter(|it| it.after.is_some() || it.at > START_END);
    let actions: Vec<_> =
        own.map(|it| (it.at, run.play.protocol.encode_input(&it.input))).collect();
    for index in 0..narration.goals.len() {
        let (goal, progress) = (&narration.goals[index], Progress { session, narration });
        if !goal.is_reached
            && let Some(hint) = progress.hint(goal.id, &actions)
        {
            narration.goals[index].hint = hint;
        }
    }
}

struct Progress<'a> {
    session: &'a Session,
    narration: &'a Narration,
}

impl Progress<'_> {
    /// What remains of a hint; `None` if all of it does.
    fn hint(&self, goal: &str, actions: &[(Time, Input)]) -> Option<String> {
        let steps = guidance::list(self.session.timeline().protocol(), "hints", goal);
        let (mut open, moves): (Vec<_>, Vec<_>) =
            (1..).zip(steps.iter().copied()).partition(|(_, step)| Target::parse(step).is_some());
        open.retain(|(_, step)| !self.is_set(step));
        let asked: Vec<_> = moves.iter().filter(|(_, step)| *step != WAIT).collect();
        let done = (1..=asked.len().min(actions.len())).rfind(|count| {
            let mut latest = actions[actions.len() - count..].iter().zip(&asked);
            latest.all(|(action, (_, step))| self.does(step, action))
        });
        let last_done = done.map_or(0, |count| asked[count - 1].0);
        open.extend(moves.iter().filter(|(number, _)| *number > last_done));
        if open.len() == steps.len() {
            return None;
        }
        let play = &self.session.timeline().branch_run().play;
        // A button may appear only once the steps before it are done.
        let texts = open.into_iter().map_while(|(number, step): (u32, _)| {
            let own = message(play, &format!("goal-{goal}-step-{number}"), &Phrase::default());
            own.or_else(|| Some(say(play, "step", &self.phrase(step)?)))
        });
        let text = texts.collect::<Vec<_>>().join(" ");
        Some(if text.is_empty() { say(play, "step", &Phrase::new("watch")) } else { text })
    }

    fn is_set(&self, step: &'static str) -> bool {
        let mut controls = self.narration.controls.iter();
        Target::parse(step).is_some_and(|target| {
            controls.any(|it| it.id == target.id && target.is_met_by(it.row.value))
        })
    }

    fn does(&self, step: &str, (time, input): &(Time, Input)) -> bool {
        let (verb, object) = step.split_once(' ').unwrap_or((step, ""));
        let is_aimed = |hits: &dyn Fn(NodeId) -> bool| {
            object.is_empty() || self.node(object, *time).is_some_and(hits)
        };
        match (verb, input) {
            ("crash", Input::Crash { node }) => is_aimed(&|it| it == *node),
            ("cut", Input::Cut { groups }) => is_aimed(&|it| self.is_cut_off(it, groups)),
            ("restart", Input::Restart { .. }) | ("heal", Input::Heal) => true,
            ("press", _) => self.button(object).is_some_and(|it| is_same_kind(&it.input, input)),
            _ => false,
        }
    }

    fn phrase(&self, step: &'static str) -> Option<Phrase> {
        if let Some(target) = Target::parse(step) {
            let control = self.narration.controls.iter().find(|it| it.id == target.id)?;
            let change = Phrase::text(advice_for(self.session, &control.row, target.value));
            return Some(Phrase::new("set").with_phrase("change", change));
        }
        let (verb, object) = step.split_once(' ').unwrap_or((step, ""));
        let phrase = Phrase::new(verb);
        Some(match verb {
            "crash" | "cut" => {
                phrase.with("node", self.node(object, self.session.timeline().moment().time)?)
            }
            "press" | "repeat" => {
                let ButtonRow { short, label, .. } = self.button(object)?;
                phrase.with_phrase("button", Phrase::text(short.as_ref().unwrap_or(label).clone()))
            }
            _ => phrase,
        })
    }

    fn button(&self, id: &str) -> Option<&ButtonRow> {
        self.narration.buttons.iter().find(|button| button.id == id)
    }

    /// The node with this id, or for `leader` the last one that had been elected by then.
    fn node(&self, name: &str, time: Time) -> Option<NodeId> {
        if name != "leader" {
            return NodeId::parse(name);
        }
        let play = &self.session.timeline().branch_run().play;
        let (log, index) = (play.run.log(), play.log_index());
        let latest = index.milestones(log.count_until(time)).iter().rev().take(SEARCHED_MAX);
        let mut records = latest.filter_map(|event| log.get(*event));
        records.find(|record| record.mark() == Some(MarkLevel::Leadership))?.node_id()
    }

    /// Whether a partition leaves a node with at most half of the nodes.
    fn is_cut_off(&self, node: NodeId, groups: &[Vec<Party>]) -> bool {
        let run = run_at(self.session);
        let side = |node| groups.iter().position(|group| group.contains(&Party::Node(node)));
        let absent = run.play.absent_nodes();
        let present = run.world.members().iter().filter(|it| !absent.contains(&it.id));
        2 * present.clone().filter(|it| side(it.id) == side(node)).count() <= present.count()
    }
}

/// The node and the values of a button's request change from one press to the next.
fn is_same_kind(button: &Input, action: &Input) -> bool {
    match (button, action) {
        (Input::Request { request: one, .. }, Input::Request { request: other, .. }) => {
            match (one, other) {
                (Some(Value::Object(one)), Some(Value::Object(other))) => {
                    one.keys().eq(other.keys())
                }
                _ => one == other,
            }
        }
        _ => button == action,
    }
}
