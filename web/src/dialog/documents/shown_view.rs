//! What the page shows of a run, as SVG: the stage as it is zoomed, and the view below it.
//!
//! That view is copied from the document as the browser has laid it out, so every kind of view is
//! exported with the part, the metric or the other run that the user has chosen.

use super::{call, get};
use crate::dialog::picture_export::still;
use crate::state::lab_handle::LabHandle;
use faultline_lab::drawing::{STAGE_SIZE, Style};
use faultline_picture::{FONT_FAMILY, Point, Rect};
use faultline_scenario::export_text::xml_text;
use gloo::utils::{document, window};
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CssStyleDeclaration, Element};

/// What is no part of a picture.
const LEFT_OUT: &str = ".zoom, .pointed, .visually-hidden, .save-chart, .search button, option, \
                        input:not([type=text])";
/// The space around a part of the page.
const MARGIN: f32 = 16.0;
/// The elements of SVG that draw, their attributes that say where, and the styles that say how.
const SHAPES: &str = "path, line, rect, circle, ellipse, polyline, polygon, text";
const GEOMETRY: &str =
    "d x y dx dy x1 y1 x2 y2 cx cy r rx ry width height points textLength lengthAdjust";
const STYLES: &str = "stroke-width stroke-dasharray stroke-linecap stroke-linejoin vector-effect \
                      font-size font-weight text-anchor dominant-baseline paint-order";

/// See [`super::DocumentsChunk`].
pub(super) fn svg(lab: &LabHandle, style: Style) -> String {
    let viewport = lab.with_painter(|painter| painter.viewport);
    let size = viewport.map_or(STAGE_SIZE, |viewport| viewport.picture_size());
    let in_sight = viewport.map_or(Rect::at(Point::default(), size), |it| it.in_sight());
    let below = document().query_selector(".lower-view, .why").ok().flatten();
    let below = below
        .filter(|view| view.client_width() > 0)
        .map(|view| copy_view(&view, style.has_background));
    let below = below.as_ref().map(|(svg, size)| (svg.as_str(), *size));
    still(lab).svg_of_part(in_sight, below, style)
}

/// See [`super::DocumentsChunk`].
pub(super) fn part(element: &Element) -> String {
    let (content, size) = copy_view(element, true);
    let Point { x: width, y: height } = size + Point::new(MARGIN, MARGIN) * 2.0;
    let ground = style_of(&gloo::utils::body()).map(|it| paint(&it, "fill", "background-color"));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <rect width=\"100%\" height=\"100%\"{}/>\
         <g transform=\"translate({MARGIN} {MARGIN})\">{content}</g></svg>\n",
        ground.unwrap_or_default(),
    )
}

fn copy_view(view: &Element, has_background: bool) -> (String, Point) {
    let place = place_of(view);
    let mut svg = format!(
        "<g transform=\"translate({:.1} {:.1})\" font-family=\"{FONT_FAMILY}\">\n",
        -place.left, -place.top,
    );
    if has_background && let Some(style) = style_of(&gloo::utils::body()) {
        let ground = paint(&style, "fill", "background-color");
        svg += &format!("<rect {}{ground}/>\n", rect_attributes(place));
        copy(view, 1.0, &mut svg);
    } else {
        for child in Array::from(&get(view, "children")).iter() {
            copy(child.unchecked_ref(), 1.0, &mut svg);
        }
    }
    (svg + "</g>\n", place.size())
}

