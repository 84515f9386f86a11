//! A scenario can give each server of a global snapshot its own money.

use faultline_scenario::ScenarioFile;
use faultline_session::HeadlessRun;

const SCENARIO: &str = r#"
format = 1
protocol = "globalsnapshot"
version = 2
seed = 1
until = "1s"
network = { latency = ["20ms", "20ms"] }
inputs = [
  { at = "1ms", do = "request", node = "n1", request = { pay = 3, to = "n2" } },
  { at = "2ms", do = "request", node = "n2", request = { pay = 2, to = "n3" } },
  { at = "3ms", do = "request", node = "n2", request = { count = "all" } },
  { at = "8ms", do = "request", node = "n1", request = { pay = 2, to = "n2" } },
]
expect = [{ at = "1s", property = "sum-is-right", holds = true }]
[disks]
n1 = { money = 10 }
n2 = { money = 3 }
n3 = { money = 0 }
"#;

#[test]
fn a_snapshot_of_unequal_balances_adds_up() {
    let scenario = ScenarioFile::from_toml(SCENARIO).unwrap().scenario().unwrap();
    let run = HeadlessRun::of(&scenario, scenario.default_end()).unwrap();
    for sentence in [
        "n1 records its balance: 5 ",
        "n2 records its balance: 1 ",
        "n3 records its balance: 2 ",
        "n2 also records 3 dollars as money in transit from n1",
        "n2 also records 2 dollars as money in transit from n1",
        "13 dollars. No money is missing.",
    ] {
        assert!(run.transcript().contains(sentence), "{sentence}");
    }
    assert_eq!(run.unmet_expectations(&scenario), [""; 0]);
}

#[test]
fn a_balance_that_could_overflow_the_sum_is_refused() {
    let file = ScenarioFile::from_toml(&SCENARIO.replace("money = 10", "money = 4000000000"));
    let error = file.unwrap().scenario().unwrap_err().to_string();
    assert!(error.contains("at most 1000000"), "{error}");
}
