//! A picture that is being laid out, and the space that is taken in it.

use super::font::Font;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Mark, Paint, Picture, Shape, Subject};

/// The height of a pill, and the space at each end of its words.
pub(super) const PILL_HEIGHT: f32 = 20.0;
const PILL_PADDING: f32 = 7.0;

/// Which point of a text is at its place: the left end, the middle or the right end.
#[derive(Clone, Copy)]
pub(super) enum Align {
    Left,
    Middle,
    Right,
}

#[derive(Default)]
pub(crate) struct Canvas {
    pub(super) picture: Picture,
    /// What later things must not cover.
    pub(super) taken: Vec<Rect>,
}

impl Canvas {
    /// The shapes from now on stand for this.
    pub(super) fn begin(&mut self, subject: Subject) {
        self.picture.marks.push(Mark { subject, shapes: Vec::new(), is_dimmed: false });
    }

    fn add(&mut self, shape: Shape) {
        self.picture.marks.last_mut().expect("a mark was begun").shapes.push(shape);
    }

    pub(super) fn boxed(&mut self, rect: Rect, radius: f32, paint: Paint) {
        self.add(Shape::Box(rect, radius, paint));
    }

    pub(super) fn disc(&mut self, centre: Point, radius: f32, paint: Paint) {
        self.boxed(Rect::around(centre, Point::default()).grown(radius), radius, paint);
    }

    pub(super) fn path(&mut self, points: impl Into<Vec<Point>>, paint: Paint) {
        self.add(Shape::Path(points.into(), paint));
    }

    /// A line with a head at its last point.
    pub(super) fn arrow(&mut self, points: &[Point], paint: Paint) {
        let ([.., before, tip], Some((colour, _))) = (points, paint.stroke) else { return };
        let back = (*before - *tip).unit();
        let (base, wing) = (*tip + back * 9.0, back.turned() * 4.0);
        // The line ends within the head, or its end would blunt the tip.
        self.path([&points[..points.len() - 1], &[*tip + back * 3.0]].concat(), paint);
        self.path([*tip, base + wing, base - wing], Paint::area(colour));
    }

    pub(super) fn sign(&mut self, centre: Point, size: f32, sign: &'static str, colour: Colour) {
        self.add(Shape::Sign(Rect::around(centre, Point::new(size, size)), sign, colour));
    }

    /// One line, whose middle is at the height of `at`.
    pub(super) fn text(&mut self, at: Point, align: Align, text: &str, font: Font, colour: Colour) {
        let size = font.measure(text);
        let shift = match align {
            Align::Left => 0.5,
            Align::Middle => 0.0,
            Align::Right => -0.5,
        };
        let rect = Rect::around(at + Point::new(size.x * shift, 0.0), size);
        if !text.is_empty() {
            self.add(Shape::Text(rect, text.to_owned(), font, colour));
        }
    }

    /// Whether a text has space in this width. If not, it counts as left out.
    pub(super) fn fits(&mut self, text: &str, font: Font, width: f32) -> bool {
        let fits = font.width(text) <= width;
        if !fits {
            self.picture.left_out.push(text.to_owned());
        }
        fits
    }

    /// The title of a figure, at the top of its area.
    pub(super) fn title(&mut self, title: &str, area: Rect) {
        let fits = |font: &Font| font.width(title) <= area.size().x;
        let font = [Font::TITLE, Font::HEADING].into_iter().find(fits).unwrap_or(Font::SMALL);
        if self.fits(title, font, area.size().x) {
            self.text(Point::new(area.left, area.top + 8.0), Align::Left, title, font, Colour::Ink);
        }
    }

    /// A few words on a rounded ground.
    pub(super) fn pill(&mut self, rect: Rect, text: &str, paint: Paint) {
        let colour = match paint.stroke {
            None => Colour::Paper,
            Some((Colour::Quiet, _)) => Colour::Soft,
            Some((colour, _)) => colour,
        };
        self.boxed(rect, rect.size().y / 2.0, paint);
        self.text(rect.centre(), Align::Middle, text, Font::SMALL_BOLD, colour);
    }

    pub(super) fn is_free(&self, rect: Rect) -> bool {
        self.taken.iter().all(|taken| taken.gap_to(rect) >= 2.0)
    }
}

pub(super) fn pill_size(text: &str) -> Point {
    let width = Font::SMALL_BOLD.width(text) + 2.0 * PILL_PADDING;
    Point::new(if text.chars().count() == 1 { PILL_HEIGHT } else { width }, PILL_HEIGHT)
}
