//! The playground: what is going on, and what the reader can set, do and try.

mod leadership;
mod logs;

use crate::raft::protocol_info::{note, property};
use crate::raft::{Command, Key, Node, Raft, Request};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Control, Controlled, Playground, Sentence, Situation};

type Now<'a> = Situation<'a, Raft>;

/// A server that is not down, with its memory.
type Server<'a> = (NodeId, &'a Node);

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let leaders = leadership::leaders(now);
    let news = [violation(now), logs::request(now), logs::replacement(now)];
    let mut sentences: Vec<Sentence> = news.into_iter().flatten().collect();
    sentences.extend(leadership::sentences(now, &leaders));
    sentences.extend(leaders.first().and_then(|leader| logs::catching_up(now, *leader)));
    let controls = vec![
        Control::slider("servers", 1..=9),
        Control::slider("heartbeat_ms", 10..=400),
        Control::of(Controlled::Loss, 0..=80),
    ];
    let elected = now.notes(&[note::BECOMES_LEADER]);
    let goals = [
        ("new-leader", elected.iter().any(|later| later.node != elected[0].node)),
        ("two-leaders", leaders.len() > 1),
        ("overwrite", now.last_note(&[note::REPLACES_ENTRIES]).is_some()),
    ];
    Playground::new(sentences, controls, buttons(now, &leaders), &goals)
}

fn servers<'a>(now: &Now<'a>) -> Vec<Server<'a>> {
    now.nodes().filter_map(|(member, node, _)| Some((member.id, node?))).collect()
}

/// Clients ask the selected server, or else the newest leader. If there are two leaders, the
/// reader will want to write at the old one too.
fn buttons(now: &Now<'_>, leaders: &[Server<'_>]) -> Vec<Button> {
    let leaders: Vec<NodeId> = leaders.iter().map(|(id, _)| *id).collect();
    let server = now.around.target_among(&[&leaders[..], &now.node_ids()].concat());
    let key = Key::sample(0);
    let value = logs::next_value(now);
    let put = Request::Execute { command: Command::Put { key, value }, command_id: None };
    let write = |id, node| Button::request::<Raft>(Phrase::new(id).with("value", value), node, put);
    let read = Button::request::<Raft>(Phrase::new("read"), server, Request::Get { key });
    let mut buttons = vec![write("write", server), read];
    let old = leaders.get(1).filter(|old| **old != server);
    buttons.extend(old.map(|old| write("write-at-old-leader", *old)));
    buttons
}

fn violation(now: &Now<'_>) -> Option<Sentence> {
    now.around.violations.iter().find_map(|violation| {
        let id = match violation.property {
            property::ELECTION_SAFETY => "two-leaders-in-one-term",
            property::LEADER_COMPLETENESS => "leader-lacks-entry",
            property::READS_FRESH => "stale-read",
            _ => return None,
        };
        let sentence = Sentence::broken(id, violation.property).with("place", violation.place);
        Some(sentence.about(*violation.witnesses.first()?))
    })
}