/// Copies an element with all that is in it, in the coordinates of the window.
fn copy(element: &Element, opacity: f32, svg: &mut String) {
    let Some(style) = style_of(element) else { return };
    let is =
        |selector: &str| call(element, "matches", &[&selector.into()]).is_ok_and(|it| it == true);
    if is(LEFT_OUT) || value(&style, "display") == "none" || value(&style, "visibility") == "hidden"
    {
        return;
    }
    let opacity = opacity * value(&style, "opacity").parse().unwrap_or(1.0);
    if is(SHAPES) {
        return copy_shape(element, &style, opacity, svg);
    }
    let place = place_of(element);
    let clips = !is("svg *") && value(&style, "overflow-x") != "visible";
    if !is("svg *") {
        copy_box(place, &style, svg);
    }
    if is("select, input") {
        let chosen = match is("input") {
            true => get(element, "value"),
            false => get(&get(&get(element, "selectedOptions"), "0"), "text"),
        };
        let inside = Rect { left: place.left + 8.0, ..place };
        return copy_text(&chosen.as_string().unwrap_or_default(), inside, false, &style, svg);
    }
    if clips {
        let Point { x: width, y: height } = place.size();
        let view_box = format!("{:.1} {:.1} {width:.1} {height:.1}", place.left, place.top);
        *svg += &format!("<svg {} viewBox=\"{view_box}\">\n", rect_attributes(place));
    }
    for child in Array::from(&get(element, "childNodes")).iter() {
        match child.dyn_ref::<Element>() {
            Some(child) => copy(child, opacity, svg),
            None => copy_words(&child, &style, svg).unwrap_or_default(),
        }
    }
    svg.push_str(if clips { "</svg>\n" } else { "" });
}

fn copy_shape(shape: &Element, style: &CssStyleDeclaration, opacity: f32, svg: &mut String) {
    let name = get(shape, "localName").as_string().unwrap_or_default();
    let matrix = call(shape, "getScreenCTM", &[]).unwrap_or_default();
    let part = |name| format!("{:.4}", get(&matrix, name).as_f64().unwrap_or_default());
    let matrix = ["a", "b", "c", "d", "e", "f"].map(part).join(" ");
    *svg += &format!("<{name} transform=\"matrix({matrix})\" opacity=\"{opacity:.2}\"");
    let geometry = GEOMETRY.split(' ').filter_map(|key| Some((key, geometry_of(shape, key)?)));
    for (key, value) in geometry.chain(STYLES.split(' ').map(|key| (key, value(style, key)))) {
        *svg += &format!(" {key}=\"{}\"", xml_text(&value));
    }
    let text = xml_text(&get(shape, "textContent").as_string().unwrap_or_default());
    let paints = paint(style, "fill", "fill") + &paint(style, "stroke", "stroke");
    *svg += &format!("{paints}>{text}</{name}>\n");
}

/// An attribute of a shape. A percentage becomes a number, because the copy has another size.
fn geometry_of(shape: &Element, key: &str) -> Option<String> {
    let written = shape.get_attribute(key)?;
    if !written.ends_with('%') {
        return Some(written);
    }
    // A text has a list of lengths, and any other shape has one.
    let lengths = get(&get(shape, key), "baseVal");
    let length = call(&lengths, "getItem", &[&0.into()]).unwrap_or(lengths);
    Some(format!("{:.1}", get(&length, "value").as_f64()?))
}

/// The ground of an element of HTML and its border, which may have only some sides.
fn copy_box(place: Rect, style: &CssStyleDeclaration, svg: &mut String) {
    let pixels = |name: &str| value(style, name).trim_end_matches("px").parse().unwrap_or(0.0_f32);
    let border = |side: &str| {
        let width = pixels(&format!("border-{side}-width"));
        let is_dashed = value(style, &format!("border-{side}-style")) == "dashed";
        let dashes = if is_dashed { " stroke-dasharray=\"4 3\"" } else { "" };
        let colour = paint(style, "stroke", &format!("border-{side}-color"));
        (width > 0.0).then(|| format!("{colour} stroke-width=\"{width:.1}\"{dashes}"))
    };
    let sides = ["top", "right", "bottom", "left"].map(border);
    let outline = sides[0].as_deref().filter(|_| sides.iter().all(|side| *side == sides[0]));
    let ground = paint(style, "fill", "background-color");
    if outline.is_some() || !ground.contains("none") {
        let radius = pixels("border-top-left-radius").min(place.size().y / 2.0);
        let (place, outline) = (rect_attributes(place), outline.unwrap_or_default());
        *svg += &format!("<rect {place} rx=\"{radius:.1}\"{ground}{outline}/>\n");
    }
    let Rect { left, top, right, bottom } = place;
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)];
    for (side, ends) in sides.iter().zip(corners.windows(2)).filter(|_| outline.is_none()) {
        if let (Some(side), [(x, y), (to_x, to_y)]) = (side, ends) {
            *svg += &format!("<path d=\"M{x:.1} {y:.1}L{to_x:.1} {to_y:.1}\"{side}/>\n");
        }
    }
}

