//! The lines of a region's graph: across its grid, and beside the list that a narrow window shows.
//!
//! The places of the boxes are written down, and no library lays them out: a graph of a dozen boxes
//! has fewer crossings that way, and keeps its shape when a concept is added.

use crate::Map;
use crate::atlas::{CELL, ConceptBox, LIST_ROW, Line, MARGIN};
use anyhow::{Result, bail, ensure};

/// The distance between two lines beside the list, in pixels.
const LANE: usize = 14;
/// The radius of their corners.
const CORNER: usize = 7;
/// A line leaves a row of the list this far below its middle, and arrives as far above.
const PORT: usize = 8;

/// Which box leads to which other one, by their places. What follows from the others is left out.
fn links(map: &Map, boxes: &[ConceptBox]) -> Vec<[usize; 2]> {
    let mut links = Vec::new();
    for (to, own) in boxes.iter().enumerate().filter(|(_, it)| !it.is_guest) {
        let before = map.get(&own.id).map(|it| map.neighbours(it).before).unwrap_or_default();
        let place = |id: &str| boxes.iter().position(|it| it.id == id);
        links.extend(before.iter().filter_map(|(_, first)| Some([place(&first.id)?, to])));
    }
    links.iter().copied().filter(|link| !has_detour(&links, *link)).collect()
}

/// Whether other links lead to the same place.
fn has_detour(links: &[[usize; 2]], link: [usize; 2]) -> bool {
    let mut reached = vec![link[0]];
    let mut next = 0;
    while let Some(place) = reached.get(next).copied() {
        for [_, end] in links.iter().filter(|other| other[0] == place && **other != link) {
            if !reached.contains(end) {
                reached.push(*end);
            }
        }
        next += 1;
    }
    reached.contains(&link[1])
}

/// The boxes, each after what it builds on, and as soon after that as possible.
pub(super) fn in_reading_order(map: &Map, boxes: &[ConceptBox]) -> Vec<ConceptBox> {
    let links = links(map, boxes);
    let mut order: Vec<usize> = Vec::new();
    loop {
        // How late the last box before it has come; `None` if it is not its turn.
        let urgency = |place: usize| {
            let before = links.iter().filter(|link| link[1] == place);
            let mut turns = before.map(|link| order.iter().position(|it| *it == link[0]));
            let latest = turns.try_fold(0, |latest, turn| Some(latest.max(turn? + 1)));
            latest.filter(|_| !order.contains(&place))
        };
        // Of equally urgent ones, the one with the fewest lines to draw past the others.
        let key = |place: usize| {
            let after = links.iter().filter(|link| link[0] == place).count();
            Some((std::cmp::Reverse(urgency(place)?), after, place))
        };
        let Some((.., next)) = (0..boxes.len()).filter_map(key).min() else { break };
        order.push(next);
    }
    order.into_iter().map(|place| boxes[place].clone()).collect()
}

/// The lines between boxes that are in reading order, and the width that they take beside the list.
pub(super) fn lines(map: &Map, boxes: &[ConceptBox]) -> Result<(Vec<Line>, usize)> {
    let links = links(map, boxes);
    let lanes = lanes(&links, boxes.len());
    let gutter = (lanes.iter().max().unwrap_or(&0) + 2) * LANE;
    let line = |&[from, to]: &[usize; 2]| {
        let in_grid = across(boxes, &boxes[from], &boxes[to])?;
        let in_list = down(from, to, gutter - (lanes[from] + 1) * LANE - CORNER, gutter);
        Ok(Line { from, to, in_grid, in_list })
    };
    Ok((links.iter().map(line).collect::<Result<_>>()?, gutter))
}

/// A path that runs along the row of one of the two boxes, and changes rows between two columns.
fn across(boxes: &[ConceptBox], from: &ConceptBox, to: &ConceptBox) -> Result<String> {
    ensure!(from.column < to.column, "{} has to stand left of {}", from.id, to.id);
    let between = from.column + 1..to.column;
    let is_free = |row| !boxes.iter().any(|it| it.row == row && between.contains(&it.column));
    let bend = match (is_free(from.row), is_free(to.row)) {
        (true, _) => to.column * CELL[0],
        (false, true) => between.start * CELL[0],
        (false, false) => bail!("a box is in the way from {} to {}", from.id, to.id),
    };
    let (x, to_x) = (between.start * CELL[0] - MARGIN[0], to.column * CELL[0] + MARGIN[0]);
    let [y, to_y] = [from.row, to.row].map(|row| row * CELL[1] + CELL[1] / 2);
    // The curve ends before the arrowhead begins.
    let (start, end) = (bend - MARGIN[0], bend + MARGIN[0] - 8);
    let middle = start.midpoint(end);
    let curve = format!("C{middle} {y} {middle} {to_y} {end} {to_y}");
    Ok(format!("M{x} {y}L{start} {y}{curve}L{to_x} {to_y}{}", arrowhead(to_x, to_y)))
}

