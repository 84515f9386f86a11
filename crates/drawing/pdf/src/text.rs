//! Texts in the standard fonts of PDF, and in the bundled faces that take the place of Helvetica.

use crate::{Typesetter, bundled};
use faultline_picture::{Font, Rect};
use pdf_writer::{Content, Name, Pdf, Ref, Str};
use std::collections::BTreeSet;
use yore::code_pages::CP1252;

/// How far the baseline is below the middle of a line, as a share of the font's size.
pub(crate) const BASELINE: f32 = 0.35;

/// Characters that Helvetica lacks, with their codes in another font.
const OTHER_CHARACTERS: [(Typeface, &str, &[u8]); 5] = [
    (Typeface::Symbol, "αβγδεζηθικλμνξοπρστυφχψω", b"abgdezhqiklmnxoprstufcyw"),
    (Typeface::Symbol, "ΓΔΘΛΞΠΣΦΨΩ", b"GDQLXPSFYW"),
    (Typeface::Symbol, "↔←↑→↓⇒♥", b"\xab\xac\xad\xae\xaf\xde\xa9"),
    (Typeface::Symbol, "−≤≥≠≈∞√′∅∈⊥", b"-\xa3\xb3\xb9\xbb\xa5\xd6\xa2\xc6\xce^"),
    (Typeface::Dingbats, "✓✔✕✗★●■", b"3457Hln"),
];

/// One of the fonts that every reader has, or a bundled face.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Typeface {
    Regular,
    Bold,
    Symbol,
    Dingbats,
    Bundled { is_bold: bool },
}

impl Typeface {
    pub(crate) fn name(self) -> Name<'static> {
        Name(match self {
            Self::Regular => b"Helvetica",
            Self::Bold => b"Helvetica-Bold",
            Self::Symbol => b"Symbol",
            Self::Dingbats => b"ZapfDingbats",
            Self::Bundled { is_bold: false } => b"Arimo-Regular",
            Self::Bundled { is_bold: true } => b"Arimo-Bold",
        })
    }

    pub(crate) fn declare(self, pdf: &mut Pdf, id: Ref) -> Ref {
        let mut font = pdf.type1_font(id);
        font.base_font(self.name());
        if matches!(self, Self::Regular | Self::Bold) {
            font.encoding_predefined(Name(b"WinAnsiEncoding"));
        }
        id
    }

    /// The font that has a character, preferably this one, and the character's code in it.
    fn encode(self, letter: char) -> Option<(Self, u8)> {
        if letter.is_whitespace() || letter.is_control() {
            return Some((self, b' '));
        }
        if let Ok(bytes) = CP1252.encode(letter.encode_utf8(&mut [0; 4])) {
            return Some((self, bytes[0]));
        }
        OTHER_CHARACTERS.into_iter().find_map(|(typeface, letters, codes)| {
            Some((typeface, codes[letters.chars().position(|known| known == letter)?]))
        })
    }
}

/// The standard fonts that have been used, and the characters that they lack.
#[derive(Default)]
pub struct StandardFonts {
    typefaces: BTreeSet<Typeface>,
    missing: BTreeSet<char>,
    bundled: Option<[Vec<u8>; 2]>,
}

impl StandardFonts {
    /// Uses and embeds the regular and the bold Latin face, given as TrueType files.
    #[must_use]
    pub fn with_bundled(files: [Vec<u8>; 2]) -> Self {
        Self { bundled: Some(files), ..Self::default() }
    }

    /// Whether they have all characters of a text.
    pub(crate) fn have(text: &str) -> bool {
        visible(text).all(|letter| Typeface::Regular.encode(letter).is_some())
    }
}

fn visible(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|letter| !matches!(letter, '\u{200b}'..='\u{200f}'))
}

impl Typesetter for StandardFonts {
    fn draw(&mut self, content: &mut Content, rect: Rect, text: &str, font: Font) {
        let usual = if font.is_bold { Typeface::Bold } else { Typeface::Regular };
        let encode = |letter| {
            let (typeface, code) = usual.encode(letter).unwrap_or_else(|| {
                self.missing.insert(letter);
                (usual, b'?')
            });
            let is_bundled = typeface == usual && self.bundled.is_some() && bundled::has(letter);
            (if is_bundled { Typeface::Bundled { is_bold: font.is_bold } } else { typeface }, code)
        };
        let glyphs: Vec<(Typeface, u8)> = visible(text).map(encode).collect();
        let stretch = rect.size().x / font.width(text).max(1.0);
        let baseline = rect.centre().y + font.size * BASELINE;
        content.begin_text().set_text_matrix([stretch, 0.0, 0.0, -1.0, rect.left, baseline]);
        for part in glyphs.chunk_by(|(one, _), (other, _)| one == other) {
            let (typeface, _) = part[0];
            let codes: Vec<u8> = part.iter().map(|(_, code)| *code).collect();
            self.typefaces.insert(typeface);
            content.set_font(typeface.name(), font.size).show(Str(&codes));
        }
        content.end_text();
    }

    fn write_fonts(&mut self, pdf: &mut Pdf, next: &mut Ref) -> Vec<(String, Ref)> {
        let declare = |typeface: &Typeface| {
            let id = if let (&Typeface::Bundled { is_bold }, Some(files)) =
                (typeface, &self.bundled)
            {
                bundled::write(pdf, next, typeface.name(), is_bold, &files[usize::from(is_bold)])
            } else {
                typeface.declare(pdf, next.bump())
            };
            (String::from_utf8_lossy(typeface.name().0).into_owned(), id)
        };
        self.typefaces.iter().map(declare).collect()
    }

    fn missing(&self) -> String {
        self.missing.iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_character_is_taken_from_the_font_that_has_it() {
        assert_eq!(Typeface::Bold.encode('ñ'), Some((Typeface::Bold, 0xf1)));
        assert_eq!(Typeface::Bold.encode('→'), Some((Typeface::Symbol, 0xae)));
        assert_eq!(Typeface::Bold.encode('领'), None);
        for (_, letters, codes) in OTHER_CHARACTERS {
            assert_eq!(letters.chars().count(), codes.len(), "{letters}");
        }
    }
}
