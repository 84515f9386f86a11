//! The inboxes of *Deliver by hand*: a column for each node, with its timers and the messages that
//! wait for it.

use crate::actions::user_actions::{Selection, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::icons::{Icon, icon};
use faultline_explain::playground::{self, Inbox};
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_session::{Command, Session, StoryPhase, captions};
use faultline_sim::MessageId;
use yew::prelude::*;

/// Up to this many nodes each have a column. Of more, the busy ones share them.
const OWN_COLUMNS_MAX: usize = 12;
/// How many columns they share otherwise.
const SHARED_COLUMNS: usize = 6;
/// How many timers and messages a column lists.
const TIMERS_MAX: usize = 8;
const MESSAGES_MAX: usize = 40;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) view_version: ViewVersion,
    pub(super) selection: Option<Selection>,
    pub(super) send: Callback<UserAction>,
}

#[derive(Default)]
pub(super) struct Inboxes {
    inboxes: Vec<Inbox>,
    /// The node of each column.
    columns: Vec<NodeId>,
    /// The column in which the reader is working, and its rows at the last click. These keep their
    /// positions when they are done, so nothing moves under the pointer or loses the focus.
    in_use: Option<(NodeId, Vec<Row>)>,
}

/// A message or a timer.
#[derive(Clone)]
struct Row {
    label: String,
    /// The message, and the input that drops it.
    message: Option<(MessageId, Input)>,
    /// The input that delivers or fires it, if that is possible.
    input: Option<Input>,
    is_done: bool,
}

pub(super) enum Msg {
    /// A button in the column of this node is pressed.
    Pressed(NodeId, UserAction),
    /// The mouse has left the strip.
    Left,
}

impl Component for Inboxes {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut strip = Self::default();
        strip.read(ctx.props());
        strip
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let was_shown = !self.inboxes.is_empty();
        if ctx.props().view_version.epoch != old.view_version.epoch {
            *self = Self::default();
        }
        self.read(ctx.props());
        was_shown || !self.inboxes.is_empty()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Pressed(node, action) => {
                self.in_use = self.inbox(node).map(|inbox| (node, self.rows(inbox)));
                ctx.props().send.emit(action);
            }
            Msg::Left => self.in_use = None,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if self.inboxes.is_empty() {
            return Html::default();
        }
        let Props { lab, send, .. } = ctx.props();
        let messages = || self.inboxes.iter().flat_map(|inbox| &inbox.messages);
        let deliveries = messages().filter_map(|message| message.deliver.clone()).collect();
        let drops = messages().map(|message| message.drop.clone()).collect();
        let unlisted = |inbox: &&Inbox| is_busy(inbox) && !self.columns.contains(&inbox.node);
        let about = match self.inboxes.iter().filter(unlisted).count() {
            0 if lab.read(|session| session.timeline().is_step_by_step()) => {
                words::plain("page-inboxes-about")
            }
            0 => words::plain("page-inboxes-held"),
            count => words::say("page-inboxes-more", &[("count", count.into())]),
        };
        let names = lab.names();
        let column = |index: usize| match self.columns.get(index).and_then(|it| self.inbox(*it)) {
            Some(inbox) => self.view_column(ctx, inbox, &names),
            None => html! { <div class="inbox"></div> },
        };
        html! {
            <section class="inboxes" aria-label={words::plain("page-inboxes")}
                onmouseleave={ctx.link().callback(|_| Msg::Left)}>
                <div class="inboxes-head">
                    <p>{ about }</p>
                    { button_for_all(send, "page-inboxes-deliver", deliveries) }
                    { button_for_all(send, "page-inboxes-drop", drops) }
                </div>
                <div class="inbox-columns">
                    { for (0..self.column_count()).map(column) }
                </div>
            </section>
        }
    }
}

impl Inboxes {
    fn read(&mut self, props: &Props) {
        self.inboxes = props.lab.read(playground::inboxes_of);
        if self.inboxes.is_empty() || props.lab.read(is_story_delivering) {
            *self = Self::default();
        } else if self.inboxes.len() <= OWN_COLUMNS_MAX {
            self.columns = self.inboxes.iter().map(|inbox| inbox.node).collect();
        } else {
            self.share_columns(props);
        }
    }

    fn column_count(&self) -> usize {
        match self.inboxes.len() {
            count @ ..=OWN_COLUMNS_MAX => count,
            _ => SHARED_COLUMNS,
        }
    }

    /// A node keeps its column until one that matters more needs it.
    fn share_columns(&mut self, props: &Props) {
        let is_wanted = |inbox: &Inbox| {
            self.in_use.as_ref().is_some_and(|(node, _)| *node == inbox.node)
                || props.selection == Some(Selection::Node(inbox.node))
        };
        let mut wanted: Vec<&Inbox> =
            self.inboxes.iter().filter(|inbox| is_wanted(inbox) || is_busy(inbox)).collect();
        wanted.sort_by_key(|inbox| {
            (!is_wanted(inbox), inbox.messages.is_empty(), !self.columns.contains(&inbox.node))
        });
        let count = self.column_count();
        let wanted: Vec<NodeId> = wanted.iter().take(count).map(|inbox| inbox.node).collect();
        self.columns.truncate(count);
        for node in &wanted {
            if self.columns.contains(node) {
                continue;
            }
            if self.columns.len() < count {
                self.columns.push(*node);
            } else if let Some(free) = self.columns.iter_mut().find(|it| !wanted.contains(it)) {
                *free = *node;
            }
        }
    }

    fn inbox(&self, node: NodeId) -> Option<&Inbox> {
        self.inboxes.iter().find(|inbox| inbox.node == node)
    }

