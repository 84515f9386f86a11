//! The state of the editor. The text is the only source: drawing rewrites it, and undo restores it.

use super::Props;
use super::board::Board;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::link;
use crate::base::words;
use crate::browser::browser_storage::{local_storage, save_work};
use crate::browser::clock::now_ms;
use crate::dialog::picture_export::{save_as_png, theme};
use crate::opening::local_files;
use faultline_lab::diagram::{self, Ask, Diagram, Edit};
use gloo::events::{EventListener, EventListenerOptions};
use std::mem::replace;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The browser keeps the last text that could be drawn, and what was typed after it.
const DRAWN_KEY: &str = "faultline-diagram";
const TYPED_KEY: &str = "faultline-diagram-typed";
/// How many changes can be undone.
const UNDO_MAX: usize = 200;
/// Typing without a longer pause than this is undone in one step.
const PAUSE_MS: f64 = 800.0;
/// How many pixels a PNG has for each pixel of the figure, and at most in its width.
const SHARPNESS: f64 = 2.0;
const PNG_WIDTH_MAX: f64 = 8_000.0;

/// The editor. Every scenario that is opened gets a new one.
#[derive(Default)]
pub(super) struct Editor {
    pub(super) text: String,
    /// The last text without a mistake, and its diagram.
    drawn: String,
    pub(super) diagram: Rc<Diagram>,
    /// What is wrong with the text.
    pub(super) mistake: Option<String>,
    /// Why the last thing that the user asked for was not done.
    refusal: Option<String>,
    pub(super) undo: Vec<String>,
    pub(super) redo: Vec<String>,
    typed_at_ms: Option<f64>,
    /// The text of another diagram, on which the user worked before this one was opened.
    pub(super) earlier: Option<String>,
    /// Whether the user has drawn or typed. Only then does this diagram replace the stored one.
    is_own: bool,
    _keys: Option<EventListener>,
}

#[derive(Clone)]
pub(super) enum Msg {
    Typed(String),
    Edit(Edit),
    Undo,
    Redo,
    Clear,
    Restore,
    Ask(Ask),
    /// Saves the figure in a file with this ending.
    Save(&'static str),
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let text = ctx.props().lab.read(|session| diagram::text_of(session).to_owned());
        let mut editor = Self { text, ..Self::default() };
        editor.read();
        if ctx.props().editable {
            editor._keys = Some(listen_for_undo(ctx.link().callback(|msg: Msg| msg)));
            let stored = |key| local_storage()?.get_item(key).ok()?;
            editor.earlier = stored(TYPED_KEY).filter(|typed| *typed != editor.text);
            // After a reload the address has the diagram, but not a line that was half typed.
            editor.is_own = stored(DRAWN_KEY).as_ref() == Some(&editor.text);
            if let Some(typed) = editor.earlier.take_if(|_| editor.is_own) {
                editor.change(typed);
                editor.read();
            }
        }
        editor
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let (before, typed_at_ms) = (self.text.clone(), self.typed_at_ms.take());
        let Props { send, editable, .. } = ctx.props();
        self.refusal = None;
        self.is_own |=
            !matches!(msg, Msg::Edit(Edit::Select(_) | Edit::Show(_)) | Msg::Ask(_) | Msg::Save(_));
        match msg {
            Msg::Typed(text) => {
                match typed_at_ms.is_some_and(|time| now_ms() - time < PAUSE_MS) {
                    true => self.text = text,
                    false => self.change(text),
                }
                self.typed_at_ms = Some(now_ms());
            }
            Msg::Edit(_) if self.mistake.is_some() => {
                self.refusal = Some(words::plain("diagram-editor-fix-first"));
            }
            Msg::Edit(edit) => match self.diagram.edited(edit) {
                Ok(changed) if changed == *self.diagram => {}
                Ok(changed) => self.change(changed.text()),
                Err(reason) => self.refusal = Some(reason),
            },
            Msg::Undo => self.redo.extend(self.undo.pop().map(|it| replace(&mut self.text, it))),
            Msg::Redo => self.undo.extend(self.redo.pop().map(|it| replace(&mut self.text, it))),
            Msg::Clear => self.change("p1:\np2:\np3:\n".to_owned()),
            Msg::Restore => self.earlier.take().into_iter().for_each(|text| self.change(text)),
            Msg::Ask(ask) => match self.diagram.question(&ask) {
                Ok(story) => {
                    send.emit(UserAction::Request(ScenarioRequest::link(link::encode(&story))));
                }
                Err(error) => self.refusal = Some(error.to_string()),
            },
            Msg::Save(ending) => self.save(ending, send.clone()),
        }
        if self.text != before {
            self.read();
            if *editable {
                self.keep(send);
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
    fn change(&mut self, text: String) {
        self.undo.push(replace(&mut self.text, text));
        self.undo.drain(..self.undo.len().saturating_sub(UNDO_MAX));
        self.redo.clear();
    }

    /// Draws the text. If it has a mistake, the figure stays as it was.
    fn read(&mut self) {
        let read = Diagram::read(&self.text);
        self.mistake = read.as_ref().err().map(ToString::to_string);
        if let Ok(diagram) = read {
            (self.diagram, self.drawn) = (Rc::new(diagram), self.text.clone());
        }
    }

    /// Stores the text, and gives the diagram to the page for its address and for sharing.
    fn keep(&self, send: &Callback<UserAction>) {
        if self.is_own {
            // Without storage, the address still has the diagram.
            let _ =
                save_work(DRAWN_KEY, &self.drawn).and_then(|()| save_work(TYPED_KEY, &self.text));
        }
        if let Ok(scenario) = diagram::scenario(&self.text) {
            send.emit(UserAction::PlayInstead(Box::new(scenario)));
        }
    }

    fn save(&self, ending: &'static str, send: Callback<UserAction>) {
        let title = Some(self.diagram.title.as_str()).filter(|title| !title.is_empty());
        let name = local_files::file_name(title.unwrap_or(diagram::PROTOCOL), ending);
        let svg = self.diagram.svg(None, theme());
        let sharpness = SHARPNESS.min(PNG_WIDTH_MAX / f64::from(self.diagram.slide_size().x));
        spawn_local(async move {
            let saved = match ending {
                ".png" => save_as_png(&name, &svg, sharpness).await,
                _ => local_files::save(&name, &svg),
            };
            if saved.is_none() {
                send.emit(UserAction::Banner(Some(words::plain("page-cannot-save"))));
            }
        });
    }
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
