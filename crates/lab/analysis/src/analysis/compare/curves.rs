//! How a rumour spreads under each value: the mean curves of its runs, on one pair of axes.

use super::texts::say;
use super::{Comparison, Series};
use faultline_picture::{Colour, Font, Paint, Point, Rect, Shape};

/// The space for the title and the key, and for the numbers and names of the axes.
const TOP: f32 = 30.0;
const LEFT: f32 = 50.0;
const BOTTOM: f32 = 44.0;
const PLOT_HEIGHT: f32 = 170.0;
const KEY_PITCH: f32 = 18.0;
/// The axis ends at the round by which all curves have come this near to their ends.
const REST_MAX: f64 = 0.001;
const TICKS_MAX: usize = 12;
const FONT: Font = Font { size: 13.0, is_bold: false };

/// A chart with a curve for each value.
#[derive(Clone, PartialEq, Debug)]
pub struct Curves {
    /// Its width and its height.
    pub size: Point,
    /// What it shows, as one text.
    pub title: String,
    /// All that is drawn.
    pub shapes: Vec<Shape>,
}

impl Comparison {
    /// The curves so far in a chart of this width and with this corner, if a rumour has spread.
    #[must_use]
    pub fn curves(&self, corner: Point, width: f32) -> Option<Curves> {
        let curves: Vec<Vec<f64>> = self.series.iter().map(mean_curve).collect();
        let rounds = curves.iter().map(Vec::len).max()?.checked_sub(1).filter(|it| *it > 0)?;
        let plot =
            Rect::at(corner + Point::new(LEFT, TOP), Point::new(width - LEFT - 10.0, PLOT_HEIGHT));
        let place = |round: usize, share: f64| {
            let x = plot.left + plot.size().x * round as f32 / rounds as f32;
            Point::new(x, plot.bottom - PLOT_HEIGHT * share as f32)
        };
        let title = say("compare-curves", &[]);
        let mut shapes =
            vec![text(Point::new(corner.x, plot.top - 20.0), 0.0, &title, Colour::Ink)];
        for (share, label) in [(0.0, "0 %"), (0.5, "50 %"), (1.0, "100 %")] {
            let ends = [0, rounds].map(|round| place(round, share));
            shapes.push(Shape::Path(ends.into(), Paint::line(Colour::Rule, 1.0)));
            shapes.push(text(ends[0] - Point::new(8.0, 0.0), 1.0, label, Colour::Soft));
        }
        for round in (0..=rounds).step_by(rounds.div_ceil(TICKS_MAX)) {
            let below = place(round, 0.0) + Point::new(0.0, 13.0);
            shapes.push(text(below, 0.5, &round.to_string(), Colour::Soft));
        }
        let below = Point::new(plot.centre().x, plot.bottom + 32.0);
        shapes.push(text(below, 0.5, &say("compare-rounds", &[]), Colour::Soft));
        for (index, (series, curve)) in (0_u8..).zip(self.series.iter().zip(&curves)) {
            let Some(&last) = curve.last() else { continue };
            let share = |round: usize| curve.get(round).copied().unwrap_or(last);
            let paint = Paint::line(Colour::Hue(index), 2.5);
            shapes.push(Shape::Path((0..=rounds).map(|it| place(it, share(it))).collect(), paint));
            let rows_below = (curves.len() - usize::from(index)) as f32;
            let key = Point::new(plot.right - 26.0, plot.bottom - rows_below * KEY_PITCH);
            shapes.push(Shape::Path(vec![key, key + Point::new(22.0, 0.0)], paint));
            shapes.push(text(key - Point::new(6.0, 0.0), 1.0, &series.label, Colour::Ink));
        }
        Some(Curves { size: Point::new(width, TOP + PLOT_HEIGHT + BOTTOM), title, shapes })
    }
}

/// A run whose rumour has stopped keeps its last share.
fn mean_curve(series: &Series) -> Vec<f64> {
    let curves: Vec<&[f64]> =
        series.outcomes.iter().map(|it| &it.curve[..]).filter(|it| !it.is_empty()).collect();
    let mean = |round: usize| {
        let shares = curves.iter().map(|curve| curve[round.min(curve.len() - 1)]);
        shares.sum::<f64>() / curves.len() as f64
    };
    let mut all: Vec<f64> =
        (0..curves.iter().map(|it| it.len()).max().unwrap_or(0)).map(mean).collect();
    let end = all.last().copied().unwrap_or_default();
    all.truncate(all.iter().position(|share| end - share <= REST_MAX).map_or(0, |it| it + 1));
    all
}

/// A text of whose width the share `before` lies left of a point.
fn text(point: Point, before: f32, text: &str, colour: Colour) -> Shape {
    let size = Point::new(FONT.width(text), FONT.size);
    let centre = point + Point::new((0.5 - before) * size.x, 0.0);
    Shape::Text(Rect::around(centre, size), text.to_owned(), FONT, colour)
}
