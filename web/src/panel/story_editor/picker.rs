//! Choosing a target by a click or a tap on the picture, or by pressing the button of a node.

use crate::base::lab::NodeId;
use crate::diagram::geometry::{Point, Rect, distance_to_rect};
use crate::diagram::highlights::{self, Highlights};
use crate::diagram::hit_test::distance;
use crate::diagram::pointer_place::pointer_place;
use crate::state::lab_handle::LabHandle;
use faultline_lab::authoring::Targets;
use faultline_lab::picture::{Mark, Picture, SIZE_MIN, Shape, Subject};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// How far from a mark a click still hits it, in pixels of the screen. It is enough for a finger.
const REACH: f32 = 18.0;
/// How far from a text a click means that text and not its whole mark, in pixels of the picture.
const TEXT_REACH: f32 = 3.0;

/// While this exists, the picture reports what is clicked, and Escape reports `None`.
pub(super) struct Picker {
    _listeners: [EventListener; 3],
}

impl Picker {
    pub(super) fn new(lab: &LabHandle, picked: Callback<Option<Vec<String>>>) -> Self {
        let mut rings = lab.with_painter(|painter| Highlights::new(painter.svg()));
        let (hovered, clicked, cancelled) = (lab.clone(), lab.clone(), picked.clone());
        let hover = listen("pointermove", move |event| {
            let ring = aim_of(&hovered, event).map(|aim| match aim.shape {
                Shape::Path(points, _) => highlights::line("lit", &points),
                Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => {
                    highlights::ring("lit", rect)
                }
            });
            if let Some(rings) = &mut rings {
                rings.show(ring.into_iter().collect());
            }
        });
        let click = listen("click", move |event| {
            if closest(event, PICTURE).is_some() {
                event.stop_propagation();
                if let Some(targets) = targets_of(&clicked, event) {
                    picked.emit(Some(targets));
                }
            }
        });
        let escape = listen("keydown", move |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape") {
                event.stop_propagation();
                cancelled.emit(None);
            }
        });
        Self { _listeners: [hover, click, escape] }
    }
}

const PICTURE: &str = ".scene > .picture, .scene .node-button";

/// The targets of the picture as it is drawn.
pub(super) fn shown_targets(lab: &LabHandle) -> Targets {
    let size = lab.with_painter(|painter| painter.viewport.picture_size()).unwrap_or(SIZE_MIN);
    lab.read(|session| Targets::of(session, size))
}

/// Listens before any element of the page does.
fn listen(name: &'static str, handle: impl FnMut(&Event) + 'static) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: true };
    EventListener::new_with_options(&gloo::utils::window(), name, options, handle)
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// The targets that could mean what was clicked, the best first.
fn targets_of(lab: &LabHandle, event: &Event) -> Option<Vec<String>> {
    let is_by_key = event.dyn_ref::<MouseEvent>()?.detail() == 0;
    if is_by_key {
        let id = closest(event, "[data-node]")?.get_attribute("data-node")?;
        return NodeId::parse(&id).map(|node| vec![node.to_string()]);
    }
    let Aim { subject, shape } = aim_of(lab, event)?;
    Some(shown_targets(lab).of_shape(subject, &shape)).filter(|targets| !targets.is_empty())
}

/// What is under the pointer: a text, or another shape that represents its whole mark.
struct Aim {
    subject: Subject,
    shape: Shape,
}

fn aim_of(lab: &LabHandle, event: &Event) -> Option<Aim> {
    let scene = closest(event, PICTURE)?.closest(".scene").ok()??;
    let place = pointer_place(event.dyn_ref()?, &scene);
    lab.with_painter(|painter| {
        let viewport = painter.viewport;
        aim_at(&painter.picture, viewport.in_picture(place), REACH / viewport.scale())
    })?
}

fn aim_at(picture: &Picture, point: Point, reach: f32) -> Option<Aim> {
    let is_target = |mark: &&Mark| {
        !matches!(mark.subject, Subject::Pointer | Subject::Legend | Subject::Violation)
    };
    let marks = picture.marks.iter().filter(is_target);
    let shapes = marks.clone().flat_map(|mark| mark.shapes.iter().map(move |it| (mark, it)));
    // Of shapes that overlap, the one in front wins.
    let cost = |(_, shape): &(&Mark, &Shape)| (distance(shape, point) - TEXT_REACH).max(0.0);
    let near = shapes.rev().filter(|it| cost(it) <= reach);
    let (mark, shape) = near.min_by(|one, other| cost(one).total_cmp(&cost(other)))?;
    let same = marks.filter(|other| other.subject == mark.subject).flat_map(|it| &it.shapes);
    let meant = match (mark.subject, shape) {
        (_, Shape::Text(..)) => None,
        (Subject::Node(_), _) => mark.shapes.first(),
        (Subject::Message(_) | Subject::Partition, _) => nearest_text(same, point),
        (Subject::Link(..) | Subject::Client(_), _) => nearest_text(mark.shapes.iter(), point),
        (_, Shape::Box(cell, ..)) => {
            let is_inside = |it: &&Shape| text_area(it).is_some_and(|it| cell.gap_to(it) < 0.0);
            nearest_text(mark.shapes.iter().filter(is_inside), point)
        }
        _ => None,
    };
    Some(Aim { subject: mark.subject, shape: meant.unwrap_or(shape).clone() })
}

fn text_area(shape: &Shape) -> Option<Rect> {
    if let Shape::Text(rect, ..) = shape { Some(*rect) } else { None }
}

fn nearest_text<'a>(shapes: impl Iterator<Item = &'a Shape>, point: Point) -> Option<&'a Shape> {
    let texts = shapes.filter_map(|it| Some((distance_to_rect(point, text_area(it)?), it)));
    texts.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, shape)| shape)
}
