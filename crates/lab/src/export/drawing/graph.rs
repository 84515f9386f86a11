//! The graph: the nodes in a ring, and the messages at their positions between them.

use super::node_and_message;
use super::svg::{BAD, LINE, Paint, Point, SOFT, Svg, TextStyle, WARN};
use super::{DrawingInput, MARGIN, TOP, WIDTH, interpolate, sentence};
use crate::base::scene::{CutLink, LinkKind, SceneMessage, SceneNode};
use crate::run::event_text::EventFormatter;
use faultline_sim::EventKind;

const HEIGHT: f32 = 720.0;
/// The centre of the ring.
const CENTRE: Point = (WIDTH / 2.0, 378.0);
const RING: Point = (340.0, 232.0);
/// With more nodes than this links are not drawn.
const LINKED_NODES_MAX: usize = 12;
/// The names of the sides of a partition.
const SIDES: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

pub(super) fn draw(subject: &DrawingInput<'_>) -> Svg {
    let scene = subject.scene;
    let mut svg = Svg::new(WIDTH, HEIGHT);
    let count = scene.nodes.len();
    let places: Vec<Point> = (0..count).map(|number| node_position(number, count)).collect();
    links(&mut svg, subject, &places);
    let radius = radius(count);
    for (node, place) in scene.nodes.iter().zip(&places) {
        node_and_message::draw(&mut svg, node, *place, radius);
        side(&mut svg, subject, node, *place, radius);
    }
    for (message, nth) in scene.messages.iter().zip(overlap_counts(&scene.messages)) {
        draw_message(&mut svg, message, nth, &places, radius);
    }
    if let Some(text) = last_marked_event(subject) {
        sentence(&mut svg, &text, HEIGHT - 24.0);
    }
    svg
}

/// The position of a node. The first one is at the top, the others follow clockwise.
fn node_position(number: usize, count: usize) -> Point {
    #[expect(clippy::cast_precision_loss, reason = "at most a few hundred nodes")]
    let share = number as f32 / count.max(1) as f32;
    let angle = share * std::f32::consts::TAU - std::f32::consts::FRAC_PI_2;
    (CENTRE.0 + RING.0 * libm::cosf(angle), CENTRE.1 + RING.1 * libm::sinf(angle))
}

fn radius(count: usize) -> f32 {
    match count {
        0..=9 => 34.0,
        10..=16 => 27.0,
        17..=40 => 16.0,
        41..=80 => 10.0,
        _ => 5.0,
    }
}

fn links(svg: &mut Svg, subject: &DrawingInput<'_>, places: &[Point]) {
    let scene = subject.scene;
    if places.len() > LINKED_NODES_MAX && scene.overlay_links.is_none() {
        return;
    }
    let cut = |one: usize, other: usize| {
        let (from, to) = (scene.nodes[one].id, scene.nodes[other].id);
        if scene.is_partitioned(from, to) {
            return Some(CutLink { from, to, cut_forth: true, cut_back: true });
        }
        scene.cut_links.iter().find(|link| (link.from, link.to) == (from, to)).copied()
    };
    for (one, from) in places.iter().enumerate() {
        for (other, to) in places.iter().enumerate().skip(one + 1) {
            let paint = match scene.link_kind(scene.nodes[one].id, scene.nodes[other].id) {
                LinkKind::None => continue,
                LinkKind::Weak => Paint::line(LINE, 1.4).dashed("2 7"),
                LinkKind::Plain => Paint::line(LINE, 2.0),
                LinkKind::Strong => Paint::line(SOFT, 2.6),
            };
            let Some(link) = cut(one, other) else {
                svg.line(*from, *to, paint);
                continue;
            };
            svg.line(*from, *to, Paint::line(BAD, 1.6).dashed("4 7"));
            // An arrow shows the direction if only one is cut.
            if link.cut_forth != link.cut_back {
                let (near, far) = if link.cut_forth { (*from, *to) } else { (*to, *from) };
                arrow(svg, near, interpolate(near, far, 0.5), Paint::line(BAD, 2.0));
            }
        }
    }
}

/// An arrow.
pub(super) fn arrow(svg: &mut Svg, from: Point, to: Point, paint: Paint<'_>) {
    svg.line(from, to, paint);
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = libm::hypotf(dx, dy).max(0.1);
    let (dx, dy) = (dx / length, dy / length);
    let back = (to.0 - dx * 8.0, to.1 - dy * 8.0);
    let points =
        [to, (back.0 - dy * 3.6, back.1 + dx * 3.6), (back.0 + dy * 3.6, back.1 - dx * 3.6)];
    svg.polygon(&points, Paint::area(paint.stroke));
}

/// The side of a partition on which a node is, if there is one.
fn side(svg: &mut Svg, subject: &DrawingInput<'_>, node: &SceneNode, (x, y): Point, radius: f32) {
    let mut sides = subject.scene.sides.iter().zip(SIDES.chars());
    let letter = sides.find(|(side, _)| side.contains(&node.id)).map(|(_, letter)| letter);
    if let Some(letter) = letter {
        let text = format!("side {letter}");
        let set = TextStyle::new(12.0, WARN).bold().end();
        svg.text((x - radius - 14.0, y + 4.0), &text, set);
    }
}

/// For each message, how many others near it on the same way are drawn before it.
fn overlap_counts(messages: &[SceneMessage]) -> impl Iterator<Item = u8> + '_ {
    messages.iter().enumerate().map(|(number, message)| {
        let same = |other: &&SceneMessage| {
            (other.name.from, other.name.to) == (message.name.from, message.name.to)
                && (other.progress - message.progress).abs() < 0.12
        };
        u8::try_from(messages[..number].iter().filter(same).count()).unwrap_or(u8::MAX)
    })
}

fn draw_message(svg: &mut Svg, message: &SceneMessage, nth: u8, places: &[Point], radius: f32) {
    let ends = (places.get(message.name.from.index()), places.get(message.name.to.index()));
    let (Some(from), Some(to)) = ends else { return };
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = libm::hypotf(dx, dy);
    if length < 1.0 {
        return;
    }
    // It moves from edge to edge of the nodes, on the right of the link, further out for each
    // message that is there already.
    let rim = (radius + 12.0) / length;
    let share = rim + (1.0 - 2.0 * rim) * message.progress;
    let aside = 7.0 + f32::from(nth.min(6)) * 14.0;
    let (x, y) = interpolate(*from, *to, share);
    let place = (x - dy / length * aside, y + dx / length * aside);
    let tail = (length * message.progress).min(26.0);
    let end = (place.0 - dx / length * tail, place.1 - dy / length * tail);
    svg.line(end, place, Paint::line(SOFT, 2.0));
    node_and_message::message(svg, message, place);
}

/// The last marked event as a sentence, or the last note if no event is marked.
fn last_marked_event(subject: &DrawingInput<'_>) -> Option<String> {
    let recording = subject.recording;
    let log = recording.log();
    let event_formatter = EventFormatter { about: recording.about, play: &recording.play };
    let last = |marked: bool| {
        (0..log.len()).rev().take(2_000).find(|event| {
            log.get(*event).is_some_and(|record| match marked {
                true => record.mark().is_some(),
                false => record.kind() == EventKind::Note,
            })
        })
    };
    let event = last(true).or_else(|| last(false))?;
    let row = event_formatter.row(event)?;
    Some(format!("{} s: {}", super::seconds_text(row.time), row.text))
}

// The ring stays below the title.
const _: () = assert!(CENTRE.1 - RING.1 > TOP + MARGIN);
