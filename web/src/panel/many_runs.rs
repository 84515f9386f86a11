//! The same run under many seeds, as histograms that can be compared. Part of the chunk of the
//! settings.

use super::setting_field::input_of;
use super::settings::SettingsProps;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::base::words::metric_name;
use crate::browser::clock::now_ms;
use faultline_lab::many_runs::{HistogramAxis, ManyRuns, rounded};
use faultline_lab::metrics::{MetricDescription, metrics};
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// How many seeds are played.
const RUNS: usize = 1_000;
/// How long they are played at a time, in milliseconds. In between, the page is drawn.
const WORK_MS: f64 = 8.0;
/// At most so many histograms are compared.
const SERIES_MAX: usize = 4;

/// What was measured. It stays when the panel is closed, to be compared with other settings.
#[derive(Default)]
struct Measured {
    /// The protocol and the title of the run.
    run: [String; 2],
    /// The id of the metric; empty until the first panel is shown.
    metric: String,
    /// How long each run lasts.
    seconds: u64,
    /// The newest is the last. It may still be running.
    series: Vec<ManyRuns>,
}

/// The number and the seed of each run, the smallest number first.
type SortedRuns = Vec<(f64, u64)>;

thread_local! {
    static MEASURED: RefCell<Measured> = RefCell::default();
}

/// The panel.
pub(super) struct ManyRunsPanel {
    metrics: Vec<MetricDescription>,
    running: bool,
    /// Why the runs could not be played.
    problem: Option<String>,
}

pub(super) enum Msg {
    Metric(String),
    Seconds(u64),
    Begin,
    Work,
    Stop,
    /// Opens the run with this seed of one of the histograms.
    Open(usize, u64),
    Remove(usize),
}

impl Component for ManyRunsPanel {
    type Message = Msg;
    type Properties = SettingsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (protocol, title, length) = ctx.props().lab.read(|session| {
            (session.protocol(), session.title().to_owned(), session.usual_length())
        });
        let run = [protocol.to_owned(), title];
        let mut metrics = metrics(protocol);
        // Where no node is called a leader, these exist only for comparisons with other protocols.
        if faultline_lab::words::id(&[protocol, "role", "leader"]).is_none() {
            metrics.retain(|metric| !metric.id.ends_with("_leader_ms"));
        }
        let running = MEASURED.with_borrow_mut(|measured| {
            if measured.run != run {
                // The same as for the run before, if there is one; or else how long there was no
                // leader, how long a decision took, or how long clients waited.
                let named = |part: &str| metrics.iter().find(|metric| metric.id.contains(part));
                let before = Some(&*measured.metric).filter(|id| !id.is_empty()).and_then(named);
                let metric = before.or(named("without_leader")).or(named("time_to_commit"));
                let metric = metric.or(named("without_answer"));
                let metric = metric.map(|metric| metric.id.to_owned()).unwrap_or_default();
                let seconds = length.0 / 1_000_000;
                *measured = Measured { run, metric, seconds, series: Vec::new() };
            }
            measured.series.last().is_some_and(|runs| runs.played() < RUNS)
        });
        if running {
            ctx.link().send_message(Msg::Work);
        }
        Self { metrics, running, problem: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Metric(id) => MEASURED.with_borrow_mut(|measured| measured.metric = id),
            Msg::Seconds(seconds) => MEASURED.with_borrow_mut(|measured| {
                self.running = false;
                measured.seconds = seconds;
            }),
            Msg::Begin => self.begin(ctx),
            Msg::Work => self.work(ctx),
            Msg::Stop => self.running = false,
            Msg::Open(series, seed) => {
                let (scenario, value) = MEASURED.with_borrow(|all| {
                    let runs = &all.series[series];
                    let value = runs.sorted(&all.metric).into_iter().find(|(_, it)| *it == seed);
                    (runs.scenario(seed), value.map(|(value, _)| value))
                });
                if let Ok(scenario) = scenario {
                    let send = &ctx.props().send;
                    send.emit(UserAction::PlayInstead(Box::new(scenario)));
                    send.emit(UserAction::Banner(value.map(|value| self.say_opened(value))));
                }
            }
            Msg::Remove(series) => MEASURED.with_borrow_mut(|measured| {
                self.running &= series + 1 != measured.series.len();
                measured.series.remove(series);
            }),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <section class="panel many-runs" aria-label={words::plain("page-many-runs")}>
                <p class="secondary-text">{ words::plain("page-many-runs-about") }</p>
                { self.view_form(ctx) }
                { MEASURED.with_borrow(|measured| self.view_series(ctx, measured)) }
            </section>
        }
    }
}

impl ManyRunsPanel {
    /// Which of the runs was opened.
    fn say_opened(&self, value: f64) -> String {
        let metric = MEASURED
            .with_borrow(|all| self.metrics.iter().find(|metric| metric.id == all.metric).cloned());
        let unit = metric.as_ref().map_or("", MetricDescription::unit_symbol);
        let arguments = [
            ("value", words::with_unit(rounded(value), unit).into()),
            ("metric", metric.as_ref().map(metric_name).unwrap_or_default().into()),
        ];
        words::say("page-many-runs-opened", &arguments)
    }

