//! A stroke across the picture: what it would do, that in words, and doing it.

use super::sides;
use crate::actions::user_actions::UserAction;
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::diagram::geometry::Point;
use crate::diagram::hit_test::drawn_ways;
use crate::diagram::link_state::{LinkState, is_linked, link_states};
use crate::diagram::stroke_effect::{self, StrokeEffect};
use crate::stage::Props;
use crate::state::lab_handle::LabHandle;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_session::describe;

/// The kinds of input that a stroke makes.
pub(super) const KINDS: [&str; 2] = ["cut", "cut-link"];
/// With more nodes than these, a stroke always partitions, and never cuts single links.
const LINKED_NODES_MAX: usize = 24;
/// The nodes of a larger side are counted instead of named.
const NAMED_NODES_MAX: usize = 6;

/// What a stroke through these points of the picture would do.
pub(super) fn interpret(lab: &LabHandle, stroke: &[Point]) -> StrokeEffect {
    let scene = lab.read(|session| describe::scene(session.timeline()));
    let state = link_states(&scene);
    let absent = lab.read(|session| session.timeline().absent_nodes());
    let is_present = |node: usize| !absent.contains(&id(node));
    let open = |a, b| {
        is_present(a) && is_present(b) && is_linked(&scene, a, b) && state(a, b) == LinkState::Open
    };
    let indices = |side: Vec<NodeId>| side.into_iter().map(NodeId::index).collect();
    let sides: Vec<Vec<usize>> = sides::current(lab).into_iter().map(indices).collect();
    let effect = lab.with_painter(|painter| {
        let (picture, outlines) = (&painter.picture, &painter.outlines);
        let centres = outlines.iter().take(scene.nodes.len()).map(|outline| outline.centre());
        let mut places: Vec<Point> = centres.collect();
        places.resize(scene.nodes.len(), Point::default());
        // A lane is its node, all along: a stroke between two lanes parts them wherever it is.
        if let ([first, .., last], true) = (stroke, picture.has_lanes) {
            places.iter_mut().for_each(|place| place.x = f32::midpoint(first.x, last.x));
        }
        if scene.nodes.len() - absent.len() > LINKED_NODES_MAX {
            return stroke_effect::divide(stroke, &places, &sides);
        }
        stroke_effect::interpret(stroke, &places, &sides, &drawn_ways(picture, outlines), open)
    });
    let mut effect = effect.unwrap_or(StrokeEffect::Nothing);
    if let StrokeEffect::Partition(sides) = &mut effect {
        sides.retain(|side| is_present(side[0]));
        // It is the smaller side that is cut off from the larger one.
        sides.sort_by_key(Vec::len);
    }
    effect
}

/// What a stroke would do, as a text.
pub(super) fn describe(effect: &StrokeEffect, names: &NodeNames) -> String {
    match effect {
        StrokeEffect::Nothing => words::plain("page-stroke-nothing"),
        StrokeEffect::CutLinks(links) => {
            words::say("page-stroke-links", &[("count", links.len().into())])
        }
        StrokeEffect::Partition(sides) => {
            let text = |side: &Vec<usize>| describe_side(&ids(side), names);
            sides.iter().map(text).collect::<Vec<_>>().join("  |  ")
        }
    }
}

pub(super) fn describe_side(side: &[NodeId], names: &NodeNames) -> String {
    match side.len() {
        ..=NAMED_NODES_MAX => names.list(side),
        count => words::say("page-stroke-nodes", &[("count", count.into())]),
    }
}

pub(super) fn carry_out(effect: StrokeEffect, stage: &Props) {
    match effect {
        StrokeEffect::Nothing => {
            stage.send.emit(UserAction::Say(words::plain("page-stroke-missed")))
        }
        StrokeEffect::CutLinks(links) => {
            let cut = |(a, b)| Input::CutLink { from: id(a), to: id(b), both: true };
            stage.send.emit(UserAction::DoAll(links.into_iter().map(cut).collect()));
            stage.send.emit(UserAction::PickTool(None));
        }
        StrokeEffect::Partition(sides) => {
            sides::partition(stage, sides.iter().map(|side| ids(side)).collect());
        }
    }
}

pub(super) fn id(index: usize) -> NodeId {
    NodeId(index as u32)
}

pub(super) fn ids(indices: &[usize]) -> Vec<NodeId> {
    indices.iter().copied().map(id).collect()
}
