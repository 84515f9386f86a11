//! Saves a picture as a PDF. The browser draws the lines that the standard fonts cannot write.

use super::film_file::{new_context, read_pixels};
use super::{LatinFaces, call, save};
use crate::base::words;
use faultline_lab::drawing::{Still, Style};
use faultline_pdf::{Document, Lettering, StandardFonts, Stencils};
use faultline_picture::{FONT_FAMILY, TextLine};
use js_sys::Reflect;
use wasm_bindgen::JsValue;

pub(super) fn save_pdf(
    name: &str,
    still: &Still,
    style: Style,
    faces: LatinFaces,
) -> Result<(), String> {
    let fonts = faces.map(StandardFonts::with_bundled).unwrap_or_default();
    let mut typesetter = Stencils::new(fonts, |line: &Lettering| draw(line).ok());
    let Document { bytes, missing, .. } = faultline_pdf::paint(still, style, &mut typesetter);
    if !missing.is_empty() {
        return Err(words::say("page-share-pdf-missing", &[("characters", missing.into())]));
    }
    save("application/pdf", name, &bytes).ok_or_else(|| words::plain("page-cannot-save"))
}

fn draw(lettering: &Lettering) -> Result<Vec<u8>, JsValue> {
    let Lettering { text, is_bold, font_size, baseline, canvas } = lettering;
    let (context, line, width) = (new_context(*canvas)?, TextLine::new(text), canvas[0]);
    let font = format!("{} {font_size}px {FONT_FAMILY}", if *is_bold { "bold" } else { "normal" });
    let (side, start) = if line.is_right_to_left { ("right", width) } else { ("left", 0) };
    Reflect::set(&context, &"font".into(), &font.into())?;
    Reflect::set(&context, &"textAlign".into(), &side.into())?;
    let arguments: [JsValue; 4] =
        [line.text.as_ref().into(), start.into(), (*baseline).into(), width.into()];
    call(&context, "fillText", &arguments.each_ref())?;
    read_pixels(&context, *canvas)
}
