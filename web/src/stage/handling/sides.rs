//! The sides of a partition: making them, moving a node to another one, and healing them.

use super::{HandlingProps, closest};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Action, Command, Input, NodeId, Session};
use crate::base::words;
use crate::diagram::geometry::{Point, Rect, distance_to_rect};
use crate::diagram::painter::Painter;
use crate::stage::Props;
use crate::state::lab_handle::LabHandle;
use yew::prelude::*;

/// How many other sides a node's actions offer.
const OFFERED_SIDES_MAX: usize = 4;

/// The sides in the order in which they are drawn, without absent nodes and bystanders. A network
/// that is not partitioned has one side.
pub(super) fn current(lab: &LabHandle) -> Vec<Vec<NodeId>> {
    let (scene, absent) = (lab.read(Session::scene), lab.read(Session::absent_nodes));
    let mut sides = scene.sides;
    if sides.is_empty() {
        sides.push(scene.nodes.iter().map(|node| node.id).collect());
    }
    for side in &mut sides {
        side.retain(|node| !absent.contains(node) && !lab.read(|it| it.is_bystander(*node)));
    }
    sides.retain(|side| !side.is_empty());
    lab.with_painter(|painter| {
        let drawn = &painter.picture.sides;
        sides.sort_by_key(|side| drawn.iter().position(|(nodes, _)| nodes.contains(&side[0])));
    });
    sides
}

/// Partitions the network and ends the tool. Sides are drawn in the order in which a cut names
/// them, so they are named in the order in which they lie now.
pub(super) fn partition(stage: &Props, mut sides: Vec<Vec<NodeId>>) {
    sides.retain(|side| !side.is_empty());
    stage.lab.with_painter(|painter| {
        if !painter.picture.has_lanes {
            sides.sort_by_key(|side| {
                side.iter().map(|node| position(painter, *node)).sum::<usize>() / side.len()
            });
        }
    });
    stage.send.emit(UserAction::Do(Command::Intervene(Input::cut(&sides))));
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
    let mut halves = vec![nodes, rest];
    halves.iter_mut().for_each(|half| half.sort_unstable());
    partition(stage, halves);
}

/// Gives these nodes a side of their own.
pub(super) fn cut_off(stage: &Props, nodes: &[NodeId]) {
    let mut sides = current(&stage.lab);
    sides.iter_mut().for_each(|side| side.retain(|node| !nodes.contains(node)));
    sides.insert(0, nodes.to_vec());
    partition(stage, sides);
}

/// The input that moves `node` to the side of `companion`. If one side is left, it heals.
pub(super) fn move_to(mut sides: Vec<Vec<NodeId>>, node: NodeId, companion: NodeId) -> Input {
    for side in &mut sides {
        side.retain(|member| *member != node);
        if side.contains(&companion) {
            side.insert(side.partition_point(|member| *member < node), node);
        }
    }
    sides.retain(|side| !side.is_empty());
    if sides.len() > 1 { Input::cut(&sides) } else { Input::Heal }
}

/// The actions that move a node to another side without dragging it.
pub(super) fn actions(lab: &LabHandle, node: NodeId) -> Vec<Action> {
    let sides = current(lab);
    if !sides.iter().any(|side| side.contains(&node)) {
        return Vec::new();
    }
    let action = |side: &Vec<NodeId>| {
        let label = match sides.len() {
            2 => words::plain("page-side-other"),
            _ => words::say("page-side-of", &[("node", lab.names().of(side[0]).into())]),
        };
        Action { label, input: move_to(sides.clone(), node, side[0]) }
    };
    sides.iter().filter(|side| !side.contains(&node)).take(OFFERED_SIDES_MAX).map(action).collect()
}

/// The area of each side to which a node can be dragged, with one of its nodes.
pub(super) fn drop_targets(painter: &Painter, node: NodeId) -> Vec<(NodeId, Rect)> {
    let sides = &painter.picture.sides;
    if !sides.iter().any(|(nodes, _)| nodes.contains(&node)) {
        return Vec::new();
    }
    let others = sides.iter().filter(|(nodes, _)| !nodes.contains(&node));
    others.filter_map(|(nodes, area)| Some((*nodes.first()?, *area))).collect()
}

/// Whether a point lies outside the area of the node's side, if it has one.
pub(super) fn is_outside_own(painter: &Painter, node: NodeId, point: Point) -> bool {
    let own = painter.picture.sides.iter().find(|(nodes, _)| nodes.contains(&node));
    own.is_some_and(|(_, area)| distance_to_rect(point, *area) > 0.0)
}

impl HandlingProps {
    /// The centre of the button on the partition, if there is one and it is in sight.
    pub(super) fn heal_position(&self) -> Option<Point> {
        let space = self.stage.lab.with_painter(|painter| painter.picture.heal_button)??;
        let viewport = self.viewport();
        let is_in_sight = distance_to_rect(space.centre(), viewport.in_sight()) <= 0.0;
        (self.stage.editable && is_in_sight).then(|| viewport.on_screen(space).centre())
    }

    pub(super) fn view_heal_button(&self, frame: NodeRef, is_shown: bool) -> Html {
        let onclick = self.stage.send.reform(|event: MouseEvent| {
            focus_nodes(&event);
            UserAction::Do(Command::Intervene(Input::Heal))
        });
        html! {
            <div class="heal-here" ref={frame} hidden={!is_shown}>
                <button type="button" aria-label={words::plain("page-heal-here")} {onclick}>
                    { words::plain("page-tool-heal") }
                </button>
            </div>
        }
    }
}

/// If a key has pressed a button that is about to disappear, the nodes get the focus.
pub(super) fn focus_nodes(event: &MouseEvent) {
    if event.detail() == 0 {
        let stage = closest(event, ".stage");
        focus(stage.and_then(|it| it.query_selector(".node-button[tabindex='0']").ok()?));
    }
}
