//! The state of the editor. The text is the only source: drawing rewrites it, and undo restores it.

use super::Props;
use super::board::Board;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::browser::crash_guard::{CrashGuard, has_crashed};
use crate::dialog::picture_export::{save_as_png, theme};
use crate::dialog::typeface::with_typeface;
use crate::opening::local_files;
use crate::state::diagram_drafts::{self, DiagramText};
use crate::state::drafts::{DraftKind, OpenDraft};
use crate::state::undo_history::{Step, UndoHistory};
use faultline_lab::drawing::diagram_svg;
use faultline_scenario::diagram::{self, Ask, Diagram, Edit};
use faultline_scenario::link;
use gloo::events::{EventListener, EventListenerOptions};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What *Clear* begins a new diagram with.
const BLANK: &str = "p1:\np2:\np3:\n";
/// Typing without a longer pause than this is undone in one step.
const PAUSE_MS: f64 = 800.0;
/// How many pixels a PNG has for each pixel of the figure, and at most in its width.
const SHARPNESS: f64 = 2.0;
const PNG_WIDTH_MAX: f64 = 8_000.0;

/// The editor. Every scenario that is opened gets a new one.
pub(super) struct Editor {
    pub(super) text: DiagramText,
    pub(super) diagram: Rc<Diagram>,
    /// What is wrong with the text.
    pub(super) mistake: Option<String>,
    /// Why the last thing that the user asked for was not done.
    refusal: Option<String>,
    pub(super) history: UndoHistory<DiagramText>,
    typed_at_ms: Option<f64>,
    pub(super) draft: OpenDraft,
    /// The user's other diagrams, as they were when this one was opened.
    pub(super) others: Vec<DiagramText>,
    /// Whether the text is not drawn until the user asks for that, because it has crashed the page.
    pub(super) is_held: bool,
    guard: Option<CrashGuard>,
    _keys: Option<EventListener>,
}

