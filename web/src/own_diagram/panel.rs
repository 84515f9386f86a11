//! The panel beside the figure: the text, and a button for everything that can be drawn.

use super::editor::{Editor, Msg};
use crate::base::words::{self, TextArgument};
use crate::state::diagram_drafts::DiagramText;
use faultline_picture::event_diagram::Relation;
use faultline_scenario::diagram::{Clock, Edit, Event as DiagramEvent, Spot};
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

/// Examples of lines, each with the id of its explanation.
const SYNTAX: [(&str, &str); 7] = [
    ("p1: a . b", "syntax-process"),
    ("b -> c: m1", "syntax-message"),
    ("note a: x = 1", "syntax-note"),
    ("title: Figure 1", "syntax-heading"),
    ("cut: b c e", "syntax-cut"),
    ("ask: vector f", "syntax-ask"),
    ("sequenceDiagram", "syntax-sequence"),
];

pub(super) fn say(id: &str, arguments: &[(&str, &str)]) -> String {
    let arguments: Vec<(&str, TextArgument)> =
        arguments.iter().map(|(name, text)| (*name, (*text).into())).collect();
    words::say(&["diagram-editor-", id].concat(), &arguments)
}

fn plain(id: &str) -> String {
    say(id, &[])
}

fn button(link: &Scope<Editor>, text: String, msg: Msg, is_enabled: bool) -> Html {
    let onclick = link.callback(move |_| msg.clone());
    html! { <button type="button" {onclick} disabled={!is_enabled}>{ text }</button> }
}

/// A list from which the user chooses a change. It is made when they press the button, so that the
/// arrow keys can pass over the other choices.
fn choice(link: &Scope<Editor>, id: &str, options: Vec<(String, Edit)>) -> Html {
    let (texts, edits): (Vec<_>, Vec<_>) = options.into_iter().unzip();
    let list = NodeRef::default();
    let chosen = list.clone();
    let onclick = link.batch_callback(move |_| {
        let index = usize::try_from(chosen.cast::<HtmlSelectElement>()?.selected_index()).ok()?;
        edits.get(index).cloned().map(Msg::Edit)
    });
    let option = |(index, text): (usize, &String)| {
        html! { <option selected={index == 0}>{ text }</option> }
    };
    html! {
        <div class="diagram-row" hidden={texts.is_empty()}>
            <button type="button" {onclick}>{ plain(id) }</button>
            <select ref={list} aria-label={plain(id)}>
                { for texts.iter().enumerate().map(option) }
            </select>
        </div>
    }
}

