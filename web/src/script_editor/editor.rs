//! The state of the editor. The text is the only source: each change plays it again, and an action
//! in the picture changes the text.

use super::drafts::{self, OpenScript};
use super::field::{Change, Field, Report};
use super::moments::Moments;
use super::replay::Replay;
use super::{Props, examples, opening, picture_actions, written_down};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::crash_guard::{CrashGuard, has_crashed};
use crate::browser::page_url;
use crate::dialog::script_link::{IsEdited, Unplayable};
use crate::opening::local_files;
use crate::state::lab_handle::LabHandle;
use crate::widgets::frame_loop::place_playhead;
use crate::widgets::playback_controls::PlaybackRefs;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Input;
use faultline_script::Remark;
use faultline_session::Command;
use gloo::timers::callback::{Interval, Timeout};
use std::cell::RefCell;
use yew::prelude::*;

/// While the run plays, the cursor follows it this often.
const FOLLOW_MS: u32 = 100;

/// Sends a message to the editor beside a run. The editor holds that run, so it has to remove this
/// when it closes, or else neither would be freed.
#[derive(Default)]
struct OpenEditor(RefCell<Option<Callback<Msg>>>);

/// The editor.
pub(super) struct Editor {
    pub(super) host: NodeRef,
    field: Option<Field>,
    pub(super) draft: OpenScript,
    /// Whether the script is not played until the user asks for that, because it has crashed the
    /// page. That lasts while they edit it, or else each key could crash the page again.
    pub(super) is_held: bool,
    pub(super) guard: Option<CrashGuard>,
    /// The cursor's line. It is 0 until a new script has been played.
    pub(super) line: usize,
    /// The line at which the cursor was before a reload.
    pub(super) kept_line: Option<usize>,
    pub(super) moments: Moments,
    pub(super) replay: Replay,
    /// The most serious of the remarks that are shown.
    pub(super) problem: Option<Remark>,
    /// The line in which the user is typing.
    pub(super) typed_line: Option<usize>,
    pub(super) pause: Option<Timeout>,
    /// The moment to which the editor has put the run; `None` while it is on its way there.
    pub(super) shown: Option<Time>,
    /// The moment that is shown once the text has been played, in place of that of the cursor.
    pub(super) stays_at: Option<Time>,
    /// The moment of the author's last action in the picture, from which *Play* goes on.
    pub(super) acted_at: Option<Time>,
    /// Runs out when the nodes that are being moved have come to rest.
    pub(super) placing: Option<Timeout>,
    /// The node whose name is being asked for, and what is wrong with the last answer.
    pub(super) renaming: Option<(NodeId, String)>,
    /// What the script lacks of the run that was written down.
    pub(super) lacks: Vec<String>,
    pub(super) playback_refs: PlaybackRefs,
    follower: Option<Interval>,
    pub(super) notice: Option<Notice>,
    pub(super) choose: Callback<String>,
    pub(super) delete: Callback<()>,
    /// What it has put into [`OpenEditor`].
    receive: Callback<Msg>,
}

