//! Where the nodes are, and how large. That follows from the declaration, so a fault moves no node.
//! [`seats`] has the one exception.

use super::arrangement::{Arrangement, NodeShape, OFF_STAGE};
use super::asides::{self, Aside};
use super::forms::{Form, Size, extent, forms};
use super::node::{DiscLines, Frame};
use super::walls::{self, Walls};
use super::{centres, dots, patterns, seats};
use crate::base::floor_plan::{FloorPlan, Footprint, Seat, Seating};
use crate::base::geometry::{Point, Rect};
use crate::input::declaration::Declaration;
use crate::input::direction::PLACE_MAX;
use crate::input::shown_run::ShownRun;
use faultline_kernel::NodeId;

/// From so many nodes on, they fill the area instead of a ring.
pub(super) const MANY: usize = 20;
/// A story can give places to so many discs.
const PLACED_DISCS_MAX: usize = 40;
/// With more nodes than these, no label fits between them.
const DENSE: usize = 80;
/// The height of a side's heading.
pub(crate) const HEADING: f32 = 28.0;

/// The places of all nodes.
#[derive(Clone)]
pub(crate) struct Placement {
    pub(crate) form: Form,
    pub(crate) nodes: Arrangement,
    /// The outline of each node together with its lines.
    pub(super) blocks: Vec<Rect>,
    /// The places that are kept beside each node.
    pub(super) asides: Vec<Aside>,
    /// The nodes of each tier, between which links are drawn.
    pub(super) tiers: Vec<Vec<NodeId>>,
    /// The nodes that are drawn, and those on each side if there is a partition.
    pub(super) present: Vec<NodeId>,
    pub(super) sides: Vec<Vec<NodeId>>,
    pub(crate) plan: FloorPlan,
    pub(crate) seating: Seating,
    pub(super) walls: Walls,
    /// Whether the nodes are so many that they fill the area. Lines then pass behind those in
    /// their path, or they would wind through them.
    pub(super) is_crowded: bool,
}

/// Gives the nodes their places in an area of a stage.
pub(crate) fn place(declared: &Declaration, area: Rect, stage: Point) -> Placement {
    let mut places = fit(declared, area, stage).unwrap_or_else(|| {
        let mut places = Placement::empty(declared.members.len(), Form::Dot(0.0), area);
        places.present = declared.present();
        places.fill(declared);
        places.is_crowded = places.count() >= MANY;
        places
    });
    if declared.sites.is_empty() && !(declared.nodes.keeps_places || declared.has_given_places()) {
        places.exchange_seats(declared);
    }
    places.move_chosen(declared, stage);
    places.add_footprints(false);
    if places.count() < MANY {
        let all = Vec::from_iter((0..).map(NodeId).take(declared.members.len()));
        places.tiers = patterns::tiers(declared, &all);
    }
    places.asides = asides::reserve(&places, declared.nodes.has_quorums);
    places
}

/// The largest boxes or discs that fit into an area, unless the nodes are many.
pub(crate) fn fit(declared: &Declaration, area: Rect, stage: Point) -> Option<Placement> {
    let has_given_places = declared.nodes.box_lines.is_none() && declared.has_given_places();
    let (space, present) = (patterns::Space { area, stage }, declared.present());
    if present.len() >= if has_given_places { PLACED_DISCS_MAX } else { MANY } {
        return None;
    }
    forms(declared, present.len()).into_iter().find_map(|(form, size)| {
        let extent = |node: NodeId| extent(declared, form, node);
        let blocks = patterns::arrange(declared, &present, space, size, &extent)?;
        let mut places = Placement::empty(declared.members.len(), form, area);
        places.present.clone_from(&present);
        places.add_blocks(blocks);
        Some(places)
    })
}

impl Placement {
    fn empty(members: usize, form: Form, area: Rect) -> Self {
        let shape = match form {
            Form::Box(_) => NodeShape::Box,
            Form::Disc(size) => NodeShape::Disc(size.diameter / 2.0),
            Form::Dot(radius) => NodeShape::Disc(radius),
        };
        let blocks = vec![Rect::of(OFF_STAGE); members];
        let nodes = Arrangement { shape, outlines: blocks.clone(), area };
        Self {
            form,
            nodes,
            blocks,
            asides: Vec::new(),
            tiers: Vec::new(),
            present: Vec::new(),
            sides: Vec::new(),
            plan: FloorPlan::default(),
            seating: Seating::default(),
            walls: Walls::default(),
            is_crowded: false,
        }
    }

    /// The places that a figure has given to the nodes.
    pub(crate) fn in_figure(run: &ShownRun<'_>, nodes: Arrangement, has_walls: bool) -> Self {
        let radius = if let NodeShape::Disc(radius) = nodes.shape { radius } else { 0.0 };
        let empty = Self::empty(run.scene.nodes.len(), Form::Dot(radius), nodes.area);
        let mut places = Self { blocks: nodes.outlines.clone(), nodes, ..empty };
        (places.present, places.sides) = (all_present(run), partition(run));
        if has_walls {
            places.add_footprints(true);
            places.add_walls(run);
        }
        places
    }

