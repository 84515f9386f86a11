//! Keeps the cursor's line and the moment of the picture together.

use super::Props;
use super::editor::{Editor, Notice};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::reader::position;
use faultline_kernel::Time;
use faultline_session::Command;
use yew::Context;

impl Editor {
    /// Shows the moment of a line. Returns whether anything has changed.
    pub(super) fn move_cursor(&mut self, ctx: &Context<Self>, line: usize) -> bool {
        let time = self.moments.time_of(line);
        let is_shown = !ctx.props().playing && self.shown.zip(time).is_none_or(|(a, b)| a == b);
        if std::mem::replace(&mut self.line, line) == line && is_shown {
            return false;
        }
        self.notice.take_if(|notice| matches!(notice, Notice::Refusal(_) | Notice::Replaced));
        if self.typed_line.take().is_some() {
            self.show_remarks();
        }
        self.seek(ctx, time);
        true
    }

    pub(super) fn seek(&mut self, ctx: &Context<Self>, time: Option<Time>) {
        let Props { lab, send, .. } = ctx.props();
        for command in [Some(Command::Pause), time.map(Command::RunTo)].into_iter().flatten() {
            // They fail only if too many commands wait, and none of these waits.
            let _ = lab.apply(command);
        }
        self.shown = lab.read(|session| {
            (!session.timeline().pending()).then(|| session.timeline().moment().time)
        });
        send.emit(UserAction::Redraw);
    }

    /// Puts the cursor on the line of a moment.
    fn point_at(&mut self, time: Time) {
        if let Some(line) = self.moments.line_at(time).filter(|line| *line != self.line) {
            self.line = line;
            self.with_field(|field| field.move_to(line));
        }
        if self.typed_line.take().is_some() {
            self.show_remarks();
        }
    }

    /// The cursor follows a run that plays or is stepped through, and a run that plays stops where
    /// the script ends. Returns whether it has moved.
    pub(super) fn follow_run(&mut self, ctx: &Context<Self>) -> bool {
        let lab = &ctx.props().lab;
        let Some(now) =
            lab.read(|it| (!it.timeline().pending()).then(|| it.timeline().moment().time))
        else {
            return false;
        };
        let Some(before) = self.shown.replace(now).filter(|shown| *shown != now) else {
            return false;
        };
        self.point_at(now);
        if let Some((_, end)) = self.moments.span {
            let stops = before < end && lab.read(|session| session.playback().playing());
            let limit = if stops { end } else { self.moments.reach() };
            if now > limit {
                self.seek(ctx, Some(limit));
            }
        }
        if let Some(telling) = lab.telling().filter(|telling| telling.is_current) {
            let spoken = [position("page-figure-position", &telling), telling.captions.join(" ")];
            self.notice.take_if(|notice| !matches!(notice, Notice::NotLoaded(_)));
            self.notice.get_or_insert(Notice::Spoken(spoken.join(": ")));
        }
        true
    }

    /// At the end of the script it plays from the beginning, unless the author has just acted
    /// there and has yet to see what comes of it.
    pub(super) fn play_or_pause(&mut self, ctx: &Context<Self>) {
        let Props { lab, send, .. } = ctx.props();
        let (playing, now) =
            lab.read(|session| (session.playback().playing(), session.timeline().moment().time));
        let (false, Some((_, end))) = (playing, self.moments.span) else {
            return send.emit(UserAction::Do(Command::Pause));
        };
        if lab.read(|session| session.story().waits_for_answer()) {
            self.notice = Some(Notice::Refusal(words::plain("page-script-answer-first")));
        } else if now >= self.moments.reach() || now == end && self.acted_at.take() != Some(now) {
            let begin = lab.read(|session| session.timeline().opened_scenario().story_begin());
            self.seek(ctx, begin.or(self.moments.time_of(1)));
        }
        send.emit(UserAction::Do(Command::Play));
    }
}
