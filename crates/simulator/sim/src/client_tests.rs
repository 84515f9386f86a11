//! What clients do, with a protocol that does as it is told.

mod test_protocol;

use crate::step::TO_ITSELF_MAX;
use crate::{
    AnswerFate, ClientEvent, ClientId, ClientRecord, ErasedValue, EventKind, Input, Party,
    Progress, Recipe, Record, RequestFate, Run, ScheduledInput, SimConfig, Workload, World,
};
use faultline_kernel::{NodeId, Outcome, Span, Time};
use std::rc::Rc;
use test_protocol::{Config, Request, TestProtocol, write};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

fn client(number: u16) -> ClientId {
    ClientId::new(number - 1).expect("a small number")
}

const fn ms(time: u64) -> Time {
    Time(time * 1_000)
}

/// A run of 3 s with these inputs, each at a number of milliseconds.
fn play(workload: Option<Workload>, inputs: Vec<(u64, Input<ErasedValue>)>) -> Run {
    let setup = SimConfig { seed: 1, workload, ..SimConfig::default() };
    let world = World::new::<TestProtocol>(Recipe { setup, config: Config, disks: Vec::new() });
    let input = |(at, input)| ScheduledInput { at: ms(at), after: None, input };
    let mut run = Run::new(world, inputs.into_iter().map(input).collect());
    run.record_clients();
    run.advance(ms(3_000), u32::MAX);
    run
}

/// A request with a time-out of 500 ms.
fn ask(node: NodeId, client: Option<ClientId>, request: Request) -> Input<ErasedValue> {
    let timeout = Some(Span::millis(500));
    Input::Request { node, request: Some(Rc::new(request)), client, timeout }
}

fn ask_and_wait(node: NodeId, request: Request) -> Input<ErasedValue> {
    Input::request(node, Some(Rc::new(request) as ErasedValue))
}

fn records(run: &Run, kind: EventKind) -> Vec<Record> {
    run.log().iter_from(0).filter(|record| record.kind() == kind).copied().collect()
}

/// Each request: when, of which client, at which node, and what became of it.
fn requests(run: &Run) -> Vec<(Time, ClientId, NodeId, RequestFate)> {
    let requests = records(run, EventKind::Request).into_iter();
    let request = |record: Record| {
        let client = run.log().client(&record).expect("a client made it");
        (record.time, client, NodeId(record.node), record.request_fate())
    };
    requests.map(request).collect()
}

fn answers(run: &Run) -> Vec<AnswerFate> {
    records(run, EventKind::Answer).iter().map(Record::answer_fate).collect()
}

/// What the client was told of its requests, without what it asked.
fn outcomes(run: &Run) -> Vec<Outcome> {
    let outcome = |record: &ClientRecord| match record.client_event {
        ClientEvent::Response(outcome) => Some(outcome),
        ClientEvent::Call(_) => None,
    };
    run.log().client_history().iter().filter_map(outcome).collect()
}

#[test]
fn a_client_of_a_load_turns_from_a_silent_node_to_one_that_serves_it() {
    let load = Workload::new(Span::millis(10), ms(5), u32::MAX);
    let run = play(Some(load), vec![(1_000, Input::Pause { node: N1 })]);
    let timeouts = records(&run, EventKind::ClientTimeout);
    let first = timeouts.first().expect("a random node is the paused one").time;
    let to_paused =
        |(at, _, node, _): &(Time, ClientId, NodeId, RequestFate)| *node == N1 && *at > ms(1_000);
    let requests = requests(&run);
    assert_eq!(timeouts.len(), requests.iter().filter(|request| to_paused(request)).count());
    assert!(timeouts.iter().all(|record| record.node_id() == Some(N1)));
    let mut later = requests.iter().filter(|(at, ..)| *at > first).map(|(_, _, node, _)| *node);
    let next = later.next().expect("the load goes on");
    assert!(next != N1 && later.all(|node| node == next));
}

#[test]
fn a_random_load_has_the_same_pace_on_average_and_begins_with_its_node() {
    let load = Workload::new(Span::millis(3), Time::ZERO, u32::MAX);
    let load = Workload { random: true, node: Some(N2), ..load };
    let requests = requests(&play(Some(load), vec![]));
    assert!((900..1_100).contains(&requests.len()), "{}", requests.len());
    assert!(requests.iter().all(|(_, _, node, _)| *node == N2));
    let gaps = requests.windows(2).map(|pair| pair[1].0.since(pair[0].0));
    let short = gaps.filter(|gap| *gap < Span::millis(1)).count();
    // In a Poisson process 28 % of the gaps are shorter than a third of the average.
    assert!((230..340).contains(&short), "{short}");
}