    /// These places with the walls of a moment. With `has_line`, the sides reach up into the line
    /// above the nodes.
    pub(crate) fn at(&self, run: &ShownRun<'_>, has_line: bool) -> Self {
        let mut places = Self { sides: partition(run), ..self.clone() };
        if has_line {
            places.nodes.area.top -= HEADING;
            places.plan.area = places.nodes.area;
        }
        places.add_walls(run);
        places
    }

    /// How much wider the block of a node can get, if its neighbours grow by as much.
    fn free_width(&self, node: NodeId) -> f32 {
        let (own, area) = (self.blocks[node.index()], self.nodes.area);
        let is_beside = |it: &&Rect| **it != own && it.top < own.bottom && own.top < it.bottom;
        let gaps = self.blocks.iter().filter(is_beside).map(|other| other.gap_to(own) - 6.0);
        gaps.fold(2.0 * (own.left - area.left).min(area.right - own.right) + 4.0, f32::min)
    }

    /// The space in which a node is drawn.
    pub(super) fn frame(&self, node: NodeId) -> Frame {
        let outline = self.nodes.outlines[node.index()];
        match self.form {
            Form::Box(size) => Frame::Box(outline, size.font),
            Form::Dot(_) => Frame::Disc(outline, None),
            Form::Disc(Size { width, font, lines, diameter, has_indexes, .. }) => {
                let outwards = (self.blocks[node.index()].centre().y - outline.centre().y).signum();
                let distance = f32::midpoint(diameter, font) + 6.5;
                let first = Point::new(
                    self.blocks[node.index()].centre().x,
                    outline.centre().y + distance * outwards,
                );
                let (step, count) = (DiscLines::pitch(font) * outwards, lines.into());
                let spare = self.free_width(node).max(0.0).min(3.0 * font);
                let lines = DiscLines { first, step, count, width, spare, font, has_indexes };
                Frame::Disc(outline, Some(lines))
            }
        }
    }

    /// Whether two nodes stand in the only tier, or in neighbouring ones.
    pub(super) fn may_be_linked(&self, one: NodeId, other: NodeId) -> bool {
        let tier = |node| self.tiers.iter().position(|tier| tier.contains(&node)).unwrap_or(0);
        self.tiers.len() < 2 || tier(one).abs_diff(tier(other)) == 1
    }

    /// The places that are kept beside a node.
    pub(super) fn aside(&self, node: NodeId) -> Aside {
        self.asides.get(node.index()).copied().unwrap_or_default()
    }

    /// How many nodes are drawn.
    pub(super) fn count(&self) -> usize {
        self.present.len()
    }

    /// The space of the discs and boxes themselves.
    pub(super) fn occupied(&self) -> Vec<Rect> {
        let outline = |node: &NodeId| self.nodes.outlines[node.index()].grown(1.0);
        let outlines = self.present.iter().map(outline);
        if self.count() > DENSE {
            Vec::from_iter(outlines.reduce(Rect::joined))
        } else {
            outlines.collect()
        }
    }

    /// Puts the nodes into these blocks. The lines of a disc are on its outer side, away from the
    /// messages.
    fn add_blocks(&mut self, blocks: Vec<(NodeId, Rect)>) {
        let area = self.nodes.area;
        let whole = blocks.iter().map(|(_, block)| *block).reduce(Rect::joined).unwrap_or(area);
        for (node, block) in blocks {
            self.blocks[node.index()] = block;
            self.nodes.outlines[node.index()] = match self.form {
                Form::Box(_) | Form::Dot(_) => block,
                Form::Disc(Size { diameter, has_indexes, .. }) => {
                    let is_level = (block.centre().y - whole.centre().y).abs() <= 1.0;
                    let middle = if is_level { area } else { whole }.centre().y;
                    let inwards = if block.centre().y < middle - 1.0 { 0.5 } else { -0.5 };
                    // At the side of a ring, a wide log would lie on the routes to the next disc.
                    let is_at_side =
                        block.top > whole.top + 1.0 && block.bottom < whole.bottom - 1.0;
                    let across = (whole.centre().x - block.centre().x)
                        / (whole.size().x - block.size().x).max(1.0);
                    let spare = if is_at_side && has_indexes {
                        0.6 * (block.size().x - diameter)
                    } else {
                        0.0
                    };
                    let offset = Point::new(spare * across, (block.size().y - diameter) * inwards);
                    Rect::of(block.centre() + offset).grown(diameter / 2.0)
                }
            };
        }
    }

