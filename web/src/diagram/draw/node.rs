//! A node: its shape and label show the role, and around it are its timer, term, votes and log.

mod explained_parts;

pub(crate) use explained_parts::NodePart;

use super::log_strip::{self, CELL_HEIGHT, StripStyle};
use super::node_shape::{draw_plate, outline, role_shape_class};
use super::{add_element, hue, move_to, path, set, set_number, toggle, votes, write_number};
use crate::base::lab::{Condition, RoleShape, SceneNode};
use crate::base::words;
use crate::diagram::geometry::Point;
use web_sys::Element;

/// Smaller nodes have no space for the name of their role, in pixels.
const LABEL_RADIUS_MIN: f32 = 27.0;
/// Smaller nodes have no icons for memory and disk, which would cover their neighbours.
const STORAGE_ICONS_RADIUS_MIN: f32 = 23.0;
/// How far outside the node the timer is drawn.
const TIMER_ARC_OFFSET: f32 = 9.0;
/// How far the crown reaches above the node, and how far below the node the log strip begins.
const CROWN_OFFSET: f32 = 27.0;
const STRIP_OFFSET: f32 = 17.0;

/// The steps in which the timers of many nodes move, in percent.
const BRIEF_TIMER_STEP: f32 = 4.0;

/// How to draw a node, apart from its state.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct NodeStyle {
    pub(crate) radius: f32,
    pub(crate) selected: bool,
    /// How many entries of the log there is space for.
    pub(crate) cells_per_strip: usize,
    /// Whether to draw only the name, the role and the term, because there are many nodes.
    pub(crate) brief: bool,
    /// Whether the entries of all logs have no texts, so that their terms are shown.
    pub(crate) terms: bool,
    /// Whether its timer is shown.
    pub(crate) timers: bool,
}

/// The elements of one node.
pub(crate) struct SvgElements {
    group: Element,
    highlight_ring: Element,
    violation_ring: Element,
    suspicion_ring: Element,
    timer_track: Element,
    timer_arc: Element,
    role_ring: Element,
    disc: Element,
    crown: Element,
    name: Element,
    role_label: Element,
    badge: Element,
    votes: Element,
    log_strip: Element,
    storage_icons: Element,
    clock_speed: Element,
    cross: Element,
    marks: Element,
    /// What was drawn last.
    drawn: Option<(SceneNode, NodeStyle)>,
    /// The percentage of the timer that is drawn; `None` if no timer is.
    drawn_timer: Option<f32>,
    /// How far the log strip reaches to the left and to the right of its own centre.
    strip_reach: (f32, f32),
    /// How far the centre of the strip is to the right of the node, to keep it within the diagram.
    strip_shift: f32,
    /// The position of the node and the reach of the strip that were drawn last.
    drawn_position: Option<(Point, (f32, f32))>,
}

/// How far something reaches from its centre in each direction, in pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Extent {
    pub(crate) left: f32,
    pub(crate) above: f32,
    pub(crate) right: f32,
    pub(crate) below: f32,
}

impl Extent {
    /// The same distance in all directions.
    pub(crate) const fn uniform(reach: f32) -> Self {
        Self { left: reach, above: reach, right: reach, below: reach }
    }
}

impl SvgElements {
    /// Creates the elements.
    pub(crate) fn new(layer: &Element) -> Self {
        let group = add_element(layer, "g", "node");
        let part = |name, class| add_element(&group, name, class);
        // Later elements cover earlier ones.
        Self {
            highlight_ring: part("circle", "highlight-ring"),
            violation_ring: part("circle", "violation-ring"),
            suspicion_ring: part("circle", "suspicion-ring"),
            timer_track: part("circle", "timer-track"),
            timer_arc: part("circle", "timer-arc"),
            role_ring: part("path", "role-ring"),
            disc: part("path", "disc"),
            crown: part("path", "crown"),
            cross: part("path", "cross"),
            name: part("text", "name"),
            role_label: part("text", "role-label"),
            storage_icons: part("g", "storage-icons"),
            badge: part("g", "badge"),
            votes: part("g", "votes"),
            log_strip: part("g", "log-strip"),
            clock_speed: part("g", "clock-speed"),
            marks: part("g", "marks"),
            group,
            drawn: None,
            drawn_timer: None,
            strip_reach: (0.0, 0.0),
            strip_shift: 0.0,
            drawn_position: None,
        }
    }

    /// How far the node reaches with its crown and its log strip.
    pub(crate) fn extent(&self) -> Extent {
        let radius = self.drawn.as_ref().map_or(0.0, |(_, style)| style.radius);
        let (left, right) = self.strip_reach;
        let rim = radius + TIMER_ARC_OFFSET;
        Extent {
            left: rim.max(left - self.strip_shift),
            above: radius + CROWN_OFFSET,
            right: rim.max(right + self.strip_shift),
            below: radius + STRIP_OFFSET + CELL_HEIGHT,
        }
    }

