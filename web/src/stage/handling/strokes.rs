//! A stroke across the picture: what it would do, that in words, and doing it.

use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, Input, NodeId, Session};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::diagram::geometry::Point;
use crate::diagram::hit_test::drawn_ways;
use crate::diagram::link_state::{LinkState, is_linked, link_states};
use crate::diagram::stroke_effect::{self, StrokeEffect};
use crate::state::lab_handle::LabHandle;
use yew::Callback;

/// How many characters describe a side of a partition while it is being drawn.
const SIDE_TEXT_MAX: usize = 60;

/// What a stroke through these points of the picture would do. It cuts links that are not drawn as
/// well.
pub(super) fn interpret(lab: &LabHandle, stroke: &[Point]) -> StrokeEffect {
    let scene = lab.read(Session::scene);
    let state = link_states(&scene);
    let open = |a, b| is_linked(&scene, a, b) && state(a, b) == LinkState::Open;
    let effect = lab.with_painter(|painter| {
        let (picture, outlines) = (&painter.picture, &painter.outlines);
        let centres = outlines.iter().take(scene.nodes.len()).map(|outline| outline.centre());
        let mut places: Vec<Point> = centres.collect();
        // A lane is its node, all along: a stroke between two lanes parts them wherever it is.
        if let ([first, .., last], true) = (stroke, picture.has_lanes) {
            places.iter_mut().for_each(|place| place.x = f32::midpoint(first.x, last.x));
        }
        stroke_effect::interpret(stroke, &places, &drawn_ways(picture, outlines), open)
    });
    effect.unwrap_or(StrokeEffect::Nothing)
}

/// What a stroke would do, as a text.
pub(super) fn describe(effect: &StrokeEffect, names: &NodeNames) -> String {
    match effect {
        StrokeEffect::Nothing => words::plain("page-stroke-nothing"),
        StrokeEffect::CutLinks(links) => {
            words::say("page-stroke-links", &[("count", links.len().into())])
        }
        StrokeEffect::Partition(sides) => {
            let text =
                |side: &Vec<usize>| words::truncate_middle(names.list(&ids(side)), SIDE_TEXT_MAX);
            sides.iter().map(text).collect::<Vec<_>>().join("  |  ")
        }
    }
}

pub(super) fn carry_out(effect: StrokeEffect, send: &Callback<UserAction>) {
    match effect {
        StrokeEffect::Nothing => {}
        StrokeEffect::CutLinks(links) => {
            let cut = |(a, b)| Input::CutLink { from: id(a), to: id(b), both: true };
            send.emit(UserAction::DoAll(links.into_iter().map(cut).collect()));
        }
        StrokeEffect::Partition(sides) => {
            let groups: Vec<Vec<NodeId>> = sides.iter().map(|side| ids(side)).collect();
            send.emit(UserAction::Do(Command::Intervene(Input::cut(&groups))));
        }
    }
    send.emit(UserAction::PickTool(None));
}

pub(super) fn id(index: usize) -> NodeId {
    NodeId(index as u32)
}

fn ids(indices: &[usize]) -> Vec<NodeId> {
    indices.iter().copied().map(id).collect()
}
