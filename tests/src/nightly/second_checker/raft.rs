//! The second checker of Raft.
//!
//! An entry is committed from the moment at which a server applies it. A term counts once it is on
//! disk, and a vote once it is on disk or has been sent.

use super::harsh_runs::{Compared, Dice};
use super::history::{Event, Moment, Verdicts, events, first_conflict, previous, verdicts};
use super::raft_logs::{Commit, Replay};
use super::variables::{first_stale_read, random_operation};
use faultline_kernel::{NodeId, ProtocolRequest};
use faultline_protocols::raft::{
    Command, Config, Configuration, Disk, DiskWrite, Log, MembershipChange, Message, Node, Raft,
    Request, ServerSet,
};
use std::collections::BTreeMap;

type History = [Moment<Raft>];

impl Compared for Raft {
    const LIVENESS: &'static [&'static str] = &["progress"];
    const TIMER: &'static str = "election";
    const MOVES: u32 = 90;

    fn knobs(rule: &str, dice: &mut Dice) -> Vec<(&'static str, u64)> {
        let (servers, group) = match rule {
            "early_change" => (5, 4),
            "count_removed" | "leave_at_once" => dice.pick(&[(3, 2), (4, 3)]),
            _ => dice.pick(&[(3, 0), (3, 0), (3, 0), (3, 0), (4, 3), (5, 0)]),
        };
        let needs_bare_leaders = ["commit_older_terms", "early_change"].contains(&rule);
        vec![
            ("servers", servers),
            ("group", group),
            ("election_min_ms", 40),
            ("election_max_ms", 80),
            ("heartbeat_ms", 20),
            ("batch", if needs_bare_leaders { 1 } else { dice.pick(&[1, 2, 8]) }),
            ("window", dice.pick(&[1, 4])),
            ("read_mode", dice.pick(&[0, 0, 0, 1, 1, 2])),
            ("pre_vote", dice.pick(&[0, 0, 0, 0, 1])),
            (
                "snapshot_every",
                if rule == "snapshot_clears_log" { 1 } else { dice.pick(&[0, 0, 2]) },
            ),
            ("chunk", dice.pick(&[0, 0, 2])),
            ("joint", if needs_bare_leaders { 0 } else { dice.pick(&[0, 0, 1]) }),
            ("parallel_writes", dice.pick(&[0, 0, 1])),
            ("skip_no_op", dice.pick(&[0, 0, 0, needs_bare_leaders.into(), 1])),
        ]
    }

    fn request(config: &Config, mood: u64, number: u32, dice: &mut Dice) -> Request {
        let changes_in_four = if config.sabotage.early_change { 4 } else { 2 };
        if config.group < config.servers && dice.below(4) < changes_in_four {
            let server = NodeId(dice.below(config.servers));
            let changes = [MembershipChange::Add(server), MembershipChange::Remove(server)];
            return Request::MembershipChange(dice.pick(&changes));
        }
        let sessions = config.sabotage.apply_duplicates || mood == 0;
        let request = match sessions && number.is_multiple_of(4) {
            true => Request::registration(1 + dice.below(1 + number / 8).min(15)),
            false => Request::for_operation(&random_operation(sessions, number, dice)),
        };
        request.expect("it is a request")
    }

    fn leads(node: &Node) -> bool {
        node.leader_state().is_some()
    }

    fn violations(_: &Config, history: &History) -> Verdicts {
        let replay = Replay::of(history);
        let differ = |one: &Commit, two: &Commit| one.index == two.index && one.entry != two.entry;
        verdicts([
            ("election-safety", two_leaders(history)),
            ("leader-append-only", first_change(history, has_leader_changed_entry)),
            ("log-matching", logs_differ(history)),
            ("leader-completeness", incomplete_leader(history, &replay)),
            ("state-machine-safety", first_conflict(&replay.commits, differ)),
            ("term-monotone", fallen_term(history)),
            ("vote-once", two_votes(history)),
            ("committed-durable", lost_entry(history, &replay)),
            ("commit-monotone", first_change(history, has_commit_fallen)),
            ("applied-once", replay.wrong_data),
            ("reads-fresh", first_stale_read(history, &replay.executions)),
            ("one-change", two_changes(history, &replay)),
        ])
    }
}

/// The moments at which a running server's log or term has changed, or it has become the leader.
fn changes(history: &History) -> impl Iterator<Item = (usize, NodeId, &Node)> {
    history.iter().enumerate().filter_map(|(at, moment)| {
        let after = moment.memory.as_ref()?;
        let before = previous(history, at).and_then(|moment| moment.memory.as_ref());
        let state = |node: &Node| (node.current_term, Raft::leads(node));
        let is_same = before.is_some_and(|it| state(it) == state(after) && it.log == after.log);
        (!is_same).then_some((at, moment.node, after))
    })
}

/// The first moment at which a running server changes in a forbidden way.
fn first_change(history: &History, is_forbidden: fn(&Node, &Node) -> bool) -> Option<usize> {
    (0..history.len()).find(|at| {
        let before = previous(history, *at).and_then(|moment| moment.memory.as_ref());
        before.zip(history[*at].memory.as_ref()).is_some_and(|(one, two)| is_forbidden(one, two))
    })
}

