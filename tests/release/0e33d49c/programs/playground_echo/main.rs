//! A protocol of another crate with views and a playground: `echo` as it was released.

#![allow(dead_code, unused_imports)]

extern crate alloc;

mod echo;

use echo::{Config, Echo, Request};
use faultline_kernel::{NodeId, ProtocolConfig, RngVersion, Span, SpanRange, Time};
use faultline_sim::{
    ErasedValue, EventKind, Input, NetworkConfig, Progress, Recipe, Run, ScheduledInput, SimConfig,
    World,
};
use std::rc::Rc;

fn main() {
    let network = NetworkConfig {
        latency: SpanRange::new(Span::millis(10), Span::millis(15)),
        loss_ppm: 0,
        duplicate_ppm: 0,
        disk: SpanRange::new(Span::ZERO, Span::ZERO),
    };
    let setup = SimConfig {
        seed: 1,
        rng_version: RngVersion::default(),
        network,
        overrides: Vec::new(),
        clock_rates: Vec::new(),
        workload: None,
        check_properties: true,
    };
    assert_eq!(<Echo as faultline_kernel::Protocol>::VIEWS, ["overview", "timeline", "replies"]);
    let config = Config::from_values(&Config::defaults()).expect("the defaults go together");
    let world = World::new(Recipe::<Echo> { setup, config, disks: Vec::new() });
    let request: ErasedValue = Rc::new(Request { number: 7 });
    let at = |time, input| ScheduledInput { at: Time(time), after: None, input };
    let inputs = vec![
        at(5_000, Input::Crash { node: NodeId(1) }),
        at(10_000, Input::request(NodeId(0), Some(request))),
        at(50_000, Input::Restart { node: NodeId(1) }),
    ];
    let mut run = Run::new(world, inputs);
    assert_eq!(run.advance(Time(1_000_000), u32::MAX), Progress::Done);

    let count = |kind| run.log().iter_from(0).filter(|record| record.kind() == kind).count();
    assert_eq!([EventKind::Send, EventKind::Lost, EventKind::Answer].map(count), [3, 1, 1]);
    assert_eq!(count(EventKind::Broken), 0);
    let first = run.head().storage::<Echo>(NodeId(0)).expect("the world runs this protocol");
    assert_eq!(first.disk.asking, None);
}
