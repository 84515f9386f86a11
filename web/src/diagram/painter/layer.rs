//! A layer of the diagram: a group of elements for each mark, kept from frame to frame.

use super::shapes;
use crate::diagram::geometry::Point;
use crate::diagram::svg_element::{KeptElement, set_text};
use faultline_lab::picture::{Mark, Shape};
use web_sys::Element;

pub(super) struct Layer {
    pub(super) group: Element,
    marks: Vec<PaintedMark>,
}

struct PaintedMark {
    mark: Mark,
    group: KeptElement,
    elements: Vec<KeptElement>,
}

impl Layer {
    pub(super) fn new(group: Element) -> Self {
        Self { group, marks: Vec::new() }
    }

    /// Marks keep their order from frame to frame, so one pass finds those that stay, and no
    /// element has to be moved.
    pub(super) fn update(&mut self, marks: &[Mark]) {
        let mut old = std::mem::take(&mut self.marks).into_iter();
        for mark in marks {
            // A plain link and the arrow of a message have one subject, and places far apart.
            let is_same = |it: &PaintedMark| {
                it.mark.subject == mark.subject
                    && (it.mark.shapes.len() == 1) == (mark.shapes.len() == 1)
            };
            let kept = old.as_slice().iter().position(is_same).and_then(|place| old.nth(place));
            let mut painted = kept.unwrap_or_else(|| {
                let next = old.as_slice().first().map(|it| &it.group.element);
                let group = KeptElement::new(&self.group, next, shapes::group(mark));
                PaintedMark { mark: mark.clone(), group, elements: Vec::new() }
            });
            if painted.mark != *mark || painted.elements.is_empty() {
                painted.update(&self.group, mark);
            }
            self.marks.push(painted);
        }
    }
}

impl PaintedMark {
    /// Shapes are placed from the origin of their mark: one that moves changes a single attribute.
    fn update(&mut self, layer: &Element, mark: &Mark) {
        let origin: Point = shapes::origin(mark);
        let stays = shapes::origin(&self.mark) == origin;
        self.group.update(layer, shapes::group(mark));
        self.elements.truncate(mark.shapes.len());
        for (place, shape) in mark.shapes.iter().enumerate() {
            let before = self.mark.shapes.get(place).filter(|_| place < self.elements.len());
            if stays && before == Some(shape) {
                continue;
            }
            let (parent, description) = (&self.group.element, shapes::describe(shape, origin));
            match self.elements.get_mut(place) {
                Some(element) => element.update(parent, description),
                None => self.elements.push(KeptElement::new(parent, None, description)),
            }
            let element = &self.elements[place].element;
            match (shape, before) {
                (Shape::Text(_, text, ..), Some(Shape::Text(_, old, ..))) if text == old => {}
                (Shape::Sign(_, sign, _), Some(Shape::Sign(_, old, _))) if sign == old => {}
                (Shape::Text(_, text, ..), _) => set_text(element, text),
                // A sign is compiled into the program, and the only markup here.
                (Shape::Sign(_, sign, _), _) => element.set_inner_html(sign),
                (Shape::Box(..) | Shape::Path(..), _) => {}
            }
        }
        self.mark = mark.clone();
    }
}
