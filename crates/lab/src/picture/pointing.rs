//! What a step of a story points at: it gets an outline, the rest recedes, and the step's words
//! stand beside it.
//!
//! Targets are looked for among the marks that were drawn, by their subjects and texts. So every
//! figure can be pointed at without knowing of it.

pub(super) mod banner;
mod free_space;
mod targets;
mod words;

pub(super) use words::band_height;

use super::canvas::Canvas;
use super::direction::Direction;
use super::geometry::{Point, Rect};
use super::message_words::words_and_colour;
use super::shapes::{Colour, Mark, Paint, Shape, Subject};
use super::view_of_run::ViewOfRun;
use crate::base::scene::{MessageId, SceneMessage};
use crate::run::scene_clients::clients_at;
use crate::scenario::story::pointer::{Part, Target};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Figure, FigurePlace};
use faultline_sim::ClientId;
use std::ops::Range;
use targets::{Finder, Spot};

/// The width of an outline, and how much wider than a line its halo is.
const OUTLINE_WIDTH: f32 = 2.5;
const HALO_WIDTH: f32 = 6.0;
/// How many messages in flight are looked at.
const LIT_MESSAGES_MAX: usize = 200;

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

    pub(super) fn is_pointing(&self) -> bool {
        !self.targets.is_empty()
    }

    /// Whether it points, but at no client.
    pub(super) fn passes_over_clients(&self) -> bool {
        let is_client = |target: &Target<'_>| matches!(target.0, Part::Clients | Part::Client(_));
        self.is_pointing() && !self.targets.iter().any(is_client)
    }

    /// Whether it points at a message with these words; with `None`, at any on this way.
    pub(super) fn is_at_message(&self, (from, to): (NodeId, NodeId), words: Option<&str>) -> bool {
        self.targets.iter().any(|(part, text)| {
            matches!(part, Part::Way(ends) if targets::joins(*ends, from, to))
                && words.zip(*text).is_none_or(|(words, text)| words.contains(text))
        })
    }

    /// The targets that name messages by a text: which ways each is about, and its text.
    pub(super) fn worded_ways(
        &self,
    ) -> impl Iterator<Item = (impl Fn((NodeId, NodeId)) -> bool, &str)> {
        self.targets.iter().filter_map(|target| match *target {
            (Part::Way(ends), Some(text)) => {
                Some((move |(from, to)| targets::joins(ends, from, to), text))
            }
            _ => None,
        })
    }

    /// The clients that it names.
    pub(super) fn clients(&self) -> Vec<ClientId> {
        let client = |target: &Target<'_>| match target.0 {
            Part::Client(id) => Some(id),
            _ => None,
        };
        self.targets.iter().filter_map(client).collect()
    }

    /// Places the step's words.
    pub(super) fn draw_words(&self, canvas: &mut Canvas) {
        if let Some(text) = self.words {
            let finder = self.finder(canvas);
            let (mut spots, mut first) = (Vec::new(), 0);
            for target in &self.targets {
                spots.extend(finder.nearest(*target).0);
                first = if first == 0 { spots.len() } else { first };
            }
            // The words stand by an outline that has a part of the first target in it.
            let merged = finder.merged(spots.clone());
            let mut aims = merged.clone();
            aims.retain(|aim| {
                spots[..first].iter().any(|it| it.mark == aim.mark && aim.rect.encloses(it.rect))
            });
            words::draw(canvas, text, [&aims, &merged], self.run.violation.is_some());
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
        // A message stays lit even if another has its words.
        let is_said = |it: &&SceneMessage| {
            let way = (it.name.from, it.name.to);
            self.is_at_message(way, None)
                && self.is_at_message(way, words_and_colour(self.run, it).0.as_deref())
        };
        let messages = self.run.scene.messages.iter().take(LIT_MESSAGES_MAX).filter(is_said);
        lit.extend(messages.map(|it| Subject::Message(it.name)));
        let nodes = self.nodes_of(&lit);
        // Lanes tell how it came to this, so all of them is needed.
        let has_lanes = self.finder(canvas).has_lanes
            && self.run.illustration.figure_place == FigurePlace::Alone;
        let is_at_message =
            lit.iter().any(|it| matches!(it, Subject::Link(..) | Subject::Message(_)));
        for mark in &mut canvas.picture.marks {
            let is_story = match mark.subject {
                Subject::Link(..) | Subject::Message(_) => has_lanes && !is_at_message,
                _ => has_lanes,
            };
            mark.is_dimmed |= !(is_story || self.stays_lit(mark.subject, &lit, &nodes));
        }
        spots.retain(|spot| !spot.is_whole || self.words.is_none());
        let spots = self.finder(canvas).merged(spots);
        let colour = if self.run.is_violation_new() { Colour::Violation } else { Colour::Pointer };
        draw_outlines(canvas, &spots, colour);
        let marks = std::mem::take(&mut canvas.picture.marks);
        for mark in marks {
            canvas.picture.marks.extend(ground_of(&mark));
            canvas.picture.marks.push(mark);
        }
    }

    fn finder<'b>(&'b self, canvas: &'b Canvas) -> Finder<'b> {
        let has_lanes = matches!(self.run.illustration.figure, Some(Figure::Lanes(_)));
        let (scene, figure) = (self.run.scene, self.figure.clone());
        let is_table =
            matches!(self.run.illustration.figure, Some(Figure::Grid(_) | Figure::Bars(_)));
        Finder { picture: &canvas.picture, scene, figure, has_lanes, is_table }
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
            || lit == [Subject::Premise]
            || (is_at_figure && (is_stage || self.run.illustration.figure.is_none()));
        match subject {
            Subject::Node(node) => nodes.contains(&node) || is_about_all,
            Subject::InFigure(node) => nodes.contains(&node) || is_at_figure,
            Subject::Link(from, to) => {
                let is_on_it = |it: &Subject| match it {
                    Subject::Message(name) => (name.from, name.to) == (from, to),
                    _ => false,
                };
                let is_named = self.worded_ways().any(|(is_on_way, _)| is_on_way((from, to)));
                lit.contains(&subject) || lit.iter().any(is_on_it) || is_named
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

/// Outlines lie over everything, and the halo of a line or a message lies under it.
fn draw_outlines(canvas: &mut Canvas, spots: &[Spot], colour: Colour) {
    let stage = Rect::at(Point::default(), canvas.picture.size).grown(-1.5);
    let mut halos = Vec::new();
    canvas.begin(Subject::Pointer);
    let mut first_halo = usize::MAX;
    for spot in spots {
        let subject = canvas.picture.marks[spot.mark].subject;
        if let Some(radius) = spot.radius {
            let [first, _, last, _] = spot.rect.corners().map(|corner| stage.nearest_to(corner));
            let rect = Rect::at(first, last - first);
            // A thing has one outline, which is red if its own was.
            let shapes = &mut canvas.picture.marks[spot.mark].shapes;
            let count = shapes.len();
            shapes.retain(|it| !targets::is_red_ring(it));
            let colour = if shapes.len() < count { Colour::Violation } else { colour };
            if spot.is_whole {
                halos.push(Shape::Box(rect, radius, Paint::line(Colour::Glow, OUTLINE_WIDTH)));
                first_halo = first_halo.min(spot.mark);
            } else if let Subject::Message(_) | Subject::Link(..) = subject {
                halos.push(Shape::Box(rect, radius, Paint::line(Colour::Glow, HALO_WIDTH)));
                first_halo = first_halo.min(spot.mark);
            } else {
                canvas.boxed(rect, radius, Paint::line(colour, OUTLINE_WIDTH));
            }
            continue;
        }
        first_halo = first_halo.min(spot.mark);
        for shape in &canvas.picture.marks[spot.mark].shapes {
            if let Shape::Path(points, Paint { stroke: Some((_, width)), .. }) = shape {
                let halo = Paint::line(Colour::Glow, width + HALO_WIDTH);
                halos.push(Shape::Path(points.clone(), halo));
            }
        }
    }
    if !halos.is_empty() {
        let mark = Mark { subject: Subject::Pointer, shapes: halos, is_dimmed: false };
        canvas.picture.marks.insert(first_halo, mark);
    }
}
