//! What a click, a tap or Enter means, on every screen. If its subject has one allowed action, it
//! does that. If there are more it opens the menu, and if there is none a sentence says why. The
//! target of a `your move` always acts at once.

use super::{Handling, HandlingProps, closest, inboxes, lit_names, offers};
use crate::actions::allowed::{Inspection, Offer};
use crate::actions::user_actions::{Selection, Tool, UserAction};
use crate::base::lab::{Command, Condition, Input, NodeId, RequestState, Session};
use crate::base::words;
use crate::concepts;
use crate::diagram::hit_test::distance;
use crate::diagram::pointer_place::pointer_place;
use crate::stage::Props;
use faultline_lab::picture::partition::heal_buttons;
use faultline_lab::picture::{Shape, Subject};
use wasm_bindgen::JsCast;
use web_sys::{Event, PointerEvent, UiEvent};

impl Handling {
    /// The button of a node gets its clicks from the browser, because keys and screen readers press
    /// it too. Clicks on other marks are found in `gestures`.
    pub(super) fn native_click(&mut self, props: &HandlingProps, event: &Event) -> bool {
        let is_of_pointer = event.dyn_ref::<UiEvent>().is_some_and(|it| it.detail() > 0);
        self.menu.follows_keys = !is_of_pointer;
        if std::mem::take(&mut self.ignores_click) && is_of_pointer {
            // A menu may have opened under the finger.
            closest(event, ".node-button, .actions").inspect(|_| event.stop_propagation());
            return false;
        }
        self.menu.begin_click(&props.stage, event);
        let node = clicked_node(event);
        if node.is_some() {
            self.click(props, node, false);
        }
        node.is_some()
    }

    /// Opens the menu of the node at an event, even where a click would act at once.
    pub(super) fn open_menu_at(&mut self, props: &HandlingProps, event: &Event) -> bool {
        let node = clicked_node(event);
        let opens = node.is_some() && can_inspect(&props.stage);
        if opens {
            event.prevent_default();
            self.click(props, node, true);
        }
        opens
    }

    /// Carries out a click of a pointer that is not on the button of a node.
    pub(super) fn click_in_picture(
        &mut self,
        props: &HandlingProps,
        mark: Option<Subject>,
        event: &PointerEvent,
    ) {
        if props.is_on_past_message(mark, event) && props.stage.allowed.awaited.is_empty() {
            props.stage.send.emit(UserAction::ExplainCurrent);
        } else {
            self.click(props, mark, event.shift_key());
        }
    }

    /// Carries out a click on a mark, or on the background.
    pub(super) fn click(&mut self, props: &HandlingProps, mark: Option<Subject>, wants_menu: bool) {
        let stage = &props.stage;
        self.aim.forget_pointer();
        let subject = mark.and_then(|mark| subject_of(stage, mark));
        let awaited = subject.and_then(|subject| offers::awaited_at(stage, subject));
        let actions = match (subject, stage.tool) {
            (Some(subject), _) if wants_menu && can_inspect(stage) => {
                vec![UserAction::Select(Some(subject))]
            }
            (Some(Selection::Node(node)), _) if self.pick(props, node) => Vec::new(),
            (Some(Selection::Node(node)), Some(tool)) => with_tool(stage, tool, node),
            _ if awaited.is_some() => {
                Vec::from_iter(awaited.map(|input| UserAction::Do(Command::Intervene(input))))
            }
            (Some(subject), _) if is_reading(stage, mark) && stage.menu != Some(subject) => {
                vec![UserAction::Select(Some(subject))]
            }
            (Some(subject), _) => on_subject(stage, subject, self.menu.follows_keys),
            (None, _) => vec![elsewhere(stage, mark)],
        };
        props.carry_out(actions);
    }
}

impl HandlingProps {
    /// Whether a click is on the words of a message that has arrived or was lost. Such a message is
    /// drawn because it led to what is being told, so *Why?* has more about it.
    fn is_on_past_message(&self, mark: Option<Subject>, event: &PointerEvent) -> bool {
        let (stage, Some(scene)) = (&self.stage, self.scene()) else { return false };
        let is_free = can_inspect(stage) && stage.allowed.permits.is_none() && stage.menu.is_none();
        let is_on_words = stage.lab.with_painter(|painter| {
            let point = painter.viewport.in_picture(pointer_place(event, &scene));
            let marks = painter.picture.marks.iter().filter(|it| Some(it.subject) == mark);
            let mut near = marks.flat_map(|it| &it.shapes).filter(|it| distance(it, point) < 6.0);
            // The words of the link itself have no outline.
            near.clone().any(|it| matches!(it, Shape::Box(.., paint) if paint.stroke.is_some()))
                && near.any(|it| matches!(it, Shape::Text(..)))
        });
        is_free && matches!(mark, Some(Subject::Link(..))) && is_on_words == Some(true)
    }

    /// Sends actions that the screen has allowed.
    pub(super) fn carry_out(&self, actions: Vec<UserAction>) {
        for action in actions {
            match action {
                // The page of a concept lets the reader choose what a request asks for.
                UserAction::Do(Command::Intervene(Input::Request {
                    node, request: None, ..
                })) if concepts::send_request(node) => {}
                action => self.send_unfiltered.emit(action),
            }
        }
    }
}

/// The node on whose button an event happens.
fn clicked_node(event: &Event) -> Option<Subject> {
    closest(event, ".node-button").and(lit_names::node_of(event)).map(Subject::Node)
}

