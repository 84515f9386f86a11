//! The sides of a partition: making them, and moving a node to another one.

use crate::actions::allowed::Offer;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::diagram::geometry::Point;
use crate::diagram::painter::Painter;
use crate::stage::Props;
use crate::state::lab_handle::LabHandle;
use faultline_kernel::NodeId;
use faultline_picture::partition;
use faultline_scenario::Input;
use faultline_session::moves::end_partition;
use faultline_session::{Command, describe};

/// How many other sides a node's actions offer.
const OFFERED_SIDES_MAX: usize = 4;

/// The sides without absent nodes and bystanders. A network that is not partitioned has one.
pub(super) fn current(lab: &LabHandle) -> Vec<Vec<NodeId>> {
    let (scene, absent) = (
        lab.read(|session| describe::scene(session.timeline())),
        lab.read(|session| session.timeline().absent_nodes()),
    );
    let mut sides = scene.sides;
    if sides.is_empty() {
        sides.push(scene.nodes.iter().map(|node| node.id).collect());
    }
    for side in &mut sides {
        side.retain(|node| {
            !absent.contains(node) && !lab.read(|it| it.timeline().is_bystander(*node))
        });
    }
    sides.retain(|side| !side.is_empty());
    sides
}

/// The sides that have an area in the picture.
pub(super) fn drawn(painter: &Painter) -> Vec<Vec<NodeId>> {
    painter.picture.sides.iter().map(|(nodes, _)| nodes.clone()).collect()
}

/// The input that makes these sides and moves no node. If there is only one side, it heals.
pub(super) fn input(lab: &LabHandle, mut sides: Vec<Vec<NodeId>>) -> Input {
    sides.retain(|side| !side.is_empty());
    if sides.len() < 2 {
        return Input::Heal;
    }
    sides.iter_mut().for_each(|side| side.sort_unstable());
    let groups = lab.with_painter(|painter| partition::in_place(&painter.picture, sides.clone()));
    Input::cut(&groups.unwrap_or(sides))
}

/// Carries out such an input. Links that were cut one by one stay cut.
pub(super) fn action(lab: &LabHandle, input: Input) -> UserAction {
    match lab.read(end_partition) {
        inputs if input == Input::Heal && inputs.len() > 1 => UserAction::DoAll(inputs),
        _ => UserAction::Do(Command::Intervene(input)),
    }
}

/// Offers such an input in a menu.
pub(super) fn offer(lab: &LabHandle, label: String, input: Input) -> Offer {
    Offer { label, actions: vec![action(lab, input.clone())], input }
}

/// The input that joins the sides of two nodes.
pub(super) fn join(lab: &LabHandle, between: [NodeId; 2]) -> Input {
    let is_joined = |side: &Vec<NodeId>| between.iter().any(|node| side.contains(node));
    let (joined, mut sides): (Vec<_>, Vec<_>) = current(lab).into_iter().partition(is_joined);
    sides.push(joined.concat());
    input(lab, sides)
}

/// Partitions the network and ends the tool.
pub(super) fn partition(stage: &Props, sides: Vec<Vec<NodeId>>) {
    stage.send.emit(action(&stage.lab, input(&stage.lab, sides)));
    stage.send.emit(UserAction::PickTool(None));
}

/// How far along the longer edge of the picture a node is. The other direction breaks ties.
fn position(painter: &Painter, node: NodeId) -> usize {
    let Point { x, y } = painter.outlines.get(node.index()).copied().unwrap_or_default().centre();
    let size = painter.picture.size;
    (if size.x >= size.y { x * 8.0 + y } else { y * 8.0 + x }) as usize
}

/// Separates the nodes in one half of the picture from those in the other.
pub(super) fn split_in_half(stage: &Props) {
    let mut nodes = current(&stage.lab).concat();
    stage.lab.with_painter(|painter| nodes.sort_by_key(|node| position(painter, *node)));
    let rest = nodes.split_off(nodes.len() / 2);
    partition(stage, vec![nodes, rest]);
}

/// Gives these nodes a side of their own.
pub(super) fn cut_off(stage: &Props, nodes: &[NodeId]) {
    let mut sides = current(&stage.lab);
    sides.iter_mut().for_each(|side| side.retain(|node| !nodes.contains(node)));
    sides.insert(0, nodes.to_vec());
    partition(stage, sides);
}

/// The input that moves `node` to the side of `companion`. If one side is left, it heals.
pub(super) fn move_to(
    lab: &LabHandle,
    mut sides: Vec<Vec<NodeId>>,
    node: NodeId,
    companion: NodeId,
) -> Input {
    for side in &mut sides {
        side.retain(|member| *member != node);
        if side.contains(&companion) {
            side.push(node);
        }
    }
    input(lab, sides)
}

/// The offers that move a node to another side without dragging it.
pub(super) fn moves(lab: &LabHandle, node: NodeId) -> Vec<Offer> {
    let sides = current(lab);
    if !sides.iter().any(|side| side.contains(&node)) {
        return Vec::new();
    }
    let action = |side: &Vec<NodeId>| {
        let label = match sides.len() {
            2 => words::plain("page-side-other"),
            _ => words::say("page-side-of", &[("node", lab.names().of(side[0]).into())]),
        };
        offer(lab, label, move_to(lab, sides.clone(), node, side[0]))
    };
    sides.iter().filter(|side| !side.contains(&node)).take(OFFERED_SIDES_MAX).map(action).collect()
}

/// The side that a node joins if it is dropped at a point: one of its nodes, and its area.
pub(super) fn drop_target(
    painter: &Painter,
    node: NodeId,
    point: Point,
) -> Option<(NodeId, Vec<Point>)> {
    let sides = drawn(painter);
    let mut areas = sides.iter().zip(partition::areas(&painter.picture, &sides));
    let (side, area) = areas.find(|(_, area)| partition::contains(area, point))?;
    (!side.contains(&node)).then(|| (side[0], area))
}
