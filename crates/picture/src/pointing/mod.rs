//! What a step of a story points at: a thing gets an outline and a line more weight, other messages
//! recede, and the step's words stand beside it.
//!
//! Targets are looked for among the marks that were drawn, by their subjects and texts. So every
//! figure can be pointed at without knowing of it.

pub(crate) mod banner;
mod emphasis;
mod extents;
mod free_space;
pub(crate) mod listing;
mod targets;
mod words;

pub(crate) use words::band_height;

use crate::base::canvas::Canvas;
use crate::base::geometry::Rect;
use crate::base::shapes::{Colour, Mark, Paint, Role, Shape, Subject};
use crate::graph::message_words::words_and_colour;
use crate::input::scene::SceneMessage;
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::{Figure, FigurePlace};
use std::ops::Range;
use targets::Finder;

/// How many messages in flight are looked at.
const LIT_MESSAGES_MAX: usize = 200;

/// The pointer of a moment. Without one it draws nothing.
pub(crate) struct Pointing<'a> {
    run: &'a ShownRun<'a>,

    /// The marks that the figure has drawn.
    figure: Range<usize>,
}

impl<'a> Pointing<'a> {
    pub(crate) fn new(run: &'a ShownRun<'a>, figure: Range<usize>) -> Self {
        Self { run, figure }
    }

    /// Places the step's words.
    pub(crate) fn draw_words(&self, canvas: &mut Canvas) {
        if let Some(text) = self.run.direction.words() {
            let finder = self.finder(canvas);
            let (mut spots, mut first) = (Vec::new(), 0);
            for target in self.run.direction.outlined() {
                spots.extend(finder.nearest(*target).0);
                first = if first == 0 { spots.len() } else { first };
            }
            // The words stand by the first target.
            let aims = finder.anchors(finder.merged(spots[..first].to_vec()));
            let merged = finder.merged(spots);
            let place = self.run.direction.remark.as_ref().map(|remark| remark.place);
            words::draw(canvas, text, [&aims, &merged], self.run.violation.is_some(), place);
        }
    }

    /// Stresses the targets and dims other messages, when all is drawn. A target that is not there
    /// counts as left out, with an arrow before it.
    pub(crate) fn light(&self, canvas: &mut Canvas) {
        if self.run.direction.is_at_answer {
            return;
        }
        let (mut spots, mut lit) = (Vec::new(), Vec::new());
        for target in self.run.direction.outlined() {
            let (found, is_exact) = self.finder(canvas).nearest(*target);
            let left_out = &mut canvas.picture.left_out;
            left_out.extend((target.place.is_some() && !is_exact).then(|| format!("→ {target}")));
            left_out.extend(found.is_empty().then(|| format!("→ {}", target.part)));
            lit.extend(found.iter().map(|spot| canvas.picture.marks[spot.mark].subject));
            spots.extend(found);
        }
        if spots.is_empty() {
            return;
        }
        // A message stays lit even if another has its words.
        let is_said = |it: &&SceneMessage| {
            let way = (it.name.from, it.name.to);
            self.run.is_at_message(way, None)
                && self.run.is_at_message(way, words_and_colour(self.run, it).0.as_deref())
        };
        let messages = self.run.scene.messages.iter().take(LIT_MESSAGES_MAX).filter(is_said);
        lit.extend(messages.map(|it| Subject::Message(it.name)));
        // Lanes know for themselves what is history.
        let lanes = if self.finder(canvas).has_lanes { self.figure.clone() } else { 0..0 };
        for (place, mark) in canvas.picture.marks.iter_mut().enumerate() {
            // The cross of a cut link explains what the messages do.
            let is_cut = mark.has(Role::Cut);
            mark.is_dimmed |=
                !(is_cut || lanes.contains(&place)) && self.recedes(mark.subject, &lit);
        }
        spots.retain(|spot| !spot.is_whole || self.run.direction.words().is_none());
        let spots = self.finder(canvas).merged(spots);
        let colour = if self.run.is_violation_new() { Colour::Violation } else { Colour::Pointer };
        emphasis::draw(canvas, &spots, colour);
        let marks = std::mem::take(&mut canvas.picture.marks);
        for mark in marks {
            canvas.picture.marks.extend(ground_of(&mark));
            canvas.picture.marks.push(mark);
        }
    }

    fn finder<'b>(&'b self, canvas: &'b Canvas) -> Finder<'b> {
        let has_lanes = matches!(self.run.illustration.figure, Some(Figure::Lanes(_)));
        let figure = self.figure.clone();
        let is_table =
            matches!(self.run.illustration.figure, Some(Figure::Grid(_) | Figure::Bars(_)));
        Finder { picture: &canvas.picture, run: self.run, figure, has_lanes, is_table }
    }

    /// Only messages and lines recede: nodes and figures are what the text of a step speaks of.
    fn recedes(&self, subject: Subject, lit: &[Subject]) -> bool {
        if self.run.direction.is_narrated() {
            return false;
        }
        let way_of = |subject: &Subject| match *subject {
            Subject::Link(from, to) => Some((from, to)),
            Subject::Message(name) => Some((name.from, name.to)),
            _ => None,
        };
        let Some(way) = way_of(&subject).filter(|_| !lit.contains(&subject)) else { return false };
        let is_link = matches!(subject, Subject::Link(..));
        if lit.iter().any(|it| way_of(it).is_some()) {
            let is_named = self.run.direction.worded_ways().any(|it| it.part.has_way(way));
            return !(is_link && (is_named || lit.iter().any(|it| way_of(it) == Some(way))));
        }
        // A figure that is the whole stage tells how it came to this, so all of it is needed.
        let mut messages = self.run.scene.messages.iter().take(LIT_MESSAGES_MAX);
        self.run.illustration.figure_place != FigurePlace::Alone
            && !(lit.contains(&Subject::Node(way.0)) || lit.contains(&Subject::Node(way.1)))
            && (!is_link || messages.any(|it| (it.name.from, it.name.to) == way))
    }
}

/// A dimmed mark is translucent. This lies under it, so that no line shows through its words.
fn ground_of(mark: &Mark) -> Option<Mark> {
    let has_words = |rect: &Rect| {
        mark.shapes.iter().any(|it| matches!(it, Shape::Text(text, ..) if rect.encloses(*text)))
    };
    let ground = |shape: &Shape| match shape {
        Shape::Box(rect, radius, Paint { fill: Some(_), is_faint: false, .. })
            if has_words(rect) =>
        {
            Some(Shape::Box(*rect, *radius, Paint::area(Colour::Paper)))
        }
        _ => None,
    };
    let shapes: Vec<Shape> =
        mark.shapes.iter().filter(|_| mark.is_dimmed).filter_map(ground).collect();
    (!shapes.is_empty()).then(|| Mark::new(Subject::Pointer, shapes))
}
