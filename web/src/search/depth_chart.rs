//! One bar for each depth of the search, on a logarithmic scale. A counter-example is a line
//! through the bars.

use crate::base::words;
use faultline_scenario::base::typography::group_digits;
use yew::prelude::*;

/// The axis shows at least this many powers of ten, so that most searches have the same scale.
const DECADES_MIN: u32 = 5;
/// The height of the bar for a single state, in powers of ten.
const BASE: f64 = 0.4;
/// The chart has space for at least this many bars, and labels about this many.
const SLOTS_MIN: usize = 8;
/// With more bars than this, only the highest has its number.
const NUMBERED_MAX: usize = 13;

/// Turns depths and counts into percentages of the chart's size.
struct Scale {
    slots: usize,
    decades: u32,
}

impl Scale {
    /// The position a fraction of the way across the slot of a depth.
    fn x(&self, depth: usize, fraction: f64) -> String {
        percent((depth as f64 + fraction) / self.slots as f64)
    }

    fn height(&self, states: u64) -> f64 {
        match states {
            0 => 0.0,
            _ => ((states as f64).log10() + BASE) / (f64::from(self.decades) + BASE),
        }
    }

    /// The position a fraction of the way up a bar.
    fn y(&self, states: u64, fraction: f64) -> String {
        percent(1.0 - self.height(states) * fraction)
    }
}

fn percent(share: f64) -> String {
    let hundredths = (share * 10_000.0).round() as u32;
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

/// The chart for so many states at each depth, with a violation at the depth `broken_at`.
pub(super) fn view(states: &[u64], broken_at: Option<usize>) -> Html {
    let counts = || states.iter().copied().enumerate();
    let (widest, most) = counts().max_by_key(|(_, count)| *count).unwrap_or((0, 1));
    let decades = DECADES_MIN.max(most.max(1).ilog10() + 1);
    let scale = Scale { slots: states.len().max(SLOTS_MIN), decades };
    let grid = (0..=decades).map(|decade| 10_u64.pow(decade)).map(|count| {
        let y = scale.y(count, 1.0);
        html! {
            <g class="search-grid">
                <line x2="100%" y1={y.clone()} y2={y.clone()} />
                <text x="-6" dy="4" {y}>{ group_digits(count) }</text>
            </g>
        }
    });
    let bars = counts().map(|(depth, count)| {
        html! {
            <rect x={scale.x(depth, 0.12)} width={scale.x(0, 0.76)} rx="2" y={scale.y(count, 1.0)}
                height={percent(scale.height(count))} />
        }
    });
    let numbered = counts().filter(|(depth, _)| states.len() <= NUMBERED_MAX || *depth == widest);
    let numbers = numbered.map(|(depth, count)| html! {
        <text class={classes!("search-count", (depth == widest).then_some("highest"))}
            x={scale.x(depth, 0.5)} y={scale.y(count, 1.0)} dy="-5">{ group_digits(count) }</text>
    });
    let depths = (0..scale.slots).step_by(scale.slots.div_ceil(SLOTS_MIN + 2));
    let depths =
        depths.map(|it| html! { <text x={scale.x(it, 0.5)} y="100%" dy="16">{ it }</text> });
    let summary = match states {
        [] => words::plain("page-break-chart-empty"),
        _ => {
            let arguments = [("depth", widest.into()), ("count", group_digits(most).into())];
            words::say("page-break-chart-summary", &arguments)
        }
    };
    let axis = if broken_at.is_some() { "page-break-chart-path" } else { "page-break-chart-axis" };
    html! {
        <section class="search-chart">
            <h3>{ words::plain("page-break-chart") }</h3>
            <svg role="img" aria-label={summary}>
                <g>{ for grid }</g>
                <g>{ for bars }</g>
                <g>{ for numbers }</g>
                <g>{ for depths }</g>
                <>{ for broken_at.map(|depth| view_path(&scale, states, depth)) }</>
            </svg>
            <p class="secondary-text">{ words::plain(axis) }</p>
        </section>
    }
}

fn view_path(scale: &Scale, states: &[u64], end: usize) -> Html {
    let point =
        |depth: usize| (scale.x(depth, 0.5), scale.y(states.get(depth).copied().unwrap_or(1), 0.5));
    let segment = |depth: usize| {
        let ((x1, y1), (cx, cy)) = (point(depth.saturating_sub(1)), point(depth));
        html! {
            <>
                <line {x1} {y1} x2={cx.clone()} y2={cy.clone()} />
                <circle {cx} {cy} r={if depth == end { "6" } else { "2" }} />
            </>
        }
    };
    html! { <g class="search-path">{ for (0..=end).map(segment) }</g> }
}