    /// Spreads dots over the area, or over the parts that their data centres have.
    fn fill(&mut self, declared: &Declaration) {
        let area = self.nodes.area;
        let spare = (area.size().y * 0.25).min(HEADING);
        let top = area.top + (spare - declared.line_height).max(0.0);
        let inner = Rect { top, bottom: area.bottom - spare, ..area };
        let parts = if declared.sites.is_empty() {
            vec![(self.present.clone(), inner)]
        } else {
            centres::parts(declared, &self.present, inner)
        };
        let radii = parts.iter().map(|(nodes, part)| dots::spread(nodes, *part, &mut self.blocks));
        let radius = radii.fold(f32::MAX, f32::min);
        self.blocks.iter_mut().for_each(|block| *block = block.grown(radius));
        self.nodes.outlines.clone_from(&self.blocks);
        (self.form, self.nodes.shape) = (Form::Dot(radius), NodeShape::Disc(radius));
    }

    /// Untangles interleaved sides. A node stays in its tier, and takes only a seat of its size.
    fn exchange_seats(&mut self, declared: &Declaration) {
        let (blocks, outlines) = (self.blocks.clone(), self.nodes.outlines.clone());
        let (order, tiers) = if self.is_crowded {
            let mut order = self.present.clone();
            order.sort_by_key(|node| blocks[node.index()].left as usize);
            (order, Vec::new())
        } else {
            (self.present.clone(), patterns::tiers(declared, &self.present))
        };
        let seat = |owner: NodeId| {
            let block = blocks[owner.index()];
            let is_alike = |it: &&NodeId| (blocks[it.index()].size() - block.size()).length() < 1.0;
            let tier = tiers.iter().find(|tier| tier.contains(&owner));
            let first_alike = tier.and_then(|tier| tier.iter().find(is_alike));
            Seat { owner, centre: block.centre(), class: first_alike.map_or(0, |it| it.index()) }
        };
        self.seating = seats::assign(declared, order.into_iter().map(seat).collect());
        for [node, owner] in &self.seating.moves {
            self.blocks[node.index()] = blocks[owner.index()];
            self.nodes.outlines[node.index()] = outlines[owner.index()];
        }
    }

    /// Moves the nodes for which a place was chosen. Those of a story were fitted in as a whole.
    fn move_chosen(&mut self, declared: &Declaration, stage: Point) {
        for node in &self.present {
            let Some(&Some(place)) = declared.places.get(node.index()) else { continue };
            if declared.pattern.get(node.index()) == Some(&place) {
                continue;
            }
            let (block, outline) =
                (&mut self.blocks[node.index()], &mut self.nodes.outlines[node.index()]);
            let offset = block.centre() - outline.centre();
            let wanted = Rect::around(on_stage(place, stage) + offset, block.size());
            *block = wanted.moved_into(self.nodes.area);
            *outline = Rect::around(block.centre() - offset, outline.size());
        }
    }

    fn add_footprints(&mut self, is_figure: bool) {
        let radius = if let NodeShape::Disc(radius) = self.nodes.shape { radius } else { 0.0 };
        let mut footprints = Vec::new();
        for &id in &self.present {
            let (outline, mut lines) = (self.nodes.outlines[id.index()], self.blocks[id.index()]);
            footprints.push(Footprint { node: Some(id), core: outline.grown(-radius), radius });
            if let Form::Disc(_) = self.form {
                if lines.centre().y < outline.centre().y {
                    lines.bottom = outline.top;
                } else {
                    lines.top = outline.bottom;
                }
                footprints.push(Footprint { node: Some(id), core: lines, radius: 0.0 });
            }
        }
        let area = self.nodes.area;
        self.plan = FloorPlan { area, is_figure, footprints, first_half: Vec::new() };
    }

    fn add_walls(&mut self, run: &ShownRun<'_>) {
        let halves = run.source.cuts().find(|groups| groups.len() <= 2);
        self.plan.first_half = halves.into_iter().flatten().next().unwrap_or_default();
        self.walls = walls::between(&self.plan, &self.sides);
    }

    /// The outlines of the nodes together with their lines, which regions keep off.
    pub(super) fn with_lines(&self) -> Arrangement {
        let shape = if let Form::Disc(_) = self.form { NodeShape::Box } else { self.nodes.shape };
        Arrangement { shape, outlines: self.blocks.clone(), area: self.nodes.area }
    }
}

/// The nodes on each side of the partition that has any.
pub(super) fn partition(run: &ShownRun<'_>) -> Vec<Vec<NodeId>> {
    let present = |side: &Vec<NodeId>| -> Vec<NodeId> {
        side.iter().copied().filter(|node| run.is_present(*node)).collect()
    };
    run.scene.sides.iter().map(present).filter(|side| !side.is_empty()).collect()
}

fn all_present(run: &ShownRun<'_>) -> Vec<NodeId> {
    run.scene.nodes.iter().map(|node| node.id).filter(|node| run.is_present(*node)).collect()
}

/// The point of a stage that a place stands for.
pub(super) fn on_stage(place: [u16; 2], stage: Point) -> Point {
    let [x, y] = place.map(|part| f32::from(part) / f32::from(PLACE_MAX));
    Point::new(x * stage.x, y * stage.y)
}
