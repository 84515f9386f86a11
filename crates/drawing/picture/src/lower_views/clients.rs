//! What clients asked and were told: a bar for each operation, from its call to its answer.

use super::drawing::{Drawing, Id, Role};
use super::row_heading::MARGIN;
use super::time_axis::TimeAxis;
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use faultline_kernel::Time;

const ROW_HEIGHT: f32 = 44.0;
/// Where in its row a bar is, and the middle of its label.
const BAR_TOP: f32 = 5.0;
const BAR_HEIGHT: f32 = 14.0;
const LABEL_MIDDLE: f32 = 31.0;
/// An operation may take no time at all.
const BAR_WIDTH_MIN: f32 = 4.0;
/// The share of the width that the names of the clients may take. A longer name is abbreviated.
const NAMES_SHARE_MAX: f32 = 0.3;

/// An operation of a client.
pub struct Operation {
    /// The event in which it was called.
    pub event: u32,
    /// The name of the client.
    pub client: String,
    /// When it was called.
    pub from: Time,
    /// When it ended, or the present moment if it has not.
    pub until: Time,
    /// The operation with its result in a few letters.
    pub label: String,
    /// The colour of its bar.
    pub colour: Colour,
    /// Whether the client does not know how it ended.
    pub is_unknown: bool,
}

/// Lays out operations, which are in the order of their calls, in this width.
#[must_use]
pub fn lay_out_operations(operations: &[Operation], width: f32) -> Drawing {
    let rows = rows(operations);
    let size = Point::new(width, float(rows.len()) * ROW_HEIGHT);
    let bounds = Rect::at(Point::default(), size);
    let names = operations.iter().map(|it| Font::NAME.width(&it.client)).fold(0.0, f32::max);
    let names = names.min(width * NAMES_SHARE_MAX);
    let area = Rect { left: names + MARGIN, right: width - BAR_WIDTH_MIN - 2.0, ..bounds };
    // Nothing is to be seen after the last answer.
    let until = operations.iter().map(|it| it.until).max().unwrap_or_default();
    let length = until.since(operations.first().map_or(until, |first| first.from));
    let (axis, mut drawing) = (TimeAxis { area, until, length }, Drawing::new(size));
    for (place, row) in rows.iter().enumerate() {
        let top = float(place) * ROW_HEIGHT;
        let canvas = drawing.begin(Role::Lane, Id::None);
        let rule = [area.left, width].map(|x| Point::new(x, top + ROW_HEIGHT - 1.0));
        canvas.path(rule, Paint::line(Colour::Rule, 1.0));
        if place == 0 || rows[place - 1][0].client != row[0].client {
            let start = Point::new(0.0, top + BAR_TOP + BAR_HEIGHT / 2.0);
            canvas.text(
                start,
                Align::Left,
                &ending(&row[0].client, names),
                Font::NAME,
                Colour::Ink,
            );
        }
        for operation in row {
            draw_operation(&mut drawing, &axis, operation, top);
        }
    }
    drawing
}

/// A name, or as much of its end as has space. Clients differ in the numbers at their ends.
fn ending(name: &str, width: f32) -> String {
    let endings = name.char_indices().skip(1).map(|(start, _)| ["…", &name[start..]].concat());
    let mut choices = std::iter::once(name.to_owned()).chain(endings);
    choices.find(|text| Font::NAME.width(text) <= width).unwrap_or_default()
}

/// A client that does not wait for its answers has a row for each operation at a time.
fn rows(operations: &[Operation]) -> Vec<Vec<&Operation>> {
    let mut rows: Vec<Vec<&Operation>> = Vec::new();
    for operation in operations {
        let is_own = |row: &Vec<&Operation>| row[0].client == operation.client;
        let is_free = |row: &Vec<&Operation>| row.iter().all(|it| it.until <= operation.from);
        match rows.iter_mut().find(|row| is_own(row) && is_free(row)) {
            Some(row) => row.push(operation),
            None => {
                let place = rows.iter().rposition(is_own).map_or(rows.len(), |last| last + 1);
                rows.insert(place, vec![operation]);
            }
        }
    }
    rows
}

/// The bar, and its label if that has space beside the one before.
fn draw_operation(drawing: &mut Drawing, axis: &TimeAxis, operation: &Operation, top: f32) {
    let Operation { label, colour, .. } = operation;
    let bounds = Rect::at(Point::default(), drawing.size());
    let canvas = drawing.begin(Role::Operation, Id::Event(operation.event));
    let left = axis.x(operation.from);
    let size = Point::new((axis.x(operation.until) - left).max(BAR_WIDTH_MIN), BAR_HEIGHT);
    let bar = Rect::at(Point::new(left, top + BAR_TOP), size);
    let line_width = if *colour == Colour::Violation { 3.0 } else { 1.5 };
    canvas.boxed(bar, 4.0, Paint::outline(*colour, line_width).dashed_if(operation.is_unknown));
    let size = Font::SMALL_BOLD.measure(label) + Point::new(4.0, 0.0);
    let place = Rect::around(Point::new(bar.centre().x, top + LABEL_MIDDLE), size);
    let place = place.moved_into(bounds);
    if size.x <= bounds.right && canvas.is_free(place) {
        let ink = if *colour == Colour::Quiet { Colour::Soft } else { Colour::Ink };
        canvas.text(place.centre(), Align::Middle, label, Font::SMALL_BOLD, ink);
        canvas.taken.push(place);
    }
}
