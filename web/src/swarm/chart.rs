//! A line chart of how many nodes are in each role over time.

use super::view::role_classes;
use crate::base::words;
use crate::diagram::geometry::Rect;
use crate::diagram::painter::lower_views::{paint_shapes, paint_with};
use faultline_analysis::swarm::SwarmSession;
use faultline_lab::lower_views::{SLICES_MIN, swarm_chart};
use faultline_picture::lower_views::{Id, ViewMark};
use yew::prelude::*;

/// The drawing in its own units. The style sheet stretches it.
const AREA: Rect = Rect { left: 0.0, top: 20.0, right: 1_000.0, bottom: 1_020.0 };
/// The same with a margin above and below, so that a curve at the edge is whole.
const VIEW_BOX: &str = "0 0 1000 1040";
/// The labels of the axis divide it into so many parts.
const AXIS_PARTS: u32 = 5;

/// How many slices fit into the width of the chart.
pub(super) fn horizon(swarm: &SwarmSession) -> u32 {
    let mut horizon = SLICES_MIN;
    while horizon < swarm.end() {
        horizon += horizon / 3;
    }
    horizon
}

/// The chart.
pub(super) fn view(swarm: &SwarmSession) -> Html {
    let drawing = swarm_chart(swarm, swarm.end(), horizon(swarm)).lay_out(AREA);
    let roles = swarm.role_counts();
    // The style sheet gives a curve the colour of its cells, and dashes of its own.
    let curve = |mark: &ViewMark<'_>| {
        let Id::Series(role) = mark.id else { return None };
        let class = classes!("line", role_classes(role, &roles[role]));
        Some(html! { <g {class}>{ paint_shapes(mark.shapes) }</g> })
    };
    html! {
        <svg class="curve" viewBox={VIEW_BOX} preserveAspectRatio="none" role="img"
            aria-label={words::plain("page-swarm-curve")} focusable="false">
            { paint_with(&drawing, curve) }
        </svg>
    }
}

/// The rounds along the chart, and a mark at the last one in which a node has heard the news.
pub(super) fn view_rounds(swarm: &SwarmSession) -> Html {
    let horizon = horizon(swarm);
    let label = |slice: u32, class: &'static str| {
        let text = words::say("page-swarm-round", &[("number", swarm.round_at(slice)?.into())]);
        let permille = slice * 1_000 / horizon;
        let x = format!("{}.{}%", permille / 10, permille % 10);
        Some(html! {
            <g {class}>
                <line x1={x.clone()} x2={x.clone()} y1="0" y2="100%" />
                <text {x} y={if class == "last-news" { "0" } else { "100%" }}>{ text }</text>
            </g>
        })
    };
    let ticks = (1..AXIS_PARTS).filter_map(|part| label(horizon * part / AXIS_PARTS, "round-tick"));
    html! {
        <svg class="swarm-rounds" aria-hidden="true">
            <g>{ for ticks }</g>
            { swarm.slice_of_last_news().and_then(|slice| label(slice, "last-news")) }
        </svg>
    }
}
