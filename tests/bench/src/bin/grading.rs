//! How long it takes to grade 200 full receipts of the ready course: one JSON object.

use faultline_teaching::course::{Gradebook, ready_courses};
#[expect(clippy::disallowed_types, reason = "a benchmark looks at the clock")]
use std::time::Instant;

const RECEIPT: &[u8] = include_bytes!("../../../courses/introduction-receipt.txt");
/// No verdict is remembered, so copies take as long as different receipts.
const RECEIPTS: usize = 200;

#[expect(clippy::disallowed_types, reason = "a benchmark looks at the clock")]
fn main() {
    let started = Instant::now();
    let mut book = Gradebook::new(ready_courses().remove(0)).expect("all protocols are there");
    // Each file is another student's, as Canvas names it.
    (0..RECEIPTS).for_each(|number| book.add(&format!("student_{number}_text.html"), RECEIPT));
    let rows = book.to_csv().lines().count() - 1;
    let ms = started.elapsed().as_millis();
    let tasks = book.grades()[0].items.iter().flat_map(|item| &item.tasks).flatten().count();
    println!(r#"{{"receipts":{rows},"tasks_each":{tasks},"ms":{ms}}}"#);
}
