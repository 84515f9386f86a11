//! The card of what was clicked: a few facts above a menu of three actions and *More*.

use super::items::{self, Choice, Item};
use super::offers::{self, Offers};
use super::shown_facts::ShownFacts;
use super::{Handling, HandlingProps, Msg, card_place, closest, placement};
use crate::actions::allowed::Inspection;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::viewport::Viewport;
use crate::stage::Props;
use crate::widgets::icons::{icon, icon_of_path};
use crate::widgets::shared_widgets::close_button;
use faultline_sim::MessageId;
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The buttons that the arrow keys reach.
const ITEMS: &str = "button:not(.icon-button, :disabled, details:not([open]) *)";
const MORE_ICON: &str = "M3 8.5h1v1H3zM8.5 8.5h1v1h-1zM14 8.5h1v1h-1z";

/// The state of the menu. The page knows whose menu is open.
#[derive(Default)]
pub(super) struct Menu {
    frame: NodeRef,
    pub(super) facts: ShownFacts,
    pub(super) is_expanded: bool,
    /// Where it is, and where its subject was when it opened.
    place: Option<[Rect; 2]>,
    /// The same for the last menu of each node, which the reader expects there again.
    earlier: Vec<(Selection, [Rect; 2])>,
    /// The viewport in which that place is final, as long as the card keeps this size.
    settled_in: Option<Viewport>,
    size: Point,
    /// Whether the reader's last input was a key. Only then does the menu move the focus.
    pub(super) follows_keys: bool,
    /// The menu that was open when a click outside it began.
    left_behind: Option<Selection>,
    /// Each card is a new element, so that a screen reader announces it.
    closed_count: u32,
}

impl Menu {
    pub(super) fn view(&self, ctx: &Context<Handling>) -> Html {
        let stage = &ctx.props().stage;
        let content = stage.menu.and_then(|subject| Some((subject, offers::of(stage, subject)?)));
        let Some((subject, Offers { title, rows, usual, mut others, on_messages })) = content
        else {
            return Html::default();
        };
        others.extend(on_messages);
        let has_hint = !subject.is_only_read() && usual.is_empty() && others.is_empty();
        let card = self.facts.card.as_ref();
        let title = match card {
            Some(card) if !matches!(subject, Selection::Node(_)) => card.title.clone(),
            _ => title,
        };
        let [items, more] = items::arrange(stage, subject, [usual, others], &self.facts.knobs);
        let button = |Item { label, icon: sign, choice }| {
            let onclick = ctx.link().callback(move |_| Msg::Choose(choice.clone()));
            html! { <button type="button" {onclick}>{ sign.map(icon) }{ label }</button> }
        };
        // The styles put a node's *More* in the place of its facts, which its state repeats.
        let more_of = if matches!(subject, Selection::Node(_)) { "node" } else { "other" };
        html! {
            <div class="actions" role="group" aria-label={title.clone()} ref={self.frame.clone()}
                aria-describedby="card-facts" aria-busy={self.facts.is_loading().to_string()}
                key={self.closed_count} data-more={self.is_expanded.then_some(more_of)}>
                <div class="card-body">
                    <p class="actions-title">{ without_repetition(&title) }</p>
                    <div id="card-facts">
                        { self.facts.view(stage) }
                        { rows }
                        if has_hint { <p>{ &stage.allowed.hint }</p> }
                    </div>
                </div>
                <div class="actions-row">
                    <>{ for items.into_iter().map(button) }</>
                    if !more.is_empty() || has_state(stage) {
                        <button type="button" aria-expanded={self.is_expanded.to_string()}
                            onclick={ctx.link().callback(|_| Msg::Choose(Choice::More))}>
                            { icon_of_path(MORE_ICON) }{ words::plain("page-actions-more") }
                        </button>
                    }
                </div>
                if self.is_expanded {
                    <div class="actions-more">
                        <div class="more-actions">
                            { for more.into_iter().map(|item| button(Item { icon: None, ..item })) }
                        </div>
                        if has_state(stage) {
                            <div class="card-state" aria-busy={stage.state.is_none().to_string()}>
                                { stage.state.clone() }
                            </div>
                        }
                    </div>
                }
                { close_button(stage.send.reform(|_| UserAction::CloseMenu)) }
            </div>
        }
    }

    pub(super) fn is_shown(&self) -> bool {
        self.frame.get().is_some()
    }

