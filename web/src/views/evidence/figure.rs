//! The three figures. They are lists that the style sheet draws, so they wrap in a narrow panel and
//! a screen reader reads them in order.

use super::Props;
use crate::base::words;
use faultline_foreign::evidence::{Call, Edge, LogEntry, Status};
use faultline_foreign::{Evidence, TimeScale};
use faultline_kernel::Time;
use yew::prelude::*;

pub(super) fn view(props: &Props) -> Html {
    let Props { evidence, is_open, .. } = props;
    let of_key = |id: &str, key: &str| words::say(id, &[("key", key.into())]);
    let (title, figure) = match evidence {
        Evidence::Cycle { transactions, edges } => {
            let id = if closes(edges) { "page-evidence-cycle" } else { "page-evidence-calls" };
            (words::plain(id), view_cycle(transactions, edges, props))
        }
        Evidence::Log { key, entries, calls } => {
            let figure = html! { <>{ view_log(entries) }{ view_history(calls, props) }</> };
            (of_key("page-evidence-log", key), figure)
        }
        Evidence::History { key, calls } => {
            (of_key("page-evidence-register", key), view_history(calls, props))
        }
    };
    html! {
        <details class="evidence" open={*is_open}><summary>{ title }</summary>{ figure }</details>
    }
}

/// Whether the edges lead from the first transaction through the others and back to it.
fn closes(edges: &[Edge]) -> bool {
    let is_next =
        |(place, edge): (usize, &Edge)| edge.from == place && edge.to == (place + 1) % edges.len();
    edges.len() > 1 && edges.iter().enumerate().all(is_next)
}

/// The transactions one below the other, with the arrows between them.
fn view_cycle(transactions: &[Call], edges: &[Edge], props: &Props) -> Html {
    let Props { visit, time_scale, .. } = props;
    let is_closed = closes(edges) && edges.len() == transactions.len();
    let view_edge = |edge: &Edge| {
        let shape = match () {
            () if edge.to == edge.from + 1 => "to-next",
            () if is_closed => "to-first",
            () => "elsewhere",
        };
        let arguments = [
            ("from", (edge.from + 1).into()),
            ("to", (edge.to + 1).into()),
            ("kind", edge.kind.as_str().into()),
        ];
        html! {
            <p class={classes!("edge", shape)}>
                <strong>{ words::say("page-evidence-edge", &arguments) }</strong>
                { " " }{ &edge.text }
            </p>
        }
    };
    let item = |(place, call): (usize, &Call)| {
        let name = words::say("page-evidence-transaction", &[("number", (place + 1).into())]);
        html! {
            <li>
                <button type="button" class={call_classes(call)}
                    onclick={visit.reform(move |_: MouseEvent| place)}>
                    <strong class="name">{ name }</strong>
                    <span class="who">{ who(call, *time_scale) }</span>
                    <span class="reads-and-writes">
                        { for call.text.lines().map(|step| html! { <span>{ step }</span> }) }
                    </span>
                </button>
                <>{ for edges.iter().filter(|edge| edge.from == place).map(view_edge) }</>
            </li>
        }
    };
    html! {
        <ol class={classes!("transactions", is_closed.then_some("closed"))}>
            { for transactions.iter().enumerate().map(item) }
        </ol>
    }
}

/// A cell for each message, under its offset.
fn view_log(entries: &[LogEntry]) -> Html {
    let [offset, message] = ["page-evidence-offset", "page-evidence-message"].map(words::plain);
    let cell = |(place, entry): (usize, &LogEntry)| {
        let before = place.checked_sub(1).map(|before| entries[before].offset);
        let is_after_gap = before.is_some_and(|before| entry.offset.abs_diff(before) > 1);
        let is_wrong = entry.problem.is_some();
        html! {
            <li class={classes!(is_wrong.then_some("wrong"), is_after_gap.then_some("after-gap"))}>
                <span class="visually-hidden">{ &offset }</span>
                <span class="offset">{ entry.offset }</span>
                <span class="visually-hidden">{ &message }</span>
                <span class="cell">{ &entry.message }</span>
                <>{ for entry.problem.iter().map(|it| html! { <strong>{ it }</strong> }) }</>
            </li>
        }
    };
    html! {
        <div class="log-excerpt">
            <p aria-hidden="true"><span>{ &offset }</span><span class="cell">{ &message }</span></p>
            <ol>{ for entries.iter().enumerate().map(cell) }</ol>
        </div>
    }
}

/// A row for each call, with a bar from its beginning to its end. The bars show the order of these
/// moments and not the time between them, since only the order decides what is allowed.
fn view_history(calls: &[Call], props: &Props) -> Html {
    let Props { visit, time_scale, .. } = props;
    let moments: Vec<u64> = calls.iter().flat_map(|it| [it.asked_us, it.ended_us]).collect();
    let percent = |count: usize| count * 100 / moments.len().max(1);
    let row = |(place, call): (usize, &Call)| {
        let from = percent(moments.iter().filter(|it| **it < call.asked_us).count());
        let until = match call.status {
            Status::Unknown => 100,
            _ => percent(moments.iter().filter(|it| **it <= call.ended_us).count()),
        };
        // A gap shows that one call has ended before the next began.
        let (x, width) = (format!("{from}%"), format!("{}%", (until - from).max(2) - 1));
        html! {
            <li>
                <button type="button" class={call_classes(call)}
                    onclick={visit.reform(move |_: MouseEvent| place)}>
                    <span class="what">{ &call.text }</span>
                    <span class="who">{ who(call, *time_scale) }</span>
                    <svg height="8" aria-hidden="true">
                        <rect {x} {width} y="1" height="6" rx="3" />
                    </svg>
                </button>
            </li>
        }
    };
    html! {
        <>
            <ol class="calls">{ for calls.iter().enumerate().map(row) }</ol>
            <p class="axis" aria-hidden="true">{ words::plain("page-evidence-axis") }</p>
        </>
    }
}

fn call_classes(call: &Call) -> Classes {
    let is_unknown = call.status == Status::Unknown;
    classes!("call", call.is_culprit.then_some("wrong"), is_unknown.then_some("unknown"))
}

/// Which client asked which node, and when that ended.
fn who(call: &Call, time_scale: TimeScale) -> String {
    let status = match call.status {
        Status::Ok => "ok",
        Status::Failed => "failed",
        Status::Unknown => "unknown",
    };
    let arguments = [
        ("client", call.client.as_str().into()),
        ("node", call.node.as_str().into()),
        ("time", words::moment(Time(call.ended_us), time_scale).into()),
        ("status", status.into()),
    ];
    // A history of another tool may not say which node a client has asked.
    let id = if call.client == call.node { "page-evidence-client" } else { "page-evidence-who" };
    words::say(id, &arguments)
}
