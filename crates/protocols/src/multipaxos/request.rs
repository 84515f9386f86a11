//! Requests of clients.

use super::durable_sends::answer_client;
use super::node_state::{ClientAnswer, Node};
use super::protocol_info::note;
use super::{MultiPaxos, lease, propose};
use crate::shared::kv::kv_store::{Command, Operation, Outcome};
use faultline_kernel::{Cx, Note, RequestId};

/// How many clients of one leader may wait for a slot.
pub(super) const CLIENTS_MAX: usize = 64;

/// A client asks for a command. Only the leader proposes commands; the other servers name it.
pub(super) fn on_request(
    node: &mut Node,
    id: RequestId,
    command: Command,
    cx: &mut impl Cx<MultiPaxos>,
) {
    if node.leading().is_none() {
        redirect_client(node, id, cx);
        return;
    }
    if read_from_memory(node, id, command, cx) {
        return;
    }
    let Some(leader) = node.leading_mut() else { return };
    if leader.queue.len() == CLIENTS_MAX {
        answer_client(id, ClientAnswer::Busy, cx);
        return;
    }
    leader.queue.push_back((id, command));
    propose::fill_window(node, cx);
}

/// A leader may answer a read from memory if its lease is valid, so that there is no other leader,
/// and if it has applied all commands that earlier leaders may have got chosen.
fn read_from_memory(
    node: &mut Node,
    id: RequestId,
    command: Command,
    cx: &mut impl Cx<MultiPaxos>,
) -> bool {
    let Operation::Get { key } = command.operation else { return false };
    let caught_up = node.leading().is_some_and(|leader| node.log.chosen() >= leader.recovered_upto);
    let left = lease::valid_until(node, cx.config()).map(|valid_until| valid_until.since(cx.now()));
    let leased = left.is_some_and(|left| left.0 > 0) && caught_up;
    if !leased && !cx.config().sabotage.stale_reads {
        return false;
    }
    let value = node.store.get(key);
    node.local_reads.reads += 1;
    node.local_reads.last = Some((key, value));
    let args = [command.value(), value.into(), left.into()];
    cx.note(|| match leased {
        true => Note::new(note::READS_BY_LEASE, &args),
        false => Note::new(note::READS_WITHOUT_LEASE, &args[..2]),
    });
    answer_client(id, ClientAnswer::Applied(Outcome::Read(value)), cx);
    true
}

fn redirect_client(node: &Node, id: RequestId, cx: &mut impl Cx<MultiPaxos>) {
    let hint = node.leader;
    cx.note(|| match hint {
        Some(leader) => Note::new(note::REFERS, &[leader.into()]),
        None => Note::new(note::KNOWS_NO_LEADER, &[]),
    });
    answer_client(id, ClientAnswer::NotLeader { hint }, cx);
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, follower, get, leader, put};
    use super::*;
    use faultline_kernel::{NodeId, Span, Time};

    #[test]
    fn a_follower_names_the_leader_if_it_knows_it() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(4, &[]);
        on_request(&mut node, RequestId(0), put(9), &mut cx);
        node.leader = Some(NodeId(2));
        on_request(&mut node, RequestId(1), put(9), &mut cx);
        let hints = cx.answered.iter().map(|(_, answer)| match answer {
            ClientAnswer::NotLeader { hint } => *hint,
            ClientAnswer::Applied(_) | ClientAnswer::Busy => panic!("it is not the leader"),
        });
        assert!(hints.eq([None, Some(NodeId(2))]));
    }

    #[test]
    fn a_leader_refuses_more_clients_than_may_wait() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader();
        for id in 0..73 {
            on_request(&mut node, RequestId(id), put(id), &mut cx);
        }
        assert_eq!(cx.answered, [(RequestId(72), ClientAnswer::Busy)]);
    }

    #[test]
    fn a_read_takes_a_slot_unless_the_lease_is_valid_and_the_leader_has_caught_up() {
        let mut cx = RecordingCx::new(0);
        cx.config.lease = Some(Span::millis(400));
        let mut node = leader();
        let in_log = |node: &Node| node.log.last();
        on_request(&mut node, RequestId(0), get(), &mut cx);
        assert_eq!((in_log(&node), cx.answered.len()), (1, 0), "there is no lease yet");
        let granted = |node: &mut Node, cx: &RecordingCx| {
            let ballot = node.ballot().unwrap_or_default();
            for server in [0, 1] {
                lease::on_granted(node, NodeId(server), ballot, Time(5_000), cx);
            }
        };
        granted(&mut node, &cx);
        cx.now = Time(104_999);
        on_request(&mut node, RequestId(1), get(), &mut cx);
        let read = ClientAnswer::Applied(Outcome::Read(None));
        assert_eq!(cx.answered, [(RequestId(1), read.clone())]);
        cx.now = Time(105_000);
        on_request(&mut node, RequestId(2), get(), &mut cx);
        assert_eq!(
            (in_log(&node), cx.answered.len()),
            (2, 1),
            "the leader counts on a quarter of the lease"
        );
        cx.config.sabotage.stale_reads = true;
        on_request(&mut node, RequestId(3), get(), &mut cx);
        assert_eq!(cx.answered.last(), Some(&(RequestId(3), read)));
        (cx.now, cx.config.sabotage.stale_reads) = (Time(6_000), false);
        node.leading_mut().expect("it is the leader").recovered_upto = 1;
        on_request(&mut node, RequestId(4), get(), &mut cx);
        assert_eq!(
            (in_log(&node), cx.answered.len()),
            (3, 2),
            "slot 1 may have a command of an earlier leader"
        );
    }
}
