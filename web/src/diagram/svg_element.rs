//! Creates SVG elements and changes their attributes.

use crate::diagram::geometry::{Point, Rect};
use web_sys::{Element, HtmlElement};

/// The name of an element and its attributes. Elements of one name have the same attributes in the
/// same order, and one that is empty is not set.
pub(crate) type Description = (&'static str, Vec<(&'static str, String)>);

/// An element that knows its attributes, so that only changes reach the browser. It leaves the
/// document when it is dropped.
pub(crate) struct KeptElement {
    pub(crate) element: Element,
    shown: Description,
}

impl KeptElement {
    /// Adds an element to `parent`: before `next`, or else at the end.
    pub(crate) fn new(parent: &Element, next: Option<&Element>, wanted: Description) -> Self {
        let element = new_element(wanted.0);
        for (name, value) in wanted.1.iter().filter(|(_, value)| !value.is_empty()) {
            set(&element, name, value);
        }
        // Fails only if `next` is not a child of the parent.
        let _ = parent.insert_before(&element, next.map(AsRef::as_ref));
        Self { element, shown: wanted }
    }

    /// Changes the attributes. An element of another name takes the place of this one.
    pub(crate) fn update(&mut self, parent: &Element, wanted: Description) {
        if wanted.0 != self.shown.0 {
            *self = Self::new(parent, Some(&self.element), wanted);
            return;
        }
        for ((name, value), (_, shown)) in wanted.1.iter().zip(&self.shown.1) {
            if value.is_empty() && !shown.is_empty() {
                // Fails for no name.
                let _ = self.element.remove_attribute(name);
            } else if value != shown {
                set(&self.element, name, value);
            }
        }
        self.shown = wanted;
    }
}

impl Drop for KeptElement {
    fn drop(&mut self) {
        self.element.remove();
    }
}

/// Makes the children of `parent` what these descriptions say.
pub(crate) fn keep_all(kept: &mut Vec<KeptElement>, parent: &Element, wanted: Vec<Description>) {
    kept.truncate(wanted.len());
    for (place, description) in wanted.into_iter().enumerate() {
        match kept.get_mut(place) {
            Some(element) => element.update(parent, description),
            None => kept.push(KeptElement::new(parent, None, description)),
        }
    }
}

fn new_element(name: &str) -> Element {
    gloo::utils::document()
        .create_element_ns(Some("http://www.w3.org/2000/svg"), name)
        .expect("the name of every SVG element used here is valid")
}

/// Adds a new SVG element at the end of `parent`.
pub(crate) fn add_element(parent: &Element, name: &str, class: &str) -> Element {
    let element = new_element(name);
    set(&element, "class", class);
    // Fails only if the parent cannot have children; it is always a group or the diagram.
    let _ = parent.append_child(&element);
    element
}

/// Sets an attribute.
pub(crate) fn set(element: &Element, name: &str, value: &str) {
    // Fails only for invalid attribute names.
    let _ = element.set_attribute(name, value);
}

/// Sets the text of an element that has no other children. The node of the text stays, so that the
/// browser need not find its style and its box again.
pub(crate) fn set_text(element: &Element, text: &str) {
    match element.first_child() {
        Some(node) if !text.is_empty() => node.set_node_value(Some(text)),
        _ => element.set_text_content(Some(text)),
    }
}

/// Moves an HTML element to a point of the diagram.
pub(crate) fn move_html(element: &HtmlElement, place: Point) {
    element.style().set_css_text(&fill_in("transform:translate(#px,#px)", &[place.x, place.y]));
}

/// The attributes of a rectangle with round corners.
pub(crate) fn rect_attributes(rect: Rect, radius: f32) -> Vec<(&'static str, String)> {
    vec![
        ("x", number(rect.left)),
        ("y", number(rect.top)),
        ("width", number(rect.size().x.max(0.0))),
        ("height", number(rect.size().y.max(0.0))),
        ("rx", number(radius.max(0.0))),
    ]
}

/// The coordinates of all of `points`, seen from `origin`.
pub(crate) fn point_list(points: &[Point], origin: Point) -> String {
    let mut text = String::new();
    for point in points {
        write_number(&mut text, point.x - origin.x);
        text.push(',');
        write_number(&mut text, point.y - origin.y);
        text.push(' ');
    }
    text.pop();
    text
}

/// A pattern with a number in the place of each `#`.
pub(crate) fn fill_in(pattern: &str, numbers: &[f32]) -> String {
    let (mut text, mut numbers) = (String::new(), numbers.iter());
    for letter in pattern.chars() {
        match letter {
            '#' => write_number(&mut text, numbers.next().copied().unwrap_or_default()),
            letter => text.push(letter),
        }
    }
    text
}

/// A number as [`write_number`] writes it.
pub(crate) fn number(value: f32) -> String {
    fill_in("#", &[value])
}

/// Writes a number with at most one decimal place, which is precise enough.
pub(crate) fn write_number(text: &mut String, value: f32) {
    fn write_digits(text: &mut String, number: u32) {
        if number >= 10 {
            write_digits(text, number / 10);
        }
        text.push(char::from(b'0' + (number % 10) as u8));
    }
    // As a whole number it is finite, and has no negative zero.
    let tenths = (value.abs() * 10.0 + 0.5) as u32;
    if value < 0.0 && tenths > 0 {
        text.push('-');
    }
    write_digits(text, tenths / 10);
    if !tenths.is_multiple_of(10) {
        text.push('.');
        write_digits(text, tenths % 10);
    }
}

/// Adds a class or removes it.
pub(crate) fn toggle(element: &Element, class: &str, on: bool) {
    // Fails only for invalid class names.
    let _ = element.class_list().toggle_with_force(class, on);
}

/// The class for the colour of a term. There are six colours, which repeat.
pub(crate) fn hue(number: u64) -> &'static str {
    ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"][(number % 6) as usize]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_one_decimal_place() {
        assert_eq!([-0.26, 120.0, 2.64].map(number), ["-0.3", "120", "2.6"]);
        assert_eq!([-0.04, f32::NAN].map(number), ["0", "0"]);
        assert_eq!(fill_in("M# #h0", &[9.96, -10.5]), "M10 -10.5h0");
    }
}
