//! What a pointer does between being pressed and released: it clicks, draws a stroke, drags a node,
//! pans, or pinches with a second one.

use super::{Handling, HandlingProps, centre_card, closest, lit_names, sides, strokes};
use crate::actions::allowed::Inspection;
use crate::actions::user_actions::{Selection, Tool, UserAction};
use crate::base::words;
use crate::diagram::geometry::{Point, Rect, distance_to_rect};
use crate::diagram::hit_test::{centre_areas, extent, mark_at};
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::stroke_effect::{CLICK_MAX_PX, TAP_MAX_PX};
use crate::diagram::svg_element::toggle;
use faultline_kernel::{NodeId, Time};
use faultline_picture::Subject;
use web_sys::PointerEvent;

/// How far from a mark a mouse and a finger still hit it, in pixels of the screen.
const MOUSE_REACH: f32 = 9.0;
const FINGER_REACH: f32 = 20.0;

/// The parts of the stage on which no gesture begins.
const CONTROLS: &str = ".tools button, .tool-hint button, .actions, .view-menu, .heal-here, \
    .inboxes";

/// The mark under a pointer, and the event that sent its message.
#[derive(Clone, Copy)]
pub(super) struct Hit {
    pub(super) mark: Subject,
    pub(super) sent_by: Option<u32>,
}

impl From<Subject> for Hit {
    fn from(mark: Subject) -> Self {
        Self { mark, sent_by: None }
    }
}

/// A pointer that is pressed. Places are those on the screen.
pub(super) struct Press {
    pointer: i32,
    start: Point,
    last: Point,
    /// Whether it has moved too far for a click.
    has_moved: bool,
    /// Whether it began on the button of a node, which takes its own clicks.
    is_on_node: bool,
    /// What it was pressed on. A message may have moved on when it is released.
    mark: Option<Hit>,
    purpose: Purpose,
}

/// What moving the pointer does.
enum Purpose {
    /// It draws a stroke through these points of the picture.
    Stroke(Vec<Point>),
    Drag(Drag),
    Pan,
    /// It scrolls the sequence diagram, which ended at this time.
    Scroll(Time),
    /// It zooms and pans with this other pointer, which is at this place.
    Pinch(i32, Point),
}

/// A node that is being dragged.
#[derive(Clone, Copy)]
pub(super) struct Drag {
    pub(super) node: NodeId,
    /// Its centre at the start.
    origin: Point,
    /// Where it is held while it is on a side of a partition, or among data centres.
    pub(super) ghost: Option<Point>,
    /// The number and the area of the other data centre over which it is held.
    pub(super) data_centre: Option<(usize, Rect)>,
}

impl Drag {
    /// Among areas only a ghost follows the pointer, because they would give way to the node.
    fn move_to(&mut self, props: &HandlingProps, centre: Point) {
        let sides = props.stage.lab.with_painter(|painter| sides::drawn(painter));
        let areas = centre_card::drop_areas(&props.stage);
        self.data_centre = areas.iter().copied().rfind(|(_, area)| {
            distance_to_rect(centre, *area) <= 0.0 && distance_to_rect(self.origin, *area) > 0.0
        });
        if !areas.is_empty() || sides.iter().flatten().any(|side| side.contains(&self.node)) {
            self.ghost = Some(centre);
        } else {
            self.ghost = None;
            props.place_node(self.node, centre);
        }
    }
}

