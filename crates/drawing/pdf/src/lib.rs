//! Paints a picture as a vector PDF of one page, for LaTeX.
//!
//! The page has the size of the picture. The caller chooses the fonts, with a [`Typesetter`].

#![forbid(unsafe_code)]

mod bundled;
mod icons;
mod stencils;
mod text;

pub use stencils::{Lettering, Stencils};

use faultline_lab::drawing::{DASHES, FAINT_OPACITY, Still, Style, Theme, opacity_of};
use faultline_picture::{Font, Paint, Point, Rect, Shape};
use kurbo::{BezPath, PathEl, QuadBez, Shape as _};
use pdf_writer::types::{LineCapStyle, LineJoinStyle};
use pdf_writer::{Content, Name, Pdf, Ref, TextStr};
pub use text::StandardFonts;

/// A pixel is 1/96 of an inch, and a point 1/72.
const POINTS_PER_PIXEL: f32 = 0.75;
/// How far a curve may be from the arc that it replaces, in pixels.
const TOLERANCE: f64 = 0.02;

/// A PDF file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Document {
    /// Its content.
    pub bytes: Vec<u8>,
    /// The characters that the fonts lack, each once. They are drawn as question marks.
    pub missing: String,
}

/// Writes the texts of a page, and then the fonts that these need.
pub trait Typesetter {
    /// Draws one line so that it fills the rectangle. The y axis points down.
    fn draw(&mut self, content: &mut Content, rect: Rect, text: &str, font: Font);
    /// Writes the fonts with numbers from `next` on, and returns their names in the content.
    fn write_fonts(&mut self, pdf: &mut Pdf, next: &mut Ref) -> Vec<(String, Ref)>;
    /// The same for the images that it has drawn instead of texts.
    fn write_images(&mut self, _pdf: &mut Pdf, _next: &mut Ref) -> Vec<(String, Ref)> {
        Vec::new()
    }
    /// The characters that no font had, each once.
    fn missing(&self) -> String;
}

/// Paints a picture in this style, with the fonts of a typesetter.
#[must_use]
pub fn paint(still: &Still, style: Style, typesetter: &mut dyn Typesetter) -> Document {
    let picture = still.picture(style);
    let size = picture.size * POINTS_PER_PIXEL;
    let mut page =
        Page { content: Content::new(), theme: style.theme, opacities: Vec::new(), typesetter };
    // The y axis of a picture points down.
    page.content.transform([POINTS_PER_PIXEL, 0.0, 0.0, -POINTS_PER_PIXEL, 0.0, size.y]);
    page.content.set_line_cap(LineCapStyle::RoundCap).set_line_join(LineJoinStyle::RoundJoin);
    if let Some(background) = style.background() {
        page.set_fill(background);
        page.content.rect(0.0, 0.0, picture.size.x, picture.size.y).fill_nonzero();
    }
    for mark in &picture.marks {
        for (index, shape) in mark.shapes.iter().enumerate() {
            page.draw(shape, opacity_of(mark) * mark.opacity(index));
        }
    }
    page.into_document(size, &still.heading)
}

/// What has been drawn, and the resources that it needs.
struct Page<'a> {
    content: Content,
    theme: Theme,
    /// Each pair has the opacity of areas and that of lines.
    opacities: Vec<[f32; 2]>,
    typesetter: &'a mut dyn Typesetter,
}

