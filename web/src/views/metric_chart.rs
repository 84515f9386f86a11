//! A metric in the course of the run, with what was done to it. A click goes to that moment.

use super::lower_view::LowerViewProps;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::diagram::geometry::Rect;
use crate::diagram::painter::lower_views::paint;
use crate::diagram::pointer_place::share_of_width;
use crate::widgets::branch_lanes::branch_lanes;
use crate::widgets::shared_widgets::close_button;
use faultline_analysis::metrics::{self, MetricOverTime, rounded};
use faultline_kernel::Time;
use faultline_picture::lower_views::{Chart, Series};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_session::{Command, describe};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement, MouseEvent};
use yew::prelude::*;

/// The metric that is shown first.
const FIRST_METRIC: &str = "messages";
/// The drawing in its own units. The style sheet stretches it.
const AREA: Rect = Rect { left: 0.0, top: 0.0, right: 1_000.0, bottom: 1_000.0 };

/// The view.
#[component]
pub(super) fn MetricChart(props: &LowerViewProps) -> Html {
    let metric = use_state(|| FIRST_METRIC.to_owned());
    let pointed = use_state(|| None::<usize>);
    let drawing = use_node_ref();
    let epoch = props.view_version.epoch;
    let lab = &props.lab;
    let known = use_memo(epoch, |_| lab.read(metrics::shown_over_time));
    let (end, now) =
        lab.read(|session| (session.timeline().end().time, session.timeline().moment().time));
    // While time runs, the chart is measured again a few times a second: it reads the whole log.
    let state = if props.playing { end.0 / 200_000 } else { props.view_version.revision };
    let series = use_memo((epoch, (*metric).clone(), props.playing, state), |_| {
        lab.read(|session| metrics::over_time(session, &metric))
    });
    let onmetric = {
        let metric = metric.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
            select.into_iter().for_each(|select| metric.set(select.value()));
        })
    };
    let option = |known: &MetricDescription| {
        let selected = known.id == *metric;
        html! { <option value={known.id} {selected}>{ words::metric_name(known) }</option> }
    };
    let unit = known.iter().find(|known| known.id == *metric);
    let unit = unit.map_or("", |metric| metric.unit_symbol());
    html! {
        <section class="lower-view metric-chart" aria-label={words::plain("page-chart")}>
            <p>
                <select aria-label={words::plain("page-metric")} onchange={onmetric}>
                    { for known.iter().map(option) }
                </select>
                <span role="status">
                    { for series.as_ref().as_ref().map(|series| summary(series, unit, *pointed)) }
                </span>
            </p>
            <>{ for series.as_ref().as_ref().map(|series| {
                view_series(props, series, now, &pointed, &drawing)
            }) }</>
            <div class="zoom">
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

/// The value that is pointed at, or the highest one.
fn summary(series: &MetricOverTime, unit: &str, pointed: Option<usize>) -> String {
    let place = pointed.or_else(|| {
        let highest = highest(series)?;
        series.values.iter().position(|value| *value == Some(highest))
    });
    let value = place.and_then(|place| Some((place, (*series.values.get(place)?)?)));
    let Some((place, value)) = value else { return words::plain("page-chart-none") };
    let word = if pointed.is_some() { "page-chart-value" } else { "page-chart-highest" };
    let from = Time(place as u64 * series.interval.0);
    let arguments = [
        ("value", words::with_unit(rounded(value), unit).into()),
        ("from", words::clock(from).into()),
        ("until", words::clock(from + series.interval).into()),
    ];
    words::say(word, &arguments)
}

fn highest(series: &MetricOverTime) -> Option<f64> {
    series.values.iter().flatten().copied().reduce(f64::max)
}

fn chart(props: &LowerViewProps, series: &MetricOverTime, now: Time) -> Chart {
    let intervals = |time: Time| time.0 as f32 / series.interval.0 as f32;
    let lanes = branch_lanes(&props.lab.read(|session| describe::branches(session.timeline())));
    let marks = lanes.into_iter().next().map(|lane| lane.marks).unwrap_or_default();
    let values = series.values.iter().map(|value| value.unwrap_or(0.0) as f32);
    Chart {
        length: series.values.len() as f32,
        top: highest(series).filter(|highest| *highest > 0.0).unwrap_or(1.0) as f32,
        series: vec![Series::Bars(values.collect())],
        events: marks.into_iter().map(|(level, time)| (level, intervals(time))).collect(),
        now: intervals(now),
    }
}

fn view_series(
    props: &LowerViewProps,
    series: &MetricOverTime,
    now: Time,
    pointed: &UseStateHandle<Option<usize>>,
    drawing: &NodeRef,
) -> Html {
    let intervals = series.values.len();
    let whole = series.interval.0 * intervals as u64;
    // Where in the drawing the pointer is: 0 is the beginning of the run, 1 its end.
    let share = {
        let drawing = drawing.clone();
        move |event: &MouseEvent| Some(share_of_width(event, &drawing.cast::<Element>()?))
    };
    let send = props.send.clone();
    let share_of_click = share.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let time = share_of_click(&event).map(|share| Time((share * whole as f64) as u64));
        time.into_iter().for_each(|time| send.emit(UserAction::Do(Command::SeekTime(time))));
    });
    let onpointermove = {
        let pointed = pointed.clone();
        Callback::from(move |event: PointerEvent| {
            let place = share(&event).map(|share| (share * intervals as f64) as usize);
            if *pointed != place {
                pointed.set(place);
            }
        })
    };
    let onpointerleave = {
        let pointed = pointed.clone();
        Callback::from(move |_: PointerEvent| pointed.set(None))
    };
    let end = Time(whole);
    html! {
        <>
            <svg ref={drawing.clone()} viewBox={format!("0 0 {} {}", AREA.right, AREA.bottom)}
                preserveAspectRatio="none" aria-hidden="true" {onclick} {onpointermove}
                {onpointerleave}>
                { paint(&chart(props, series, now).lay_out(AREA)) }
            </svg>
            <p class="axis" aria-hidden="true">
                <span>{ words::clock(Time::ZERO) }</span>
                <span>{ words::clock(end) }</span>
            </p>
        </>
    }
}
