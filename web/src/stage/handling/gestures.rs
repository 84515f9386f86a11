//! What a pointer does between being pressed and released: it clicks, draws a stroke, drags a node,
//! pans, or pinches with a second one.

use super::{Handling, HandlingProps, closest, inboxes, lit_names, sides, strokes};
use crate::actions::user_actions::{Selection, Tool, UserAction};
use crate::base::lab::{Command, Input, NodeId, RequestState, Session};
use crate::diagram::geometry::{Point, distance_to_rect};
use crate::diagram::hit_test::mark_at;
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::stroke_effect::{CLICK_MAX_PX, TAP_MAX_PX};
use crate::diagram::svg_element::toggle;
use faultline_lab::picture::Subject;
use web_sys::PointerEvent;

/// How far from a mark a mouse and a finger still hit it, in pixels of the screen.
const MOUSE_REACH: f32 = 9.0;
const FINGER_REACH: f32 = 20.0;

/// The parts of the stage on which no gesture begins.
const CONTROLS: &str = ".tools button, .tool-hint button, .actions, .view-menu, .heal-here, \
    .inboxes";

/// A pointer that is pressed. Places are those on the screen.
pub(super) struct Press {
    pointer: i32,
    start: Point,
    last: Point,
    /// Whether it has moved too far for a click.
    has_moved: bool,
    /// Whether it began on the button of a node, which takes its own clicks.
    is_on_node: bool,
    purpose: Purpose,
}

/// What moving the pointer does.
enum Purpose {
    /// It draws a stroke through these points of the picture.
    Stroke(Vec<Point>),
    Drag(Drag),
    Pan,
    /// It zooms and pans with this other pointer, which is at this place.
    Pinch(i32, Point),
}

/// A node that is being dragged.
#[derive(Clone, Copy)]
pub(super) struct Drag {
    pub(super) node: NodeId,
    /// Its centre at the start, and the place that was stored for it then.
    origin: Point,
    stored: Option<[u16; 2]>,
    /// Where it is held while that is outside its side of a partition.
    pub(super) outside: Option<Point>,
}

impl Drag {
    /// Within its side the node follows. Outside it only a ghost does, and no place is stored.
    fn move_to(&mut self, props: &HandlingProps, centre: Point) {
        let lab = &props.stage.lab;
        if lab.with_painter(|it| sides::is_outside_own(it, self.node, centre)) != Some(true) {
            self.outside = None;
            props.place_node(self.node, centre);
        } else if self.outside.replace(centre).is_none() {
            lab.place_node(self.node, self.stored);
            props.stage.send.emit(UserAction::Redraw);
        }
    }
}

impl Press {
    /// The drag that is under way.
    pub(super) fn drag(&self) -> Option<Drag> {
        match self.purpose {
            Purpose::Drag(drag) if self.has_moved => Some(drag),
            _ => None,
        }
    }

    /// The stroke that is being drawn.
    pub(super) fn stroke(&self) -> Option<&[Point]> {
        match &self.purpose {
            Purpose::Stroke(points) if self.has_moved => Some(points),
            _ => None,
        }
    }
}

impl Handling {
    /// Returns whether the view has changed.
    pub(super) fn pointer(&mut self, props: &HandlingProps, event: &PointerEvent) -> bool {
        let Some(scene) = props.scene() else { return false };
        let place = pointer_place(event, &scene);
        let is_own = |press: &Press| {
            press.pointer == event.pointer_id()
                || matches!(press.purpose, Purpose::Pinch(other, _) if other == event.pointer_id())
        };
        match (event.type_().as_str(), self.press.as_ref().map(is_own)) {
            ("pointerdown", Some(false)) => self.second_pointer(event, place),
            ("pointerdown", _) => self.begin_press(props, event, place),
            ("pointermove", None) => self.hover(props, event, place),
            // A mouse that was released outside the stage has not told it.
            ("pointermove", Some(true)) if event.buttons() == 0 => return self.end_press(props),
            ("pointermove", Some(true)) => return self.pointer_moved(props, event, place),
            ("pointerup", Some(true)) => return self.pointer_up(props, event),
            ("pointercancel", Some(true)) => return self.end_press(props),
            _ => {}
        }
        false
    }

