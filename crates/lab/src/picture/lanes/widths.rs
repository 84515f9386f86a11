//! Which times want more of the axis than their events give them: bars for their words, waits for
//! their length, and in a story what has happened since the step before.

use super::periods::Period;
use super::{Diagram, latest};
use crate::picture::geometry::float;
use crate::run::scenario_run::mean_latency;
use crate::run::space_time::{Arrow, ArrowEnd};
use crate::scenario::story::pointer::Part;
use faultline_kernel::Time;

/// How many bars, and how many arrows, ask for width: the latest.
const ASKING_MAX: usize = 40;
/// The shares of the axis for the news of a step, for the longest wait, and for words at most.
const NEWS_SHARE: f32 = 0.42;
const WAIT_SHARE: f32 = 0.6;
const WORDS_SHARE: f32 = 0.3;
/// The width of a new arrow, and that between the last event and the present.
const ARROW_WIDTH: f32 = 44.0;
const BEFORE_NOW: f32 = 40.0;
/// How many times as wide a time becomes at most for words, and for being new.
const WORDS_GROWTH: f32 = 12.0;
const NEWS_GROWTH: f32 = 3.5;
/// On a linear axis, news that have less than this share of it are magnified.
const SLIVER: f32 = 0.075;
/// A wait of so many latencies gets half of its share.
const HALF_LONG: f32 = 6.0;
/// The share of its width that any time keeps.
const KEPT: f32 = 0.45;
/// How often the wishes are weighed against each other.
const ROUNDS: usize = 4;

/// The width that a stretch of time wants.
pub(super) struct Wish {
    pub(super) times: [Time; 2],
    pub(super) width: f32,
    /// Whether more width goes to its parts by their durations, and not by their widths.
    pub(super) is_wait: bool,
}

/// Shares out a space among the times between these, which have these widths so far.
pub(super) fn share_out(times: &[Time], widths: &[f32], wishes: &[Wish], space: f32) -> Vec<f32> {
    let mut shared = widths.to_vec();
    let kept = widths.iter().sum::<f32>() * KEPT;
    for _ in 0..ROUNDS {
        for wish in wishes {
            let [first, last] = wish.times.map(|time| times.partition_point(|it| *it < time));
            let Some(parts) = shared.get_mut(first..last) else { continue };
            let width: f32 = parts.iter().sum();
            let missing = (wish.width - width).max(0.0);
            for (part, two) in parts.iter_mut().zip(times[first..].windows(2)) {
                *part += missing
                    * match wish.is_wait {
                        true => micros([two[0], two[1]]) / micros([times[first], times[last]]),
                        false => *part / width.max(0.001),
                    };
            }
        }
        let fitting = (space - kept) / (shared.iter().sum::<f32>() - kept).max(0.001);
        for (part, own) in shared.iter_mut().zip(widths) {
            *part = own * KEPT + (*part - own * KEPT) * fitting.clamp(0.0, 1.0);
        }
    }
    shared
}

fn micros([from, until]: [Time; 2]) -> f32 {
    float(until.0.saturating_sub(from.0))
}

/// Collects wishes. Each begins at the width that its time has, so nothing jumps.
struct Wishes<'a> {
    diagram: &'a Diagram<'a>,
    space: f32,
    /// How much of what is asked for now is granted, from 0 to 1.
    strength: f32,
    all: Vec<Wish>,
}

/// The wishes of a diagram whose axis may be so long, the most important last.
pub(super) fn wishes(diagram: &Diagram<'_>, events: &[(Time, f32)], space: f32) -> Vec<Wish> {
    let mut wishes = Wishes { diagram, space, strength: 1.0, all: Vec::new() };
    if diagram.lanes.is_to_scale {
        return wishes.all;
    }
    if !diagram.axis.is_even() {
        wishes.of_words();
    }
    let story = diagram.run.direction.filter(|it| it.has_story());
    let steps = story.map_or(&[][..], |it| &it.scenario.steps);
    // From one step to the next, the wishes of the one give way to those of the other.
    let next = steps.partition_point(|step| step.at_us <= diagram.now);
    let last = next.checked_sub(1).map_or(Time::ZERO, |it| steps[it].at_us);
    let whole = steps.get(next).map_or(last.0, |step| step.at_us.0.saturating_sub(last.0));
    let progress = (micros([last, diagram.now]) / float(whole.max(1))).min(1.0);
    for (step, strength) in [(next.wrapping_sub(1), 1.0 - progress), (next, progress)] {
        if let Some(at) = steps.get(step).map(|it| it.at_us).filter(|_| strength > 0.0) {
            let before = steps[..step].iter().map(|it| it.at_us).rfind(|it| *it < at);
            let pointer = story.and_then(|it| it.scenario.pointer(step));
            let targets = pointer.iter().flat_map(|it| it.targets());
            let texts = targets.filter_map(|it| it.1.filter(|_| matches!(it.0, Part::Figure(_))));
            wishes.strength = strength;
            let times = [before.unwrap_or(Time::ZERO), at.min(diagram.now)];
            wishes.of_step(times, &texts.collect::<Vec<_>>(), events);
        }
    }
    if !diagram.axis.is_even() {
        wishes.strength = 1.0;
        wishes.of_waits();
    }
    wishes.all
}

