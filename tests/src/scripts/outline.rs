//! The reader tells editors what each line is, and what may follow while it is typed.

use faultline_scenario::script;
use faultline_script::{Continuation, LineKind};

#[test]
fn the_outline_has_the_kind_and_the_keywords_of_each_line() {
    let text = "# Mine\nTitle: Two  words\nraft A B button\u{2028}button times out # is lost\n\n\
                write x=1\n＞ A times out\nASK: Why?\n • So if A is up\nwait until A is up";
    let outline = script::outline(text);
    assert_eq!(
        Vec::from_iter(outline.into_iter().map(|line| (line.number, line.kind, line.keywords))),
        [
            (2, LineKind::Text, vec![0]),
            (3, LineKind::First, vec![0]),
            (4, LineKind::Statement, vec![1, 2]),
            (6, LineKind::Statement, vec![0]),
            (7, LineKind::Step, vec![]),
            (8, LineKind::Step, vec![0]),
            (9, LineKind::Text, vec![]),
            (10, LineKind::Statement, vec![0, 1]),
        ]
    );
    assert_eq!(script::outline("raft A B\nA crashes")[1].keywords, [1]);
    assert_eq!(faultline_script::title(text).as_deref(), Some("Two words"));
    assert_eq!(faultline_script::first_line(text).as_deref(), Some("raft A B button"));
}

#[test]
fn a_script_with_a_wrong_first_line_has_an_outline_too() {
    let kinds = script::outline("rafft 3\ntask Try.\nheal").into_iter().map(|line| line.kind);
    assert_eq!(Vec::from_iter(kinds), [LineKind::First, LineKind::Step, LineKind::Statement]);
}

#[test]
fn a_line_requires_more_words_only_while_it_cannot_be_read() {
    for (above, start, wanted) in [
        ("title Mine\n", "pax", Continuation::Protocol),
        ("", "raft r", Continuation::FreeText),
        ("raft A B\n", "# cra", Continuation::FreeText),
        ("raft A B\n", "> cra", Continuation::FreeText),
        ("raft A B\n", "  - Yes cra", Continuation::FreeText),
        ("raft A B\n", "  - Yes if A is lea", Continuation::RequiredWords),
        ("raft A B\n", "expect A is lea", Continuation::RequiredWords),
        ("raft A B\n", "set pre_v", Continuation::RequiredWords),
        ("raft A B\n", "cra", Continuation::RequiredWords),
        ("raft A B\n", "read c", Continuation::OptionalWords),
    ] {
        assert_eq!(script::continuation(above, start), wanted, "{start}");
    }
}

/// Otherwise Enter could take a suggestion there, instead of ending the line.
#[test]
fn no_line_of_an_example_requires_more_words_at_its_end() {
    for (name, text) in script::examples() {
        let mut above = String::new();
        for line in text.lines().filter(|line| !line.is_empty()) {
            let next = script::continuation(&above, line);
            let may_end = matches!(next, Continuation::FreeText | Continuation::OptionalWords);
            assert!(may_end, "{name}: {line}");
            above.extend([line, "\n"]);
        }
    }
}