/// For each box, the lane in which its lines run down beside the list; 0 is next to the boxes.
/// Short lines are inside long ones, so that few of them cross.
fn lanes(links: &[[usize; 2]], count: usize) -> Vec<usize> {
    let last = |from: usize| links.iter().filter(|it| it[0] == from).map(|it| it[1]).max();
    let mut spans: Vec<[usize; 2]> =
        (0..count).filter_map(|from| Some([from, last(from)?])).collect();
    spans.sort_by_key(|[from, to]| to - from);
    let mut lanes = vec![0; count];
    for (place, [from, to]) in spans.iter().enumerate() {
        let overlapping = spans[..place].iter().filter(|other| other[0] < *to && *from < other[1]);
        lanes[*from] = overlapping.map(|other| lanes[other[0]] + 1).max().unwrap_or(0);
    }
    lanes
}

/// A path out of one row of the list, down the lane at `x`, and into another row.
fn down(from: usize, to: usize, x: usize, edge: usize) -> String {
    let [y, to_y] = [from, to].map(|row| row * LIST_ROW + LIST_ROW / 2);
    let (y, to_y) = (y + PORT, to_y - PORT);
    let (inner, top, bottom) = (x + CORNER, y + CORNER, to_y - CORNER);
    let out = format!("M{edge} {y}L{inner} {y}Q{x} {y} {x} {top}");
    format!("{out}L{x} {bottom}Q{x} {to_y} {inner} {to_y}L{edge} {to_y}{}", arrowhead(edge, to_y))
}

fn arrowhead(x: usize, y: usize) -> String {
    format!("M{0} {1}L{x} {y}L{0} {2}", x - 7, y - 4, y + 4)
}

#[cfg(test)]
mod tests {
    use crate::Map;
    use crate::atlas::{Atlas, CELL, ConceptBox, LIST_ROW, Line, MARGIN, Region};
    use crate::compile_concepts::{atlas_file, read};

    /// The smallest and the largest x and y.
    type Area = [[usize; 2]; 2];

    fn atlas() -> (Map, Atlas) {
        let map = read().expect("all files are right").map;
        let atlas = atlas_file::read(&map).expect("all files are right");
        (map, atlas)
    }

    /// The points of each stretch of a path, from the end of the one before.
    fn stretches(path: &str) -> Vec<Vec<[usize; 2]>> {
        let mut stretches = Vec::new();
        for part in path.split('M').skip(1) {
            let mut last = None;
            for command in part.split(['L', 'C', 'Q']) {
                let numbers: Vec<usize> =
                    command.split(' ').map(|it| it.parse().expect("a number")).collect();
                let points = numbers.chunks(2).map(|it| [it[0], it[1]]);
                let points: Vec<_> = last.into_iter().chain(points).collect();
                last = points.last().copied();
                stretches.push(points);
            }
        }
        stretches
    }

    /// A curve stays within the area of its points.
    fn touches(points: &[[usize; 2]], area: Area) -> bool {
        (0..2).all(|axis| {
            let on_axis = || points.iter().map(|point| point[axis]);
            on_axis().any(|it| it > area[axis][0]) && on_axis().any(|it| it < area[axis][1])
        })
    }

    fn in_grid(it: &ConceptBox) -> Area {
        let cell = [it.column, it.row];
        [0, 1].map(|axis| {
            [cell[axis] * CELL[axis] + MARGIN[axis], (cell[axis] + 1) * CELL[axis] - MARGIN[axis]]
        })
    }

    fn name(region: &Region, line: &Line) -> String {
        format!("{} → {}", region.boxes[line.from].id, region.boxes[line.to].id)
    }

