//! The sliders, switches and choices of a playground, and what their values give up.

use super::following::Setup;
use crate::actions::user_actions::UserAction;
use crate::base::lab::Session;
use crate::base::words;
use crate::panel::setting_field::{self, SettingFieldProps};
use crate::panel::side_effects;
use crate::state::lab_handle::LabHandle;
use faultline_lab::playground::ControlRow;
use faultline_lab::settings::{SettingRow, SettingUnit};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A slider acts when it is released, or has rested for so many milliseconds. The values that it
/// only passes must not act, because a smaller cluster loses the faults of its missing nodes.
const REST_MS: u32 = 180;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) setup: Rc<Setup>,
    pub(super) send: Callback<UserAction>,
}

#[derive(Default)]
pub(super) struct Controls {
    /// The slider that is being moved, with a value that the run does not have yet.
    moved: Option<(SettingRow, u64)>,
    rest: Option<Timeout>,
    /// What the last change has changed, and the epoch of the run that it led to.
    side_effects: (u32, Vec<String>),
}

pub(super) enum Msg {
    Move(SettingRow, u64),
    Set(SettingRow, u64),
}

impl Component for Controls {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Move(row, value) => {
                self.moved = Some((row.clone(), value));
                let link = ctx.link().clone();
                let set = move || link.send_message(Msg::Set(row, value));
                self.rest = Some(Timeout::new(REST_MS, set));
            }
            Msg::Set(row, value) => {
                self.rest = None;
                self.set(ctx.props(), &row, value);
            }
        }
        true
    }

    fn changed(&mut self, _: &Context<Self>, _: &Props) -> bool {
        self.moved.take_if(|_| self.rest.is_none());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Setup { epoch, controls, caution } = &*ctx.props().setup;
        let (changed_in, side_effects) = &self.side_effects;
        let side_effects = side_effects.iter().filter(|_| changed_in == epoch);
        html! {
            <div class="playground-controls">
                <div>{ for controls.iter().map(|control| self.view_control(ctx, control)) }</div>
                <div aria-live="polite">
                    <p class="caution" hidden={caution.is_none()}>{ caution.clone() }</p>
                    <>{ for side_effects.map(|text| html! { <p>{ text }</p> }) }</>
                </div>
            </div>
        }
    }
}

impl Controls {
    fn set(&mut self, Props { lab, setup, send }: &Props, row: &SettingRow, value: u64) {
        if value == row.value && !lab.read(Session::pending) {
            return;
        }
        match lab.read(|session| session.with_setting(row, value)) {
            Ok(scenario) => {
                let in_sight: Vec<_> = setup.controls.iter().map(|it| it.row.setting).collect();
                let mut texts = vec![lab.read(|session| describe_replay(session, row, value))];
                texts.extend(lab.read(|it| side_effects::describe(it, &scenario, &in_sight)));
                self.side_effects = (setup.epoch + 1, texts);
                send.emit(UserAction::PlayInstead(Box::new(scenario)));
            }
            Err(reason) => {
                self.moved = None;
                self.side_effects = (setup.epoch, vec![reason.to_string()]);
            }
        }
    }

    fn view_control(&self, ctx: &Context<Self>, control: &ControlRow) -> Html {
        let row = &control.row;
        let change = ctx.link().callback(|(row, value)| Msg::Set(row, value));
        let field = yew::props!(SettingFieldProps { row: row.clone(), change });
        let field = match (control.choice.clone(), row.unit) {
            (Some(mut choice), _) => {
                choice.name.clone_from(&row.name);
                setting_field::select(&field, &choice)
            }
            (None, SettingUnit::Switch) => setting_field::switch(&field),
            (None, _) => self.view_slider(ctx, row),
        };
        html! { <div key={control.id} class="playground-control">{ field }</div> }
    }

    fn view_slider(&self, ctx: &Context<Self>, row: &SettingRow) -> Html {
        let moved = self.moved.as_ref().filter(|(moved, _)| moved.setting == row.setting);
        let value = moved.map_or(row.value, |(_, value)| *value);
        let text = side_effects::value_text(row, None, value);
        let when = |msg: fn(SettingRow, u64) -> Msg| {
            let row = row.clone();
            ctx.link().callback(move |event: Event| {
                let slider: HtmlInputElement = event.target_unchecked_into();
                msg(row.clone(), slider.value_as_number() as u64)
            })
        };
        let oninput = when(Msg::Move).reform(<Event as From<InputEvent>>::from);
        html! {
            <label>
                <span>{ &row.name }</span>
                <b aria-hidden="true">{ text.clone() }</b>
                <input type="range" min={row.min.to_string()} max={row.max.to_string()}
                    value={value.to_string()} aria-valuetext={text} {oninput}
                    onchange={when(Msg::Set)} />
            </label>
        }
    }
}

fn describe_replay(session: &Session, row: &SettingRow, value: u64) -> String {
    let choice = session.setting_choice(row.setting);
    let text = |value| side_effects::value_text(row, choice.as_ref(), value).into();
    let name = row.name.as_str().into();
    let arguments = [("name", name), ("before", text(row.value)), ("after", text(value))];
    words::say("page-playground-replayed", &arguments)
}
