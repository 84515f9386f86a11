//! Which fault each repair belongs to, so that both stay together when nodes change places.

use faultline_kernel::NodeId;
use faultline_scenario::scenario::partitions::refines;
use faultline_scenario::{Input, Scenario};
use faultline_session::session::network_gestures::links;
use faultline_sim::ScheduledInput;

/// The rate of a clock that keeps time.
const TRUE_RATE_PPM: u32 = 1_000_000;

/// What a lasting fault is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    /// It has crashed or is paused.
    Node(NodeId),
    Clock(NodeId),
    Link((NodeId, NodeId)),
}

/// For each input, the indexes of the earlier faults that it repairs or carries on, as the loss of
/// a disk carries on a crash. A link has an entry for each direction.
pub(super) fn origins(scenario: &Scenario) -> Vec<Vec<usize>> {
    let nodes = Vec::from_iter((0..).map(NodeId).take(scenario.member_count().unwrap_or_default()));
    let (mut open, mut partition) = (Vec::<(Subject, usize)>::new(), None);
    // The links that `heal` has just repaired. Cutting them again at once only keeps them cut.
    let (mut healed, mut healed_at) = (Vec::new(), None);
    let mut all = Vec::new();
    for (index, ScheduledInput { at, input, .. }) in scenario.inputs.iter().enumerate() {
        let mut found = Vec::new();
        if let Input::Cut { groups } = input {
            // A partition that only reconnects nodes repairs a part of the one before it.
            let repaired = partition.filter(|(old, _): &(&[_], _)| refines(old, groups, &nodes));
            found.extend(repaired.map(|(_, origin)| origin));
            partition = Some((&groups[..], found.first().copied().unwrap_or(index)));
        } else if matches!(input, Input::Heal) {
            let is_link = |fault: &mut (Subject, usize)| matches!(fault.0, Subject::Link(_));
            healed = open.extract_if(.., is_link).collect();
            (healed_at, partition) = (Some(*at), None);
        } else if let Input::Damage { node, .. } = *input {
            found.extend(open.iter().find(|it| it.0 == Subject::Node(node)).map(|it| it.1));
        }
        let (subjects, lasts) = subjects(input);
        for subject in subjects {
            let kept = healed.iter().filter(|_| healed_at == Some(*at));
            let origin = open.iter().chain(kept).find(|it| it.0 == subject).map(|it| it.1);
            open.retain(|(other, _)| *other != subject);
            open.extend(lasts.then_some((subject, origin.unwrap_or(index))));
            found.extend(origin);
        }
        all.push(found);
    }
    all
}

/// What an input is about, and whether that is faulty afterwards.
fn subjects(input: &Input) -> (Vec<Subject>, bool) {
    match *input {
        Input::Crash { node } | Input::Pause { node } | Input::LoseDisk { node } => {
            (vec![Subject::Node(node)], true)
        }
        Input::Restart { node } | Input::Resume { node } => (vec![Subject::Node(node)], false),
        Input::Clock { node, rate_ppm } => (vec![Subject::Clock(node)], rate_ppm != TRUE_RATE_PPM),
        _ => (links(input).map(Subject::Link).collect(), matches!(input, Input::CutLink { .. })),
    }
}

/// Renames the nodes of the inputs from the fault with the index `first` on, except in those that
/// belong to an earlier fault. An input about a link becomes two if only one direction does.
/// Returns the former indexes before which inputs were added, the highest first.
pub(super) fn rename_from(
    scenario: &mut Scenario,
    first: usize,
    renamed: &dyn Fn(&Input) -> Input,
) -> Vec<usize> {
    let (origins, mut added) = (origins(scenario), Vec::new());
    for (index, origins) in origins.iter().enumerate().skip(first).rev() {
        let stays = |origin: &usize| index > first && *origin < first;
        let scheduled = &mut scenario.inputs[index];
        match (&origins[..], directions(&scheduled.input)) {
            ([one, other], Some(directions)) if stays(one) != stays(other) => {
                let [forth, back] = directions;
                let (kept, moved) = if stays(one) { (forth, back) } else { (back, forth) };
                let second = ScheduledInput { input: renamed(&moved), ..scheduled.clone() };
                scheduled.input = kept;
                scenario.inputs.insert(index + 1, second);
                added.push(index + 1);
            }
            _ if origins.iter().any(stays) => {}
            _ => scheduled.input = renamed(&scheduled.input),
        }
    }
    added
}

/// An input about both directions of a link, as one for each.
fn directions(input: &Input) -> Option<[Input; 2]> {
    let ends = |from, to| [(from, to), (to, from)];
    match *input {
        Input::CutLink { from, to, both: true } => {
            Some(ends(from, to).map(|(from, to)| Input::CutLink { from, to, both: false }))
        }
        Input::HealLink { from, to, both: true } => {
            Some(ends(from, to).map(|(from, to)| Input::HealLink { from, to, both: false }))
        }
        _ => None,
    }
}