    fn begin_press(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) {
        self.ignores_click = false;
        if event.button() != 0 || closest(event, CONTROLS).is_some() {
            return;
        }
        let (viewport, node) = (props.viewport(), lit_names::node_of(event));
        let has_cut_tool = props.stage.tool == Some(Tool::Cut);
        let mouse_cuts = event.pointer_type() == "mouse" && viewport.zoom <= 1.0 && node.is_none();
        let purpose = match node.and_then(|node| Some((node, props.outline(node)?))) {
            _ if is_picking(event) => Purpose::Pan,
            _ if props.stage.editable && (has_cut_tool || mouse_cuts) => {
                Purpose::Stroke(vec![viewport.in_picture(place)])
            }
            Some((node, outline)) => {
                let stored = props.stage.lab.read(|session| session.node_place(node));
                Purpose::Drag(Drag { node, origin: outline.centre(), stored, outside: None })
            }
            None => Purpose::Pan,
        };
        let (pointer, is_on_node) = (event.pointer_id(), node.is_some());
        self.press = Some(Press {
            pointer,
            start: place,
            last: place,
            has_moved: false,
            is_on_node,
            purpose,
        });
    }

    /// A second finger begins a pinch. It does not disturb a stroke or a drag that is under way.
    fn second_pointer(&mut self, event: &PointerEvent, place: Point) {
        let may_pinch = |press: &&mut Press| match press.purpose {
            Purpose::Pan => true,
            Purpose::Drag(..) => !press.has_moved,
            Purpose::Stroke(_) | Purpose::Pinch(..) => false,
        };
        if let Some(press) = self.press.as_mut().filter(may_pinch) {
            (press.purpose, press.has_moved) = (Purpose::Pinch(event.pointer_id(), place), true);
        }
    }

    fn pointer_moved(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) -> bool {
        let (Some(press), Some(scene)) = (&mut self.press, props.scene()) else { return false };
        let is_precise =
            event.pointer_type() == "mouse" || matches!(press.purpose, Purpose::Stroke(_));
        if !press.has_moved {
            if (place - press.start).length() <= if is_precise { CLICK_MAX_PX } else { TAP_MAX_PX }
            {
                return false;
            }
            press.has_moved = true;
            // Fails only if the pointer is already gone.
            let _ = scene.set_pointer_capture(press.pointer);
            let is_stroke = matches!(press.purpose, Purpose::Stroke(_));
            toggle(&scene, if is_stroke { "drawing" } else { "dragging" }, true);
        }
        let viewport = props.viewport();
        match &mut press.purpose {
            Purpose::Stroke(_) if (place - press.last).length() <= 4.0 => return false,
            Purpose::Stroke(points) => {
                points.push(viewport.in_picture(place));
                press.last = place;
                self.stroke_effect = Some(strokes::interpret(&props.stage.lab, points));
                return true;
            }
            Purpose::Drag(drag) => {
                drag.move_to(props, drag.origin + (place - press.start) * (1.0 / viewport.scale()));
                self.draw_rings(props);
                return false;
            }
            Purpose::Pan => _ = props.change_viewport(1.0, press.last, place),
            Purpose::Pinch(_, other) => {
                let is_first = press.pointer == event.pointer_id();
                let (moved, still) =
                    if is_first { (&mut press.last, *other) } else { (other, press.last) };
                let before = std::mem::replace(moved, place);
                let factor = (place - still).length().max(1.0) / (before - still).length().max(1.0);
                return props.change_viewport(
                    factor,
                    still.towards(before, 0.5),
                    still.towards(place, 0.5),
                );
            }
        }
        press.last = place;
        false
    }

    fn pointer_up(&mut self, props: &HandlingProps, event: &PointerEvent) -> bool {
        let Some(press) = &self.press else { return false };
        self.ignores_click = press.has_moved;
        if let Some(effect) = self.stroke_effect.take() {
            strokes::carry_out(effect, &props.stage);
        } else if let Some(Drag { node, outside: Some(centre), .. }) = press.drag() {
            self.drop_node(props, node, centre);
        } else if !press.has_moved && !press.is_on_node && !is_picking(event) {
            match props.subject_at(press.start, event) {
                Some(Subject::Node(node) | Subject::InFigure(node)) if self.pick(props, node) => {}
                subject => click(props, subject, event),
            }
        }
        self.end_press(props)
    }

    /// Moves a node to the side on which it was dropped.
    fn drop_node(&self, props: &HandlingProps, node: NodeId, centre: Point) {
        let stage = &props.stage;
        let targets =
            stage.lab.with_painter(|it| sides::drop_targets(it, node)).unwrap_or_default();
        let target = targets.into_iter().find(|(_, area)| distance_to_rect(centre, *area) <= 0.0);
        if let Some((companion, _)) = target
            && stage.editable
        {
            self.motion.borrow_mut().glide.drop_at(node, centre);
            let input = sides::move_to(sides::current(&stage.lab), node, companion);
            stage.send.emit(UserAction::Do(Command::Intervene(input)));
        }
    }

