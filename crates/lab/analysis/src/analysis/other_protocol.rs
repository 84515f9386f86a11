//! The same run under another protocol that solves the same problem: as many nodes as it allows,
//! the same network, the same clients and the same faults.
//!
//! The logs of two protocols have no first difference that means anything: only costs are compared.

use crate::analysis::faults_at_leader::{faults_at_leader, move_to_leader};
use faultline_explain::settings;
use faultline_kernel::{NodeId, RoleShape, Span, Unit};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::input_validation::check_input;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::{Error, Input, Scenario, protocol_title};
use faultline_session::Session;
use faultline_sim::{ScheduledInput, Workload};

/// How long a client waits that would have waited for ever.
const CLIENT_TIMEOUT: Span = Span::millis(500);
/// The knobs that say how many nodes a protocol has, whatever it calls them.
const SIZE_KNOBS: [&str; 4] = ["servers", "replicas", "nodes", "members"];
/// So many faults follow the leader: for each of them the run is played up to there, at once.
const LEADER_FAULTS_MAX: usize = 4;

/// A run under another protocol.
#[derive(Clone, PartialEq, Debug)]
pub struct UnderOtherProtocol {
    /// The run, from its beginning.
    pub scenario: Scenario,
    /// How many nodes it has, which may be more or fewer.
    pub nodes: usize,
    /// Whether something was done to the leader: it is done to the leader here, and waits for it.
    pub follows_leader: bool,
    /// How many interventions are left out, because this protocol has nothing of the kind.
    pub left_out: usize,
}

/// The other protocols that solve the same problem: their ids and their titles. None of them
/// needs to be loaded.
#[must_use]
pub fn protocols_for_same_problem(session: &Session) -> Vec<(&'static str, String)> {
    let problems = protocol_catalogue::problems().lines().filter_map(|it| it.split_once('\t'));
    let own = problems.clone().find(|(id, _)| *id == session.timeline().about().id);
    let same = problems.filter(|it| own.is_some_and(|own| own.1 == it.1 && own.0 != it.0));
    same.map(|(id, _)| (id, protocol_title(id))).collect()
}

/// The run that is shown, under another protocol, which has to be loaded. What was done to the
/// leader is done to its leader.
///
/// # Errors
/// If there is no such protocol, or if it cannot run in this way.
pub fn under_other_protocol(session: &Session, id: &str) -> Result<UnderOtherProtocol, Error> {
    let timeline = session.timeline();
    let own = settings::branch_as_scenario(session);
    let protocol = protocol_catalogue::protocol(id)?;
    let mut scenario = without_inputs(&own, id, timeline.nodes() - timeline.absent_nodes().len())?;
    let members = protocol.members(&scenario)?;
    let play = &timeline.branch_run().play;
    let mut at_leader = faults_at_leader(timeline.about(), play, &own, LEADER_FAULTS_MAX);
    // The place of each intervention among those that are left.
    let mut places = vec![None; own.inputs.len()];
    for (place, ScheduledInput { at, input, .. }) in own.inputs.iter().enumerate() {
        if let Some(input) = translated([timeline.protocol_entry(), protocol], members, input) {
            places[place] = Some(scenario.inputs.len());
            scenario.inputs.push(ScheduledInput { at: *at, after: None, input });
        }
    }
    let left_out = places.iter().filter(|place| place.is_none()).count();
    at_leader.retain_mut(|(fault, _)| places[*fault].map(|place| *fault = place).is_some());
    let has_leaders = protocol.about.roles.iter().any(|it| it.shape == RoleShape::Crowned);
    let exists = |(_, leader): &(usize, NodeId)| has_leaders && leader.index() < members;
    at_leader.retain(exists);
    scenario.adapt_to_settings()?;
    move_to_leader(&mut scenario, &at_leader)?;
    let follows_leader = !at_leader.is_empty();
    Ok(UnderOtherProtocol { scenario, nodes: members, follows_leader, left_out })
}