fn has_leader_changed_entry(before: &Node, after: &Node) -> bool {
    let mut kept = after.log.before().index + 1..=before.log.last_index();
    Raft::leads(before)
        && Raft::leads(after)
        && before.log != after.log
        && kept.any(|index| before.log.entry(index) != after.log.entry(index))
}

fn has_commit_fallen(before: &Node, after: &Node) -> bool {
    after.commit_index < before.commit_index || after.last_applied < before.last_applied
}

fn two_leaders(history: &History) -> Option<usize> {
    let leaders = changes(history).filter(|(.., node)| Raft::leads(node));
    let leaders = Vec::from_iter(leaders.map(|(at, id, node)| (at, (node.current_term, id))));
    first_conflict(&leaders, |one, two| one.0 == two.0 && one.1 != two.1)
}

/// Compares each log with the first one that had an entry with the same index and term.
fn logs_differ(history: &History) -> Option<usize> {
    let mut first_logs: BTreeMap<(u64, u32), &Log> = BTreeMap::new();
    let mut logs = changes(history).map(|(at, _, node)| (at, &node.log));
    let found = logs.find(|(_, log)| {
        (log.before().index + 1..).zip(log.iter_from(0)).any(|(index, entry)| {
            let first = *first_logs.entry((index, entry.term)).or_insert(log);
            let start = first.before().index.max(log.before().index);
            first.term_at(start) != log.term_at(start)
                || (start + 1..=index).any(|index| first.entry(index) != log.entry(index))
        })
    });
    found.map(|(at, _)| at)
}

fn incomplete_leader(history: &History, replay: &Replay) -> Option<usize> {
    let leaders = changes(history).filter(|(.., node)| Raft::leads(node));
    let lacks = leaders.flat_map(|(at, _, leader)| {
        let missed = replay.commits.iter().filter(move |(_, commit)| {
            commit.term < leader.current_term
                && !replay.has(&leader.log, leader.snapshot.as_ref(), commit)
        });
        missed.map(move |(committed_at, _)| at.max(*committed_at))
    });
    lacks.min()
}

fn fallen_term(history: &History) -> Option<usize> {
    let mut highest = BTreeMap::new();
    let below_disk = history.iter().position(|Moment { node, memory, disk, .. }| {
        let highest = highest.entry(*node).or_insert(0);
        *highest = disk.current_term.max(*highest);
        disk.current_term < *highest || memory.as_ref().is_some_and(|it| it.current_term < *highest)
    });
    let in_memory = first_change(history, |before, after| after.current_term < before.current_term);
    below_disk.into_iter().chain(in_memory).min()
}

fn two_votes(history: &History) -> Option<usize> {
    let votes = events(history).filter_map(|(at, voter, event)| match event {
        Event::Saved(DiskWrite::SetTerm { current_term: term, voted_for: Some(candidate) })
        | Event::Sent(candidate, Message::Vote { term, granted: true }) => {
            Some((at, ((voter, *term), *candidate)))
        }
        _ => None,
    });
    first_conflict(&Vec::from_iter(votes), |one, two| one.0 == two.0 && one.1 != two.1)
}

/// The first moment at which a committed entry is not on the disks of a majority. That is a
/// majority of the configuration of the last server that committed an entry before all others.
fn lost_entry(history: &History, replay: &Replay) -> Option<usize> {
    let mut disks = BTreeMap::new();
    let mut committed: Vec<&Commit> = Vec::new();
    let mut configuration = Configuration::default();
    history.iter().enumerate().position(|(at, Moment { node, memory, disk, .. })| {
        let mut has_changed = disks.insert(*node, disk) != Some(disk);
        for (_, commit) in replay.commits.iter().filter(|(when, _)| *when == at) {
            if committed.iter().all(|it| (it.index, it.entry) != (commit.index, commit.entry)) {
                committed.push(commit);
                configuration = memory.as_ref().expect("it has committed").configuration();
                has_changed = true;
            }
        }
        let is_lost = |commit: &&Commit| {
            let majority_has_it = |voters: ServerSet| {
                let voting = disks.iter().filter(|(server, _)| contains(voters, **server));
                let has_it = |(_, disk): &(&NodeId, &&Disk)| {
                    replay.has(&disk.log, disk.snapshot.as_ref(), commit)
                };
                voters == ServerSet::default()
                    || 2 * voting.clone().filter(has_it).count() > voting.count()
            };
            !majority_has_it(configuration.voters) || !majority_has_it(configuration.old)
        };
        has_changed && committed.iter().any(is_lost)
    })
}

fn contains(servers: ServerSet, server: NodeId) -> bool {
    let old = ServerSet::from_iter([server]);
    Configuration { voters: servers, old, ..Configuration::default() }.all_voters() == servers
}

fn two_changes(history: &History, replay: &Replay) -> Option<usize> {
    let found = changes(history).find(|(at, _, node)| {
        let entries = (node.log.before().index + 1..).zip(node.log.iter_from(0));
        let open = entries.filter(|(index, entry)| {
            let mut so_far = replay.commits.iter().filter(|(when, _)| when <= at);
            matches!(entry.command, Command::Configure(_))
                && !so_far.any(|(_, commit)| (commit.index, commit.entry) == (*index, *entry))
        });
        open.count() > 1
    });
    found.map(|(at, ..)| at)
}
