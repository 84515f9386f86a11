//! The nodes as a list of buttons, for the keyboard and for screen readers.

use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::lab::{Condition, SceneNode, Session};
use crate::base::words::{self, TextArgument};
use crate::diagram::draw::log_strip::is_single_value;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use yew::prelude::*;

/// What the list is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The list element. The painter moves its items to where the nodes are.
    pub(crate) list: NodeRef,
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) selection: Option<Selection>,
    pub(crate) send: Callback<UserAction>,
}

/// One button for each node. Only one of them is in the tab order; arrow keys go to the others.
#[component]
pub(crate) fn NodeButtons(props: &Props) -> Html {
    let current = use_state(|| 0_usize);
    let scene = props.lab.read(Session::scene);
    let protocol = props.lab.read(Session::protocol);
    let count = scene.nodes.len();
    let onkeydown = {
        let list = props.list.clone();
        let current = current.clone();
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" | "ArrowDown" => (*current + 1) % count.max(1),
                "ArrowLeft" | "ArrowUp" => (*current + count.max(1) - 1) % count.max(1),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            current.set(next);
            focus_item(&list, next);
        })
    };
    let items = scene.nodes.iter().enumerate().map(|(index, node)| {
        let send = props.send.clone();
        let id = node.id;
        let onclick = Callback::from(move |_| send.emit(UserAction::ClickNode(id)));
        let current_now = current.clone();
        let onfocus = Callback::from(move |_| current_now.set(index));
        let selected = props.selection == Some(Selection::Node(id));
        let label = describe(protocol, node);
        html! {
            <li key={index}>
                <button type="button" class="node-button" {onclick} {onfocus}
                    tabindex={if index == *current % count.max(1) { "0" } else { "-1" }}
                    aria-pressed={selected.to_string()}
                    aria-label={label}></button>
            </li>
        }
    });
    html! {
        <ul class="node-list" ref={props.list.clone()} {onkeydown}
            aria-label={words::plain("page-nodes")}>
            { for items }
        </ul>
    }
}

fn focus_item(list: &NodeRef, index: usize) {
    let item = list.cast::<web_sys::Element>().and_then(|list| list.children().item(index as u32));
    focus(item.and_then(|item| item.first_element_child()));
}

/// A node in words: "n3, leader, term 4, log 5 entries, 3 committed", followed by its marks.
pub(crate) fn describe(protocol: &str, node: &SceneNode) -> String {
    let role = match node.condition {
        Condition::Up => words::plain(node.role_word),
        Condition::Down => words::plain("page-node-crashed"),
        Condition::Paused => words::plain("page-node-paused"),
    };
    let args =
        [("node", TextArgument::from(node.id.to_string())), ("role", TextArgument::from(role))];
    [words::say("page-node", &args), badge(protocol, node), strip(protocol, node), marks(node)]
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
    if is_single_value(node) {
        return words::say(
            "page-node-value",
            &[name, ("value", node.strip[0].text.as_str().into())],
        );
    }
    let entries = node.strip_before + node.strip.len() as u64;
    let committed = entries.saturating_sub(node.tentative_cells);
    let counts = [name, ("entries", entries.into()), ("committed", committed.into())];
    words::say("page-node-log", &counts)
}

/// The marks on a node in words, each after a comma.
fn marks(node: &SceneNode) -> String {
    let mut text = String::new();
    let mut add = |mark: String| {
        text.push_str(", ");
        text.push_str(&mark);
    };
    for (word, about) in &node.marks {
        let about = about.map(|about| about.to_string()).unwrap_or_default();
        add(words::say(word, &[("about", TextArgument::from(about))]));
    }
    if !node.suspected_by.is_empty() {
        let by: Vec<String> = node.suspected_by.iter().map(ToString::to_string).collect();
        add(words::say("page-node-doubted", &[("nodes", TextArgument::from(by.join(", ")))]));
    }
    if node.clock_ppm != 1_000_000 {
        let percent = node.clock_ppm / 10_000;
        add(words::say("page-node-clock", &[("percent", TextArgument::from(percent))]));
    }
    text
}
