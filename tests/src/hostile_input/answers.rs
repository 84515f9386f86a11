//! What a student types as the answer to a problem.

use super::{READ_BYTES_MAX, check_mutations, mutate_texts};
use faultline_teaching::problem::{ANSWER_CHARS_MAX, Item, Shape};

#[test]
fn a_typed_answer_is_refused_or_reads_the_same_when_it_is_shown() {
    let items = || vec![Item::plain("a"), Item::new("n2", "Server 2"), Item::new("x", "x = 1")];
    let shapes = [
        Shape::Number,
        Shape::Vector(3),
        Shape::Numbers,
        Shape::Set(items()),
        Shape::Order(items()),
        Shape::Choice(items()),
    ];
    let corpus = ["V = (2, 1, 0)", "［２，−１］", "a -> server 2 → x=1", "{a and 2}", "none", "7"];
    let corpus = corpus.map(str::to_owned);
    check_mutations("answers", 40, READ_BYTES_MAX, mutate_texts(&corpus), |typed| {
        let read: Vec<_> =
            shapes.iter().filter_map(|it| Some((it, it.read(typed).ok()?))).collect();
        for (shape, canonical) in &read {
            assert!(canonical.len() <= ANSWER_CHARS_MAX && !canonical.contains(';'));
            let shown = shape.show(canonical);
            if shown.len() <= ANSWER_CHARS_MAX {
                assert_eq!(shape.read(&shown).as_ref(), Ok(canonical));
            }
        }
        !read.is_empty()
    });
}
