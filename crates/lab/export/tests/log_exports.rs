//! The exported logs of every protocol keep the rules of the programs that read them.

use faultline_kernel::Time;
use faultline_lab::log_export;
use faultline_scenario::{library, library_scenario};
use faultline_session::{Command, Session};
use std::collections::{BTreeMap, BTreeSet};

type Clock = BTreeMap<String, usize>;

/// The first scenario of each protocol, played for a while.
fn sessions() -> Vec<(&'static str, Session)> {
    let mut seen = BTreeSet::new();
    let open = |row: faultline_scenario::LibraryRow| {
        let mut scenario = library_scenario(row.protocol, row.id).expect("the library is sound");
        if scenario.is_swarm() || !seen.insert(row.protocol) {
            return None;
        }
        scenario.remove_descriptions();
        let end = scenario.default_end().min(Time(1_000_000));
        let mut session = Session::open(scenario).expect("it opens");
        while session.work(10_000) {}
        session.apply(Command::RunTo(end)).expect("nothing waits");
        while session.work(10_000) {}
        Some((row.protocol, session))
    };
    library().into_iter().filter_map(open).collect()
}

/// Reads a log as ShiViz does (`js/shiviz.js`, `js/model/parser.js` and `js/model/modelGraph.js`
/// of DistributedClocks/shiviz), and returns the number of its events.
fn read_as_shiviz(name: &str, log: &str) -> usize {
    let events = log.strip_prefix("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n");
    let lines: Vec<&str> = events.expect("the pattern and an empty line").lines().collect();
    assert!(!lines.is_empty() && lines.len().is_multiple_of(2), "{name}: {log}");
    let mut by_host: BTreeMap<&str, Vec<Clock>> = BTreeMap::new();
    for event in lines.chunks(2) {
        let (host, clock) = event[0].split_once(' ').expect("a host and a clock");
        let clock: Clock = serde_json::from_str(clock).expect("a clock is JSON");
        assert!(!event[1].is_empty() && !event[1].contains(['\r', '\u{2028}', '\u{2029}']));
        let own_count = by_host.get(host).map_or(0, Vec::len);
        assert_eq!(clock[host], own_count + 1, "{name}: a host counts its events from 1");
        // Each entry names an event that exists, and the clock includes that event's.
        for (other, time) in &clock {
            let time = if other == host { own_count } else { *time };
            let Some(index) = time.checked_sub(1) else { continue };
            let earlier = &by_host[other.as_str()][index];
            let is_included = |(host, time)| clock.get(host) >= Some(time);
            assert!(earlier.iter().all(is_included), "{name}: {event:?}");
        }
        by_host.entry(host).or_default().push(clock);
    }
    lines.len() / 2
}

#[test]
fn the_logs_of_every_protocol_are_fit_for_their_readers() {
    for (name, mut session) in sessions() {
        assert!(read_as_shiviz(name, &log_export::shiviz(&session)) > 1, "{name}");
        assert!(
            log_export::mermaid(&session).len() <= 50_000,
            "{name}: Mermaid refuses longer texts"
        );
        for row in log_export::csv(&session).split_terminator("\r\n") {
            let outside_quotes: String = row.split('"').step_by(2).collect();
            assert_eq!(outside_quotes.matches(',').count(), 5, "{name}: {row}");
            assert!(row.matches('"').count().is_multiple_of(2), "{name}: {row}");
        }
        session.apply(Command::Start).expect("nothing waits");
        while session.work(10_000) {}
        read_as_shiviz(name, &log_export::shiviz(&session));
    }
}
