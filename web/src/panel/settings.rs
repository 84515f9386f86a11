//! The settings of the run: what the protocol, the network and the clients are like, and which rule
//! is broken on purpose. A chunk of the program, loaded when the panel first opens.

use super::bandwidth_fields;
use super::change::making;
use super::setting_field::SettingField;
use super::settings_filter::{self, matches};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use crate::state::lab_handle::LabHandle;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::scroll_into_sight;
use faultline_explain::playground::{self, ControlRow};
use faultline_explain::settings::{
    Setting, SettingRow, SettingScope, SettingUnit, intervention_settings, knob_settings,
    network_parts, network_settings, other_settings, setting_choice, with_real_value,
    without_intervention, without_part,
};
use faultline_kernel::NodeId;
use faultline_scenario::Error;
use std::sync::Once;
use web_sys::Element;
use yew::prelude::*;

/// What the panel is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct SettingsProps {
    pub(crate) lab: LabHandle,
    /// Rises with every scenario and every change of a setting. The panel is not redrawn while the
    /// run plays: what the user types would be lost.
    pub(crate) epoch: u32,
    /// How many interventions the run has.
    pub(crate) interventions: usize,
    pub(crate) selection: Option<Selection>,
    /// Whether the playground's controls are above it.
    pub(crate) has_sliders: bool,
    pub(crate) may_ask: bool,
    /// The words of a setting that the reader has looked for elsewhere.
    pub(crate) wanted: Option<String>,
    pub(crate) send: Callback<UserAction>,
}

/// The functions that draw the panel.
pub(crate) struct SettingsChunk {
    pub(crate) view: fn(SettingsProps) -> Html,
    /// The choice of data centres, for a run without a playground.
    pub(crate) centres: fn(&LabHandle, &Callback<UserAction>) -> Html,
}

static SETTINGS: SettingsChunk = SettingsChunk {
    view: |props| {
        add_styles_and_texts();
        html! { <Settings ..props /> }
    },
    centres: super::data_centres::view,
};

/// Adds what forms for settings need. Whatever shows one calls this before.
pub(crate) fn add_styles_and_texts() {
    static STYLES_AND_TEXTS: Once = Once::new();
    STYLES_AND_TEXTS.call_once(|| {
        // Without them the forms are ugly, and still work.
        let _ = mount_page::add_styles(include_str!("settings.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/settings.txt")));
    });
}

chunk!(settings, crate::panel::settings::SETTINGS, crate::panel::settings::SettingsChunk);

/// The panel.
struct Settings {
    /// Only the settings that have all of these words are listed.
    filter: String,
    filter_field: NodeRef,
    /// The setting whose value was refused (none for the removal of a part), and why.
    refused: Option<(Option<Setting>, String)>,
}

enum Msg {
    Filter(String),
    /// Searches for a group, which then also has the fields of its sliders.
    FindGroup(String),
    Change(SettingRow, u64),
    /// Plays the run without an intervention.
    Remove(SettingRow, usize),
    /// Plays the run without settings for this part of the network.
    RemovePart(SettingScope),
}

