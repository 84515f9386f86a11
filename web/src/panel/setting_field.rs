//! The field of one setting: a switch, a choice or a number, and why a value was refused.

use crate::base::words;
use faultline_explain::settings::{Setting, SettingChoice, SettingRow, SettingUnit};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The positions of a slider.
const SLIDER_STEPS: f64 = 200.0;
/// The seeds among which a new one is drawn.
const SEEDS: f64 = 1_000_000.0;

/// What the field is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct SettingFieldProps {
    pub(crate) row: SettingRow,
    /// Its short name. The name in the row is then its help.
    #[prop_or_default]
    pub(crate) title: Option<String>,
    /// The names of its values, if it is a choice.
    #[prop_or_default]
    pub(crate) choice: Option<SettingChoice>,
    /// Why the last value was refused; empty if it was not.
    #[prop_or_default]
    pub(crate) refused: String,
    /// The setting and the value that the user wants.
    pub(crate) change: Callback<(SettingRow, u64)>,
    /// What else can be done with it.
    #[prop_or_default]
    pub(crate) children: Html,
}

/// The field.
#[component]
pub(crate) fn SettingField(props: &SettingFieldProps) -> Html {
    let SettingFieldProps { row, refused, children, .. } = props;
    let breaks = row
        .breaks
        .clone()
        .map(|property| words::say("page-settings-breaks", &[("property", property.into())]));
    let shows_help = use_state(|| false);
    let help = [help(props), breaks].into_iter().flatten().collect::<Vec<_>>().join("\n");
    let is_open = *shows_help || props.title.is_none();
    let onclick = Callback::from(move |_: MouseEvent| shows_help.set(!*shows_help));
    let about = props.title.as_deref().filter(|_| !help.is_empty()).map(|name| html! {
        <button type="button" class="setting-help" aria-expanded={is_open.to_string()} {onclick}>
            <span aria-hidden="true">{ "?" }</span>
            <span class="visually-hidden">
                { words::say("page-settings-help", &[("name", name.into())]) }
            </span>
        </button>
    });
    let field = match (row.unit, &props.choice) {
        (_, Some(choice)) => select(props, choice),
        (SettingUnit::Switch, None) => switch(props),
        _ => number(props),
    };
    let changed = (row.value != row.default && row.setting != Setting::Seed).then_some("changed");
    html! {
        <div class={classes!("setting", changed)}>
            { field }
            { about.unwrap_or_default() }
            <p class="secondary-text" hidden={!is_open || help.is_empty()}>{ help }</p>
            { children.clone() }
            <p class="refused" role="alert" hidden={refused.is_empty()}>{ refused }</p>
        </div>
    }
}

/// The long name, if it says more than the short one.
fn help(props: &SettingFieldProps) -> Option<String> {
    let name = props.choice.as_ref().map_or(&props.row.name, |choice| &choice.name);
    let title = props.title.as_ref()?;
    (title.to_lowercase() != name.to_lowercase()).then(|| name.clone())
}

/// The text of a label. A screen reader gets the help with it.
fn label(props: &SettingFieldProps, name: &str) -> Html {
    let help = help(props).map(|help| [": ", &help].concat()).unwrap_or_default();
    html! {
        <span>
            { props.title.as_deref().unwrap_or(name) }<span class="visually-hidden">{ help }</span>
        </span>
    }
}

/// A switch with its label.
pub(crate) fn switch(props: &SettingFieldProps) -> Html {
    let row = props.row.clone();
    let other = 1 - row.value.min(1);
    let checked = row.value != 0;
    let onchange = props.change.reform(move |_: Event| (row.clone(), other));
    html! {
        <label>
            { label(props, &props.row.name) }
            <input type="checkbox" role="switch" {checked} {onchange} />
        </label>
    }
}

/// A list of named values with its label.
pub(crate) fn select(props: &SettingFieldProps, choice: &SettingChoice) -> Html {
    let (row, change) = (props.row.clone(), props.change.clone());
    let onchange = Callback::from(move |event: Event| {
        let select = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
        if let Some(number) = select.and_then(|it| u64::try_from(it.selected_index()).ok()) {
            change.emit((row.clone(), number));
        }
    });
    let option = |(name, number): (&String, u64)| {
        // An option that the user has touched ignores `selected`; with another key it is a new one.
        let selected = number == props.row.value;
        let disabled = !(props.row.min..=props.row.max).contains(&number);
        let key = 2 * number + u64::from(selected);
        html! { <option {key} {selected} {disabled}>{ name }</option> }
    };
    html! {
        <label>
            { label(props, &choice.name) }
            <select {onchange}>
                { for choice.options.iter().zip(0..).map(option) }
            </select>
        </label>
    }
}

/// The field of a short number leaves more space for its label.
pub(super) fn width_class(value: u64) -> Option<&'static str> {
    (value < 10_000).then_some("few-digits")
}

/// A number, which can be typed. Outside the list of all settings it also has a slider, on which
/// small values have more space.
fn number(props: &SettingFieldProps) -> Html {
    let SettingFieldProps { row, refused, change, .. } = props;
    let when_changed = |value_of: fn(&SettingRow, &HtmlInputElement) -> u64| {
        let (row, change) = (row.clone(), change.clone());
        Callback::from(move |event: Event| {
            if let Some(input) = input_of(&event) {
                change.emit((row.clone(), value_of(&row, &input)));
            }
        })
    };
    // What is no number is refused like one that is out of range.
    let onchange = when_changed(|_, input| input.value().trim().parse().unwrap_or(u64::MAX));
    let onslide = when_changed(|row, input| {
        let share = input.value_as_number() / SLIDER_STEPS;
        let range = (row.max - row.min) as f64;
        row.min + (range * share * share * share).round() as u64
    });
    let share = (row.value - row.min.min(row.value)) as f64 / (row.max - row.min).max(1) as f64;
    let place = (share.cbrt() * SLIDER_STEPS).round() as u64;
    let unit = unit(row);
    let is_seed = row.setting == Setting::Seed;
    let has_slider = !is_seed && props.title.is_none();
    let another = row.clone();
    let draw = change
        .reform(move |_: MouseEvent| (another.clone(), (js_sys::Math::random() * SEEDS) as u64));
    html! {
        <>
            <label>
                { label(props, &row.name) }
                <input type="number" min={row.min.to_string()} max={row.max.to_string()}
                    value={row.value.to_string()} aria-invalid={(!refused.is_empty()).to_string()}
                    class={width_class(row.value)} {onchange} />
                <span class="unit">{ unit }</span>
            </label>
            <input type="range" hidden={!has_slider} min="0" max={SLIDER_STEPS.to_string()}
                value={place.to_string()} tabindex="-1" aria-label={row.name.clone()}
                onchange={onslide} />
            <button type="button" class="text-button" hidden={!is_seed} onclick={draw}>
                { words::plain("page-settings-new-seed") }
            </button>
        </>
    }
}

/// The symbol after the value of a setting.
pub(crate) fn unit(row: &SettingRow) -> &'static str {
    match row.unit {
        SettingUnit::Millis => "ms",
        SettingUnit::Percent => "%",
        SettingUnit::Count | SettingUnit::Switch => "",
    }
}

/// The input in which something has changed.
pub(super) fn input_of(event: &Event) -> Option<HtmlInputElement> {
    event.target()?.dyn_into().ok()
}
