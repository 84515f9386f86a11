//! What a handler has changed in its node, for handlers that write no note.

use super::effects::Effects;
use super::texts::say;
use super::wording::{grouped, list};
use super::{Field, fields};
use faultline_kernel::{NodeId, NodeView};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::words::{plain, word};
use faultline_session::run::event_text::with_node;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{TimerView, World};

/// The difference between a node before a step and after it.
pub(super) struct Changes {
    pub(super) sentences: Vec<String>,
    /// Whether its memory and its disk are the same, including the parts that have no field. That
    /// is unknown for a user's program.
    pub(super) is_same_state: Option<bool>,
    /// Whether its disk is busy after the step, so that its messages wait.
    pub(super) is_writing: bool,
}

impl Changes {
    /// Whether the node and its timers are certainly as they were.
    pub(super) fn is_empty(&self) -> bool {
        self.is_same_state == Some(true) && self.sentences.is_empty()
    }

    pub(super) fn of(effects: &Effects<'_>) -> Option<Self> {
        let Effects { past, node, handler, .. } = *effects;
        let (play, log) = (past.play, past.log);
        let before = play.run.with_world_at(log.step_begin(handler), u32::MAX, World::clone)?;
        let narrator = protocol_catalogue::entry(past.about.id)?.bundle()?.narrator;
        play.run.with_world_at(log.step_end(handler), u32::MAX, |after| {
            let mut sentences = of_view(play, &before.node_view(node), &after.node_view(node));
            sentences.extend(of_timers(play, &before, after, node));
            Self {
                sentences,
                is_same_state: narrator.map(|it| it.is_unchanged(&before, after, node)),
                is_writing: after.writing(node),
            }
        })
    }
}

fn of_view(play: &ScenarioRun, before: &NodeView, after: &NodeView) -> Vec<String> {
    let about = play.protocol.about;
    let only_in = |view: &NodeView, other: &NodeView| {
        let own = view.fields.iter().filter(|field| !other.fields.contains(field));
        fields::rows(play, &mut own.map(|field| (field.id, field.of, field.value)))
    };
    let (old, new) = (only_in(before, after), only_in(after, before));
    let value = |rows: &[Field], label: &str| {
        let row = rows.iter().find(|row| row.label == label);
        row.map_or_else(|| plain("word-nothing"), |row| row.value.clone())
    };
    let change = |Field { label, .. }: &Field| {
        let [old, new] = [&old, &new].map(|rows| value(rows, label).into());
        say("card-change", &[("field", label.as_str().into()), ("old", old), ("new", new)])
    };
    let removed = old.iter().filter(|row| new.iter().all(|other| other.label != row.label));
    let changes: Vec<String> = new.iter().chain(removed).map(change).collect();
    let mut sentences = Vec::new();
    if !changes.is_empty() {
        sentences.push(say("card-changes", &[("changes", list(&changes).into())]));
    }
    if before.role != after.role {
        let role = word(&[about.id, "role", about.roles[usize::from(after.role)].id]);
        sentences.push(say("card-new-role", &[("role", role.into())]));
    }
    sentences
}

fn of_timers(play: &ScenarioRun, before: &World, after: &World, node: NodeId) -> Vec<String> {
    let about = play.protocol.about;
    let [old, new] = [before, after].map(|world| world.armed_timers(node).collect::<Vec<_>>());
    // Stopped timers move on with the clock, so only their remaining time stays the same.
    let is_stopped = before.is_step_by_step() || before.has_stopped_timers();
    let is_kept = |old: &TimerView, new: &TimerView| {
        let has_same_rest = old.deadline.since(before.now()) == new.deadline.since(after.now());
        new.set_at < after.now() || old.deadline == new.deadline || (is_stopped && has_same_rest)
    };
    let set = new.iter().filter_map(|timer| match old.iter().find(|it| it.key == timer.key) {
        None => Some(("card-starts-timer", timer)),
        Some(earlier) if is_kept(earlier, timer) => None,
        Some(_) => Some(("card-restarts-timer", timer)),
    });
    let cancelled = old.iter().filter(|timer| new.iter().all(|it| it.key != timer.key));
    let named = set.chain(cancelled.map(|timer| ("card-stops-timer", timer))).map(|(id, timer)| {
        let kind = word(&[about.id, "timer", about.timers[usize::from(timer.kind)].id]);
        (id, with_node(play.names(), say("why-timer", &[("timer", kind.into())]), timer.about))
    });
    let groups = grouped(named).into_iter();
    groups.map(|(id, timers)| say(id, &[("timers", list(&timers).into())])).collect()
}