    /// Moves the node. Its log strip stays within the diagram.
    pub(crate) fn place(&mut self, position: Point, stage_width: f32) {
        if self.drawn_position == Some((position, self.strip_reach)) {
            return;
        }
        self.drawn_position = Some((position, self.strip_reach));
        move_to(&self.group, position);
        let (left, right) = self.strip_reach;
        let shift_min = left + 4.0 - position.x;
        let shift_max = (stage_width - right - 4.0 - position.x).max(shift_min);
        let radius = self.drawn.as_ref().map_or(0.0, |(_, style)| style.radius);
        self.strip_shift = shift_min.max(0.0).min(shift_max);
        move_to(&self.log_strip, Point::new(self.strip_shift, radius + STRIP_OFFSET));
    }

    /// Removes the node from the diagram.
    pub(crate) fn remove(&self) {
        self.group.remove();
    }

    /// Draws the state of the node. Only what has changed is drawn again.
    pub(crate) fn update(&mut self, node: &SceneNode, style: NodeStyle) {
        let drawn = self.drawn.take();
        let old_node = drawn.as_ref().map(|(node, _)| node);
        let old_style = drawn.as_ref().map(|(_, style)| *style);
        let resized = old_style.is_none_or(|old| (old.radius - style.radius).abs() > f32::EPSILON);
        let restyled = old_style != Some(style);
        if resized {
            self.resize(style.radius);
            self.name.set_text_content(Some(&node.id.to_string()));
        }
        let changed = |same: fn(&SceneNode, &SceneNode) -> bool| {
            resized || old_node.is_none_or(|old| !same(old, node))
        };
        if changed(|a, b| a.countdowns == b.countdowns) {
            self.draw_timer(node, style);
        }
        let same_look = |a: &SceneNode, b: &SceneNode| {
            a.role == b.role
                && a.condition == b.condition
                && a.witness == b.witness
                && a.touched == b.touched
                && a.settled == b.settled
                && a.suspected_by.is_empty() == b.suspected_by.is_empty()
        };
        if restyled || changed(same_look) {
            self.draw_role(node, style);
        }
        if changed(|a, b| a.badge == b.badge) {
            self.draw_badge(node.badge, style.radius);
        }
        if changed(|a, b| a.vote_count == b.vote_count && a.role == b.role) {
            let radius = style.radius + TIMER_ARC_OFFSET + 10.0;
            let crowned = node.role.shape == RoleShape::Crowned;
            votes::draw(&self.votes, node.vote_count.as_ref(), radius, crowned);
        }
        if restyled || changed(|a, b| a.strip == b.strip && a.strip_before == b.strip_before) {
            let NodeStyle { radius, cells_per_strip: max_cells, brief, .. } = style;
            let terms = brief || style.terms;
            let strip_style = StripStyle { max_cells, small: radius < LABEL_RADIUS_MIN, terms };
            self.strip_reach = log_strip::draw(&self.log_strip, node, strip_style);
        }
        if changed(|a, b| a.condition == b.condition && a.writing == b.writing) {
            self.draw_storage(node);
        }
        if changed(|a, b| a.marks == b.marks && a.clock_ppm == b.clock_ppm) {
            self.draw_marks(node, style.radius);
        }
        self.drawn = Some((node.clone(), style));
    }

    fn resize(&self, radius: f32) {
        for (circle, offset) in [
            (&self.highlight_ring, 16.0),
            (&self.violation_ring, 13.0),
            (&self.suspicion_ring, 14.5),
            (&self.timer_track, TIMER_ARC_OFFSET),
            (&self.timer_arc, TIMER_ARC_OFFSET),
        ] {
            set_number(circle, "r", radius + offset);
        }
        set(&self.timer_arc, "pathLength", "100");
        set(&self.timer_arc, "transform", "rotate(-90)");
        set_number(&self.name, "font-size", (radius * 0.5).max(12.0));
        set_number(&self.name, "y", if radius < LABEL_RADIUS_MIN { radius * 0.18 } else { 1.0 });
        set_number(&self.role_label, "y", radius * 0.46);
        let half = radius * 0.62;
        let strokes = [
            [Point::new(-half, -half), Point::new(half, half)],
            [Point::new(-half, half), Point::new(half, -half)],
        ];
        set(&self.cross, "d", &strokes.map(|stroke| path(&stroke, false)).concat());
        move_to(&self.crown, Point::new(0.0, -radius - 9.0));
        set(&self.crown, "d", "M-14 0L-17-15L-7-7L0-18L7-7L17-15L14 0Z");
        toggle(&self.storage_icons, "tiny", radius < STORAGE_ICONS_RADIUS_MIN);
        let mut transform = String::from("translate(");
        write_number(&mut transform, -radius * 0.82);
        transform.push(' ');
        write_number(&mut transform, radius * 0.9);
        transform.push_str(if radius < LABEL_RADIUS_MIN { ") scale(0.8)" } else { ")" });
        set(&self.storage_icons, "transform", &transform);
        move_to(&self.marks, Point::new(0.0, radius + 48.0));
    }