impl Press {
    /// The mark that is clicked if the pointer is released now.
    pub(super) fn clicked(&self) -> Option<Subject> {
        if self.has_moved { None } else { self.mark.map(|hit| hit.mark) }
    }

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
            ("pointerdown", Some(false)) => self.second_pointer(props, event, place),
            ("pointerdown", _) => self.begin_press(props, event, place),
            ("pointermove", None) => self.hover(props, event, place),
            // A mouse that was released outside the stage has not told it.
            ("pointermove", Some(true)) if event.buttons() == 0 => return self.end_press(props),
            ("pointermove", Some(true)) => return self.pointer_moved(props, event, place),
            ("pointerup", Some(true)) => return self.pointer_up(props, event),
            ("pointerleave", None) if event.target() == event.current_target() => {
                self.hover(props, event, place);
            }
            ("pointercancel", Some(true)) => return self.end_press(props),
            _ => {}
        }
        false
    }

    fn begin_press(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) {
        (self.ignores_click, self.menu.follows_keys) = (false, false);
        if event.button() != 0 || closest(event, CONTROLS).is_some() {
            return;
        }
        let viewport = props.viewport();
        let awaited = props.awaited_message_at(place).or_else(|| props.dot_at(place));
        let node = if awaited.is_some() { None } else { lit_names::node_of(event) };
        let has_cut_tool = props.stage.tool == Some(Tool::Cut);
        let draws = event.pointer_type() == "mouse" || props.finger_draws();
        let cuts = has_cut_tool || draws && viewport.zoom <= 1.0 && node.is_none();
        let purpose = match node.and_then(|node| Some((node, props.outline(node)?))) {
            None if !has_cut_tool && props.drag_scrolls() => {
                Purpose::Scroll(props.stage.lab.read(|session| session.timeline().moment()).time)
            }
            _ if cuts && props.can_cut() => Purpose::Stroke(vec![viewport.in_picture(place)]),
            Some((node, outline)) => Purpose::Drag(Drag {
                node,
                origin: outline.centre(),
                ghost: None,
                data_centre: None,
            }),
            None => Purpose::Pan,
        };
        let (pointer, is_on_node) = (event.pointer_id(), node.is_some());
        self.press = Some(Press {
            pointer,
            start: place,
            last: place,
            has_moved: false,
            is_on_node,
            mark: if is_on_node {
                None
            } else {
                awaited.map(Hit::from).or_else(|| props.subject_at(place, event))
            },
            purpose,
        });
    }

    /// A second finger begins a pinch. It does not disturb a stroke or a drag that is under way.
    fn second_pointer(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) {
        let may_pinch = |press: &&mut Press| match press.purpose {
            Purpose::Pan | Purpose::Scroll(_) => true,
            Purpose::Drag(..) => !press.has_moved,
            Purpose::Stroke(_) => !press.has_moved && props.stage.tool != Some(Tool::Cut),
            Purpose::Pinch(..) => false,
        };
        if let Some(press) = self.press.as_mut().filter(may_pinch) {
            (press.purpose, press.has_moved) = (Purpose::Pinch(event.pointer_id(), place), true);
        }
    }

    fn pointer_moved(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) -> bool {
        let (Some(press), Some(scene)) = (&mut self.press, props.scene()) else { return false };
        let is_precise = event.pointer_type() == "mouse" || props.stage.tool == Some(Tool::Cut);
        if !press.has_moved {
            if (place - press.start).length() <= if is_precise { CLICK_MAX_PX } else { TAP_MAX_PX }
            {
                return false;
            }
            press.has_moved = true;
            self.aim.forget_pointer();
            if props.stage.menu.is_some() {
                props.stage.send.emit(UserAction::CloseMenu);
            }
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
                let effect = Some(strokes::interpret(&props.stage.lab, points));
                let has_changed = effect != self.stroke_effect;
                self.stroke_effect = effect;
                self.draw_rings(props);
                return has_changed;
            }
            Purpose::Drag(drag) => {
                drag.move_to(props, drag.origin + (place - press.start) * (1.0 / viewport.scale()));
                self.draw_rings(props);
                return false;
            }
            Purpose::Scroll(from) => props.scroll(*from, place.x - press.start.x),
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
        self.ignores_click = press.has_moved || !press.is_on_node;
        if let Some(effect) = self.stroke_effect.take() {
            strokes::carry_out(effect, &props.stage);
        } else if let Some(Drag { node, ghost: Some(centre), data_centre, .. }) = press.drag() {
            props.drop_node(node, centre, data_centre.map(|(number, _)| number));
        } else if !press.is_on_node {
            if !press.has_moved {
                self.click(props, press.mark, event.shift_key());
            } else if matches!(press.purpose, Purpose::Pan) && props.viewport().zoom <= 1.0 {
                props.answer_swipe();
            }
        }
        self.end_press(props)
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
}

impl HandlingProps {
    pub(super) fn can_cut(&self) -> bool {
        let allowed = &self.stage.allowed;
        allowed.asks_for(&strokes::KINDS) || strokes::KINDS.iter().any(|it| allowed.has(it, None))
    }

    /// Whether a finger draws without the tool. In a story or a text, a swipe is meant to scroll,
    /// unless the story asks for a stroke. A figure and a tour have no toolbar to offer.
    pub(super) fn finger_draws(&self) -> bool {
        let (stage, allowed) = (&self.stage, &self.stage.allowed);
        let is_figure = allowed.inspection == Inspection::Causes && allowed.permits.is_some();
        let lacks_tool = (is_figure || !stage.chrome.has_toolbar) && self.can_cut();
        allowed.asks_for(&strokes::KINDS)
            || (lacks_tool || stage.actions.is_some()) && self.is_alone()
    }

