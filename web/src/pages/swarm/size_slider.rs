//! The slider for the number of nodes. At its lower end it leads back to the graph.
//! A figure uses it for other knobs too.

use crate::playground::controls::{KEY_REST_MS, replay_warning, restore_focus};
use crate::playground::last_change;
use faultline_lab::playground::ControlRow;
use faultline_lab::swarm::group_digits;
use gloo::timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) control: ControlRow,
    /// Called with the size at which the slider has come to rest.
    pub(super) resize: Callback<u64>,
}

#[component]
pub(super) fn SizeSlider(props: &Props) -> Html {
    let ControlRow { id, row, steps, .. } = &props.control;
    let moved_to = use_state_eq(|| None::<u64>);
    let rest = use_mut_ref(|| None::<Timeout>);
    use_effect_with((), |()| restore_focus());
    let reset = moved_to.setter();
    use_effect_with(row.value, move |_| reset.set(None));

    let size_at = {
        let steps = steps.clone();
        move |slider: HtmlInputElement| steps.get(slider.value_as_number() as usize).copied()
    };
    let oninput = {
        let (moved_to, size_at) = (moved_to.setter(), size_at.clone());
        move |event: InputEvent| moved_to.set(size_at(event.target_unchecked_into()))
    };
    let (control, resize) = (props.control.clone(), props.resize.clone());
    let resize = Callback::from(move |size| {
        if size != control.row.value {
            last_change::note(&control, false);
        }
        resize.emit(size);
    });
    let onchange = move |event: Event| {
        let resize = resize.clone();
        let size = size_at(event.target_unchecked_into());
        rest.replace(size.map(|size| Timeout::new(KEY_REST_MS, move || resize.emit(size))));
    };
    let size = moved_to.unwrap_or(row.value);
    let position = steps.partition_point(|step| *step < size);
    let note = format!("{id}-note");
    html! {
        <div class="playground-controls">
            <div class="playground-control" data-control={*id}>
                <label class="slider">
                    <span>{ &row.name }</span>
                    <input type="range" min="0" max={(steps.len() - 1).to_string()}
                        value={position.to_string()} aria-valuetext={group_digits(size)}
                        aria-describedby={note.clone()} {oninput} {onchange} />
                    <b aria-hidden="true">{ group_digits(size) }</b>
                </label>
            </div>
            <p class="control-note" id={note}>{ replay_warning(&props.control) }</p>
        </div>
    }
}
