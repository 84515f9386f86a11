//! A message of the page around this one, and what it makes the lab do.

#![no_main]

use faultline_scenario::Scenario;
use faultline_session::Session;
use faultline_wasm::host;
use faultline_wasm::host_message::{self, HostFieldValue, OutgoingMessage};
use serde_json::Value;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let Ok(value) = serde_json::from_str::<Value>(text) else { return };
    let answer = match host_message::read(&|name: &str| HostFieldValue::of_json(&value, name)) {
        Err(refusal) => *refusal,
        Ok((id, ask)) => {
            let scenario = Scenario::plain("echo", 1).expect("the protocol exists");
            let mut session = Session::open(scenario).expect("a plain scenario opens");
            let answer = OutgoingMessage::new(host::execute(&mut session, ask), id);
            session.work(100);
            session.tick(16.0);
            drop(host::state(&session));
            answer
        }
    };
    let answer = serde_json::to_string(&answer).expect("an answer has a form");
    assert!(answer.len() < 20_000 + text.len());
});
