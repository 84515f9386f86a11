//! The playground: what is going on, and what the reader can set, do and try.

mod catching_up;
mod disruption;
mod leadership;
mod logs;
mod outcomes;
mod prospects;
mod split_vote;

pub(crate) use outcomes::outcomes;

use super::controls::{buttons, controls};
use crate::raft::protocol_info::{note, property};
use crate::raft::{Node, Raft};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::playground::{Playground, Sentence, Situation};

type Now<'a> = Situation<'a, Raft>;

/// A server that is not down, with its memory.
type Server<'a> = (NodeId, &'a Node);

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let leaders = leadership::leaders(now);
    let news = [
        violation(now),
        leaders.first().and_then(|leader| logs::endless_snapshot(now, *leader)),
        logs::waiting(now),
        logs::blocked_write(now, &leaders),
        logs::forgotten(now),
        disruption::sentence(now, &leaders),
    ];
    let mut sentences: Vec<Sentence> = news.into_iter().flatten().collect();
    sentences.extend(leadership::sentences(now, &leaders));
    sentences.extend(leaders.first().and_then(|leader| logs::falling_behind(now, *leader)));
    let elected = now.notes(&[note::BECOMES_LEADER]);
    let goals = [
        ("new-leader", elected.iter().any(|later| later.node != elected[0].node)),
        ("two-leaders", leaders.len() > 1 || leadership::has_had_two_leaders(now)),
        ("overwrite", now.last_note(&[note::REPLACES_ENTRIES]).is_some()),
    ];
    Playground::new(sentences, controls(now), buttons(now), &goals)
}

fn servers<'a>(now: &Now<'a>) -> Vec<Server<'a>> {
    let absent = super::spare::absent_nodes(now);
    let present = now.nodes().filter(|(member, ..)| !absent.contains(&member.id));
    present.filter_map(|(member, node, _)| Some((member.id, node?))).collect()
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