    fn begin(&mut self, ctx: &Context<Self>) {
        let begun = MEASURED.with_borrow_mut(|measured| {
            // What was done meanwhile must not come after the end.
            let (usual, last) = ctx.props().lab.read(|session| {
                (session.usual_length().0 / 1_000_000, session.intervention_settings().pop())
            });
            if last.is_some_and(|last| {
                (1..=last.value).contains(&measured.seconds.saturating_mul(1_000))
            }) {
                measured.seconds = usual;
            }
            let length = faultline_lab::Span(measured.seconds.saturating_mul(1_000_000));
            let begin = |session: &_| ManyRuns::begin(session, length);
            let runs = ctx.props().lab.read(begin)?;
            // Those that were stopped, or have the same settings, are replaced.
            measured.series.retain(|old| old.played() >= RUNS && old.settings != runs.settings);
            if measured.series.len() == SERIES_MAX {
                measured.series.remove(0);
            }
            measured.series.push(runs);
            Ok::<(), faultline_lab::Error>(())
        });
        self.problem = begun.err().map(|reason| reason.to_string());
        if self.problem.is_none() {
            self.running = true;
            self.work(ctx);
        }
    }

    /// Plays for a moment, and goes on later.
    fn work(&mut self, ctx: &Context<Self>) {
        if !self.running {
            return;
        }
        let began = now_ms();
        let goes_on = MEASURED.with_borrow_mut(|measured| {
            let Some(runs) = measured.series.last_mut() else { return Ok(false) };
            while runs.played() < RUNS && now_ms() - began < WORK_MS {
                runs.step()?;
            }
            Ok::<bool, faultline_lab::Error>(runs.played() < RUNS)
        });
        match goes_on {
            Ok(goes_on) => self.running = goes_on,
            Err(reason) => {
                self.running = false;
                self.problem = Some(reason.to_string());
            }
        }
        if self.running {
            let link = ctx.link().clone();
            Timeout::new(0, move || link.send_message(Msg::Work)).forget();
        }
    }

    fn view_form(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let onmetric = link.batch_callback(|event: Event| {
            let select: HtmlSelectElement = event.target()?.dyn_into().ok()?;
            Some(Msg::Metric(select.value()))
        });
        let onlength = link.batch_callback(|event: Event| {
            // What is no number is refused like one that is out of range.
            Some(Msg::Seconds(input_of(&event)?.value().trim().parse().unwrap_or(u64::MAX)))
        });
        let (current, seconds) =
            MEASURED.with_borrow(|measured| (measured.metric.clone(), measured.seconds));
        let about = self.metrics.iter().find(|metric| metric.id == current);
        let option = |metric: &MetricDescription| {
            let selected = metric.id == current;
            html! { <option value={metric.id} {selected}>{ metric_name(metric) }</option> }
        };
        let (word, onclick) = match self.running {
            true => ("page-search-stop", link.callback(|_| Msg::Stop)),
            false => ("page-many-runs-begin", link.callback(|_| Msg::Begin)),
        };
        let problem = self.problem.clone().unwrap_or_default();
        let about =
            about.map(|metric| words::translated(&metric.says).to_owned()).unwrap_or_default();
        html! {
            <div class="setting">
                <label>
                    <span>{ words::plain("page-many-runs-metric") }</span>
                    <select onchange={onmetric}>{ for self.metrics.iter().map(option) }</select>
                </label>
                <p class="secondary-text">{ about }</p>
                <label>
                    <span>{ words::plain("page-many-runs-length") }</span>
                    <input type="number" min="1" max="600" value={seconds.to_string()}
                        aria-invalid={self.problem.is_some().to_string()} onchange={onlength} />
                    <span class="unit">{ "s" }</span>
                </label>
                <p class="refused" role="alert" hidden={problem.is_empty()}>{ problem }</p>
                <button type="button" class="primary-button" {onclick}>
                    { words::plain(word) }
                </button>
            </div>
        }
    }

