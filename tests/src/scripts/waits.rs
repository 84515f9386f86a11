//! A wait ends with its request, whether that is served, refused or given up.

use super::holds;
use faultline_lab::metrics::measure;
use faultline_lab::{Command, Session};

/// The mean wait, the longest wait and the longest time without an answer, in milliseconds.
fn waits(script: &str, mean: &str) -> [f64; 3] {
    let scenario = holds(script);
    let ids = [mean, "p99_latency_ms", "longest_without_answer_ms"].map(str::to_owned);
    let found = measure(&scenario, scenario.default_end(), &ids).expect("they are metrics");
    ids.map(|id| found[&id].expect("a client has asked"))
}

const NO_QUORUM: &str = "leaderless A B C\nset R = 3\nset W = 1\nset timeout_ms = 100\n\
    write x=1 at A\nwrite x=2 at A\ncut off C\nread x at A\nwait 1s";

#[test]
fn a_refusal_ends_a_wait() {
    // Each write takes 20 ms. The timeout begins to run 25 ms after the read.
    assert_eq!(waits(NO_QUORUM, "latency_ms"), [55.0, 125.0, 125.0]);
    let aborted = "commit Agency Hotel Airline\nset places = 0\nbook at Agency\nwait 2s";
    assert_eq!(waits(aborted, "latency_ms"), [20.0; 3]);
}

#[test]
fn a_later_request_does_not_lengthen_the_wait_of_one_that_was_refused() {
    let script = "primarybackup A B Views\nwrite x=1 at B\nexpect the answer is elsewhere\n\
        wait 2s\nwrite x=2 at A";
    assert_eq!(waits(script, "latency_ms"), [10.0, 20.0, 20.0]);
}

#[test]
fn a_wait_goes_on_after_a_redirect() {
    let script = "primarybackup A B Views\nat 50ms write x=1 at B with timeout 1s\nwait 2s";
    assert_eq!(waits(script, "latency_ms"), [21.0; 3]);
}

#[test]
fn a_wait_ends_when_its_client_gives_up() {
    let script = "cache Origin Edge\ncrash Origin\n\
        at 100ms read page 1 at Edge with timeout 300ms\nwait 2s";
    assert_eq!(waits(script, "mean_latency_ms"), [300.0; 3]);
}

#[test]
fn a_client_without_an_answer_waits_until_the_end() {
    let script = "cache Origin Edge\ncrash Origin\nread page 1 at Edge\nwait 2s";
    assert!(waits(script, "mean_latency_ms").iter().all(|wait| *wait >= 2_000.0));
}

#[test]
fn the_chart_and_the_comparison_have_the_wait_of_a_refusal() {
    let scenario = holds("commit Agency Hotel Airline\nset places = 0\nbook at Agency\nwait 2s");
    let end = scenario.default_end();
    let mut session = Session::open(scenario).expect("it is valid");
    session.apply(Command::RunTo(end)).expect("it can be played");
    while session.work(100_000) {}
    let chart = session.metric_over_time("latency_ms").expect("it can be shown over time");
    assert_eq!(Vec::from_iter(chart.values.into_iter().flatten()), [20.0]);
    assert_eq!(session.cost().median_wait.map(|wait| wait.0), Some(20_000));
}
