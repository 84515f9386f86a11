//! The forms and sizes in which nodes can be drawn.

use super::node::{self, DiscLines};
use crate::base::geometry::Point;
use crate::input::declaration::Declaration;
use faultline_kernel::NodeId;

/// How every node is drawn.
#[derive(Clone, Copy)]
pub(crate) enum Form {
    Box(Size),
    /// A disc with lines above or below it.
    Disc(Size),
    /// A bare disc of this radius.
    Dot(f32),
}

/// The measures of a box or a disc.
#[derive(Clone, Copy)]
pub(crate) struct Size {
    /// The width of the box, or of the lines beside the disc.
    pub(super) width: f32,
    pub(super) font: f32,
    /// The space that messages need between two nodes.
    pub(crate) gap: f32,
    /// The most lines that a node has, apart from its name.
    pub(super) lines: u8,
    /// The width of the disc, which a box does not have.
    pub(super) diameter: f32,
    /// Whether a log has a line for its indexes.
    pub(super) has_indexes: bool,
    /// Whether the structure may be wrapped or turned to make it fit.
    pub(super) may_wrap: bool,
}

const ALL: u8 = u8::MAX;

const fn boxed(width: f32, font: f32, gap: f32, lines: u8, may_wrap: bool) -> Size {
    Size { width, font, gap, lines, diameter: 0.0, has_indexes: false, may_wrap }
}

const fn disc(diameter: f32, width: f32, font: f32, gap: f32, lines: u8) -> Size {
    Size { width, font, gap, lines, diameter, has_indexes: diameter >= 40.0, may_wrap: gap < 20.0 }
}

/// From the best to the smallest. As space shrinks, boxes get smaller, then the structure is
/// wrapped, and only then do they lose lines.
const BOXES: [Size; 17] = [
    boxed(190.0, 15.0, 72.0, ALL, false),
    boxed(172.0, 14.0, 56.0, ALL, false),
    boxed(156.0, 13.0, 46.0, ALL, false),
    boxed(140.0, 12.0, 36.0, ALL, false),
    boxed(124.0, 12.0, 26.0, ALL, false),
    boxed(140.0, 12.0, 28.0, ALL, true),
    boxed(108.0, 12.0, 20.0, ALL, false),
    boxed(124.0, 12.0, 14.0, ALL, true),
    boxed(104.0, 12.0, 8.0, ALL, true),
    boxed(104.0, 12.0, 8.0, 3, true),
    boxed(124.0, 12.0, 14.0, 2, true),
    boxed(104.0, 12.0, 8.0, 2, true),
    boxed(124.0, 12.0, 14.0, 1, true),
    boxed(102.0, 12.0, 8.0, 1, true),
    boxed(78.0, 12.0, 8.0, 1, true),
    boxed(100.0, 12.0, 8.0, 0, true),
    boxed(70.0, 12.0, 6.0, 0, true),
];
/// Boxes with long rows try these in place of the first seven. Their views have a shape that tells
/// something, so it is kept for longer.
const WIDE_BOXES: [Size; 8] = [
    boxed(216.0, 14.0, 110.0, ALL, false),
    boxed(190.0, 13.0, 80.0, ALL, false),
    boxed(172.0, 12.0, 62.0, ALL, false),
    boxed(156.0, 12.0, 46.0, ALL, false),
    boxed(140.0, 12.0, 36.0, ALL, false),
    boxed(124.0, 12.0, 26.0, ALL, false),
    boxed(112.0, 12.0, 18.0, ALL, false),
    boxed(104.0, 12.0, 10.0, ALL, false),
];
const DISCS: [Size; 8] = [
    disc(68.0, 224.0, 15.0, 56.0, ALL),
    disc(56.0, 200.0, 14.0, 40.0, ALL),
    disc(46.0, 160.0, 13.0, 28.0, ALL),
    disc(40.0, 120.0, 12.0, 16.0, ALL),
    disc(34.0, 102.0, 12.0, 8.0, ALL),
    disc(34.0, 102.0, 12.0, 8.0, 2),
    disc(30.0, 70.0, 12.0, 4.0, 2),
    disc(30.0, 70.0, 12.0, 4.0, 1),
];

/// The forms that are tried, the largest first.
pub(super) fn forms(declared: &Declaration, count: usize) -> Vec<(Form, Size)> {
    let graph = declared.nodes;
    if let Some(lines) = graph.box_lines {
        // The more nodes there are, the more of the space their arrows need.
        let skipped = usize::from(count > 4) + usize::from(count > 6);
        let sizes = match graph.has_wide_boxes {
            true => [&WIDE_BOXES[skipped..], &BOXES[7..]].concat(),
            // Places that are given cannot be spread out to make space.
            false if declared.has_given_places() => BOXES[skipped..].to_vec(),
            false => BOXES.to_vec(),
        };
        let limited = sizes.into_iter().map(|size| Size { lines: size.lines.min(lines), ..size });
        return limited.map(|size| (Form::Box(size), size)).collect();
    }
    let form = |mut size: Size| {
        size.lines = size.lines.min(graph.disc_lines);
        if size.lines == 0 {
            size.width = size.diameter + size.gap;
            return (Form::Dot(size.diameter / 2.0), size);
        }
        size.has_indexes &= graph.has_indexes && size.lines > 1;
        // Only a log needs more than a status does.
        if !graph.has_logs {
            size.width = size.width.min(10.5 * size.font);
        }
        (Form::Disc(size), size)
    };
    // In a view, the largest discs with their rows would leave only stubs of the arrows.
    let skipped = usize::from(!declared.is_usual_view && graph.disc_lines > 1);
    DISCS.map(form)[skipped..].to_vec()
}

/// The size of a node with its lines.
pub(super) fn extent(declared: &Declaration, form: Form, node: NodeId) -> Point {
    let member = declared.members[node.index()];
    match form {
        Form::Box(size) => match member.name_width {
            Some(width) => node::tag_size(width * size.font, size.font),
            None => {
                let lines = member.box_lines.unwrap_or(size.lines).min(size.lines);
                Point::new(size.width, node::box_height(size.font, lines))
            }
        },
        Form::Disc(size) => {
            let lines = f32::from(size.lines) * DiscLines::pitch(size.font) + 2.0;
            let indexes = if size.has_indexes { DiscLines::INDEXES } else { 0.0 };
            Point::new(size.width, size.diameter + lines + indexes)
        }
        Form::Dot(radius) => Point::new(radius, radius) * 2.0,
    }
}
