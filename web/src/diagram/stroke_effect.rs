//! What a stroke across the diagram does: it partitions the network, or cuts a few links.

use crate::diagram::geometry::{Point, crossings};
use faultline_kernel::NodeId;

/// A shorter movement of the pointer is a click, in pixels.
pub(crate) const CLICK_MAX_PX: f32 = 8.0;

/// A pointer that cannot draw still clicks if it moves no further than this, in pixels.
pub(crate) const TAP_MAX_PX: f32 = 16.0;

/// A shorter stroke does not divide a large network, in pixels.
const DIVIDING_PX_MIN: f32 = 40.0;
/// At so many of its points a stroke is asked on which side it is.
const SAMPLES: f32 = 20.0;
/// A distance that leads out of every picture, in pixels.
const FAR_PX: f32 = 10_000.0;

/// What a stroke does when the pointer is released.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum StrokeEffect {
    /// It separates no nodes, and crosses no link that is drawn.
    Nothing,
    /// It cuts these links, and all nodes can still reach each other.
    CutLinks(Vec<(usize, usize)>),
    /// It partitions the network into these sides.
    Partition(Vec<Vec<usize>>),
}

/// Finds out what a stroke does to the nodes at `places`. `ways` are the links that are drawn, and
/// `open` returns whether a link is not cut yet.
///
/// It divides those of `sides` in which it crosses most links between the two parts. For that, a
/// link that is not drawn runs straight. If it divides none, it cuts only links that are drawn.
pub(crate) fn interpret(
    stroke: &[Point],
    places: &[Point],
    sides: &[Vec<usize>],
    ways: &[(NodeId, NodeId, &[Point])],
    open: impl Fn(usize, usize) -> bool,
) -> StrokeEffect {
    let count = places.len();
    let ways_between = |a: usize, b: usize| {
        ways.iter()
            .filter(move |(from, to, _)| [(a, b), (b, a)].contains(&(from.index(), to.index())))
    };
    let crosses = |way: &[Point]| way.windows(2).any(|it| crossings(stroke, it[0], it[1]) > 0);
    let crosses_drawn = |a, b| ways_between(a, b).any(|(.., points)| crosses(points));
    let is_crossed = |a: usize, b: usize| {
        let Some((from, to, points)) = ways_between(a, b).find(|(.., points)| points.len() > 2)
        else {
            return crosses(&[places[a], places[b]]) || crosses_drawn(a, b);
        };
        crosses(&[&[places[from.index()]], *points, &[places[to.index()]]].concat())
    };
    let mut crossed = vec![];
    let mut kept = vec![];
    for a in 0..count {
        for b in a + 1..count {
            if !open(a, b) {
                continue;
            }
            if is_crossed(a, b) {
                crossed.push((a, b));
            } else {
                kept.push((a, b));
            }
        }
    }
    if crossed.is_empty() {
        return StrokeEffect::Nothing;
    }
    let is_meant = |[one, other]: &[Vec<usize>; 2]| {
        let joins = |a: &usize, b: &usize| one.contains(a) && other.contains(b);
        let [crossed, kept] = [&crossed, &kept]
            .map(|links| links.iter().filter(|(a, b)| joins(a, b) || joins(b, a)).count());
        crossed > 2 * kept
    };
    if let effect @ StrokeEffect::Partition(_) = split(stroke, places, sides, is_meant) {
        return effect;
    }
    let before: Vec<(usize, usize)> = kept.iter().chain(&crossed).copied().collect();
    let sides = components(count, &kept);
    if sides.len() > components(count, &before).len() {
        return StrokeEffect::Partition(sides);
    }
    crossed.retain(|(a, b)| crosses_drawn(*a, *b));
    if crossed.is_empty() { StrokeEffect::Nothing } else { StrokeEffect::CutLinks(crossed) }
}

/// What a stroke does to a network with too many links to aim at one. It divides those of `sides`
/// through which it runs, so a second stroke may end at the first wall.
pub(crate) fn divide(stroke: &[Point], places: &[Point], sides: &[Vec<usize>]) -> StrokeEffect {
    let nearest_node = |point: Point| {
        sides.iter().flatten().min_by_key(|node| (places[**node] - point).length() as u32)
    };
    let passed: Vec<&usize> = samples(stroke).into_iter().filter_map(nearest_node).collect();
    split(stroke, places, sides, |parts| {
        let within = passed.iter().filter(|node| parts.iter().any(|part| part.contains(node)));
        within.count() * (sides.len() + 3) >= passed.len()
    })
}

