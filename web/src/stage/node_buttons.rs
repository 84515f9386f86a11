//! The nodes as a list of buttons, for the keyboard and for screen readers.

use super::arrow_keys::{Sweep, direction_of};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words::{self, TextArgument};
use faultline_explain::settings;
use faultline_kernel::NodeId;
use faultline_picture::SceneNode;
use faultline_session::describe;
use faultline_sim::Condition;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// With more nodes than these, buttons that are larger than their nodes would cover each other.
const LARGE_BUTTONS_MAX: usize = 16;
/// With more nodes than these, the labels do not follow a playing run. They are renewed when it
/// pauses, when the reader acts, and when the focus moves, which is when they are read.
const LIVE_LABELS_MAX: usize = 40;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) stage: super::Props,
    pub(super) list: NodeRef,
}

/// One button for each node, which the painter lays over it. Only one of them is in the tab
/// order; arrow keys go to the others.
#[derive(Default)]
pub(super) struct NodeButtons {
    /// The index of the node whose button is in the tab order.
    current: usize,
    /// How many nodes were drawn, and how many interventions the run had, at the last change.
    counts: (usize, usize),
    sweep: Rc<RefCell<Sweep>>,
}

impl Component for NodeButtons {
    /// The index of the node whose button has got the focus.
    type Message = usize;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, focused: usize) -> bool {
        self.current = focused;
        if !ctx.props().stage.has_handling {
            ctx.props().stage.send.emit(UserAction::UseStage);
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let (stage, old) = (&ctx.props().stage, &old.stage);
        let drawn = stage.lab.with_painter(|painter| painter.outlines.len()).unwrap_or(0);
        let counts = (drawn, stage.lab.read(settings::intervention_count));
        let is_live = drawn <= LIVE_LABELS_MAX || !stage.playing;
        let state = |it: &super::Props| (it.view_version.epoch, it.selection, it.playing);
        std::mem::replace(&mut self.counts, counts) != counts
            || state(stage) != state(old)
            || is_live && stage.view_version != old.view_version
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { stage, list } = ctx.props();
        let (scene, absent) = stage.lab.read(|session| {
            (describe::scene(session.timeline()), session.timeline().absent_nodes())
        });
        let (protocol, names) =
            (stage.lab.read(|session| session.timeline().protocol()), stage.lab.names());
        let ids = scene.nodes.iter().map(|node| node.id);
        let present: Vec<usize> =
            ids.filter(|id| !absent.contains(id)).map(NodeId::index).collect();
        let count = present.len();
        let current = present.iter().find(|index| **index == self.current).or(present.first());
        let current = current.copied().unwrap_or(0);
        let (buttons, lab, sweep) = (list.clone(), stage.lab.clone(), self.sweep.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let Some(direction) = direction_of(&event.key()) else { return };
            if event.shift_key() {
                return;
            }
            let target = lab.with_painter(|painter| {
                sweep.borrow_mut().next(&painter.outlines, &present, current, direction)
            });
            event.prevent_default();
            event.stop_propagation();
            focus_item(&buttons, target.flatten().unwrap_or(current));
        });
        let items = scene.nodes.iter().enumerate().map(|(index, node)| {
            let id = node.id;
            // The painter finds an item by the index of its node.
            if absent.contains(&id) {
                return html! { <li key={index} hidden=true></li> };
            }
            let onfocus = ctx.link().callback(move |_| index);
            let selected = stage.selection == Some(Selection::Node(id));
            html! {
                <li key={index}>
                    <button type="button" class="node-button" {onfocus}
                        tabindex={if index == current { "0" } else { "-1" }}
                        aria-pressed={selected.to_string()} data-node={id.to_string()}
                        aria-label={describe(protocol, node, &names)}></button>
                </li>
            }
        });
        html! {
            <ul class={if count <= LARGE_BUTTONS_MAX { "node-list few" } else { "node-list" }}
                ref={list.clone()} {onkeydown} aria-label={words::plain("page-nodes")}>
                { for items }
            </ul>
        }
    }
}

fn focus_item(list: &NodeRef, index: usize) {
    let item = list.cast::<web_sys::Element>().and_then(|list| list.children().item(index as u32));
    focus(item.and_then(|item| item.first_element_child()));
}

/// A node in words: "n3, leader, term 4, log 5 entries, 3 committed", followed by its marks.
fn describe(protocol: &str, node: &SceneNode, names: &NodeNames) -> String {
    let role = match node.condition {
        Condition::Up => words::plain(node.role_word),
        Condition::Down => words::plain("page-node-crashed"),
        Condition::Paused => words::plain("page-node-paused"),
    };
    let args =
        [("node", TextArgument::from(names.of(node.id))), ("role", TextArgument::from(role))];
    [
        words::say("page-node", &args),
        badge(protocol, node),
        strip(protocol, node),
        marks(node, names),
    ]
    .concat()
}

fn badge(protocol: &str, node: &SceneNode) -> String {
    let Some((word, number)) = words::id(&[protocol, "badge"]).zip(node.badge) else {
        return String::new();
    };
    [", ", &words::say(word, &[("number", TextArgument::from(number))])].concat()
}

fn strip(protocol: &str, node: &SceneNode) -> String {
    let Some(word) = words::id(&[protocol, "strip"]).filter(|_| !node.strip.is_empty()) else {
        return String::new();
    };
    let name = ("strip", TextArgument::from(words::plain(word)));
    // A single value with a text, such as a chosen one, is no log.
    if let ([only], 0) = (node.strip.as_slice(), node.strip_before)
        && only.text.as_str().chars().nth(1).is_some()
    {
        return words::say("page-node-value", &[name, ("value", only.text.as_str().into())]);
    }
    let entries = node.strip_before + node.strip.len() as u64;
    let committed = entries.saturating_sub(node.tentative_cells);
    let counts = [name, ("entries", entries.into()), ("committed", committed.into())];
    words::say("page-node-log", &counts)
}

/// The marks on a node in words, each after a comma.
fn marks(node: &SceneNode, names: &NodeNames) -> String {
    let mut text = String::new();
    let mut add = |mark: String| {
        text.push_str(", ");
        text.push_str(&mark);
    };
    for (word, about) in &node.marks {
        let about = about.map(|about| names.of(about)).unwrap_or_default();
        add(words::say(word, &[("about", TextArgument::from(about))]));
    }
    if !node.suspected_by.is_empty() {
        add(words::say("page-node-doubted", &[("nodes", names.list(&node.suspected_by).into())]));
    }
    if node.clock_ppm != 1_000_000 {
        let percent = node.clock_ppm / 10_000;
        add(words::say("page-node-clock", &[("percent", TextArgument::from(percent))]));
    }
    text
}
