//! Creates SVG elements and changes their attributes.

use crate::diagram::geometry::Point;
use web_sys::{Element, HtmlElement};

/// Adds a new SVG element at the end of `parent`.
pub(crate) fn add_element(parent: &Element, name: &str, class: &str) -> Element {
    const NAMESPACE: &str = "http://www.w3.org/2000/svg";
    let document = parent.owner_document().expect("every element of the page has a document");
    let element = document
        .create_element_ns(Some(NAMESPACE), name)
        .expect("the name of every SVG element used here is valid");
    if !class.is_empty() {
        set(&element, "class", class);
    }
    // Fails only if the parent cannot have children; it is always a group or the diagram.
    let _ = parent.append_child(&element);
    element
}

/// Sets an attribute.
pub(crate) fn set(element: &Element, name: &str, value: &str) {
    // Fails only for invalid attribute names.
    let _ = element.set_attribute(name, value);
}

/// Sets an attribute to a number.
pub(crate) fn set_number(element: &Element, name: &str, value: f32) {
    let mut text = String::new();
    write_number(&mut text, value);
    set(element, name, &text);
}

/// Moves a group to a point.
pub(crate) fn move_to(element: &Element, place: Point) {
    let mut text = String::from("translate(");
    write_number(&mut text, place.x);
    text.push(' ');
    write_number(&mut text, place.y);
    text.push(')');
    set(element, "transform", &text);
}

/// Moves an HTML element to a point of the diagram.
pub(crate) fn move_html(element: &HtmlElement, place: Point) {
    let mut text = String::from("translate(");
    write_number(&mut text, place.x);
    text.push_str("px,");
    write_number(&mut text, place.y);
    text.push_str("px)");
    // Fails only for read-only properties.
    let _ = element.style().set_property("transform", &text);
}

/// Sets both ends of a line.
pub(crate) fn set_ends(element: &Element, start: Point, end: Point) {
    set_number(element, "x1", start.x);
    set_number(element, "y1", start.y);
    set_number(element, "x2", end.x);
    set_number(element, "y2", end.y);
}

/// The `d` attribute of a path through all of `points`.
pub(crate) fn path(points: &[Point], closed: bool) -> String {
    let mut text = String::new();
    for (index, point) in points.iter().enumerate() {
        text.push(if index == 0 { 'M' } else { 'L' });
        write_number(&mut text, point.x);
        text.push(' ');
        write_number(&mut text, point.y);
    }
    if closed {
        text.push('Z');
    }
    text
}

/// Writes a number with at most one decimal place, which is precise enough.
pub(crate) fn write_number(text: &mut String, value: f32) {
    // As a whole number it is finite, and has no negative zero.
    let tenths = (value * 10.0).round() as i32;
    text.push_str(&(f64::from(tenths) / 10.0).to_string());
}

/// Adds a class or removes it.
pub(crate) fn toggle(element: &Element, class: &str, on: bool) {
    // Fails only for invalid class names.
    let _ = element.class_list().toggle_with_force(class, on);
}

/// The class for the colour of a side of a partition. There are four colours, which repeat.
pub(crate) fn side_class(side: usize) -> &'static str {
    ["side-0", "side-1", "side-2", "side-3"][side % 4]
}

/// The class for the colour of a term. There are six colours, which repeat.
pub(crate) fn hue(number: u64) -> &'static str {
    ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"][(number % 6) as usize]
}

#[cfg(test)]
mod tests {
    #[test]
    fn numbers_have_one_decimal_place() {
        let text = |value| {
            let mut text = String::new();
            super::write_number(&mut text, value);
            text
        };
        assert_eq!(text(-0.26), "-0.3");
        assert_eq!(text(12.0), "12");
        assert_eq!(text(2.64), "2.6");
        assert_eq!([-0.04, f32::NAN].map(text), ["0", "0"]);
    }
}
