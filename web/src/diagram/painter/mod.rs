//! The painter keeps the elements of the diagram up to date with the scene.

mod hit_test;
mod message_lanes;
mod messages;
mod visible_links;

pub(crate) use hit_test::Hit;
pub(crate) use visible_links::{ALL_LINKS_NODES_MAX, link_state};

use crate::actions::user_actions::Selection;
use crate::base::lab::{LinkKind, MessageId, NodeId, Scene, StripCell};
use crate::diagram::draw::link::LinkState;
use crate::diagram::draw::message_dots::MessageDots;
use crate::diagram::draw::node::NodeStyle;
use crate::diagram::draw::{self, add_element, link, message, node, partition_line};
use crate::diagram::geometry::Point;
use crate::diagram::group_bands::{self, GroupBand};
use crate::diagram::partition_line_geometry::partition_line as partition_line_between;
use crate::diagram::ring_layout::{
    DETAILED_NODES_MAX, Layout, StageArea, place_in_ring, ring_order,
};
use visible_links::{LinkEnds, drawn_links, link_states};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// How long nodes take to move to other places, in milliseconds.
const MOVE_MS: f64 = 450.0;
/// How far outside the stage partition lines end, in pixels.
const PARTITION_LINE_OVERHANG: f32 = 2_400.0;

/// The elements of the diagram and their positions.
pub(crate) struct Painter {
    svg: Element,
    layers: Layers,
    /// The list of node buttons, once it exists. It has the order of `nodes`.
    buttons: Option<Element>,
    stage_area: StageArea,
    plan: NodeOrder,
    /// The number of nodes and the sides for which the plan was made.
    planned_for: Option<(usize, Vec<Vec<NodeId>>)>,
    layout: Layout,
    /// Where the nodes were when they began to move, at `move_started_at` in milliseconds.
    move_start: Vec<Point>,
    move_started_at: Option<f64>,
    places: Vec<Point>,
    nodes: Vec<node::SvgElements>,
    links: Vec<link::SvgElements>,
    /// In a large cluster: all links of which there is nothing to say, as one path.
    plain_links: Element,
    /// What that path was before.
    plain_links_drawn: String,
    /// The nodes of each link that is drawn.
    drawn_links: Vec<LinkEnds>,
    /// Sorted by the names of the messages. Those without elements are among the dots.
    messages: Vec<(MessageId, Option<message::SvgElements>, Point)>,
    message_dots: MessageDots,
    partition_line: partition_line::SvgElements,
    /// The sides and node positions for which the partition line was drawn.
    line_drawn_for: (Vec<Vec<usize>>, Vec<Point>),
    scene: Scene,
    selection: Option<Selection>,
    reduced_motion: bool,
    button_places: Vec<Point>,
}

/// The order of the nodes, which does not depend on the size of the stage.
#[derive(Clone, PartialEq, Debug)]
enum NodeOrder {
    /// All nodes in a ring, in this order.
    Ring(Vec<usize>),
    /// Groups of nodes in bands, and the sides of a partition.
    Bands(Vec<GroupBand>, Vec<Vec<usize>>),
}

struct Layers {
    links: Element,
    witness_outline: Element,
    nodes: Element,
    messages: Element,
    preview: Element,
    stroke: Element,
}

impl Painter {
    /// Draws into `svg`.
    pub(crate) fn new(svg: &Element, reduced_motion: bool) -> Self {
        let areas = add_element(svg, "g", "areas");
        let links = add_element(svg, "g", "links");
        let plain_links = add_element(&links, "path", "plain-links");
        let lines = add_element(svg, "g", "partition-lines");
        let witness_outline = add_element(svg, "path", "witness-outline");
        let preview = add_element(svg, "g", "preview");
        // Messages pass behind the nodes, so that every log stays readable.
        let messages = add_element(svg, "g", "messages");
        let nodes = add_element(svg, "g", "nodes");
        Self {
            message_dots: MessageDots::new(&messages),
            svg: svg.clone(),
            layers: Layers {
                links,
                witness_outline,
                preview,
                nodes,
                messages,
                stroke: add_element(svg, "path", "stroke"),
            },
            buttons: None,
            stage_area: StageArea::default(),
            plan: NodeOrder::Ring(vec![]),
            planned_for: None,
            layout: Layout::default(),
            move_start: vec![],
            move_started_at: None,
            places: vec![],
            nodes: vec![],
            links: vec![],
            plain_links,
            plain_links_drawn: String::new(),
            drawn_links: vec![],
            messages: vec![],
            partition_line: partition_line::SvgElements::new(areas, lines),
            line_drawn_for: (vec![], vec![]),
            scene: Scene::default(),
            selection: None,
            reduced_motion,
            button_places: vec![],
        }
    }

