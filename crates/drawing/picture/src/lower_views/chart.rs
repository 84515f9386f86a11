//! Numbers in the course of a whole run, as curves or bars. It has no texts, so a painter may
//! stretch it.

use super::drawing::{Drawing, Id, Role};
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use faultline_sim::MarkLevel;

/// A curve has at most about this many points; more would not be visible.
const POINTS_MAX: usize = 400;
/// The share of its interval that a bar fills.
const BAR_SHARE: f32 = 0.9;

/// What a chart shows. Its times are numbers of intervals since the run began.
pub struct Chart {
    /// The time at its right edge.
    pub length: f32,
    /// The value at its upper edge.
    pub top: f32,
    /// What it draws. The mark of each series has its index as its id.
    pub series: Vec<Series>,
    /// The events that get a line down the chart, with their times.
    pub events: Vec<(MarkLevel, f32)>,
    /// The moment that is shown.
    pub now: f32,
}

/// A value for each interval.
pub enum Series {
    /// Values that are joined by a line.
    Curve(Vec<f32>, Colour),
    /// Values that each stand for their whole interval.
    Bars(Vec<f32>),
}

impl Chart {
    /// Lays it out in an area.
    #[must_use]
    pub fn lay_out(&self, area: Rect) -> Drawing {
        let at = |time: f32, value: f32| {
            let x = area.left + area.size().x * (time / self.length).min(1.0);
            Point::new(x, area.bottom - area.size().y * value / self.top)
        };
        let down = |time: f32| [at(time, 0.0), at(time, self.top)];
        let mut drawing = Drawing::new(Point::new(area.right, area.bottom));
        let canvas = drawing.begin(Role::Axis, Id::None);
        for value in [0.0, self.top / 2.0, self.top] {
            canvas.path([at(0.0, value), at(self.length, value)], Paint::line(Colour::Rule, 1.0));
        }
        for &(level, time) in &self.events {
            let paint = match level {
                MarkLevel::Intervention => Paint::line(Colour::Warning, 1.5).dashed_if(true),
                MarkLevel::Leadership => Paint::line(Colour::Leader, 1.5).dashed_if(true),
                MarkLevel::Broken => Paint::line(Colour::Violation, 1.5),
                MarkLevel::Decision | MarkLevel::Disturbance => continue,
            };
            drawing.begin(Role::Event(level), Id::None).path(down(time), paint);
        }
        for (index, series) in self.series.iter().enumerate() {
            let canvas = drawing.begin(Role::Series, Id::Series(index));
            match series {
                Series::Curve(values, _) if values.is_empty() => {}
                Series::Curve(values, colour) => {
                    let (last, stride) = (values.len() - 1, values.len() / POINTS_MAX + 1);
                    let times = (0..last).step_by(stride).chain([last]);
                    let curve: Vec<Point> = times.map(|it| at(float(it), values[it])).collect();
                    canvas.path(curve, Paint::line(*colour, 2.2));
                }
                Series::Bars(values) => {
                    for (time, value) in values.iter().enumerate() {
                        let corner = at(float(time), *value);
                        let bar = Rect::at(corner, at(float(time) + BAR_SHARE, 0.0) - corner);
                        canvas.path(bar.corners(), Paint::area(Colour::Quiet));
                    }
                }
            }
        }
        drawing.begin(Role::Now, Id::None).path(down(self.now), Paint::line(Colour::Ink, 1.5));
        drawing
    }
}