    pub(super) fn end_press(&mut self, props: &HandlingProps) -> bool {
        (self.press, self.stroke_effect) = (None, None);
        for (scene, class) in
            props.scene().iter().flat_map(|it| [(it, "drawing"), (it, "dragging")])
        {
            toggle(scene, class, false);
        }
        true
    }

    /// Changes the mouse pointer where a click has an effect, and lights a node's row or lane.
    fn hover(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) {
        if closest(event, ".picture").is_none() || event.pointer_type() != "mouse" {
            return;
        }
        let subject = props.subject_at(place, event);
        props.scene().iter().for_each(|scene| toggle(scene, "clickable", subject.is_some()));
        let node = match subject {
            Some(Subject::Node(node) | Subject::InFigure(node)) => Some(node),
            _ => None,
        };
        self.light(props, node);
    }
}

impl HandlingProps {
    /// How far from a mark this pointer still hits it, in pixels of the picture.
    pub(super) fn reach(&self, event: &PointerEvent) -> f32 {
        let reach = if event.pointer_type() == "mouse" { MOUSE_REACH } else { FINGER_REACH };
        reach / self.viewport().scale()
    }

    fn subject_at(&self, place: Point, event: &PointerEvent) -> Option<Subject> {
        let (point, reach) = (self.viewport().in_picture(place), self.reach(event));
        self.stage.lab.with_painter(|painter| {
            let mark = mark_at(&painter.picture, point, reach).map(|mark| mark.subject);
            // A click on the heading of a side must not heal the network.
            let mut areas = painter.picture.sides.iter().map(|(_, area)| area.grown(-MOUSE_REACH));
            let is_in_side = areas.any(|area| distance_to_rect(point, area) <= 0.0);
            let mark = mark.filter(|subject| *subject != Subject::Partition || !is_in_side);
            mark.or_else(|| super::rings::offered_link_at(&self.stage, painter, point, reach))
        })?
    }

    /// Puts the centre of a node at a point of the picture.
    pub(super) fn place_node(&self, node: NodeId, centre: Point) {
        let size = self.viewport().picture_size();
        let thousandths = |share: f32| (share.clamp(0.0, 1.0) * 1_000.0 + 0.5) as u16;
        let place = [centre.x / size.x, centre.y / size.y].map(thousandths);
        let (lab, outline) = (&self.stage.lab, self.outline(node));
        let before = lab.read(|session| session.node_place(node));
        lab.place_node(node, Some(place));
        lab.draw();
        // In lanes or on a ring a node has no other place, and the link need not keep one.
        if self.outline(node) == outline {
            lab.place_node(node, before);
        }
        self.stage.send.emit(UserAction::Redraw);
    }
}

/// Whether the author of a story is choosing what a step points at. The editor takes that click.
fn is_picking(event: &PointerEvent) -> bool {
    closest(event, ".page:has(.pointing.picking)").is_some()
}

fn click(props: &HandlingProps, subject: Option<Subject>, event: &PointerEvent) {
    if let Some(Subject::Message(id)) = subject
        && props.stage.editable
        && !event.shift_key()
        && let Some(input) = props.stage.lab.read(|session| inboxes::delivery(session, id))
    {
        return props.stage.send.emit(UserAction::Do(Command::Intervene(input)));
    }
    let action = props.stage.lab.read(|session| match subject {
        Some(Subject::Node(node) | Subject::InFigure(node)) => UserAction::ClickNode(node),
        Some(Subject::Message(name)) if session.message_panel(&name).is_some() => {
            UserAction::Select(Some(Selection::Message(name)))
        }
        // Of a message that has arrived or was lost, only its way is left.
        Some(Subject::Message(name)) => select_link(name.from, name.to),
        Some(Subject::Link(from, to)) => select_link(from, to),
        Some(Subject::Partition) if props.stage.editable => {
            UserAction::Do(Command::Intervene(Input::Heal))
        }
        Some(subject @ (Subject::Violation | Subject::Client(_))) => {
            UserAction::Explain(event_of(session, subject))
        }
        _ => UserAction::Select(None),
    });
    props.stage.send.emit(action);
}

fn select_link(one: NodeId, other: NodeId) -> UserAction {
    match one == other {
        true => UserAction::ClickNode(one),
        false => UserAction::Select(Some(Selection::Link(one.min(other), one.max(other)))),
    }
}

/// The last event of a client, or that of the last violation.
fn event_of(session: &Session, subject: Subject) -> Option<u32> {
    let Subject::Client(id) = subject else {
        return session.properties().into_iter().filter_map(|it| Some(it.broken?.event)).max();
    };
    let client = session.clients().into_iter().find(|client| client.id == id)?;
    Some(if let RequestState::Answered(answer) = client.state { answer } else { client.request })
}