/// Points at equal distances along a stroke.
fn samples(stroke: &[Point]) -> Vec<Point> {
    let pieces = || stroke.windows(2).map(|piece| (piece, (piece[1] - piece[0]).length()));
    let pitch = (pieces().map(|(_, length)| length).sum::<f32>() / SAMPLES).max(1.0);
    let (mut points, mut next) = (Vec::new(), pitch / 2.0);
    for (piece, length) in pieces() {
        while next < length {
            points.push(piece[0].towards(piece[1], next / length));
            next += pitch;
        }
        next -= length;
    }
    points
}

/// Splits each side in two, if the stroke `is_meant` to make these parts. A loop separates the
/// nodes inside it, and any other stroke goes on to the edges of the picture.
fn split(
    stroke: &[Point],
    places: &[Point],
    sides: &[Vec<usize>],
    is_meant: impl Fn(&[Vec<usize>; 2]) -> bool,
) -> StrokeEffect {
    let &[first, .., last] = stroke else { return StrokeEffect::Nothing };
    let reach = stroke.iter().map(|point| (*point - first).length()).fold(0.0, f32::max);
    if reach < DIVIDING_PX_MIN {
        return StrokeEffect::Nothing;
    }
    let gap = (last - first).length();
    let border = if gap < reach / 2.0 {
        [stroke, &[first]].concat()
    } else {
        let beyond = (last - first) * (FAR_PX / gap);
        [&[first - beyond], stroke, &[last + beyond]].concat()
    };
    let parts = sides.iter().flat_map(|side| {
        let is_with_first =
            |node: &usize| crossings(&border, places[side[0]], places[*node]).is_multiple_of(2);
        let parts = <[Vec<usize>; 2]>::from(side.iter().copied().partition(is_with_first));
        if is_meant(&parts) { parts } else { [side.clone(), Vec::new()] }
    });
    let parts: Vec<Vec<usize>> = parts.filter(|part| !part.is_empty()).collect();
    if parts.len() > sides.len() { StrokeEffect::Partition(parts) } else { StrokeEffect::Nothing }
}

