//! Where a fault stops a node, and what was lost there. A graph has at most one such mark.

use super::forms::Form;
use super::message_words::of_sending;
use super::routes::Route;
use super::{Drawing, labels, network};
use crate::base::geometry::Rect;
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::source::Sending;
use faultline_kernel::NodeId;

const CROSS_RADIUS: f32 = 9.0;

/// A line from a node that ends in a cross.
pub(super) struct Obstacle {
    subject: Subject,
    route: Route,
    /// The share of the route that is open.
    share: f32,
    /// What to write beside the cross: the first of these that has space.
    texts: Vec<String>,
}

impl Obstacle {
    /// Discs have steady traffic, whose losses show by themselves.
    pub(super) fn of(drawing: &Drawing<'_>) -> Option<Self> {
        let is_box = matches!(drawing.places.form, Form::Box(_));
        let lost = if is_box { Self::of_lost_message(drawing) } else { None };
        lost.or_else(|| Self::of_explanation(drawing))
    }

    /// If the explanation is about a node that is cut off: its shortest route to a node that it
    /// needs beyond the partition, among those on which one of its messages was stopped.
    fn of_explanation(drawing: &Drawing<'_>) -> Option<Self> {
        let (scene, (node, among)) = (drawing.run.scene, stopped_node(drawing)?);
        let centre = |node| drawing.outline(node).centre();
        let stopped = drawing.run.source.history()?.stopped_messages();
        let beyond = among.iter().filter(|&&other| {
            drawing.is_present(other)
                && scene.is_partitioned(node, other)
                && stopped.iter().any(|message| message.way == (node, other))
        });
        let nearest =
            beyond.min_by_key(|other| (centre(**other) - centre(node)).length() as u32)?;
        let route = drawing.route((node, *nearest));
        let share = route.before(&drawing.places.walls.lines)?;
        let texts = vec![drawing.run.plain("picture-blocked")];
        Some(Self { subject: Subject::Partition, route, share, texts })
    }

    /// While something is wrong or a client waits: the last message with news that a lasting fault
    /// has stopped. Its link is chosen by its nodes, not by the time, so the mark stays in place.
    fn of_lost_message(drawing: &Drawing<'_>) -> Option<Self> {
        let (run, scene) = (drawing.run, drawing.run.scene);
        if run.direction.remark.is_none() || run.direction.position.is_some() {
            return None;
        }
        let sender = stopped_node(drawing).map(|(node, _)| node);
        let still_matters = |&Sending { way: way @ (from, to), kind, .. }: &Sending| {
            !kind.routine
                && drawing.is_present(from)
                && drawing.is_present(to)
                && !scene.is_down(from)
                && network::is_severed(scene, way)
                && sender.is_none_or(|node| node == from || node == to)
        };
        let is_named = |node| run.explanation.nodes.contains(&node);
        let lost = run.source.history()?.stopped_messages().into_iter().rev().filter(still_matters);
        let Sending { event, way: way @ (from, to), .. } =
            lost.min_by_key(|it| (!is_named(it.way.0), !is_named(it.way.1), it.way))?;
        if !run.explanation.is_trouble && run.source.open_requests().is_empty() {
            return None;
        }
        let route = drawing.route(way);
        let before_receiver = 1.0 - CROSS_RADIUS / route.length().max(2.0 * CROSS_RADIUS);
        let share = network::obstacle(run, &drawing.places.walls.lines, way, &route)
            .or(scene.is_down(to).then_some(before_receiver))?;
        let (words, _) = of_sending(run, event)?;
        let whole = run.shared("picture-was-lost", &[("words", words.into())]);
        let texts = vec![whole, run.plain("picture-lost")];
        Some(Self { subject: Subject::Link(from, to), route, share, texts })
    }

    fn cross(&self) -> Rect {
        Rect::of(self.route.at(self.share)).grown(CROSS_RADIUS)
    }

    pub(super) fn draw(&self, drawing: &mut Drawing<'_>) {
        let (canvas, line) = (&mut drawing.canvas, self.route.until(self.share));
        canvas.begin_keyed(self.subject, self.subject.key().and_text("obstacle"));
        canvas.keep_clear(&line);
        canvas.path(line, Paint::line(Colour::Warning, 1.6));
        canvas.cross(self.cross().centre(), CROSS_RADIUS, true);
        canvas.taken.push(self.cross());
    }

    /// Says what the cross means, if there is space right beside it.
    pub(super) fn name(&self, drawing: &mut Drawing<'_>) {
        labels::name_fault(drawing, self.subject, self.cross(), &self.texts);
    }
}

/// The running node of which the explanation says that it is cut off, and the nodes that it needs.
fn stopped_node<'a>(drawing: &Drawing<'a>) -> Option<(NodeId, &'a [NodeId])> {
    let explanation = &drawing.run.explanation;
    let (node, among) = match (&explanation.reach, &explanation.blocked) {
        (Some((node, among, count)), _) if 2 * count <= among.len() => (*node, &among[..]),
        (None, Some((node, other))) => (*node, std::slice::from_ref(other)),
        _ => return None,
    };
    (!drawing.run.scene.is_down(node) && drawing.is_present(node)).then_some((node, among))
}
