//! What happens in every frame: the swarm plays, and the page follows.

use super::{Msg, SwarmPage, start_time};
use crate::base::commands_at_end::commands_at_end;
use crate::browser::clock::now_ms;
use crate::widgets::frame_loop::elapsed_ms;
use gloo::events::EventListener;
use gloo::render::request_animation_frame;
use yew::prelude::*;

/// How much of a frame may be spent on simulating, in milliseconds. The rest is for drawing.
const WORK_MS: f64 = 6.0;
/// How many messages and timers are handled before the clock is checked again.
const EVENTS_PER_CALL: u64 = 20_000;

/// Calls `on_change` when the window has another size, or the system another theme.
pub(super) fn watch_style_changes(on_change: &Callback<()>) -> Vec<EventListener> {
    let window = gloo::utils::window();
    let theme = window.match_media("(prefers-color-scheme: dark)").ok().flatten();
    let listen = |target: &web_sys::EventTarget, event: &'static str| {
        let on_change = on_change.clone();
        EventListener::new(target, event, move |_| on_change.emit(()))
    };
    let mut listeners = vec![listen(&window, "resize")];
    listeners.extend(theme.map(|theme| listen(&theme, "change")));
    listeners
}

impl SwarmPage {
    pub(super) fn request_frame(&mut self, ctx: &Context<Self>) {
        if self.frame.is_none() && self.visible {
            let on_frame = ctx.link().callback(Msg::Frame);
            self.frame = Some(request_animation_frame(move |now| on_frame.emit(now)));
        }
    }

    pub(super) fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        self.frame = None;
        let was_playing = self.swarm.playing();
        self.swarm.tick(elapsed_ms(self.last_frame_ms, now));
        self.last_frame_ms = Some(now);
        let began = now_ms();
        while self.swarm.work(EVENTS_PER_CALL) && now_ms() - began < WORK_MS {}
        self.pause_or_loop_at_end(ctx, was_playing);
        self.report_progress(now);
        let changed = self.swarm.revision() != self.drawn_revision;
        self.drawn_revision = self.swarm.revision();
        if changed || self.swarm.playing() || self.swarm.pending() {
            self.request_frame(ctx);
        } else {
            self.last_frame_ms = None;
        }
        if changed {
            self.common.address_bar.schedule_update();
        }
        changed
    }

    /// Pauses a swarm that was playing, or starts it again, where the address asks for that.
    fn pause_or_loop_at_end(&mut self, ctx: &Context<Self>, was_playing: bool) {
        let options = &ctx.props().view_options;
        let (ended, now) = (self.swarm.ended() && !self.swarm.playing(), self.swarm.time());
        let commands = commands_at_end(options, start_time(options), was_playing, ended, now);
        commands.into_iter().for_each(|command| self.go_on(command, true));
    }
}