    /// Forgets the menu of this subject, and gives the focus back to its node.
    pub(super) fn close(&mut self, props: &HandlingProps, subject: Selection) {
        if let (Selection::Node(_), Some(place)) = (subject, self.place) {
            self.earlier.retain(|(other, _)| *other != subject);
            self.earlier.push((subject, place));
        }
        (self.is_expanded, self.place, self.settled_in) = (false, None, None);
        self.closed_count += 1;
        self.facts.forget_failure();
        let focused = document().active_element();
        if self.follows_keys && self.frame.get().is_some_and(|it| it.contains(focused.as_deref())) {
            let button = match subject {
                Selection::Node(node)
                | Selection::Link(node, _)
                | Selection::Message(MessageId { to: node, .. }) => {
                    [".node-button[data-node=", &node.to_string(), "]"].concat()
                }
                Selection::Centre(number) => format!(".centre-button[data-centre='{number}']"),
                _ => ".node-button[tabindex='0']".to_owned(),
            };
            focus(props.scene().and_then(|scene| scene.query_selector(&button).ok()?));
        }
    }

    /// Puts a new menu beside its subject. The next picture adds the labels of a selected node, so
    /// the place is final once that `is_drawn`.
    pub(super) fn place(&mut self, props: &HandlingProps, is_drawn: bool) -> Option<()> {
        let (subject, frame) = props.stage.menu.zip(self.frame.cast::<HtmlElement>())?;
        let (viewport, is_new) = (props.viewport(), self.place.is_none());
        if self.is_expanded {
            // The reader has begun to use it, so only another viewport moves it.
            self.settled_in.get_or_insert(viewport);
        }
        let moves = if is_drawn {
            self.settled_in != Some(viewport)
        } else {
            is_new || !self.is_expanded && self.size != placement::size_of(&frame)
        };
        if moves {
            let earlier = self.earlier.iter().find(|it| it.0 == subject).map(|it| it.1);
            self.place = card_place::put(props, &frame, earlier);
            (self.settled_in, self.size) =
                (is_drawn.then_some(viewport), placement::size_of(&frame));
        }
        if is_new && self.follows_keys {
            self.focus_first();
        }
        if self.is_expanded && (moves || !is_drawn) {
            card_place::expand(props, &frame, self.place?);
            // When *More* closes, the card is placed anew.
            self.size = Point::default();
        }
        Some(())
    }

    /// Adds the facts to a card that opened before their code arrived. Returns whether one is open.
    pub(super) fn show_facts(
        &mut self,
        ctx: &Context<Handling>,
        of: &str,
        is_loaded: bool,
    ) -> bool {
        self.facts.finish_loading(of, is_loaded);
        self.facts.follow(ctx);
        self.size = Point::default();
        self.is_shown()
    }

    pub(super) fn focus_first(&self) {
        let frame = self.frame.cast::<Element>();
        focus(
            frame.and_then(|it| it.query_selector(".card-form input, .actions-row button").ok()?),
        );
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
        let list = self.frame.cast::<Element>().and_then(|it| it.query_selector_all(ITEMS).ok());
        let all = (0..).map_while(|index| Some(list.as_ref()?.item(index)?.unchecked_into()));
        all.filter(|button: &Element| button.client_width() > 0).collect()
    }

    /// A click outside the picture does its own work first, which may need the menu's subject.
    pub(super) fn begin_click(&mut self, stage: &Props, event: &Event) {
        // A reader may watch the state of a node from step to step.
        let is_step = stage.state.is_some() && closest(event, ".steps > :not(.play)").is_some();
        let is_outside =
            !is_step && closest(event, ".actions, .scene > .picture, .node-list").is_none();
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

/// A node that is named after its role needs no role beside its name.
fn without_repetition(title: &str) -> &str {
    let same = title.split_once(" · ").filter(|(name, role)| name.eq_ignore_ascii_case(role));
    same.map_or(title, |(name, _)| name)
}

/// Whether the open card has the state of its subject under *More*.
pub(super) fn has_state(stage: &Props) -> bool {
    stage.chrome.has_state
        && stage.allowed.inspection >= Inspection::State
        && matches!(stage.menu, Some(Selection::Node(_) | Selection::Message(_)))
}

/// If the reader turns from the menu to a panel, that panel keeps showing the menu's subject.
pub(super) fn hand_to_panel(stage: &Props, event: &Event) {
    if let Some(subject) = closest(event, ".tabs, .code-panel").and(stage.menu) {
        stage.send.emit(UserAction::Inspect(subject));
    }
}