/// The start of a run under another protocol, with the same network and clients.
fn without_inputs(own: &Scenario, id: &str, nodes: usize) -> Result<Scenario, Error> {
    let protocol = protocol_catalogue::protocol(id)?;
    // The samples of protocols differ in how many read.
    let [own_reads, reads] =
        [protocol_catalogue::protocol(&own.protocol)?, protocol].map(|it| (it.sample_reads)());
    let workload = own.workload.map(|load| match own_reads {
        Some(usual) if own_reads != reads => {
            let usual = u32::try_from(usual * 10_000).unwrap_or_default();
            Workload { reads_ppm: load.reads_ppm.or(Some(usual)), ..load }
        }
        _ => load,
    });
    let mut scenario =
        Scenario { network: own.network.clone(), workload, ..Scenario::plain(id, own.seed)? };
    if let Some(size) = protocol.knobs.iter().find(|knob| SIZE_KNOBS.contains(&knob.id)) {
        let nodes = u64::try_from(nodes).unwrap_or(u64::MAX);
        scenario.config.insert(size.id.to_owned(), nodes.clamp(size.min, size.max));
    }
    if protocol.members(&scenario).is_err() {
        scenario.config.clear();
    }
    Ok(scenario)
}

/// A run of so many nodes under another protocol, with those of its actions that this knows, and
/// with those of its timeouts that have the same names there.
pub(super) fn with_same_actions(own: &Scenario, id: &str, nodes: usize) -> Result<Scenario, Error> {
    let both = [protocol_catalogue::protocol(&own.protocol)?, protocol_catalogue::protocol(id)?];
    let mut scenario = without_inputs(own, id, nodes)?;
    let mut timed = scenario.clone();
    for knob in both[0].knobs.iter().filter(|it| it.unit == Unit::Millis && both[1].has_knob(it.id))
    {
        timed.config.extend(own.config.get(knob.id).map(|value| (knob.id.to_owned(), *value)));
    }
    if timed.check().is_ok() {
        scenario = timed;
    }
    let members = both[1].members(&scenario)?;
    scenario.inputs.extend(own.inputs.iter().filter_map(|ScheduledInput { at, input, .. }| {
        Some(ScheduledInput { at: *at, after: None, input: translated(both, members, input)? })
    }));
    Ok(scenario)
}

