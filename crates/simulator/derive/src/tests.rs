//! What the derives refuse, and what they say then. What they generate is tested where it can be
//! compiled: in `faultline-kernel`.

use crate::{Expand, answer, choice, expand_tokens, knob_set, message, request, timer};

/// Each input must be refused with an error that contains its text.
#[track_caller]
fn assert_refused(expand: Expand, cases: &[(&str, &str)]) {
    for (input, wanted) in cases {
        let tokens = input.parse().expect("the input has balanced brackets");
        let error = expand_tokens(expand, tokens).expect_err(input).to_string();
        assert!(error.contains(wanted), "{input}: {error}");
    }
}

/// The same for the attributes of a field `nodes`.
#[track_caller]
fn assert_knob_refused(cases: &[(&str, &str)]) {
    for (attributes, wanted) in cases {
        let input = format!("struct Config {{ {attributes} nodes: u32 }}");
        assert_refused(knob_set::expand, &[(&input, wanted)]);
    }
}

#[test]
fn a_value_outside_the_range_of_its_knob_is_named() {
    assert_knob_refused(&[
        ("#[knob(count, 2..=9, default = 10)]", "the default of `nodes` is outside its range"),
        ("#[knob(count, 2..=MAX, default = 1)]", "the default of `nodes` is outside its range"),
        ("#[knob(count, 2..=9, default = 3, random = [3, 1])]", "a random value of `nodes`"),
        ("#[knob(millis, 2..=9, default = 3, extreme = [10])]", "an extreme value of `nodes_ms`"),
        ("#[knob(switch, default = 2)]", "the default of `nodes` is outside its range"),
        ("#[knob(count, 2..=9, default = 3, max_in_swarm = 8)]", "is below its maximum"),
    ]);
}

#[test]
fn a_knob_that_lacks_something_is_told_what() {
    assert_knob_refused(&[
        ("", "a field needs `#[knob(…)]` or `#[computed(…)]`"),
        ("#[knob(2..=9, default = 3)]", "expected `count`, `millis`, `switch` or `choice`"),
        ("#[knob(count, default = 3)]", "a number needs a range"),
        ("#[knob(count, 2..9, default = 3)]", "a range with both ends"),
        ("#[knob(count, 2..=, default = 3)]", "a range with both ends"),
        ("#[knob(count, 2..=9)]", "a number needs `default`"),
        ("#[knob(count, 2..=9, default)]", "`default` needs a value"),
        ("#[knob(switch, random = [])]", "one or more values"),
        ("#[knob(switch)] #[knob(switch, id = \"b\")]", "several knobs needs `#[computed(…)]`"),
        ("#[knob(switch, id = \"on\")] #[computed(3)]", "no `computed` uses the knob `on`"),
    ]);
}

#[test]
fn keys_that_do_not_go_together_are_refused() {
    assert_knob_refused(&[
        ("#[knob(count, millis, 2..=9, default = 3)]", "`millis` contradicts `count`"),
        ("#[knob(count, 2..=9, default = 3, default = 4)]", "`default` is given twice"),
        ("#[knob(switch, 0..=1)]", "only a number has a range"),
        ("#[knob(switch, max_in_swarm = 3)]", "only a number has `max_in_swarm`"),
        ("#[knob(count, 2..=9, default = 3, breaks = \"a\")]", "only a switch `breaks`"),
        ("#[knob(switch, names = [\"a\"])]", "only a choice has `names`"),
        ("#[knob(choice)] #[computed(nodes)]", "a choice is not computed"),
        ("#[knob(flatten, id = \"a\")]", "unknown key `id`"),
        ("#[knob(millis, id = \"wait\", 2..=9, default = 3)]", "ends with `_ms`"),
        ("#[knob(switch, id = \"a-b\")]", "snake case"),
    ]);
    assert_refused(
        knob_set::expand,
        &[
            ("#[knobs(random(a, a))] struct C { #[knob(switch)] a: bool }", "`a` is listed twice"),
            ("#[knobs(order(a = [1]))] struct C { #[knob(switch)] a: bool }", "the id of a knob"),
        ],
    );
}

#[test]
fn an_unknown_key_is_told_the_known_ones() {
    assert_knob_refused(&[("#[knob(count, 2..=9, defualt = 3)]", "unknown key `defualt`; known")]);
    let shapes = "unknown key `Diamnod`; known here: when, same_as, id, row, Square, Diamond";
    assert_refused(
        message::expand,
        &[
            ("enum M { #[message(Diamnod, 'A', Reply)] A }", shapes),
            ("#[message(routine)] enum M { #[message(Round, 'A', Reply)] A }", "known here: view"),
        ],
    );
    assert_refused(timer::expand, &[("enum T { #[timer(show)] A }", "known here: id, shown")]);
    assert_refused(
        request::expand,
        &[("#[request(samples)] struct R {}", "unknown key `samples`")],
    );
    assert_refused(answer::expand, &[("enum A { #[answer(ok)] A }", "unknown key `ok`")]);
    assert_refused(choice::expand, &[("enum C { #[choice(id = \"a\")] A }", "known here: name")]);
}

