//! A crash takes a node's memory and leaves its disk, in every protocol.

use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RngVersion, Span, SpanRange, Time};
use faultline_sim::{
    ErasedValue, Input, NetworkConfig, Run, ScheduledInput, SimConfig, Workload, World,
};
use faultline_worlds::{WorldConfig, WorldFactory};
use std::rc::Rc;

/// `World::new` would compile every protocol once more.
const WORLDS: &[(&str, WorldFactory)] = include!(concat!(env!("OUT_DIR"), "/worlds.rs"));
const SEEDS: u64 = 20;
/// When a node crashes, at the earliest; each seed has a moment of its own.
const CRASH_EARLIEST: Time = Time(600_000);
/// How long it is down.
const DOWNTIME: Span = Span::millis(40);
/// So slow is a disk on which nothing becomes durable any more.
const STALLED_DISK: Span = Span::millis(3_600_000);

/// What was seen over all seeds of a protocol.
#[derive(Default)]
struct CrashEffects {
    /// Crashes after which the memory was another than before.
    forgot: u32,
    /// Crashes of nodes with something on their disks.
    kept: u32,
    /// Crashes in the middle of a write.
    writing: u32,
}

fn world<P: Protocol>(
    seed: u64,
    disk: Span,
    disks: Vec<P::Disk>,
    workload: Option<Workload>,
) -> World {
    let range = |min, max| SpanRange::new(min, max);
    let network = NetworkConfig {
        latency: range(Span::millis(10), Span::millis(15)),
        loss_ppm: 0,
        duplicate_ppm: 0,
        disk: range(disk, disk),
    };
    let setup = SimConfig {
        seed,
        rng_version: RngVersion::default(),
        network,
        workload,
        check_properties: true,
        ..SimConfig::default()
    };
    let erased = |disk| Some(Rc::new(disk) as ErasedValue);
    let disks: Vec<_> = disks.into_iter().map(erased).collect();
    let (_, factory) = WORLDS.iter().find(|(id, _)| *id == P::INFO.id).expect("it is listed");
    let start = WorldConfig { setup, knobs: &P::Config::defaults(), disks: &disks };
    factory(start).expect("the defaults go together").0
}

fn inputs(node: NodeId, crash: Time, restart: Time) -> Vec<ScheduledInput<ErasedValue>> {
    let positioned = |at, input| ScheduledInput { at, after: None, input };
    vec![positioned(crash, Input::Crash { node }), positioned(restart, Input::Restart { node })]
}

/// Plays on to this time, and on to the end of the step in which the node starts.
fn run_until_started<P: Protocol>(run: &mut Run, node: NodeId, time: Time) -> P::Node {
    run.advance(Time(time.0 - 1), u32::MAX);
    for _ in 0..1_000 {
        if let Some(memory) = &run.head().storage::<P>(node).expect("same protocol").node {
            return memory.clone();
        }
        run.advance(time, 1);
    }
    panic!("{node} does not start");
}

/// What a node remembers that starts at this time from this disk, and never knew anything else: it
/// crashes before it hears from any node, and nothing it writes at first becomes durable.
fn fresh<P: Protocol>(seed: u64, node: NodeId, disk: &P::Disk, restart: Time) -> P::Node {
    let mut disks = vec![P::Disk::default(); node.index()];
    disks.push(disk.clone());
    let world = world::<P>(seed, STALLED_DISK, disks, None);
    let mut run = Run::new(world, inputs(node, Time(1), restart));
    run.advance(Time(1), u32::MAX);
    run_until_started::<P>(&mut run, node, restart)
}

fn crash<P: Protocol>(seed: u64, disk: Span, seen: &mut CrashEffects) {
    let workload = Workload::new(Span::millis(15), Time(5_000), u32::MAX);
    let world = world::<P>(seed, disk, Vec::new(), Some(workload));
    let nodes = u32::try_from(world.members().len()).expect("few nodes");
    let node = NodeId(u32::try_from(seed).expect("a small seed") % nodes);
    let crash = Time(CRASH_EARLIEST.0 + seed * 3_701);
    let restart = crash + DOWNTIME;
    let id = format!("{}, seed {seed}, {node}, disk {disk:?}", P::INFO.id);
    let mut run = Run::new(world, inputs(node, crash, restart));
    run.advance(Time(crash.0 - 1), u32::MAX);
    seen.writing += u32::from(run.head().writing(node));
    let storage = |run: &Run| run.head().storage::<P>(node).expect("same protocol").clone();
    let before = storage(&run);
    for time in [crash, Time(restart.0 - 1)] {
        run.advance(time, u32::MAX);
        let down = storage(&run);
        assert!(down.node.is_none(), "{id}: its memory is there at {time}");
        assert!(down.disk == before.disk, "{id}: its disk changed while it was down");
    }
    let again = run_until_started::<P>(&mut run, node, restart);
    let fresh = fresh::<P>(seed, node, &before.disk, restart);
    assert!(again == fresh, "{id}: it remembers something that is not on its disk");
    seen.forgot += u32::from(before.node.as_ref() != Some(&again));
    seen.kept += u32::from(before.disk != P::Disk::default());
}

fn law<P: Protocol>() {
    let mut seen = CrashEffects::default();
    for seed in 0..SEEDS {
        crash::<P>(seed, Span::ZERO, &mut seen);
        crash::<P>(seed, Span::millis(25), &mut seen);
    }
    let CrashEffects { forgot, kept, writing } = seen;
    let id = P::INFO.id;
    crate::support::iterations::print_result(&format!(
        "crashes in {id}: {forgot} forgot something, {kept} kept something, {writing} while writing"
    ));
    assert!(forgot > 0, "{id}: no node had anything to forget");
    let has_a_disk = size_of::<P::Disk>() > 0;
    assert_eq!(kept > 0, has_a_disk, "{id}: crashes with something on the disk: {kept}");
}

#[test]
fn a_crash_takes_the_memory_and_leaves_the_disk_in_every_protocol() {
    include!(concat!(env!("OUT_DIR"), "/protocols.rs"));
}