#[test]
fn a_time_out_that_does_not_run_out_leaves_no_trace() {
    let load = Workload::new(Span::millis(7), ms(50), u32::MAX);
    let patient = Workload { timeout: Span(u64::MAX / 2), ..load };
    let inputs = || vec![(100, Input::Crash { node: N1 }), (400, Input::Restart { node: N1 })];
    let [one, other] = [load, patient].map(|load| play(Some(load), inputs()).log().bytes());
    assert!(one == other, "the logs differ");
}

#[test]
fn without_a_time_out_a_client_waits_as_long_as_it_takes() {
    let read = || ask_and_wait(N1, Request::Read);
    let pause = (10, Input::Pause { node: N1 });
    let run = play(None, vec![pause, (20, read()), (2_500, Input::Resume { node: N1 })]);
    assert_eq!(records(&run, EventKind::ClientTimeout), []);
    assert_eq!(
        (answers(&run), outcomes(&run)),
        (vec![AnswerFate::Heard], vec![Outcome::Found(0_u32.into())])
    );
}

#[test]
fn only_what_does_no_harm_twice_is_asked_again_elsewhere() {
    let write = |name| Request::Write { number: 7, name };
    for (request, repeated) in [(write(None), false), (write(Some(9)), true), (Request::Read, true)]
    {
        let pause = (10, Input::Pause { node: N1 });
        let run = play(None, vec![pause, (20, ask(N1, None, request))]);
        let timeouts = records(&run, EventKind::ClientTimeout);
        assert_eq!(timeouts.iter().map(Record::subkind).collect::<Vec<_>>(), [repeated.into()]);
        let asked = requests(&run);
        assert_eq!(asked.len(), 1 + usize::from(repeated));
        assert!(asked.iter().all(|request| request.1 == client(1)), "it is one client");
        assert!(asked[1..].iter().all(|request| request.2 != N1));
        assert_eq!(answers(&run).len(), usize::from(repeated));
    }
}

#[test]
fn a_node_may_carry_out_later_what_was_given_up() {
    let write = ask(N1, None, Request::Write { number: 7, name: None });
    let resume = (2_000, Input::Resume { node: N1 });
    let run = play(None, vec![(10, Input::Pause { node: N1 }), (20, write), resume]);
    let fates: Vec<RequestFate> = requests(&run).into_iter().map(|request| request.3).collect();
    assert_eq!(fates, [RequestFate::Arrived, RequestFate::Late]);
    assert_eq!((answers(&run), outcomes(&run)), (vec![AnswerFate::Late], vec![Outcome::Unknown]));
    let storage = run.head().storage::<TestProtocol>(N1).and_then(|storage| storage.node.clone());
    assert_eq!(storage.map(|node| node.number), Some(7));
}

#[test]
fn a_partition_keeps_requests_and_answers_from_clients_on_the_other_side() {
    let groups = vec![vec![Party::Node(N1), Party::Client(client(1))], vec![Party::Node(N2)]];
    let cut = || Input::Cut { groups: groups.clone() };
    let late = || Request::AnswerLate;
    let run = play(
        None,
        vec![
            (10, ask(N2, Some(client(1)), late())),
            (20, ask(N3, Some(client(2)), late())),
            (50, cut()),
            (60, ask(N2, Some(client(1)), Request::Write { number: 1, name: None })),
            (70, ask(N1, Some(client(1)), Request::Read)),
            (1_000, Input::Heal),
            (1_010, ask(N2, Some(client(1)), Request::Read)),
        ],
    );
    let fates: Vec<RequestFate> = requests(&run).into_iter().map(|request| request.3).collect();
    let (arrived, unreachable) = (RequestFate::Arrived, RequestFate::Unreachable);
    assert_eq!(fates, [arrived, arrived, unreachable, arrived, arrived]);
    let heard = AnswerFate::Heard;
    assert_eq!(answers(&run), [heard, AnswerFate::Unreachable, heard, heard]);
    assert_eq!(
        records(&run, EventKind::ClientTimeout).len(),
        2,
        "an answer and a request are lost"
    );
}

#[test]
fn a_partition_may_separate_a_client_alone() {
    let cut = || Input::Cut { groups: vec![vec![Party::Client(client(1))]] };
    let run =
        play(None, vec![(10, cut()), (20, ask(N1, None, Request::Read)), (2_900, Input::Heal)]);
    assert_eq!(records(&run, EventKind::NoEffect), []);
    assert!(requests(&run).iter().all(|request| request.3 == RequestFate::Unreachable));
    assert!(run.head().network().sides().is_empty(), "all nodes are on one side");
}

