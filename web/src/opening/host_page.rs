//! The page that embeds this one: its messages are answered, and it is told how the run goes.
//!
//! Only messages of the parent frame are read, by the same bounded parser as all messages to the
//! lab. None of them can navigate or store anything, and all that they can fetch are the chunks of
//! this program. They are carried out one after another: those that follow a scenario wait until
//! its protocol is loaded.

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::opening::frame::Frame;
use crate::opening::host_messages::host_messages;
use crate::state::lab_handle::LabHandle;
use faultline_session::describe;
use faultline_wasm::host_message::{HostRequest, MessageToHost, OutgoingMessage};
use gloo::events::EventListener;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Window};
use yew::Callback;

/// The embedding page is told about the progress at most this often, in milliseconds.
const REPORT_INTERVAL_MS: f64 = 250.0;

/// So long after the page was opened, a report waits for the program that writes it, in
/// milliseconds.
const LOADING_MS_MAX: f64 = 30_000.0;

/// How many events are reported at a time: the latest ones, if there are more.
const REPORTED_EVENTS_MAX: usize = 8;

/// How many new events are searched for those that are worth reporting.
const SEARCHED_EVENTS_MAX: u32 = 2_000;

/// How many messages wait while a protocol is being loaded. More get an error as their reply.
const WAITING_MAX: usize = 1_000;

/// A request of the embedding page. What it needs is loaded.
pub(crate) struct ReceivedRequest {
    pub(crate) id: Option<f64>,
    pub(crate) request: HostRequest,
    /// Not so for what an option in a loaded link asks for.
    pub(crate) is_answered: bool,
    /// What the page does in place of a request that opens a course or a tour.
    pub(crate) opens_place: Option<UserAction>,
}

/// The embedding page, and what it was told last.
pub(crate) struct HostPage {
    frame: &'static Frame,
    reported_at: f64,
    /// The scenario (`epoch`) and the number of its events or slices.
    reported: (u32, u32),
}

/// The scenario that a request opens, if it opens one.
pub(crate) fn requested_scenario(request: &HostRequest) -> Option<ScenarioRequest> {
    match request {
        HostRequest::Load { scenario: Some(text), .. } => Some(ScenarioRequest::file(text.clone())),
        HostRequest::Load { link: Some(link), .. } => {
            Some(ScenarioRequest::link_of_host(link.clone()))
        }
        _ => None,
    }
}

impl HostPage {
    /// The parent frame, if this page is embedded. It is told that the page is ready, and from now
    /// on its requests go to `receiver`.
    pub(crate) fn connect(
        receiver: Callback<ReceivedRequest>,
        send: Callback<UserAction>,
    ) -> Option<Self> {
        let window = gloo::utils::window();
        let parent = window.parent().ok().flatten()?;
        if js_sys::Object::is(&parent, &window) {
            return None;
        }
        // It lasts as long as the listeners that share it, which are never removed.
        let frame = &*Box::leak(Box::new(Frame::new(send)));
        listen(&window, parent, frame, receiver);
        spawn_local(async move {
            if host_messages::load().await {
                post(
                    frame,
                    &OutgoingMessage::new(faultline_wasm::host_message_handler::ready(), None),
                );
            }
        });
        Some(Self { frame, reported_at: 0.0, reported: (0, 0) })
    }

    /// Answers a request.
    pub(crate) fn reply(&self, reply: MessageToHost, id: Option<f64>) {
        post(self.frame, &OutgoingMessage::new(reply, id));
    }

    /// Reports new milestones and the current moment of a run. Returns `true` if that has to wait
    /// for a later frame.
    pub(crate) fn report_progress(&mut self, lab: &LabHandle, now: f64) -> bool {
        let epoch = lab.view_version().epoch;
        let Some(messages) = host_messages::loaded() else { return now < LOADING_MS_MAX };
        let events = lab.read(|session| session.timeline().event_count());
        let (reported_epoch, reported_events) = self.reported;
        let reported_events = if epoch == reported_epoch { reported_events } else { 0 };
        if events == reported_events {
            return false;
        }
        if now - self.reported_at < REPORT_INTERVAL_MS {
            return true;
        }
        // After a step back there are no new events, only another moment.
        let first = reported_events.min(events).max(events.saturating_sub(SEARCHED_EVENTS_MAX));
        let rows = lab.read(|session| describe::events(session.timeline(), first..events));
        let milestones: Vec<MessageToHost> = rows.iter().filter_map(messages.event).collect();
        let skipped = milestones.len().saturating_sub(REPORTED_EVENTS_MAX);
        for milestone in milestones.into_iter().skip(skipped) {
            self.reply(milestone, None);
        }
        self.reply(lab.read(messages.tick), None);
        (self.reported_at, self.reported) = (now, (epoch, events));
        false
    }

    /// Reports the current slice of a swarm if it has changed.
    pub(crate) fn report_slice(&mut self, epoch: u32, slice: u32, time_us: u64, now: f64) {
        let is_due = now - self.reported_at >= REPORT_INTERVAL_MS;
        if is_due && self.reported != (epoch, slice) && host_messages::loaded().is_some() {
            (self.reported_at, self.reported) = (now, (epoch, slice));
            self.reply(MessageToHost::Tick { time_us, events: slice }, None);
        }
    }
}

/// Listens to the parent frame as long as the page is open.
fn listen(
    window: &Window,
    parent: Window,
    frame: &'static Frame,
    receiver: Callback<ReceivedRequest>,
) {
    // The first message stays in here until it is carried out.
    let waiting = Rc::new(RefCell::new(VecDeque::new()));
    let on_message = move |event: &web_sys::Event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let from_parent = event.source().is_some_and(|source| js_sys::Object::is(&source, &parent));
        // Until it can be read, any message may be for the lab.
        let is_ours = || host_messages::loaded().is_none_or(|it| (it.is_ours)(&event.data()));
        if !from_parent || !is_ours() {
            return;
        }
        let count = waiting.borrow().len();
        if count == WAITING_MAX {
            if let Some(messages) = host_messages::loaded() {
                (messages.refuse)(frame, &event.data(), "too many messages are waiting");
            }
            return;
        }
        waiting.borrow_mut().push_back(event.data());
        if count == 0 {
            spawn_local(carry_out(Rc::clone(&waiting), frame, receiver.clone()));
        }
    };
    EventListener::new(window, "message", on_message).forget();
}

/// Passes the messages on in their order.
async fn carry_out(
    waiting: Rc<RefCell<VecDeque<JsValue>>>,
    frame: &'static Frame,
    receiver: Callback<ReceivedRequest>,
) {
    loop {
        let Some(message) = waiting.borrow().front().cloned() else { return };
        if let Some(messages) = host_messages::load().await.then(host_messages::loaded).flatten() {
            (messages.carry_out)(frame, message, receiver.clone()).await;
        }
        waiting.borrow_mut().pop_front();
    }
}

fn post(frame: &'static Frame, envelope: &OutgoingMessage) {
    if let Some(messages) = host_messages::loaded() {
        (messages.send)(frame, envelope);
    }
}
