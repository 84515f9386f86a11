//! The list of all scenarios, grouped by protocol.

use super::Modal;
use super::draft_list::DraftList;
use crate::actions::course_place::{COURSES_LINK, PRACTICE_LINK};
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{LibraryRow, library, protocol_title};
use crate::base::words;
use crate::browser::mount_page::add_styles;
use crate::browser::persistence::UnlessPersistent;
use crate::code;
use crate::state::progress::{Keeper, keeper, use_progress};
use faultline_lab::course::Progress;
use faultline_lab::diagram;
use faultline_lab::link::NO_SCENE;
use faultline_lab::playground::SCENE;
use std::sync::Once;
use yew::prelude::*;

/// What the library is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The protocol and the title of the scenario that is open.
    pub(crate) open_scenario: (&'static str, String),
    /// Whether the user may write stories.
    pub(crate) editable: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The groups that the user has expanded or collapsed.
#[derive(Clone, PartialEq, Debug)]
struct ToggledGroups {
    /// The protocol that was open at that time. When another one opens, the choices expire.
    open_protocol: &'static str,
    protocols: Vec<&'static str>,
}

impl ToggledGroups {
    /// Only the group of the open protocol is expanded, unless the user has toggled groups since it
    /// was opened.
    fn is_expanded(&self, protocol: &str, open_protocol: &str) -> bool {
        let toggled = self.open_protocol == open_protocol && self.protocols.contains(&protocol);
        (protocol == open_protocol) != toggled
    }

    /// Expands a group, or collapses it.
    fn toggle(&self, protocol: &'static str, open_protocol: &'static str) -> Self {
        let mut protocols = self.protocols.clone();
        if self.open_protocol != open_protocol {
            protocols.clear();
        }
        match protocols.iter().position(|toggled| *toggled == protocol) {
            Some(index) => drop(protocols.remove(index)),
            None => protocols.push(protocol),
        }
        Self { open_protocol, protocols }
    }
}

/// The library.
#[component]
pub(crate) fn ScenarioLibrary(props: &Props) -> Html {
    let open_protocol = props.open_scenario.0;
    let toggled = use_state(|| ToggledGroups { open_protocol, protocols: vec![] });
    static STYLES: Once = Once::new();
    // Without them the list has no ticks.
    STYLES.call_once(|| drop(add_styles(include_str!("scenario_library.css"))));
    let (mut rows, progress) = (library(), use_progress());
    rows.retain(|row| faultline_lab::is_listed(row.protocol, row.id));
    let is_done = |row: &&LibraryRow| progress.library_standing(row.protocol, row.id).is_done;
    let group = |rows: &[LibraryRow]| {
        let protocol = rows[0].protocol;
        let expanded = toggled.is_expanded(protocol, open_protocol);
        let onclick = {
            let toggled = toggled.clone();
            Callback::from(move |_: MouseEvent| {
                toggled.set(toggled.toggle(protocol, open_protocol))
            })
        };
        let scenarios = |in_path: bool| {
            let rows = rows.iter().filter(move |row| expanded && row.in_path == in_path);
            rows.map(|row| scenario(props, row, is_done(&row))).collect::<Vec<_>>()
        };
        let own_run = expanded.then(|| view_own_runs(&props.send, protocol));
        let others = scenarios(false);
        let size = match rows.iter().filter(is_done).count() {
            0 => rows.len().to_string(),
            done => words::say(
                "page-library-count",
                &[("done", done.into()), ("count", rows.len().into())],
            ),
        };
        let count = words::say("page-library-more", &[("count", others.len().into())]);
        html! {
            <section class={classes!("library-group", expanded.then_some("expanded"))}>
                <h2><button type="button" {onclick} aria-expanded={expanded.to_string()}>
                    <span>{ protocol_title(protocol) }</span><small>{ size }</small>
                </button></h2>
                { own_run.unwrap_or_default() }
                <ol hidden={!expanded}>{ for scenarios(true) }</ol>
                <details hidden={others.is_empty()}>
                    <summary>{ count }</summary>
                    <ul>{ for others }</ul>
                </details>
            </section>
        }
    };
    html! {
        <Modal title={words::plain("page-library")} send={props.send.clone()}>
            { view_ways_on(&rows, &progress, &props.send) }
            <>{ for props.editable.then(|| view_new_story(&rows, props)) }</>
            { view_reminder(&progress) }
            <>{ for props.editable.then(|| html! { <DraftList send={props.send.clone()} /> }) }</>
            <nav class="library" aria-label={words::plain("page-library")}>
                { for rows.chunk_by(|a, b| a.protocol == b.protocol).map(group) }
            </nav>
        </Modal>
    }
}

/// The buttons for the playground of a protocol, and for a run in which nothing is prepared.
fn view_own_runs(send: &Callback<UserAction>, protocol: &'static str) -> Html {
    let open = |scene: &'static str| {
        let send = send.clone();
        Callback::from(move |_: MouseEvent| open_scenario(&send, protocol, scene))
    };
    html! {
        <>
            <button type="button" class="own-run own-playground" onclick={open(SCENE)}>
                <b>{ words::plain("page-playground-go") }</b>
                <small>{ words::plain("page-playground-about") }</small>
            </button>
            <button type="button" class="own-run" onclick={open(NO_SCENE)}>
                { words::plain("page-library-own-run") }
            </button>
        </>
    }
}

