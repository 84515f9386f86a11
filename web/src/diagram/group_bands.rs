//! The layout for protocols with different groups of nodes, such as proposers, acceptors and
//! learners. Each group has a band. The bands are side by side on a wide stage and below each other
//! on a tall one.

use crate::base::lab::Scene;
use crate::base::sort::sorted_by_key;
use crate::diagram::geometry::Point;
use crate::diagram::partition_line_geometry;
use crate::diagram::ring_layout::{
    Layout, MARGIN_ABOVE, MARGIN_BELOW, MARGIN_BESIDE, RADIUS_MIN, StageArea, cells_per_strip,
    preferred_radius,
};
use core::f32::consts::{FRAC_PI_2, SQRT_2, TAU};

/// How much more space a ring or a staggered row needs than a straight row.
const RING_SHARE: f32 = 2.2;
const STAGGERED_SHARE: f32 = 1.4;
/// How many nodes a straight row has at most.
const ROW_MAX: usize = 3;
/// The width of the timer arc around a node, with a gap, in pixels.
const TIMER_ARC_WIDTH: f32 = 8.0;
/// On a tall stage, the least height between two nodes of neighbouring groups, in pixels: there is
/// the log strip of the upper one.
const GAP_BELOW_EACH_OTHER: f32 = 50.0;

/// One group.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct GroupBand {
    /// The indices of its nodes, in their order.
    members: Vec<usize>,
    arrangement: BandShape,
}

/// How the nodes of a group are arranged.
#[derive(Clone, Copy, PartialEq, Debug)]
enum BandShape {
    /// In a straight row.
    Row,
    /// In two rows in turn: with many nodes a straight row would make them small.
    Staggered,
    /// In a ring: these nodes send messages to others than their neighbours, and in a row those
    /// links would pass behind nodes.
    Ring,
    /// The same for four nodes, if there is a single one beside them.
    Square,
}

/// The groups of a scene, or `None` if there is only one.
pub(crate) fn bands(scene: &Scene) -> Option<Vec<GroupBand>> {
    let order: Vec<usize> = (0..scene.nodes.len()).collect();
    let place = |node: &usize| [scene.nodes[*node].group, scene.nodes[*node].rank, 0];
    let order = sorted_by_key(&order, |node| place(node).map(u64::from));
    let same = |a: &usize, b: &usize| scene.nodes[*a].group == scene.nodes[*b].group;
    let unlinked = |a: usize, b: usize| {
        let (a, b) = (scene.nodes[a].id, scene.nodes[b].id);
        scene.unlinked_pairs.contains(&(a.min(b), a.max(b)))
    };
    let band = |members: &[usize]| {
        let arrangement = if members.len() > 2 && !unlinked(members[0], members[2]) {
            // In a ring of four, one node would cover the one opposite.
            let is_square = members.len() == 4 && scene.nodes.len() == 5;
            if is_square { BandShape::Square } else { BandShape::Ring }
        } else if members.len() > ROW_MAX {
            BandShape::Staggered
        } else {
            BandShape::Row
        };
        GroupBand { members: members.to_vec(), arrangement }
    };
    let bands: Vec<GroupBand> = order.chunk_by(same).map(band).collect();
    (bands.len() > 1).then_some(bands)
}