impl Component for Settings {
    type Message = Msg;
    type Properties = SettingsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let filter = ctx.props().wanted.clone().unwrap_or_default();
        Self { filter, filter_field: NodeRef::default(), refused: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &SettingsProps) -> bool {
        if let Some(wanted) =
            ctx.props().wanted.clone().filter(|it| old.wanted.as_ref() != Some(it))
        {
            self.filter = wanted;
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Filter(text) => self.filter = text,
            Msg::FindGroup(title) => {
                self.filter = title;
                focus(self.filter_field.cast());
            }
            Msg::Change(row, value) => {
                let change = making::replay_with(&ctx.props().lab, &row, value, false);
                self.play_changed(ctx, Some(row.setting), change);
            }
            Msg::Remove(row, place) => {
                let changed = ctx.props().lab.read(|run| {
                    Ok(making::replay_without(run, &row.name, without_intervention(run, place)?))
                });
                self.play_changed(ctx, Some(row.setting), changed);
            }
            Msg::RemovePart(part) => {
                let changed = ctx.props().lab.read(|run| {
                    let headline = words::plain("page-effect-as-all");
                    Ok(making::replay_as(run, headline, without_part(run, part)?))
                });
                self.play_changed(ctx, None, changed);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let ([rules, broken_rules], network, others) = props.lab.read(|session| {
            let network = network_settings(session, SettingScope::All);
            (knob_settings(session), network, other_settings(session))
        });
        let interventions = props.lab.read(intervention_settings);
        let names = props.lab.names();
        let link_name = |a: NodeId, b: NodeId| [names.of(a), names.of(b)].join(" – ");
        let selected = match props.selection {
            Some(Selection::Node(node)) => Some((SettingScope::Node(node), names.of(node))),
            Some(Selection::Link(a, b)) => Some((SettingScope::Link(a, b), link_name(a, b))),
            _ => None,
        };
        let own = props.lab.read(network_parts);
        let is_selected =
            |it: &(SettingScope, String)| selected.as_ref().is_some_and(|one| one.1 == it.1);
        let (selected_own, own): (Vec<_>, Vec<_>) = own.into_iter().partition(is_selected);
        let above = self.controls_in_sight(props);
        let group = |id, rows| self.view_group(ctx, &words::plain(id), rows, &above);
        let has_centres = matches(&self.filter, &words::plain("page-settings-centres"));
        let typed = ctx.link().callback(Msg::Filter);
        html! {
            <section class="panel settings" data-filtered={self.is_filtered().to_string()}
                data-centres={has_centres.to_string()}>
                { settings_filter::field(&self.filter, &self.filter_field, typed) }
                <>
                    { for selected.map(|part| self.view_part(ctx, part, !selected_own.is_empty())) }
                </>
                { group("page-settings-protocol", rules) }
                { group("page-settings-break", broken_rules) }
                { group("page-settings-network", network) }
                if let Some((None, reason)) = &self.refused {
                    <p class="refused" role="alert">{ reason }</p>
                }
                <>{ for own.into_iter().map(|part| self.view_part(ctx, part, true)) }</>
                { group("page-settings-others", others) }
                { group("page-settings-interventions", interventions) }
                <p class="secondary-text no-settings">{ words::plain("page-settings-none") }</p>
            </section>
        }
    }
}

impl Settings {
    fn is_filtered(&self) -> bool {
        !self.filter.trim().is_empty()
    }

    /// The playground's controls, whose settings the groups leave out. A search hides the controls,
    /// and finds every setting.
    fn controls_in_sight(&self, props: &SettingsProps) -> Vec<ControlRow> {
        if props.has_sliders && !self.is_filtered() {
            props.lab.read(playground::controls_of)
        } else {
            Vec::new()
        }
    }

    /// Plays the run with another value, or says beside the setting why that is impossible.
    fn play_changed(
        &mut self,
        ctx: &Context<Self>,
        setting: Option<Setting>,
        changed: Result<UserAction, Error>,
    ) {
        match changed {
            Ok(action) => {
                self.refused = None;
                ctx.props().send.emit(action);
            }
            Err(reason) => self.refused = Some((setting, reason.to_string())),
        }
    }

    /// The settings of a part of the network: that which is selected, or one that has some of its
    /// own.
    fn view_part(
        &self,
        ctx: &Context<Self>,
        (part, name): (SettingScope, String),
        is_set: bool,
    ) -> Html {
        let rows = ctx.props().lab.read(|session| network_settings(session, part));
        let title = words::say("page-settings-of", &[("part", name.into())]);
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::RemovePart(part));
        html! {
            <>
                { self.view_group(ctx, &title, rows, &[]) }
                <button type="button" class="text-button" hidden={!is_set} {onclick}>
                    { words::plain("page-settings-as-all") }
                </button>
            </>
        }
    }

    fn view_group(
        &self,
        ctx: &Context<Self>,
        title: &str,
        rows: Vec<SettingRow>,
        above: &[ControlRow],
    ) -> Html {
        let is_listed = |text: &str| matches(&self.filter, &[title, text].join(" "));
        let bandwidth = match rows.first().map(|row| row.setting) {
            Some(Setting::Network(part, _))
                if is_listed(&words::plain("page-settings-bandwidth")) =>
            {
                Some(bandwidth_fields::view(ctx.props(), part))
            }
            _ => None,
        };
        let words_of =
            |row: &SettingRow| ctx.props().lab.read(|it| settings_filter::words(it, row));
        let control_of = |row: &SettingRow| above.iter().find(|it| it.row.setting == row.setting);
        let is_slider = |it: &ControlRow| it.choice.is_none() && it.row.unit != SettingUnit::Switch;
        let has_slider = rows.iter().filter_map(control_of).any(is_slider);
        let mut rows = Vec::from_iter(rows.into_iter().enumerate());
        rows.retain(|(_, row)| control_of(row).is_none() && is_listed(&words_of(row)));
        if rows.is_empty() && bandwidth.is_none() && !has_slider {
            return Html::default();
        }
        let group = title.to_owned();
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::FindGroup(group.clone()));
        // A group that the reader opens at the tab's edge would seem to be empty.
        let ontoggle = |event: Event| {
            let is_opened = |group: &Element| group.matches("[open]:focus-within") == Ok(true);
            scroll_into_sight(event.target_dyn_into().filter(is_opened));
        };
        html! {
            <details class="settings-group" aria-label={title.to_owned()} {ontoggle}
                open={self.is_filtered()}>
                <summary>{ title }{ icon(Icon::Chevron) }</summary>
                <>{ for rows.into_iter().map(|(key, row)| self.view_row(ctx, key, row)) }</>
                { bandwidth.unwrap_or_default() }
                if has_slider {
                    <button type="button" class="text-button type-values" {onclick}>
                        { words::plain("page-settings-type") }
                    </button>
                }
            </details>
        }
    }

    fn view_row(&self, ctx: &Context<Self>, key: usize, row: SettingRow) -> Html {
        let refused = self.refused.as_ref().filter(|(setting, _)| *setting == Some(row.setting));
        let refused = refused.map(|(_, reason)| reason.clone()).unwrap_or_default();
        let change = ctx.link().callback(|(row, value)| Msg::Change(row, value));
        let remove = match row.setting {
            Setting::InterventionTime(place) => {
                let row = row.clone();
                let onclick = ctx.link().callback(move |_| Msg::Remove(row.clone(), place));
                html! {
                    <button type="button" class="text-button" {onclick}>
                        { words::plain("page-settings-remove") }
                    </button>
                }
            }
            _ if row.breaks.is_some() && row.value != 0 => view_search(ctx.props()),
            _ => Html::default(),
        };
        let choice = ctx.props().lab.read(|session| setting_choice(session, row.setting));
        let row = ctx.props().lab.read(|session| with_real_value(session, row));
        let title = ctx.props().lab.read(|session| playground::setting_title(session, &row));
        html! {
            <SettingField {key} {row} {title} {choice} {refused} {change}>
                { remove }
            </SettingField>
        }
    }
}

/// The button below a broken rule, which leads to the search in *Ask*.
fn view_search(props: &SettingsProps) -> Html {
    let onclick = props.send.reform(|_: MouseEvent| UserAction::ask_if_it_breaks());
    html! {
        <button type="button" class="text-button" hidden={!props.may_ask} {onclick}>
            { words::plain("page-search") }
        </button>
    }
}