    /// All histograms, on the same axis.
    fn view_series(&self, ctx: &Context<Self>, measured: &Measured) -> Html {
        let sorted: Vec<_> =
            measured.series.iter().map(|runs| runs.sorted(&measured.metric)).collect();
        let numbers = || sorted.iter().flatten().map(|(value, _)| *value);
        let least = numbers().fold(f64::INFINITY, f64::min);
        let most = numbers().fold(f64::NEG_INFINITY, f64::max);
        // If all runs give the same number, a sentence says so better than one full bar.
        let axis = (least < most).then(|| HistogramAxis::between(least, most));
        let unit = self.metrics.iter().find(|metric| metric.id == measured.metric);
        let unit = unit.map_or("", |metric| metric.unit_symbol());
        let series = measured.series.iter().zip(&sorted).enumerate().rev();
        let view = |(place, (runs, sorted)): (usize, (&ManyRuns, &SortedRuns))| {
            let remove = ctx.link().callback(move |_: MouseEvent| Msg::Remove(place));
            html! {
                <figure key={place}>
                    <figcaption>
                        { differences(measured, runs) }
                        <button type="button" class="text-button" onclick={remove}>
                            { words::plain("page-many-runs-remove") }
                        </button>
                    </figcaption>
                    <>{ for axis.map(|axis| histogram(ctx, place, sorted, axis, unit)) }</>
                    { summary(ctx, place, runs, sorted, unit) }
                </figure>
            }
        };
        html! { <>{ for series.map(view) }</> }
    }
}

/// The settings in which runs differ from the others that are shown.
fn differences(measured: &Measured, runs: &ManyRuns) -> Html {
    let differs = |setting: &&(String, String)| {
        let others = measured.series.iter();
        others.clone().any(|other| !other.settings.contains(setting))
    };
    let line =
        |(name, value): &(String, String)| html! { <li>{ name }{ ": " }<b>{ value }</b></li> };
    html! { <ul>{ for runs.settings.iter().filter(differs).map(line) }</ul> }
}

/// One button for each bar. It opens the run with the largest number in the bar.
fn histogram(
    ctx: &Context<ManyRunsPanel>,
    place: usize,
    sorted: &SortedRuns,
    axis: HistogramAxis,
    unit: &str,
) -> Html {
    let mut bars = vec![(0_usize, 0_u64); axis.bars];
    for &(value, seed) in sorted {
        let (count, last) = &mut bars[axis.bar(value)];
        (*count, *last) = (*count + 1, seed);
    }
    let highest = bars.iter().map(|(count, _)| *count).max().unwrap_or(0).max(1);
    let edge = |bar: usize| words::with_decimal_mark(rounded(axis.from + axis.width * bar as f64));
    let view = |(bar, (count, seed)): (usize, (usize, u64))| {
        if count == 0 {
            return html! { <span></span> };
        }
        let about = words::say(
            "page-many-runs-bar",
            &[
                ("from", edge(bar).into()),
                ("to", words::with_unit(edge(bar + 1), unit).into()),
                ("count", (count as u64).into()),
            ],
        );
        let height = (count * 100).div_ceil(highest);
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::Open(place, seed));
        html! {
            <button type="button" aria-label={about.clone()} title={about} {onclick}>
                <svg viewBox="0 0 10 100" preserveAspectRatio="none" focusable="false">
                    <rect x="0.5" width="9" y={(100 - height).to_string()}
                        height={height.to_string()} />
                </svg>
            </button>
        }
    };
    html! {
        <>
            <div class="histogram" role="group" aria-label={words::plain("page-many-runs-bars")}>
                { for bars.into_iter().enumerate().map(view) }
            </div>
            <p class="axis" aria-hidden="true">
                <span>{ edge(0) }</span>
                <span>{ edge(axis.bars) }{ " " }{ unit }</span>
            </p>
        </>
    }
}

/// How many runs there are, the number in the middle, and the largest one.
fn summary(
    ctx: &Context<ManyRunsPanel>,
    place: usize,
    runs: &ManyRuns,
    sorted: &SortedRuns,
    unit: &str,
) -> Html {
    let played = runs.played() - runs.unplayable();
    let mut lines = vec![words::say("page-many-runs-count", &[("count", (played as u64).into())])];
    if sorted.len() < played {
        let never = (played - sorted.len()) as u64;
        lines.push(words::say("page-many-runs-never", &[("count", never.into())]));
    }
    let skipped = [("count", (runs.unplayable() as u64).into())];
    let skipped = (runs.unplayable() > 0).then(|| words::say("page-many-runs-skipped", &skipped));
    let Some((largest, seed)) = sorted.last().copied() else {
        lines.extend(skipped);
        return html! { <p role="status">{ lines.join(" ") }</p> };
    };
    let at = |share: usize| rounded(sorted[(sorted.len() * share / 100).min(sorted.len() - 1)].0);
    let differ = sorted[0].0 < largest;
    let word = if differ { "page-many-runs-middle" } else { "page-many-runs-equal" };
    let arguments = [
        ("median", words::with_unit(at(50), unit).into()),
        ("most", words::with_unit(at(95), unit).into()),
    ];
    lines.push(words::say(word, &arguments));
    lines.extend(skipped);
    let onclick = ctx.link().callback(move |_: MouseEvent| Msg::Open(place, seed));
    let worst = [("value", words::with_unit(rounded(largest), unit).into())];
    html! {
        <>
            <p role="status">{ lines.join(" ") }</p>
            <button type="button" hidden={!differ} {onclick}>
                { words::say("page-many-runs-open", &worst) }
            </button>
        </>
    }
}
