//! A line chart of how many nodes are in each role over time.

use super::view::role_classes;
use crate::base::words;
use faultline_lab::swarm::{RoleCount, SwarmSession};
use yew::prelude::*;

/// The size of the drawing in its own units. The style sheet stretches it.
const WIDTH: f64 = 1_000.0;
const HEIGHT: f64 = 100.0;
/// A line has at most about this many points; more would not be visible.
const POINTS_MAX: u32 = 400;
/// The chart is at least this many slices wide, so that the lines are seen to grow.
const SLICES_MIN: u32 = 24;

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
    let horizon = horizon(swarm);
    let lines = swarm.role_counts().into_iter().enumerate().map(|(role, role_count)| {
        let class = classes!("line", role_classes(role, &role_count));
        let hidden = is_always_zero(swarm, &role_count, role);
        html! { <path {class} d={path_data(swarm, role, horizon)} {hidden} /> }
    });
    let interventions = swarm.input_slices().take_while(|slice| *slice <= horizon).map(|slice| {
        let x = format!("{:.2}", x_of(slice, horizon));
        html! { <line class="intervention-line" x1={x.clone()} x2={x} y1="0" y2="100" /> }
    });
    let current = format!("{:.2}", x_of(swarm.slice(), horizon));
    html! {
        <svg class="curve" viewBox="0 -2 1000 104" preserveAspectRatio="none" role="img"
            aria-label={words::plain("page-swarm-curve")} focusable="false">
            <path class="grid" d="M0 0H1000M0 50H1000M0 100H1000" />
            { for interventions }
            { for lines }
            <line class="current-slice" x1={current.clone()} x2={current} y1="-2" y2="102" />
        </svg>
    }
}

fn is_always_zero(swarm: &SwarmSession, role_count: &RoleCount, role: usize) -> bool {
    role_count.count == 0 && swarm.counts_over_time(role).all(|count| count == 0)
}

fn x_of(slice: u32, horizon: u32) -> f64 {
    f64::from(slice) / f64::from(horizon.max(1)) * WIDTH
}

/// The line of a role, as the `d` attribute of a path.
fn path_data(swarm: &SwarmSession, role: usize, horizon: u32) -> String {
    let stride = swarm.end() / POINTS_MAX + 1;
    let nodes = f64::from(swarm.count().max(1));
    let mut path = String::new();
    let last = swarm.end();
    for (slice, count) in (0_u32..).zip(swarm.counts_over_time(role)) {
        if !slice.is_multiple_of(stride) && slice != last {
            continue;
        }
        let letter = if path.is_empty() { "M" } else { "L" };
        let y = HEIGHT - f64::from(count) / nodes * HEIGHT;
        path.push_str(&format!("{letter}{:.2} {y:.2}", x_of(slice, horizon)));
    }
    path
}