#[test]
fn clients_of_a_load_take_turns_and_each_remembers_its_own_node() {
    let load = Workload { clients: 2, ..Workload::new(Span::millis(20), ms(50), u32::MAX) };
    let groups = vec![
        vec![Party::Node(N1), Party::Client(client(1))],
        vec![Party::Node(N2), Party::Node(N3), Party::Client(client(2))],
    ];
    let run = play(Some(load), vec![(10, Input::Cut { groups })]);
    let asked = requests(&run);
    let turns: Vec<ClientId> = asked.iter().map(|request| request.1).take(4).collect();
    assert_eq!(turns, [client(1), client(2), client(1), client(2)]);
    let nodes_at_end = |client| {
        let own = asked.iter().rev().filter(move |request| request.1 == client);
        own.map(|request| request.2).take(4).collect::<Vec<_>>()
    };
    assert_eq!(nodes_at_end(client(1)), [N1; 4]);
    assert!([[N2; 4], [N3; 4]].iter().any(|nodes| nodes_at_end(client(2)) == nodes));
}

#[test]
fn a_request_by_hand_is_made_by_the_first_client_that_waits_for_nothing() {
    let late = || ask_and_wait(N1, Request::AnswerLate);
    let read = || ask_and_wait(N2, Request::Read);
    let second = ask(N3, Some(client(2)), Request::AnswerLate);
    let run = play(None, vec![(10, late()), (20, second), (30, read()), (500, read())]);
    let clients: Vec<ClientId> = requests(&run).into_iter().map(|request| request.1).collect();
    assert_eq!(clients, [client(1), client(2), client(3), client(1)]);
}

#[test]
fn a_client_with_a_time_out_follows_redirects_but_not_for_ever() {
    let run = play(None, vec![(10, ask(N1, None, Request::Redirect(N2)))]);
    // The second node sends it to itself: that is its last word.
    assert_eq!(requests(&run).into_iter().map(|request| request.2).collect::<Vec<_>>(), [N1, N2]);
    assert_eq!(records(&run, EventKind::ClientTimeout), []);
}

#[test]
fn a_node_that_is_a_client_of_its_protocol_has_a_history_too() {
    let request = ask_and_wait(N2, Request::WriteToNeighbour(7));
    let run = play(None, vec![(10, request)]);
    let history = run.log().client_history();
    let heard: Vec<_> = history.iter().map(|record| (record.caller, record.client_event)).collect();
    let member = Party::Node(N2);
    let call = ClientEvent::Call(write(7, None));
    assert_eq!(heard, [(member, call), (member, ClientEvent::Response(Outcome::Done))]);
}

#[test]
fn a_run_that_is_rewound_and_goes_on_otherwise_knows_the_clients_of_both_parts() {
    let read = |client| ask(N1, Some(client), Request::Read);
    let mut run = play(None, vec![(10, read(client(1))), (20, read(client(2)))]);
    let events = run.log().count_until(ms(15));
    let changed = [(10, read(client(1))), (30, read(client(5)))];
    let input = |(at, input)| ScheduledInput { at: ms(at), after: None, input };
    run.rewind(events, changed.into_iter().map(input).collect());
    run.advance(ms(100), u32::MAX);
    let clients: Vec<ClientId> = requests(&run).into_iter().map(|request| request.1).collect();
    assert_eq!(clients, [client(1), client(5)]);
}

#[test]
#[cfg(debug_assertions)]
#[should_panic = "a message that should be ignored has an effect"]
fn a_reply_to_a_message_that_is_said_to_be_ignored_is_noticed() {
    let request = Request::WriteToNeighbour(test_protocol::SAID_TO_BE_IGNORED);
    play(None, vec![(1, ask_and_wait(N1, request))]);
}

#[test]
fn a_node_that_keeps_answering_itself_stops_the_run() {
    let count_down = |count| {
        let later = ask_and_wait(N1, Request::Read);
        play(None, vec![(1, ask_and_wait(N2, Request::CountDown(count))), (2, later)])
    };
    let run = count_down(TO_ITSELF_MAX);
    assert_eq!((run.is_full(), requests(&run).len()), (false, 2));

    let mut run = count_down(TO_ITSELF_MAX + 1);
    assert_eq!((run.head().looping_node(), run.head().flights().count()), (Some(N2), 0));
    assert_eq!((run.advance(ms(3_000), 1), requests(&run).len()), (Progress::Full, 1));
    let before = run.log().step_begin(run.log().len() - 1);
    assert!(!run.branch(before, Vec::new()).is_full(), "the request can be taken back");
}