/// The words of a text node, each where the browser has put it.
fn copy_words(
    node: &JsValue,
    style: &CssStyleDeclaration,
    svg: &mut String,
) -> Result<(), JsValue> {
    let text = get(node, "data").as_string().filter(|_| get(node, "nodeType") == 3.0);
    let (range, mut start) = (call(&document(), "createRange", &[])?, 0);
    for word in text.unwrap_or_default().split([' ', '\n']) {
        let end = start + word.encode_utf16().count() as u32;
        call(&range, "setStart", &[node, &start.into()])?;
        call(&range, "setEnd", &[node, &end.into()])?;
        copy_text(word, place_of(&range), true, style, svg);
        start = end + 1;
    }
    Ok(())
}

/// A text in the middle of the height of its place. One that `fills` it has that width in any font.
fn copy_text(text: &str, place: Rect, fills: bool, style: &CssStyleDeclaration, svg: &mut String) {
    if text.is_empty() || place.size().x <= 0.0 {
        return;
    }
    let size: f32 = value(style, "font-size").trim_end_matches("px").parse().unwrap_or(14.0);
    let (left, baseline, width) = (place.left, place.centre().y + size * 0.35, place.size().x);
    *svg += &format!("<text x=\"{left:.1}\" y=\"{baseline:.1}\" font-size=\"{size:.1}\"");
    if fills {
        *svg += &format!(" textLength=\"{width:.1}\" lengthAdjust=\"spacingAndGlyphs\"");
    }
    let (weight, colour) = (value(style, "font-weight"), paint(style, "fill", "color"));
    *svg += &format!(" font-weight=\"{weight}\"{colour}>{}</text>\n", xml_text(text));
}

/// The attribute `fill` or `stroke` with the colour of a property, as every reader of SVG knows it.
fn paint(style: &CssStyleDeclaration, attribute: &str, property: &str) -> String {
    let own_opacity = value(style, &[property, "-opacity"].concat()).parse().unwrap_or(1.0);
    match read_colour(&value(style, property)) {
        Some(([red, green, blue], opacity)) if opacity > 0.0 => format!(
            " {attribute}=\"#{red:02x}{green:02x}{blue:02x}\" {attribute}-opacity=\"{:.2}\"",
            opacity * own_opacity
        ),
        _ => format!(" {attribute}=\"none\""),
    }
}

/// Reads `rgba(1, 2, 3, 0.5)`, or `color(srgb 0.1 0.2 0.3 / 0.5)` of a colour that was mixed.
fn read_colour(text: &str) -> Option<([u8; 3], f32)> {
    let (kind, numbers) = text.split_once('(')?;
    let scale = if kind == "color" { 255.0 } else { 1.0 };
    let mut numbers = numbers.split([',', ' ', ')']).filter_map(|it| it.parse::<f32>().ok());
    let mut part = || Some((numbers.next()? * scale).round() as u8);
    let colour = [part()?, part()?, part()?];
    Some((colour, numbers.next().unwrap_or(1.0)))
}

fn style_of(element: &Element) -> Option<CssStyleDeclaration> {
    window().get_computed_style(element).ok()?
}

fn value(style: &CssStyleDeclaration, property: &str) -> String {
    style.get_property_value(property).unwrap_or_default()
}

/// Where an element or a range is in the window.
fn place_of(thing: &JsValue) -> Rect {
    let rect = call(thing, "getBoundingClientRect", &[]).unwrap_or_default();
    let [left, top, width, height] =
        ["x", "y", "width", "height"].map(|it| get(&rect, it).as_f64().unwrap_or_default() as f32);
    Rect::at(Point::new(left, top), Point::new(width, height))
}

fn rect_attributes(place: Rect) -> String {
    let (Rect { left, top, .. }, Point { x: width, y: height }) = (place, place.size());
    format!("x=\"{left:.1}\" y=\"{top:.1}\" width=\"{width:.1}\" height=\"{height:.1}\"")
}
