//! Lines that the standard fonts cannot write, as stencils of their glyphs (PDF 1.7, §8.9.6.2).
//!
//! A browser does not hand out the files of its fonts, but it draws any text on a canvas.

use crate::Typesetter;
use crate::text::{BASELINE, StandardFonts};
use faultline_picture::{Font, Rect};
use pdf_writer::{Content, Filter, Name, Pdf, Ref};

/// The dots of a stencil for each pixel of the picture, which makes 576 to the inch.
const SHARPNESS: f32 = 6.0;
/// A wider stencil is made less sharp, because browsers limit the size of a canvas.
const WIDTH_MAX: f32 = 16_000.0;
/// A dot is inked from this opacity on.
const INKED: u8 = 128;

/// A line to be drawn on a transparent canvas, across at most its width. All lengths are in dots.
#[derive(Clone, PartialEq, Debug)]
pub struct Lettering {
    /// Its characters.
    pub text: String,
    /// Whether it is bold.
    pub is_bold: bool,
    /// The size of its font.
    pub font_size: f32,
    /// How far its baseline is from the top.
    pub baseline: f32,
    /// The width and the height of the canvas.
    pub canvas: [u16; 2],
}

/// Uses the standard fonts, and stencils for the lines that need other characters.
pub struct Stencils<F> {
    standard: StandardFonts,
    draw: F,
    /// Each has its rows, with a bit for each dot that stays clear.
    stencils: Vec<(Lettering, Vec<u8>)>,
}

impl<F: FnMut(&Lettering) -> Option<Vec<u8>>> Stencils<F> {
    /// `draw` returns the red, green, blue and alpha of each dot of a line, row by row.
    pub fn new(standard: StandardFonts, draw: F) -> Self {
        Self { standard, draw, stencils: Vec::new() }
    }

    /// The index of the stencil for a line; `None` if it cannot be drawn.
    fn stencil_of(&mut self, lettering: Lettering) -> Option<usize> {
        self.stencils.iter().position(|(known, _)| *known == lettering).or_else(|| {
            let bits = bits(&(self.draw)(&lettering)?, lettering.canvas)?;
            self.stencils.push((lettering, bits));
            Some(self.stencils.len() - 1)
        })
    }
}

impl<F: FnMut(&Lettering) -> Option<Vec<u8>>> Typesetter for Stencils<F> {
    fn draw(&mut self, content: &mut Content, rect: Rect, text: &str, font: Font) {
        let (width, height) = (rect.size().x.max(1.0), 2.0 * font.size);
        let scale = SHARPNESS.min(WIDTH_MAX / width);
        let lettering = || Lettering {
            text: text.to_owned(),
            is_bold: font.is_bold,
            font_size: font.size * scale,
            baseline: font.size * (1.0 + BASELINE) * scale,
            canvas: [width, height].map(|length| (length * scale).ceil() as u16),
        };
        let stencil =
            (!StandardFonts::have(text)).then(lettering).and_then(|it| self.stencil_of(it));
        let Some(index) = stencil else { return self.standard.draw(content, rect, text, font) };
        let bottom = rect.centre().y + font.size;
        content.transform([width, 0.0, 0.0, -height, rect.left, bottom]);
        content.x_object(Name(name(index).as_bytes()));
    }

    fn write_fonts(&mut self, pdf: &mut Pdf, next: &mut Ref) -> Vec<(String, Ref)> {
        self.standard.write_fonts(pdf, next)
    }

    fn write_images(&mut self, pdf: &mut Pdf, next: &mut Ref) -> Vec<(String, Ref)> {
        let write = |(index, (lettering, bits)): (usize, &(Lettering, Vec<u8>))| {
            let (id, [width, height]) = (next.bump(), lettering.canvas.map(i32::from));
            let compressed = miniz_oxide::deflate::compress_to_vec_zlib(bits, 6);
            let mut image = pdf.image_xobject(id, &compressed);
            image.filter(Filter::FlateDecode);
            image.width(width).height(height).image_mask(true).bits_per_component(1);
            (name(index), id)
        };
        self.stencils.iter().enumerate().map(write).collect()
    }

    fn missing(&self) -> String {
        self.standard.missing()
    }
}

/// The rows of a stencil. No glyph reaches the top row, so if that has ink, the browser has hidden
/// its canvas from the page and returned other dots.
fn bits(dots: &[u8], canvas: [u16; 2]) -> Option<Vec<u8>> {
    let [width, height] = canvas.map(usize::from);
    let is_clear = |dot: &[u8; 4]| dot[3] < INKED;
    let (dots, _) = dots.as_chunks::<4>();
    if dots.len() != width * height || !dots.get(..width)?.iter().all(is_clear) {
        return None;
    }
    let byte = |eight: &[[u8; 4]]| {
        (0..8).fold(0, |byte, place| byte << 1 | u8::from(eight.get(place).is_none_or(is_clear)))
    };
    Some(dots.chunks(width).flat_map(|row| row.chunks(8).map(byte)).collect())
}

fn name(index: usize) -> String {
    format!("Line{index}")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The content and the missing characters, if all dots of a canvas have this alpha.
    fn typeset(texts: &[&str], alpha: u8) -> (String, String) {
        let area = |line: &Lettering| line.canvas.map(usize::from).iter().product::<usize>();
        let draw = |line: &Lettering| Some(vec![alpha; 4 * area(line)]);
        let mut stencils = Stencils::new(StandardFonts::default(), draw);
        let mut content = Content::new();
        let rect = Rect { left: 5.0, top: 10.0, right: 45.0, bottom: 30.0 };
        let font = Font { size: 12.0, is_bold: false };
        for text in texts {
            Typesetter::draw(&mut stencils, &mut content, rect, text, font);
        }
        (String::from_utf8_lossy(&content.finish()).into_owned(), stencils.missing())
    }

    #[test]
    fn only_a_line_that_needs_other_fonts_becomes_a_stencil() {
        let (content, missing) = typeset(&["leader", "领导者", "Лидер n1", "领导者"], 0);
        let drawn = Vec::from_iter(content.lines().filter(|it| it.ends_with(['j', 'o'])));
        assert_eq!(drawn, ["(leader) Tj", "/Line0 Do", "/Line1 Do", "/Line0 Do"]);
        assert_eq!(missing, "");
    }

    #[test]
    fn the_characters_are_missing_if_the_canvas_cannot_be_read() {
        assert_eq!(typeset(&["n1 领"], 255).1, "领");
    }

    #[test]
    fn each_row_fills_whole_bytes_and_ink_is_zero() {
        let alphas = [[0; 9], [255, 127, 128, 0, 0, 0, 0, 0, 255]];
        let dots = Vec::from_iter(alphas.as_flattened().iter().flat_map(|it| [0, 0, 0, *it]));
        assert_eq!(bits(&dots, [9, 2]), Some(vec![0xff, 0xff, 0b0101_1111, 0b0111_1111]));
    }
}
