//! Exports the diagram as an SVG file, with its title above it and what just happened below. The
//! styles of the style sheets are copied onto each element.

use super::plain_colour::{opacity_text, plain_colour};
use super::set;
use faultline_lab::export_text::{plain_line, shortened};
use wasm_bindgen::JsCast;
use web_sys::{Element, Node, XmlSerializer};

/// The styles that are copied as they are.
const STYLES: [&str; 11] = [
    "font-family",
    "font-size",
    "font-weight",
    "opacity",
    "paint-order",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-width",
    "text-anchor",
    "visibility",
];

/// The height of the title, and that of a line of the text below, in pixels.
const TITLE_HEIGHT: f64 = 44.0;
const LINE_HEIGHT: f64 = 24.0;
/// The width of a letter of the text, and of the title, on average.
const LETTER_WIDTH: f64 = 7.6;
const TITLE_LETTER_WIDTH: f64 = 10.5;

/// The diagram as an SVG file that needs no other file; empty if the browser does not allow it.
pub(crate) fn svg(picture: &Element, title: &str, text: &str) -> String {
    let Ok(copy) = picture.clone_node_with_deep(true) else { return String::new() };
    let copy: Element = copy.unchecked_into();
    inline_styles(picture, &copy);
    let (width, height) =
        (f64::from(picture.client_width().max(1)), f64::from(picture.client_height()));
    let number = |value: f64| (value as i32).to_string();
    let lines = lines(text, (width / LETTER_WIDTH) as usize);
    let whole = TITLE_HEIGHT + height + LINE_HEIGHT * (lines.len() as f64 + 0.5);
    set(&copy, "width", &number(width));
    set(&copy, "height", &number(whole));
    let top = number(-TITLE_HEIGHT);
    set(&copy, "viewBox", &["0 ", &top, " ", &number(width), " ", &number(whole)].concat());
    let stage = picture.parent_element();
    let add_text = |text: &str, y: f64, size: &str| {
        let line = super::add_element(&copy, "text", "");
        line.set_text_content(Some(text));
        set(&line, "x", "16");
        set(&line, "y", &number(y));
        set(&line, "font-size", size);
        set_paint(&line, "fill", &style_of(stage.as_ref(), "color"), 1.0);
        set(&line, "text-anchor", "start");
    };
    add_text(&shortened(title, (width / TITLE_LETTER_WIDTH) as usize), -15.0, "19");
    for (place, line) in (1..).zip(&lines) {
        add_text(line, height + LINE_HEIGHT * f64::from(place), "15");
    }
    let ground = super::add_element(&copy, "rect", "");
    set(&ground, "y", &top);
    set(&ground, "width", "100%");
    set(&ground, "height", "100%");
    set_paint(&ground, "fill", &style_of(stage.as_ref(), "background-color"), 1.0);
    // Fails only if the reference node is not a child.
    let _ = copy.insert_before(&ground, copy.first_child().as_ref());
    // HTML has entities such as `&nbsp;` that XML lacks. Neither serializer leaves out the
    // characters that XML forbids.
    let xml = XmlSerializer::new().and_then(|serializer| serializer.serialize_to_string(&copy));
    plain_line(&xml.unwrap_or_default())
}

/// A text in lines of at most so many letters.
fn lines(text: &str, letters_max: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < letters_max => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// Copies the styles of `original` and of everything in it onto `copy`.
fn inline_styles(original: &Element, copy: &Element) {
    for name in STYLES {
        set(copy, name, &style_of(Some(original), name));
    }
    for name in ["fill", "stroke"] {
        let opacity = js_sys::parse_float(&style_of(Some(original), &[name, "-opacity"].concat()));
        set_paint(copy, name, &style_of(Some(original), name), opacity);
    }
    // The classes have no meaning outside the page.
    let _ = copy.remove_attribute("class");
    let (mut one, mut other) = (original.first_element_child(), copy.first_element_child());
    while let (Some(source), Some(target)) = (one, other) {
        (one, other) = (source.next_element_sibling(), target.next_element_sibling());
        if style_of(Some(&source), "display") == "none" {
            let gone: &Node = target.as_ref();
            let _ = copy.remove_child(gone);
        } else {
            inline_styles(&source, &target);
        }
    }
}

/// Sets `fill` or `stroke` to a computed colour. Its transparency goes into the opacity.
fn set_paint(element: &Element, name: &str, computed: &str, opacity: f64) {
    let (colour, alpha) = plain_colour(computed).unwrap_or_else(|| (computed.to_owned(), 1.0));
    set(element, name, &colour);
    set(element, &[name, "-opacity"].concat(), &opacity_text(opacity * alpha));
}

fn style_of(element: Option<&Element>, name: &str) -> String {
    let style = element
        .and_then(|element| gloo::utils::window().get_computed_style(element).ok().flatten());
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}
