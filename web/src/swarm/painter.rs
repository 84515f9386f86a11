//! Draws one cell for each node on a canvas, in the colour of its role. A million elements in
//! `html!` would be far too slow.

use faultline_analysis::swarm::{SwarmSession, SwarmSide};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, ImageData};
use yew::NodeRef;

/// How many kinds of cells there can be; see `SwarmSession::cells`.
const CELL_KINDS: usize = 16;

/// Draws the cells.
#[derive(Default)]
pub(super) struct CellPainter {
    /// The element that has a canvas for each side of the partition.
    pub(super) canvases: NodeRef,
    /// The legend. Its swatches have the colours of the roles, which only the style sheet defines.
    pub(super) legend: NodeRef,
    /// Red, green, blue and alpha of each cell. Kept to reuse the memory.
    pixels: Vec<u8>,
    /// What was drawn last: the revision of the session and the numbers of columns.
    drawn: Option<(u64, Vec<u32>)>,
    /// The sides at a revision of the session. Counting them reads every node.
    sides: RefCell<Option<(u64, Rc<[SwarmSide]>)>>,
}

impl CellPainter {
    /// Makes the next [`CellPainter::paint`] draw everything: the size or the colours have changed.
    pub(super) fn invalidate(&mut self) {
        self.drawn = None;
        self.sides.take();
    }

    /// The sides in the current slice.
    pub(super) fn sides(&self, swarm: &SwarmSession) -> Rc<[SwarmSide]> {
        let mut known = self.sides.borrow_mut();
        known.take_if(|(revision, _)| *revision != swarm.revision());
        known.get_or_insert_with(|| (swarm.revision(), swarm.sides().into())).1.clone()
    }

    /// Draws the current slice, unless the canvases show it already.
    pub(super) fn paint(&mut self, swarm: &SwarmSession) {
        let Some(parent) = self.canvases.cast::<Element>() else { return };
        let elements = parent.get_elements_by_tag_name("canvas");
        let canvases: Vec<HtmlCanvasElement> =
            (0..).map_while(|index| elements.item(index)?.dyn_into().ok()).collect();
        let sides = self.sides(swarm);
        let pairs = || sides.iter().zip(&canvases);
        let columns = pairs().map(|(side, canvas)| grid(side.count, canvas)[0]).collect();
        let wanted = Some((swarm.revision(), columns));
        if self.drawn != wanted
            && pairs().all(|(side, canvas)| self.paint_side(swarm, side, canvas).is_some())
        {
            self.drawn = wanted;
        }
    }

    fn paint_side(
        &mut self,
        swarm: &SwarmSession,
        side: &SwarmSide,
        canvas: &HtmlCanvasElement,
    ) -> Option<()> {
        let [columns, rows] = grid(side.count, canvas);
        if (canvas.width(), canvas.height()) != (columns, rows) {
            canvas.set_width(columns);
            canvas.set_height(rows);
        }
        // With few nodes the cells have sharp edges; with many, a pixel shows the mean of several
        // cells.
        let large = f64::from(columns) < f64::from(canvas.client_width());
        canvas.set_class_name(if large { "cells large" } else { "cells" });
        let palette = self.palette();
        self.pixels.clear();
        self.pixels.reserve((columns * rows) as usize * 4);
        swarm.cells_of(side).for_each(|cell| {
            self.pixels.extend_from_slice(&palette[usize::from(cell) % CELL_KINDS]);
        });
        // The last row may be incomplete.
        self.pixels.resize((columns * rows) as usize * 4, 0);
        for (position, cell) in swarm.enlarged_cells(side, columns) {
            let colour = &palette[usize::from(cell) % CELL_KINDS];
            self.pixels[position * 4..][..4].copy_from_slice(colour);
        }
        put_pixels(canvas, &self.pixels, columns, rows)
    }

    /// The colour of each kind of cell, taken from the style sheet.
    fn palette(&self) -> [[u8; 4]; CELL_KINDS] {
        let mut palette = [[0; 4]; CELL_KINDS];
        let Some(legend) = self.legend.cast::<Element>() else { return palette };
        let swatches = legend.get_elements_by_tag_name("i");
        for swatch in (0..swatches.length()).filter_map(|place| swatches.item(place)) {
            let cell = swatch.get_attribute("data-cell").and_then(|cell| cell.parse().ok());
            let colour = colour_of(&swatch);
            if let Some((cell, [red, green, blue])) = cell.zip(colour)
                && let Some(place) = palette.get_mut::<usize>(cell)
            {
                *place = [red, green, blue, 255];
            }
        }
        palette
    }
}

/// The numbers of columns and rows with which the cells are nearly square and fill the canvas.
fn grid(count: u32, canvas: &HtmlCanvasElement) -> [u32; 2] {
    let size = |length: i32| f64::from(length.max(1));
    let aspect = size(canvas.client_width()) / size(canvas.client_height());
    let columns = (f64::from(count) * aspect).sqrt().ceil().clamp(1.0, f64::from(count.max(1)));
    let columns = columns as u32;
    [columns, count.max(1).div_ceil(columns)]
}

fn put_pixels(canvas: &HtmlCanvasElement, pixels: &[u8], columns: u32, rows: u32) -> Option<()> {
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let data = ImageData::new_with_u8_clamped_array_and_sh(Clamped(pixels), columns, rows).ok()?;
    context.put_image_data(&data, 0.0, 0.0).ok()
}

/// The text colour of an element, which is the colour of a swatch.
fn colour_of(element: &Element) -> Option<[u8; 3]> {
    let style = web_sys::window()?.get_computed_style(element).ok()??;
    read_colour(&style.get_property_value("color").ok()?)
}

/// Parses `rgb(1, 2, 3)`, the format in which browsers return every colour.
fn read_colour(text: &str) -> Option<[u8; 3]> {
    let (_, numbers) = text.split_once('(')?;
    let mut numbers = numbers.trim_end_matches(')').split(',').map(|number| number.trim().parse());
    let mut next = || numbers.next()?.ok();
    Some([next()?, next()?, next()?])
}

#[cfg(test)]
mod tests {
    use super::read_colour;

    #[test]
    fn colours_are_read_as_browsers_write_them() {
        assert_eq!(read_colour("rgb(16, 185, 129)"), Some([16, 185, 129]));
        assert_eq!(read_colour("rgba(0, 0, 255, 0.5)"), Some([0, 0, 255]));
        for odd in ["", "green", "rgb(1, 2)", "rgb(300, 0, 0)"] {
            assert_eq!(read_colour(odd), None, "{odd}");
        }
    }
}
