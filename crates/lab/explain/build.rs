//! Compiles the texts of the playground and of the cards.

use faultline_catalogue::words;

fn main() {
    words::compile("playground.txt", &["src/playground/en.ftl"]);
    words::compile("cards.txt", &["src/cards/en.ftl"]);
}