    /// The element into which it draws.
    pub(crate) fn svg(&self) -> Element {
        self.svg.clone()
    }

    /// Sets the list of buttons that have to follow the nodes.
    pub(crate) fn attach_buttons(&mut self, buttons: Element) {
        self.buttons = Some(buttons);
        self.button_places.clear();
    }

    /// Removes everything from the diagram.
    pub(crate) fn clear(&mut self) {
        self.nodes.drain(..).for_each(|figure| figure.remove());
        self.links.drain(..).for_each(|figure| figure.remove());
        self.messages.drain(..).filter_map(|it| it.1).for_each(|figure| figure.remove());
        self.plan = NodeOrder::Ring(vec![]);
        self.planned_for = None;
        self.layout = Layout::default();
        self.selection = None;
        self.button_places.clear();
    }

    /// Adapts the diagram to another size of the stage.
    pub(crate) fn resize(&mut self, stage_area: StageArea) {
        if self.stage_area != stage_area {
            self.stage_area = stage_area;
            (self.plan, self.layout) = self.plan_layout(&self.scene);
            self.move_started_at = None;
            self.places.clone_from(&self.layout.places);
        }
    }

    /// Shows the selection. The nodes are drawn at once, because the log strip of the selected node
    /// decides where there is space for its actions.
    pub(crate) fn select(&mut self, selection: Option<Selection>) {
        if self.selection != selection {
            self.selection = selection;
            self.draw_nodes();
        }
    }

    /// Draws a scene. Returns whether nodes are still moving to other places.
    pub(crate) fn draw(&mut self, scene: Scene, now_ms: f64) -> bool {
        self.arrange(&scene, now_ms);
        let moving = self.animate_move(now_ms);
        self.scene = scene;
        self.draw_partition_line();
        self.draw_links();
        self.draw_nodes();
        self.draw_messages();
        self.move_buttons();
        moving
    }

    /// Arranges the nodes. If the order changes, they move to their new places.
    fn arrange(&mut self, scene: &Scene, now_ms: f64) {
        let known = self.planned_for.as_ref();
        if known.is_some_and(|(count, sides)| (*count, sides) == (scene.nodes.len(), &scene.sides))
        {
            return;
        }
        self.planned_for = Some((scene.nodes.len(), scene.sides.clone()));
        let (plan, layout) = self.plan_layout(scene);
        if plan == self.plan {
            return;
        }
        let count_changed = layout.places.len() != self.layout.places.len();
        (self.plan, self.layout) = (plan, layout);
        if count_changed {
            self.drawn_links = drawn_links(scene, None);
        }
        if count_changed || self.reduced_motion {
            self.places.clone_from(&self.layout.places);
        } else {
            self.move_start.clone_from(&self.places);
            self.move_started_at = Some(now_ms);
        }
    }

    /// The groups in bands, if there are several and a line can separate the sides of a partition
    /// there; or else a ring.
    fn plan_layout(&self, scene: &Scene) -> (NodeOrder, Layout) {
        let sides = sides(scene);
        if let Some(bands) = group_bands::bands(scene)
            && let Some(layout) = group_bands::place_in_bands(self.stage_area, &bands, &sides)
        {
            return (NodeOrder::Bands(bands, sides), layout);
        }
        let order = ring_order(scene.nodes.len(), &scene.sides);
        let layout = place_in_ring(self.stage_area, &order);
        (NodeOrder::Ring(order), layout)
    }

    fn animate_move(&mut self, now_ms: f64) -> bool {
        let Some(since) = self.move_started_at else { return false };
        let share = ((now_ms - since) / MOVE_MS).clamp(0.0, 1.0) as f32;
        let eased = share * share * (3.0 - 2.0 * share);
        self.places = self
            .move_start
            .iter()
            .zip(&self.layout.places)
            .map(|(start, end)| start.lerp(*end, eased))
            .collect();
        if share >= 1.0 {
            self.move_started_at = None;
        }
        self.move_started_at.is_some()
    }

    /// Whether the cluster is so large that there is no space for details.
    fn is_large(&self) -> bool {
        self.scene.nodes.len() > ALL_LINKS_NODES_MAX
    }

    fn draw_partition_line(&mut self) {
        let sides = sides(&self.scene);
        // While nodes are moving, no line separates them.
        let sides = if self.move_started_at.is_some() { &[] } else { sides.as_slice() };
        let known = &self.line_drawn_for;
        if (known.0.as_slice(), known.1.as_slice()) == (sides, self.places.as_slice()) {
            return;
        }
        let (middle, radius) = (self.layout.middle, self.layout.radius);
        self.partition_line.update(partition_line_between(
            sides,
            &self.places,
            middle,
            radius,
            PARTITION_LINE_OVERHANG,
        ));
        self.line_drawn_for = (sides.to_vec(), self.places.clone());
    }

