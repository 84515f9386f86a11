//! Whether messages can pass between two nodes.

use faultline_picture::Scene;

/// Whether messages can pass a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LinkState {
    /// Open in both directions.
    Open,
    /// Cut by a partition.
    Partitioned,
    /// Cut by the user or the scenario.
    Cut,
    /// Open only from the first node to the second.
    ForwardOnly,
    /// Open only from the second node to the first.
    BackwardOnly,
}

/// Whether the protocol ever sends messages between two nodes.
pub(crate) fn is_linked(scene: &Scene, a: usize, b: usize) -> bool {
    let pair = (scene.nodes[a.min(b)].id, scene.nodes[a.max(b)].id);
    a != b && scene.unlinked_pairs.binary_search(&pair).is_err()
}

/// A function that returns the states of links. Faster than [`link_state`] for many links.
pub(crate) fn link_states(scene: &Scene) -> impl Fn(usize, usize) -> LinkState {
    let mut side_of = vec![None; scene.nodes.len()];
    for (side, members) in scene.sides.iter().enumerate() {
        members.iter().for_each(|member| side_of[member.index()] = Some(side));
    }
    move |a, b| {
        // A node that is on no side reaches all.
        if side_of[a].zip(side_of[b]).is_some_and(|(one, other)| one != other) {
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
    use faultline_kernel::NodeId;
    use faultline_scenario::{Input, link};
    use faultline_session::{Command, Session, describe};

    fn scene(fragment: &str, acts: &[Input]) -> Scene {
        let scenario = link::decode(fragment).expect("the link is valid");
        let mut session = Session::open(scenario).expect("the scenario is valid");
        session.apply(Command::Start).expect("every run has a start");
        session.apply(Command::InterveneAll(acts.to_vec())).expect("the inputs are valid");
        while session.work(100_000) {}
        describe::scene(session.timeline())
    }

    #[test]
    fn a_link_is_cut_in_both_directions_or_in_one() {
        let cut = Input::CutLink { from: NodeId(700), to: NodeId(3), both: true };
        let fallen = Input::CutLink { from: NodeId(5), to: NodeId(6), both: false };
        let scene = scene("p=rumour&n=1000", &[cut, fallen]);
        assert_eq!(link_state(&scene, 3, 700), LinkState::Cut);
        assert_eq!(link_state(&scene, 6, 5), LinkState::ForwardOnly);
        assert_eq!(link_state(&scene, 6, 7), LinkState::Open);
    }

    #[test]
    fn nodes_that_never_send_to_each_other_have_no_link() {
        let scene = scene("p=paxos", &[Input::Heal]);
        // Proposers send to acceptors alone.
        assert!(!is_linked(&scene, 1, 0) && is_linked(&scene, 2, 0));
    }
}
