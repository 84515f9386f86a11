//! The players agree with the server once their moves stop.

use faultline_kernel::{KeyedRng, NodeView, RngPurpose, Time, Value};
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use serde_json::json;

/// Whether all screens show the server's world one round trip after the last of 60 random moves.
fn screens_agree(seed: u64, skip_correction: bool) -> bool {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
    let key_press = |number: u64| {
        let node = format!("n{}", 2 + rng.below(3));
        let go = if rng.chance(500_000) { "left" } else { "right" };
        json!({ "at_us": number * 10_000, "do": "request", "node": node, "request": { "go": go } })
    };
    let scenario = Scenario::from_value(&json!({
        "format": 1, "protocol": "game", "version": 1, "seed": seed,
        "config": { "players": 3, "skip_correction": u32::from(skip_correction) },
        "network": { "latency_us": [10_000, 80_000] },
        "inputs": (1..=60).map(key_press).collect::<Vec<_>>(),
    }));
    let run = HeadlessRun::of(&scenario.unwrap(), Time(761_000)).unwrap();
    let squares = |view: &NodeView| -> Vec<Value> {
        view.fields.iter().filter(|field| field.id == "square").map(|field| field.value).collect()
    };
    let worlds: Vec<_> = run.node_views_at(run.log().len()).iter().map(squares).collect();
    let [ann, ben, cleo] = worlds[0][..] else { panic!("the server shows three players") };
    assert!(ann != ben && ben != cleo && cleo != ann, "seed {seed}: a square is shared");
    worlds.iter().all(|world| *world == worlds[0])
}

#[test]
fn all_screens_agree_with_the_server_once_the_moves_stop() {
    assert_eq!((0..100).find(|seed| !screens_agree(*seed, false)), None);
}

#[test]
fn without_corrections_some_screens_stay_wrong() {
    assert!((0..100).any(|seed| !screens_agree(seed, true)));
}
