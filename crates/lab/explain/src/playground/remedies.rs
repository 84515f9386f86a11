//! The setting that is meant for the trouble which an explanation describes.

use super::guidance::{self, Target};
use super::sentence_row::SentenceRow;
use super::setting_titles::setting_title;
use super::wording::say;
use crate::forms::settings;
use crate::settings::{Setting, SettingRow, SettingUnit};
use faultline_kernel::Span;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::Claim;
use faultline_scenario::words::word;
use faultline_session::Session;

/// A change of one setting that an explanation offers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remedy {
    /// The label of its button.
    pub label: String,
    /// The setting as it is.
    pub row: SettingRow,
    /// The value that it should get.
    pub value: u64,
}

/// The setting that the protocol names for this sentence, unless it is already in force. For a
/// violation it is otherwise the rule that was broken on purpose.
#[must_use]
pub fn remedy_for(session: &Session, sentence: &SentenceRow) -> Option<Remedy> {
    let named = guidance::list(session.timeline().protocol(), "remedies", sentence.id).into_iter();
    let is_met = |text| Target::parse(text).and_then(|it| remedy_towards(session, it)).is_none();
    let named = named.take_while(|&text| text.strip_prefix("if ").is_none_or(is_met));
    let targets = named.filter_map(|text| Target::parse_with(text, &sentence.numbers));
    let named = targets.filter_map(|target| remedy_towards(session, target));
    let rules = sentence.claims.iter().filter_map(|claim| restored_rule(session, claim));
    named
        .chain(rules)
        .find(|remedy| settings::with_setting(session, &remedy.row, remedy.value).is_ok())
}

fn remedy_towards(session: &Session, target: Target) -> Option<Remedy> {
    let mut rows = settings::knob_settings(session).into_iter().flatten();
    let row = settings::with_real_value(
        session,
        rows.find(|row| row.setting == Setting::Knob(target.id))?,
    );
    let (label, value) = (advice_for(session, &row, target.value), target.value);
    (!target.is_met_by(row.value)).then_some(Remedy { label, row, value })
}

fn restored_rule(session: &Session, claim: &Claim) -> Option<Remedy> {
    let Claim::Violated(property) = *claim else { return None };
    let (play, [_, rules]) =
        (&session.timeline().branch_run().play, settings::knob_settings(session));
    let property = play.protocol.about.properties[usize::from(property)].id;
    let name = Some(word(&[session.timeline().protocol(), "property", property]));
    let row = rules.into_iter().find(|rule| rule.value > 0 && rule.breaks == name)?;
    Some(Remedy { label: say(play, "advice", &Phrase::new("rule")), row, value: 0 })
}

/// The words that ask for this value of a setting.
pub(super) fn advice_for(session: &Session, row: &SettingRow, value: u64) -> String {
    let options =
        settings::setting_choice(session, row.setting).into_iter().flat_map(|it| it.options);
    let phrase = match (options.zip(0..).find(|(_, number)| *number == value), row.unit) {
        (Some((name, _)), _) => Phrase::new("choice").with_phrase("value", Phrase::text(name)),
        (_, SettingUnit::Switch) => Phrase::new(if value == 0 { "off" } else { "on" }),
        (_, SettingUnit::Millis) => Phrase::new("number").with("value", Span::millis(value)),
        _ => Phrase::new("number").with("value", value),
    };
    let phrase = phrase.with_phrase("name", Phrase::text(setting_title(session, row)));
    say(&session.timeline().branch_run().play, "advice", &phrase)
}