/// What the editor says below the text.
pub(super) enum Notice {
    Loading(&'static str),
    NotLoaded(&'static str),
    /// Why the last thing that the user asked for was not done.
    Refusal(String),
    /// That another script has taken the place of the text.
    Replaced,
    /// What has happened, for screen readers only.
    Spoken(String),
}

#[derive(Clone)]
pub(super) enum Msg {
    Reported(Report),
    /// Plays the text, once its protocol is there.
    Read,
    NotLoaded(&'static str),
    /// Plays a script that has crashed the page.
    PlayHeld,
    Paused,
    /// Brings the run up to date with the text, and the text with the nodes that were moved.
    Settle,
    AddCaption,
    /// Asks for the name of a node, or stops asking.
    AskName(Option<NodeId>),
    Rename(NodeId, String),
    SetTitle(String),
    HideLacks,
    Follow,
    Intervene(Vec<Input>),
    TimeOut(NodeId),
    /// Writes the line for the view with this id.
    View(&'static str),
    Undo,
    Redo,
    PlayOrPause,
    GoToLine(usize),
    Choose(String),
    Delete,
    Save,
    /// Reloads the page with the text, because the site may have been updated.
    Reload,
}

/// See [`super::ScriptEditorChunk::takes`].
pub(super) fn takes(lab: &LabHandle, action: &UserAction) -> bool {
    let editor = lab.memory::<OpenEditor>().0.borrow().clone().unwrap_or_default();
    // These share or change the run.
    if action.opens_overlay() || action.intervenes() {
        editor.emit(Msg::Settle);
    }
    let msg = match action {
        UserAction::Rename(node) => Msg::AskName(Some(*node)),
        UserAction::Do(Command::Intervene(input)) => Msg::Intervene(vec![input.clone()]),
        UserAction::Do(Command::InterveneAll(inputs)) | UserAction::DoAll(inputs) => {
            Msg::Intervene(inputs.clone())
        }
        UserAction::SetTitle(title) => Msg::SetTitle(title.clone()),
        UserAction::WriteView(view) => Msg::View(view),
        UserAction::TimeOut(node) => Msg::TimeOut(*node),
        UserAction::Do(Command::Undo) => Msg::Undo,
        UserAction::Do(Command::Redo) => Msg::Redo,
        UserAction::PlayOrPause => Msg::PlayOrPause,
        _ => return false,
    };
    editor.emit(msg);
    true
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let receive = ctx.link().callback(|msg: Msg| msg);
        ctx.props().lab.memory::<OpenEditor>().0.replace(Some(receive.clone()));
        let Props { text, lab, .. } = ctx.props();
        lab.memory::<IsEdited>().0.set(true);
        let is_reloaded = drafts::open_text().is_none();
        let kept_line = drafts::kept_line(text).filter(|_| is_reloaded);
        let (mut draft, written) = (OpenScript::new(text.clone()), written_down::take(lab));
        if written.is_some() {
            draft.store_as_new();
        }
        let resumed =
            ctx.props().resumes.then(|| lab.read(|session| session.timeline().moment()).time);
        Self {
            host: NodeRef::default(),
            field: None,
            draft,
            is_held: has_crashed(text),
            guard: None,
            line: 0,
            kept_line,
            moments: Moments::default(),
            replay: Replay::default(),
            problem: None,
            typed_line: None,
            pause: None,
            shown: None,
            stays_at: written.as_ref().map(|written| written.shown).or(resumed),
            acted_at: None,
            placing: None,
            renaming: None,
            lacks: written.map(|written| written.lacks).unwrap_or_default(),
            playback_refs: PlaybackRefs::default(),
            follower: None,
            notice: None,
            choose: ctx.link().callback(Msg::Choose),
            delete: ctx.link().callback(|()| Msg::Delete),
            receive,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let (lab, text) = (&ctx.props().lab, self.draft.text().clone());
        match msg {
            Msg::Reported((line, Some((text, change)))) => self.change(ctx, line, &text, change),
            Msg::Reported((line, None)) => return self.move_cursor(ctx, line),
            Msg::Read => self.read(ctx),
            Msg::NotLoaded(protocol) if opening::missing_protocol(&text) == Some(protocol) => {
                self.notice = Some(Notice::NotLoaded(protocol));
            }
            Msg::NotLoaded(_) => {}
            Msg::PlayHeld => {
                self.is_held = false;
                self.read(ctx);
            }
            Msg::Paused => self.show_remarks(),
            Msg::Settle => return self.settle(ctx),
            Msg::AddCaption => self.add_caption(ctx),
            Msg::AskName(node) => self.renaming = node.map(|node| (node, String::new())),
            Msg::Rename(node, name) => self.rename(ctx, node, &name),
            Msg::SetTitle(title) => self.set_title(ctx, &title),
            Msg::HideLacks => self.lacks.clear(),
            Msg::Follow => return self.follow_run(ctx),
            Msg::Intervene(inputs) => self.add_actions(ctx, &inputs),
            Msg::TimeOut(node) => match lab.read(|it| picture_actions::timeout(it, &text, node)) {
                Some(input) => self.add_actions(ctx, &[input]),
                None => self.notice = Some(Notice::Refusal(words::plain("page-script-no-timer"))),
            },
            Msg::View(view) => self.write_view(view),
            Msg::Undo => self.with_field(|field| field.undo()),
            Msg::Redo => self.with_field(|field| field.redo()),
            Msg::PlayOrPause => self.play_or_pause(ctx),
            Msg::GoToLine(line) => {
                self.with_field(|field| field.move_to(line));
                self.with_field(|field| field.focus());
                self.move_cursor(ctx, line);
            }
            Msg::Choose(text) => self.replace(&text),
            Msg::Delete => {
                self.draft.remove();
                self.replace(examples::blank());
            }
            Msg::Reload => drafts::fragment().iter().for_each(|it| page_url::reload_with(it)),
            Msg::Save => {
                let name = local_files::file_name(&examples::name(&text), ".txt");
                if local_files::save(&name, &text).is_none() {
                    self.notice = Some(Notice::Refusal(words::plain("page-cannot-save")));
                }
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let follow = ctx.link().callback(|()| Msg::Follow);
        let start = || Interval::new(FOLLOW_MS, move || follow.emit(()));
        self.follower = ctx.props().playing.then(|| self.follower.take().unwrap_or_else(start));
        self.follow_run(ctx);
        self.watch_places(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <>{ self.view_text(ctx) }{ self.view_preview(ctx) }</> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        place_playhead(&ctx.props().lab, &self.playback_refs, self.moments.reach().0);
        if self.line > 0 {
            drafts::keep_line(self.line);
        }
        if let Some(host) = self.host.cast().filter(|_| first) {
            self.field = Field::open(&host, self.draft.text(), ctx.link().callback(Msg::Reported));
            self.with_field(|field| field.focus());
            ctx.link().send_message(Msg::Read);
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        let lab = &ctx.props().lab;
        // The next editor may be there already.
        let own = lab.memory::<OpenEditor>().0.borrow_mut().take_if(|it| *it == self.receive);
        if own.is_some() {
            lab.memory::<Unplayable>().set(None);
        }
    }
}

impl Editor {
    pub(super) fn with_field(&self, act: impl FnOnce(&Field)) {
        if let Some(field) = &self.field {
            act(field);
        }
    }

    fn replace(&mut self, text: &str) {
        (self.line, self.kept_line) = (0, None);
        self.lacks.clear();
        self.with_field(|field| field.replace(text));
        self.with_field(|field| field.focus());
    }

    fn change(&mut self, ctx: &Context<Self>, line: usize, text: &str, change: Change) {
        let is_chosen = self.line == 0 && change == Change::Replaced;
        self.notice.take_if(|it| change != Change::Inserted || !matches!(it, Notice::Spoken(_)));
        if is_chosen {
            self.notice = Some(Notice::Replaced);
        } else {
            self.line = line;
        }
        match change {
            Change::Replaced => {
                self.draft.replace(text.into());
                self.is_held = has_crashed(text);
            }
            Change::Typed | Change::Inserted => self.draft.change(text.into()),
        }
        self.typed_line = (change == Change::Typed).then_some(line);
        self.read(ctx);
    }
}
