//! The fields for the capacity and the queue of links. They apply from now on.

use super::change::making::from_now_on;
use super::setting_field::{input_of, width_class};
use super::settings::SettingsProps;
use crate::base::words;
use faultline_explain::settings::{self, SettingScope};
use faultline_sim::{Bandwidth, LINK_KBPS_MAX, LINK_QUEUE_MAX};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The field for the queue appears once there is a capacity.
pub(super) fn view(props: &SettingsProps, part: SettingScope) -> Html {
    let limit = props.lab.read(|session| settings::bandwidth(session, part));
    let shown = limit.unwrap_or(Bandwidth::new(0, Bandwidth::DEFAULT_QUEUE));
    let field = |label: &str, value: u32, max: u32, set: fn(&mut Bandwidth, u32)| {
        let (lab, send) = (props.lab.clone(), props.send.clone());
        let onchange = Callback::from(move |event: Event| {
            let Some(field) = input_of(&event).filter(HtmlInputElement::report_validity) else {
                return;
            };
            let mut wanted = shown;
            set(&mut wanted, field.value_as_number() as u32);
            let limit = (wanted.kbps > 0).then_some(wanted);
            let input = lab.read(|session| settings::bandwidth_input(session, part, limit));
            let value = limit.map_or(words::plain("page-effect-unlimited"), |limit| {
                let numbers = [("kbps", limit.kbps.into()), ("length", limit.queue.into())];
                words::say("page-effect-limited", &numbers)
            });
            let name = words::plain("page-effect-bandwidth");
            send.emit(lab.read(|run| from_now_on(run, [&name, &value], None, vec![input])));
        });
        html! {
            <div class={classes!("setting", limit.is_some().then_some("changed"))}>
                <label>
                    <span>{ words::plain(label) }</span>
                    <input type="number" min="0" max={max.to_string()} required=true
                        value={value.to_string()} class={width_class(value.into())} {onchange} />
                    <span class="unit" />
                </label>
            </div>
        }
    };
    let label = if part == SettingScope::All {
        "page-settings-bandwidth"
    } else {
        "page-settings-own-bandwidth"
    };
    let capacity = field(label, shown.kbps, LINK_KBPS_MAX, |limit, kbps| limit.kbps = kbps);
    let queue = limit.map(|Bandwidth { queue, .. }| {
        field("page-settings-queue", queue, LINK_QUEUE_MAX, |limit, queue| limit.queue = queue)
    });
    html! { <>{ capacity }{ queue.unwrap_or_default() }</> }
}