    /// The arc around the node is the time that its first timer has left. If there are many nodes,
    /// it moves in steps: each change costs the browser as much as moving a message.
    fn draw_timer(&mut self, node: &SceneNode, style: NodeStyle) {
        let step = if style.brief { BRIEF_TIMER_STEP } else { 0.1 };
        let percent = |left: f32| ((left * 100.0).clamp(0.0, 100.0) / step).round() * step;
        let timer = node.countdowns.first().filter(|_| style.timers);
        let timer = timer.map(|timer| percent(timer.left));
        if self.drawn_timer == timer {
            return;
        }
        self.drawn_timer = timer;
        toggle(&self.group, "has-timer", timer.is_some());
        if let Some(percent) = timer {
            let mut dashes = String::new();
            write_number(&mut dashes, percent);
            dashes.push_str(" 200");
            set(&self.timer_arc, "stroke-dasharray", &dashes);
            // The gap begins at the top and grows clockwise.
            set_number(&self.timer_arc, "stroke-dashoffset", percent - 100.0);
            toggle(&self.group, "timer-nearly-due", percent < 25.0);
        }
    }

    fn draw_role(&mut self, node: &SceneNode, style: NodeStyle) {
        let NodeStyle { radius, selected, .. } = style;
        set(&self.disc, "d", &outline(node.role.shape, radius));
        set(&self.role_ring, "d", &outline(node.role.shape, radius + 5.0));
        set(&self.group, "class", &["node ", role_shape_class(node.role.shape)].concat());
        // Setting the class has removed the classes of the timer.
        self.drawn_timer = None;
        self.draw_timer(node, style);
        toggle(&self.group, "down", node.condition == Condition::Down);
        toggle(&self.group, "paused", node.condition == Condition::Paused);
        toggle(&self.group, "just-changed", node.touched);
        toggle(&self.group, "violates", node.witness);
        toggle(&self.group, "decided", node.settled);
        toggle(&self.group, "suspected", !node.suspected_by.is_empty());
        toggle(&self.group, "selected", selected);
        toggle(&self.group, "without-details", style.brief);
        let role = match node.condition {
            Condition::Up => words::plain(node.role_word),
            Condition::Down => words::plain("page-node-crashed"),
            Condition::Paused => words::plain("page-node-paused"),
        };
        // A long word is smaller, so that it stays within the node.
        let share = if node.role.shape == RoleShape::Hexagon { 2.8 } else { 3.1 };
        let widest = radius * share / role.chars().count().max(1) as f32;
        set_number(&self.role_label, "font-size", (radius * 0.27).max(11.0).min(widest));
        let fits = radius >= LABEL_RADIUS_MIN;
        toggle(&self.group, "without-label", !fits && !selected);
        self.role_label.set_text_content(fits.then_some(role.as_str()));
        // A paused node shows its state even if there is no space for words.
        if !fits && node.condition == Condition::Paused {
            self.role_label.set_text_content(Some("‖"));
        }
    }

    /// The badge is the number of the current term, ballot or the like.
    fn draw_badge(&self, number: Option<u64>, radius: f32) {
        self.badge.set_text_content(None);
        let Some(number) = number else { return };
        set(&self.badge, "class", &["badge ", hue(number)].concat());
        let position = Point::new(radius * 0.84, -radius * 0.8);
        draw_plate(&self.badge, &number.to_string(), position, radius);
    }

    /// The icons show that a crash clears the memory and keeps the disk.
    fn draw_storage(&self, node: &SceneNode) {
        if self.storage_icons.first_element_child().is_none() {
            let plate = add_element(&self.storage_icons, "rect", "");
            for (name, value) in
                [("x", "-17"), ("y", "-9"), ("width", "32"), ("height", "18"), ("rx", "9")]
            {
                set(&plate, name, value);
            }
            let memory = add_element(&self.storage_icons, "path", "memory");
            set(&memory, "d", "M-11-4h7v8h-7zM-13-2h2m-2 4h2M-4-2h2m-2 4h2");
            let disk = add_element(&self.storage_icons, "path", "disk");
            set(&disk, "d", "M2-3c0-2.2 8-2.2 8 0v6c0 2.2-8 2.2-8 0zM2-3c0 2.2 8 2.2 8 0");
        }
        toggle(&self.storage_icons, "memory-lost", node.condition == Condition::Down);
        toggle(&self.storage_icons, "writing", node.writing);
    }

    /// The speed of the clock, if it is wrong, and up to two remarks of the protocol.
    fn draw_marks(&self, node: &SceneNode, radius: f32) {
        self.clock_speed.set_text_content(None);
        if node.clock_ppm != 1_000_000 {
            let tenths = node.clock_ppm / 100_000;
            let text = format!("{}.{}×", tenths / 10, tenths % 10);
            let position = Point::new(-radius * 0.84, -radius * 0.8);
            draw_plate(&self.clock_speed, &text, position, radius);
        }
        self.marks.set_text_content(None);
        for (index, (word, about)) in node.marks.iter().take(2).enumerate() {
            let line = add_element(&self.marks, "text", "");
            set_number(&line, "y", index as f32 * 14.0);
            let about = about.map(|about| about.to_string()).unwrap_or_default();
            let text = words::say(word, &[("about", words::TextArgument::from(about))]);
            line.set_text_content(Some(&text));
        }
    }
}
