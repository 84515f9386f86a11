//! The rules: make a plan, confirm what has arrived, attack or stay.

use super::node_state::{ClientAnswer, FIRST, KnownPlan, Node, Timer};
use super::protocol_info::note;
use super::{Generals, Message};
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// A client wants the city. The first general makes a plan and sends it to the second.
pub(super) fn on_request(node: &mut Node, id: RequestId, cx: &mut impl Cx<Generals>) {
    if cx.me() != FIRST {
        cx.answer(id, ClientAnswer::NotFirst);
        return;
    }
    if node.plan.is_some_and(|plan| plan.attacked.is_none()) {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    let after = cx.config().attack_after;
    let attack_at = cx.now() + after;
    node.client = Some(id);
    node.plan = Some(KnownPlan { attack_at, received: 0, attacked: None });
    cx.set_timer(Timer::Attack, after);
    cx.note(|| Note::new(note::PLANS, &[after.into()]));
    send_messengers(Message { attack_at, number: 1 }, cx);
}

/// A messenger has arrived. Others with the same message, or an older one, bring no news.
pub(super) fn on_message(node: &mut Node, message: Message, cx: &mut impl Cx<Generals>) {
    let Message { attack_at, number } = message;
    let known = node.plan.filter(|plan| plan.attack_at >= attack_at);
    if known.is_some_and(|plan| plan.attack_at > attack_at || plan.received >= number) {
        return;
    }
    let left = attack_at.since(cx.now());
    if left.0 == 0 {
        cx.note(|| Note::new(note::COMES_TOO_LATE, &[]));
        return;
    }
    if known.is_none() {
        cx.set_timer(Timer::Attack, left);
        cx.note(|| Note::new(note::LEARNS_PLAN, &[left.into()]));
    }
    let attacked = known.and_then(|plan| plan.attacked);
    let plan = KnownPlan { attack_at, received: number, attacked };
    node.plan = Some(plan);
    if plan.confirmations() > 0 {
        let wanted = cx.config().wanted[cx.me().index()];
        cx.note(|| Note::new(note::IS_CONFIRMED, &[plan.confirmations().into(), wanted.into()]));
    }
    if number < cx.config().last_message() {
        send_messengers(Message { attack_at, number: number + 1 }, cx);
    }
}

/// The time of the attack. Each general has to decide by what he knows.
pub(super) fn on_attack_time(node: &mut Node, cx: &mut impl Cx<Generals>) {
    let Some(plan) = &mut node.plan else { return };
    let attacks = plan.is_confirmed_for(cx.me(), cx.config());
    plan.attacked = Some(attacks);
    node.attacks += u32::from(attacks);
    let (confirmations, wanted) = (plan.confirmations(), cx.config().wanted[cx.me().index()]);
    cx.note(|| match attacks {
        true => Note::new(note::ATTACKS, &[]),
        false => Note::new(note::STAYS, &[confirmations.into(), wanted.into()]),
    });
    if let Some(client) = node.client.take() {
        cx.answer(client, if attacks { ClientAnswer::Attacks } else { ClientAnswer::Stays });
    }
}

fn send_messengers(message: Message, cx: &mut impl Cx<Generals>) {
    let other = NodeId(1 - cx.me().0);
    (0..cx.config().messengers).for_each(|_| cx.send(other, message));
}

#[cfg(test)]
mod tests {
    use super::super::node_state;
    use super::*;
    use crate::shared::test_helpers::{RecordingCx, config_with};
    use faultline_kernel::Time;

    const NOON: Time = Time(200_000);

    fn general(me: u32, knobs: &[(&str, u64)]) -> (Node, RecordingCx<Generals>) {
        let Ok(config) = config_with(knobs) else { panic!("all values go together") };
        let mut cx = RecordingCx::with(me, config);
        (node_state::boot(&mut cx), cx)
    }

    /// The numbers of the messages that a general sends when these arrive.
    fn answers(me: u32, knobs: &[(&str, u64)], arriving: &[u32]) -> alloc::vec::Vec<u32> {
        let (mut node, mut cx) = general(me, knobs);
        for number in arriving {
            on_message(&mut node, Message { attack_at: NOON, number: *number }, &mut cx);
        }
        cx.sent.iter().map(|(_, message)| message.number).collect()
    }

    #[test]
    fn each_message_is_answered_once_until_both_have_what_they_want() {
        assert_eq!(answers(1, &[], &[1, 1]), [2]);
        assert_eq!(answers(0, &[], &[2]), []);
        assert_eq!(answers(0, &[("second_wants", 1)], &[2, 2]), [3]);
        assert_eq!(answers(1, &[("first_wants", 2)], &[1, 3, 1]), [2, 4]);
        assert_eq!(answers(1, &[("first_wants", 0)], &[1]), []);
        assert_eq!(answers(1, &[("messengers", 3)], &[1, 1]), [2, 2, 2]);
    }

    #[test]
    fn a_general_attacks_only_with_as_many_confirmations_as_he_wants() {
        for (received, answer) in [(None, ClientAnswer::Stays), (Some(2), ClientAnswer::Attacks)] {
            let (mut node, mut cx) = general(0, &[]);
            on_request(&mut node, RequestId(5), &mut cx);
            on_request(&mut node, RequestId(6), &mut cx);
            assert_eq!(cx.answered, [(RequestId(6), ClientAnswer::Busy)]);
            if let Some(number) = received {
                on_message(&mut node, Message { attack_at: NOON, number }, &mut cx);
            }
            on_attack_time(&mut node, &mut cx);
            assert_eq!(cx.answered.last(), Some(&(RequestId(5), answer)));
        }
    }

    #[test]
    fn a_message_that_comes_after_the_attack_changes_nothing() {
        let (mut node, mut cx) = general(1, &[]);
        cx.now = NOON;
        on_message(&mut node, Message { attack_at: NOON, number: 1 }, &mut cx);
        assert_eq!((node.plan, cx.sent.len()), (None, 0));
    }
}
