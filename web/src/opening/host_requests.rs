//! What becomes of one message of the embedding page. It is in the chunk of
//! [`super::host_messages`].

use super::frame::{self, Frame};
use super::host_page::{ReceivedRequest, requested_scenario};
use super::scenario_loading::{LoadOutcome, load_request};
use crate::actions::user_actions::UserAction;
use crate::browser::clock::end_of_task;
use crate::browser::page_url::ViewOptions;
use faultline_wasm::host_message::{HostRequest, MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use wasm_bindgen::JsValue;
use yew::Callback;

/// Carries out a message that is about the frame, and passes any other on to the page.
pub(super) async fn carry_out(
    frame: &'static Frame,
    message: JsValue,
    receiver: Callback<ReceivedRequest>,
) {
    if !frame::is_ours(&message) || frame::carry_out(frame, message.clone()).await {
        return;
    }
    match handler::read(&message) {
        Ok((id, request)) => {
            let request = ReceivedRequest { id, request, is_answered: true, opens_place: None };
            pass_on(frame, &message, request, &receiver).await;
        }
        Err(refusal) => frame::send(frame, &refusal),
    }
}

/// Loads what a request needs, and passes it on.
async fn pass_on(
    frame: &'static Frame,
    value: &JsValue,
    mut message: ReceivedRequest,
    receiver: &Callback<ReceivedRequest>,
) {
    let mut scenario = requested_scenario(&message.request);
    if let Some(scenario) = &mut scenario {
        scenario.adds_to_history = false;
        match load_request(scenario, || {}).await {
            LoadOutcome::Scenario(read) => {
                if let Err(reason) = &*read {
                    return refuse(frame, value, reason);
                }
                if scenario.course.is_some() || scenario.tour.is_some() {
                    message.opens_place = Some(UserAction::Open(scenario.clone(), read));
                }
            }
            LoadOutcome::Unavailable => {
                return refuse(frame, value, "its protocol could not be loaded");
            }
            LoadOutcome::Superseded => {
                return refuse(frame, value, "the user has opened another scenario meanwhile");
            }
        }
    }
    let emit = |message| receiver.emit(message);
    let options = requests_of_options(&message.request);
    emit(message);
    if scenario.is_some() {
        // The page shows the run before the next message moves it.
        end_of_task().await;
    }
    for request in options.into_iter().flatten() {
        emit(ReceivedRequest { id: None, request, is_answered: false, opens_place: None });
    }
}

/// What the options `speed`, `t` and `autoplay` of a loaded link ask for. The frame keeps its own
/// layout.
fn requests_of_options(request: &HostRequest) -> [Option<HostRequest>; 3] {
    let query = match request {
        HostRequest::Load { scenario: None, link: Some(link) } => {
            link.split('#').next().and_then(|address| Some(address.split_once('?')?.1))
        }
        _ => None,
    };
    let options = ViewOptions::parse(query.unwrap_or_default(), false);
    [
        options.speed.map(|speed| HostRequest::SetSpeed { speed: Some(speed) }),
        options.at_ms.map(|ms| HostRequest::Seek { time_us: Some(ms as f64 * 1e3), events: None }),
        options.autoplay.map(|plays| if plays { HostRequest::Play } else { HostRequest::Pause }),
    ]
}

/// Answers a message that is not carried out.
pub(super) fn refuse(frame: &'static Frame, message: &JsValue, reason: &str) {
    let id = handler::read(message).ok().and_then(|(id, _)| id);
    let error = MessageToHost::Error { code: "scenario", message: reason.to_owned() };
    frame::send(frame, &OutgoingMessage::new(error, id));
}
