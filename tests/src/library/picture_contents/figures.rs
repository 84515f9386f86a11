//! What grids, charts, key rings and trees do for every protocol.

use super::paxos::focused_at;
use crate::library::pictures::{go_to, outlines, picture_at};
use crate::support::library_scenarios::without_steps;
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Paint, Picture, Point, Rect, Shape, Subject};
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, describe};

fn shapes(picture: &Picture) -> impl Iterator<Item = &Shape> {
    let is_of_figure = |it| matches!(it, Subject::Figure | Subject::InFigure(_) | Subject::Legend);
    picture.marks.iter().filter(move |it| is_of_figure(it.subject)).flat_map(|it| &it.shapes)
}

/// The place of the first text of the figure that begins with this.
#[track_caller]
fn place(picture: &Picture, start: &str) -> Rect {
    let place = |shape: &Shape| match shape {
        Shape::Text(rect, text, ..) if text.starts_with(start) => Some(*rect),
        _ => None,
    };
    shapes(picture).find_map(place).expect("it is written")
}

fn dashed_lines(picture: &Picture) -> impl Iterator<Item = &[Point]> {
    shapes(picture).filter_map(|shape| match shape {
        Shape::Path(points, Paint { is_dashed: true, .. }) => Some(&points[..]),
        _ => None,
    })
}

/// Whether a dashed line down the figure touches the label that begins with this.
fn has_pole(picture: &Picture, start: &str) -> bool {
    let label = place(picture, start).grown(8.0);
    let is_down = |line: &&[Point]| line.iter().all(|it| (it.x - line[0].x).abs() < 0.1);
    dashed_lines(picture).filter(is_down).any(|it| (label.left..label.right).contains(&it[0].x))
}

#[test]
fn a_cell_keeps_its_place_and_its_size_when_a_column_comes() {
    let before = focused_at("multipaxos", "one-leader", "logs", 147_000);
    let after = focused_at("multipaxos", "one-leader", "logs", 267_000);
    assert!(place(&after, "slot 2").left > place(&after, "slot 1").right);
    assert_eq!(place(&before, "slot 1"), place(&after, "slot 1"));
}

#[test]
fn a_grid_without_columns_has_its_empty_slots_and_large_letters() {
    let picture = picture_at("raft", "split-vote", 0);
    let is_slot = |shape: &&Shape| matches!(shape, Shape::Path(points, _) if points.len() == 5);
    assert_eq!(shapes(&picture).filter(is_slot).count(), 5 * 2);
    assert!(place(&picture, "n1").size().y > 16.0);
}

#[test]
fn curves_are_named_at_their_ends_and_a_comparison_is_dashed() {
    let picture = picture_at("cache", "renewed", 400_000);
    let [renewed, by_rule] = ["each hit", "counted from"].map(|it| place(&picture, it));
    assert!(renewed.bottom < by_rule.top);
    let ends: Vec<Point> = dashed_lines(&picture).map(|line| line[line.len() - 1]).collect();
    assert!(ends.iter().any(|end| (by_rule.nearest_to(*end) - *end).length() < 20.0));
}

#[test]
fn a_crash_a_time_and_a_share_are_marked_where_they_are() {
    let marks = [
        ("detector", "slow-network", 4_400_000, "n3 crashes"),
        ("balancer", "one-large", 1_000_000, "Server crashes"),
        ("partitioning", "unequal-shares", 50_000, "an equal share"),
    ];
    for (protocol, story, time_us, words) in marks {
        let picture = picture_at(protocol, story, time_us);
        assert!(has_pole(&picture, words), "{words}");
    }
}

#[test]
fn the_tables_have_the_levels_of_charts_and_the_units_of_bars() {
    let rows = [
        ("bittorrent", "forty-leechers", "all have the file|", ""),
        ("leaderless", "how-long-to-wait", "timeout|", "|200 ms"),
    ];
    for (protocol, story, start, end) in rows {
        let scenario = faultline_scenario::library_scenario(protocol, story).expect("it is there");
        let mut session = open(&without_steps(scenario));
        go_to(&mut session, Time(400_000));
        let table: Vec<String> =
            describe::figure_table(&session, &DisplayState::default(), Figures::ALL)
                .iter()
                .map(|row| row.join("|"))
                .collect();
        assert!(table.iter().any(|row| row.starts_with(start) && row.ends_with(end)), "{table:?}");
    }
}

#[test]
fn a_successor_is_outside_the_ring_even_if_its_arrow_passes_a_node() {
    let keys = serde_json::json!({ "focus": "ring" });
    let picture = super::other_runs::changed("dht", "new-node", &keys, 0);
    let nodes: Vec<Point> = outlines(&picture).iter().map(|it| it.1.centre()).collect();
    // The ring turns clockwise, so its middle is at the right of the way between two nodes.
    let is_inside = |from: u32, to: u32| {
        let mark = picture.marks.iter().find(|it| {
            it.subject == Subject::Link(NodeId(from), NodeId(to)) && !it.shapes.is_empty()
        });
        let Shape::Path(way, _) = &mark.expect("it is drawn").shapes[0] else { panic!("no way") };
        let [start, end] = [from, to].map(|it| nodes[it as usize]);
        (way[way.len() / 2] - start).dot((end - start).turned()) > 0.0
    };
    assert_eq!([is_inside(0, 1), is_inside(6, 0)], [false, false]);
    assert!(place(&picture, "to its successor").right < nodes[6].x);
}

#[test]
fn a_crashed_node_is_named_below_a_figure_that_is_the_whole_stage() {
    let keys = serde_json::json!({ "inputs": [{ "at_us": 10_000, "do": "crash", "node": "n1" }] });
    let picture = super::other_runs::changed("partitioning", "modulo", &keys, 20_000);
    let words = place(&picture, "Crashed: Router");
    assert!(outlines(&picture).iter().all(|(_, node, _)| node.right < words.left));
}

#[test]
fn a_block_points_at_its_parent_and_a_tree_explains_its_colours() {
    let picture = picture_at("blockchain", "two-at-once", 185_000);
    let tips = shapes(&picture).filter_map(|shape| match shape {
        Shape::Path(head, Paint { fill: Some(_), .. }) => Some(head[0].x < head[1].x),
        _ => None,
    });
    assert_eq!(tips.collect::<Vec<_>>(), [true; 4]);
    let picture = picture_at("antientropy", "by-digests", 1_050_000);
    assert!(place(&picture, "different").right < place(&picture, "being sent").left);
}