/// Arranges the groups. Returns `None` if no line can separate the sides of the partition then.
pub(crate) fn place_in_bands(
    stage_area: StageArea,
    bands: &[GroupBand],
    sides: &[Vec<usize>],
) -> Option<Layout> {
    let side = |node: usize| sides.iter().position(|side| side.contains(&node));
    let bands: Vec<GroupBand> = bands
        .iter()
        .map(|band| {
            // The nodes of a side are next to each other, at the same end of every band.
            let side = |node: &usize| side(*node).map_or(0, |side| side as u64 + 1);
            let members = sorted_by_key(&band.members, |node| [side(node), 0, 0]);
            GroupBand { members, arrangement: band.arrangement }
        })
        .collect();
    let wide = stage_area.width >= stage_area.height - stage_area.top;
    let top = stage_area.top + MARGIN_ABOVE;
    let height = (stage_area.height - top - MARGIN_BELOW - stage_area.bottom).max(60.0);
    let width = stage_area.width - stage_area.left;
    // The margins of the stage are above and below the bands, and the strips extend into them.
    let gap = if wide { MARGIN_BESIDE * 2.0 } else { GAP_BELOW_EACH_OTHER };
    let (along, across, first) =
        if wide { (width, height, 0.0) } else { (height + gap, width, gap / -2.0) };
    let shares: f32 = bands.iter().map(share).sum();
    let radius_max = preferred_radius(stage_area).min((along / shares - gap) / 2.0);
    let radius = radius(&bands, radius_max, along / shares, across, wide);
    let count = bands.iter().map(|band| band.members.len()).sum();
    let mut places = vec![Point::default(); count];
    let mut begin = first;
    for band in &bands {
        let depth = share(band) * along / shares;
        let centre = begin + depth / 2.0;
        begin += depth;
        for (&node, (forward, aside)) in
            band.members.iter().zip(member_offsets(band, depth, across, radius))
        {
            let (x, y) = (centre + forward, across / 2.0 + aside);
            let (right, down) = if wide { (x, y) } else { (y, x) };
            places[node] = Point::new(stage_area.left + right, top + down);
        }
    }
    let middle = Point::new(stage_area.left + width / 2.0, top + height / 2.0);
    let layout = Layout { cells_per_strip: cells_per_strip(&places), places, radius, middle };
    partition_line_geometry::can_separate(sides, &layout.places).then_some(layout)
}

fn share(band: &GroupBand) -> f32 {
    match band.arrangement {
        BandShape::Row => 1.0,
        BandShape::Staggered => STAGGERED_SHARE,
        BandShape::Ring | BandShape::Square => RING_SHARE,
    }
}

/// The largest radius up to `radius_max` with which no two nodes of a group overlap.
fn radius(bands: &[GroupBand], radius_max: f32, depth: f32, across: f32, wide: bool) -> f32 {
    let margin = if wide { f32::midpoint(MARGIN_ABOVE, MARGIN_BELOW) } else { MARGIN_BESIDE * 0.6 };
    let fits = |band: &GroupBand| {
        let count = band.members.len() as f32;
        match band.arrangement {
            BandShape::Row => across / count / 2.0 - margin,
            BandShape::Staggered => {
                (across / count - margin).min(depth * STAGGERED_SHARE / 4.0 - TIMER_ARC_WIDTH)
            }
            BandShape::Ring => across / (2.0 + (count / 3.0).floor()) / 2.0 - margin,
            BandShape::Square => {
                let beside = across / 4.0 - margin;
                // On a tall stage, the log of a node is above the votes of the one below it.
                let reach = depth * RING_SHARE / 2.0 - MARGIN_BESIDE;
                let below = (reach * SQRT_2 - MARGIN_ABOVE - MARGIN_BELOW) / (2.0 + SQRT_2);
                if wide { beside } else { beside.min(below) }
            }
        }
    };
    bands.iter().map(fits).fold(radius_max, f32::min).max(RADIUS_MIN)
}

