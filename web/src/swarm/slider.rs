//! A slider of the playground beside a swarm. A new value replays the swarm.

use crate::panel::side_effects::value_text;
use crate::playground::controls::{KEY_REST_MS, LeadingSlider, restore_focus};
use crate::playground::last_change;
use faultline_explain::playground::ControlRow;
use faultline_explain::settings::SettingUnit;
use faultline_scenario::base::typography::group_digits;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) control: ControlRow,
    pub(super) leading: Rc<LeadingSlider>,
    /// Called with the value at which the slider has come to rest.
    pub(super) change: Callback<u64>,
}

#[component]
pub(super) fn Slider(props: &Props) -> Html {
    let ControlRow { id, row, steps, .. } = &props.control;
    let steps: Vec<u64> =
        if steps.is_empty() { (row.min..=row.max).collect() } else { steps.clone() };
    let moved_to = use_state_eq(|| None::<u64>);
    let rest = use_mut_ref(|| None::<Timeout>);
    let leading = props.leading.clone();
    use_effect_with((), move |()| restore_focus(&leading));
    let reset = moved_to.setter();
    use_effect_with(row.value, move |_| reset.set(None));

    let value_at = {
        let steps = steps.clone();
        move |slider: HtmlInputElement| steps.get(slider.value_as_number() as usize).copied()
    };
    let oninput = {
        let (moved_to, value_at) = (moved_to.setter(), value_at.clone());
        move |event: InputEvent| moved_to.set(value_at(event.target_unchecked_into()))
    };
    let (control, change) = (props.control.clone(), props.change.clone());
    let change = Callback::from(move |value| {
        if value != control.row.value {
            last_change::note(&control, false);
            change.emit(value);
        }
    });
    let onchange = move |event: Event| {
        let change = change.clone();
        let value = value_at(event.target_unchecked_into());
        rest.replace(value.map(|value| Timeout::new(KEY_REST_MS, move || change.emit(value))));
    };
    let value = moved_to.unwrap_or(row.value);
    let position = steps.partition_point(|step| *step < value);
    let text = match row.unit {
        SettingUnit::Count => group_digits(value),
        _ => value_text(row, None, value),
    };
    html! {
        <div class="playground-control" data-control={*id}>
            <label class="slider">
                <span>{ &row.name }</span>
                <input type="range" min="0" max={(steps.len() - 1).to_string()}
                    value={position.to_string()} aria-valuetext={text.clone()} {oninput}
                    {onchange} />
                <b aria-hidden="true">{ text }</b>
            </label>
        </div>
    }
}
