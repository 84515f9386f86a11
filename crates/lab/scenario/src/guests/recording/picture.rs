//! The picture: a box for each node with its name and the last thing that it has written.

use super::log_prefix::without_prefix;
use super::protocol::{Entry, Playback};
use super::script::{Deed, Member, Script};
use faultline_code::one_line;
use faultline_foreign::recording::{Action, Class, shortened};
use faultline_kernel::Detail;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustrated, Illustration, Phrase, Row, Sign, Structure,
};
use serde_json::Value;

/// How many bytes of a text a card has, a message, and a line on a lane.
const CARD_BYTES_MAX: usize = 22;
const MESSAGE_BYTES_MAX: usize = 36;
const LINE_BYTES_MAX: usize = 100;
/// With more of these, or more servers, all nodes stand in one ring.
const COLUMN_NODES_MAX: usize = 7;
const SERVERS_IN_ROWS_MAX: usize = 8;

pub(super) fn illustrate(moment: &Illustrated<'_, Playback>) -> Illustration {
    let script = &moment.config.0;
    let mut picture = Illustration::default();
    for ((_, node, _), member) in moment.nodes().zip(&script.members) {
        let sign = match member.class {
            Class::Server => Sign::SERVER,
            Class::Client => Sign::new("User"),
            Class::Service => Sign::new("Database"),
        };
        let mut card = Card::new(sign, Some(Phrase::text(member.name.clone())));
        let words = node.and_then(|node| node.last_note).map(|deed| on_card(script, deed));
        let row = |words| Row::new(Phrase::default(), Content::plain(Phrase::text(words)));
        card.rows.extend(words.map(row));
        card.box_lines = Some(u8::from(member.has_log));
        picture.cards.push(card);
    }
    picture.structure = places(&script.members).map_or(Structure::Ring, Structure::Places);
    let has_logs = script.members.iter().any(|member| member.has_log);
    let mut graph = Graph::of_boxes(u8::from(has_logs));
    // A node that no fault touches is on no side of a partition.
    graph.keeps_places = script.first_bystander.index() < script.members.len();
    picture.graph = Some(graph);
    picture
}

/// The few words by which a message is called, or that a lane has for any other step.
pub(super) fn brief(entry: &Entry) -> String {
    let Deed::Send(event, _) = entry.deed else { return on_lane(entry) };
    let Action::Send { kind, text, .. } = entry.script.action(event) else { return String::new() };
    let body = serde_json::from_str::<Value>(text).ok().filter(|body| body["type"] == **kind);
    let words = match body {
        Some(body) => return faultline_code::brief(&body),
        // A body that was cut off says little in its first letters.
        None if text.is_empty() || (text.starts_with('{') && kind != "message") => kind.clone(),
        None if kind == "message" => text.clone(),
        None => [kind, " ", text].concat(),
    };
    one_line(&shortened(words.trim(), MESSAGE_BYTES_MAX))
}

fn on_lane(entry: &Entry) -> String {
    let Entry { script, deed } = entry;
    let words = match deed {
        Deed::Log(event) => message_in(script, *event).to_owned(),
        _ => entry.full().trim_end_matches(['.', '。']).to_owned(),
    };
    one_line(&shortened(&words, LINE_BYTES_MAX))
}

/// What a line of a log says after its level, its module and the name of its node.
fn message_in(script: &Script, event: u32) -> &str {
    let Action::Log { node, text } = script.action(event) else { return "" };
    without_prefix(text, &script.recording.nodes[*node as usize].name)
}

fn on_card(script: &Script, deed: Deed) -> String {
    let short = |text: &str| one_line(&shortened(text.trim(), CARD_BYTES_MAX));
    match deed {
        Deed::Call(place) => short(&script.operations.label(place, false)),
        Deed::End(place) => short(&script.operations.label(place, true)),
        Deed::Log(event) => short(message_in(script, event)),
        Deed::Send(..) | Deed::Finding(_) => String::new(),
    }
}

/// Clients at the left, services at the right, and the servers in two rows between them, as for a
/// user's program.
fn places(members: &[Member]) -> Option<Vec<[u8; 2]>> {
    const STEP: usize = 4;
    const HEIGHT: usize = 60;
    let count = |class| members.iter().filter(|member| member.class == class).count();
    let [servers, clients, services] = [Class::Server, Class::Client, Class::Service].map(count);
    let has_columns = (1..=COLUMN_NODES_MAX).contains(&clients.max(services));
    if !has_columns || !(1..=SERVERS_IN_ROWS_MAX).contains(&servers) {
        return None;
    }
    let upper = servers.div_ceil(2);
    let server = |node: usize| match node.checked_sub(upper) {
        None => [STEP * (node + 1), if servers == 1 { HEIGHT / 2 } else { 0 }],
        Some(lower) => [STEP * (lower + 1) + STEP / 2 * (servers % 2), HEIGHT],
    };
    let column = |x: usize, count: usize| {
        let y = move |place| if count == 1 { HEIGHT / 2 } else { HEIGHT * place / (count - 1) };
        (0..count).map(move |place| [x, y(place)])
    };
    let beside = column(0, clients).chain(column(STEP * (upper + 1), services));
    Some((0..servers).map(server).chain(beside).map(|place| place.map(|it| it as u8)).collect())
}