/// The positions of a group's nodes relative to the centre of its band, as distances along the
/// bands and across them.
fn member_offsets(band: &GroupBand, depth: f32, across: f32, radius: f32) -> Vec<(f32, f32)> {
    let count = band.members.len() as f32;
    let step = (across / count).min(radius * 6.0);
    let offset = |index: usize| {
        let place = index as f32 - (count - 1.0) / 2.0;
        match band.arrangement {
            BandShape::Row => (0.0, place * step),
            BandShape::Staggered => {
                let apart = depth / 2.0 * if index.is_multiple_of(2) { -0.5 } else { 0.5 };
                (apart, place * step)
            }
            BandShape::Ring | BandShape::Square => {
                let turn = if band.arrangement == BandShape::Square { -0.5 } else { 0.0 };
                let spoke = Point::from_angle((index as f32 + turn) / count * TAU - FRAC_PI_2);
                let reach = (depth / 2.0 - radius - MARGIN_BESIDE).max(radius);
                let width =
                    (across / 2.0 - radius - MARGIN_BESIDE / 2.0).max(radius).min(reach * 1.5);
                (spoke.x * reach.min(width * 1.5), spoke.y * width)
            }
        }
    };
    (0..band.members.len()).map(offset).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(members: &[usize]) -> GroupBand {
        let arrangement =
            if members.len() > ROW_MAX { BandShape::Staggered } else { BandShape::Row };
        GroupBand { members: members.to_vec(), arrangement }
    }

    #[test]
    fn groups_are_side_by_side_and_no_nodes_overlap() {
        let paxos = vec![row(&[0, 1]), row(&[2, 3, 4]), row(&[5])];
        let fast = vec![row(&[0, 1]), row(&[2, 3]), row(&[4, 5, 6, 7, 8]), row(&[9])];
        let sizes =
            [(728.0, 583.0), (390.0, 518.0), (640.0, 306.0), (320.0, 280.0), (320.0, 241.0)];
        for (bands, (width, height)) in
            [paxos, fast].iter().flat_map(|bands| sizes.map(|size| (bands, size)))
        {
            let stage_area = StageArea { width, height, left: 0.0, top: 44.0, bottom: 12.0 };
            let layout = place_in_bands(stage_area, bands, &[]).expect("there is no partition");
            for a in 0..layout.places.len() {
                let at = layout.places[a];
                assert!(at.x > layout.radius && at.x < width - layout.radius, "{a} on {width}");
                assert!(
                    at.y > 44.0 + layout.radius && at.y < height - layout.radius,
                    "{a}: {at:?}"
                );
                for b in 0..a {
                    let gap = (at - layout.places[b]).length();
                    assert!(gap > layout.radius * 2.0, "{a} and {b} on {width}×{height}");
                }
            }
        }
    }

    #[test]
    fn sides_that_no_line_can_separate_in_bands_are_not_placed() {
        let stage_area =
            StageArea { width: 728.0, height: 583.0, left: 0.0, top: 44.0, bottom: 12.0 };
        let bands = [row(&[0, 1]), row(&[2, 3, 4]), row(&[5])];
        assert!(place_in_bands(stage_area, &bands, &[vec![0, 2, 3], vec![1, 4, 5]]).is_some());
        let apart = [row(&[0]), row(&[1]), row(&[2])];
        assert!(place_in_bands(stage_area, &apart, &[vec![0, 2], vec![1]]).is_none());
    }

    /// How near the links of a scene come to nodes that they do not belong to, in radii, with the
    /// names of the nodes.
    fn links_behind_nodes(scene: &Scene, layout: &Layout) -> Vec<String> {
        let mut found = vec![];
        let is_linked = |a: usize, b: usize| {
            let (a, b) = (scene.nodes[a].id, scene.nodes[b].id);
            scene.link_kind(a, b) != crate::base::lab::LinkKind::None
        };
        let nodes = 0..scene.nodes.len();
        for (a, b) in nodes.clone().flat_map(|b| (0..b).map(move |a| (a, b))) {
            let (from, way) = (layout.places[a], layout.places[b] - layout.places[a]);
            for other in nodes.clone().filter(|other| ![a, b].contains(other) && is_linked(a, b)) {
                let to_other = layout.places[other] - from;
                let along = (to_other.x * way.x + to_other.y * way.y) / way.length().powi(2);
                let nearest = from + Point::new(way.x * along, way.y * along);
                let distance = (layout.places[other] - nearest).length();
                if (0.0..1.0).contains(&along) && distance < layout.radius * 0.5 {
                    found.push(format!("n{}–n{} behind n{}", a + 1, b + 1, other + 1));
                }
            }
        }
        found
    }

    #[test]
    fn in_first_stories_no_link_passes_behind_a_node() {
        use faultline_lab::{Session, library, library_scenario};
        let mut wrong = vec![];
        for path in library().chunk_by(|a, b| a.protocol == b.protocol) {
            let scenario = library_scenario(path[0].protocol, path[0].id).expect("it is there");
            if scenario.is_swarm() {
                continue;
            }
            let scene = Session::open(scenario).expect("the scenario is valid").scene();
            // Of many nodes, some stand behind others.
            let is_large = |band: &GroupBand| {
                band.arrangement == BandShape::Staggered || band.members.len() > 6
            };
            let Some(bands) = bands(&scene).filter(|all| !all.iter().any(is_large)) else {
                continue;
            };
            for (width, height) in [(940.0, 570.0), (390.0, 528.0)] {
                let stage_area = StageArea { width, height, left: 0.0, top: 48.0, bottom: 40.0 };
                let layout = place_in_bands(stage_area, &bands, &[]).expect("nothing is cut");
                let links = links_behind_nodes(&scene, &layout);
                if !links.is_empty() {
                    wrong.push((path[0].protocol, width, links));
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }
}