/// The connected components of the network, sorted by their first nodes.
fn components(count: usize, links: &[(usize, usize)]) -> Vec<Vec<usize>> {
    let mut part: Vec<usize> = (0..count).collect();
    // In each pass the lowest index spreads over at least one more link of its component.
    let mut moved = true;
    while moved {
        moved = false;
        for &(a, b) in links {
            let least = part[a].min(part[b]);
            moved |= part[a] != part[b];
            part[a] = least;
            part[b] = least;
        }
    }
    let mut parts: Vec<Vec<usize>> = vec![];
    for first in 0..count {
        let members: Vec<usize> = (0..count).filter(|&node| part[node] == first).collect();
        if !members.is_empty() {
            parts.push(members);
        }
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    const SQUARE: [Point; 4] = [
        Point::new(0.0, 0.0),
        Point::new(100.0, 0.0),
        Point::new(100.0, 100.0),
        Point::new(0.0, 100.0),
    ];

    fn whole() -> [Vec<usize>; 1] {
        [vec![0, 1, 2, 3]]
    }

    #[test]
    fn a_loop_around_opposite_nodes_leaves_the_others_together() {
        let corners = [(-30.0, 0.0), (0.0, -30.0), (130.0, 100.0), (100.0, 130.0), (-20.0, 10.0)];
        let stroke = corners.map(|(x, y)| Point::new(x, y));
        let sides = StrokeEffect::Partition(vec![vec![0, 2], vec![1, 3]]);
        assert_eq!(interpret(&stroke, &SQUARE, &whole(), &[], |_, _| true), sides);
    }

    #[test]
    fn in_a_large_network_a_stroke_that_ends_at_a_wall_leaves_the_side_beyond_it_whole() {
        let stroke = [Point::new(-20.0, 50.0), Point::new(55.0, 50.0)];
        let sides = StrokeEffect::Partition(vec![vec![0], vec![3], vec![1, 2]]);
        assert_eq!(divide(&stroke, &SQUARE, &[vec![0, 3], vec![1, 2]]), sides);
    }

    #[test]
    fn a_stroke_through_the_whole_cluster_partitions_it() {
        let stroke = [Point::new(50.0, -20.0), Point::new(50.0, 120.0)];
        let sides = StrokeEffect::Partition(vec![vec![0, 3], vec![1, 2]]);
        assert_eq!(interpret(&stroke, &SQUARE, &whole(), &[], |_, _| true), sides);
    }

    #[test]
    fn a_shorter_stroke_cuts_only_the_links_that_are_drawn() {
        // It crosses the top edge and one diagonal.
        let stroke = [Point::new(20.0, -5.0), Point::new(20.0, 30.0)];
        let (top, diagonal, left) =
            ([SQUARE[0], SQUARE[1]], [SQUARE[2], SQUARE[0]], [SQUARE[0], SQUARE[3]]);
        let ways = [
            (NodeId(0), NodeId(3), left.as_slice()),
            (NodeId(0), NodeId(1), top.as_slice()),
            (NodeId(2), NodeId(0), diagonal.as_slice()),
        ];
        let effect = |drawn| interpret(&stroke, &SQUARE, &whole(), &ways[..drawn], |_, _| true);
        assert_eq!(effect(3), StrokeEffect::CutLinks(vec![(0, 1), (0, 2)]));
        assert_eq!(effect(2), StrokeEffect::CutLinks(vec![(0, 1)]));
        assert_eq!(effect(1), StrokeEffect::Nothing);
    }

    #[test]
    fn a_short_stroke_inside_a_ring_without_drawn_links_cuts_none() {
        let angle = |node: u8| f32::from(node) * std::f32::consts::TAU / 16.0;
        let place = |node: u8| Point::new(angle(node).cos(), angle(node).sin()) * 300.0;
        let (places, all): (Vec<Point>, _) = ((0..16).map(place).collect(), [(0..16).collect()]);
        for x in [-200.0, -70.0, 10.0, 180.0] {
            let stroke = [Point::new(x, -25.0), Point::new(x, 35.0)];
            assert_eq!(interpret(&stroke, &places, &all, &[], |_, _| true), StrokeEffect::Nothing);
        }
    }

    #[test]
    fn a_bent_link_is_cut_where_it_is_drawn() {
        let bend = [Point::new(90.0, -10.0), Point::new(50.0, -60.0), Point::new(10.0, -10.0)];
        let ways = [(NodeId(1), NodeId(0), bend.as_slice())];
        let at = |y: f32| [Point::new(45.0, y - 20.0), Point::new(45.0, y + 20.0)];
        let effects =
            [0.0, -60.0].map(|y| interpret(&at(y), &SQUARE, &whole(), &ways, |_, _| true));
        assert_eq!(effects, [StrokeEffect::Nothing, StrokeEffect::CutLinks(vec![(0, 1)])]);
    }

    #[test]
    fn a_second_stroke_divides_a_side_further() {
        let open = |a: usize, b: usize| [0, 3].contains(&a) == [0, 3].contains(&b);
        let stroke = [Point::new(-20.0, 50.0), Point::new(40.0, 50.0)];
        let sides = StrokeEffect::Partition(vec![vec![0], vec![3], vec![1, 2]]);
        assert_eq!(interpret(&stroke, &SQUARE, &[vec![0, 3], vec![1, 2]], &[], open), sides);
    }

    #[test]
    fn a_long_stroke_partitions_a_thousand_nodes_without_delay() {
        let angle = |node: u16| f32::from(node) * 0.006_28;
        let place = |node: u16| Point::new(angle(node).cos(), angle(node).sin()) * 300.0;
        let places: Vec<Point> = (0..1_000).map(place).collect();
        let stroke: Vec<Point> =
            (0..400).map(|x| Point::new(x as f32 * 2.0 - 400.0, 7.0)).collect();
        let all = [(0..1_000).collect()];
        let StrokeEffect::Partition(sides) = divide(&stroke, &places, &all) else {
            panic!("the stroke crosses the whole ring")
        };
        let sizes: Vec<usize> = sides.iter().map(Vec::len).collect();
        assert!(sides.len() == 2 && sizes.iter().all(|size| *size > 450), "{sizes:?}");
    }

    #[test]
    fn a_stroke_beside_the_cluster_does_nothing() {
        let stroke = [Point::new(-50.0, -20.0), Point::new(-50.0, 120.0)];
        assert_eq!(interpret(&stroke, &SQUARE, &whole(), &[], |_, _| true), StrokeEffect::Nothing);
    }
}