impl Page<'_> {
    fn draw(&mut self, shape: &Shape, opacity: f32) {
        let is_faint =
            matches!(shape, Shape::Box(.., paint) | Shape::Path(_, paint) if paint.is_faint);
        self.content.save_state();
        self.set_opacities([if is_faint { opacity * FAINT_OPACITY } else { opacity }, opacity]);
        match shape {
            Shape::Box(rect, radius, paint) => self.draw_path(&rounded(*rect, *radius), *paint),
            Shape::Path(points, paint) => {
                let points = points.iter().map(|point| (point.x.into(), point.y.into()));
                self.draw_path(&polyline(points), *paint);
            }
            Shape::Text(rect, text, font, colour) => {
                self.set_fill(self.theme.value(*colour));
                self.typesetter.draw(&mut self.content, *rect, text, *font);
            }
            Shape::Sign(rect, elements, colour) => {
                let scale = rect.size().x / icons::SIZE;
                self.content.transform([scale, 0.0, 0.0, scale, rect.left, rect.top]);
                self.set_stroke(self.theme.value(*colour), icons::LINE_WIDTH);
                for outline in icons::outlines(elements).flatten() {
                    self.add_path(&outline);
                    self.content.stroke();
                }
            }
        }
        self.content.restore_state();
    }

    fn draw_path(&mut self, path: &BezPath, paint: Paint) {
        if path.is_empty() {
            return;
        }
        if let Some(colour) = paint.fill {
            self.set_fill(self.theme.value(colour));
        }
        if let Some((colour, width)) = paint.stroke {
            self.set_stroke(self.theme.value(colour), width);
        }
        if paint.is_dashed {
            self.content.set_dash_pattern(DASHES, 0.0);
        }
        self.add_path(path);
        match (paint.fill, paint.stroke) {
            (Some(_), Some(_)) => self.content.fill_nonzero_and_stroke(),
            (Some(_), None) => self.content.fill_nonzero(),
            (None, Some(_)) => self.content.stroke(),
            (None, None) => self.content.end_path(),
        };
    }

    fn add_path(&mut self, path: &BezPath) {
        let round = |value: f64| (value * 100.0).round() as f32 / 100.0;
        let curve = |content: &mut Content, points: [kurbo::Point; 3]| {
            let [(x1, y1), (x2, y2), (x, y)] = points.map(|it| (round(it.x), round(it.y)));
            content.cubic_to(x1, y1, x2, y2, x, y);
        };
        let mut from = kurbo::Point::ZERO;
        for element in path.iter() {
            match element {
                PathEl::MoveTo(to) => _ = self.content.move_to(round(to.x), round(to.y)),
                PathEl::LineTo(to) => _ = self.content.line_to(round(to.x), round(to.y)),
                PathEl::QuadTo(control, to) => {
                    let cubic = QuadBez::new(from, control, to).raise();
                    curve(&mut self.content, [cubic.p1, cubic.p2, to]);
                }
                PathEl::CurveTo(first, second, to) => curve(&mut self.content, [first, second, to]),
                PathEl::ClosePath => _ = self.content.close_path(),
            }
            from = element.end_point().unwrap_or(from);
        }
    }

    fn set_fill(&mut self, colour: &str) {
        let [red, green, blue] = channels(colour);
        self.content.set_fill_rgb(red, green, blue);
    }

    fn set_stroke(&mut self, colour: &str, width: f32) {
        let [red, green, blue] = channels(colour);
        self.content.set_stroke_rgb(red, green, blue).set_line_width(width);
    }

    fn set_opacities(&mut self, pair: [f32; 2]) {
        if pair == [1.0; 2] {
            return;
        }
        let index = self.opacities.iter().position(|known| *known == pair).unwrap_or_else(|| {
            self.opacities.push(pair);
            self.opacities.len() - 1
        });
        self.content.set_parameters(Name(opacity_name(index).as_bytes()));
    }

    fn into_document(self, size: Point, title: &str) -> Document {
        let mut next = Ref::new(1);
        let [catalog, tree, page, content, info] = [(); 5].map(|()| next.bump());
        let mut pdf = Pdf::new();
        // pdfLaTeX warns of a figure whose version is newer than its own.
        pdf.set_version(1, 4);
        pdf.catalog(catalog).pages(tree);
        pdf.pages(tree).kids([page]).count(1);
        pdf.document_info(info).title(TextStr(title));
        pdf.stream(content, &self.content.finish());
        let (fonts, mut states) = (self.typesetter.write_fonts(&mut pdf, &mut next), Vec::new());
        let images = self.typesetter.write_images(&mut pdf, &mut next);
        for (index, [area, line]) in self.opacities.into_iter().enumerate() {
            let id = next.bump();
            pdf.ext_graphics(id).non_stroking_alpha(area).stroking_alpha(line);
            states.push((opacity_name(index), id));
        }
        {
            let mut page = pdf.page(page);
            page.parent(tree).contents(content);
            page.media_box(pdf_writer::Rect::new(0.0, 0.0, size.x, size.y));
            let mut resources = page.resources();
            resources.fonts().pairs(fonts.iter().map(|(name, id)| (Name(name.as_bytes()), *id)));
            if !images.is_empty() {
                let images = images.iter().map(|(name, id)| (Name(name.as_bytes()), *id));
                resources.x_objects().pairs(images);
            }
            let states = states.iter().map(|(name, id)| (Name(name.as_bytes()), *id));
            resources.ext_g_states().pairs(states);
        }
        Document { bytes: pdf.finish(), missing: self.typesetter.missing() }
    }
}

fn opacity_name(index: usize) -> String {
    format!("Opacity{index}")
}

/// Red, green and blue of a colour such as `#7c3aed`, each from 0 to 1.
fn channels(colour: &str) -> [f32; 3] {
    let number = u32::from_str_radix(&colour[1..], 16).expect("a theme writes colours as #rrggbb");
    let [_, channels @ ..] = number.to_be_bytes();
    channels.map(|channel| f32::from(channel) / 255.0)
}

fn rounded(Rect { left, top, right, bottom }: Rect, radius: f32) -> BezPath {
    let [left, top, right, bottom, radius] = [left, top, right, bottom, radius].map(f64::from);
    kurbo::RoundedRect::new(left, top, right, bottom, radius).to_path(TOLERANCE)
}

fn polyline(points: impl IntoIterator<Item = (f64, f64)>) -> BezPath {
    let mut points = points.into_iter().map(kurbo::Point::from);
    points.next().map(PathEl::MoveTo).into_iter().chain(points.map(PathEl::LineTo)).collect()
}
