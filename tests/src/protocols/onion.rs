//! How many circuits an observer links.

use faultline_analysis::metrics::measure;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use serde_json::json;

#[test]
fn the_observer_links_the_circuits_that_begin_and_end_with_a_spy() {
    const CIRCUITS: u32 = 2_000;
    for (spies, relays) in [(1, 4), (2, 4), (5, 10), (3, 3)] {
        let scenario = Scenario::from_value(&json!({
            "format": 1, "protocol": "onion", "version": 1, "seed": 1,
            "config": { "relays": relays, "spies": spies },
            "load": { "every_us": 50_000, "count": CIRCUITS, "node": "n1" },
        }));
        let wanted = ["circuits", "linked"].map(str::to_owned);
        let measured = measure(&scenario.unwrap(), Time(110_000_000), &wanted).unwrap();
        let [circuits, linked] = wanted.map(|id| measured[&id].unwrap());
        assert_eq!(circuits, f64::from(CIRCUITS));

        let expected = f64::from(spies * (spies - 1)) / f64::from(relays * (relays - 1));
        let standard_error = (expected * (1.0 - expected) / circuits).sqrt();
        let share = linked / circuits;
        assert!((share - expected).abs() <= 3.0 * standard_error, "{spies} of {relays}: {share}");
    }
}
