//! How many queries are slow, against Dean and Barroso, "The tail at scale", 2013.

use faultline_analysis::metrics::measure;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use serde_json::json;

/// The slow results and the hedged requests per query, with 100 shards that are slow once in 100.
fn per_query(queries: u32, hedge: bool) -> [f64; 2] {
    let scenario = Scenario::from_value(&json!({
        "format": 1, "protocol": "websearch", "version": 1, "seed": 1,
        "config": { "shards": 100, "slow_percent": 1, "hedge": u32::from(hedge) },
        "load": { "every_us": 100_000, "count": queries, "node": "n1" },
    }));
    let wanted =
        ["queries", "partial_results", "slow_results", "hedged_requests"].map(str::to_owned);
    let measured = measure(&scenario.unwrap(), Time(110_000_000), &wanted).unwrap();
    let [all, partial, slow, hedged] = wanted.map(|id| measured[&id].unwrap());
    assert_eq!((all, partial), (f64::from(queries), 0.0));
    [slow / all, hedged / all]
}

#[test]
fn with_a_hundred_shards_63_percent_of_queries_are_slow() {
    let [slow, _] = per_query(1_000, false);
    // The standard error is 0.015.
    assert!((slow - 0.63).abs() < 0.045, "{slow}");
}

#[test]
fn one_hedged_request_per_query_makes_nearly_all_queries_fast() {
    let [slow, hedged] = per_query(200, true);
    assert!(slow < 0.04 && (hedged - 1.0).abs() < 0.25, "{slow}, {hedged}");
}
