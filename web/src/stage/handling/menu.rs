//! The menu of a node, a link or a message: a few actions, and the rest under *More*.

use super::offers::{self, Offers};
use super::{Handling, HandlingProps, Msg, closest, placement};
use crate::actions::allowed::{Inspection, Offer};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Dialog, Selection, Tab, UserAction};
use crate::base::lab::{Input, MessageId, MessageState, NodeId, Session};
use crate::base::words;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::hit_test::extent;
use crate::diagram::svg_element::{fill_in, move_html};
use crate::diagram::viewport::Viewport;
use crate::stage::Props;
use crate::widgets::icons::{Icon, icon, icon_of_path};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How many actions come before *More*.
const ACTIONS_MAX: usize = 3;
const MORE_ICON: &str = "M3 8.5h1v1H3zM8.5 8.5h1v1h-1zM14 8.5h1v1h-1z";

/// The state of the menu. The page knows whose menu is open.
#[derive(Default)]
pub(super) struct Menu {
    frame: NodeRef,
    list: NodeRef,
    pub(super) is_expanded: bool,
    /// Where it is, and where its subject was when it opened.
    place: Option<[Rect; 2]>,
    /// The same for the last menu of each node, which the reader expects there again.
    earlier: Vec<(Selection, [Rect; 2])>,
    /// The viewport in which that place is final.
    settled_in: Option<Viewport>,
    /// Whether the reader's last input was a key. Only then does the menu move the focus.
    pub(super) follows_keys: bool,
    /// The menu that was open when a click outside it began.
    left_behind: Option<Selection>,
}

/// What a button of the menu does.
#[derive(Clone)]
pub(super) enum Choice {
    Send(Vec<UserAction>),
    /// Catches the next message to this node.
    Catch(NodeId),
    More,
}

struct Item {
    label: String,
    icon: Option<Icon>,
    choice: Choice,
}

impl Menu {
    pub(super) fn view(&self, ctx: &Context<Handling>) -> Html {
        let stage = &ctx.props().stage;
        let content = stage.menu.and_then(|subject| Some((subject, offers::of(stage, subject)?)));
        let Some((subject, Offers { title, usual, mut others, on_messages, event })) = content
        else {
            return Html::default();
        };
        others.extend(on_messages);
        let has_changes = !usual.is_empty() || !others.is_empty();
        let shown = if usual.is_empty() { ACTIONS_MAX } else { usual.len().min(ACTIONS_MAX) };
        let mut items: Vec<Item> = usual.into_iter().chain(others).map(item_of).collect();
        items.extend(further_items(stage, subject, event));
        let more = items.split_off(if items.len() <= ACTIONS_MAX { items.len() } else { shown });
        let button = |Item { label, icon: sign, choice }| {
            let onclick = ctx.link().callback(move |_| Msg::Choose(choice.clone()));
            html! { <button type="button" {onclick}>{ sign.map(icon) }{ label }</button> }
        };
        html! {
            <div class="actions" role="group" aria-label={title.clone()} ref={self.frame.clone()}>
                if !has_changes || !matches!(subject, Selection::Node(_)) {
                    <p class="actions-title">{ title }</p>
                }
                if !has_changes {
                    <p>{ &stage.allowed.hint }</p>
                }
                <div class="actions-row">
                    <>{ for items.into_iter().map(button) }</>
                    if !more.is_empty() {
                        <button type="button" aria-expanded={self.is_expanded.to_string()}
                            onclick={ctx.link().callback(|_| Msg::Choose(Choice::More))}>
                            { icon_of_path(MORE_ICON) }{ words::plain("page-actions-more") }
                        </button>
                    }
                </div>
                if self.is_expanded {
                    <div class="actions-more" ref={self.list.clone()}>
                        { for more.into_iter().map(|item| button(Item { icon: None, ..item })) }
                    </div>
                }
            </div>
        }
    }

