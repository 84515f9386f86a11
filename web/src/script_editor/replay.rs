//! Makes the run follow the text, and plays no more of it than a change needs.
//!
//! The session is kept while its run is the same, and moving the cursor only seeks. The editor
//! parses nothing itself: it asks `script::outline` what each line is.

use super::editor::{Editor, Msg, Notice};
use super::moments::Moments;
use super::{Props, edits, examples, opening, remarks};
use crate::actions::user_actions::UserAction;
use crate::browser::crash_guard::CrashGuard;
use crate::dialog::script_link::Unplayable;
use crate::state::lab_handle::OpenRun;
use faultline_kernel::Time;
use faultline_scenario::script::{self, Played};
use faultline_script::{Line, OutlineLine, Remark};
use faultline_session::{Command, Session};
use gloo::timers::callback::Timeout;
use js_sys::Date;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

/// New mistakes are shown after this pause in typing, or when the cursor leaves their line.
const PAUSE_MS: u32 = 1_200;
/// A script that takes longer than this to play is not played for each key of a caption.
const FRAME_MS: u32 = 16;
/// It is played after a pause in typing that is so many times as long, within these bounds.
const SETTLING_FACTOR: u32 = 20;
const SETTLING_MS_MIN: u32 = 600;
const SETTLING_MS_MAX: u32 = 5_000;

/// What has become of the text.
#[derive(Default)]
pub(super) struct Replay {
    outline: Vec<OutlineLine>,
    played: Option<Played>,
    timed_from: Option<Time>,
    /// How long it took to play.
    took_ms: u32,
    /// While `played` is only a preview of the text, this waits for a pause in typing.
    settling: Option<Timeout>,
    /// Where the text has put each node.
    pub(super) places: Vec<Option<[u16; 2]>>,
}

impl Replay {
    pub(super) fn lines(&self) -> &[Line] {
        self.played.as_ref().map_or(&[], |played| &played.lines)
    }

    pub(super) fn remarks(&self) -> &[Remark] {
        self.played.as_ref().map_or(&[], |played| &played.remarks)
    }

    fn play(&mut self, text: &str) {
        let start = Date::now();
        self.played = Some(script::play(text));
        self.timed_from = script::timed_from(text, self.lines());
        (self.took_ms, self.settling) = ((Date::now() - start) as u32, None);
    }

    /// Takes a change that leaves a long run as it is; `None` if the text has to be played.
    fn preview(&mut self, ctx: &Context<Editor>, outline: &[OutlineLine]) -> Option<()> {
        if self.took_ms <= FRAME_MS {
            return None;
        }
        self.played = Some(script::reworded(self.played.as_ref()?, &self.outline, outline)?);
        let pause = self.took_ms.saturating_mul(SETTLING_FACTOR);
        let pause = pause.clamp(SETTLING_MS_MIN, SETTLING_MS_MAX);
        let settle = ctx.link().callback(|()| Msg::Settle);
        self.settling = Some(Timeout::new(pause, move || settle.emit(())));
        Some(())
    }
}

impl Editor {
    /// Shows the run of the text. If it cannot even start, the picture stays as it was.
    pub(super) fn read(&mut self, ctx: &Context<Self>) {
        let text = self.draft.text().clone();
        ctx.props().lab.memory::<Unplayable>().set(Some(text.clone()));
        // Pausing is always possible.
        let _ = ctx.props().lab.apply(Command::Pause);
        self.guard = None;
        if self.is_held {
            return self.forget_run(ctx);
        }
        let guard = CrashGuard::new(&text);
        guard.run(|| self.play_text(ctx, &text));
        self.guard = Some(guard);
    }

