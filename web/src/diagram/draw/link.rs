//! The link between two nodes: open, cut, or open in one direction.

use super::{add_element, set, set_ends};
use crate::base::lab::LinkKind;
use crate::diagram::geometry::Point;
use web_sys::Element;

/// Whether messages can pass a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LinkState {
    /// Open in both directions.
    Open,
    /// Cut by a partition. The partition line is drawn separately.
    Partitioned,
    /// Cut by the user or the scenario.
    Cut,
    /// Open only from the first node to the second.
    ForwardOnly,
    /// Open only from the second node to the first.
    BackwardOnly,
}

/// The elements of one link.
pub(crate) struct SvgElements {
    group: Element,
    line: Element,
    cut_mark: Element,
    drawn: Option<(Point, Point, LinkState, LinkKind, bool)>,
}

impl SvgElements {
    /// Creates the elements.
    pub(crate) fn new(layer: &Element) -> Self {
        let group = add_element(layer, "g", "link");
        Self {
            line: add_element(&group, "line", ""),
            cut_mark: add_element(&group, "path", "cut-mark"),
            group,
            drawn: None,
        }
    }

    /// Draws the link between two points.
    pub(crate) fn update(
        &mut self,
        (start, end): (Point, Point),
        state: LinkState,
        link_kind: LinkKind,
        selected: bool,
    ) {
        let drawn = Some((start, end, state, link_kind, selected));
        if self.drawn == drawn {
            return;
        }
        self.drawn = drawn;
        set_ends(&self.line, start, end);
        let class = match state {
            LinkState::Open => "link",
            LinkState::Partitioned => "link partitioned",
            LinkState::Cut => "link cut",
            LinkState::ForwardOnly | LinkState::BackwardOnly => "link one-way",
        };
        let class = match link_kind {
            LinkKind::None => "link overlay-none",
            LinkKind::Weak if state == LinkState::Open => "link overlay-weak",
            LinkKind::Strong if state == LinkState::Open => "link overlay-strong",
            LinkKind::Weak | LinkKind::Strong | LinkKind::Plain => class,
        };
        let class = if selected { [class, " selected"].concat() } else { class.to_owned() };
        set(&self.group, "class", &class);
        let along = (end - start).unit();
        let middle = start.lerp(end, 0.5);
        let mark = match state {
            LinkState::Open | LinkState::Partitioned => String::new(),
            LinkState::Cut => gap(middle, along),
            LinkState::ForwardOnly => arrow(middle, along),
            LinkState::BackwardOnly => arrow(middle, along * -1.0),
        };
        set(&self.cut_mark, "d", &mark);
    }

    /// Removes the link from the diagram.
    pub(crate) fn remove(&self) {
        self.group.remove();
    }
}

/// Two strokes across a link that is cut.
fn gap(middle: Point, along: Point) -> String {
    let slant = along.perpendicular() * 8.0 + along * 4.0;
    let stroke = |at: Point| super::path(&[at - slant, at + slant], false);
    [stroke(middle - along * 4.0), stroke(middle + along * 4.0)].concat()
}

/// An arrow in the direction that is still open.
fn arrow(middle: Point, along: Point) -> String {
    let aside = along.perpendicular() * 8.0;
    let tip = middle + along * 9.0;
    let foot = middle - along * 7.0;
    super::path(&[foot - aside, tip, foot + aside], false)
}