    /// Forgets the menu of this subject, and gives the focus back to its node.
    pub(super) fn close(&mut self, props: &HandlingProps, subject: Selection) {
        if let (Selection::Node(_), Some(place)) = (subject, self.place) {
            self.earlier.retain(|(other, _)| *other != subject);
            self.earlier.push((subject, place));
        }
        (self.is_expanded, self.place, self.settled_in) = (false, None, None);
        let focused = document().active_element();
        if self.follows_keys && self.frame.get().is_some_and(|it| it.contains(focused.as_deref())) {
            let (Selection::Node(node)
            | Selection::Link(node, _)
            | Selection::Message(MessageId { to: node, .. })) = subject;
            let button = [".node-button[data-node=", &node.to_string(), "]"].concat();
            focus(props.scene().and_then(|scene| scene.query_selector(&button).ok()?));
        }
    }

    /// Puts a new menu beside its subject. The next picture adds the labels of a selected node, so
    /// the place is final once that `is_drawn`.
    pub(super) fn place(&mut self, props: &HandlingProps, is_drawn: bool) -> Option<()> {
        let (subject, frame) = props.stage.menu.zip(self.frame.cast::<HtmlElement>())?;
        let (viewport, is_new) = (props.viewport(), self.place.is_none());
        let moves = is_new || is_drawn && self.settled_in != Some(viewport);
        if moves {
            let earlier = self.earlier.iter().find(|it| it.0 == subject).map(|it| it.1);
            self.place = props.stage.lab.with_painter(|painter| {
                let own = extent(&painter.picture, &painter.outlines, subject).unwrap_or_default();
                let (own, size) = (viewport.on_screen(own), placement::size_of(&frame));
                let same = earlier.and_then(|it| placement::as_before(painter, it, own, size));
                [same.unwrap_or_else(|| placement::beside(painter, own, size)), own]
            });
            let [place, _] = self.place?;
            move_html(&frame, Point::new(place.left, place.top.max(0.0)));
            self.settled_in = is_drawn.then_some(viewport);
        }
        if is_new && self.follows_keys {
            self.focus_first();
        }
        if moves || !is_drawn { self.place_list(viewport) } else { None }
    }

    /// *More* unfolds away from the subject if there is space for that. The menu stays where it is.
    fn place_list(&self, viewport: Viewport) -> Option<()> {
        let (list, [menu, subject]) = self.list.cast::<HtmlElement>().zip(self.place)?;
        let gap = placement::MARGIN;
        let size = Point::new(list.offset_width() as f32, list.scroll_height() as f32 + 2.0);
        let area = Rect::at(Point::default(), viewport.size).grown(-gap);
        let (above, below) = (menu.top - gap - area.top, area.bottom - menu.bottom - gap);
        let fits_both = above.min(below) >= size.y;
        let goes_up = if fits_both { menu.centre().y < subject.top } else { above > below };
        let height = size.y.min(if goes_up { above } else { below });
        let top = if goes_up { -gap - height } else { menu.size().y + gap };
        let at = |left| {
            Rect::at(Point::new(left, menu.top + top), Point::new(size.x, height)).moved_into(area)
        };
        let clear = subject.grown(2.0 * gap);
        let places = [menu.right - size.x, clear.right, clear.left - size.x].map(at);
        let place = places.into_iter().find(|it| it.gap_to(subject) > 0.0).unwrap_or(places[0]);
        let style =
            fill_in("left:#px;top:#px;max-height:#px", &[place.left - menu.left, top, height]);
        list.style().set_css_text(&style);
        Some(())
    }

    pub(super) fn focus_first(&self) {
        focus(self.buttons().into_iter().next());
    }

