//! The silences of one node against the timeout: as a curve, or as bars.

use super::watch::{Silence, Watch};
use crate::detector::Config;
use crate::shared::presentation::picture_parts::{fix_places, last_crash, show};
use crate::shared::presentation::service_cards::{millis, newest};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Chart, Density, Figure, FigurePlace, Illustration, Phrase, Series, Tint, Trail,
};
use faultline_kernel::{Span, Time};

/// How many heartbeat intervals are shown, and how many silences stand side by side.
const INTERVALS_SHOWN: u64 = 36;
const BARS: usize = 9;
/// Up to so many nodes stand in a row above the figure.
const ROW_MAX: usize = 5;
/// φ is counted in thousandths.
const PHI_ONE: u32 = 1_000;

/// A curve could not show the few milliseconds by which silences pass a fixed timeout that is close
/// to the heartbeat interval.
pub(super) fn illustrate(watch: &Watch<'_>) -> Illustration {
    let config = watch.moment.config;
    let is_close = !config.accrual && config.timeout.0 < config.heartbeat_interval.0 * 3 / 2;
    if is_close { as_bars(watch) } else { as_curve(watch) }
}

fn as_curve(watch: &Watch<'_>) -> Illustration {
    let (config, window) = (watch.moment.config, watch.window(INTERVALS_SHOWN));
    let silences = watch.silences(window);
    let teeth = silences.iter().flat_map(|it| [(it.from, 0), (it.to, millis(it.length()))]);
    let mut curve = Series::steps(Some(Phrase::new("silent")), Tint::Hue(1), teeth.collect());
    curve.is_joined = true;
    let line = |name, tint, timeout: &dyn Fn(&Silence) -> Span| {
        let level = |it: &Silence| [it.from, it.to].map(|time| (time, millis(timeout(it))));
        let name = Phrase::new(name);
        let mut line = Series::steps(Some(name), tint, silences.iter().flat_map(level).collect());
        line.is_joined = true;
        line.is_comparison = tint == Tint::Quiet || !config.accrual;
        line
    };
    let timeout = |silence: &Silence| silence.window.suspicion_timeout(config);
    let series = Vec::from([curve, line("timeout", Tint::Warning, &timeout)]);
    let title = watch.label(if config.accrual { "learned-timeout" } else { "silence-of" });
    let title = title.with("timeout", watch.peer().map(|peer| millis(peer.suspicion_timeout)));
    let mut chart = Chart::new(title.with("phi", config.threshold / PHI_ONE), series);
    // φ = 1 explains a learned timeout until there is a suspicion. After that, it is compared with
    // the timeout of that suspicion once it has grown by half.
    let lenient = Config { threshold: PHI_ONE, ..config.clone() };
    let first = silences.iter().find(|silence| silence.suspected.is_some()).map(timeout);
    match first.zip(silences.last().map(timeout)) {
        None if config.accrual => {
            let unusual = |silence: &Silence| silence.window.suspicion_timeout(&lenient);
            chart.series.push(line("unusual", Tint::Quiet, &unusual));
        }
        Some((first, last)) if last.0 > first.0 * 3 / 2 => {
            chart.series.push(line("first-timeout", Tint::Quiet, &|_| first));
        }
        Some(_) | None => {}
    }
    chart.marks = marks(watch, &silences);
    chart.window = Some(window);
    nodes_above(watch, Figure::Chart(chart))
}

fn as_bars(watch: &Watch<'_>) -> Illustration {
    let silences = watch.silences(watch.window(INTERVALS_SHOWN));
    let bar = |silence: &Silence| {
        let (id, tint) = match silence.suspected {
            Some(_) if silence.was_wrong => ("false-alarm", Tint::Warning),
            Some(_) => ("suspected", Tint::Warning),
            None if silence.to == watch.moment.now => ("waiting", Tint::Quiet),
            None => ("in-time", Tint::Good),
        };
        (Phrase::new(id), millis(silence.length()), tint)
    };
    let latest = newest(&silences, BARS);
    let mut bars = Bars::new(watch.label("waits-for"), latest.iter().map(bar).collect());
    bars.bars.resize(BARS, Default::default());
    bars.unit = Some("millis");
    let timeout = watch.peer().map(|peer| millis(peer.suspicion_timeout));
    bars.level = timeout.map(|time| (time, Phrase::new("timeout-of").with("timeout", time)));
    nodes_above(watch, Figure::Bars(bars))
}

/// The watched node and the observer above a figure, and the others aside.
fn nodes_above(watch: &Watch<'_>, figure: Figure) -> Illustration {
    let mut picture = watch.nodes();
    show(&mut picture, figure, FigurePlace::Right(60));
    picture.trails = Some(Vec::from([Trail::line(watch.watched, watch.observer)]));
    if picture.cards.len() > ROW_MAX {
        return picture;
    }
    let (mut places, mut aside) = (Vec::new(), 5..);
    for (card, node) in picture.cards.iter_mut().zip(watch.moment.node_ids()) {
        card.is_idle = node != watch.watched && node != watch.observer;
        let column = if node == watch.watched { 0 } else { 3 };
        places.push([if card.is_idle { aside.next().unwrap_or(0) } else { column }, 0]);
    }
    fix_places(&mut picture, places);
    picture.figure_place = FigurePlace::Below(74);
    picture.density = Some(Density::Medium);
    picture
}

/// Whether the watched node has stood still in a silence: it has then handled two messages of one
/// sender at once.
fn was_paused(watch: &Watch<'_>, silence: &Silence) -> bool {
    let mut handled = BTreeSet::new();
    let arrivals = watch.moment.past.arrivals(watch.watched).into_iter();
    let mut within = arrivals.filter(|it| silence.from < it.time && it.time <= silence.to);
    within.any(|arrival| !handled.insert((arrival.time, arrival.from)))
}

/// Each suspicion with its cause, the end of a pause, and a crash that is not noticed yet.
fn marks(watch: &Watch<'_>, silences: &[Silence]) -> Vec<(Time, Phrase, Tint)> {
    let (mut marks, mut unnoticed) = (Vec::new(), last_crash(watch.moment.past, watch.watched));
    for silence in silences {
        let Some(time) = silence.suspected else { continue };
        let is_pause = silence.was_wrong && was_paused(watch, silence);
        let id = match silence.was_wrong {
            true if is_pause => "pause-suspected",
            true => "false-alarm",
            false if unnoticed.take_if(|crash| *crash <= time).is_some() => "crash-suspected",
            false => "suspected-after",
        };
        let words = Phrase::new(id).with("silence", millis(time.since(silence.from)));
        marks.push((time, words, Tint::Warning));
        let back = Phrase::new("back-after").with("silence", millis(silence.length()));
        marks.extend(is_pause.then_some((silence.to, back, Tint::Good)));
    }
    marks.extend(unnoticed.map(|time| (time, watch.label("crashes"), Tint::Plain)));
    marks.sort_by_key(|(time, ..)| *time);
    marks
}
