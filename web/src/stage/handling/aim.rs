//! What the reader is aiming at. It is lit, time slows down so that a message can be caught, and it
//! stops while a card is open.

use super::gestures::{Hit, Press};
use super::{Handling, HandlingProps, clicks, closest, lit_names};
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::browser::page_url;
use crate::diagram::geometry::{Point, distance_to_rect};
use crate::diagram::hit_test::{distance, mark_at};
use crate::diagram::svg_element::toggle;
use crate::stage::Props;
use faultline_kernel::NodeId;
use faultline_picture::{MessageState, Shape, Subject};
use faultline_session::{Session, describe};
use faultline_sim::MessageId;
use web_sys::PointerEvent;

/// The kinds of input that act on a message.
pub(super) const MESSAGE_KINDS: [&str; 4] = ["drop", "delay", "deliver", "duplicate"];
/// Within this distance of a message, in pixels, a mouse slows it down and a finger catches it.
const NEAR_PX: f32 = 32.0;
/// The speed of the run then, as a share of the usual one.
const SLOW_PACE: f64 = 0.1;
/// A mouse that has not moved for this long is resting, and aims at no message.
const AIMING_MS: f64 = 1_200.0;
/// A message is caught after this share of its trip, when it is clear of its sender.
const CAUGHT_AT: f32 = 0.35;
/// How far from its dot a message still wins against the button of a node, in pixels.
const DOT_REACH: f32 = 6.0;

#[derive(Default)]
pub(super) struct Aim {
    /// Where the mouse is in the scene, and when it got there.
    pointer: Option<(Point, f64)>,
    /// The link or the message that a click would hit.
    pub(super) subject: Option<Selection>,
    /// The node whose next message is to be caught.
    pub(super) awaited: Option<NodeId>,
}

impl Aim {
    pub(super) fn forget_pointer(&mut self) {
        (self.pointer, self.subject) = (None, None);
    }
}

impl Handling {
    /// Lights what a click would hit, and changes the mouse pointer there.
    pub(super) fn hover(&mut self, props: &HandlingProps, event: &PointerEvent, place: Point) {
        if event.pointer_type() != "mouse" {
            return;
        }
        let is_on_picture = closest(event, ".picture").is_some();
        let node = lit_names::node_of(event);
        let mark = if is_on_picture {
            props.subject_at(place, event)
        } else {
            node.map(Subject::Node).map(Hit::from)
        };
        let mark = mark.filter(|hit| clicks::is_touchable(&props.stage, hit.mark));
        props.scene().iter().for_each(|scene| toggle(scene, "clickable", mark.is_some()));
        let (node, subject) = match mark.and_then(|mark| clicks::subject_of(&props.stage, mark)) {
            Some(Selection::Node(node)) => (Some(node), None),
            subject => (None, subject),
        };
        // Some browsers also report a move when the picture changes under a resting mouse.
        if self.aim.pointer.is_none_or(|(before, _)| before != place) {
            self.aim.pointer = is_on_picture.then(|| (place, now_ms()));
        }
        if std::mem::replace(&mut self.aim.subject, subject) != subject {
            self.draw_rings(props);
        }
        self.light(props, node);
    }

    /// Sets how fast the run goes in the next frame.
    pub(super) fn set_pace(&mut self, props: &HandlingProps) {
        let stage = &props.stage;
        let aiming = self.aim.pointer.filter(|(_, since)| now_ms() - since < AIMING_MS);
        let near = aiming.and_then(|(place, _)| props.message_near(place));
        if stage.playing {
            self.aim
                .subject
                .take_if(|it| matches!(it, Selection::Message(id) if near != Some(*id)));
        }
        let is_held = self.menu.is_shown()
            || matches!(self.press.as_ref().and_then(Press::clicked), Some(Subject::Message(_)));
        stage.lab.set_catching(self.aim.awaited.is_some());
        stage.lab.set_pace(match near {
            _ if is_held => 0.0,
            Some(_) => SLOW_PACE,
            None => 1.0,
        });
    }

    /// Catches a message for a reader who cannot point at it: now, or as soon as there is one.
    pub(super) fn await_message(&mut self, props: &HandlingProps, node: NodeId) {
        self.aim.awaited = Some(node);
        let name = [("node", props.stage.lab.names().of(node).into())];
        props.stage.send.emit(UserAction::Say(words::say("page-answer-catching", &name)));
    }

    pub(super) fn catch_awaited(&mut self, props: &HandlingProps) {
        let stage = &props.stage;
        let Some(node) = self.aim.awaited.filter(|_| stage.menu.is_none()) else { return };
        let (scene, playing) = stage
            .lab
            .read(|session| (describe::scene(session.timeline()), session.playback().playing()));
        let glides = playing && !page_url::view_options().reduced_motion;
        let caught = scene.messages.iter().find(|message| {
            let is_ready = match message.fate {
                MessageState::Flying => !glides || message.progress >= CAUGHT_AT,
                MessageState::Held => true,
                MessageState::Lost { .. } => false,
            };
            is_ready && message.name.to == node
        });
        if let Some(message) = caught {
            self.aim.awaited = None;
            stage.send.emit(UserAction::Select(Some(Selection::Message(message.name))));
        }
    }
}

impl HandlingProps {
    /// The message whose dot or label is right at a place. The button of a node would take the
    /// click, because it is larger than the node, and a browser moves a tap to the nearest button.
    pub(super) fn dot_at(&self, place: Point) -> Option<Subject> {
        let (stage, point) = (&self.stage, self.viewport().in_picture(place));
        if stage.tool.is_some() || stage.allowed.permits.is_some() {
            return None;
        }
        stage.lab.with_painter(|painter| {
            let to_nodes = painter.outlines.iter().map(|it| distance_to_rect(point, *it));
            let reach = to_nodes.fold(DOT_REACH, f32::min);
            let mark = mark_at(&painter.picture, point, DOT_REACH)?;
            let is_hit = |it: &Shape| matches!(it, Shape::Box(..)) && distance(it, point) < reach;
            let is_message = matches!(mark.subject, Subject::Message(_));
            (is_message && mark.shapes.iter().any(is_hit)).then_some(mark.subject)
        })?
    }

    /// The nearest moving message that the reader could act on, if it is near this place.
    pub(super) fn message_near(&self, place: Point) -> Option<MessageId> {
        let (stage, viewport) = (&self.stage, self.viewport());
        if !can_catch(stage) || stage.tool.is_some() || stage.menu.is_some() {
            return None;
        }
        let (point, mut reach) = (viewport.in_picture(place), NEAR_PX / viewport.scale());
        let is_moving = |session: &Session, id| {
            session.playback().playing() && describe::sending_of(session.timeline(), &id).is_some()
        };
        stage.lab.with_painter(|painter| {
            let mut nearest = None;
            for mark in &painter.picture.marks {
                let Subject::Message(id) = mark.subject else { continue };
                let gap = mark.shapes.iter().map(|it| distance(it, point)).fold(f32::MAX, f32::min);
                if gap <= reach && stage.lab.read(|session| is_moving(session, id)) {
                    (nearest, reach) = (Some(id), gap);
                }
            }
            nearest
        })?
    }
}

/// Whether the screen allows anything that one would catch a message for.
pub(super) fn can_catch(stage: &Props) -> bool {
    MESSAGE_KINDS.iter().any(|kind| stage.allowed.has(kind, None))
}
