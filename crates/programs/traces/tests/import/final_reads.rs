//! Histories that do not mark their final reads.

use super::histories::verdict;
use faultline_foreign::{Fault, Validity};

/// An operation: the second in which it runs, its process, its name, its value and its result.
type Row<'a> = (u64, &'a str, &'a str, &'a str, &'a str);

fn history(rows: &[Row<'_>]) -> String {
    let both = |(second, process, f, asked, told): &Row<'_>| {
        let entry = |kind, value, time_ns| {
            format!(
                "{{:type :{kind}, :f :{f}, :value {value}, :process {process}, :time {time_ns}}}\n"
            )
        };
        let time_ns = second * 1_000_000_000;
        let [start, end] = if *process == ":nemesis" { ["info"; 2] } else { ["invoke", "ok"] };
        entry(start, asked, time_ns) + &entry(end, told, time_ns + 1_000_000)
    };
    rows.iter().map(both).collect()
}

fn validity(rows: &[Row<'_>]) -> Validity {
    verdict(&history(rows)).validity
}

/// For each workload an update, and a read that lacks it.
const LAGGING: [[&str; 6]; 5] = [
    ["broadcast", "4", "4", "read", "nil", "[]"],
    ["add", "4", "4", "read", "nil", "#{}"],
    ["add", "4", "4", "read", "nil", "0"],
    ["add", "-4", "-4", "read", "nil", "0"],
    ["send", r#"[[:send "a" 7]]"#, r#"[[:send "a" [0 7]]]"#, "poll", "[[:poll]]", "[[:poll {}]]"],
];

#[test]
fn a_last_read_that_lacks_an_update_is_wrong_only_after_a_rest_without_faults() {
    for [update, value, done, read, asked, told] in LAGGING {
        let update = (1, "0", update, value, done);
        let read = |second| (second, "1", read, asked, told);
        let nemesis = |second, f| (second, ":nemesis", f, "nil", "nil");
        let early = verdict(&history(&[update, read(2)]));
        assert_eq!(early.validity, Validity::Unknown, "{early:?}");
        assert_eq!(early.figures["workload"]["valid?"], "unknown");
        let [finding] = &early.findings[..] else { panic!("{early:?}") };
        assert!(finding.text.contains("the nodes may only be slow"), "{finding:?}");

        let [cut, healed] = [nemesis(2, "start-partition"), nemesis(3, "stop-partition")];
        assert_eq!(validity(&[update, read(12)]), Validity::Invalid, "{update:?}");
        assert_eq!(validity(&[update, cut, healed, read(14)]), Validity::Invalid, "{update:?}");
        assert_eq!(validity(&[update, cut, healed, read(12)]), Validity::Unknown, "{update:?}");
        assert_eq!(validity(&[update, cut, read(30)]), Validity::Unknown, "{update:?}");
    }
}

#[test]
fn a_read_from_before_the_rest_is_not_final() {
    let rows =
        [(1, "0", "add", "4", "4"), (2, "1", "read", "nil", "[]"), (13, "0", "read", "nil", "[4]")];
    assert_eq!(validity(&rows), Validity::Valid);
}

#[test]
fn an_element_that_vanishes_from_every_node_that_had_it_is_lost() {
    for update in ["add", "broadcast"] {
        let start = [
            (1, "0", update, "3", "3"),
            (2, "0", update, "4", "4"),
            (3, "0", "read", "nil", "[4]"),
        ];
        let ending = |rest: &[Row<'_>]| verdict(&history(&[&start, rest].concat()));
        let (own, other) = (|set| (4, "0", "read", "nil", set), |set| (5, "1", "read", "nil", set));
        let lost = ending(&[own("[]"), other("[]")]);
        let [finding] = &lost.findings[..] else { panic!("{lost:?}") };
        assert_eq!((lost.validity, finding.fault), (Validity::Invalid, Fault::Lost));
        assert!(finding.text.starts_with("process 0 has reported 4, but"), "{finding:?}");
        assert_eq!(ending(&[other("[]")]).validity, Validity::Unknown);
        assert_eq!(ending(&[own("[]"), other("[4]")]).validity, Validity::Unknown);
    }
}

#[test]
fn what_no_delay_explains_is_wrong_without_a_rest() {
    for (told, fault) in [("5", Fault::WrongSum), ("[5]", Fault::Invented)] {
        let found = verdict(&history(&[(1, "0", "add", "4", "4"), (2, "1", "read", "nil", told)]));
        assert_eq!((found.validity, found.findings[0].fault), (Validity::Invalid, fault));
    }
}