    /// Answers a stroke that was neither drawn nor had anything to pan.
    fn answer_swipe(&self) {
        let stage = &self.stage;
        let has_tool = stage.chrome.has_toolbar
            && self.can_cut()
            && (stage.allowed.permits.is_none() || self.is_alone());
        let use_tool = || UserAction::Say(words::plain("page-answer-swipe"));
        stage.send.emit(if has_tool { use_tool() } else { stage.allowed.refusal() });
    }

    /// How far from a mark this pointer still hits it, in pixels of the picture.
    pub(super) fn reach(&self, event: &PointerEvent) -> f32 {
        let reach = if event.pointer_type() == "mouse" { MOUSE_REACH } else { FINGER_REACH };
        reach / self.viewport().scale()
    }

    /// What a pointer means at a place. A finger cannot slow a message down by coming near, so it
    /// catches one from further away.
    pub(super) fn subject_at(&self, place: Point, event: &PointerEvent) -> Option<Hit> {
        match self.drawn_at(place, event) {
            mark @ (None | Some(Hit { mark: Subject::Link(..), .. }))
                if event.pointer_type() != "mouse" =>
            {
                self.message_near(place).map(Subject::Message).map(Hit::from).or(mark)
            }
            mark => mark,
        }
    }

    /// The message that a story has marked at a place. It counts whatever else is drawn there.
    fn awaited_message_at(&self, place: Point) -> Option<Subject> {
        let (lab, point) = (&self.stage.lab, self.viewport().in_picture(place));
        self.stage.allowed.awaited.iter().find_map(|gesture| {
            let subject @ Selection::Message(id) = Selection::of(gesture)? else { return None };
            let ring = lab.with_painter(|it| extent(&it.picture, &it.outlines, subject))??;
            (distance_to_rect(point, ring) <= 0.0).then_some(Subject::Message(id))
        })
    }

    fn drawn_at(&self, place: Point, event: &PointerEvent) -> Option<Hit> {
        let (point, reach) = (self.viewport().in_picture(place), self.reach(event));
        self.stage.lab.with_painter(|painter| {
            let mark = mark_at(&painter.picture, point, reach)
                .map(|mark| Hit { mark: mark.subject, sent_by: mark.sent_by });
            mark.or_else(|| {
                super::rings::offered_link_at(&self.stage, painter, point, reach).map(Hit::from)
            })
            .or_else(|| {
                // While a card is open, a click on the ground closes it.
                let mut areas = centre_areas(&painter.picture).into_iter();
                let (number, _) = areas.rfind(|(_, area)| distance_to_rect(point, *area) <= 0.0)?;
                self.stage.menu.is_none().then_some(Subject::Centre(number).into())
            })
        })?
    }

    /// Puts a node where it was dropped, and on the side or else in the data centre that is there.
    fn drop_node(&self, node: NodeId, centre: Point, data_centre: Option<usize>) {
        let (stage, lab) = (&self.stage, &self.stage.lab);
        let target = lab.with_painter(|it| sides::drop_target(it, node, centre)).flatten();
        if let (None, Some(number)) = (&target, data_centre) {
            return centre_card::drop_into(stage, node, number);
        }
        let action = target.map(|(companion, _)| {
            sides::action(lab, sides::move_to(lab, sides::current(lab), node, companion))
        });
        if action.as_ref().is_none_or(|action| stage.allowed.admits(action)) {
            self.place_node(node, centre);
        }
        if let Some(action) = action {
            stage.send.emit(action);
        }
    }

    /// Puts the centre of a node at a point of the picture.
    pub(super) fn place_node(&self, node: NodeId, centre: Point) {
        let size = self.viewport().picture_size();
        let thousandths = |share: f32| (share.clamp(0.0, 1.0) * 1_000.0 + 0.5) as u16;
        let place = [centre.x / size.x, centre.y / size.y].map(thousandths);
        let (lab, outline) = (&self.stage.lab, self.outline(node));
        let before = lab.read(|session| session.timeline().node_place(node));
        lab.place_node(node, Some(place));
        lab.draw();
        // In lanes or on a ring a node has no other place, and the link need not keep one.
        if self.outline(node) == outline {
            lab.place_node(node, before);
        }
        self.stage.send.emit(UserAction::Redraw);
    }
}
