//! The share of the sites that know the rumour after each round: in the runs, and by the formula.

use crate::base::words;
use crate::diagram::geometry::Rect;
use crate::diagram::painter::lower_views::{paint_shapes, paint_with};
use faultline_ask::spread::Finding;
use faultline_picture::Colour;
use faultline_picture::lower_views::{Chart, Id, Role, Series, ViewMark};
use yew::prelude::*;

/// The drawing in its own units. The style sheet stretches it.
const AREA: Rect = Rect { left: 0.0, top: 0.0, right: 1_000.0, bottom: 1_000.0 };
/// More curves than these would hide each other.
const CURVES_SHOWN: usize = 40;
/// Into how many parts the labels divide the axis of rounds.
const PARTS: usize = 5;
/// Above this share a curve looks flat, so the axis may end.
const FLAT_SHARE: f64 = 0.998;
/// The class and the label of each kind of curve.
const KINDS: [(&str, &str); 3] = [
    ("spread-median", "page-spread-median"),
    ("spread-others", "page-spread-others"),
    ("spread-predicted", "page-spread-formula"),
];

pub(super) fn view(finding: &Finding) -> Html {
    let [median, others, predicted] = KINDS.map(|(class, _)| class);
    let runs = finding.curves.iter().take(CURVES_SHOWN).map(|curve| (others, curve));
    let (classes, curves): (Vec<&'static str>, Vec<&Vec<f64>>) =
        runs.chain([(median, &finding.median), (predicted, &finding.predicted)]).unzip();
    let rising = |curve: &&Vec<f64>| curve.iter().skip(1).filter(|it| **it < FLAT_SHARE).count();
    let rounds = (curves.iter().map(rising).max().unwrap_or(0) + 1).next_multiple_of(PARTS);
    let rounds = rounds.min(finding.predicted.len() - 1);
    let chart = Chart {
        length: rounds as f32,
        top: 1.0,
        series: curves.iter().map(|curve| series(curve, rounds)).collect(),
        events: Vec::new(),
        now: finding.rounds.unwrap_or(0) as f32,
    };
    // The style sheet gives the curves the looks of their keys.
    let paint = |mark: &ViewMark<'_>| match mark.id {
        Id::Series(index) => {
            Some(html! { <g class={classes[index]}>{ paint_shapes(mark.shapes) }</g> })
        }
        _ => (mark.role == Role::Now && finding.rounds.is_none()).then(Html::default),
    };
    let key = |(class, label): (&'static str, &str)| {
        html! { <span {class}><i />{ words::plain(label) }</span> }
    };
    html! {
        <figure class="spread-chart">
            <figcaption>
                <b>{ words::plain("page-spread-chart") }</b>
                <>{ for KINDS.map(key) }</>
            </figcaption>
            <svg role="img" aria-label={words::plain("page-spread-chart-summary")}>
                <svg viewBox={format!("0 0 {} {}", AREA.right, AREA.bottom)}
                    preserveAspectRatio="none">{ paint_with(&chart.lay_out(AREA), paint) }</svg>
                { view_labels(rounds, finding.rounds) }
            </svg>
        </figure>
    }
}

/// A curve that is cut off or continued to the end of the axis.
fn series(curve: &[f64], rounds: usize) -> Series {
    let shares = (0..=rounds).filter_map(|round| curve.get(round).or(curve.last()));
    Series::Curve(shares.map(|share| *share as f32).collect(), Colour::Ink)
}

fn view_labels(rounds: usize, reached: Option<usize>) -> Html {
    let percent = |percent: usize| words::say("page-spread-percent", &[("number", percent.into())]);
    let x = |round: usize| format!("{}%", (round * 100) as f32 / rounds as f32);
    let share = |share: usize| {
        let y = format!("{}%", 100 - share);
        html! { <text x="-8" {y} dy="4" text-anchor="end">{ percent(share) }</text> }
    };
    let round = |round: usize| html! { <text x={x(round)} y="100%" dy="18">{ round }</text> };
    html! {
        <g text-anchor="middle">
            <>{ for [0, 50, 100].map(share) }</>
            <>{ for (0..=rounds).step_by(rounds / PARTS).map(round) }</>
            <text x="50%" y="100%" dy="34">{ words::plain("page-spread-rounds") }</text>
            if let Some(round) = reached {
                <text x={x(round)} y="-7">{ percent(99) }</text>
            }
        </g>
    }
}