    fn draw_links(&mut self) {
        if self.places.len() > ALL_LINKS_NODES_MAX {
            self.drawn_links = drawn_links(&self.scene, self.selection);
        }
        draw::toggle(&self.layers.links, "dense", self.places.len() > DETAILED_NODES_MAX);
        let state = link_states(&self.scene);
        let (mut shown, mut plain) = (0, String::new());
        for &(a, b) in &self.drawn_links {
            let link_kind = self.scene.link_kind(self.scene.nodes[a].id, self.scene.nodes[b].id);
            let selected = self.link_is_selected(a, b);
            let (start, end) = self.link_segment(a, b);
            let state = state(a, b);
            let is_plain = state == LinkState::Open && link_kind == LinkKind::Plain && !selected;
            if self.is_large() && is_plain {
                // A browser cannot move hundreds of elements in every frame.
                plain.push_str(&draw::path(&[start, end], false));
                continue;
            }
            if self.links.len() == shown {
                self.links.push(link::SvgElements::new(&self.layers.links));
            }
            self.links[shown].update((start, end), state, link_kind, selected);
            shown += 1;
        }
        self.links.drain(shown..).for_each(|figure| figure.remove());
        if self.plain_links_drawn != plain {
            draw::set(&self.plain_links, "d", &plain);
            self.plain_links_drawn = plain;
        }
    }

    fn draw_nodes(&mut self) {
        while self.nodes.len() < self.scene.nodes.len() {
            self.nodes.push(node::SvgElements::new(&self.layers.nodes));
        }
        self.nodes.drain(self.scene.nodes.len()..).for_each(|figure| figure.remove());
        let many_nodes = self.scene.nodes.len() > DETAILED_NODES_MAX;
        let timers = !self.is_large();
        draw::toggle(&self.layers.nodes, "large-cluster", !timers);
        let terms = has_only_empty_entries(&self.scene);
        let mut witnesses = vec![];
        for (node, (figure, place)) in
            self.scene.nodes.iter().zip(self.nodes.iter_mut().zip(&self.places))
        {
            let selected = self.selection == Some(Selection::Node(node.id));
            let Layout { radius, cells_per_strip, .. } = self.layout;
            let brief = many_nodes && !selected;
            let style = NodeStyle { radius, selected, cells_per_strip, brief, terms, timers };
            figure.update(node, style);
            figure.place(*place, self.stage_area.width);
            if node.witness {
                witnesses.push(*place);
            }
        }
        let witness_outline =
            if witnesses.len() > 1 { draw::path(&witnesses, true) } else { String::new() };
        draw::set(&self.layers.witness_outline, "d", &witness_outline);
    }

    /// The visible part of a link, between the edges of both nodes.
    fn link_segment(&self, a: usize, b: usize) -> (Point, Point) {
        self.segment_between(a, b, 3.0)
    }

    /// The part of a link that keeps this distance from the edges of both nodes.
    fn segment_between(&self, a: usize, b: usize, gap: f32) -> (Point, Point) {
        let place = |node: usize| self.places.get(node).copied().unwrap_or_default();
        let (start, end) = (place(a), place(b));
        let inset = (end - start).unit() * (self.layout.radius + gap);
        (start + inset, end - inset)
    }

    fn link_is_selected(&self, a: usize, b: usize) -> bool {
        matches!(self.selection, Some(Selection::Link(one, other))
            if (one.index(), other.index()) == (a, b) || (other.index(), one.index()) == (a, b))
    }

    /// Moves the buttons to where the nodes are.
    fn move_buttons(&mut self) {
        let Some(buttons) = &self.buttons else { return };
        let items = buttons.children();
        if self.button_places == self.places || (items.length() as usize) < self.places.len() {
            return;
        }
        for (index, place) in self.places.iter().enumerate() {
            let item =
                items.item(index as u32).and_then(|item| item.dyn_into::<HtmlElement>().ok());
            if let Some(item) = item {
                draw::move_html(&item, *place);
            }
        }
        self.button_places.clone_from(&self.places);
    }
}

/// Whether the logs have several entries, and all of them are empty: then only their terms differ.
fn has_only_empty_entries(scene: &Scene) -> bool {
    const SEVERAL: usize = 3;
    let is_empty = |cell: &StripCell| cell.text.as_str() == draw::log_strip::EMPTY_ENTRY;
    scene.nodes.iter().any(|node| node.strip.len() >= SEVERAL)
        && scene.nodes.iter().flat_map(|node| &node.strip).all(is_empty)
}

/// The sides of the partition as indices of nodes.
fn sides(scene: &Scene) -> Vec<Vec<usize>> {
    let indices = |side: &Vec<NodeId>| side.iter().map(|node| node.index()).collect();
    scene.sides.iter().map(indices).collect()
}