/// The node, link or message that a mark belongs to.
pub(super) fn subject_of(stage: &Props, mark: Subject) -> Option<Selection> {
    let link = |a: NodeId, b: NodeId| {
        if a == b { Selection::Node(a) } else { Selection::Link(a.min(b), a.max(b)) }
    };
    Some(match mark {
        Subject::Node(node) | Subject::InFigure(node) => Selection::Node(node),
        Subject::Message(id) if stage.lab.read(|session| session.sending_of(&id)).is_some() => {
            Selection::Message(id)
        }
        // Of a message that has arrived or was lost, only its link is left.
        Subject::Message(id) => link(id.from, id.to),
        Subject::Link(from, to) => link(from, to),
        _ => return None,
    })
}

/// Whether a click on a mark gets more than a hint.
pub(super) fn is_touchable(stage: &Props, mark: Subject) -> bool {
    if can_inspect(stage) {
        return mark != Subject::Partition;
    }
    let Some(subject) = subject_of(stage, mark) else { return false };
    offers::awaited_at(stage, subject).is_some()
        || offers::of(stage, subject).is_some_and(|offers| {
            !offers.usual.is_empty() || !offers.others.is_empty() || !offers.on_messages.is_empty()
        })
}

fn can_inspect(stage: &Props) -> bool {
    stage.allowed.inspection > Inspection::Nothing
}

/// A reader clicks an event on a lane or a cell of a table to read it, not to act on its node.
fn is_reading(stage: &Props, mark: Option<Subject>) -> bool {
    matches!(mark, Some(Subject::InFigure(_))) && stage.allowed.inspection >= Inspection::State
}

fn on_subject(stage: &Props, subject: Selection, is_by_key: bool) -> Vec<UserAction> {
    let allowed = &stage.allowed;
    if stage.menu == Some(subject) {
        return vec![UserAction::CloseMenu];
    }
    if let Selection::Message(id) = subject
        && let Some(input) = stage.lab.read(|session| inboxes::delivery(session, id))
        && let Some(delivery) = allowed.admit(Offer::new(String::new(), input), None)
    {
        return delivery.actions;
    }
    let menu = vec![UserAction::Select(Some(subject))];
    // Beside the target of a move, a click may only have missed that.
    let may_have_missed = !allowed.awaited.is_empty() && can_inspect(stage);
    if allowed.permits.is_none() || allowed.inspection == Inspection::Open || may_have_missed {
        return menu;
    }
    let mut offers = offers::of(stage, subject).unwrap_or_default();
    if let Selection::Link(..) = subject {
        offers.others.append(&mut offers.on_messages);
    } else if !offers.on_messages.is_empty() && (is_by_key || offers.usual.is_empty()) {
        return menu;
    }
    let mut choices = Vec::from_iter(offers.usual.into_iter().chain(offers.others));
    let is_of_script = stage.lab.read(|session| session.opened_scenario().script().is_some());
    // A pointer can draw a partition, so its click on a node means the task's other action.
    if is_of_script && !is_by_key && matches!(subject, Selection::Node(_)) {
        if !choices.iter().all(offers::changes_sides) {
            choices.retain(|offer| !offers::changes_sides(offer));
        } else if !choices.is_empty() && allowed.has("crash", None) {
            // A second click on a crashed node must not spend a move on cutting it off.
            return menu;
        }
    }
    let mut choices = choices.into_iter().map(|offer| offer.actions);
    match choices.next() {
        Some(first) if choices.all(|other| other == first) => first,
        None if !can_inspect(stage) => vec![allowed.refusal()],
        // A menu without changes has the hint in their place.
        _ => menu,
    }
}

fn with_tool(stage: &Props, tool: Tool, node: NodeId) -> Vec<UserAction> {
    let condition = stage.lab.read(|it| Some(it.scene().nodes.get(node.index())?.condition));
    let input = match tool {
        Tool::Crash if condition == Some(Condition::Down) => Input::Restart { node },
        Tool::Crash => Input::Crash { node },
        Tool::Request => Input::request(node, None),
        Tool::Timeout => return vec![UserAction::TimeOut(node)],
        Tool::Cut => return Vec::new(),
    };
    let offer = stage.allowed.admit(Offer::new(String::new(), input), Some(node));
    offer.map_or_else(|| vec![stage.allowed.refusal()], |offer| offer.actions)
}

/// A click on anything that has no menu.
fn elsewhere(stage: &Props, mark: Option<Subject>) -> UserAction {
    match mark {
        _ if stage.menu.is_some() => UserAction::CloseMenu,
        _ if !can_inspect(stage) => stage.allowed.refusal(),
        // Such a wall has no button, so the menu of a link across it offers to heal it.
        Some(Subject::Partition) if !stage.editable && stage.allowed.has("heal", None) => {
            let wall =
                stage.lab.with_painter(|it| Some(heal_buttons(&it.picture).first()?.between));
            UserAction::Select(wall.flatten().map(|[one, other]| Selection::Link(one, other)))
        }
        Some(Subject::Partition) if stage.allowed.has("heal", None) => {
            UserAction::Say(words::plain("page-answer-wall"))
        }
        Some(Subject::Partition) => stage.allowed.refusal(),
        Some(mark @ (Subject::Violation | Subject::Client(_))) => {
            UserAction::Explain(stage.lab.read(|session| event_of(session, mark)))
        }
        _ => UserAction::Select(None),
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
