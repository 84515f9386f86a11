//! The library in short, for a student who has only the page. `docs/node-library.md` has all of it.

use crate::base::words;
use yew::prelude::*;

/// Calls, with the ids of what they do.
const CALLS: [(&str, &str); 9] = [
    ("node.on(type, req => …)", "page-code-call-on"),
    ("node.reply(req, body)", "page-code-call-reply"),
    ("node.send(dest, body)", "page-code-call-send"),
    ("await node.rpc(dest, body, ms)", "page-code-call-rpc"),
    ("node.nodeId(), node.nodeIds()", "page-code-call-ids"),
    ("setTimeout(f, ms), setInterval(f, ms)", "page-code-call-timers"),
    ("node.disk.get(key), node.disk.set(key, value)", "page-code-call-disk"),
    ("node.show(() => ({ … }))", "page-code-call-show"),
    ("node.main()", "page-code-call-main"),
];

/// The requests of a workload, and the calls.
pub(super) fn view(workload: &str) -> Html {
    let call = |(call, word): (&'static str, &str)| {
        html! { <><dt><code>{ call }</code></dt><dd>{ words::plain(word) }</dd></> }
    };
    html! {
        <details class="code-reference">
            <summary>{ words::plain("page-code-reference") }</summary>
            <div tabindex="0">
                <p>{ words::plain(&["page-code-requests-", workload].concat()) }</p>
                <dl>{ for CALLS.map(call) }</dl>
            </div>
        </details>
    }
}
