//! The files to which Maelstrom's tutorial sends its readers.

use super::test;

#[test]
fn histories_have_jepsens_form_and_pictures_show_every_message_and_operation() {
    // With this interval the only partition lasts to the end.
    let flags = "workload=broadcast nemesis=partition nemesis-interval=3600 time-limit=1 rate=100";
    let tested = test(flags, "once");
    let (edn, columns) = (tested.file("history.edn"), tested.file("history.txt"));
    let operations = tested.figure("/stats/count") as usize;
    assert_eq!([edn.lines().count(), columns.lines().count()], [2 * operations + 2; 2]);
    for part in [
        "{:type :ok, :f :broadcast, :value ",
        "{:type :invoke, :f :read, :value nil, :time ",
        r#":f :start-partition, :value [:isolated {"n0" ["n1"], "n1" ["n0"]}]"#,
        r#":process 1, :node "n1", :final? true, :index "#,
    ] {
        assert!(edn.contains(part), "{part}: {edn}");
    }
    assert!(columns.contains("\n:nemesis\t:info\t:stop-partition\t:network-healed\n"), "{columns}");
    let messages = tested.file("messages.svg");
    let received = tested.figure("/net/all/recv-count") as usize;
    assert_eq!(messages.matches("marker-end").count(), received);
    assert_eq!(messages.matches("dasharray").count(), tested.recording.message_count() - received);
    assert!(messages.contains("A partition cuts n0–n1.") && messages.contains("At the end n"));
    assert_eq!(tested.file("timeline.html").matches("<div id=").count(), operations);
    for plot in ["latency-raw.svg", "latency-quantiles.svg", "rate.svg"] {
        let picture = tested.file(plot);
        assert!(picture.contains(">broadcast ") && picture.contains("#e6e6e6"), "{picture}");
    }
    let log = tested.file("jepsen.log");
    assert!(log.contains("partition: cut n0–n1\n") && log.ends_with("valid? false\n"), "{log}");
}

#[test]
fn a_client_that_gives_up_goes_on_as_another_process() {
    let tested =
        test("workload=echo timeout=1 request-count=99999 time-limit=2.5 rate=100", "hang");
    let columns = tested.file("history.txt");
    let given_up = columns.lines().filter(|line| line.ends_with("\t:net-timeout"));
    let processes: Vec<&str> = given_up.filter_map(|line| line.split('\t').next()).collect();
    assert!(processes.contains(&"1") && processes.contains(&"3"), "{columns}");
}

#[test]
fn what_a_node_writes_stays_text() {
    let tested = test("workload=unique-ids request-count=4", "refuse");
    for name in ["messages.svg", "timeline.html"] {
        let file = tested.file(name);
        assert!(file.contains("&lt;b&gt;not now") && !file.contains("<b>not"), "{file}");
    }
    let error = r#":error [:temporarily-unavailable "<b>not now</b>"]"#;
    assert!(tested.file("history.edn").contains(error));
}

#[test]
fn an_anomaly_is_printed_and_drawn_if_the_models_forbid_it() {
    let flags = "workload=txn-rw-register key-count=2 max-txn-length=2";
    test(&format!("{flags} consistency-models=read-uncommitted,read-committed"), "wrong").valid();
    let tested = test(flags, "wrong");
    assert!(tested.report.to_text().contains("\n  T1 → T2 ("), "{}", tested.report.to_text());
    let results = tested.report.to_json();
    let anomalies = results["workload"]["anomaly-types"].as_array().expect("they are listed");
    assert!(!anomalies.is_empty());
    for anomaly in anomalies.iter().filter_map(|it| it.as_str()) {
        assert!(tested.file(&format!("elle/{anomaly}/0.svg")).contains(">T1 → T2 ("));
    }
    let steps = |line: &str| line.matches("[:r ").count() + line.matches("[:w ").count();
    assert_eq!(tested.file("history.txt").lines().map(steps).max(), Some(2));
}

#[test]
fn a_register_that_is_not_linearizable_is_drawn() {
    let tested = test("workload=lin-kv", "wrong");
    assert!(tested.report.to_text().contains("\n  ✗ c"), "{}", tested.report.to_text());
    let key = &tested.report.to_json()["workload"]["failures"][0];
    assert!(tested.file(&format!("independent/{key}/linear.svg")).contains("No single copy"));
    assert!(tested.file(&format!("independent/{key}/timeline.html")).contains("outline:"));
}
