//! The legend: every kind of mark that is on the stage now, with its meaning.

use crate::base::lab::{LinkKind, Scene, Session};
use crate::diagram::draw::node::{NodePart, NodeStyle};
use crate::diagram::draw::{add_element, link, message, node, set};
use crate::diagram::geometry::Point;
use crate::diagram::stage_marks::{StageMark, visible};
use crate::state::lab_handle::LabHandle;
use web_sys::Element;
use yew::prelude::*;

/// The radius of a node and the size of its picture, in the units of the drawing.
const RADIUS: f32 = 30.0;
const NODE_VIEW: &str = "-52 -56 104 104";
/// The strip is below the node.
const STRIP_VIEW: &str = "-52 -36 104 104";
const MESSAGE_VIEW: &str = "-26 -26 52 52";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
}

/// A row for each kind of mark. The run is paused while it is shown.
#[component]
pub(super) fn Legend(props: &Props) -> Html {
    let (scene, protocol) = (props.lab.read(Session::scene), props.lab.read(Session::protocol));
    let row = |(mark, [name, meaning]): (StageMark, [String; 2])| {
        html! {
            <div>
                <dt><MarkPicture lab={props.lab.clone()} {mark} />{ name }</dt>
                <dd>{ meaning }</dd>
            </div>
        }
    };
    html! { <dl class="legend">{ for visible(&scene, protocol).into_iter().map(row) }</dl> }
}

#[derive(Properties, PartialEq)]
struct PictureProps {
    lab: LabHandle,
    mark: StageMark,
}

/// A mark as it is on the stage, drawn by the same code.
#[component]
fn MarkPicture(props: &PictureProps) -> Html {
    let svg = use_node_ref();
    let (element, mark, lab) = (svg.clone(), props.mark, props.lab.clone());
    use_effect_with(mark, move |mark| {
        if let Some(svg) = element.cast::<Element>() {
            draw(&svg, &lab.read(Session::scene), *mark);
        }
    });
    html! { <svg class="picture mark-picture" ref={svg} aria-hidden="true"></svg> }
}

fn draw(svg: &Element, scene: &Scene, mark: StageMark) {
    svg.set_text_content(None);
    match mark {
        StageMark::Node(id, part) => {
            let Some(node) = scene.nodes.get(id.index()) else { return };
            set(svg, "viewBox", if part == NodePart::Strip { STRIP_VIEW } else { NODE_VIEW });
            let style = NodeStyle {
                radius: RADIUS,
                selected: false,
                cells_per_strip: 4,
                brief: false,
                terms: false,
                timers: true,
            };
            let mut figure = node::SvgElements::new(svg);
            figure.update(node, style);
            figure.place(Point::default(), f32::MAX);
            // The other parts fade, so that the reader sees which one is meant.
            set(svg, "class", &["picture mark-picture only-", part.class()].concat());
        }
        StageMark::Message(name) => {
            let found = scene.messages.iter().find(|message| message.name == name);
            let Some(message) = found else { return };
            set(svg, "viewBox", MESSAGE_VIEW);
            let mut figure = message::SvgElements::new(svg, message);
            figure.update(message::MessagePosition::default(), message.fate, false);
        }
        StageMark::CutLink | StageMark::Partition => {
            set(svg, "viewBox", MESSAGE_VIEW);
            if mark == StageMark::Partition {
                let path = "M0-24L-7-12L7-4L-7 4L7 12L0 24";
                set(&add_element(svg, "path", "partition-line"), "d", path);
                return;
            }
            let ends = (Point::new(-24.0, 0.0), Point::new(24.0, 0.0));
            let state = link::LinkState::Cut;
            link::SvgElements::new(svg).update(ends, state, LinkKind::Plain, false);
        }
    }
}
