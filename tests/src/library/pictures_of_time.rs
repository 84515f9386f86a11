//! What the graphs say about rounds, clocks and messages that have to wait.

use super::pictures;
use super::tours::STAGE;
use crate::support::reading::at_step;
use faultline_picture::{Colour, Shape};
use faultline_scenario::script;
use faultline_session::describe;

/// The texts in the picture after these lines, which semicolons separate.
fn shown(lines: &str) -> String {
    let text = lines.replace("; ", "\n") + "\n> Look.";
    let scenario = script::play(&text).into_scenario().unwrap();
    let picture = describe::picture(&at_step(&scenario, 0), STAGE);
    pictures::texts(&picture, |_| true).join(" ").replace('\u{a0}', " ")
}

#[test]
fn a_round_has_no_column_while_its_messages_are_on_their_way() {
    let numbers = |more: &str| {
        let texts = shown(&format!("gossip A B C; hide counts, key; spread a rumour at A{more}"));
        texts.split(' ').filter(|word| word.parse::<u32>().is_ok()).count()
    };
    assert_eq!(numbers("; A tells B; push is late"), numbers(""));
    assert!(numbers("; A tells B; push is lost") > numbers(""));
}

#[test]
fn the_graph_shows_what_decides_an_order() {
    let post = "A B C; show details of post; post Tea at A; post is late";
    let gap = "post Tea at A; everything to C is late";
    for (lines, wanted) in [
        (format!("lamport {post}"), "“Tea”, stamp 1"),
        (format!("vector clocks {post}"), "“Tea”, stamp 1 0 0"),
        (format!("causal broadcast A B C; {gap}; post Yes at B"), "waits for Tea"),
        (format!("multicast A B C; set order = fifo; {gap}; post Yes at A"), "waits for Tea"),
        (format!("total order broadcast A B C; {gap}; post Yes at B"), "waits for number 1"),
        ("antientropy A B; B: clock 100ms behind; write a=blue at A".to_owned(), "100 ms behind"),
    ] {
        let texts = shown(&lines);
        assert!(texts.contains(wanted), "{lines}: {texts}");
    }
}

#[test]
fn an_arrow_and_a_later_event_of_its_receiver_are_joined_to_a_path() {
    let bands = |stamp: u8| {
        let text = format!(
            "lamport n1 n2 n3\nview posts\npost Tea at n1\npost Yes at n2\n> Look.\n\
             point at the link from n1 to n2\npoint at the words \"{stamp}\" in n2 in the figure"
        );
        let scenario = script::play(&text).into_scenario().unwrap();
        let marks = describe::picture(&at_step(&scenario, 0), STAGE).marks;
        let band = |shape| match shape {
            Shape::Path(points, paint) if paint.stroke?.0 == Colour::Glow => Some(points),
            _ => None,
        };
        Vec::from_iter(marks.into_iter().flat_map(|mark| mark.shapes).filter_map(band))
    };
    assert!(bands(2).is_empty(), "that event is the arrival");
    let bands = bands(3);
    let [start, .., tip, end] = bands.concat()[..] else { panic!("{bands:?}") };
    assert!(start.y < tip.y && tip.y == end.y && tip.x < end.x, "{bands:?}");
}