#[test]
fn two_things_with_one_id_are_refused() {
    let messages = "enum M { #[message(Round, 'A', Reply)] AskTail, \
                    #[message(Round, 'B', Reply, id = \"ask-tail\")] B }";
    assert_refused(message::expand, &[(messages, "two messages are called `ask-tail`")]);
    let knobs = "struct C { #[knob(switch)] a: bool, #[knob(switch, id = \"a\")] b: bool }";
    assert_refused(knob_set::expand, &[(knobs, "two knobs are called `a`")]);
    assert_refused(timer::expand, &[("enum T { A, #[timer(id = \"a\")] B }", "two timers")]);
    assert_refused(request::expand, &[("enum R { A, #[request(id = \"a\")] B }", "two requests")]);
    assert_refused(answer::expand, &[("enum A { A, #[answer(id = \"a\")] B }", "two answers")]);
    assert_refused(choice::expand, &[("enum C { A, #[choice(name = \"a\")] B }", "two choices")]);
}

#[test]
fn rows_that_cannot_be_told_apart_or_numbered_are_refused() {
    assert_refused(
        answer::expand,
        &[
            ("enum A { #[answer(done)] #[answer(id = \"b\")] A }", "only the last row"),
            ("enum A { #[answer(same_as = B)] A, B }", "no earlier variant is called `B`"),
            ("enum A { A, #[answer(same_as = A, done)] B }", "unknown key `done`"),
            ("enum A { #[answer(row = 2)] A, B }", "row 2 is taken, or not below 2"),
            ("enum A { #[answer(row = 0)] A, #[answer(row = 0)] B }", "row 0 is taken"),
            ("enum A { #[answer(id = \"Not done\")] A }", "small letters"),
            ("#[answer(outcome)] enum A { #[answer(outcome = Done)] A }", "has no effect"),
        ],
    );
}

#[test]
fn what_a_message_or_a_request_shows_must_be_clear() {
    let some_rows = "enum R { #[request(when = (0), fields())] #[request(when = (1), fields())] \
                     #[request(id = \"b\")] A(u32) }";
    assert_refused(
        message::expand,
        &[
            ("enum M { A }", "a message needs a shape, a letter and its part"),
            (
                "enum M { #[message(Round, 'A', Reply)] A(u32) }",
                "the fields of a tuple need labels",
            ),
            ("enum M { #[message(Round, 'A', Reply, fields(a.b))] A }", "expected `field`"),
            ("#[message(Round, 'A', Reply, view, fields())] struct M;", "`fields` has no effect"),
        ],
    );
    assert_refused(
        request::expand,
        &[
            (some_rows, "give `fields` to one row of a variant, or to each"),
            ("enum R { #[request(fields(..all))] A }", "no `..`"),
            ("struct R { number: u32 }", "needs `#[request(sample"),
        ],
    );
}

#[test]
fn a_type_of_the_wrong_form_is_refused() {
    assert_refused(knob_set::expand, &[("struct C(u32);", "named fields of a struct")]);
    assert_refused(message::expand, &[("enum M {}", "1 to 256"), ("struct M<T>(T);", "generic")]);
    assert_refused(answer::expand, &[("struct A;", "are an enum")]);
    assert_refused(
        timer::expand,
        &[("enum T { A(u32, u32) }", "several fields"), ("#[timer(key)] struct T;", "together")],
    );
    assert_refused(
        choice::expand,
        &[
            ("enum C { A = 1 }", "its place is its number"),
            ("enum C { A(u32) }", "has no fields"),
            ("enum C { #[choice(name = \"2\")] A }", "would be read as a number"),
        ],
    );
}

#[test]
fn variants_that_show_the_same_share_an_arm() {
    let input = "enum M { #[message(Round, 'A', Reply)] A { n: u32 }, \
                 #[message(Round, 'B', Reply)] B { n: u32 }, \
                 #[message(Round, 'C', Reply)] C { n: u64 } }";
    let code = expand_tokens(message::expand, input.parse().expect("it is Rust"));
    assert_eq!(code.expect("it is sound").to_string().matches("(\"n\" ,").count(), 2);
}
