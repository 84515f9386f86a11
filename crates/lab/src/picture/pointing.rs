//! What a step of a story points at: it gets an outline, the rest recedes, and the step's words
//! stand beside it.
//!
//! Targets are looked for among the marks that were drawn, by their subjects and texts. So every
//! figure can be pointed at without knowing of it.

mod targets;
mod words;

pub(super) use words::band_height;

use super::canvas::Canvas;
use super::direction::Direction;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Mark, Paint, Shape, Subject};
use super::view_of_run::ViewOfRun;
use crate::base::scene::MessageId;
use crate::run::scene_clients::clients_at;
use crate::scenario::story::pointer::{Part, Target};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::FigurePlace;
use std::ops::Range;
use targets::{Finder, Spot};

/// The width of an outline, and how much wider than a line its halo is.
const OUTLINE_WIDTH: f32 = 2.5;
const HALO_WIDTH: f32 = 3.5;

/// The pointer of a moment. Without one it draws nothing.
pub(super) struct Pointing<'a> {
    run: &'a ViewOfRun<'a>,
    targets: Vec<Target<'a>>,
    words: Option<&'a str>,
    /// The marks that the figure has drawn.
    figure: Range<usize>,
}

impl<'a> Pointing<'a> {
    pub(super) fn new(
        run: &'a ViewOfRun<'a>,
        direction: Direction<'a>,
        figure: Range<usize>,
    ) -> Self {
        let targets = direction.pointer.map_or_else(Vec::new, |it| it.targets().collect());
        let words = direction.pointer.and_then(|pointer| pointer.words.as_deref());
        Self { run, targets, words, figure }
    }

    pub(super) fn is_at_message(&self, name: MessageId) -> bool {
        self.targets.iter().any(|(part, _)| match part {
            Part::Way(ends) => targets::joins(*ends, name.from, name.to),
            _ => false,
        })
    }

    /// Places the step's words.
    pub(super) fn draw_words(&self, canvas: &mut Canvas) {
        if let Some(text) = self.words {
            let finder = self.finder(canvas);
            let spots: Vec<_> = self.targets.iter().flat_map(|it| finder.nearest(*it).0).collect();
            words::draw(canvas, text, &spots);
        }
    }

    /// Outlines the targets and dims the rest, when all is drawn. A target that is not there counts
    /// as left out, with an arrow before it.
    pub(super) fn light(&self, canvas: &mut Canvas) {
        let (mut spots, mut lit) = (Vec::new(), Vec::new());
        for target @ (part, text) in self.targets.iter().copied() {
            let (found, is_exact) = self.finder(canvas).nearest(target);
            let left_out = &mut canvas.picture.left_out;
            left_out.extend(text.filter(|_| !is_exact).map(|text| format!("→ {part}:{text}")));
            left_out.extend(found.is_empty().then(|| format!("→ {part}")));
            lit.extend(found.iter().map(|spot| canvas.picture.marks[spot.mark].subject));
            spots.extend(found);
        }
        if spots.is_empty() {
            return;
        }
        let nodes = self.nodes_of(&lit);
        for mark in &mut canvas.picture.marks {
            mark.is_dimmed = !self.stays_lit(mark.subject, &lit, &nodes);
        }
        draw_outlines(canvas, &spots);
        let marks = std::mem::take(&mut canvas.picture.marks);
        for mark in marks {
            canvas.picture.marks.extend(ground_of(&mark));
            canvas.picture.marks.push(mark);
        }
    }

    fn finder<'b>(&'b self, canvas: &'b Canvas) -> Finder<'b> {
        Finder { picture: &canvas.picture, scene: self.run.scene, figure: self.figure.clone() }
    }

    /// The nodes without which these things cannot be understood.
    fn nodes_of(&self, lit: &[Subject]) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for subject in lit {
            match *subject {
                Subject::Node(node) | Subject::InFigure(node) => nodes.push(node),
                Subject::Link(from, to) | Subject::Message(MessageId { from, to, .. }) => {
                    nodes.extend([from, to]);
                }
                Subject::Client(id) => {
                    let clients = clients_at(self.run.play.run.log(), self.run.scene.moment.events);
                    nodes.extend(clients.iter().find(|it| it.id == id).map(|it| it.node));
                }
                _ => {}
            }
        }
        nodes
    }

    fn stays_lit(&self, subject: Subject, lit: &[Subject], nodes: &[NodeId]) -> bool {
        let is_at = |part: Part| self.targets.iter().any(|target| target.0 == part);
        let is_at_figure = is_at(Part::Figure(None));
        let is_stage = self.run.illustration.figure_place == FigurePlace::Alone;
        // A partition or a region is about the nodes in it.
        let is_about_all = lit.contains(&Subject::Partition)
            || (is_at_figure && (is_stage || self.run.illustration.figure.is_none()));
        match subject {
            Subject::Node(node) => nodes.contains(&node) || is_about_all,
            Subject::InFigure(node) => nodes.contains(&node) || is_at_figure,
            Subject::Link(from, to) => {
                let is_on_it = |it: &Subject| match it {
                    Subject::Message(name) => (name.from, name.to) == (from, to),
                    _ => false,
                };
                lit.contains(&subject) || lit.iter().any(is_on_it)
            }
            Subject::Message(_) => lit.contains(&subject) || (is_stage && is_at_figure),
            Subject::Client(_) => lit.contains(&subject),
            // The frame of a figure, a partition and a violation explain everything else.
            _ => true,
        }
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
    (!shapes.is_empty()).then_some(Mark { subject: Subject::Pointer, shapes, is_dimmed: false })
}

/// Outlines lie over everything, and the halo of a line lies under it.
fn draw_outlines(canvas: &mut Canvas, spots: &[Spot]) {
    let stage = Rect::at(Point::default(), canvas.picture.size).grown(-1.5);
    let mut halos = Vec::new();
    canvas.begin(Subject::Pointer);
    for spot in spots {
        if let Some(radius) = spot.radius {
            let [first, _, last, _] = spot.rect.corners().map(|corner| stage.nearest_to(corner));
            let paint = Paint::line(Colour::Pointer, OUTLINE_WIDTH);
            canvas.boxed(Rect::at(first, last - first), radius, paint);
            continue;
        }
        for shape in &canvas.picture.marks[spot.mark].shapes {
            if let Shape::Path(points, paint @ Paint { stroke: Some((_, width)), .. }) = shape {
                let halo = Paint::line(Colour::Pointer, width + HALO_WIDTH);
                halos.push(Shape::Path(points.clone(), halo.dashed_if(paint.is_dashed)));
            }
        }
    }
    if let Some(first) = spots.iter().filter(|it| it.radius.is_none()).map(|it| it.mark).min() {
        let mark = Mark { subject: Subject::Pointer, shapes: halos, is_dimmed: false };
        canvas.picture.marks.insert(first, mark);
    }
}
