//! What a log with vector clocks costs at 10 000 events and at 100 000: to import it, to draw its
//! first picture, to play it to its end, and to go back to its middle. A JSON object for each.

use cpu_time::ThreadTime;
use faultline_guests::recording;
use faultline_kernel::Time;
use faultline_lab::drawing::STAGE_SIZE;
use faultline_session::{Command, Session, describe};
use faultline_traces::{Options, import};
use serde_json::json;
use std::collections::VecDeque;
use std::hint::black_box;

const HOSTS: usize = 8;
/// The best of so many times counts.
const REPEATS: usize = 3;

fn main() {
    let [small, large] = [10_000, 100_000].map(|events| {
        let log = log(events);
        let best = |best: [f64; 4], it: [f64; 4]| std::array::from_fn(|at| best[at].min(it[at]));
        let ms = (0..REPEATS).map(|_| times(&log)).fold([f64::MAX; 4], best);
        let bytes = allocation_counter::measure(|| drop(import(&log, "", &Options::default())));
        let line = json!({
            "measure": "trace.log", "events": events, "file_bytes": log.len(),
            "import_ms": ms[0], "first_picture_ms": ms[1], "played_ms": ms[2], "seek_ms": ms[3],
            "import_bytes": bytes.bytes_max,
        });
        println!("{line}");
        (ms[0], bytes.bytes_max as f64)
    });
    let [time, memory] =
        [large.0 / small.0, large.1 / small.1].map(|it| (it * 10.0).round() / 10.0);
    println!("{}", json!({ "measure": "trace.growth", "time": time, "memory": memory }));
}

/// Milliseconds of the processor: the first three from the start, and the last by itself.
fn times(log: &str) -> [f64; 4] {
    let started = ThreadTime::now();
    let now = || started.elapsed().as_micros() as f64 / 1e3;
    let imported = import(log, "", &Options::default()).expect("it is sound");
    let import_ms = now();
    let opened = recording::scenario(imported.recording).and_then(Session::open);
    let mut session = opened.expect("it opens");
    black_box(describe::picture(&session, STAGE_SIZE));
    let first_picture_ms = now();
    while session.work(100_000) {}
    assert!(session.story().run_has_ended());
    let played_ms = now();
    session
        .apply(Command::SeekTime(Time(session.timeline().moment().time.0 / 2)))
        .expect("it was played");
    while session.work(100_000) {}
    black_box(describe::picture(&session, STAGE_SIZE));
    [import_ms, first_picture_ms, played_ms, ((now() - played_ms) * 1e3).round() / 1e3]
}

/// As GoVector writes it: hosts take turns, and each receives what waits for it or else sends.
fn log(events: usize) -> String {
    let (mut clocks, mut text) = ([[0_u64; HOSTS]; HOSTS], String::new());
    let mut inboxes: [VecDeque<[u64; HOSTS]>; HOSTS] = Default::default();
    for event in 0..events {
        let host = event % HOSTS;
        clocks[host][host] += 1;
        let words = match inboxes[host].pop_front() {
            Some(other) => {
                clocks[host] = std::array::from_fn(|at| clocks[host][at].max(other[at]));
                format!("has got message {event}")
            }
            None => {
                let to = (host + 1 + event / HOSTS % (HOSTS - 1)) % HOSTS;
                inboxes[to].push_back(clocks[host]);
                format!("writes to h{to}")
            }
        };
        let known = clocks[host].iter().enumerate().filter(|(_, count)| **count > 0);
        let entries: Vec<_> = known.map(|(at, count)| format!("\"h{at}\":{count}")).collect();
        text += &format!("h{host} {{{}}}\n{words}\n", entries.join(", "));
    }
    text
}