/// An intervention as another protocol knows it: a request for the same operation, or one that
/// is written in the same way. Messages have no counterpart there.
fn translated([own, other]: [&ProtocolEntry; 2], members: usize, input: &Input) -> Option<Input> {
    let input = match *input {
        Input::Damage { .. }
        | Input::Members { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Deliver { .. }
        | Input::Delay { .. }
        | Input::Hold { .. }
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. }
        | Input::StepByStep => return None,
        Input::Request { node, ref request, client, timeout } => {
            let request = match request.as_ref().and_then(|it| own.operation_of(it)) {
                Some(operation) => Some((other.request_for)(&operation)?),
                None => request.clone(),
            };
            // A client with a time-out finds the server that answers in this protocol.
            Input::Request { node, request, client, timeout: timeout.or(Some(CLIENT_TIMEOUT)) }
        }
        Input::Crash { .. }
        | Input::CrashSome { .. }
        | Input::Restart { .. }
        | Input::Pause { .. }
        | Input::Resume { .. }
        | Input::LoseDisk { .. }
        | Input::Clock { .. }
        | Input::Fire { .. }
        | Input::Cut { .. }
        | Input::Heal
        | Input::CutLink { .. }
        | Input::HealLink { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Disk { .. }
        | Input::Load { .. }
        | Input::Override(_)
        | Input::Bandwidth { .. } => input.clone(),
    };
    let known = check_input(&input, other.about, members).is_ok()
        && other.decode_input(&input, members).is_ok();
    known.then_some(input)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::comparison;
    use faultline_explain::{request_form, settings};
    use faultline_kernel::Time;
    use faultline_session::{Command, describe};

    fn played(scenario: Scenario, end: u64) -> Session {
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(end))).expect("it can be played");
        while session.work(100_000) {}
        session
    }

    #[test]
    fn a_crash_of_the_leader_hits_the_leader_under_the_other_protocol_too() {
        let scenario =
            faultline_scenario::library_scenario("raft", "leader-crash").expect("it exists");
        let mut raft = played(scenario, 3_000_000);
        let every = settings::other_settings(&raft).swap_remove(0);
        raft = played(settings::with_setting(&raft, &every, 20).expect("clients ask"), 3_000_000);
        let other = under_other_protocol(&raft, "multipaxos").expect("it can run so");
        let inputs = &other.scenario.inputs;
        assert_eq!(inputs.len() + other.left_out, settings::intervention_count(&raft));
        let crash = inputs.iter().find(|it| matches!(it.input, Input::Crash { .. }));
        let crash = crash.expect("the crash is the same in both");
        let crashed = crash.input.nodes()[0];
        let before = describe::scene(played(other.scenario.clone(), crash.at.0 - 1).timeline());
        assert_eq!(before.nodes[crashed.index()].role.shape, faultline_kernel::RoleShape::Crowned);
        let cost = comparison::cost(&played(other.scenario, 3_000_000));
        assert!(cost.answered > 50 && cost.longest_outage > cost.median_wait, "{cost:?}");
    }

    #[test]
    fn clients_of_a_load_ask_for_the_same_under_every_protocol() {
        let raft = played(Scenario::plain("raft", 1).expect("it exists"), 1_000_000);
        let every = settings::other_settings(&raft).swap_remove(0);
        let raft =
            played(settings::with_setting(&raft, &every, 20).expect("clients ask"), 2_000_000);
        let asked = |session: &Session| -> Vec<String> {
            let events = describe::events(session.timeline(), 0..session.timeline().event_count())
                .into_iter();
            let asks =
                events.filter_map(|event| event.text.split(" to write ").nth(1).map(str::to_owned));
            asks.collect()
        };
        let other = under_other_protocol(&raft, "multipaxos").expect("it can run so");
        let below = played(other.scenario, 2_000_000);
        assert!(asked(&raft).len() > 50);
        assert_eq!(asked(&raft), asked(&below));
    }

    #[test]
    fn requests_are_for_the_same_operations() {
        let raft = Scenario::plain("raft", 1).expect("it exists");
        let mut raft = played(raft, 1_000_000);
        for request in request_form::all(&raft) {
            let (ask, _) = request_form::fill_in(&raft, NodeId(0), &request).expect("an example");
            raft.apply(Command::Intervene(ask)).expect("it is valid");
        }
        let other = under_other_protocol(&raft, "chain").expect("it can run so");
        // A server of a chain cannot be added or removed, and it has no leader to be replaced.
        assert_eq!((other.scenario.inputs.len(), other.left_out), (4, 4));
        let texts = other.scenario.inputs.iter().map(|it| format!("{:?}", it.input));
        assert!(texts.collect::<String>().contains("append"), "{:?}", other.scenario.inputs);
    }

    #[test]
    fn every_protocol_can_run_in_the_way_of_those_that_solve_the_same_problem() {
        let mut pairs = 0;
        for row in faultline_scenario::library()
            .chunk_by(|a, b| a.protocol == b.protocol)
            .map(|rows| &rows[0])
        {
            let id = row.protocol;
            let first = faultline_scenario::library_scenario(id, row.id).expect("it exists");
            let end = first.default_end().0.min(2_000_000);
            let first = if first.is_swarm() { continue } else { played(first, end) };
            for (other, title) in protocols_for_same_problem(&first) {
                let under = under_other_protocol(&first, other);
                let under = under.unwrap_or_else(|error| panic!("{id} as {title}: {error}"));
                let played = played(under.scenario, end);
                assert!(played.timeline().event_count() > 0, "{id} as {title}");
                pairs += 1;
            }
        }
        assert!(pairs >= 30, "{pairs}");
    }
}
