//! Which links are drawn, and whether they are cut.

use crate::actions::user_actions::Selection;
use crate::base::lab::{NodeId, Scene};
use crate::diagram::draw::link::LinkState;

/// With more nodes than this, only some links are drawn.
pub(crate) const ALL_LINKS_NODES_MAX: usize = 40;
/// How many links are drawn then.
pub(crate) const LINKS_MAX: usize = 400;

/// The two nodes of a link as indices, the lower one first.
pub(super) type LinkEnds = (usize, usize);

/// The links to draw. With few nodes these are all. With many, they are the links that are selected
/// or cut, have messages in flight, belong to the overlay of the protocol, or belong to the
/// selected node.
pub(super) fn drawn_links(scene: &Scene, selection: Option<Selection>) -> Vec<LinkEnds> {
    let count = scene.nodes.len();
    let linked = |&(a, b): &LinkEnds| is_linked(scene, a, b);
    if count <= ALL_LINKS_NODES_MAX {
        let all = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
        return all.filter(linked).collect();
    }
    let pair = |one: NodeId, other: NodeId| {
        (one.index().min(other.index()), one.index().max(other.index()))
    };
    let (node, link) = match selection {
        Some(Selection::Node(node)) => (Some(node), None),
        Some(Selection::Link(one, other)) => (None, Some(pair(one, other))),
        Some(Selection::Message(_)) | None => (None, None),
    };
    let cut = scene.cut_links.iter().map(|link| pair(link.from, link.to));
    let busy = scene.messages.iter().map(|message| pair(message.name.from, message.name.to));
    let others = scene.nodes.iter().map(|other| other.id);
    let own = node.into_iter().flat_map(|node| {
        others.clone().filter(move |other| *other != node).map(move |other| pair(node, other))
    });
    let overlay_links =
        scene.overlay_links.iter().flatten().map(|(one, other, _)| pair(*one, *other));
    let wanted = link.into_iter().chain(cut).chain(busy).chain(overlay_links).chain(own);
    let mut drawn_links = vec![];
    for pair in wanted.filter(linked) {
        if drawn_links.len() < LINKS_MAX && !drawn_links.contains(&pair) {
            drawn_links.push(pair);
        }
    }
    drawn_links
}

/// Whether the protocol ever sends messages between two nodes.
pub(super) fn is_linked(scene: &Scene, a: usize, b: usize) -> bool {
    scene.unlinked_pairs.binary_search(&(scene.nodes[a].id, scene.nodes[b].id)).is_err()
}

/// A function that returns the states of links. Faster than [`link_state`] for many links.
pub(super) fn link_states(scene: &Scene) -> impl Fn(usize, usize) -> LinkState {
    let mut side_of = vec![0; scene.nodes.len()];
    for (side, members) in scene.sides.iter().enumerate() {
        members.iter().for_each(|member| side_of[member.index()] = side);
    }
    move |a, b| {
        if side_of[a] != side_of[b] {
            return LinkState::Partitioned;
        }
        for broken in &scene.cut_links {
            let ends = (broken.from.index(), broken.to.index());
            let (cut_forth, cut_back) = if ends == (a, b) {
                (broken.cut_forth, broken.cut_back)
            } else if ends == (b, a) {
                (broken.cut_back, broken.cut_forth)
            } else {
                continue;
            };
            return match (cut_forth, cut_back) {
                (true, true) => LinkState::Cut,
                (true, false) => LinkState::BackwardOnly,
                (false, true) => LinkState::ForwardOnly,
                (false, false) => LinkState::Open,
            };
        }
        LinkState::Open
    }
}

/// The state of one link.
pub(crate) fn link_state(scene: &Scene, a: usize, b: usize) -> LinkState {
    link_states(scene)(a, b)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::lab::{Command, Input, Session, link};

    fn scene(fragment: &str, acts: &[Input]) -> Scene {
        let scenario = link::decode(fragment).expect("the link is valid");
        let mut session = Session::open(scenario).expect("the scenario is valid");
        session.apply(Command::Start).expect("every run has a start");
        session.apply(Command::InterveneAll(acts.to_vec())).expect("the inputs are valid");
        while session.work(100_000) {}
        session.scene()
    }

    #[test]
    fn with_a_thousand_nodes_only_a_few_links_are_drawn() {
        let cut = Input::CutLink { from: NodeId(700), to: NodeId(3), both: true };
        let fallen = Input::CutLink { from: NodeId(5), to: NodeId(6), both: false };
        let scene = scene("p=rumour&n=1000", &[cut, fallen]);
        assert_eq!(drawn_links(&scene, None), [(3, 700), (5, 6)]);
        assert_eq!(link_state(&scene, 3, 700), LinkState::Cut);
        assert_eq!(link_state(&scene, 6, 5), LinkState::ForwardOnly);
        assert_eq!(link_state(&scene, 6, 7), LinkState::Open);
        let selected = Selection::Link(NodeId(9), NodeId(8));
        assert!(drawn_links(&scene, Some(selected)).contains(&(8, 9)));
        assert_eq!(drawn_links(&scene, Some(Selection::Node(NodeId(4)))).len(), LINKS_MAX);
    }

    #[test]
    fn links_that_the_protocol_never_uses_are_not_drawn() {
        for (fragment, learners, few) in [("p=paxos", "3", true), ("p=paxos&n=9", "9", false)] {
            let mut scenario = link::decode(fragment).expect("the link is valid");
            if !few {
                scenario.config.insert("acceptors".into(), 25);
                scenario
                    .config
                    .insert("learners".into(), learners.parse().expect("it is a number"));
            }
            let session = Session::open(scenario).expect("the scenario is valid");
            let scene = session.scene();
            assert_eq!(scene.nodes.len() <= ALL_LINKS_NODES_MAX, few);
            // Proposers do not send messages to each other.
            assert!(!is_linked(&scene, 0, 1));
            assert!(!drawn_links(&scene, Some(Selection::Node(NodeId(0)))).contains(&(0, 1)));
        }
    }
}