impl Wishes<'_> {
    fn width(&self, [from, until]: [Time; 2]) -> f32 {
        self.diagram.stretch(from, until).map_or(0.0, |[left, right]| right - left)
    }

    fn ask(&mut self, times: [Time; 2], width: f32, growth: f32, is_wait: bool) {
        let times = times.map(|it| it.min(self.diagram.now));
        let has = self.width(times);
        // What is leaving the picture asks for less and less.
        let hidden = self.diagram.rows.area.left - self.diagram.axis.x(times[0]);
        let strength = self.strength * (1.0 - hidden / 40.0).clamp(0.0, 1.0);
        let width = has + (width.min(has * growth) - has).max(0.0) * strength;
        self.all.push(Wish { times, width, is_wait });
    }

    fn ask_for_words(&mut self, times: [Time; 2], text: &str) {
        let width = self.diagram.rows.font().width(text) + 22.0;
        self.ask(times, width.min(self.space * WORDS_SHARE), WORDS_GROWTH, false);
    }

    fn times(&self, period: &Period) -> [Time; 2] {
        [period.from, period.until.unwrap_or(self.diagram.now).min(self.diagram.now)]
    }

    /// From 0 for no time to 1 for one that is much longer than a message takes.
    fn length(&self, times: [Time; 2]) -> f32 {
        let latency = float(mean_latency(self.diagram.run.play.network()).0.max(100));
        micros(times) / (micros(times) + HALF_LONG * latency)
    }

    fn of_words(&mut self) {
        let Diagram { bars, bands, operations, rows, now, .. } = self.diagram;
        for period in latest(bands, ASKING_MAX).iter().chain(latest(bars, ASKING_MAX)) {
            if period.node.is_none_or(|node| rows.y(node).is_some()) {
                self.ask_for_words(self.times(period), &period.look.text);
            }
        }
        for it in operations {
            let until = it.ended.filter(|ended| *ended > it.called).unwrap_or(*now);
            self.ask_for_words([it.called, until], &it.look.text);
        }
    }

    /// The times of the bars and operations that say how long they lasted.
    fn waits(&self) -> Vec<[Time; 2]> {
        let Diagram { bars, operations, now, .. } = self.diagram;
        let timed = latest(bars, ASKING_MAX).iter().filter(|it| it.is_timed);
        let ended = operations.iter().filter(|_| self.diagram.times_operations());
        let calls = ended.map(|it| [it.called, it.ended.unwrap_or(*now)]);
        timed.map(|it| self.times(it)).chain(calls).collect()
    }

    /// They get widths in the proportion of their durations.
    fn of_waits(&mut self) {
        let waits = self.waits();
        let longest = waits.iter().map(|it| micros(*it)).fold(1.0, f32::max);
        for times in waits {
            let share = WAIT_SHARE * self.length(times) * micros(times) / longest;
            self.ask(times, self.space * share, WORDS_GROWTH, true);
        }
    }

    /// `times` are those of the step before and of this one, which points at these texts.
    fn of_step(&mut self, [before, at]: [Time; 2], texts: &[&str], events: &[(Time, f32)]) {
        let diagram = self.diagram;
        let is_new = |it: &&Arrow| !it.kind.routine && before < it.sent && it.sent <= at;
        let arrows = latest(&diagram.past.arrows, ASKING_MAX).iter().filter(is_new);
        if diagram.axis.is_even() {
            if let Some(first) = arrows.map(|it| it.sent).min() {
                let share = self.width([first, at]) / self.space;
                self.strength *= (3.0 - 3.0 * share / SLIVER).clamp(0.0, 1.0);
                self.ask([first, at], self.space * WORDS_SHARE, WORDS_GROWTH, false);
            }
            return;
        }
        let periods = || diagram.bars.iter().chain(&diagram.bands);
        let mut is_looking_back = false;
        for text in texts {
            if let Some(times) =
                periods().rfind(|it| it.look.text == *text).map(|it| self.times(it))
            {
                self.ask(times, self.space * WORDS_SHARE * self.length(times), NEWS_GROWTH, true);
                is_looking_back |= times[1] <= before;
            }
        }
        for arrow in arrows {
            let until = match arrow.end {
                ArrowEnd::Arrived(time) | ArrowEnd::Lost(time, _) => time,
                ArrowEnd::UnderWay(_) => diagram.now,
            };
            self.ask([arrow.sent, until], ARROW_WIDTH, NEWS_GROWTH, false);
        }
        let news = || events.iter().map(|it| it.0).filter(|it| before < *it && *it <= at);
        if let Some((first, last)) = news().min().zip(news().max()) {
            self.ask([last, at], BEFORE_NOW, WORDS_GROWTH, false);
            // The idle time behind them is no news.
            let idle = self.width([last, at]).min(BEFORE_NOW);
            // Beside a long wait, a short one must stay short.
            let is_modest = is_looking_back || !self.waits().is_empty();
            let share = if is_modest { NEWS_SHARE / 2.0 } else { NEWS_SHARE };
            self.ask([first, last], self.space * share - idle, NEWS_GROWTH, false);
        }
        for bar in diagram.bars.iter().rev().filter(|it| texts.contains(&&*it.look.text)).take(8) {
            self.ask_for_words(self.times(bar), &bar.look.text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_gets_its_width_where_it_is_long_and_no_time_vanishes() {
        let times = [0, 10, 20, 1_000].map(Time);
        let wish = Wish { times: [times[1], times[3]], width: 900.0, is_wait: true };
        let widths = share_out(&times, &[100.0; 3], &[wish], 300.0);
        assert!((widths.iter().sum::<f32>() - 300.0).abs() < 0.1, "{widths:?}");
        assert!(widths[0] >= 45.0 && widths[2] > 3.0 * widths[1], "{widths:?}");
    }
}