    /// Moves the focus with an arrow key, Home or End. Returns whether the key was used.
    pub(super) fn move_focus(&self, event: &KeyboardEvent) -> bool {
        let (buttons, focused) = (self.buttons(), document().active_element());
        let Some(index) = buttons.iter().position(|it| Some(it) == focused.as_ref()) else {
            return false;
        };
        let next = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => index + 1,
            "ArrowLeft" | "ArrowUp" => index + buttons.len() - 1,
            "Home" => 0,
            "End" => buttons.len() - 1,
            _ => return false,
        };
        focus(buttons.get(next % buttons.len()).cloned());
        true
    }

    fn buttons(&self) -> Vec<Element> {
        let list = self.frame.cast::<Element>().and_then(|it| it.query_selector_all("button").ok());
        (0..).map_while(|index| Some(list.as_ref()?.item(index)?.unchecked_into())).collect()
    }

    /// A click outside the picture does its own work first, which may need the menu's subject.
    pub(super) fn begin_click(&mut self, stage: &Props, event: &Event) {
        let is_outside = closest(event, ".actions, .scene > .picture, .node-list").is_none();
        self.left_behind = if is_outside { stage.menu } else { None };
    }

    /// Then the menu closes.
    pub(super) fn end_click(&mut self, stage: &Props, event: &Event) {
        if self.left_behind.take().is_some_and(|subject| stage.menu == Some(subject)) {
            hand_to_panel(stage, event);
            stage.send.emit(UserAction::CloseMenu);
        }
    }
}

/// If the reader turns from the menu to a panel, that panel keeps showing the menu's subject.
pub(super) fn hand_to_panel(stage: &Props, event: &Event) {
    if let Some(subject) = closest(event, ".right-column, .code-panel").and(stage.menu) {
        stage.send.emit(UserAction::Inspect(subject));
    }
}

fn item_of(offer: Offer) -> Item {
    let icon = match offer.input {
        Input::Crash { .. } => Some(Icon::Crash),
        Input::Restart { .. } => Some(Icon::Again),
        Input::Resume { .. } => Some(Icon::Play),
        Input::Request { .. } => Some(Icon::Pencil),
        Input::Cut { .. } | Input::CutLink { .. } => Some(Icon::Cut),
        Input::Heal | Input::HealLink { .. } => Some(Icon::Heal),
        Input::Drop { .. } => Some(Icon::Close),
        Input::Delay { .. } | Input::Fire { .. } => Some(Icon::Timer),
        _ => None,
    };
    Item { label: offer.label, icon, choice: Choice::Send(offer.actions) }
}

/// The items that do not change the run by themselves.
fn further_items(stage: &Props, subject: Selection, event: Option<u32>) -> Vec<Item> {
    let (allowed, mut items) = (&stage.allowed, Vec::new());
    let mut add = |id, choice| items.push(Item { label: words::plain(id), icon: None, choice });
    let send = |action| Choice::Send(vec![action]);
    match subject {
        Selection::Node(node) => {
            if super::is_in_editor() {
                add("page-script-rename", send(UserAction::Rename(node)));
            }
            if allowed.permits.is_none() && stage.lab.read(|session| session.can_damage(node)) {
                add("page-damage", send(UserAction::ShowDialog(Some(Dialog::Damage(node)))));
            }
            if super::aim::can_catch(stage) && !allowed.is_invited {
                add("page-actions-catch", Choice::Catch(node));
            }
        }
        Selection::Message(_) if allowed.is_invited => {}
        Selection::Message(id) => {
            if let Some(next) = stage.lab.read(|session| message_after(session, id)) {
                add("page-actions-next", send(UserAction::Select(Some(Selection::Message(next)))));
            }
        }
        Selection::Link(..) => return items,
    }
    if allowed.inspection >= Inspection::State {
        let open = vec![UserAction::ShowDetails(true), UserAction::OpenTab(Some(Tab::Inspector))];
        add("page-actions-inspect", Choice::Send(open));
    }
    if allowed.inspection >= Inspection::Causes && event.is_some() {
        add("page-why", send(UserAction::Explain(event)));
    }
    items
}

/// Another message in flight. Asking again and again reaches all of them.
fn message_after(session: &Session, id: MessageId) -> Option<MessageId> {
    let messages = session.scene().messages;
    let (before, rest) = messages.split_at(messages.iter().position(|it| it.name == id)?);
    let mut others = rest[1..].iter().chain(before);
    others.find(|it| !matches!(it.fate, MessageState::Lost { .. })).map(|it| it.name)
}
