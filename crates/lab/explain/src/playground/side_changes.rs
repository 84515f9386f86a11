//! What a partition changes in the one before it. Its input only lists the new sides.

use super::wording::list_text;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{Input, Party};

/// The message for two sides that become one.
pub(super) const RECONNECTED: &str = "reconnected";

/// Nodes that are together both before and after, with the numbers of these two sides.
struct Group {
    old: Option<usize>,
    new: Option<usize>,
    nodes: Vec<NodeId>,
}

/// The message `you-ID` for the input with this index, if it replaces one partition by another.
pub(super) fn describe(play: &ScenarioRun, index: usize) -> Option<Phrase> {
    let (last, earlier) = play.run.inputs().get(..=index)?.split_last()?;
    let Input::Cut { groups: new } = &last.input else { return None };
    let before = earlier.iter().rfind(|it| matches!(it.input, Input::Cut { .. } | Input::Heal))?;
    let Input::Cut { groups: old } = &before.input else { return None };
    let groups = groups(play, old, new);
    let sharing = |side: fn(&Group) -> Option<usize>| {
        let count = |own: &Group| groups.iter().filter(|other| side(other) == side(own)).count();
        Vec::from_iter(groups.iter().filter(|group| count(group) > 1))
    };
    let (parted, joined) = (sharing(|group| group.old), sharing(|group| group.new));
    let (id, one, other) = match (&parted[..], &joined[..]) {
        _ if last.after.is_none() => return all_sides(play, &groups),
        ([one, other], []) => ("separated", one, other),
        ([], [one, other]) => (RECONNECTED, one, other),
        ([left, _], [one, other]) if one.old == left.old => ("moved", one, other),
        ([left, _], [one, other]) if other.old == left.old => ("moved", other, one),
        _ => return all_sides(play, &groups),
    };
    let swaps = id != "moved" && other.nodes.len() < one.nodes.len();
    let (nodes, others) = if swaps { (other, one) } else { (one, other) };
    let phrase = Phrase::new(id).with_phrase("nodes", list(&nodes.nodes));
    Some(phrase.with_phrase("others", list(&others.nodes)))
}

fn groups(play: &ScenarioRun, old: &[Vec<Party>], new: &[Vec<Party>]) -> Vec<Group> {
    let (mut groups, absent) = (Vec::<Group>::new(), play.absent_at_end());
    let is_shown = |node: &NodeId| !absent.contains(node) && !play.network().is_bystander(*node);
    for node in (0..).map(NodeId).take(play.members()).filter(is_shown) {
        let [old, new] =
            [old, new].map(|sides| sides.iter().position(|side| side.contains(&Party::Node(node))));
        match groups.iter_mut().find(|group| (group.old, group.new) == (old, new)) {
            Some(group) => group.nodes.push(node),
            None => groups.push(Group { old, new, nodes: vec![node] }),
        }
    }
    groups
}

fn all_sides(play: &ScenarioRun, groups: &[Group]) -> Option<Phrase> {
    let mut sides = Vec::new();
    for (index, first) in groups.iter().enumerate() {
        if groups[..index].iter().all(|earlier| earlier.new != first.new) {
            let parts = groups.iter().filter(|group| group.new == first.new);
            let mut nodes = Vec::from_iter(parts.flat_map(|group| group.nodes.iter().copied()));
            nodes.sort_unstable();
            sides.push(list_text(play, list(&nodes)));
        }
    }
    let phrase = Phrase::new("see-parts").with("count", sides.len() as u64);
    (sides.len() > 1).then(|| phrase.with_phrase("sides", Phrase::text(sides.join("; "))))
}

fn list(nodes: &[NodeId]) -> Phrase {
    Phrase::list(nodes.iter().copied().map(Phrase::of))
}
