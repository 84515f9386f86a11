//! Paints a picture with the bundled typeface and the fonts of the system: as pixels, or as a PDF
//! that embeds them.
//!
//! Only the terminal uses it. **The page never links this crate**, because a browser has fonts and
//! draws SVG itself.

#![forbid(unsafe_code)]

mod embedded_fonts;
mod fonts;
mod text_runs;
mod typeface;

pub use fonts::Fonts;
pub use typeface::svg;

use embedded_fonts::EmbeddedFonts;
use faultline_lab::drawing::{Still, Style};
use resvg::tiny_skia::{Pixmap, Transform};

/// How many pixels a PNG has for each pixel of the picture, across and down.
const SHARPNESS: f32 = 2.0;
/// A larger PNG is made less sharp.
const PIXELS_MAX: u32 = 40_000_000;

/// A picture as a PDF. Without any font it has the standard fonts of PDF.
#[must_use]
pub fn pdf(still: &Still, style: Style, fonts: &mut Fonts) -> faultline_pdf::Document {
    if fonts.is_empty() {
        return faultline_pdf::paint(still, style, &mut faultline_pdf::StandardFonts::default());
    }
    faultline_pdf::paint(still, style, &mut EmbeddedFonts::new(fonts))
}

/// One of our SVG pictures as a PNG.
///
/// # Errors
/// If there is no font, or the picture has no size that a PNG can have.
pub fn png(svg: &str, fonts: &mut Fonts) -> Result<Vec<u8>, String> {
    let tree = fonts.read(svg)?;
    let (width, height) = (tree.size().width(), tree.size().height());
    let scale = SHARPNESS.min((PIXELS_MAX as f32 / (width * height)).sqrt());
    let size = [width, height].map(|length| (length * scale).round() as u32);
    rasterise(&tree, size)?.encode_png().map_err(|error| error.to_string())
}

/// Red, green, blue and alpha of each pixel of an opaque picture, which is scaled to this size.
///
/// # Errors
/// As of [`png`].
pub fn pixels(svg: &str, size: [u16; 2], fonts: &mut Fonts) -> Result<Vec<u8>, String> {
    Ok(rasterise(&fonts.read(svg)?, size.map(u32::from))?.take())
}

fn rasterise(tree: &resvg::usvg::Tree, [width, height]: [u32; 2]) -> Result<Pixmap, String> {
    let mut pixmap = Pixmap::new(width, height).ok_or("the picture is too large for pixels")?;
    let size = tree.size();
    let scale = Transform::from_scale(width as f32 / size.width(), height as f32 / size.height());
    resvg::render(tree, scale, &mut pixmap.as_mut());
    Ok(pixmap)
}
