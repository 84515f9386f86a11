//! For three servers, the search by terms and the search of all messages find the same disks.

use super::{Server, ask, possible};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{all_iterations, print_result};
use faultline_ask::{Question, Verdict};
use faultline_explore::{Ending, Search};
use faultline_kernel::questions::{self, Recipient};
use faultline_kernel::{NodeStorage, ProtocolRequest};
use faultline_protocols::raft::{Raft, Request};
use faultline_scenario::Input;
use std::collections::BTreeSet;
use std::rc::Rc;

const TIMEOUTS: u8 = 2;
const WRITES: &[(Recipient, &str)] = &[(Recipient::AnyNode, ""); 2];

/// The disks after every order and loss of messages.
fn reachable(writes: usize) -> BTreeSet<Vec<Server>> {
    let offered = faultline_analysis::explore::questions("raft").remove(0);
    let (explorer, usual) = offered.setup(usize::MAX).expect("its defaults fit");
    let question = questions::Question::new("disks", usual.question.properties)
        .timeouts(TIMEOUTS, &["election"])
        .requests(&WRITES[..writes]);
    let knobs = [("servers", 3), ("batch", 1), ("skip_no_op", 1)];
    let mut setup = explorer.setup(question, &knobs, 1 << 30);
    setup.requests = (0..writes).map(|_| Rc::new(Request::sample(0)) as _).collect();
    let mut search = Search::new(explorer, &setup).expect("the knobs fit");
    while search.work(100_000).is_none() {}
    assert!(matches!(search.work(1), Some(Ending::Exhausted)));
    let (mut seen, mut all) = (BTreeSet::new(), BTreeSet::new());
    for (storages, _) in search.reached() {
        if seen.insert([0, 1, 2].map(|at| std::ptr::from_ref(storages[at]).addr())) {
            let storages = storages.iter().map(|it| it.downcast_ref::<NodeStorage<Raft>>());
            all.insert(storages.map(|it| Server::of(&it.expect("it is Raft").disk)).collect());
        }
    }
    all
}

/// The logs and terms, whichever server has them.
fn unordered(servers: &[Server]) -> Vec<Server> {
    let mut servers: Vec<_> =
        servers.iter().map(|it| Server { vote: None, ..it.clone() }).collect();
    servers.sort();
    servers
}

/// Whether the answer is yes, with a run within the bounds of the search of messages.
fn has_short_run(servers: &[Server], writes: usize) -> bool {
    let answer = possible(servers);
    assert_ne!(answer.verdict, Verdict::Undecided, "{servers:?}");
    answer.run.is_some_and(|run| {
        let count =
            |test: fn(&Input) -> bool| run.inputs.iter().filter(|it| test(&it.input)).count();
        count(Input::fires_timer) <= TIMEOUTS.into()
            && count(|input| matches!(input, Input::Request { .. })) <= writes
            && count(|input| matches!(input, Input::Crash { .. })) == 0
    })
}

#[test]
fn both_searches_reach_the_same_disks() {
    let writes = all_iterations("FAULTLINE_SEARCHED_WRITES", 1) as usize;
    let reached = Vec::from_iter(reachable(writes));
    for_each_on_all_cores(&reached, |servers| {
        assert_eq!(ask(servers, Question::Possible).verdict, Verdict::Yes, "{servers:?}");
    });
    let known: BTreeSet<Vec<Server>> = reached.iter().map(|it| unordered(it)).collect();
    let disks: BTreeSet<&Server> = known.iter().flatten().collect();
    let mut mixtures = BTreeSet::from([Vec::new()]);
    for _ in 0..3 {
        let pairs = mixtures.iter().flat_map(|some| disks.iter().map(move |&one| (some, one)));
        mixtures = pairs
            .map(|(some, one)| unordered(&[some.clone(), vec![one.clone()]].concat()))
            .collect();
    }
    let others: Vec<_> = mixtures.difference(&known).collect();
    for servers in &others {
        assert!(!has_short_run(servers, writes), "the search of messages missed {servers:?}");
    }
    print_result(&format!("three servers: {} reached, {} not", reached.len(), others.len()));
    assert!(reached.len() > 100 && others.len() > 10);
}
