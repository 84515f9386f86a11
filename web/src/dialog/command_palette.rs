//! The command palette: finds concepts, scenarios, nodes and commands by name.

use super::Modal;
use crate::actions::concepts_page::ConceptsPage;
use crate::actions::early_keys;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Dialog, LowerView, Selection, Tab, Tool, UserAction};
use crate::base::lab::{Command, Input, Session, library, protocol_title};
use crate::base::words::{self, TextArgument};
use crate::glossary;
use crate::state::lab_handle::LabHandle;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How many results are shown.
const RESULTS_MAX: usize = 12;

/// Something that can be found.
#[derive(Clone)]
pub(crate) struct PaletteEntry {
    pub(crate) name: String,
    /// More words by which it is found, which are not shown.
    pub(crate) about: String,
    /// What choosing it does.
    pub(crate) action: UserAction,
}

impl PaletteEntry {
    /// An entry that is found by its name alone.
    pub(crate) fn new(name: String, action: UserAction) -> Self {
        Self { name, about: String::new(), action }
    }
}

/// What the dialog is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// Lists everything that can be found.
    pub(crate) entries: Callback<(), Vec<PaletteEntry>>,
    pub(crate) send: Callback<UserAction>,
}

/// What the keys have done that were pressed before the palette was shown.
#[derive(Default, PartialEq, Debug)]
struct TypedAhead {
    text: String,
    /// How many results the highlight has moved down.
    down: isize,
    enter: bool,
}

impl TypedAhead {
    fn of(keys: &[String]) -> Self {
        let mut typed = Self::default();
        for key in keys {
            match key.as_str() {
                "ArrowDown" => typed.down += 1,
                "ArrowUp" => typed.down -= 1,
                "Enter" => typed.enter = true,
                "Backspace" => {
                    typed.text.pop();
                    typed.down = 0;
                }
                letter => {
                    typed.text.push_str(letter);
                    typed.down = 0;
                }
            }
        }
        typed
    }
}

/// A text field and the entries that match the text. Enter chooses the highlighted one.
#[component]
pub(crate) fn CommandPalette(props: &Props) -> Html {
    let typed = use_state(|| TypedAhead::of(&early_keys::take()));
    let query = use_state(|| typed.text.clone());
    let mut results = props.entries.emit(());
    results.retain(|entry| matches(&[&*entry.name, " ", &*entry.about].concat(), &query));
    // What has all words in its name comes first.
    let (by_name, by_text): (Vec<_>, Vec<_>) =
        results.into_iter().partition(|entry| matches(&entry.name, &query));
    let mut results = [by_name, by_text].concat();
    let more = results.len().saturating_sub(RESULTS_MAX);
    results.truncate(RESULTS_MAX);
    let highlighted = use_state(|| typed.down.rem_euclid(results.len().max(1) as isize) as usize);
    let oninput = {
        let (query, highlighted) = (query.clone(), highlighted.clone());
        Callback::from(move |event: InputEvent| {
            let field: Option<HtmlInputElement> =
                event.target().and_then(|field| field.dyn_into().ok());
            query.set(field.map(|field| field.value()).unwrap_or_default());
            highlighted.set(0);
        })
    };
    let choose = {
        let send = props.send.clone();
        move |action: UserAction| {
            send.emit(UserAction::ShowDialog(None));
            send.emit(action);
        }
    };
    let chosen = results.get(*highlighted).filter(|_| typed.enter).map(|it| it.action.clone());
    use_effect_with((), {
        let choose = choose.clone();
        move |()| chosen.into_iter().for_each(choose)
    });
    let onkeydown = {
        let (highlighted, choose) = (highlighted.clone(), choose.clone());
        let actions: Vec<UserAction> = results.iter().map(|entry| entry.action.clone()).collect();
        Callback::from(move |event: KeyboardEvent| {
            let count = actions.len().max(1);
            match event.key().as_str() {
                "ArrowDown" => highlighted.set((*highlighted + 1) % count),
                "ArrowUp" => highlighted.set((*highlighted + count - 1) % count),
                "Enter" => actions.get(*highlighted).cloned().into_iter().for_each(&choose),
                _ => return,
            }
            event.prevent_default();
        })
    };
    let row = |(index, entry): (usize, &PaletteEntry)| {
        let (choose, action) = (choose.clone(), entry.action.clone());
        let onclick = Callback::from(move |_: MouseEvent| choose(action.clone()));
        let current = index == *highlighted;
        html! {
            <li key={index} id={format!("palette-result-{index}")} role="option" {onclick}
                class={classes!(current.then_some("current"))}
                aria-selected={current.to_string()}>{ &entry.name }</li>
        }
    };
    html! {
        <Modal title={words::plain("page-find")} send={props.send.clone()}>
            <input type="search" class="palette-input" role="combobox" autofocus=true
                autocomplete="off" aria-expanded="true" aria-controls="palette-results"
                aria-activedescendant={format!("palette-result-{}", *highlighted)}
                aria-label={words::plain("page-find-hint")} {oninput} {onkeydown}
                value={(*query).clone()} placeholder={words::plain("page-find-hint")} />
            <ul id="palette-results" class="palette-results" role="listbox"
                aria-label={words::plain("page-find")}>
                { for results.iter().enumerate().map(row) }
            </ul>
            <p class="secondary-text" hidden={!results.is_empty()}>
                { words::plain("page-find-nothing") }
            </p>
            { words::and_more(more) }
        </Modal>
    }
}

