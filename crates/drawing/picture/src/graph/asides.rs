//! The places that the plan keeps beside each node: one for its quorum, and one for its client.

use super::placement::Placement;
use super::routes::Route;
use crate::base::cheapest::Cheapest;
use crate::base::geometry::{Point, Rect, float};
use faultline_kernel::NodeId;

/// The space of one row of seats with its words, and that of a client.
pub(super) const QUORUM_ROW: Point = Point::new(126.0, 41.0);
const CLIENT: Point = Point::new(108.0, 44.0);
/// More nodes leave too little space, and too many lines run between them.
const NODES_MAX: usize = 9;
/// The distances from its node at which a place is tried, and the steps along each side.
const GAPS: [f32; 6] = [10.0, 22.0, 38.0, 56.0, 80.0, 108.0];
const SHIFTS: [f32; 9] = [0.0, -0.25, 0.25, -0.5, 0.5, -0.75, 0.75, -1.0, 1.0];
/// What it costs, in pixels of distance, to lie on the route of messages, to share the space with
/// another node's place, to be nearer to another node, and to have only one row of seats.
const ROUTE_COST: f32 = 90.0;
const SHARING_COST: f32 = 45.0;
const MISLEADING_COST: f32 = 120.0;
const ONE_ROW_COST: f32 = 60.0;
/// The space that a token needs on each side of its route.
const TOKEN_REACH: f32 = 13.0;

#[derive(Clone, Copy, Default)]
pub(super) struct Aside {
    pub(super) quorum: Option<Rect>,
    pub(super) client: Option<Rect>,
}

/// The places of each member. Few nodes count or are asked at a time, so on a small stage the
/// places of different nodes may overlap.
pub(super) fn reserve(places: &Placement, has_quorums: bool) -> Vec<Aside> {
    if places.count() > NODES_MAX {
        return Vec::new();
    }
    let mut routes = Vec::new();
    for (index, one) in places.present.iter().enumerate() {
        let others = places.present[..index].iter().filter(|it| places.may_be_linked(*one, **it));
        routes.extend(others.map(|other| Route::between(&places.nodes, (*one, *other))));
    }
    let mut asides = vec![Aside::default(); places.blocks.len()];
    for &node in places.present.iter().filter(|_| has_quorums) {
        let mut best = Cheapest::below(f32::MAX);
        for (rows, cost) in [(2.0, 0.0), (1.0, ONE_ROW_COST)] {
            let size = Point::new(QUORUM_ROW.x, rows * QUORUM_ROW.y);
            let place = search(places, &routes, &asides, node, size);
            place.found.into_iter().for_each(|rect| best.offer(cost + place.cost, rect));
        }
        asides[node.index()].quorum = best.found;
    }
    for &node in &places.present {
        asides[node.index()].client = search(places, &routes, &asides, node, CLIENT).found;
    }
    asides
}

fn search(
    places: &Placement,
    routes: &[Route],
    asides: &[Aside],
    node: NodeId,
    size: Point,
) -> Cheapest<Rect> {
    let (outline, area) = (places.nodes.outlines[node.index()], places.nodes.area);
    let (mut best, own) = (Cheapest::below(f32::MAX), asides[node.index()].quorum);
    let sides = |shift| [(1.0, shift), (-1.0, shift), (shift, -1.0), (shift, 1.0)];
    for (gap, (x, y)) in
        GAPS.iter().flat_map(|gap| SHIFTS.iter().flat_map(|it| sides(*it)).map(move |it| (gap, it)))
    {
        let reach = (outline.grown(*gap).size() + size) * 0.5;
        let rect = Rect::around(outline.centre() + Point::new(x * reach.x, y * reach.y), size);
        let rect = rect.moved_into(area);
        let distance = |to: Rect| (to.nearest_to(rect.centre()) - rect.centre()).length();
        let cost = rect.gap_to(outline) + 0.1 * distance(outline);
        let is_covered = |other: Rect| other.gap_to(rect) < 7.0;
        if cost >= best.cost
            || !area.grown(0.5).encloses(rect)
            || places.plan.footprints.iter().map(|it| it.bounds()).chain(own).any(is_covered)
        {
            continue;
        }
        let near = rect.grown(TOKEN_REACH);
        let crosses = |it: &&Route| it.0.windows(2).any(|two| near.is_crossed(two[0], two[1]));
        let others = asides.iter().flat_map(|aside| [aside.quorum, aside.client]).flatten();
        let misleads = places.nodes.outlines.iter().any(|it| distance(*it) < distance(outline));
        let cost = cost
            + ROUTE_COST * float(routes.iter().filter(crosses).count())
            + SHARING_COST * float(others.filter(|other| is_covered(*other)).count())
            + if misleads { MISLEADING_COST } else { 0.0 };
        best.offer(cost, rect);
    }
    best
}