/// The button that opens the editor on a new run of the open protocol, or else of the first one.
fn view_new_story(rows: &[LibraryRow], props: &Props) -> Html {
    let open = rows.iter().find(|row| row.protocol == props.open_scenario.0);
    let Some(protocol) = open.or(rows.first()).map(|row| row.protocol) else {
        return Html::default();
    };
    let send = props.send.clone();
    let onclick = move |_: MouseEvent| {
        let mut request = ScenarioRequest::library(protocol, NO_SCENE);
        request.opens_editor = true;
        send.emit(UserAction::ShowDialog(None));
        send.emit(UserAction::Request(request));
    };
    html! {
        <div class="ways-on">
            <button type="button" {onclick}>
                <b>{ words::plain("page-new-story") }</b>
                <small>{ words::plain("page-new-story-about") }</small>
            </button>
        </div>
    }
}

/// That the browser may delete the progress, if there is any.
fn view_reminder(progress: &Progress) -> Html {
    html! {
        if keeper() == Keeper::Browser && !progress.is_empty() {
            <UnlessPersistent>
                <p class="warning">{ words::plain("page-library-at-risk") }</p>
            </UnlessPersistent>
        }
    }
}

/// The way to the courses, and to the story with which the reader can go on.
fn view_ways_on(rows: &[LibraryRow], progress: &Progress, send: &Callback<UserAction>) -> Html {
    let go_on = story_to_go_on(rows, progress).map(|row| {
        let (send, protocol, scene) = (send.clone(), row.protocol, row.id);
        let onclick = move |_: MouseEvent| open_scenario(&send, protocol, scene);
        html! {
            <button type="button" {onclick}>
                <b>{ words::say("page-library-go-on",
                    &[("title", words::translated(&row.title).into())]) }</b>
                <small>{ protocol_title(protocol) }</small>
            </button>
        }
    });
    let practice = |_| UserAction::Request(ScenarioRequest::link(PRACTICE_LINK.to_owned()));
    let courses = |_| UserAction::Request(ScenarioRequest::link(COURSES_LINK.to_owned()));
    let own_diagram = |_| UserAction::Request(ScenarioRequest::link(diagram::LINK.to_owned()));
    let own_code = |_| UserAction::Request(ScenarioRequest::link(code::LINK.to_owned()));
    html! {
        <div class="ways-on">
            <button type="button" onclick={send.reform(courses)}>
                <b>{ words::plain("page-courses") }</b>
                <small>{ words::plain("page-courses-about") }</small>
            </button>
            <button type="button" onclick={send.reform(practice)}>
                <b>{ words::plain("page-practice") }</b>
                <small>{ words::plain("page-practice-about") }</small>
            </button>
            <button type="button" onclick={send.reform(own_code)}>
                <b>{ words::plain("page-own-code") }</b>
                <small>{ words::plain("page-own-code-about") }</small>
            </button>
            <button type="button" onclick={send.reform(own_diagram)}>
                <b>{ words::plain("page-own-diagram") }</b>
                <small>{ words::plain("page-own-diagram-about") }</small>
            </button>
            <>{ for go_on }</>
        </div>
    }
}

/// The first story that was begun and is not done, or else the next on the path after the last one
/// that is done.
fn story_to_go_on<'a>(rows: &'a [LibraryRow], progress: &Progress) -> Option<&'a LibraryRow> {
    let standing = |row: &LibraryRow| progress.library_standing(row.protocol, row.id);
    let begun = rows.iter().find(|row| standing(row).is_begun && !standing(row).is_done);
    begun.or_else(|| {
        let last = rows.iter().rposition(|row| standing(row).is_done)?;
        let mut others = rows[last..].iter().chain(&rows[..last]);
        others.find(|row| row.in_path && !standing(row).is_done)
    })
}

fn open_scenario(send: &Callback<UserAction>, protocol: &str, scene: &str) {
    // Closed first: a message that the protocol cannot be loaded would be behind the dialog.
    send.emit(UserAction::ShowDialog(None));
    send.emit(UserAction::Request(ScenarioRequest::library(protocol, scene)));
}

fn scenario(props: &Props, row: &LibraryRow, is_done: bool) -> Html {
    let (protocol, scene) = (row.protocol, row.id);
    let send = props.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| open_scenario(&send, protocol, scene));
    let open = props.open_scenario == (protocol, row.title.clone());
    let [title, summary] = [&row.title, &row.summary].map(|it| words::translated(it));
    let done = is_done.then(|| words::plain("page-library-done"));
    let done = done.map(|done| html! { <span class="visually-hidden">{ " " }{ done }</span> });
    html! {
        <li>
            <button type="button" {onclick} title={summary.to_owned()}
                aria-current={open.then_some("true")}>
                <i class={classes!("dot", is_done.then_some("done"))}></i>
                <span>{ title }<>{ for done }</><small>{ summary }</small></span>
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_group_of_the_open_protocol_is_expanded_however_it_was_opened() {
        let groups = ToggledGroups { open_protocol: "raft", protocols: vec![] };
        assert!(groups.is_expanded("raft", "raft") && !groups.is_expanded("paxos", "raft"));
        // The user expands the group of Paxos and opens one of its scenarios.
        let groups = groups.toggle("paxos", "raft");
        assert!(groups.is_expanded("raft", "raft") && groups.is_expanded("paxos", "raft"));
        assert!(groups.is_expanded("paxos", "paxos") && !groups.is_expanded("raft", "paxos"));
        // A group can be collapsed again, also that of the open protocol.
        let groups = groups.toggle("paxos", "paxos");
        assert!(!groups.is_expanded("paxos", "paxos") && !groups.is_expanded("raft", "paxos"));
        assert!(groups.toggle("paxos", "paxos").is_expanded("paxos", "paxos"));
    }
}
