//! What is done to the leader of one run, done to the leader of another: there it may be another
//! node.

use crate::run::causes::is_fault;
use crate::run::scenario_run::ScenarioRun;
use crate::{Error, HeadlessRun, Input, Scenario};
use faultline_kernel::{Damage, NodeId, ProtocolInfo, RoleShape, Span, Time};
use faultline_sim::internal::Intervention;
use faultline_sim::{ExtraInput, MarkLevel, Party, Record};

/// The faults of a scenario that hit its leader, at most so many: their places among the inputs,
/// and that leader.
pub(crate) fn faults_at_leader(
    about: &ProtocolInfo,
    play: &ScenarioRun,
    scenario: &Scenario,
    max: usize,
) -> Vec<(usize, NodeId)> {
    let faults = scenario.inputs.iter().enumerate().filter(|(_, it)| is_fault(&it.input));
    let at_leader = faults.filter_map(|(place, scheduled)| {
        let leader = leader_before(about, play, scheduled.at)?;
        scheduled.input.nodes().contains(&leader).then_some((place, leader))
    });
    at_leader.take(max).collect()
}

/// How long a fault waits for a leader.
const WAIT_MAX: Span = Span::millis(10_000);

/// The same faults for the leaders of the run of this scenario, which may have another seed. From
/// the first of them on, both nodes have changed places in all that is done. If there is no leader
/// yet, the fault and all that comes after it wait for one.
pub(crate) fn move_to_leader(
    scenario: &mut Scenario,
    at_leader: &[(usize, NodeId)],
) -> Result<(), Error> {
    let Some((first, _)) = at_leader.first() else { return Ok(()) };
    let mut places: Vec<(NodeId, NodeId)> = Vec::new();
    for place in *first..scenario.inputs.len() {
        if let Some((_, shown)) = at_leader.iter().find(|(fault, _)| *fault == place) {
            let inputs = scenario.inputs[..place].to_vec();
            let at = scenario.inputs[place].at;
            let mut run = HeadlessRun::begin(&Scenario { inputs, ..scenario.clone() }, false)?;
            run.play_until(at);
            let now = moved(*shown, &places);
            let mut leader = leader_before(run.about, &run.play, at);
            if leader.is_none() {
                run.play_until(at + WAIT_MAX);
                let elected = run.log().iter_from(run.log().count_until(at)).find(|it| elects(it));
                leader = elected.and_then(Record::node_id);
                let wait = elected.map_or(Span::ZERO, |it| Span(it.time.since(at).0 + 1));
                for later in &mut scenario.inputs[place..] {
                    later.at += wait;
                }
            }
            places.extend(leader.map(|leader| (now, leader)));
        }
        let input = &mut scenario.inputs[place].input;
        *input = renamed(input, |node| moved(node, &places));
    }
    Ok(())
}

/// The node after these nodes have changed places, one pair after the other.
fn moved(node: NodeId, places: &[(NodeId, NodeId)]) -> NodeId {
    places.iter().fold(node, |node, (one, other)| match node {
        _ if node == *one => *other,
        _ if node == *other => *one,
        _ => node,
    })
}

/// The node that was elected last before a time, if it still leads then.
fn leader_before(about: &ProtocolInfo, play: &ScenarioRun, time: Time) -> Option<NodeId> {
    let log = play.run.log();
    let events = log.count_until(Time(time.0.checked_sub(1)?));
    let elected = (0..events).rev().filter_map(|event| log.get(event)).find(|it| elects(it))?;
    let leader = elected.node_id()?;
    let role = play.node_view_at(events, leader, u32::MAX)?.role;
    (about.roles[usize::from(role)].shape == RoleShape::Crowned).then_some(leader)
}

/// Whether a node becomes the leader in this event.
fn elects(record: &Record) -> bool {
    record.mark() == Some(MarkLevel::Leadership)
}

/// The same input with other nodes, if it is a fault of nodes or links, or its repair.
fn renamed(input: &Input, new_name: impl Fn(NodeId) -> NodeId) -> Input {
    match input.decode() {
        Intervention::Crash { node } => Input::Crash { node: new_name(node) },
        Intervention::Restart { node } => Input::Restart { node: new_name(node) },
        Intervention::Pause { node } => Input::Pause { node: new_name(node) },
        Intervention::Resume { node } => Input::Resume { node: new_name(node) },
        Intervention::LoseDisk { node } => Input::LoseDisk { node: new_name(node) },
        Intervention::Damage { node, damage: Damage { field, about, value, .. } } => {
            let value = NodeId::parse(&value).map_or(value, |named| new_name(named).to_string());
            let damage = Damage::new(&field, about.map(&new_name), &value);
            ExtraInput::Damage { node: new_name(node), damage }.into()
        }
        Intervention::Clock { node, rate_ppm } => Input::Clock { node: new_name(node), rate_ppm },
        Intervention::CutLink { from, to, both } => {
            Input::CutLink { from: new_name(from), to: new_name(to), both }
        }
        Intervention::HealLink { from, to, both } => {
            Input::HealLink { from: new_name(from), to: new_name(to), both }
        }
        Intervention::Cut { groups } => {
            let mut groups = groups.to_vec();
            for party in groups.iter_mut().flatten() {
                if let Party::Node(node) = party {
                    *node = new_name(*node);
                }
            }
            Input::Cut { groups }
        }
        Intervention::CrashSome { .. }
        | Intervention::Fire { .. }
        | Intervention::Request { .. }
        | Intervention::Members { .. }
        | Intervention::Heal
        | Intervention::Setting(_)
        | Intervention::Bandwidth { .. }
        | Intervention::Message(..)
        | Intervention::Hold { .. }
        | Intervention::Timers { .. }
        | Intervention::Yield { .. }
        | Intervention::Choice { .. }
        | Intervention::StepByStep => input.clone(),
    }
}
