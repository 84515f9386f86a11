//! Recognises a stale read by what the clients were told. The checker cannot say it: it reports a
//! property only once, and not at all where a protocol does not promise it.

use faultline_kernel::illustration::PastRequest;
use faultline_kernel::{ProtocolInfo, Value};

/// How many of the latest requests are compared.
const REQUESTS_MAX: usize = 64;

/// Whether clients read and write values by their keys.
pub(super) fn has_registers(about: &ProtocolInfo) -> bool {
    about.requests.iter().any(|it| it.id == "write" && it.args.starts_with(&["key", "value"]))
}

/// The latest reads whose value a confirmed write had replaced before they began.
pub(super) fn among(about: &ProtocolInfo, requests: &[PastRequest]) -> Vec<PastRequest> {
    let requests = &requests[requests.len().saturating_sub(REQUESTS_MAX)..];
    let is = |request: &PastRequest, id| about.requests[usize::from(request.kind)].id == id;
    let done = |it: &PastRequest| it.answer.filter(|it| about.answers[usize::from(it.1)].done);
    let precedes = |one: &PastRequest, other: &PastRequest| {
        done(one).is_some_and(|(time, ..)| time < other.asked)
    };
    // A session may have sent the same write again, which servers confirm and do not apply.
    let may_repeat = |write: &PastRequest| {
        let is_same = |it: &PastRequest| (it.kind, it.args) == (write.kind, write.args);
        write.args[2] != Value::Nothing
            && requests.iter().any(|it| it.asked < write.asked && is_same(it))
    };
    let is_stale = |read: &&PastRequest| {
        let Some((.., value)) = done(read).filter(|_| is(read, "read")) else { return false };
        let changes = || requests.iter().filter(|it| !is(it, "read") && it.args[0] == read.args[0]);
        // Any change other than a write may have led to any value.
        let sources = || changes().filter(|it| !is(it, "write") || it.args[1] == value);
        let newer = changes().rfind(|it| is(it, "write") && precedes(it, read) && !may_repeat(it));
        (value == Value::Nothing || sources().next().is_some())
            && newer.is_some_and(|newer| sources().all(|source| precedes(source, newer)))
    };
    requests.iter().filter(is_stale).copied().collect()
}
