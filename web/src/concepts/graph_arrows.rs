//! The arrows of the graph around a concept, as SVG paths between boxes that are already placed.
//!
//! Every line is drawn from the centre outwards. Dashed lines that share their beginning then have
//! their gaps at the same places, and do not add up to a solid one.

/// The length of an arrowhead, and half of its width, in pixels.
const HEAD: [i32; 2] = [10, 5];
/// The radius of the corners in the narrow layout.
const CORNER: i32 = 8;
/// How far the two lines below the centre are from the middle of the narrow layout.
const LANE: i32 = 7;
/// The largest distance between two arrowheads on the left of the centre, and below it.
const SPACING_MAX: [i32; 2] = [20, 30];

/// How the boxes are arranged. `graph.css` has a class for each layout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// From left to right, with the related concepts in a row below.
    Wide,
    /// From top to bottom, in two columns with the lines between them.
    Narrow,
}

/// What a concept is to the one in the centre.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Before,
    Centre,
    After,
    Related,
}

impl Side {
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Before => "before",
            Self::Centre => "centre",
            Self::After => "after",
            Self::Related => "related",
        }
    }
}

/// The edges of a box, in pixels.
#[derive(Clone, Copy)]
pub(super) struct Area {
    pub(super) left: i32,
    pub(super) top: i32,
    pub(super) right: i32,
    pub(super) bottom: i32,
}

impl Area {
    const fn middle(self) -> [i32; 2] {
        [self.left.midpoint(self.right), self.top.midpoint(self.bottom)]
    }
}

/// The arrow between the centre and one neighbour.
pub(super) struct Arrow {
    pub(super) side: Side,
    pub(super) line: String,
    pub(super) head: String,
}

/// An arrow for each box but the centre.
pub(super) fn arrows(layout: Layout, boxes: &[(Side, Area)]) -> Vec<Arrow> {
    let on_side = |side| boxes.iter().filter(move |(own, _)| *own == side).map(|(_, area)| *area);
    let Some(centre) = on_side(Side::Centre).next() else { return Vec::new() };
    let columns = on_side(Side::Before).chain(on_side(Side::After));
    let lowest = columns.fold(centre.bottom + HEAD[0], |y, area| y.max(area.bottom));
    let mut arrows = Vec::new();
    for side in [Side::Before, Side::After, Side::Related] {
        let count = on_side(side).count() as i32;
        for (index, area) in (0..).zip(on_side(side)) {
            // The arrowheads share an edge of the centre evenly, without its round corners.
            let offset = |edge: i32, spacing_max: i32| {
                (2 * index + 1 - count) * ((edge - 2 * CORNER) / count).min(spacing_max) / 2
            };
            let (line, head) = match (layout, side) {
                (Layout::Narrow, Side::Before) => down_to_centre(centre, area),
                (Layout::Narrow, Side::After) => down_from_centre(centre, area),
                (Layout::Narrow, _) => up_to_centre(centre, area),
                (Layout::Wide, Side::Before) => {
                    from_left(centre, area, offset(centre.bottom - centre.top, SPACING_MAX[0]))
                }
                (Layout::Wide, Side::After) => to_right(centre, area),
                (Layout::Wide, _) => {
                    let offset = offset(centre.right - centre.left, SPACING_MAX[1]);
                    from_below(centre, area, offset, lowest)
                }
            };
            arrows.push(Arrow { side, line, head });
        }
    }
    arrows
}

fn from_left(centre: Area, source: Area, offset: i32) -> (String, String) {
    let y = centre.middle()[1] + offset;
    let line = sideways([centre.left - HEAD[0], y], [source.right, source.middle()[1]]);
    (line, head([centre.left, y], [1, 0]))
}

fn to_right(centre: Area, target: Area) -> (String, String) {
    let y = target.middle()[1];
    let line = sideways([centre.right, centre.middle()[1]], [target.left - HEAD[0], y]);
    (line, head([target.left, y], [1, 0]))
}

/// The line turns sideways below the `lowest` edge of the two columns.
fn from_below(centre: Area, source: Area, offset: i32, lowest: i32) -> (String, String) {
    let (x, y) = (centre.middle()[0] + offset, centre.bottom + HEAD[0]);
    let (end_x, end_y) = (source.middle()[0], source.top);
    let bend = lowest.midpoint(end_y);
    let line = format!("M{x} {y}C{x} {bend} {end_x} {bend} {end_x} {end_y}");
    (line, head([x, centre.bottom], [0, -1]))
}

fn down_to_centre(centre: Area, source: Area) -> (String, String) {
    let (x, y) = (centre.middle()[0], centre.top - HEAD[0]);
    let line = if source.right < x {
        around_corner([x, y], [source.right, source.middle()[1]])
    } else if source.left > x {
        around_corner([x, y], [source.left, source.middle()[1]])
    } else {
        format!("M{x} {y}V{}", source.bottom)
    };
    (line, head([x, centre.top], [0, 1]))
}

fn down_from_centre(centre: Area, target: Area) -> (String, String) {
    let (x, y) = (centre.middle()[0] - LANE, target.middle()[1]);
    let line = around_corner([x, centre.bottom], [target.right + HEAD[0], y]);
    (line, head([target.right, y], [-1, 0]))
}

fn up_to_centre(centre: Area, source: Area) -> (String, String) {
    let x = centre.middle()[0] + LANE;
    let line = around_corner([x, centre.bottom + HEAD[0]], [source.left, source.middle()[1]]);
    (line, head([x, centre.bottom], [0, -1]))
}

/// A curve that begins and ends horizontally.
fn sideways([x, y]: [i32; 2], [end_x, end_y]: [i32; 2]) -> String {
    let bend = x.midpoint(end_x);
    format!("M{x} {y}C{bend} {y} {bend} {end_y} {end_x} {end_y}")
}

/// A line that begins vertically and ends horizontally.
fn around_corner([x, y]: [i32; 2], [end_x, end_y]: [i32; 2]) -> String {
    let before = end_y - CORNER * (end_y - y).signum();
    let after = x + CORNER * (end_x - x).signum();
    format!("M{x} {y}V{before}Q{x} {end_y} {after} {end_y}H{end_x}")
}

/// A triangle with its tip at a point. The direction is along an axis.
fn head([x, y]: [i32; 2], [right, down]: [i32; 2]) -> String {
    let (base_x, base_y) = (x - right * HEAD[0], y - down * HEAD[0]);
    let (across_x, across_y) = (down * HEAD[1], right * HEAD[1]);
    let corner = |sign: i32| format!("L{} {}", base_x + sign * across_x, base_y + sign * across_y);
    format!("M{x} {y}{}{}Z", corner(1), corner(-1))
}