    fn play_text(&mut self, ctx: &Context<Self>, text: &str) {
        let outline = script::outline(text);
        self.with_field(|field| field.show_outline(&outline));
        if self.typed_line.is_none() || self.replay.preview(ctx, &outline).is_none() {
            if let Some(protocol) = opening::missing_protocol(text) {
                return self.load(ctx, protocol);
            }
            self.replay.play(text);
        }
        self.replay.outline = outline;
        self.notice.take_if(|it| matches!(it, Notice::Loading(_) | Notice::NotLoaded(_)));
        self.show_run(ctx);
        let stays_at = self.stays_at.take().map(|time| time.min(self.moments.reach()));
        if self.line == 0 {
            let error = self.replay.played.as_ref().and_then(Played::error).map(|it| it.line);
            let shown = stays_at.or(self.moments.span.map(|(start, _)| start));
            let is_new = text == examples::blank();
            let kept = self.kept_line.take().filter(|_| stays_at.is_none());
            let line = kept.or(error).or(is_new.then_some(2));
            let line = line.or_else(|| self.moments.line_at(shown?));
            self.line = line.unwrap_or(1);
            self.with_field(|field| field.move_to(self.line));
        }
        self.seek(ctx, stays_at.or(self.moments.time_of(self.line)));
        if self.typed_line.is_none() || self.replay.played.as_ref().is_some_and(Played::is_met) {
            self.show_remarks();
        } else {
            let paused = ctx.link().callback(|()| Msg::Paused);
            self.pause = Some(Timeout::new(PAUSE_MS, move || paused.emit(())));
        }
    }

    /// See [`Msg::Settle`]. Returns whether there was anything to do.
    pub(super) fn settle(&mut self, ctx: &Context<Self>) -> bool {
        let has_placed = self.write_places(ctx);
        if self.replay.settling.is_none() {
            return has_placed;
        }
        let was_at_line = self.shown == self.moments.time_of(self.line);
        let (Props { lab, send, .. }, before) = (ctx.props(), self.shown);
        let is_resting =
            lab.read(|it| !it.playback().playing() && Some(it.timeline().moment().time) == before);
        self.replay.play(self.draft.text());
        if self.show_run(ctx) || was_at_line && is_resting {
            self.seek(ctx, self.moments.time_of(self.line));
        }
        self.show_remarks();
        send.emit(UserAction::Redraw);
        true
    }

    /// Puts what was played into the lab. Returns whether that is another run.
    fn show_run(&mut self, ctx: &Context<Self>) -> bool {
        let Props { lab, send, .. } = ctx.props();
        let Some(played) = &self.replay.played else { return false };
        let Some(scenario) = &played.scenario else {
            self.moments.forget_lines(lab.read(|session| session.timeline().moment()).time);
            return false;
        };
        self.moments = Moments::new(&self.replay.outline, played, self.replay.timed_from);
        let is_another = !lab.take_story(scenario);
        if is_another {
            let Ok(mut session) = Session::open(scenario.clone()) else { return false };
            session.tell_story();
            lab.replace(OpenRun::new(session));
            send.emit(UserAction::RunReplaced);
        }
        lab.memory::<Unplayable>().set(played.error().map(|_| self.draft.text().clone()));
        self.replay.places = lab.read(edits::places);
        is_another
    }

    /// The picture stays, but no line leads to a moment of it any more.
    fn forget_run(&mut self, ctx: &Context<Self>) {
        self.moments.forget_lines(ctx.props().lab.read(|session| session.timeline().moment()).time);
        self.replay = Replay::default();
        self.show_remarks();
    }

    fn load(&mut self, ctx: &Context<Self>, protocol: &'static str) {
        self.forget_run(ctx);
        self.notice.take_if(|notice| !matches!(notice, Notice::Replaced));
        self.notice.get_or_insert(Notice::Loading(protocol));
        let link = ctx.link().clone();
        spawn_local(async move {
            let is_loaded = opening::load(protocol).await;
            link.send_message(if is_loaded { Msg::Read } else { Msg::NotLoaded(protocol) });
        });
    }

    pub(super) fn show_remarks(&mut self) {
        self.pause = None;
        let all = self.replay.remarks();
        let is_finished = |remark: &&Remark| Some(remark.line) != self.typed_line;
        self.problem = remarks::worst(all).filter(is_finished).cloned();
        self.with_field(|field| field.mark(&remarks::to_json(all, self.typed_line)));
    }
}