impl Editor {
    pub(super) fn view_panel(&self, link: &Scope<Self>) -> Html {
        let oninput = link.callback(|event: InputEvent| {
            Msg::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let (diagram, is_sound) = (&self.diagram, self.mistake.is_none());
        let last = diagram.processes.last().map_or("", String::as_str);
        let remove = say("remove-process", &[("process", last)]);
        let syntax =
            SYNTAX.map(|(line, id)| html! { <><dt>{ line }</dt><dd>{ plain(id) }</dd></> });
        let questions = diagram.possible_questions().into_iter();
        let questions = questions.map(|ask| button(link, ask.text(), Msg::Ask(ask), is_sound));
        // After a mistake, the figure is that of another text.
        let remarks = if is_sound { diagram.remarks() } else { Vec::new() };
        let selected = diagram.selected.first().map(|it| self.view_event(link, diagram.event(it)));
        html! {
            <section class="diagram-panel" aria-labelledby="diagram-heading">
                <h2 id="diagram-heading">{ words::plain("diagram-editor") }</h2>
                <p>{ plain("hint") }</p>
                <textarea rows="7" spellcheck="false" autocapitalize="off" autocomplete="off"
                    aria-label={plain("text")} aria-invalid={(!is_sound).to_string()}
                    aria-describedby="diagram-mistake" value={self.text.typed.clone()} {oninput} />
                <p id="diagram-mistake" class="diagram-mistake" aria-live="polite">
                    { self.mistake.clone().unwrap_or_default() }
                </p>
                if self.is_held {
                    { button(link, plain("draw-held"), Msg::DrawHeld, true) }
                }
                if self.draft.is_unsaved() {
                    <p class="diagram-mistake">{ plain("unsaved") }</p>
                }
                <div class="diagram-remarks" aria-live="polite" hidden={remarks.is_empty()}>
                    { for remarks.iter().map(|remark| html! { <p>{ remark }</p> }) }
                </div>
                <details><summary>{ plain("syntax") }</summary><dl>{ for syntax }</dl></details>
                { self.view_drafts(link) }
                <div class="diagram-row">
                    { button(link, plain("undo"), Msg::Undo, self.history.can_undo()) }
                    { button(link, plain("redo"), Msg::Redo, self.history.can_redo()) }
                    { button(link, plain("clear"), Msg::Clear, true) }
                </div>
                <div class="diagram-row">
                    { button(link, plain("add-process"), Msg::Edit(Edit::AddProcess), true) }
                    { button(link, remove, Msg::Edit(Edit::RemoveProcess),
                        diagram.processes.len() > 1) }
                </div>
                { self.view_shown(link) }
                { selected.unwrap_or_default() }
                <h3>{ plain("ask") }</h3>
                <div class="diagram-row">{ for questions }</div>
                <h3>{ plain("save") }</h3>
                <div class="diagram-row">
                    { button(link, plain("svg"), Msg::Save(".svg"), is_sound) }
                    { button(link, plain("png"), Msg::Save(".png"), is_sound) }
                </div>
            </section>
        }
    }

    fn view_drafts(&self, link: &Scope<Self>) -> Html {
        let open = |text: &DiagramText| button(link, text.name(), Msg::Open(text.clone()), true);
        html! {
            <details class="diagram-drafts" open=true hidden={self.others.is_empty()}>
                <summary>{ plain("drafts") }</summary>
                <div>{ for self.others.iter().map(open) }</div>
            </details>
        }
    }

    fn view_shown(&self, link: &Scope<Self>) -> Html {
        let toggle = |id: &str, is_on: bool, edit: Edit| {
            html! {
                <button type="button" aria-pressed={is_on.to_string()}
                    onclick={link.callback(move |_| Msg::Edit(edit.clone()))}>{ plain(id) }</button>
            }
        };
        let clocks = [Clock::Lamport, Clock::Vector].map(|clock| {
            let is_on = self.diagram.clock == Some(clock);
            toggle(clock.id(), is_on, Edit::Show((!is_on).then_some(clock)))
        });
        html! {
            <>
                <h3>{ plain("show") }</h3>
                <div class="diagram-row">
                    { for clocks }{ toggle("cut", self.diagram.cut.is_some(), Edit::ToggleCut) }
                </div>
            </>
        }
    }

    /// What can be done with the selected event.
    fn view_event(&self, link: &Scope<Self>, event: &DiagramEvent) -> Html {
        let (diagram, name) = (&self.diagram.as_drawn(), &event.name);
        let others = || diagram.events.iter().filter(|other| other.name != *name);
        let compared =
            others().map(|it| (it.name.clone(), Edit::Select(vec![name.clone(), it.name.clone()])));
        let send_to = |spot| Edit::AddMessage(Spot::Event(name.clone()), spot);
        let processes = diagram.processes.iter().enumerate().filter(|(it, _)| *it != event.process);
        let new = processes.map(|(process, title)| {
            let free = diagram.events_of(process).next_back().map_or(0, |last| last.column + 1);
            (say("new-event", &[("process", title)]), send_to(Spot::Free(process, free as f32)))
        });
        let existing = others()
            .filter(|it| it.process != event.process && it.relation_to(event) != Relation::Before)
            .map(|it| (it.name.clone(), send_to(Spot::Event(it.name.clone()))));
        let messages = diagram.messages.iter().filter(|it| it.from == *name || it.to == *name);
        let removals = messages.map(|it| {
            let edit = Edit::RemoveMessage(it.from.clone(), it.to.clone());
            button(link, say("remove-message", &[("message", &it.name())]), Msg::Edit(edit), true)
        });
        let about = [("event", name.as_str()), ("process", &diagram.processes[event.process])];
        let remove = Msg::Edit(Edit::RemoveEvent(name.clone()));
        html! {
            <>
                <h3>{ say("event", &about) }</h3>
                { choice(link, "compare", compared.collect()) }
                { choice(link, "send", new.chain(existing).collect()) }
                <div class="diagram-row">
                    { button(link, say("remove-event", &about), remove, true) }<>{ for removals }</>
                </div>
            </>
        }
    }
}
