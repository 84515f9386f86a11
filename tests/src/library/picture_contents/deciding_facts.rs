//! The pictures of clocks, snapshots, calls, copies and elections draw what decides a story.

use crate::library::pictures::{picture_at, texts};

#[test]
fn the_deciding_fact_is_written_where_it_holds_and_nowhere_else() {
    let cases = [
        ("clocks", "half-a-vector", 369_000, "should be 1 2 1", 1),
        ("clocks", "lost-correction", 349_000, "“8 pm” loses", 0),
        ("clocks", "lost-correction", 365_000, "“8 pm” loses", 2),
        ("clocks", "lost-correction", 365_000, "“7 pm” counts", 3),
        ("clocks", "ignored-numbers", 354_000, "written after “Tea?”", 1),
        ("clocks", "ignored-numbers", 354_000, "should be 4", 1),
        ("mutex", "delayed-reply", 55_000, "2nd", 1),
        ("globalsnapshot", "on-the-way", 317_000, "Marker", 2),
        ("multicast", "agreed-timestamps", 77_150, "+100: final 2.3", 0),
        ("mutex", "token-lost", 290_000, "copy ignored, then token 6", 1),
        ("balancer", "two-choices", 516_000, "had 5", 1),
        ("balancer", "crash", 556_000, "check 3", 1),
        ("multicast", "agreed-timestamps", 66_700, "proposed 2.3", 1),
        ("mutex", "taken-back", 260_000, "granted to n2", 1),
        ("mutex", "taken-back", 260_000, "queue: n3", 0),
        ("mutex", "centralised", 415_000, "would wait too", 0),
        ("mutex", "centralised", 900_000, "would wait too", 5),
        ("crdt", "counted-twice", 68_000, "+1 again", 1),
        ("crdt", "forgotten-removal", 319_000, "milk is back", 0),
        ("crdt", "forgotten-removal", 350_000, "milk is back", 1),
        ("crdt", "lost-counts", 56_000, "Oslo: 1, should be 3", 0),
        ("crdt", "lost-counts", 80_000, "Oslo: 1, should be 3", 1),
        ("crdt", "lost-counts", 80_000, "Rome: 1, should be 3", 1),
        ("crdt", "lost-counts", 80_000, "Lima: 1, should be 3", 1),
        ("crdt", "separate-counts", 67_000, "Lima sent again", 1),
        ("election", "higher-ignored", 1_550_000, "higher, follows 2", 2),
        ("election", "two-leaders", 670_000, "waits 200 ms", 1),
        ("globalsnapshot", "markers", 335_000, "cut", 0),
        ("globalsnapshot", "markers", 352_000, "Marker", 0),
        ("globalsnapshot", "never-was", 325_000, "no overlap", 1),
        ("rpc", "reply-lost", 400_000, "the call does not arrive", 1),
        ("rpc", "reply-lost", 400_000, "the call arrives", 1),
        ("rpc", "waves", 890_000, "6 calls", 1),
    ];
    for (protocol, story, time_us, text, times) in cases {
        let picture = picture_at(protocol, story, time_us);
        let all = texts(&picture, |_| true);
        let found = all.iter().filter(|it| it.replace('\u{a0}', " ") == text).count();
        assert_eq!(found, times, "{protocol}/{story}: {text} in {all:?}");
    }
}
