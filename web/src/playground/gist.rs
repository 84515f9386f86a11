//! The card that someone else's run opens with: what was done, and what came of it.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::panel::side_effects::value_text;
use faultline_explain::playground::gist::{Gist, gist};
use faultline_explain::playground::{self, Narration};
use faultline_explain::settings::{self, SettingRow, SettingScope};
use faultline_scenario::catalogue::protocol_catalogue::STARTS;
use faultline_scenario::library_scenario;
use faultline_session::{Command, DisplayState, Session};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long the picture before the first action stays until the run plays, in milliseconds.
const OPENING_MS: u32 = 900;
/// How many of the sender's settings are named.
const SETTINGS_MAX: usize = 4;

/// The gist of a run, which begins with the settings that its sender has changed.
pub(super) fn of(run: &Session, display: &DisplayState, narration: &Narration) -> Option<Gist> {
    let mut gist = gist(run, display, narration)?;
    let sentence = |row: &SettingRow| {
        let value = value_text(row, settings::setting_choice(run, row.setting).as_ref(), row.value);
        let arguments =
            [("name", playground::setting_title(run, row).into()), ("value", value.into())];
        Some(words::say("page-gist-setting", &arguments))
    };
    let changed = if run.story().is_told() { Vec::new() } else { changed_settings(run) };
    let sentences = changed.iter().take(SETTINGS_MAX).map(sentence).chain([Some(gist.actions)]);
    gist.actions = words::join_sentences(sentences).unwrap_or_default();
    Some(gist)
}

/// A link does not say from which start of the playground it comes, so the nearest one is taken.
fn changed_settings(run: &Session) -> Vec<SettingRow> {
    let rows = |run: &Session| {
        [settings::knob_settings(run).concat(), settings::network_settings(run, SettingScope::All)]
            .concat()
    };
    let changed_from = |scene: &&str| {
        let usual =
            rows(&library_scenario(run.timeline().protocol(), scene).and_then(Session::open).ok()?);
        let mut own = rows(run);
        own.retain(|row| usual.iter().any(|it| it.setting == row.setting && it.value != row.value));
        Some(own)
    };
    STARTS.iter().filter_map(changed_from).min_by_key(Vec::len).unwrap_or_default()
}

pub(super) fn view(gist: &Gist, send: &Callback<UserAction>) -> Html {
    let (start, send) = (gist.start, send.clone());
    let onclick = move |_: MouseEvent| {
        send.emit(UserAction::Do(Command::Seek(start)));
        let send = send.clone();
        Timeout::new(OPENING_MS, move || send.emit(UserAction::PlayOn)).forget();
    };
    html! {
        <section class="gist" aria-label={words::plain("page-gist")}>
            <div tabindex="0">
                if !gist.title.is_empty() {
                    <h2 dir="auto">{ &gist.title }</h2>
                }
                <p>
                    { &gist.actions }{ " " }<strong>{ &gist.result }</strong>{ " " }{ &gist.reason }
                </p>
            </div>
            <button type="button" class="primary-button" {onclick}>
                { words::plain("page-gist-watch") }
            </button>
        </section>
    }
}
