//! The second checker of Paxos.

use super::ballots::{Ballots, Promise, Proposal, note_promise};
use super::harsh_runs::{Compared, Dice};
use super::history::{Event, Moment, Verdicts, events};
use faultline_protocols::paxos::{
    ClientAnswer, Config, Decree, DiskWrite, Message, Node, Paxos, Request, Vote,
};

impl Compared for Paxos {
    const LIVENESS: &'static [&'static str] = &["settled-in-time"];
    const TIMER: &'static str = "retry";
    const MOVES: u32 = 50;

    fn knobs(rule: &str, dice: &mut Dice) -> Vec<(&'static str, u64)> {
        let (acceptors, phase1, phase2) = match rule {
            "quorums_may_miss" => dice.pick(&[(3, 1, 2), (3, 2, 1), (4, 2, 2)]),
            _ => dice.pick(&[(3, 0, 0), (3, 0, 0), (4, 2, 3), (4, 3, 2), (5, 0, 0)]),
        };
        vec![
            ("proposers", dice.pick(&[2, 3])),
            ("acceptors", acceptors),
            ("phase1_quorum", phase1),
            ("phase2_quorum", phase2),
            ("learners", dice.pick(&[0, 0, 1])),
            ("shared", dice.pick(&[0, 0, 1])),
            ("retry_ms", dice.pick(&[15, 40])),
            ("backoff_ms", dice.pick(&[0, 10])),
            ("leader_ms", dice.pick(&[0, 0, 0, 60])),
        ]
    }

    fn request(_: &Config, _: u64, number: u32, _: &mut Dice) -> Request {
        Request { propose: Decree::new(&format!("v{number}")).expect("it is short") }
    }

    fn leads(node: &Node) -> bool {
        node.proposer.is_some()
    }

    fn violations(config: &Config, history: &[Moment<Self>]) -> Verdicts {
        let roles = config.roles;
        let first = if roles.shared { 0 } else { roles.proposers };
        let mut facts = Ballots::new(first..first + roles.acceptors, config.phase2_quorum.enough);
        let proposal = |vote: &Vote| Proposal { slot: 1, ballot: vote.ballot.0, value: vote.value };
        for (at, node, event) in events(history) {
            match event {
                Event::Requested(_, request) => facts.requested.push((at, request.propose)),
                Event::Issued(Message::Accept(vote)) => facts.propose(at, proposal(vote)),
                Event::Saved(DiskWrite::Accept(vote)) => {
                    facts.accepted.push((at, node, proposal(vote)));
                }
                _ => {}
            }
        }
        for (at, Moment { node, events, memory, disk }) in history.iter().enumerate() {
            let acceptor = memory.as_ref().and_then(|memory| memory.acceptor.as_ref());
            let (in_memory, on_disk) = (acceptor.map(|it| it.promised.0), disk.promised.0);
            note_promise(&mut facts.promises, Promise { at, acceptor: *node, in_memory, on_disk });
            let told = events.iter().filter_map(|event| match event {
                Event::Answered(_, ClientAnswer::Chosen(it) | ClientAnswer::OtherChosen(it)) => {
                    Some(*it)
                }
                _ => None,
            });
            let known = memory.as_ref().and_then(|memory| memory.chosen).map(|vote| vote.value);
            facts.learned.extend(told.chain(known).map(|value| (at, (1, value))));
        }
        facts.verdicts()
    }
}
