//! The field that narrows the list of settings.

use super::setting_field::input_of;
use crate::base::words::plain;
use faultline_explain::playground;
use faultline_explain::settings::{Setting, SettingRow};
use faultline_session::Session;
use yew::prelude::*;

pub(super) fn field(text: &str, node: &NodeRef, typed: Callback<String>) -> Html {
    let oninput = Callback::from(move |event: InputEvent| {
        typed.emit(input_of(&event).map(|input| input.value()).unwrap_or_default());
    });
    let label = plain("page-settings-filter");
    html! {
        <input type="search" class="settings-filter" maxlength="100" value={text.to_owned()}
            placeholder={label.clone()} aria-label={label} ref={node} {oninput} />
    }
}

/// The words by which a setting is found: its names, also that in scripts, and what it breaks.
pub(super) fn words(session: &Session, row: &SettingRow) -> String {
    let id = if let Setting::Knob(id) = row.setting { id } else { "" };
    [
        id,
        &playground::setting_title(session, row),
        &row.name,
        row.breaks.as_deref().unwrap_or_default(),
    ]
    .join(" ")
}

/// Whether a text has every word of the filter. Case, accents and hyphens do not matter.
pub(super) fn matches(filter: &str, text: &str) -> bool {
    let bare = |text: &str| {
        let letters = String::from(js_sys::JsString::from(text).normalize("NFD").to_lower_case());
        letters.replace(|letter| matches!(letter, '-' | '_' | '\u{300}'..='\u{36f}'), "")
    };
    let text = bare(text);
    bare(filter).split_whitespace().all(|word| text.contains(word))
}
