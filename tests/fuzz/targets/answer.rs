//! What a student types as the answer to a problem.

#![no_main]

use faultline_teaching::problem::{ANSWER_CHARS_MAX, Item, Shape};

libfuzzer_sys::fuzz_target!(|typed: &str| {
    let items = || vec![Item::plain("a"), Item::new("n2", "Server 2"), Item::new("x", "x = 1")];
    let named = [Shape::Set(items()), Shape::Order(items()), Shape::Choice(items())];
    for shape in [Shape::Number, Shape::Vector(3), Shape::Numbers].iter().chain(&named) {
        let Ok(canonical) = shape.read(typed) else { continue };
        let shown = shape.show(&canonical);
        if shown.len() <= ANSWER_CHARS_MAX {
            assert_eq!(shape.read(&shown), Ok(canonical));
        }
    }
});