#[derive(Clone)]
pub(super) enum Msg {
    Typed(String),
    Edit(Edit),
    Undo,
    Redo,
    Clear,
    /// Opens one of the user's diagrams.
    Open(DiagramText),
    /// Draws a text that has crashed the page.
    DrawHeld,
    Ask(Ask),
    /// Saves the figure in a file with this ending.
    Save(&'static str),
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { lab, editable, .. } = ctx.props();
        let text =
            lab.read(|session| DiagramText::new(&session.timeline().opened_scenario().program));
        let mut editor = Self {
            draft: OpenDraft::new(DraftKind::Diagram, text.to_draft()),
            diagram: Rc::new(Diagram::read(&text.drawn).unwrap_or_default()),
            text,
            mistake: None,
            refusal: None,
            history: UndoHistory::default(),
            typed_at_ms: None,
            others: Vec::new(),
            is_held: false,
            guard: None,
            _keys: editable.then(|| listen_for_undo(ctx.link().callback(|msg: Msg| msg))),
        };
        if *editable {
            editor.open_draft();
        }
        editor
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { send, editable, .. } = ctx.props();
        self.refusal = None;
        let is_work = match &msg {
            Msg::Edit(edit) => !only_looks(edit),
            other => matches!(other, Msg::Typed(_)),
        };
        if let Some(step) = self.apply(msg, send) {
            self.follow(step, *editable);
            if *editable && is_work && step == Step::Replacement {
                self.draft.keep();
            }
            if *editable && !self.is_held {
                self.give_to_page(ctx);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (editable, mut findings) = (ctx.props().editable, self.diagram.findings());
        if findings.is_empty() {
            findings.push(words::plain("diagram-editor-select-hint"));
        }
        html! {
            <main class={classes!("own-diagram", editable.then_some("editable"))}>
                <div class="diagram-figure">
                    <Board diagram={Rc::clone(&self.diagram)} {editable}
                        edit={ctx.link().callback(Msg::Edit)} />
                    <div class="diagram-findings" role="status" tabindex="0">
                        <p class="diagram-mistake">{ self.refusal.clone().unwrap_or_default() }</p>
                        <p>{ findings.join(" ") }</p>
                    </div>
                </div>
                <>{ for editable.then(|| self.view_panel(ctx.link())) }</>
            </main>
        }
    }
}

impl Editor {
    /// Goes on with the draft of the diagram that the page has opened, if there is one. The address
    /// has that diagram, but not a line that was half typed.
    fn open_draft(&mut self) {
        let drafts: Vec<DiagramText> =
            diagram_drafts::all().into_iter().map(|(_, text)| text).collect();
        if !drafts.contains(&self.text)
            && let Some(draft) = drafts.into_iter().find(|draft| draft.drawn == self.text.drawn)
        {
            self.set(draft, Step::Edit);
        } else {
            // The page has read this text without a crash.
            self.guard = Some(CrashGuard::new(&self.text.drawn));
        }
        self.follow(Step::Replacement, true);
    }

    /// Returns the step if the text has to be read again.
    fn apply(&mut self, msg: Msg, send: &Callback<UserAction>) -> Option<Step> {
        let typed_at_ms = self.typed_at_ms.take();
        let refusal = match msg {
            Msg::Typed(typed) => {
                self.typed_at_ms = Some(now_ms());
                if replaces_all(&self.text.typed, &typed) {
                    return self.set(DiagramText { typed, ..self.text.clone() }, Step::Replacement);
                } else if typed_at_ms.is_some_and(|time| now_ms() - time < PAUSE_MS) {
                    self.text.typed = typed;
                    return Some(Step::Edit);
                }
                return self.set(DiagramText { typed, ..self.text.clone() }, Step::Edit);
            }
            Msg::Edit(_) if self.mistake.is_some() => words::plain("diagram-editor-fix-first"),
            Msg::Edit(edit) => {
                // Looking around in an example, or in someone else's diagram, makes no draft of it.
                let is_other = only_looks(&edit) && self.draft.id().is_none();
                let step = if is_other || self.is_lossy() { Step::Replacement } else { Step::Edit };
                match self.diagram.edited(edit) {
                    Ok(changed) if changed == *self.diagram => return None,
                    Ok(changed) => return self.set(DiagramText::new(&changed.text()), step),
                    Err(reason) => reason,
                }
            }
            Msg::Undo => return self.history.undo(&mut self.text),
            Msg::Redo => return self.history.redo(&mut self.text),
            Msg::Clear => return self.set(DiagramText::new(BLANK), Step::Replacement),
            Msg::Open(text) => return self.set(text, Step::Replacement),
            Msg::DrawHeld => {
                self.is_held = false;
                return Some(Step::Edit);
            }
            Msg::Ask(ask) => match self.diagram.question(&ask) {
                Ok(story) => {
                    send.emit(UserAction::Request(ScenarioRequest::link(link::encode(&story))));
                    return None;
                }
                Err(error) => error.to_string(),
            },
            Msg::Save(ending) => {
                self.save(ending, send.clone());
                return None;
            }
        };
        self.refusal = Some(refusal);
        None
    }

    /// Whether drawing, which rewrites the text, would lose comments or another notation.
    fn is_lossy(&self) -> bool {
        let (text, rewritten) = (&self.text.drawn, self.diagram.text());
        let is_lost = |line: &str| line.trim().starts_with('#') && !rewritten.contains(line.trim());
        text.lines().any(is_lost)
            || !self.diagram.remarks().is_empty()
            || replaces_all(text, &rewritten)
    }

    /// Returns the step, unless the text is the same.
    fn set(&mut self, text: DiagramText, step: Step) -> Option<Step> {
        if text == self.text {
            return None;
        }
        self.history.push(std::mem::replace(&mut self.text, text), step);
        Some(step)
    }

    /// Draws the text to which a step has led, and keeps it if it is the user's.
    fn follow(&mut self, step: Step, editable: bool) {
        if !editable {
            return self.draw();
        }
        if step == Step::Replacement {
            self.is_held = has_crashed(&self.text.drawn);
        }
        self.guard = None;
        if self.is_held {
            self.mistake = Some(words::plain("diagram-editor-held"));
        } else {
            CrashGuard::new(&self.text.drawn).run(|| self.draw());
            self.guard = Some(CrashGuard::new(&self.text.drawn));
        }
        self.draft.follow(step, self.text.to_draft());
        if step == Step::Replacement {
            let drafts = diagram_drafts::all().into_iter().map(|(_, text)| text);
            self.others = drafts.filter(|text| *text != self.text).collect();
        }
    }

    /// If the typed text has a mistake, the figure shows the last one that had none.
    fn draw(&mut self) {
        let read = Diagram::read(&self.text.typed);
        self.mistake = read.as_ref().err().map(ToString::to_string);
        if read.is_ok() {
            self.text.drawn.clone_from(&self.text.typed);
        }
        if let Ok(diagram) = read.or_else(|_| Diagram::read(&self.text.drawn)) {
            self.diagram = Rc::new(diagram);
        }
    }

    /// Gives the diagram to the page, for its address and for sharing.
    fn give_to_page(&self, ctx: &Context<Self>) {
        let Props { lab, send, .. } = ctx.props();
        if lab.read(|session| session.timeline().opened_scenario().program != self.text.drawn)
            && let Ok(scenario) = diagram::scenario(&self.text.drawn)
        {
            send.emit(UserAction::PlayInstead(Box::new(scenario)));
        }
    }

    fn save(&self, ending: &'static str, send: Callback<UserAction>) {
        let title = Some(self.diagram.title.as_str()).filter(|title| !title.is_empty());
        let name = local_files::file_name(title.unwrap_or(diagram::PROTOCOL), ending);
        let svg = diagram_svg(&self.diagram, None, theme());
        let sharpness = SHARPNESS.min(PNG_WIDTH_MAX / f64::from(self.diagram.slide_size().x));
        spawn_local(async move {
            let saved = match ending {
                ".png" => save_as_png(&name, &svg, sharpness).await,
                _ => local_files::save(&name, &with_typeface(&svg).await),
            };
            if saved.is_none() {
                send.emit(UserAction::Banner(Some(words::plain("page-cannot-save"))));
            }
        });
    }
}

fn only_looks(edit: &Edit) -> bool {
    matches!(edit, Edit::Select(_) | Edit::Show(_))
}

/// Whether none of several lines is left, as when another diagram is pasted over them.
fn replaces_all(before: &str, after: &str) -> bool {
    let lines = || before.lines().filter(|line| !line.trim().is_empty());
    lines().count() > 1 && !lines().any(|line| after.contains(line))
}

/// Takes the keys for undo and redo, and keeps the shortcuts of a run from reaching the page.
fn listen_for_undo(send: Callback<Msg>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&gloo::utils::document(), "keydown", options, move |event| {
        let dialog = gloo::utils::document().query_selector("dialog[open]").ok().flatten();
        let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|_| dialog.is_none()) else {
            return;
        };
        let key = event.key().to_ascii_lowercase();
        let msg = match (event.ctrl_key() || event.meta_key(), key.as_str()) {
            (true, "z") if !event.shift_key() => Msg::Undo,
            (true, "z" | "y") => Msg::Redo,
            (true, _) | (_, "escape" | "?") => return,
            (false, _) => return event.stop_propagation(),
        };
        event.prevent_default();
        event.stop_propagation();
        send.emit(msg);
    })
}
