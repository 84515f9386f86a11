//! SWIM: how soon a crash is noticed, and what a member sends. Lifeguard: how often a healthy
//! member is declared dead by slow ones.

use crate::SampledMeasure;
use crate::parallel::on_all_cores;
use crate::setup::{config, network, positioned, recipe};
use faultline_analysis::metrics::measure;
use faultline_kernel::{NodeId, Protocol, Time, Value};
use faultline_protocols::swim::Swim;
use faultline_scenario::Scenario;
use faultline_sim::{EventKind, Input, Progress, Run, ScheduledInput, World};

const PERIOD: u64 = 200_000;
const MEMBERS: [u64; 3] = [5, 20, 100];
/// The range of the paper's plot.
const MEMBERS_LOAD: [u64; 3] = [8, 28, 55];
const RUNS_MAX: u64 = 100;

pub(crate) fn run(runs: u64) -> Vec<SampledMeasure> {
    let detection = MEMBERS.map(|members| {
        let all = on_all_cores(runs, |seed| periods_until_detected(members, seed));
        SampledMeasure::new(format!("{members} members"), "first detection, periods", all)
    });
    let load = MEMBERS_LOAD.map(|members| {
        let all = on_all_cores(runs.min(RUNS_MAX), |seed| load(members, seed));
        SampledMeasure::new(format!("{members} members"), "messages per member and period", all)
    });
    let found = detection.into_iter().chain(load);
    found.chain(lifeguard(runs.min(LIFEGUARD_RUNS_MAX))).collect()
}

fn swim_group(members: u64, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("swim", seed).expect("the protocol exists");
    scenario.config.insert("members".into(), members);
    scenario
}

/// In which period after a crash the first ping to the crashed member fails, counted from 1.
fn periods_until_detected(members: u64, seed: u64) -> f64 {
    // By then the first period of every member has begun; the time of the crash differs by run.
    let crash = PERIOD * 3 / 2 + seed % 997 * 100;
    let mut scenario = swim_group(members, seed);
    scenario.config.insert("random_probes".into(), 1);
    // A member that had a ping under way must not confirm the crash before another one is sent.
    scenario.config.insert("suspicion_multiplier".into(), 20);
    let node = NodeId(u32::try_from(seed % members).expect("a small group"));
    let crashes = faultline_scenario::Input::Crash { node };
    scenario.inputs.push(ScheduledInput { at: Time(crash), after: None, input: crashes });
    let wanted = ["first_failed_ping".to_owned()];
    // Nearly always a few periods are enough.
    let found = [8, 80].into_iter().find_map(|periods| {
        let measured = measure(&scenario, Time(crash + PERIOD * periods), &wanted);
        measured.expect("a sound scenario")["first_failed_ping"]
    });
    found.expect("80 periods are enough")
}

fn load(members: u64, seed: u64) -> f64 {
    let wanted = ["load".to_owned()];
    let found = measure(&swim_group(members, seed), Time(PERIOD * 50), &wanted);
    found.expect("a sound scenario")["load"].expect("messages are sent")
}

/// A group in which some members hear and say nothing for a while again and again, though their
/// clocks run: memberlist's times, and as in the paper two minutes.
const SECOND: u64 = 1_000_000;
const GROUP_SIZE: u64 = 48;
const SLOW_MEMBERS: u32 = 4;
const UNREACHABLE_US: u64 = 15 * SECOND;
const REACHABLE_US: u64 = 2 * SECOND;
const RUN_END: Time = Time(120 * SECOND);
const TIMES: [(&str, u64); 4] =
    [("period_ms", 1_000), ("ping_timeout_ms", 500), ("suspicion_multiplier", 5), ("indirect", 3)];
const LIFEGUARD_RUNS_MAX: u64 = 12;

fn lifeguard(runs: u64) -> [SampledMeasure; 3] {
    let [without, with] =
        [0, 1].map(|lifeguard| on_all_cores(runs, |seed| false_positives(lifeguard, seed)));
    let mean = |counts: &[f64]| counts.iter().sum::<f64>() / counts.len() as f64;
    // Without any, there is no factor: at least so many times fewer.
    let least = mean(&with).max(1.0 / runs as f64);
    let factors = without.iter().map(|count| count / least).collect();
    let measure = "healthy declared dead";
    [
        SampledMeasure::new("slow members, without Lifeguard", measure, without),
        SampledMeasure::new("slow members, with Lifeguard", measure, with),
        SampledMeasure::new("slow members", "healthy declared dead, without over with", factors),
    ]
}

/// How often a member is declared dead that always heard everything.
fn false_positives(lifeguard: u64, seed: u64) -> f64 {
    let knobs = [&[("members", GROUP_SIZE), ("lifeguard", lifeguard)][..], &TIMES].concat();
    let recipe = recipe::<Swim>(config::<Swim>(&knobs), seed, network(1_000, 3_000, 0));
    let mut inputs = Vec::new();
    let mut time = 10 * SECOND + seed % 100 * 10_000;
    while time < RUN_END.0 {
        let groups: Vec<_> = (0..SLOW_MEMBERS).map(|node| vec![NodeId(node)]).collect();
        inputs.push(positioned(Time(time), Input::cut(&groups)));
        inputs.push(positioned(Time(time + UNREACHABLE_US), Input::Heal));
        time += UNREACHABLE_US + REACHABLE_US;
    }
    let mut run = Run::new(World::new(recipe), inputs);
    while run.advance(RUN_END, u32::MAX) == Progress::More {}
    let declares = Swim::INFO.notes.iter().position(|note| note.id == "declares");
    let log = run.log();
    let deaths = log.iter_from(0).filter(|record| {
        record.kind() == EventKind::Note && Some(usize::from(record.subkind())) == declares
    });
    let healthy = deaths.filter(|record| match log.note(record).map(|note| note.args[0]) {
        Some(Value::Node(node)) => node.0 >= SLOW_MEMBERS,
        _ => false,
    });
    healthy.count() as f64
}