    fn rows(&self, inbox: &Inbox) -> Vec<Row> {
        let mut rows = match &self.in_use {
            Some((node, rows)) if *node == inbox.node => rows.clone(),
            _ => Vec::new(),
        };
        rows.iter_mut().for_each(|row| row.is_done = true);
        let messages = inbox.messages.iter().take(MESSAGES_MAX).map(|message| {
            (&message.label, Some((message.id, message.drop.clone())), message.deliver.clone())
        });
        let timers = inbox.timers.iter().take(TIMERS_MAX);
        let timers = timers.map(|timer| (&timer.label, None, Some(timer.fire.clone())));
        for (label, message, input) in messages.chain(timers) {
            let is_same = |it: &Row| it.is_done && it.message == message && it.label == *label;
            let index = rows.iter().position(is_same);
            let row = Row { label: label.clone(), message, input, is_done: false };
            match index {
                Some(index) => rows[index] = row,
                None => rows.push(row),
            }
        }
        rows
    }

    fn view_column(&self, ctx: &Context<Self>, inbox: &Inbox, names: &NodeNames) -> Html {
        let (node, count) = (inbox.node, inbox.messages.len());
        let name = words::say("page-inbox", &[("node", names.of(node).into())]);
        let more =
            count.saturating_sub(MESSAGES_MAX) + inbox.timers.len().saturating_sub(TIMERS_MAX);
        // The key keeps the pressed button and its focus when rows are added.
        let row = |(index, row): (usize, Row)| {
            html! { <div class="inbox-row" key={index}>{ view_row(ctx, node, row, names) }</div> }
        };
        html! {
            <div class="inbox" role="group" aria-label={name}>
                <p>
                    <b class="node-name" data-node={node.to_string()}>{ names.of(node) }</b>
                    <span aria-hidden="true">{ (count > 0).then(|| count.to_string()) }</span>
                </p>
                <div class="inbox-rows">
                    { for self.rows(inbox).into_iter().enumerate().map(row) }
                </div>
                { words::and_more(more) }
            </div>
        }
    }
}

fn view_row(ctx: &Context<Inboxes>, node: NodeId, row: Row, names: &NodeNames) -> Html {
    let Row { label, message, input, is_done } = row;
    let button = |class: &'static str, name: String, input: Option<Input>, content: Html| {
        let is_disabled = is_done || input.is_none();
        let title = if input.is_some() { name.clone() } else { words::plain("page-inbox-blocked") };
        let onclick = ctx.link().batch_callback(move |_| {
            let action = UserAction::Do(Command::Intervene(input.clone()?));
            (!is_done).then_some(Msg::Pressed(node, action))
        });
        html! {
            <button type="button" {class} aria-label={name} {title} {onclick}
                aria-disabled={is_disabled.then_some("true")}>{ content }</button>
        }
    };
    let Some((id, drop)) = message else {
        let name = words::say("page-inbox-fire", &[("timer", label.as_str().into())]);
        return button("inbox-timer", name, input, html! { <>{ icon(Icon::Timer) }{ label }</> });
    };
    let about = [("message", label.as_str().into()), ("from", names.of(id.from).into())];
    let sender = words::say("page-inbox-from", &about[1..]);
    let content = html! { <>{ label.clone() }{ " " }<small>{ sender }</small></> };
    let (name, card) = (words::say("page-inbox-open", &about), Some(Selection::Message(id)));
    let open =
        (!is_done).then(|| ctx.props().send.reform(move |_: MouseEvent| UserAction::Select(card)));
    let cross = icon(Icon::Close);
    html! {
        <>
            { button("inbox-deliver", words::say("page-inbox-deliver", &about), input, content) }
            <button type="button" class="inbox-open" aria-label={name.clone()} title={name}
                aria-disabled={is_done.then_some("true")} onclick={open}>
                { icon(Icon::Eye) }
            </button>
            { button("inbox-drop", words::say("page-inbox-drop", &about), Some(drop), cross) }
        </>
    }
}

/// It is never `disabled`, which would take the focus from it.
fn button_for_all(send: &Callback<UserAction>, label: &str, inputs: Vec<Input>) -> Html {
    let is_idle = inputs.is_empty();
    let onclick =
        (!is_idle).then(|| send.reform(move |_: MouseEvent| UserAction::DoAll(inputs.clone())));
    html! {
        <button type="button" class="text-button" aria-disabled={is_idle.then_some("true")}
            {onclick}>{ words::plain(label) }</button>
    }
}

fn is_busy(inbox: &Inbox) -> bool {
    !inbox.messages.is_empty() || !inbox.timers.is_empty()
}

/// Whether a story holds the messages and delivers them itself. Then its picture needs the space.
fn is_story_delivering(session: &Session) -> bool {
    let is_told = session.story().view().is_some_and(|it| !matches!(it.state, StoryPhase::Left(_)));
    // A figure shows no more than its author wrote, also while it plays without a reader.
    let is_delivering = match captions::are_shown_alone(session) {
        true => is_told || session.story().plays_through(),
        false => is_told && !session.timeline().is_step_by_step(),
    };
    is_delivering && session.story().task().is_none()
}

/// The input that delivers a message that waits in step-by-step mode.
pub(super) fn delivery(session: &Session, id: MessageId) -> Option<Input> {
    if !session.timeline().is_step_by_step() {
        return None;
    }
    let mut messages = playground::inboxes_of(session).into_iter().flat_map(|inbox| inbox.messages);
    messages.find(|message| message.id == id)?.deliver
}
