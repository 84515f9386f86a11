//! What the page does while the run goes on: it draws frames, and follows notices and the end.

use super::{Msg, RunPage, screen::Screen};
use crate::base::commands_at_end::commands_at_end;
use crate::base::words::join_sentences;
use crate::browser::unsaved_work::{self, Unsaved};
use crate::opening::link_writing::link_writer;
use crate::pages::left_runs;
use crate::pages::open_from_address::RunPageProps;
use crate::pages::page::Page;
use crate::widgets::frame_loop::FrameOutcome;
use faultline_kernel::Time;
use faultline_session::Command;
use gloo::render::request_animation_frame;
use yew::Context;

impl RunPage {
    pub(super) fn request_frame(&mut self, ctx: &Context<Self>) {
        if self.frame.is_none() && self.visible {
            let on_frame = ctx.link().callback(Msg::Frame);
            self.frame = Some(request_animation_frame(move |now| on_frame.emit(now)));
        }
    }

    pub(super) fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        self.frame = None;
        self.pause_behind_comparison();
        let played_from =
            self.lab.read(|it| it.playback().playing().then(|| it.timeline().moment().time));
        let playground = self.playground().map(|(chunk, _)| chunk.follow);
        // A tour then cuts to its next caption instead.
        let goes_in_steps = ctx.props().view_options.reduced_motion
            && (self.tour().is_none() || self.lab.is_what_if());
        let FrameOutcome { mut redraw_panels, mut needs_frame } = self.frame_loop.run_frame(
            &self.lab,
            &self.playback_refs,
            self.view_version,
            goes_in_steps,
            now,
            || playground.is_some_and(|follow| follow(&self.lab, self.view_version.epoch)),
        );
        if self.pause_or_loop_at_end(played_from, ctx.props()) {
            (redraw_panels, needs_frame) = (true, true);
        }
        redraw_panels |= self.update_notice() | self.follow_changes();
        if let Some(host_page) = &mut self.common.host_page {
            needs_frame |= host_page.report_progress(&self.lab, self.view_version.epoch, now);
        }
        if needs_frame {
            self.request_frame(ctx);
        } else {
            self.frame_loop.forget_last_frame();
        }
        if redraw_panels {
            self.view_version = self.lab.view_version(self.view_version.epoch);
            self.common.address_bar.schedule_update();
            self.deselect_arrived_message();
            self.update_playground(ctx);
        }
        redraw_panels
    }

    /// Pauses a run that was playing, or starts it again, where the address asks for that. Returns
    /// whether it did either.
    /// `played_from` is where the run was before this frame, if it was playing.
    fn pause_or_loop_at_end(&mut self, played_from: Option<Time>, start: &RunPageProps) -> bool {
        let options = &start.view_options;
        let (ended, now) = self.lab.read(|session| {
            // A loop ends with its story, unless the address names another end.
            let was_told =
                session.story().played_through_at().is_some_and(|end| start.start_time < end);
            let loops = was_told && options.looped && options.until_ms.is_none();
            (
                loops || session.story().run_has_ended() && !session.playback().playing(),
                session.timeline().moment().time,
            )
        });
        let was_playing = played_from.is_some();
        let mut commands = commands_at_end(options, start.start_time, was_playing, ended, now);
        // Where it pauses does not depend on the length of a frame.
        let until = options.until_ms.map(|ms| Time(ms.saturating_mul(1_000)));
        let passed = until.filter(|until| played_from < Some(*until) && *until < now);
        if commands == [Command::Pause] {
            commands.extend(passed.map(Command::SeekTime));
        }
        let changed = !commands.is_empty();
        commands.into_iter().for_each(|command| self.go_on(command, true));
        changed
    }

    /// Writes the user's latest change into the address, once links can be written. Returns whether
    /// there is a warning to show.
    pub(super) fn follow_changes(&mut self) -> bool {
        if link_writer::loaded().is_none() {
            let has_work = self.screen != Screen::First && self.is_changed();
            unsaved_work::set(Unsaved::Run, has_work && self.fragment().is_none());
            return false;
        }
        self.note_unsaved_run();
        left_runs::write_missing_links();
        self.lab.take_change() && self.keep_change()
    }

    /// Shows the notice of the session in the banner, and removes it when it no longer applies.
    pub(super) fn update_notice(&mut self) -> bool {
        let notice = self.lab.read(|session| session.timeline().notice().map(str::to_owned));
        let notice = join_sentences([notice, self.start_notice()]);
        if notice == self.last_notice {
            return false;
        }
        // Another message in the banner stays.
        let earlier = self.last_notice.take().unwrap_or_default();
        let other =
            self.common.banner.take().map(|text| text.replace(&earlier, "").trim().to_owned());
        self.common.banner =
            join_sentences([other.filter(|text| !text.is_empty()), notice.clone()]);
        self.last_notice = notice;
        true
    }
}
