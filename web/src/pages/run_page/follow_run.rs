//! What the page does while the run goes on: it follows notices and the end of the run.

use super::RunPage;
use crate::actions::user_actions::Selection;
use crate::base::commands_at_end::commands_at_end;
use crate::base::lab::{Command, Time};
use crate::base::words::join_sentences;
use crate::pages::open_from_address::RunPageProps;

impl RunPage {
    /// Pauses a run that was playing, or starts it again, where the address asks for that. Returns
    /// whether it did either.
    /// `played_from` is where the run was before this frame, if it was playing.
    pub(super) fn pause_or_loop_at_end(
        &mut self,
        played_from: Option<Time>,
        start: &RunPageProps,
    ) -> bool {
        let options = &start.view_options;
        let (ended, now) = self.lab.read(|session| {
            // A loop ends with its story, unless the address names another end.
            let was_told = session.played_through_at().is_some_and(|end| start.start_time < end);
            let loops = was_told && options.looped && options.until_ms.is_none();
            (loops || session.ended() && !session.playing(), session.moment().time)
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

    /// Shows the notice of the session in the banner, and removes it when it no longer applies.
    pub(super) fn update_notice(&mut self) -> bool {
        let notice = self.lab.read(|session| session.notice().map(str::to_owned));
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

    /// Deselects a message that has arrived or was lost.
    pub(super) fn deselect_arrived_message(&mut self) {
        if let Some(Selection::Message(name)) = self.selection
            && self.lab.read(|session| session.sending_of(&name).is_none())
        {
            self.selection = None;
        }
    }
}