    #[test]
    fn no_box_lies_over_a_box_and_no_line_goes_through_one() {
        for region in &atlas().1.regions {
            for (place, it) in region.boxes.iter().enumerate() {
                let area = in_grid(it);
                let corners = [0, 1].map(|end| [area[0][end], area[1][end]]);
                let covered = region.boxes.iter().filter(|other| touches(&corners, in_grid(other)));
                assert_eq!(covered.count(), 1, "{}", it.id);
                assert!(area[0][1] <= region.size[0] && area[1][1] <= region.size[1], "{}", it.id);
                let row = [[region.gutter, usize::MAX], [place, place + 1].map(|it| it * LIST_ROW)];
                for line in &region.lines {
                    for (path, area) in [(&line.in_grid, area), (&line.in_list, row)] {
                        let hit = stretches(path).iter().any(|points| touches(points, area));
                        assert!(!hit, "{} goes through {}", name(region, line), it.id);
                    }
                }
            }
        }
    }

    #[test]
    fn lines_run_together_only_from_or_to_the_same_box_and_seldom_cross() {
        for region in &atlas().1.regions {
            let mut crossings = 0;
            for (place, one) in region.lines.iter().enumerate() {
                let unrelated = |other: &&Line| other.from != one.from && other.to != one.to;
                for other in region.lines[..place].iter().filter(unrelated) {
                    let names = [name(region, one), name(region, other)];
                    assert!(!overlap(&one.in_grid, &other.in_grid), "{names:?}");
                    assert!(!overlap(&one.in_list, &other.in_list), "{names:?} in the list");
                    crossings += usize::from(cross(&one.in_grid, &other.in_grid));
                }
            }
            assert!(crossings <= 2, "{} has {crossings} crossings", region.id);
            assert!(region.gutter <= 100, "{}: the list does not fit a phone", region.id);
        }
    }

    /// Whether two paths share a straight stretch.
    fn overlap(one: &str, other: &str) -> bool {
        let straight = |path| stretches(path).into_iter().filter(|points| points.len() == 2);
        let share = |a: &[[usize; 2]], b: &[[usize; 2]], along: usize| {
            let range = |it: &[[usize; 2]]| {
                [it[0][along].min(it[1][along]), it[0][along].max(it[1][along])]
            };
            let in_line = a.iter().chain(b).all(|point| point[1 - along] == a[0][1 - along]);
            in_line && range(a)[0].max(range(b)[0]) < range(a)[1].min(range(b)[1])
        };
        straight(one).any(|a| straight(other).any(|b| share(&a, &b, 0) || share(&a, &b, 1)))
    }

    /// Whether one path of the grid is above the other in one place, and below it in another.
    fn cross(one: &str, other: &str) -> bool {
        let height = |path: &str, x: usize| {
            let all = stretches(path);
            let [start, curve, end] = [all[0][0], all[2][3], all[3][1]];
            (start[0]..=end[0]).contains(&x).then_some(if x < curve[0] { start[1] } else { end[1] })
        };
        let edges = (1..8).flat_map(|it| [it * CELL[0] - MARGIN[0], it * CELL[0] + MARGIN[0]]);
        let sides: Vec<_> =
            edges.filter_map(|x| Some(height(one, x)? < height(other, x)?)).collect();
        sides.contains(&true) && sides.contains(&false)
    }

    #[test]
    fn every_box_has_a_line_and_the_lines_lead_from_all_that_a_concept_names() {
        let (map, atlas) = atlas();
        for region in &atlas.regions {
            for (place, it) in region.boxes.iter().enumerate() {
                let has_line =
                    region.lines.iter().any(|line| [line.from, line.to].contains(&place));
                assert!(has_line, "{} in {}", it.id, region.id);
                // The boxes are in reading order, so one pass backwards finds all.
                let mut reached = vec![place];
                for later in (0..=place).rev() {
                    if reached.contains(&later) {
                        let lines = region.lines.iter().filter(|line| line.to == later);
                        reached.extend(lines.map(|line| line.from));
                    }
                }
                let before = map.neighbours(map.get(&it.id).expect("it was checked")).before;
                for (_, first) in before.iter().filter(|_| !it.is_guest) {
                    let drawn = region.boxes.iter().position(|other| other.id == first.id);
                    assert!(
                        drawn.is_none_or(|it| reached.contains(&it)),
                        "{} → {}",
                        first.id,
                        it.id
                    );
                }
            }
        }
    }
}
