//! The requests of a protocol, as a scenario writes them.

use super::markdown::{Markdown, code};
use faultline_kernel::{Protocol, ProtocolRequest, RequestView};
use faultline_scenario::words::{TextArgument, say_parts};
use faultline_scenario::{Input, Scenario};
use serde_json::Value;
use std::collections::BTreeMap;

/// How many requests of clients that a scenario says nothing about are looked at.
const SAMPLES: u32 = 20;

/// One request for each kind and each set of keys. The examples of the protocol come first; its
/// samples and scenarios add other kinds, and requests with optional keys.
pub(super) fn write<P: Protocol>(page: &mut Markdown, scenarios: &[Scenario]) {
    let inputs = scenarios.iter().flat_map(|scenario| &scenario.inputs);
    let of_scenarios = inputs.filter_map(|scheduled| match &scheduled.input {
        Input::Request { request, .. } => serde_json::from_value(request.clone()?).ok(),
        _ => None,
    });
    let samples = (0..SAMPLES).map(P::Request::sample);
    let mut rows = BTreeMap::new();
    for request in P::Request::examples().into_iter().chain(samples).chain(of_scenarios) {
        let written = serde_json::to_value(&request).expect("a request can be written");
        let keys = written.as_object().into_iter().flat_map(|fields| fields.keys().cloned());
        let (view, keys) = (request.view(), keys.collect::<Vec<_>>());
        rows.entry((view.kind, keys.len(), keys))
            .or_insert_with(|| [code(as_toml::<P>(&request)), sentence::<P>(view)]);
    }
    for (kind, request) in (0..).zip(P::INFO.requests) {
        let has_row = rows.keys().any(|key| key.0 == kind);
        assert!(has_row, "{}: `examples` has no request of the kind {}", P::INFO.id, request.id);
    }
    page.heading("Requests");
    page.table(["request", "meaning"], rows.into_values());
}

/// The request as TOML, which the protocol is seen to read.
fn as_toml<P: Protocol>(request: &P::Request) -> String {
    let text = toml::Value::try_from(request).expect("a request fits into TOML").to_string();
    let mut file: Value = toml::from_str(&format!("request = {text}")).expect("it is TOML");
    let read: P::Request = serde_json::from_value(file["request"].take()).expect("it is a request");
    assert_eq!(read.view(), request.view(), "{}: {text}", P::INFO.id);
    text
}

fn sentence<P: Protocol>(view: RequestView) -> String {
    let (id, kind) = (P::INFO.id, P::INFO.requests[usize::from(view.kind)]);
    let mut arguments = vec![("client", "c1".into()), ("node", "n1".into())];
    let values = kind.args.iter().zip(view.args);
    arguments.extend(values.map(|(name, value)| (*name, TextArgument::value(id, value))));
    say_parts(&[id, "request", kind.id], &arguments)
}
