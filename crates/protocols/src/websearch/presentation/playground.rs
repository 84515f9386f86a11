//! The playground: what is going on, and what the reader can set, do and try.

use crate::shared::presentation::sentences::{Commentary, Outcome, outcome, rule};
use crate::websearch::config::FRONT_END;
use crate::websearch::protocol_info::{note, property};
use crate::websearch::{Node, Query, Request, WebSearch};
use alloc::vec;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Claim, Control, Playground, Sentence, Situation, Tone};

type Now<'a> = Situation<'a, WebSearch>;

const OUTCOMES: &[Outcome] = &[
    (note::HEDGES, "hedged", Tone::Normal),
    (note::COMPLETES, "fast", Tone::Normal),
    (note::COMPLETES_LATE, "slow", Tone::Trouble),
    (note::STOPS_WAITING, "partial", Tone::Trouble),
    (note::FAILS, "failed", Tone::Trouble),
];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let config = now.config;
    let mut says = Commentary::new(now.around, now.members);
    says.violation(property::COMPLETE, "counted-twice");
    says.stopped(&[FRONT_END], &Sentence::trouble("front-end-stopped"));
    let result = outcome(now, OUTCOMES);
    if result.is_none() {
        let away = Sentence::trouble("away").with("hedge", u32::from(config.hedge));
        says.unreachable(&now.node_ids()[1..], FRONT_END, away);
    }
    says.add(result);
    let query = now.memory(FRONT_END).and_then(Node::current_query);
    says.add(query.filter(|query| query.result.is_none()).map(|query| waiting(now, query)));
    let all_fast_ppm =
        (0..config.shards).fold(1_000_000_u32, |ppm, _| ppm * (100 - config.slow_percent) / 100);
    let slow_queries = (1_005_000 - all_fast_ppm) / 10_000;
    let controls = vec![
        Control::sizes("shards", &[1, 2, 3, 4, 20, 50, 100]).with("slow_queries", slow_queries),
        Control::slider("slow_percent", 0..=100),
        Control::slider("deadline_ms", 50..=500),
        Control::knob("hedge"),
    ];
    let buttons = vec![Button::request::<WebSearch>(Phrase::new("search"), FRONT_END, Request {})];
    let last_server = now.last_note(&[note::COMPLETES]).and_then(|noted| noted.node_id("server"));
    let goals = [
        ("slow", now.last_note(&[note::COMPLETES_LATE]).is_some()),
        ("hedged", last_server.is_some_and(|server| config.shard_of(server) != server)),
        ("partial", now.last_note(&[note::STOPS_WAITING]).is_some()),
    ];
    let rule = rule("slow_percent", config.slow_percent.into());
    Playground::new(says.finish(&|_| "restarted", rule), controls, buttons, &goals)
}

fn waiting(now: &Now<'_>, query: &Query) -> Sentence {
    let is_slow = |shard| {
        let search = now.memory(shard).and_then(|node| node.search);
        search.is_some_and(|search| search.id == query.id && search.is_slow)
    };
    let mut slow = now.notes(&[note::IS_SLOW]).into_iter();
    let slow = slow.rfind(|noted| query.missing.contains(&noted.node) && is_slow(noted.node));
    let sentence = slow.map_or(Sentence::normal("collecting").about(FRONT_END), |noted| {
        Sentence::trouble("held-up").reporting(noted)
    });
    sentence.with("count", query.replies).with("shards", now.config.shards).claim(Claim::Field(
        FRONT_END,
        "replies",
        query.replies.into(),
    ))
}