/// Whether a text contains every word of the query, in any order. Ignores the case of ASCII letters
/// only: names are English, and the tables for other scripts are larger than this dialog.
fn matches(text: &str, query: &str) -> bool {
    let text = text.to_ascii_lowercase();
    query.to_ascii_lowercase().split_whitespace().all(|word| text.contains(word))
}

/// Everything that can be found from a run: commands, nodes, concepts and scenarios. Commands that
/// change the run are left out unless it is `editable`.
pub(crate) fn palette_entries(lab: &LabHandle, editable: bool) -> Vec<PaletteEntry> {
    let holding = lab.read(Session::scene).holding;
    let hold_word = if holding { "page-find-release" } else { "page-find-hold" };
    let commands = [
        ("page-play", UserAction::Do(Command::Play)),
        ("page-pause", UserAction::Do(Command::Pause)),
        ("page-next-mark", UserAction::Do(Command::NextMark)),
        ("page-previous-mark", UserAction::Do(Command::PreviousMark)),
        ("page-start", UserAction::Do(Command::Start)),
        ("page-end", UserAction::Do(Command::End)),
        ("page-find-cut", UserAction::PickTool(Some(Tool::Cut))),
        ("page-find-crash", UserAction::PickTool(Some(Tool::Crash))),
        ("page-find-request", UserAction::PickTool(Some(Tool::Request))),
        (hold_word, UserAction::Do(Command::Intervene(Input::Hold { on: !holding }))),
        ("page-hint-heal", UserAction::Do(Command::Intervene(Input::Heal))),
        ("page-sides", UserAction::ShowDialog(Some(Dialog::Partition))),
        ("page-space-time", UserAction::ShowView(Some(LowerView::SpaceTime))),
        ("page-logs", UserAction::ShowView(Some(LowerView::Logs))),
        ("page-clients", UserAction::ShowView(Some(LowerView::Clients))),
        ("page-chart", UserAction::ShowView(Some(LowerView::Chart))),
        ("page-find-compare", UserAction::ShowView(Some(LowerView::Comparison))),
        ("page-settings", UserAction::OpenTab(Some(Tab::Settings))),
        ("page-settings-break", UserAction::OpenTab(Some(Tab::Settings))),
        ("page-many-runs", UserAction::OpenTab(Some(Tab::ManyRuns))),
        ("page-find-thousand", UserAction::OpenTab(Some(Tab::ManyRuns))),
        ("page-find-write", UserAction::OpenTab(Some(Tab::Story))),
        ("page-share-title", UserAction::ShowDialog(Some(Dialog::Share))),
        ("page-full-screen", UserAction::FullScreen),
        ("page-help", UserAction::ShowDialog(Some(Dialog::Help))),
    ];
    let allowed = |(_, action): &(&str, UserAction)| editable || !action.intervenes();
    let commands = commands.into_iter().filter(allowed);
    let commands = commands.map(|(word, action)| PaletteEntry::new(words::plain(word), action));
    let nodes = lab.read(Session::scene).nodes.into_iter().map(|node| {
        let name = [("node", TextArgument::from(node.id.to_string()))];
        let action = UserAction::Select(Some(Selection::Node(node.id)));
        PaletteEntry::new(words::say("page-find-select", &name), action)
    });
    let conditions = if editable { lab.read(Session::stop_conditions) } else { Vec::new() };
    let until = conditions.into_iter().map(|(text, condition)| {
        let name = words::plain("page-run-until").replace('…', &text);
        PaletteEntry::new(name, UserAction::Do(Command::RunUntil(condition)))
    });
    let settings = if editable { lab.read(Session::setting_names) } else { Vec::new() };
    let settings = settings.into_iter().map(|name| {
        let name = [&words::plain("page-settings"), " · ", &name].concat();
        PaletteEntry::new(name, UserAction::OpenTab(Some(Tab::Settings)))
    });
    commands.chain(settings).chain(until).chain(nodes).chain(other_pages()).collect()
}

/// All concepts, once the map is there, and all scenarios of the library.
pub(crate) fn other_pages() -> impl Iterator<Item = PaletteEntry> {
    let concepts = glossary::map().into_iter().flat_map(|map| &map.concepts).map(|concept| {
        let name = [&words::plain("page-concept"), " · ", &concept.title].concat();
        let page = ConceptsPage::Concept(concept.id.clone());
        let terms = concept.terms.iter().flat_map(|term| &term.words);
        let words: Vec<&str> = concept.words.iter().chain(terms).map(String::as_str).collect();
        let about = [&concept.sentence, " ", &*words.join(" ")].concat();
        let action = UserAction::Request(ScenarioRequest::link(page.fragment()));
        PaletteEntry { name, about, action }
    });
    let scenarios = library().into_iter().map(|row| {
        let name = [&protocol_title(row.protocol), " · ", &row.title].concat();
        let action = UserAction::Request(ScenarioRequest::library(row.protocol, row.id));
        PaletteEntry { name, about: row.summary, action }
    });
    concepts.chain(scenarios)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_matches_if_it_contains_every_word_of_the_query() {
        assert!(super::matches("Raft · A leader crashes", "crash raft"));
        assert!(!super::matches("Raft · A leader crashes", "crash paxos"));
        assert!(super::matches("anything", " "));
    }
}
